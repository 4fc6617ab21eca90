"""Labels and limits of columns, from which forms, the log and imports are made."""

from dataclasses import dataclass, fields
from typing import Any, cast

from sqlalchemy.orm import MappedColumn, mapped_column


@dataclass(frozen=True)
class Description:
    """Label and limits of a column, for forms, the log, pages and imports.

    `if_empty` is the error for an empty field. `least` and `most` limit a number, and `most` also limits a text
    whose column has no length. A date with `is_past` cannot be in the future.
    """

    label: str
    hint: str = ""
    if_empty: str = ""
    least: int = 0
    most: int = 0
    is_past: bool = False


def labelled_column(label: str, *arguments: Any, **options: Any) -> MappedColumn[Any]:
    """Make a column with a `Description`. `options` go to the description, or else to `mapped_column`."""
    own_options = {name: options.pop(name) for name in Description.__dataclass_fields__.keys() & options.keys()}
    return mapped_column(*arguments, info={"description": Description(label, **own_options)}, **options)


def description_of(model: Any, name: str) -> Description:
    """Return the Description of an attribute. That of a relation is on its foreign key."""
    columns = model.__table__.columns
    column = columns[name] if name in columns else columns[f"{name}_id"]
    return cast(Description, column.info["description"])


def labels_of(model: Any, facts: type) -> dict[str, str]:
    """Return the labels of those fields of a dataclass that are labelled columns of the model."""
    columns = {column.key.removesuffix("_id") for column in model.__table__.columns if column.info}
    names = [field.name for field in fields(facts) if field.name.removesuffix("_id") in columns]
    return {name: description_of(model, name).label for name in names}
