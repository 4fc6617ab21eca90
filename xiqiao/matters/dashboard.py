"""To-do items about matters, for the personal dashboard and for the town overview (全镇概览)."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from flask import url_for
from sqlalchemy import Row

from xiqiao.accounts.models import Account
from xiqiao.core.authority import Person
from xiqiao.core.dashboard import TodoItem, TodoSource, matter_todo
from xiqiao.core.db import db
from xiqiao.core.display.formatting import first_five, one_or_many
from xiqiao.core.roles import LOCAL, OFFICE
from xiqiao.core.text.lists import grouped_rows
from xiqiao.matters.handling.receipts import reports_to_check, reports_with_news
from xiqiao.matters.lists.listing import MatterFilter, filtered_matters
from xiqiao.matters.lists.selections import MATTER_SELECTIONS, TITLE_COLUMNS
from xiqiao.matters.models import NO_LIMIT, Matter, MatterState, is_provisional_title
from xiqiao.matters.queries import handled_as
from xiqiao.matters.reports.titles import title_of
from xiqiao.matters.settings import REMINDER_TIME
from xiqiao.meetings.duties.periods import Period
from xiqiao.organisation.town_names import town_wording

#: One more than `first_five` shows, so that it adds 等.
MOST_TITLES = 6


def _own_unit_items(account: Account) -> Iterator[TodoItem]:
    """Yield items for the open matters of the person's units, and for reporters who must be phoned.

    An item for one matter opens that matter.
    """
    for name, rows, url in MATTER_SELECTIONS.counted(account, "own", "own_old", "to_call", "to_call_old"):
        first = rows[0]
        item = _to_do_item if name.startswith("own") else _call_item
        matter_url = url_for("matter_step.show", matter_id=first.id)
        yield item(rows, url if len(rows) > 1 else matter_url, first.due_on if first.due_on != NO_LIMIT else None)


def _to_do_item(rows: Sequence[Row[Any]], url: str, due: date | None) -> TodoItem:
    first = rows[0]
    if len(rows) > 1:
        counts = {"新反映": sum(row.is_new for row in rows), "不满意": sum(row.is_complaint for row in rows)}
        detail = "，".join(f"{label} {count} 件" for label, count in counts.items() if count)
        return matter_todo(f"{len(rows)} 件事项待您办理", detail, action="办理", url=url, due=due)
    detail = "反映人不满意" if first.is_complaint else "" if due else "没有期限"
    return matter_todo(f"待{first.stage}：{first.title}", detail, action="办理", url=url, due=due)


def _call_item(rows: Sequence[Row[Any]], url: str, due: date | None) -> TodoItem:
    title = one_or_many([row.title for row in rows], "请打电话：{}", "请打电话：{} 件事已有结果")
    return matter_todo(title, "反映人还不知道结果", action="联系反映人", url=url, due=due)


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


def closed_matter_items(person: Person, month: Period) -> Iterator[TodoItem]:
    """Yield an item for each track with matters closed in the month. Its date is that of the latest closing."""
    closed_in_month: dict[str, Any] = {"state": MatterState.DONE.value, "since": month.since, "until": month.until}
    matters = filtered_matters(MatterFilter(**closed_in_month), person).order_by(None)
    latest_first = matters.order_by(Matter.ended_on.desc(), Matter.id)
    closed = db.session.execute(latest_first.with_only_columns(Matter.ended_on, *TITLE_COLUMNS))
    for track, rows in grouped_rows((row.track, row) for row in closed).items():
        url = url_for("matter.index", **closed_in_month, track=track.value)
        item = _summary_item(rows, f"件{track.label}", "办结", action="查看结果", url=url)
        yield replace(item, due=rows[0].ended_on)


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
