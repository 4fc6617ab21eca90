"""To-do items about matters, for the personal dashboard and for the town overview (全镇概览)."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from flask import url_for
from sqlalchemy import Row, and_, or_, select

from xiqiao.accounts.models import Account
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.dashboard import TodoItem, TodoSource, is_old, matter_todo, split_by_age
from xiqiao.core.db import db
from xiqiao.core.display.formatting import first_five
from xiqiao.core.roles import LOCAL, OFFICE
from xiqiao.core.storage.statements import Rows, built_once
from xiqiao.matters.handling.receipts import reports_to_check, reports_with_news
from xiqiao.matters.lists.selections import MATTER_SELECTIONS, TITLE_COLUMNS
from xiqiao.matters.models import ACCEPT, NO_LIMIT, Matter, MatterState, Step, Track, is_provisional_title
from xiqiao.matters.queries import handled_as, has_complaint, has_open_step, is_held_by, is_to_do, needs_call
from xiqiao.matters.reports.titles import title_of
from xiqiao.matters.settings import REMINDER_TIME
from xiqiao.matters.steps import MatterEvent
from xiqiao.meetings.duties.periods import Period
from xiqiao.organisation.town_names import town_wording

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
        url = MATTER_SELECTIONS.url("own_old" if is_old(first.due_on) else "own")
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


def _overdue_items(account: Account) -> Iterator[TodoItem]:
    """Yield an item that tells the office about matters that are several working days overdue."""
    return due_matter_items(account, "long_late", action="查看")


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
    url = url_for("own_receipt.show_own", matter_id=own_matter.id)
    yield matter_todo(f"{news}：{title_of(own_matter.text)}", detail, action="查看", url=url)


def _is_dropped(matter: Matter) -> bool:
    return handled_as(matter).state is MatterState.DROPPED


def due_matter_items(person: Person, *selections: str, action: str) -> Iterator[TodoItem]:
    """Yield an item for each of these selections of overdue or due matters."""
    for name, rows, url in MATTER_SELECTIONS.counted(person, *selections):
        item = _summary_item(rows, "件事", "到期" if name == "due" else "逾期未办", action=action, url=url)
        yield item.with_deadlines([row.due_on for row in rows])


def closed_matter_items(month: Period) -> Iterator[TodoItem]:
    """Yield an item for each track with matters closed in the month. Its date is that of the latest closing."""
    for track in Track:
        url = url_for(
            "matter.index", state=MatterState.DONE.value, track=track.value, since=month.since, until=month.until
        )
        if rows := db.session.execute(_matters_closed(track, month)).all():
            item = _summary_item(rows, f"件{track.label}", "办结", action="查看结果", url=url)
            yield replace(item, due=rows[0].ended_on)


@built_once
def _matters_closed(track: Track, month: Period) -> Rows:
    closed = Matter.state == MatterState.DONE, Matter.ended_on.between(month.since, month.until), Matter.track == track
    return select(Matter.ended_on, *TITLE_COLUMNS).where(*closed).order_by(Matter.ended_on.desc(), Matter.id)


def _overview_title(matter: Row[Any]) -> str:
    """Return the title for the overview. That may be shown on a wall screen, so direct reports (直接交镇) get none."""
    if matter.is_direct:
        return town_wording("直接交镇的事项")
    return "新反映的微实事" if is_provisional_title(matter.title, matter.track) else str(matter.title)


def _summary_item(rows: Sequence[Row[Any]], measure_word: str, state_text: str, *, action: str, url: str) -> TodoItem:
    """Return an item with the number of matters and their first titles. Equal titles are shown once."""
    names = first_five(dict.fromkeys(map(_overview_title, rows[:MOST_TITLES])))
    if len(rows) == 1:
        return matter_todo(f"{state_text}：{names}", "", action=action, url=url)
    return matter_todo(f"{len(rows)} {measure_word}{state_text}", names, action=action, url=url)


TODO_SOURCES = (
    TodoSource(_own_unit_items, (*LOCAL, *OFFICE)),
    TodoSource(_overdue_items, OFFICE),
    TodoSource(_own_report_items, (), lambda person, on: reports_to_check(person, on - REMINDER_TIME)),
)
