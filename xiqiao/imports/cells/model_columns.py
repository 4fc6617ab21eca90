"""Build list columns from the labelled columns of models (core/descriptions.py), and convert their values."""

import re
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from sqlalchemy import Boolean, Date, Enum, Integer

from xiqiao.audit.changes import Changes, log_text
from xiqiao.core.descriptions import Description, description_of
from xiqiao.core.fields import whole_number
from xiqiao.imports.cells import dates as date_cells
from xiqiao.imports.cells import readers as cells
from xiqiao.imports.cells.columns import Column


def column_of(model: Any, name: str, *, read: cells.Reader | None = None, **options: Any) -> Column:
    """Return the list column for a `labelled_column` attribute. Further keyword arguments are passed to `Column`.

    Without `read`, the reader follows from the type of the attribute and is `lenient`: a faulty cell is left out,
    and its row is read.
    """
    description = description_of(model, name)
    columns = model.__table__.columns
    is_telling = name in columns and isinstance(columns[name].type, Enum | Boolean | Date | Integer)
    options = {"hint": description.hint, "is_telling": is_telling, **options}
    read = read or cells.lenient(_reader_of(columns[name].type, description))
    return Column(key=name, label=description.label, read=read, **options)


def _reader_of(column_type: Any, description: Description) -> cells.Reader:
    """Return the cell reader for an SQLAlchemy column type: enum, yes or no, date, integer, or else text."""
    if isinstance(column_type, Enum):
        members: Any = column_type.enum_class  # every enum column of this project is Labelled
        return cells.choice({member.label: member.value for member in members})
    if isinstance(column_type, Boolean):
        return cells.choice({label: value == "yes" for label, value in cells.yes_no.value_by_label.items()})
    if isinstance(column_type, Date):
        return date_cells.whole_date
    if isinstance(column_type, Integer):
        return lambda cell: _number(cell, description)
    return cells.text(column_type.length or description.most)


def _number(cell: Any, description: Description) -> cells.Value:
    """Read an integer: "约60人" gives 60, and an empty cell None. Raises ValueError outside the described limits."""
    text = re.sub(r"^约|(左右|\.0)$", "", cells.text_of(cell))
    number = whole_number(text) if text else None
    if number is not None and not description.least <= number <= description.most:
        raise ValueError(f"请填 {description.least} 到 {description.most} 之间的整数。")
    return number


def values_of(record: Any, names: Iterable[str]) -> dict[str, Any]:
    """Return the named attributes of a record as a dict of JSON values: enums by value, and dates as ISO text."""
    return {name: _as_json(getattr(record, name)) for name in names}


def _as_json(value: Any) -> Any:
    value = getattr(value, "value", value)
    return value.isoformat() if isinstance(value, date) else value


def attributes_of(model: Any, values: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a dict of JSON values back to the types of the model's columns, restoring enums and dates."""
    return {name: _as_attribute(model.__table__.columns[name].type, value) for name, value in values.items()}


def _as_attribute(column_type: Any, value: Any) -> Any:
    if value is None:
        return None
    if isinstance(column_type, Enum) and column_type.enum_class:
        return column_type.enum_class(value)
    return date.fromisoformat(value) if isinstance(column_type, Date) else value


def changes_between(model: Any, old_values: Mapping[str, Any], new_values: Mapping[str, Any]) -> Changes:
    """Return old and new value of each changed attribute, by label. A new record has empty `old_values`.

    Both mappings have the values of attributes (`attributes_of`), not JSON values.
    """
    return {
        description_of(model, name).label: (log_text(old_values[name]) if old_values else "", log_text(new))
        for name, new in new_values.items()
        if not old_values or old_values[name] != new
    }
