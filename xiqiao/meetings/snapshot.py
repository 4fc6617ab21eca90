"""Content of a record as plain data, for frozen versions, and the differences of two versions.

The content has labels instead of codes, so that it stays readable if the tables change. Documents of a settled record
are made from it alone.
"""

import difflib
import hashlib
import json
from collections.abc import Hashable, Iterator
from datetime import datetime
from typing import Any, NamedTuple

from xiqiao.audit.models import canonical
from xiqiao.core.clock import local
from xiqiao.core.text import moment
from xiqiao.core.times_of_day import clock_of
from xiqiao.meetings.attendance import AbsenceReason, Attendance, Presence, counts
from xiqiao.meetings.models import AgendaItem, Meeting, MeetingVersion, RecordFile, Source, Task
from xiqiao.meetings.policy import came_of_criticism
from xiqiao.meetings.votes.models import Outcome, Vote
from xiqiao.members.rolls import RollStanding
from xiqiao.organisation.queries import unit_as_of

Content = dict[str, Any]
#: Version of the layout. Frozen contents keep theirs. Added by version 2: id and uploader of files, `checked`; 3:
#: `is_criticism` of followed tasks; 4: signs of `formatted_text.py`; 5: written votes against and abstentions;
#: 6: `words` of photographs, 入党介绍人.
LAYOUT = 6
FORMATTED = 4
#: States of followed tasks. Only old contents have UNDONE; new ones leave the state of an open task empty.
#: Both are stored, and must not be reworded.
UNDONE = "未完成"
DONE = "已办结"
#: Labels that frozen contents store in place of codes. Papers decide by them, so they must not be reworded.
OUTCOMES = {outcome.label: outcome for outcome in Outcome}
KEPT_HERE = Source.HERE.label
IN_THE_ROOM = Presence.PRESENT.label
UNEXCUSED = AbsenceReason.UNEXCUSED.label
FULL_MEMBER = RollStanding.FULL.label
PROBATIONARY_MEMBER = RollStanding.PROBATIONARY.label
#: Labels of the values in a content.
TIMES = {"starts_at": "开始时间", "ends_at": "结束时间"}
FACTS = {"title": "名称", "number": "第几次", "place": "地点",
         "online": "线上方式", "source": "来源", "kept_at": "纸质存放处"}  # fmt: skip
FIGURES = {"expected": "应到", "present": "实到", "entitled": "应到会有表决权", "entitled_present": "实到会有表决权"}
ITEM = {"title": "标题", "presenter": "汇报人", "text": "内容", "points": "发言", "decision": "决议",
        "is_criticism": "批评与自我批评", "is_unfinished": "未完"}  # fmt: skip
VOTE = {"subject": "事项", "method": "方式", "at": "时刻", "entitled": "应到会有表决权", "present": "实到会有表决权",
        "in_favour": "赞成", "against": "反对", "abstained": "弃权", "invalid": "废票", "written": "书面赞成",
        "written_against": "书面反对", "written_abstained": "书面弃权",
        "issued": "发出", "returned": "收回", "seats": "应选人数",
        "introducers": "入党介绍人", "scrutineer": "监票人", "teller": "计票人", "dissent": "不同意见",
        "outcome": "结果", "sentence": "结论"}  # fmt: skip
GRADES = {"excellent": "优秀", "qualified": "合格", "basic": "基本合格", "unqualified": "不合格", "invalid": "废票",
          "grade": "评定等次"}  # fmt: skip
TASK = {"text": "任务", "problem": "问题", "owner": "责任人", "due_on": "期限"}


def digest_of(content: str) -> str:
    return hashlib.sha256(content.encode()).hexdigest()


def digest_now(meeting: Meeting) -> str:
    """Return the hash of the present content, to notice later changes."""
    return digest_of(canonical(content_of(meeting)))


def is_unchanged(version: MeetingVersion) -> bool:
    """Return whether the stored version is unchanged."""
    return digest_of(version.content) == version.sha256


def content_in(version: MeetingVersion) -> Content:
    return dict(json.loads(version.content))


def content_of(meeting: Meeting) -> Content:
    """Return the present content of a record with loaded relations (`queries.WHOLE`)."""
    sitting = meeting.sitting
    unit = unit_as_of(meeting.unit, meeting.day)
    return {
        "layout": LAYOUT,
        "unit": unit.name,
        "unit_short": unit.short_name,
        "title": sitting.title,
        "kinds": [{"key": kind.key, "name": kind.name} for kind in sitting.kinds],
        "number": meeting.number,
        "starts_at": _moment(sitting.starts_at),
        "ends_at": _moment(sitting.ends_at),
        "place": sitting.place,
        "online": sitting.online,
        "chair": {"id": meeting.chair_id, "name": meeting.chair_name},
        "recorder": {"id": meeting.recorder_id, "name": meeting.recorder_name},
        "observers": [line.strip() for line in sitting.observers.splitlines() if line.strip()],
        "figures": _figures(meeting),
        "roll": [_line(line) for line in meeting.roll],
        "agenda": [_item(item, meeting) for item in sitting.items if item.is_written or not item.followed],
        "votes": [_vote(vote) for vote in meeting.votes],
        "assessments": [
            {**_columns(assessment, "name", *GRADES), "grade": assessment.grade.label if assessment.grade else ""}
            for assessment in meeting.assessments
        ],
        "tasks": [
            {
                **_columns(task, "id", "item_id", "text", "problem"),
                "owner": task.first_owner,
                "due_on": task.due_on.isoformat() if task.due_on else None,
            }
            for task in meeting.tasks
        ],
        "files": [_file(record_file) for record_file in meeting.files],
        "checked": ({"by": meeting.checked_by_name, "at": _moment(meeting.checked_at)} if meeting.checked_at else None),
        "source": meeting.source.label,
        "kept_at": meeting.kept_at,
        "begun_at": _moment(meeting.created_at),
        "begun_by": meeting.created_by_name,
    }


def _columns(row: Any, *names: str) -> Content:
    return {name: getattr(row, name) for name in names}


def _moment(value: datetime | None) -> str | None:
    """Return the local time with its offset, to the minute."""
    return local(value).isoformat(timespec="minutes") if value else None


def _figures(meeting: Meeting) -> Content:
    """Return the figures, counted from the roll or typed for a record that is kept elsewhere."""
    return _columns(counts(meeting.roll) if meeting.is_kept_here else meeting, *FIGURES)


def _file(record_file: RecordFile) -> Content:
    """Return the facts of a file with the hash of its bytes."""
    return {
        **_columns(record_file.file, "id", "name", "octets"),
        "sha256": record_file.file.digest,
        "added_at": _moment(record_file.added_at),
        "added_by": record_file.added_by_name,
        "words": record_file.words,
    }


def _line(line: Attendance) -> Content:
    return {
        **_columns(
            line, "member_id", "name", "is_expected", "is_entitled", "is_entitled_to_elect", "was_there", "note"
        ),
        "standing": line.standing.label,
        "reasons": line.reasons.splitlines(),
        "presence": line.presence.label if line.presence else "",
        "absence": line.absence.label if line.absence else "",
        "arrived": _clock(line.arrived_minute),
        "left": _clock(line.left_minute),
        "made_up_on": line.made_up_on.isoformat() if line.made_up_on else None,
        "made_up_how": line.made_up_how,
    }


def _clock(minute: int | None) -> str:
    return clock_of(minute) if minute is not None else ""


def _item(item: AgendaItem, meeting: Meeting) -> Content:
    return {"id": item.id, **_columns(item, *ITEM), "followed": [_followed(task, meeting) for task in item.followed]}


def _followed(task: Task, meeting: Meeting) -> Content:
    """Return an earlier task. Other units do not see the outcome if it came of criticism."""
    is_criticism = came_of_criticism(task)
    outcome = task.outcome_on(meeting.day)
    state = DONE if outcome and is_criticism and task.unit_id != meeting.unit_id else outcome
    return {"text": task.text, "owner": task.owner_on(meeting.day), "state": state, "is_criticism": is_criticism}


def _vote(vote: Vote) -> Content:
    """Return a vote with its rule and conclusion."""
    return {
        **_columns(
            vote,
            "id",
            "item_id",
            "decision_key",
            "person_name",
            "rule",
            "roll",
            *(name for name in VOTE if name != "at"),
        ),
        "method": vote.method.label,
        "at": _clock(vote.minute),
        "outcome": vote.outcome.label,
        "candidates": [
            {
                **_columns(candidate, "name", "in_favour", "sentence"),
                **dict(zip(("against", "abstained"), vote.against_and_abstained(candidate), strict=True)),
                "outcome": candidate.outcome.label,
            }
            for candidate in vote.candidates
        ],
    }


def moment_in(text: str | None) -> str:
    """Return a time of the frozen content as people read it; "" for None."""
    return moment(datetime.fromisoformat(text)) if text else ""


class TextDifference(NamedTuple):
    """Difference between two versions. `old`, `new`: of a long text only the lines that differ."""

    label: str
    old: str
    new: str


class Statement(NamedTuple):
    """A value of a content with its label. `key` finds the same value in another version."""

    key: Hashable
    label: str
    text: str


def differences(old: Content, new: Content) -> list[TextDifference]:
    """Return the differences in the order of the record. Both contents must be readable for the same person."""
    old_statements = {statement.key: statement for statement in _statements(old)}
    new_statements = {statement.key: statement for statement in _statements(new)}
    changes = []
    for key, statement in (old_statements | new_statements).items():
        old_text = old_statements[key].text if key in old_statements else ""
        new_text = new_statements[key].text if key in new_statements else ""
        if old_text != new_text:
            changes.append(TextDifference(statement.label, *_changed_lines(old_text, new_text)))
    return changes


def _changed_lines(old: str, new: str) -> tuple[str, str]:
    if "\n" not in old and "\n" not in new:
        return old, new
    lines = list(difflib.ndiff(old.splitlines(), new.splitlines()))
    removed_lines = [line[2:] for line in lines if line.startswith("- ")]
    added_lines = [line[2:] for line in lines if line.startswith("+ ")]
    return "\n".join(removed_lines), "\n".join(added_lines)


def _statements(content: Content) -> Iterator[Statement]:
    for key, label in TIMES.items():
        yield Statement(key, label, moment_in(content[key]))
    for key, label in FACTS.items():
        yield Statement(key, label, _value_text(content.get(key)))
    yield Statement("kinds", "类别", "、".join(kind["name"] for kind in content["kinds"]))
    yield Statement("chair", "主持人", content["chair"]["name"])
    yield Statement("recorder", "记录人", content["recorder"]["name"])
    yield Statement("observers", "列席", "\n".join(content["observers"]))
    for key, label in FIGURES.items():
        yield Statement(key, label, _value_text(content["figures"][key]))
    for line in content["roll"]:
        yield Statement(("roll", line["member_id"]), f"到会情况：{line['name']}", _presence_text(line))
    yield from _fields(content["agenda"], fields=ITEM, key="id", heading="议题")
    yield from _fields(content["votes"], fields=VOTE, key="id", heading="表决")
    for vote in content["votes"]:
        for candidate in vote["candidates"]:
            votes_text = f"赞成 {candidate['in_favour']}，反对 {candidate['against']}，弃权 {candidate['abstained']}"
            text = f"{votes_text}，{candidate['outcome']}"
            yield Statement((vote["id"], candidate["name"]), f"表决“{vote['subject']}”：{candidate['name']}", text)
    yield from _fields(content["assessments"], fields=GRADES, key="name", heading="民主测评")
    yield from _fields(content["tasks"], fields=TASK, key="id", heading="任务")
    checked = content.get("checked")
    yield Statement("checked", "与纸质记录核对", f"{checked['by']}，{checked['at']}" if checked else "")
    files = (f"{file['name']}（{file['sha256'][:12]}）" for file in content["files"])
    yield Statement("files", "附件", "\n".join(files))


def _fields(rows: list[Content], fields: dict[str, str], key: str, heading: str) -> Iterator[Statement]:
    """Yield the fields of each row. `key`: field that identifies a row. Figures that an old layout lacks are 0."""
    for number, row in enumerate(rows, 1):
        name = row["name"] if key == "name" else str(number)
        for field, label in fields.items():
            value = row.get(field, "" if field == "introducers" else 0)
            yield Statement((heading, row[key], field), f"{heading}{name}：{label}", _value_text(value))


def times_in(line: Content) -> list[str]:
    """Describe when somebody came or left: 19:50到, 20:30离开"""
    return [f"{line[name]}{word}" for name, word in (("arrived", "到"), ("left", "离开")) if line[name]]


def _presence_text(line: Content) -> str:
    words = [line["presence"] or "未写明", line["absence"], line["note"], *times_in(line)]
    if line["made_up_on"]:
        words.append(f"{line['made_up_on']}补课：{line['made_up_how']}")
    words += [line["standing"], "计入应到" if line["is_expected"] else "不计入应到"]
    words.append("有表决权" if line["is_entitled"] else "无表决权")
    return "，".join(word for word in words if word)


def _value_text(value: Any) -> str:
    if value is None or value is False:
        return ""
    if value is True:
        return "是"
    return str(value)
