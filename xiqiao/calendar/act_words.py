"""Descriptions of an act: a summary of its events (`Selection`), its title, and its text for group chats."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Select
from sqlalchemy.orm import joinedload

from xiqiao.calendar.act_models import Act, ActKind, ActState
from xiqiao.calendar.date_format import clock_text, last_evening, month_day, short_day
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.text import first_five
from xiqiao.organisation.models import BRANCH_FORMS

#: The choice that stands for each unit's own hall.
OWN_HALL = -1
#: Most units that a message names.
MOST_NAMED = 12


@dataclass(frozen=True)
class Selection:
    """Summary of the events of an act. Title, hours and place are "" unless all events have the same."""

    event_and_unit_ids: Sequence[tuple[int, int]]
    first_day: date
    last_day: date
    title: str
    hours: str
    place_label: str
    units: str
    wants_reply: bool
    has_published: bool = True

    @property
    def days_text(self) -> str:
        if self.first_day == self.last_day:
            return month_day(self.first_day)
        year = f"{self.last_day.year}年" if self.last_day.year != self.first_day.year else ""
        return f"{month_day(self.first_day)}至{year}{month_day(self.last_day)}"

    @property
    def subject(self) -> str:
        """Return day and title, such as 1月11日主题党日, also for a series that is called 每月11日主题党日."""
        return f"{self.days_text}{re.sub('^每月[0-9]+日', '', self.title) or '的活动'}"

    @property
    def facts(self) -> dict[str, Any]:
        """Return the facts that `message` needs. The act stores them."""
        return {
            "what": self.subject,
            "title": self.title,
            "hours": self.hours,
            "where": self.place_label,
            "day": self.first_day.isoformat() if self.first_day == self.last_day else None,
            "wants_reply": self.wants_reply,
            "is_known": self.has_published,
        }


def selection_of(events: Select[Event]) -> Selection | None:
    """Read the events; return None if there are none."""
    loaded = events.options(joinedload(Event.unit), joinedload(Event.place)).order_by(None)
    selected = db.session.scalars(loaded.order_by(Event.day, Event.id)).all()
    if not selected:
        return None
    units = {event.unit_id: event.unit for event in selected}
    has_only_branches = all(unit.form in BRANCH_FORMS for unit in units.values())
    return Selection(
        event_and_unit_ids=[(event.id, event.unit_id) for event in selected],
        first_day=selected[0].day,
        last_day=max(event.last_day if event.has_open_day else event.day for event in selected),
        title=_common_value(event.title for event in selected),
        hours=_common_value(map(_hours_text, selected)),
        place_label=_common_value(event.place_label for event in selected),
        units=_units_text(
            [unit.short_name for unit in units.values()], len(selected), has_only_branches=has_only_branches
        ),
        wants_reply=any(event.wants_reply for event in selected),
        has_published=any(event.state is not EventState.DRAFT for event in selected),
    )


def _hours_text(event: Event) -> str:
    """Return the time of an event without dates, so that it holds after a move: 14:30–16:00; 14:30起，共 3 天."""
    days = (last_evening(event) - event.day).days + 1
    if days > 1:
        return f"{'' if event.is_whole_day else clock_text(event.starts_at)}起，共 {days} 天"
    return "全天" if event.is_whole_day else f"{clock_text(event.starts_at)}–{clock_text(event.ends_at)}"


def _common_value(values: Iterable[str]) -> str:
    """Return the value, if all are the same; else ""."""
    different = set(values)
    return different.pop() if len(different) == 1 else ""


def _units_text(names: Sequence[str], event_count: int, *, has_only_branches: bool) -> str:
    """Return the units of an act: 东一；304 个支部；3 个单位的 12 项活动."""
    units = names[0] if len(names) == 1 else f"{len(names)} 个{'支部' if has_only_branches else '单位'}"
    return units if len(names) == event_count else f"{units}的 {event_count} 项活动"


def title_of(kind: ActKind, selection: Selection, reason: str, *, by_days: int, new_place: str) -> str:
    """Return the title of an act: 台风，1月11日 → 12日，304 个支部."""
    reason_text = f"{reason}，" if reason else ""
    if kind is ActKind.PLACE:
        return f"{reason_text}{selection.subject}换到{new_place}，{selection.units}"
    if kind is not ActKind.MOVE:
        return f"{reason_text}{kind.label}{selection.subject}，{selection.units}"
    old_day = selection.first_day
    if old_day != selection.last_day:
        shift = f"{'推迟' if by_days > 0 else '提前'} {abs(by_days)} 天"
        return f"{reason_text}{selection.days_text}{shift}，{selection.units}"
    new_day = old_day + timedelta(days=by_days)
    is_same_month = (new_day.year, new_day.month) == (old_day.year, old_day.month)
    new_day_text = f"{new_day.day}日" if is_same_month else month_day(new_day)
    return f"{reason_text}{selection.days_text} → {new_day_text}，{selection.units}"


def message(act: Act, units: Sequence[str], unchanged_units: Sequence[str], lacking: Sequence[str] = ()) -> str:
    """Return the text for the groups, complete without a link.

    The text is "" if there is nothing to tell, or if the events are on several days. The arguments are names of units:
    the act changed events of `units`, and left events of `unchanged_units` as they were. The units in `lacking` still
    need another hall or lecturer.
    """
    is_undo = act.state is ActState.UNDONE
    if act.state is ActState.UNDOING or (unchanged_units and not units):
        return ""
    lines = [line for line in _lines(act, act.asked["told"], is_undo=is_undo) if line]
    if not lines:
        return ""
    lines += _unit_lines(act, units, unchanged_units)
    if lacking and not is_undo:
        lines.append(f"{first_five(lacking)}的地点或讲师另行通知。")
    at = act.undone_at if is_undo and act.undone_at else act.at
    return "\n".join([*lines, "", f"{act.asked['signed']}　{month_day(local(at).date())}"])


def _unit_lines(act: Act, units: Sequence[str], unchanged_units: Sequence[str]) -> Iterator[str]:
    """Yield the lines that name the units of an act, if they are few, and the units that are left out."""
    is_named = len(units) <= max(MOST_NAMED, len(unchanged_units))
    if units and is_named:
        yield f"单位：{'、'.join(units)}"
    elif units and act.unit.parent_id is not None:
        yield f"单位：{act.unit.short_name}的 {len(units)} 个单位"
    if is_named:  # a unit that is not named needs no exception
        unchanged_units = [name for name in unchanged_units if name in units]
    if unchanged_units:
        exceptions = [f"{name}的部分活动" if name in units else name for name in unchanged_units]
        yield f"{'、'.join(exceptions)}除外，以本单位的通知为准。"


def _lines(act: Act, facts: dict[str, Any], *, is_undo: bool) -> list[str]:
    """Return the lines about an act, or about its undoing. Some may be empty."""
    subject = facts["what"]
    title = facts["title"] or "活动"
    reason_line = f"原因：{act.reason}" if act.reason else ""
    if act.kind is ActKind.END:
        if is_undo:
            return [f"【照常举行】{title}照常举行"]
        return [f"【不再举行】{title}从{subject}起不再举行", reason_line]
    if facts["day"] is None:  # events on several days
        return []
    day = date.fromisoformat(facts["day"])
    different_hours = "，钟点各不相同" if act.kind is ActKind.PUBLISH else "，钟点不变"
    hours = f" {facts['hours']}" if facts["hours"] else different_hours
    time_line = f"时间：{short_day(day)}{hours}"
    place_line = f"地点：{facts['where']}" if facts["where"] else ""
    if act.kind is ActKind.PUBLISH:
        return [] if is_undo or not facts["title"] else [f"【活动通知】{subject}", time_line, place_line]
    if not facts.get("is_known", True):  # only drafts
        return []
    if act.kind is ActKind.MOVE:
        place_line = place_line or "地点不变。"
        if is_undo:
            answers = "原来回复过的不用再回复。" if facts["wants_reply"] else ""
            return [f"【不改期了】{title}照原来的时间举行", time_line, place_line, answers]
        answers = "请重新回复能不能来。" if facts["wants_reply"] else ""
        new_day = day + timedelta(days=act.asked["by_days"])
        return [f"【改期】{subject}改期", reason_line, f"改到：{short_day(new_day)}{hours}", place_line, answers]
    if act.kind is ActKind.PLACE:
        if is_undo:
            return [f"【地点不换】{subject}仍在原来的地点举行", time_line, place_line]
        exception = "没有登记党群服务站的，仍在原来的地点。" if act.asked["place_id"] == OWN_HALL else ""
        return [f"【换地点】{subject}换地点", f"改到：{act.asked['where']}", exception, "时间不变。"]
    if act.kind is (ActKind.RESTORE if is_undo else ActKind.CANCEL):  # the events are cancelled now
        return [f"【取消】{subject}{'仍然' if is_undo else ''}取消", reason_line]
    return [f"【照常举行】{subject}照常举行", time_line, place_line]
