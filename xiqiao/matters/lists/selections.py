"""Selections of the list of matters that the dashboards count."""

from datetime import date

from sqlalchemy import ColumnElement, and_

from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import working_days_before
from xiqiao.core.authority import Person
from xiqiao.core.dashboard import OLD_LABEL, TOWN_AHEAD, first_current_day
from xiqiao.core.selections import NamedSelection, Selections
from xiqiao.core.storage.statements import Rows
from xiqiao.matters.models import Matter, MatterState
from xiqiao.matters.queries import is_held_by, is_to_do, visible_matters
from xiqiao.matters.settings import OFFICE_AFTER
from xiqiao.rulebook.queries import in_force

#: What a line needs to name a matter.
TITLE_COLUMNS = Matter.title, Matter.track, Matter.is_direct


def _open_matters(person: Person) -> Rows:
    """Select the open matters, current before old ones."""
    matters = visible_matters(person).where(Matter.state == MatterState.OPEN)
    in_order = matters.order_by(_is_old(), Matter.due_on, Matter.id)
    return in_order.with_only_columns(Matter.due_on, *TITLE_COLUMNS)


def _is_old() -> ColumnElement[bool]:
    return Matter.due_on < first_current_day()


def _is_late(_person: Person, on: date) -> ColumnElement[bool]:
    return and_(Matter.due_on < on, is_to_do())


def _is_due(_person: Person, on: date) -> ColumnElement[bool]:
    return and_(Matter.due_on.between(on, on + TOWN_AHEAD), is_to_do())


def _is_own(person: Person, on: date) -> ColumnElement[bool]:
    return and_(is_held_by(person, on), is_to_do())


def _before_grace(on: date) -> date:
    """Return the day before which a deadline must lie for the office to be told."""
    return working_days_before(on, in_force(OFFICE_AFTER), known_days())


MATTER_SELECTIONS = Selections(
    "matter.index",
    _open_matters,
    {
        "late": NamedSelection("逾期未办", _is_late),
        "long_late": NamedSelection("逾期未办，不含刚逾期的", _is_late, _before_grace),
        "due": NamedSelection("一周内到期", _is_due),
        "own": NamedSelection("待我办理", lambda person, on: _is_own(person, on) & ~_is_old()),
        "own_old": NamedSelection(f"待我办理，{OLD_LABEL}", lambda person, on: _is_own(person, on) & _is_old()),
    },
)
