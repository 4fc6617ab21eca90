"""会议记录 and 签到表 of a record. 会议纪要 and the papers of votes are in modules of their own.

会议记录 follows the official form (docs/rules.md#records); the `Layout` of a kind says which facts stand above and who
signs. No party document fixes a form for all: an office with forms of its own hands in templates.
"""

import io
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial

from flask import url_for
from PIL import Image

from xiqiao.calendar.sign_in_sheet import sign_in_paper
from xiqiao.core.paper import Block, Facts, Heading, Note, Paper, Picture, Pictures, Signatures
from xiqiao.files.store import path_of
from xiqiao.meetings.attachments import MOST_PHOTOGRAPHS
from xiqiao.meetings.documents.assessment_papers import grades_table
from xiqiao.meetings.documents.topic_blocks import meeting_blocks
from xiqiao.meetings.formatted_text import without_marks
from xiqiao.meetings.reading.facts import LectureReading, read_lecture
from xiqiao.meetings.reading.text import Minutes, RollName
from xiqiao.meetings.records import Record, RecordedKind
from xiqiao.meetings.settings import LECTURE_APART
from xiqiao.meetings.snapshot import Content
from xiqiao.meetings.votes.models import TALLIES
from xiqiao.meetings.votes.rules import ADMISSION, CONFIRMATION, ON_PERSONS
from xiqiao.rulebook.queries import in_force

#: Labels of all facts that the head of a sheet can show, in this order.
HEAD = ("单位", "次数", "一并召开", "主题", "议题", "题目", "授课人", "谈话人", "谈话对象", "时间", "地点", "主持人",
        "记录人", "列席", "人数", "参会人员", "缺席及原因", "不计入应到", "入党介绍人")  # fmt: skip
#: Labels of the subject. Of equal texts only the first is printed.
SUBJECTS = ("主题", "题目", "议题")
SIGNERS = ("主持人", "授课人", "谈话人", "谈话对象", "监票人", "计票人", "记录人")
#: 谈心谈话 has no chair, and nobody is counted.
NOT_OF_TALKS = {"次数", "一并召开", "主持人", "列席", "人数", "参会人员", "缺席及原因", "不计入应到"}
#: Title of the item that is the 党课, if the meeting had others.
LECTURE_TITLE = re.compile("党课|[讲授上微]课")
#: Text that keeps the line of a fact, to be written by hand.
BLANK_TO_FILL_IN = "　"
#: Widths of the grades below a record, from the name to the grade.
GRADES_WIDTHS = (30, 18, 18, 24, 21, 18, 27)


@dataclass(frozen=True)
class Layout:
    """Layout of a kind of meeting on paper. `own_labels`: labels of `HEAD` that not every layout has.

    `heading`: above the text.
    """

    own_labels: tuple[str, ...] = ("议题",)
    heading: str = "会议内容"
    signatures: tuple[str, ...] = ("主持人", "记录人")


#: Layout of the 会议记录表 of 天津市委组织部.
STANDARD = Layout()
#: 党员大会 that decides on entering the Party, told by its votes. 《发展党员工作细则》第十九、二十、三十二条.
ADMISSION_LAYOUT = Layout(("议题", "入党介绍人"))
#: 《支部工作条例》第十六条, 第十九条 and 《基层组织选举工作条例》.
LAYOUTS = {
    "party_lecture": Layout(("题目", "授课人"), "授课内容", ("主持人", "授课人", "记录人")),
    "party_day": Layout(("主题",), "活动内容"),
    "committee_election": Layout(signatures=("主持人", "监票人", "计票人", "记录人")),
    "talk": Layout(("谈话人", "谈话对象"), "谈话内容", ("谈话人", "谈话对象")),
}
OWN_LABELS = {label for layout in (ADMISSION_LAYOUT, *LAYOUTS.values()) for label in layout.own_labels}


@dataclass(frozen=True)
class RecordSheet:
    """Sheet of a record for one or several of its kinds. `labels`: of all facts that its head may show."""

    kinds: Sequence[RecordedKind]
    labels: Sequence[str]
    heading: str
    signatures: Sequence[str]

    @property
    def title(self) -> str:
        return sheet_title("、".join(kind.name for kind in self.kinds))


def sheet_title(kind: str) -> str:
    return f"{kind}会议记录" if kind.endswith("会") else f"{kind}记录"


def sheets_of(record: Record) -> list[RecordSheet]:
    """Return one sheet for all kinds, or 党课 apart from a 党员大会 where the office keeps it so."""
    kinds = record.sheet_kinds
    lecture_kinds = [kind for kind in kinds if kind.key == "party_lecture"]
    has_assembly = any(kind.key == "members_meeting" for kind in kinds)
    if lecture_kinds and has_assembly and in_force(LECTURE_APART, record.starts.date()):
        other_kinds = [kind for kind in kinds if kind not in lecture_kinds]
        return [sheet_of(record, other_kinds), sheet_of(record, lecture_kinds)]
    return [sheet_of(record, kinds)]


def sheet_of(record: Record, kinds: Sequence[RecordedKind]) -> RecordSheet:
    """Merge the layouts of these kinds."""
    layouts = [layout_of(record, kind.key) for kind in kinds]
    omitted_labels = OWN_LABELS - {label for layout in layouts for label in layout.own_labels}
    if layouts == [LAYOUTS["talk"]]:
        omitted_labels |= NOT_OF_TALKS
    signers = {signer for layout in layouts for signer in layout.signatures}
    return RecordSheet(
        kinds,
        labels=[label for label in HEAD if label not in omitted_labels],
        heading=layouts[0].heading,
        signatures=tuple(signer for signer in SIGNERS if signer in signers),
    )


def layout_of(record: Record, key: str) -> Layout:
    if key == "members_meeting" and any(vote["decision_key"] in ON_PERSONS for vote in record.votes):
        return ADMISSION_LAYOUT
    return LAYOUTS.get(key, STANDARD)


def facts_of(record: Record, sheet: RecordSheet) -> list[tuple[str, str]]:
    """Return the known facts for the head of the sheet."""
    all_facts = all_facts_of(record, sheet.kinds)
    facts = {label: all_facts[label] for label in sheet.labels if all_facts[label]}
    subject_labels = dict[str, str]()  # by text
    for label in SUBJECTS:
        if label in facts:
            subject_labels.setdefault(facts[label], label)
    return [(label, text) for label, text in facts.items() if label not in SUBJECTS or subject_labels[text] == label]


def all_facts_of(record: Record, kinds: Sequence[RecordedKind]) -> dict[str, str]:
    """Return all facts that the head of a sheet of these kinds may show."""
    is_named = record.title != "、".join(record.kinds)
    name = record.title if is_named else ""
    subjects = "\n".join(record.subjects) or name
    lecture_items = [item for item in record.agenda if LECTURE_TITLE.search(item["title"])]
    presenters = dict.fromkeys(item["presenter"] for item in lecture_items or record.agenda if item["presenter"])
    pasted_lecture = _pasted_lecture(record)
    members = [line["name"] for line in record.content["roll"] if line["was_there"] and line["name"] != record.chair]
    conversation_partners = [*members, *(name for name, _ in record.guests)]
    return {
        "单位": record.unit,
        "次数": _ordinal(record, kinds),
        "一并召开": "、".join(kind.name for kind in record.sheet_kinds if kind not in kinds),
        "主题": name or subjects,
        "议题": subjects,
        "题目": pasted_lecture.title or "\n".join(item["title"] for item in lecture_items) or subjects,
        "时间": record.time_text,
        "地点": record.place_text,
        "主持人": record.chair,
        "谈话人": record.chair,
        "记录人": record.recorder,
        "授课人": "、".join(presenters) or pasted_lecture.lecturer or record.chair,
        "谈话对象": "、".join(conversation_partners),
        "列席": "\n".join(record.observers),
        "人数": record.figures_text.replace("；", "\n"),
        "参会人员": "、".join(record.present),
        "缺席及原因": "\n".join(f"{absence.name}：{absence.reason}" for absence in record.absent),
        "不计入应到": "、".join(record.others_present),
        "入党介绍人": _introducers(record),
    }


def _ordinal(record: Record, kinds: Sequence[RecordedKind]) -> str:
    """Return 第几次. The number counts meetings of the first kind, so that other sheets have none."""
    first = record.sheet_kinds[0]
    if not record.ordinal or first not in kinds:
        return ""
    return record.ordinal if len(kinds) == 1 else f"{first.name}{record.ordinal}"


def _introducers(record: Record) -> str:
    """Name the 入党介绍人; leave room to write them by hand if nobody recorded them."""
    votes = [vote for vote in record.votes if vote.get("introducers")]
    has_one_person = sum(vote["decision_key"] in ON_PERSONS for vote in record.votes) == 1
    if votes and has_one_person:
        return str(votes[0]["introducers"])
    if votes:
        return "\n".join(f"{vote['person_name']}：{vote['introducers']}" for vote in votes)
    is_needed = any(vote["decision_key"] in (ADMISSION, CONFIRMATION) for vote in record.votes)
    return BLANK_TO_FILL_IN if is_needed else ""


def _pasted_lecture(record: Record) -> LectureReading:
    """Return title and lecturer of a 党课 as pasted minutes name them."""
    text = "\n".join(without_marks(topic.item["text"]) for topic in record.topics if topic.item and topic.is_minutes)
    people = [RollName(line["member_id"], line["name"]) for line in record.content["roll"]]
    return read_lecture(Minutes(text, people, record.starts.date())) if "课" in text else LectureReading()


def record_papers(record: Record, mark: str = "") -> list[Paper]:
    papers = [
        Paper(sheet.title, (*record_blocks(record, sheet), Signatures(sheet.signatures)), mark)
        for sheet in sheets_of(record)
    ]
    return [*papers, *photograph_papers(record, mark)]


def first_sheet_blocks(record: Record) -> list[Block]:
    """Return the first sheet of a record, to read on the screen."""
    return list(record_blocks(record, sheets_of(record)[0]))


def record_blocks(record: Record, sheet: RecordSheet) -> Iterator[Block]:
    yield Facts(facts_of(record, sheet))
    yield Heading(sheet.heading)
    yield from meeting_blocks(record)
    if record.assessments:
        yield Heading("民主测评", 2)
        rows = [[row["name"], *(str(row[name]) for name in TALLIES), row["grade"]] for row in record.assessments]
        yield grades_table(record, rows, GRADES_WIDTHS)
    if names := [file["name"] for file in record.files if not _is_photograph(file)]:
        yield Note(f"附件：{'、'.join(names)}")
    if record.checked_text:
        yield Note(f"已与纸质记录核对：{record.checked_text}", is_small=True)
    source = "" if record.is_kept_here else f"来源：{record.source}"
    kept_at = f"纸质存放：{record.kept_at}" if record.kept_at else ""
    yield Note("；".join(filter(None, (f"录入：{record.begun}", source, kept_at, record.confirmation))), is_small=True)


def _is_photograph(file: Content) -> bool:
    """Return whether a file has a caption, which may be empty."""
    return file.get("words") is not None


def photograph_papers(record: Record, mark: str = "") -> list[Paper]:
    """Draw the sheet of photographs of a record, if it has any."""
    photographs = [file for file in record.files if _is_photograph(file)][:MOST_PHOTOGRAPHS]
    if not photographs:
        return []
    pictures = tuple(
        Picture(
            file["words"],
            partial(url_for, "attachment_photograph.read_photograph", digest=file["sha256"]),
            partial(as_jpeg, file["sha256"]),
        )
        for file in photographs
    )
    title = "活动照片" if any(kind.key == "party_day" for kind in record.sheet_kinds) else "会议照片"
    return [Paper(title, (Pictures(pictures),), mark)]


def as_jpeg(digest: str) -> bytes:
    """Return the picture as JPEG, no larger than it is printed."""
    image: Image.Image = Image.open(path_of(digest))
    image.thumbnail((1200, 1200))
    target = io.BytesIO()
    image.convert("RGB").save(target, "JPEG", quality=80)
    return target.getvalue()


def sign_in_sheet(record: Record, _mark: str = "") -> Paper:
    """Draw the sheet to sign: everybody on the roll, then guests. It is printed beforehand, so it has no `_mark`."""
    facts = [
        ("会议", f"{record.title}（{'、'.join(record.kinds)}）"),
        ("单位", record.unit),
        ("时间", record.time_text),
        ("地点", record.place_text),
    ]
    roll = [(line["name"], line["standing"]) for line in record.content["roll"]]
    return sign_in_paper(facts, [*roll, *((name, "列席", "", note) for name, note in record.guests)])
