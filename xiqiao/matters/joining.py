"""合并办理: find reports about the same problem by their text and place, and join them.

A direct report is only compared with, and joined to, other direct reports. Otherwise the village would learn of it.
"""

from dataclasses import replace
from datetime import datetime

from sqlalchemy import or_

from xiqiao.audit.record import record
from xiqiao.core.authority import Person, require, verdict
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.actions import Edit, add_event, refuse_stale_edit, update_state
from xiqiao.matters.closing import start_after_pause
from xiqiao.matters.models import ACCEPT, NO_LIMIT, Matter, MatterState, Track
from xiqiao.matters.open_reports import find_open_report_near, in_village_of
from xiqiao.matters.queries import ROW, joined_into, read_whole, visible_matter, visible_matters
from xiqiao.matters.steps import MatterEvent
from xiqiao.meetings.search_terms import tokens

MOST_COMPARED = 200
MOST_SHOWN_ON_PAGE = 3
MOST_OFFERED_IN_FORM = 20
#: From this `likeness` on, two reports are probably about the same problem.
LEAST_LIKENESS = 0.4


def likeness(first_text: str, second_text: str) -> float:
    """Return the share of the shorter text's character pairs that also occur in the longer text, from 0 to 1."""
    first_pairs = {token for token in tokens(first_text) if len(token) > 1}
    second_pairs = {token for token in tokens(second_text) if len(token) > 1}
    pair_count = min(len(first_pairs), len(second_pairs))
    return len(first_pairs & second_pairs) / pair_count if pair_count > 1 else 0.0


def _readable_text(matter: Matter, person: Person) -> str:
    """Return the text of a report that this person may read. Hidden text must not affect which reports are shown."""
    if verdict("read_reporter", person, matter):
        return f"{matter.text}\n{matter.place}"
    return matter.title if matter.has_title else ""


def joinable_to(matter: Matter, person: Person) -> list[Matter]:
    """Return open reports of the same village or holder that this person may read, the most similar first."""
    reports = visible_matters(person).where(
        Matter.id != matter.id,
        Matter.track == Track.SMALL,
        Matter.state == MatterState.OPEN,
        Matter.is_direct.is_(matter.is_direct),
        or_(in_village_of(matter.unit), Matter.holder_id == matter.holder_id),
    )
    newest = db.session.scalars(reports.options(*ROW).order_by(Matter.id.desc()).limit(MOST_COMPARED))
    own_text = _readable_text(matter, person)
    ranked = sorted(newest, key=lambda other: likeness(own_text, _readable_text(other, person)), reverse=True)
    return ranked[:MOST_OFFERED_IN_FORM]


def similar_reports(matter: Matter, person: Person) -> list[Matter]:
    """Return the joinable reports that are probably about the same thing."""
    if not is_open_report(matter):
        return []
    own_text = _readable_text(matter, person)
    nearest = joinable_to(matter, person)[:MOST_SHOWN_ON_PAGE]
    return [other for other in nearest if likeness(own_text, _readable_text(other, person)) >= LEAST_LIKENESS]


def join(matter: Matter, into: Matter, edit: Edit) -> None:
    """Join a report to `into`, whose answer then serves both reporters. Raises Outdated, RuleBroken."""
    refuse_stale_edit(matter, edit)
    if into is matter or into.track is not matter.track:
        raise RuleBroken("不能和这件事合并办理。", "other")
    if not into.is_open:
        raise RuleBroken(f"{into.code} {into.state.label}，不能再合并进去。又出了问题的，当新的一件办。", "other")
    is_hidden = any(reported.is_hidden_from(into.holder) for reported in (matter, *joined_into(matter)))
    if into.is_direct is not matter.is_direct or is_hidden:
        raise RuleBroken("直接交镇的事，村（社区）看不到，不能和别的合并办理。", "other")
    add_event(matter, MatterEvent.JOINED, sentence=f"和 {into.code} 一起办", edit=edit)
    add_event(into, MatterEvent.JOINED, sentence=f"{matter.code} 反映的是同一件事", edit=edit)
    matter.joined_to = into
    matter.state = MatterState.JOINED
    matter.due_on = NO_LIMIT
    matter.bump()
    record("matter.joined", by=edit.by, about=matter, to=into.code)


def separate(matter: Matter, edit: Edit) -> None:
    """Separate two matters that were joined by mistake. Raises Outdated, RuleBroken."""
    matter.check_version(edit.drawn_from)
    if matter.joined_to is None:
        raise RuleBroken("这件事没有和别的合并。")
    add_event(matter, MatterEvent.PARTED, edit=edit)
    matter.joined_to = None
    matter.state = MatterState.OPEN
    joined_on = max(step.done_on for step in matter.steps if step.entry == MatterEvent.JOINED.value and step.done_on)
    update_state(matter, start_after_pause(matter, joined_on, local(edit.at).date()), edit.at)
    matter.bump()
    record("matter.parted", by=edit.by, about=matter)


def is_open_report(matter: Matter) -> bool:
    return matter.is_open and matter.track is Track.SMALL


def join_with(matter: Matter, other_id: int, edit: Edit) -> None:
    """Join two reports. If only one of them is accepted, that one remains open. Raises Outdated, RuleBroken."""
    other = visible_matter(other_id)
    if is_accepted(matter) and not is_accepted(other):
        refuse_stale_edit(matter, edit)
        require("handle_matter", other)
        join(other, into=matter, edit=replace(edit, drawn_from=other.version))
    else:
        join(matter, into=other, edit=edit)


def join_public_report(matter: Matter, other_id: int, *, by: Person, at: datetime) -> None:
    """Join a new report to a public report of its village (算我一个), unless that one is no longer open."""
    other = find_open_report_near(matter.unit, other_id)
    if other is not None:
        join(matter, into=read_whole(other), edit=Edit(by=by, at=at, drawn_from=matter.version))


def is_accepted(matter: Matter) -> bool:
    return any(step.entry == ACCEPT and step.done_on for step in matter.steps)
