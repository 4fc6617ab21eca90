"""Records that are kept elsewhere (简录 and imported ones), and the fields that people copy to the upper platform."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime

from sqlalchemy import Select, select

from xiqiao.accounts.roles import LOCAL, OFFICE
from xiqiao.audit.record import record
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.paper import Heading, text_of
from xiqiao.core.text import day
from xiqiao.meetings.corrections import write_facts
from xiqiao.meetings.creation import Outline, refuse_doubles, refuse_outline, sitting_from
from xiqiao.meetings.documents.topic_blocks import topic_blocks
from xiqiao.meetings.models import SETTLED, Meeting, MeetingState, MeetingVersion, Source, refuse_settled
from xiqiao.meetings.policy import is_kept_in
from xiqiao.meetings.queries import LISTED, load_meeting
from xiqiao.meetings.records import Record
from xiqiao.meetings.rolls import expected_by_roll
from xiqiao.meetings.transitions import finalise_entered, freeze
from xiqiao.organisation.models import UnitForm
from xiqiao.organisation.queries import ids_inside


def entered_record(outline: Outline, source: Source, *, by: Person, at: datetime) -> Meeting:
    """Make a record of a meeting whose text is kept elsewhere. It is final at once and has no roll."""
    (unit,) = outline.units
    return Meeting(
        sitting=sitting_from(outline),
        unit=unit,
        day=outline.day,
        state=MeetingState.FINAL,
        source=source,
        expected=outline.expected,
        present=outline.present,
        kept_at=outline.kept_at,
        created_at=at,
        created_by_name=by.name,
        finalised_at=at,
    )


def record_brief(outline: Outline, *, is_another: bool, by: Person, at: datetime) -> Meeting:
    """Store a 简录, final at once. An empty 应到 is counted from the roll. Raises RuleBroken."""
    if len(outline.units) > 1:
        raise RuleBroken("一次只登记一个党小组的会。", "group")
    (unit,) = outline.units
    if outline.expected is None and outline.kinds:
        outline = replace(outline, expected=expected_by_roll(unit, outline.kinds, outline.day) or None)
    refuse_outline(outline, at)
    if outline.expected is None:
        raise RuleBroken("请填写应到人数。", "expected")
    if unit.form is UnitForm.OFFICE:
        raise RuleBroken("工作机构不开组织生活会议，请选党组织。")
    refuse_doubles(outline, is_another=is_another, by=by)
    meeting = entered_record(outline, Source.BRIEF, by=by, at=at)
    db.session.add(meeting)
    db.session.flush()
    freeze(load_meeting(meeting.id), at=at, by_name=by.name)
    record(
        "meeting.briefed",
        by=by,
        about=meeting.reference,
        unit_path=unit.path,
        on=day(outline.day),
        expected=outline.expected,
        present=outline.present,
        kept_at=outline.kept_at,
    )
    return meeting


def correct_entry(
    meeting: Meeting, outline: Outline, *, is_another: bool, drawn_from: int | None, by: Person, at: datetime
) -> MeetingVersion:
    """Correct the facts of a record that is kept elsewhere, as a new version. Raises Outdated, RuleBroken."""
    refuse_settled(meeting)
    if meeting.source is Source.HERE:
        raise RuleBroken("这份记录写在本系统里，请在会议记录页更正。")
    meeting.check_version(drawn_from)
    refuse_outline(outline, at)
    refuse_doubles(outline, is_another=is_another, by=by, corrected=meeting)
    write_facts(meeting, outline, by=by)
    return finalise_entered(meeting, by=by, at=at)


def finalised_records(person: Person, *, is_ticked: bool) -> Select[Meeting]:
    """Select final records that this person keeps, without those from the upper platform. `is_ticked`: 已录上级平台."""
    records = select(Meeting).where(Meeting.state.in_(SETTLED), Meeting.source != Source.PLATFORM).options(*LISTED)
    if not holds_any(person, OFFICE):
        records = records.where(is_kept_in(ids_inside(person.reach(*LOCAL))))
    if is_ticked:
        return records.where(Meeting.on_platform_at.is_not(None)).order_by(Meeting.day.desc(), Meeting.id.desc())
    return records.where(Meeting.on_platform_at.is_(None)).order_by(Meeting.day, Meeting.id)


def tick_on_platform(meetings: Iterable[Meeting], *, by: Person, at: datetime | None) -> int:
    """Tick the records as 已录上级平台, or untick them if `at` is None. Return the number of changed records."""
    changed_meetings = [meeting for meeting in meetings if (meeting.on_platform_at is None) is (at is not None)]
    for meeting in changed_meetings:
        meeting.on_platform_at = at
        meeting.on_platform_by_name = by.name if at else ""
        record("meeting.on_platform" if at else "meeting.off_platform", by=by, about=meeting)
    return len(changed_meetings)


def platform_fields(whole_record: Record) -> dict[str, str]:
    """Return the fields of the form on the upper platform, without criticism."""
    record = whole_record.passed_on
    decisions = (block for item in record.agenda for block in record.blocks(item["decision"]))
    contents = (text_of([Heading(topic.title), *topic_blocks(record, topic)]) for topic in record.topics)
    fields = {
        "会议类型": "、".join(record.kinds),
        "会议名称": record.title,
        "开始时间": f"{record.starts:%Y-%m-%d %H:%M}",
        "结束时间": f"{record.ends:%Y-%m-%d %H:%M}" if record.ends else "",
        "地点": record.place_words,
        "主持人": record.chair,
        "记录人": record.recorder,
        "应到人数": record.figures["expected"],
        "实到人数": record.figures["present"],
        "参会人员": "、".join(record.present),
        "缺席人员及原因": "\n".join(f"{absence.name}：{absence.reason}" for absence in record.absent),
        "不计入应到的到会人员": "、".join(record.others_present),
        "列席人员": "；".join(record.observers),
        "议题": "\n".join(record.subjects),
        "会议内容": "\n\n".join(contents),
        "会议决议": text_of(decisions),
    }
    return {label: str(value) for label, value in fields.items() if value not in ("", None)}


def whole_text(record: Record) -> str:
    """Return these fields as one text. 会议内容 contains 议题 and 会议决议, which are left out."""
    fields = platform_fields(record).items()
    return "\n".join(f"{label}：{text}" for label, text in fields if label not in ("议题", "会议决议"))
