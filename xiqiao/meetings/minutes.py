"""Actions on the facts and the agenda of a sitting, which the records of a joint sitting share.

Also finds the members whom a record names, and the monthly guide of a 主题党日.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any, TypedDict

from sqlalchemy import Row, exists, select

from xiqiao.audit.record import actor_name, record
from xiqiao.calendar.guides import MonthlyGuide, published_guide
from xiqiao.calendar.models import Whose
from xiqiao.core.authority import Person, verdict
from xiqiao.core.characters import unspaced
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.names import bare_name
from xiqiao.meetings.creation import (
    Outline,
    invited_circle,
    new_item,
    refresh_roll,
    refuse_outline,
    renew_follow_up,
    write_shared_facts,
)
from xiqiao.meetings.duty_queries import PARTY_DAY
from xiqiao.meetings.models import AgendaItem, Meeting, Sitting, Task, refuse_settled
from xiqiao.meetings.policy import is_for_criticism, mentions_criticism
from xiqiao.meetings.queries import first_kind, sibling_records, with_relations
from xiqiao.meetings.settings import WRITING_SPELL
from xiqiao.meetings.snapshot import content_of, differences
from xiqiao.meetings.votes.models import Vote
from xiqiao.members.models import Member
from xiqiao.members.queries import is_eligible

MOST_ITEMS = 60


def why_shared_fixed(siblings: Sequence[Meeting]) -> str:
    """Return why the shared content cannot be changed: another unit has settled its record. "" if it can."""
    reasons = (
        f"{sibling.unit.short_name}的记录{sibling.state.label}，共用的内容不能再改。"
        for sibling in siblings
        if sibling.is_settled
    )
    return next(reasons, "")


def refuse_fixed(meeting: Meeting) -> None:
    """Raise RuleBroken if the record or another of the same meeting is settled."""
    refuse_settled(meeting)
    refuse(why_shared_fixed(sibling_records(meeting)))


def change_facts(
    meeting: Meeting, outline: Outline, *, drawn_from: int | None, by: Person | None, at: datetime
) -> list[str]:
    """Correct the facts. Another day or kind changes the rolls; return a sentence for each unit.

    主持人 and 记录人 belong to one record, and can be changed after other units settled theirs. Raises Outdated,
    RuleBroken.
    """
    sitting = meeting.sitting
    is_other_kind = {kind.id for kind in outline.kinds} != {kind.id for kind in sitting.kinds}
    if is_other_kind or _shared_facts(outline) != _shared_facts(sitting):
        refuse_fixed(meeting)
    refuse_settled(meeting)
    sitting.check_version(drawn_from)
    refuse_outline(outline, at)
    old_series = sitting.day.year, first_kind(sitting.kinds)
    new_series = outline.day.year, first_kind(outline.kinds)
    is_other_roll = is_other_kind or outline.day != sitting.day
    if is_for_criticism(outline.kinds) and not is_for_criticism(sitting.kinds):
        for item in sitting.items:
            if not item.is_criticism:
                item.is_criticism = True
                item.bump()  # so that an open form does not remove the mark unseen
    if not write_facts(meeting, outline, by=by):
        return []
    if old_series != new_series:
        for unit_record in (meeting, *sibling_records(meeting)):
            _renumber(unit_record, old_series=old_series, new_series=new_series)
    changes = _refresh_rolls(meeting, by, at) if is_other_roll else []
    meeting.chair_id = on_roll(meeting, outline.chair_name)
    meeting.recorder_id = on_roll(meeting, outline.recorder_name)
    return changes


def _shared_facts(facts: Outline | Sitting) -> tuple[object, ...]:
    return facts.title, facts.starts_at, facts.ends_at, facts.place, facts.online, facts.observers


def _renumber(meeting: Meeting, *, old_series: tuple[int, int], new_series: tuple[int, int]) -> None:
    """Take the number from a record that moved to another year or kind, or restore the number that it had there.

    The old number may be on paper, so `numbers_before` reserves it.
    """
    old_numbers = {(year, kind_id): number for year, kind_id, number in meeting.numbers_before or ()}
    if meeting.number is not None:
        old_numbers[old_series] = meeting.number
    meeting.number = old_numbers.pop(new_series, None)
    meeting.numbers_before = [(*series, number) for series, number in old_numbers.items()] or None


def write_facts(meeting: Meeting, outline: Outline, *, by: Person | None) -> bool:
    """Store the facts and log the changes; return whether there are any."""
    sitting = meeting.sitting
    old_content = content_of(meeting)
    write_shared_facts(sitting, outline)
    if meeting.is_kept_here:
        meeting.chair_name = outline.chair_name
        meeting.recorder_name = outline.recorder_name
    else:
        meeting.day = outline.day
        meeting.expected = outline.expected
        meeting.present = outline.present
        meeting.kept_at = outline.kept_at
    changes = {
        difference.label: (difference.old, difference.new)
        for difference in differences(old_content, content_of(meeting))
    }
    if changes:
        sitting.bump()
        record("meeting.facts_changed", by=by, about=meeting, changes=changes)
    return bool(changes)


def _refresh_rolls(meeting: Meeting, by: Person | None, at: datetime) -> list[str]:
    """Read the rolls of the sitting anew for its new day or kinds; return a sentence for each changed one."""
    sibling_ids = [unit_record.id for unit_record in sibling_records(meeting)]
    siblings = db.session.scalars(with_relations(select(Meeting).where(Meeting.id.in_(sibling_ids)))).unique()
    records = [meeting, *siblings]
    renew_follow_up(meeting.sitting, [unit_record.unit for unit_record in records], by=by, at=at)
    sentences = []
    for unit_record in records:
        unit_record.day = meeting.sitting.day
        if changes := refresh_roll(unit_record, by=by):
            sentences.append(f"{unit_record.unit.short_name}名册：{'；'.join(changes)}。")
    return sentences


def _only_match(people: Iterable[Sequence[Any]], name: str) -> int | None:
    """Return the id of the only person with this name; None if there are none or several."""
    spellings = {unspaced(name), unspaced(bare_name(name))}
    member_ids = [member_id for member_id, member_name in people if unspaced(member_name) in spellings]
    return member_ids[0] if len(member_ids) == 1 else None


def on_roll(meeting: Meeting, name: str) -> int | None:
    """Find a member on the roll by name, with or without a title. Return None for no match or several."""
    return _only_match([(line.member_id, line.name) for line in meeting.attendance], name)


def beside_roll(meeting: Meeting) -> list[Row[int, str]]:
    """Return members of the branch who are not on its committee but may get tasks from it."""
    if invited_circle(meeting.sitting.kinds) is not Whose.COMMITTEE:
        return []
    committee_ids = {line.member_id for line in meeting.attendance}
    people = select(Member.id, Member.name).where(is_eligible(meeting.unit)).order_by(Member.id)
    return [member for member in db.session.execute(people) if member.id not in committee_ids]


def on_roll_or_beside(meeting: Meeting, name: str) -> int | None:
    """Find the member as `on_roll` does, else among all members of the branch."""
    member_id = on_roll(meeting, name)
    if member_id is not None:
        return member_id
    roll = [(line.member_id, bare_name(line.name)) for line in meeting.attendance]
    return _only_match([*roll, *beside_roll(meeting)], name)


def only_item(meeting: Meeting) -> AgendaItem | None:
    """Return the only item of the agenda, besides the one that follows up earlier tasks; None if there are several."""
    items = [item for item in meeting.sitting.items if not item.followed]
    return items[0] if len(items) == 1 else None


def add_item(meeting: Meeting, title: str, *, by: Person | None, at: datetime) -> AgendaItem:
    refuse_fixed(meeting)
    items = meeting.sitting.items
    if len(items) >= MOST_ITEMS:
        raise RuleBroken(f"一次会议最多 {MOST_ITEMS} 项议题。", "title")
    position = max((other_item.position for other_item in items), default=0) + 1
    item = new_item(position=position, title=title, kinds=meeting.sitting.kinds, followed=[], by=by, at=at)
    items.append(item)
    db.session.flush()
    record("meeting.item_added", by=by, about=meeting, item=title)
    return item


class ItemTexts(TypedDict, total=False):
    """New values for the columns of an item. Missing ones stay as they are."""

    title: str
    text: str
    decision: str
    presenter: str
    points: str
    is_unfinished: bool
    is_criticism: bool


def write_item(
    meeting: Meeting,
    item: AgendaItem,
    texts: ItemTexts,
    *,
    drawn_from: int | None,
    by: Person | None,
    at: datetime,
) -> None:
    """Store the text of an item. Raises Outdated.

    The first words that may be criticism tick 含批评意见, unless that would hide them from their writer.
    """
    refuse_fixed(meeting)
    if all(getattr(item, name) == value for name, value in texts.items()):
        return
    item.check_version(drawn_from)
    by_name = actor_name(by)
    is_new_spell = item.changed_by_name != by_name or at - item.changed_at > WRITING_SPELL or item.version == 1
    mentioned_before = mentions_criticism(item)
    for name, value in texts.items():
        setattr(item, name, value)
    if mentions_criticism(item) and not mentioned_before and (by is None or verdict("read_criticism", by, meeting)):
        item.is_criticism = True
    item.changed_at = at
    item.changed_by_name = by_name
    item.bump()
    if is_new_spell:
        record("meeting.item_written", by=by, about=meeting, number=item.position)


def remove_item(meeting: Meeting, item: AgendaItem, *, by: Person | None) -> None:
    """Remove an empty item. Raises RuleBroken if it has text, tasks or votes."""
    refuse_fixed(meeting)
    if item.is_written:
        raise RuleBroken("这项议题已有内容。确实不要的，请先清空内容再删除。")
    if db.session.scalar(select(exists().where(Task.item_id == item.id) | exists().where(Vote.item_id == item.id))):
        raise RuleBroken("这项议题下有任务或表决，不能删除。")
    record("meeting.item_removed", by=by, about=meeting, item=item.title)
    meeting.sitting.items.remove(item)


def guide_lines(sitting: Sitting) -> list[tuple[str, str]]:
    """Return each line of the monthly guide with its heading: 规定动作, 学习内容 or 讨论.

    The guide is that of the event; for a 主题党日 without one that of its month.
    """
    guide = None
    if sitting.event is not None and sitting.event.guide_id:
        guide = db.session.get(MonthlyGuide, sitting.event.guide_id)
    elif any(kind.key in PARTY_DAY for kind in sitting.kinds):
        guide = published_guide(sitting.day)
    if guide is None:
        return []
    sections = (("规定动作", guide.acts), ("学习内容", guide.readings), ("讨论", guide.headings))
    return [(heading, line.strip()) for heading, lines in sections for line in lines.splitlines() if line.strip()]
