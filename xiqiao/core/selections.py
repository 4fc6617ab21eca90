"""Named selections of a list (`/matters?only=due`), which the list and the lines that count its rows share."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from flask import url_for
from sqlalchemy import ColumnElement, Row, Select, case
from wtforms import SelectField

from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.fields import choices
from xiqiao.core.storage.statements import Rows, built_once
from xiqiao.core.text.lists import grouped_rows


class NamedSelection(NamedTuple):
    """Part of a list."""

    label: str
    #: Builds the SQL condition from the reader and the day of `until`. It is cached, so it must not read a rule.
    condition: Callable[[Person, date], ColumnElement[bool]]
    until: Callable[[date], date] = lambda on: on
    #: Query arguments that widen the list, if its default filter would hide some of the rows.
    filters: Mapping[str, Any] = {}


class Counted(NamedTuple):
    """Rows of a selection, and the link to the list that shows them."""

    name: str
    rows: Sequence[Row[Any]]
    url: str


@dataclass(frozen=True, eq=False)
class Selections:
    """The selections of one list."""

    endpoint: str
    #: Selects the columns that a line needs, of all rows that the reader may see and that a selection can hold.
    candidates: Callable[[Person], Rows]
    by_name: Mapping[str, NamedSelection]

    def counted(self, person: Person, *names: str) -> list[Counted]:
        """Return those of these selections that have rows, with one statement. No row may be in two of them."""
        rows = grouped_rows((row[-1], row) for row in db.session.execute(self.query(person, *names)))
        return [Counted(name, rows[name], self._url(name)) for name in names if name in rows]

    def _url(self, name: str) -> str:
        return url_for(self.endpoint, only=name, **self.by_name[name].filters)

    def query(self, person: Person, *names: str) -> Rows:
        """Select the rows of these selections. The last column names each row's selection."""
        on = today()
        return self._query(person, on, tuple((name, self.by_name[name].until(on)) for name in names))

    @built_once
    def _query(self, person: Person, _on: date, days: Sequence[tuple[str, date]]) -> Rows:
        selection = case(*((self.by_name[name].condition(person, until), name) for name, until in days))
        return self.candidates(person).add_columns(selection).where(selection.is_not(None))


class SelectionField(SelectField):
    """Field `only` of a filter. A link sets it, and `filter_form` names it and offers to clear it."""

    def __init__(self, selections: Selections, **options: Any) -> None:
        labels = [(name, selection.label) for name, selection in selections.by_name.items()]
        super().__init__("只看", choices=choices([("", ""), *labels]), default="", **options)
        self.selections = selections

    @property
    def chosen(self) -> NamedSelection | None:
        return self.selections.by_name.get(self.data)

    def narrow[T](self, rows: Select[T], person: Person) -> Select[T]:
        """Keep those of the list's rows that are in the chosen selection, if there is one."""
        return rows.where(self.chosen.condition(person, self.chosen.until(today()))) if self.chosen else rows
