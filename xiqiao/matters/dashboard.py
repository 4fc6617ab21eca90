"""To-do items about matters, for the personal dashboard and for the town overview (全镇概览)."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from flask import url_for
from sqlalchemy import ColumnElement, Row, and_, func, or_, select

from xiqiao.accounts.models import Account
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import working_days_before
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.dashboard import TodoItem, TodoSource, first_current_day, is_old, matter_todo, split_by_age
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.core.display.formatting import first_five
from xiqiao.core.roles import LOCAL, OFFICE
from xiqiao.core.storage.statements import Rows, built_once
from xiqiao.matters.deadlines import Lamp
from xiqiao.matters.handling.receipts import reports_to_check, reports_with_news
from xiqiao.matters.lists.listing import ONLY_OLD
from xiqiao.matters.models import ACCEPT, NO_LIMIT, Matter, MatterState, Step, Track, is_provisional_title
from xiqiao.matters.queries import handled_as, has_complaint, has_open_step, is_held_by, is_to_do, needs_call
from xiqiao.matters.reports.titles import title_of
from xiqiao.matters.settings import OFFICE_AFTER, REMINDER_TIME
from xiqiao.matters.steps import MatterEvent
from xiqiao.meetings.duties.periods import Period
from xiqiao.organisation.town_names import town_wording
from xiqiao.rulebook.queries import in_force

#: One more than `first_five` shows, so that it adds 等.
MOST_TITLES = 6
#: Row of `_matters_held_by`: id, title, stage, due_on, is_to_do, is_new, is_complaint.
HeldRow = Any


def _own_unit_items(account: Account) -> Iterator[TodoItem]:
    """Yield one item for the open matters of the person's units, and one for reporters who must be phoned.

    An answered matter leaves the second item once it is rated, and a dropped one once a note is entered. Old matters
    get items of their own.
    """
    rows = db.session.execute(_matters_held_by(account, today())).all()
    yield from map(_to_do_item, split_by_age([row for row in rows if row.is_to_do], _due_day))
    for to_call in split_by_age([row for row in rows if not row.is_to_do], _due_day):
        first = to_call[0]
        title = f"请打电话：{first.title}" if len(to_call) == 1 else f"请打电话：{len(to_call)} 件事已有结果"
        detail = "反映人还不知道结果" if len(to_call) == 1 else f"先打这一件：{first.title}"
        url = url_for("matter_step.show", matter_id=first.id)
        yield matter_todo(title, detail, action="联系反映人", url=url, due=_due_day(first))


def _to_do_item(rows: Sequence[HeldRow]) -> TodoItem:
    """Return an item with the number of open matters, or with the title and next step if there is only one."""
    first = rows[0]
    if len(rows) > 1:
        counts = {
            "新反映": sum(row.is_new for row in rows),
            "不满意": sum(row.is_complaint for row in rows),
        }
        detail = "，".join(f"{label} {count} 件" for label, count in counts.items() if count)
        title = f"{len(rows)} 件事项待您办理"
        url = url_for("matter.index", mine="y", lamp=ONLY_OLD if is_old(first.due_on) else None)
        return matter_todo(title, detail, action="办理", url=url, due=_due_day(first))
    detail = "" if _due_day(first) else "没有期限"
    if first.is_complaint:
        detail = "反映人不满意"
    url = url_for("matter_step.show", matter_id=first.id)
    return matter_todo(f"待{first.stage}：{first.title}", detail, action="办理", url=url, due=_due_day(first))


def _due_day(row: HeldRow) -> date | None:
    return row.due_on if row.due_on != NO_LIMIT else None


@built_once
def _matters_held_by(account: Person, on: date) -> Rows:
    """Select the matters that wait for a step, or whose reporters must be phoned with the result."""
    last_entry = (
        select(Step.entry).where(Step.matter_id == Matter.id).order_by(Step.id.desc()).limit(1).scalar_subquery()
    )
    was_dropped_lately = and_(Matter.ended_on >= on - REMINDER_TIME, last_entry == MatterEvent.DROPPED.value)
    may_need_call = or_(Matter.state == MatterState.OPEN, was_dropped_lately)
    flags = (is_to_do().label("is_to_do"), has_open_step(ACCEPT).label("is_new"), has_complaint().label("is_complaint"))
    return (
        select(Matter.id, Matter.title, Matter.stage, Matter.due_on, *flags)
        .where(Matter.state.in_((MatterState.OPEN, MatterState.DROPPED)))  # lets an index skip the finished ones
        .where(is_held_by(account, on), or_(is_to_do(), and_(may_need_call, needs_call())))
        .order_by(Matter.due_on, Matter.id)
    )


def _overdue_items(_account: Account) -> Iterator[TodoItem]:
    """Yield an item that tells the office about matters that are several working days overdue."""
    until = eve(working_days_before(today(), in_force(OFFICE_AFTER), known_days()))
    url = url_for("matter.index", lamp=Lamp.LATE.value)
    yield from _due_item(date.min, until, state_text="逾期未办", action="查看", url=url)


def _own_report_items(account: Account) -> Iterator[TodoItem]:
    """Yield an item for one of the person's reports with news. Answered reports come before dropped ones."""
    reports = sorted(reports_with_news(account), key=_is_dropped)
    if not reports:
        return
    own_matter = reports[0]
    news = "已答复"
    detail = "请说一声满意不满意。"
    if _is_dropped(own_matter):
        news = "未予办理"
        detail = "请看原因，不同意的可以提。"
    url = url_for("report_receipt.show", code=own_matter.report.receipt if own_matter.report else "")
    yield matter_todo(f"{news}：{title_of(own_matter.text)}", detail, action="查看", url=url)


def _is_dropped(matter: Matter) -> bool:
    return handled_as(matter).state is MatterState.DROPPED


def due_matter_items(today: date, until: date) -> Iterator[TodoItem]:
    """Yield an item for overdue matters, and one for matters that are due by `until`."""
    late_url = url_for("matter.index", lamp=Lamp.LATE.value)
    yield from _due_item(date.min, eve(today), state_text="逾期未办", action="查看事项", url=late_url)
    yield from _due_item(today, until, state_text="到期", action="查看事项", url=url_for("matter.index"))


def _due_item(since: date, until: date, *, state_text: str, action: str, url: str) -> Iterator[TodoItem]:
    if rows := db.session.execute(_matters_due(since, until, first_current_day())).all():
        item = _summary_item(rows, measure_word="件事", state_text=state_text, action=action, url=url)
        first = rows[0]
        yield item if is_old(first.due_on) else item.with_old_work(first.old_count, first.due_on)


@built_once
def _matters_due(since: date, until: date, current_since: date) -> Rows:
    """Select the first matters that are due in this time, current before old. `day` is the earliest deadline of all."""
    is_due = is_to_do(), Matter.due_on.between(since, until)
    is_old_matter = Matter.due_on < current_since
    earliest = select(func.min(Matter.due_on)).where(*is_due).correlate(None).scalar_subquery()
    old_count = select(func.count(Matter.id)).where(*is_due, is_old_matter).correlate(None).label("old_count")
    matters = _first_matters(earliest, *is_due).add_columns(Matter.due_on, old_count)
    return matters.order_by(is_old_matter, Matter.due_on, Matter.id)


def closed_matter_items(month: Period) -> Iterator[TodoItem]:
    """Yield an item for each track with matters closed in the month. Its date is that of the latest closing."""
    for track in Track:
        url = url_for(
            "matter.index", state=MatterState.DONE.value, track=track.value, since=month.since, until=month.until
        )
        if rows := db.session.execute(_matters_closed(track, month)).all():
            yield _summary_item(rows, measure_word=f"件{track.label}", state_text="办结", action="查看结果", url=url)


@built_once
def _matters_closed(track: Track, month: Period) -> Rows:
    closed = (Matter.state == MatterState.DONE, Matter.ended_on.between(month.since, month.until))
    return _first_matters(Matter.ended_on, *closed, Matter.track == track).order_by(Matter.ended_on.desc(), Matter.id)


def _first_matters(day_column: Any, *conditions: ColumnElement[bool]) -> Rows:
    """Select the first matters, each with the total number of matches."""
    total = select(func.count(Matter.id)).where(*conditions).correlate(None)  # unlike a window, it reads no titles
    columns = (
        day_column.label("day"),
        Matter.title,
        Matter.track,
        Matter.is_direct,
        total.scalar_subquery().label("total"),
    )
    return select(*columns).where(*conditions).limit(MOST_TITLES)


def _overview_title(matter: Row[Any]) -> str:
    """Return the title for the overview. That may be shown on a wall screen, so direct reports (直接交镇) get none."""
    if matter.is_direct:
        return town_wording("直接交镇的事项")
    return "新反映的微实事" if is_provisional_title(matter.title, matter.track) else str(matter.title)


def _summary_item(rows: Sequence[Row[Any]], *, measure_word: str, state_text: str, action: str, url: str) -> TodoItem:
    """Return an item with the number of matters and their first titles, from the rows of `_first_matters`.

    Equal titles are shown once, so only the number tells whether there are more matters.
    """
    first = rows[0]
    names = first_five(dict.fromkeys(map(_overview_title, rows)))
    title = f"{state_text}：{names}" if first.total == 1 else f"{first.total} {measure_word}{state_text}"
    return matter_todo(title, names if first.total > 1 else "", action=action, url=url, due=first.day)


TODO_SOURCES = (
    TodoSource(_own_unit_items, (*LOCAL, *OFFICE)),
    TodoSource(_overdue_items, OFFICE),
    TodoSource(_own_report_items, (), lambda person, on: reports_to_check(person, on - REMINDER_TIME)),
)
