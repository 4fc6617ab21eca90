"""上级平台: the fields that people copy there, and the tick 已录上级平台."""

from collections.abc import Iterable
from datetime import datetime

from sqlalchemy import Select, select

from xiqiao.accounts.roles import LOCAL, OFFICE
from xiqiao.audit.record import record
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.paper import Heading, text_of
from xiqiao.meetings.documents.topic_blocks import topic_blocks
from xiqiao.meetings.models import SETTLED, Meeting, Source
from xiqiao.meetings.policy import is_kept_in
from xiqiao.meetings.queries import LISTED
from xiqiao.meetings.records import Record
from xiqiao.organisation.queries import ids_inside

#: Labels of the two fields whose text is also part of 会议内容.
SUBJECTS = "议题"
DECISIONS = "会议决议"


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
        "地点": record.place_text,
        "主持人": record.chair,
        "记录人": record.recorder,
        "应到人数": record.figures["expected"],
        "实到人数": record.figures["present"],
        "参会人员": "、".join(record.present),
        "缺席人员及原因": "\n".join(f"{absence.name}：{absence.reason}" for absence in record.absent),
        "不计入应到的到会人员": "、".join(record.others_present),
        "列席人员": "；".join(record.observers),
        SUBJECTS: "\n".join(record.subjects),
        "会议内容": "\n\n".join(contents),
        DECISIONS: text_of(decisions),
    }
    return {label: str(value) for label, value in fields.items() if value not in ("", None)}


def whole_text(record: Record) -> str:
    """Return the fields of the upper platform as one text, without those that 会议内容 repeats."""
    fields = platform_fields(record).items()
    return "\n".join(f"{label}：{text}" for label, text in fields if label not in (SUBJECTS, DECISIONS))
