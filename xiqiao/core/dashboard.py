"""Items of the dashboard (我的工作台), one on each line.

Each package registers a `TodoSource` for each kind of pending work. Most sources have no item on most dashboards. So
one statement first asks which of their queries have rows.

List a source in `TODO_SOURCES` of the feature's `dashboard.py`. Address its items to `units_looked_after`, which
includes lower units without staff; routine work that the office follows on an overview goes to
`local_units_looked_after`. `folded` merges the lines of many branches. Work over 30 days overdue comes last, so build
a line of several jobs with `split_by_age` or `with_deadlines`.
"""

import secrets
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import Enum
from functools import cached_property, partial
from typing import Any

from flask import current_app, url_for
from sqlalchemy import select
from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as PoolTimeout

from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import IS_STRICT, db
from xiqiao.core.exceptions import Busy
from xiqiao.core.http.errors import database_status
from xiqiao.core.http.features import is_on, is_served
from xiqiao.core.storage.statements import Rows, built_once

#: Work that is overdue for longer is old. It stands behind current work, on dashboards and in the list of matters.
_OLD_AFTER = timedelta(days=30)
OLD_LABEL = f"逾期超过 {_OLD_AFTER.days} 天"
#: Days ahead for which 全镇概览 shows deadlines.
TOWN_AHEAD = timedelta(days=7)
#: Most items of a daily job that get a line each, so that one press opens any of them.
MOST_APART = 3
#: Most items that a line unfolds. The office may look after hundreds of branches.
MOST_UNFOLDED = 50


def first_current_day() -> date:
    """Return the earliest deadline that current work can have."""
    return today() - _OLD_AFTER


def is_old(due: date | None) -> bool:
    return due is not None and due < first_current_day()


def split_by_age[T](rows: Iterable[T], due: Callable[[T], date | None]) -> list[list[T]]:
    """Return the current rows and then the old ones. An empty group is left out."""
    groups: tuple[list[T], list[T]] = [], []
    for row in rows:
        groups[is_old(due(row))].append(row)
    return [group for group in groups if group]


class WorkArea(Enum):
    """Icon (a name from `ui/badges.html`) and colour of an item. Items of the same day are sorted in this order."""

    CALENDAR = "日程", "rose"
    MEETINGS = "会议", "blue"
    APPRAISAL = "评定", "amber"
    MATTERS = "办事", "teal"
    SUGGESTIONS = "意见建议", "stone"
    ORGANISATION = "组织", "green"
    ADMINISTRATION = "管理", "stone"


@dataclass(frozen=True)
class TodoItem:
    """Item of the dashboard or of 全镇概览: a task, its next action, and its deadline.

    An item with `is_first` is sorted above all others. One with `sub_items` unfolds them instead of leading to a page.
    """

    area: WorkArea
    title: str
    detail: str
    action: str
    url: str
    due: date | None = None
    is_first: bool = False
    sub_items: Sequence[TodoItem] = ()
    #: First deadline of the current work, if the item also holds old work.
    current_due: date | None = None

    @cached_property
    def is_old(self) -> bool:
        return not (self.is_first or self.current_due) and is_old(self.due)

    @property
    def sort_key(self) -> tuple[bool, bool, date]:
        return not self.is_first, self.is_old, self.current_due or self.due or date.max

    def with_deadlines(self, deadlines: Sequence[date]) -> TodoItem:
        """Return the item for several jobs. It shows their first deadline, but is sorted by the first current one."""
        first_day = first_current_day()
        current = [due for due in deadlines if due >= first_day]
        item = replace(self, due=min(deadlines, default=None))
        return item.with_old_work(len(deadlines) - len(current), min(current)) if current else item

    def with_old_work(self, old_count: int, current_due: date) -> TodoItem:
        """Return the item with the number of old jobs that it holds besides current ones."""
        if not old_count:
            return self
        return replace(self, detail=f"{self.detail}（其中 {old_count} 项{OLD_LABEL}）", current_due=current_due)


#: Constructors of the items of one area.
appraisal_todo = partial(TodoItem, WorkArea.APPRAISAL)
meeting_todo = partial(TodoItem, WorkArea.MEETINGS)
calendar_todo = partial(TodoItem, WorkArea.CALENDAR)
matter_todo = partial(TodoItem, WorkArea.MATTERS)
organisation_todo = partial(TodoItem, WorkArea.ORGANISATION)
administration_todo = partial(TodoItem, WorkArea.ADMINISTRATION)


def folded(items: Sequence[TodoItem], title: str, detail: str, *, most: int = 1, count: int = 0) -> Sequence[TodoItem]:
    """Return up to `most` items as they are, and more as one item that unfolds them. Their number fills `title`.

    A caller with very many rows passes their `count`, and items for only the first `MOST_UNFOLDED + 1`.
    """
    if len(items) <= most:
        return items
    count = count or len(items)
    items = sorted(items, key=lambda item: item.is_old)
    rows = items[:MOST_UNFOLDED]
    if count > MOST_UNFOLDED:
        following = items[MOST_UNFOLDED]
        rows.append(replace(following, title=f"还有 {count - MOST_UNFOLDED} 项", detail=f"下一项是{following.title}"))
    first = min(items, key=lambda item: item.sort_key)
    line = replace(first, title=title.format(count), detail=detail, action="查看明细", sub_items=rows)
    return [line.with_deadlines([item.due for item in items if item.due])]


@dataclass(frozen=True)
class TodoSource:
    """Source of one kind of items."""

    #: Yields the items of an account.
    items: Callable[[Any], Iterator[TodoItem]]
    #: Roles to whose holders the source is limited; empty means everybody.
    roles: Sequence[str] = ()
    #: Cheap check, built from the person and the day of `until`. If it has no row, `items` is skipped.
    query: Callable[[Any, date], Rows] | None = None
    #: Computes from today the last day that `query` looks ahead to.
    until: Callable[[date], date] = lambda on: on
    #: Optional feature with which it is switched off, if its items lead to pages of another.
    feature: str = ""


_sources: list[TodoSource] = []


def register_todo_sources(*sources: TodoSource) -> None:
    """Register the sources that are not registered yet; a process may create several applications."""
    _sources.extend(source for source in sources if source not in _sources)


def lines_of(account: Any) -> Iterator[TodoItem]:
    """Yield all items of the dashboard of this account. On a server, one item stands for the sources that failed."""
    roles = {role.value for role in account.roles}
    sources = [source for source in _sources if not source.roles or roles.intersection(source.roles)]
    sources = [source for source in sources if not source.feature or is_on(source.feature)]
    number = ""
    unchecked = []
    try:
        sources = _without_empty(sources, account)
    except Exception as error:
        number = _recover(error, number)
        unchecked = [source for source in sources if source.query]
    for source in sources:
        try:
            if source in unchecked and not _without_empty([source], account):
                continue  # its `items` may take a row for granted
            yield from (item for item in source.items(account) if is_served(item.url))
        except Exception as error:
            number = _recover(error, number)
    if number:
        detail = f"程序出了问题，请把问题编号 {number} 告诉党建办"
        yield administration_todo("有些待办没有读出来", detail, "全部功能", url_for("home.more"), is_first=True)


def _recover(error: Exception, number: str) -> str:
    """Log the error of a source under this number or a new one, and return it. A busy database still ends the page."""
    if IS_STRICT or isinstance(error, Busy | PoolTimeout):
        raise error
    if isinstance(error, DBAPIError):
        if database_status(error) != 500:
            raise error
        db.session.rollback()  # PostgreSQL refuses all further statements of the transaction
    number = number or secrets.token_hex(4)
    current_app.logger.error("fault %s in a source of the dashboard", number, exc_info=error)
    return number


def _without_empty(sources: Sequence[TodoSource], account: Any) -> list[TodoSource]:
    day = today()
    queries = tuple((source, source.until(day)) for source in sources if source.query)
    results = db.session.execute(_have_rows(account, queries)).one()
    empty = {source for (source, _), has_rows in zip(queries, results, strict=True) if not has_rows}
    return [source for source in sources if source not in empty]


@built_once
def _have_rows(person: Person, queries: Sequence[tuple[TodoSource, date]]) -> Rows:
    """Select for each query whether it has a row."""
    return select(*(source.query(person, until).exists() for source, until in queries if source.query))
