"""Lines of 我的工作台. Each package registers a `DeskLine` for each kind of thing that waits.

Most kinds have no line on most desks. So one statement first asks which queries have rows.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from enum import Enum
from functools import partial
from typing import Any

from sqlalchemy import select

from xiqiao.core.authority import Person, holds_any
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.statements import Rows, built_once


class WorkArea(Enum):
    """Sign and colour of a line. Lines of the same day stand in this order."""

    CALENDAR = "日", "rose"
    MEETINGS = "会", "blue"
    APPRAISAL = "评", "amber"
    MATTERS = "办", "teal"
    SUGGESTIONS = "意", "stone"
    ORGANISATION = "组", "green"
    ADMINISTRATION = "管", "stone"


@dataclass(frozen=True)
class TodoItem:
    """A line of the desk, or of 全镇一页: a task, its next action, and the last day for it.

    `is_first`: it stands above all others. `sub_items`: lines that unfold below this one, which then leads to no page.
    """

    part: WorkArea
    title: str
    detail: str
    action: str
    url: str
    due: date | None = None
    is_first: bool = False
    sub_items: Sequence["TodoItem"] = ()


#: Constructors of the items of one area.
OfRounds = partial(TodoItem, WorkArea.APPRAISAL)
OfMeetings = partial(TodoItem, WorkArea.MEETINGS)
OfCalendar = partial(TodoItem, WorkArea.CALENDAR)
OfMatters = partial(TodoItem, WorkArea.MATTERS)
OfOrganisation = partial(TodoItem, WorkArea.ORGANISATION)
OfAdministration = partial(TodoItem, WorkArea.ADMINISTRATION)


@dataclass(frozen=True)
class DeskLine:
    """One kind of thing that waits.

    `lines`: makes the lines for an account. `roles`: only their holders have such things; without roles, everybody.
    `query`: finds the things for a person until a day; without a row in it, `lines` is not called. `until`: that day.
    """

    lines: Callable[[Any], Iterator[TodoItem]]
    roles: Sequence[str] = ()
    query: Callable[[Any, date], Rows] | None = None
    until: Callable[[date], date] = lambda on: on


_kinds: list[DeskLine] = []


def register_lines(*kinds: DeskLine) -> None:
    _kinds.extend(kinds)


def lines_of(account: Any) -> Iterator[TodoItem]:
    """Yield all lines of the desk of this account."""
    kinds = [kind for kind in _kinds if not kind.roles or holds_any(account, kind.roles)]
    queries = tuple((kind, kind.until(today())) for kind in kinds if kind.query)
    results = db.session.execute(_have_rows(account, queries)).one()
    empty = {kind for (kind, _), has_rows in zip(queries, results, strict=True) if not has_rows}
    for kind in kinds:
        if kind not in empty:
            yield from kind.lines(account)


@built_once
def _have_rows(person: Person, queries: Sequence[tuple[DeskLine, date]]) -> Rows:
    """Select for each query whether it has a row."""
    return select(*(kind.query(person, until).exists() for kind, until in queries if kind.query))
