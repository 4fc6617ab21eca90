"""Papers as an office program prints them. It takes longer to start than to print: so it gets all of them at once."""

import re
from datetime import date

import pytest

from tests.meetings.papers.helpers import ADMITTED, varied
from tests.support.office_suite import converted, text_of
from xiqiao.documents.blocks import Facts, Note, Paper, Signatures, Table, paragraph
from xiqiao.documents.word import WordFile, word_of
from xiqiao.meetings.papers.assessments import assessment_form_of_record, grades_paper
from xiqiao.meetings.papers.record import LAYOUTS, record_papers, sign_in_sheet
from xiqiao.meetings.papers.summary import summary_paper
from xiqiao.meetings.papers.votes import SHORT_BALLOT, ballot_papers, report_paper, typed_ballot
from xiqiao.meetings.yearbook.filed_lists import ARCHIVE_LIST, filed_paper

pytestmark = pytest.mark.long

RECORD = varied("member_review")
PEOPLE = [line["name"] for line in RECORD.content["roll"]]
#: A whole record for each layout.
RECORDS = {key or "standard": varied(key) for key in ("", *LAYOUTS)}
RECORDS["admission"] = varied("members_meeting", vote=ADMITTED)
#: Each paper beside the record itself, and the words that it must show.
DOCUMENTS = {
    "summary": (summary_paper(RECORD), ["会议决定：同意修缮方案", "（因病"]),
    "sign-in": (sign_in_sheet(RECORD), PEOPLE),
    "report": (report_paper(RECORD, RECORD.votes[0]), ["表决结果报告单", "反对0票，弃权0票", "监票人（签字）"]),
    "assessment": (assessment_form_of_record(RECORD), ["本表不署名", "预备党员不评定等次：欧阳样例", PEOPLE[1]]),
    "ballot": (*ballot_papers(RECORD), ["选票", PEOPLE[1]]),
    "grades": (grades_paper(RECORD), ["民主评议党员汇总表", "优秀", "党支部书记（签字）"]),
    "archive": (
        filed_paper(ARCHIVE_LIST, [["东一支部", "党课", "20260115", "", "永久", ""]], owner="东一"),
        ["归档文件目录", "20260115", "整理人（签字）"],
    ),
}
FOOT = Note("录入：冯月好", is_small=True), Signatures(("主持人", "记录人"))


def ballots() -> list[Paper]:
    """With as many candidates as there is room for twice, and a subject of two lines; the last has one more."""
    subjects = "选举支部委员会委员", "选举出席镇党代表大会的代表，" * 4, "选举支部代表"
    names = [f"候选人{number}" for number in range(SHORT_BALLOT + 1)]
    return [
        typed_ballot(
            "东一支部", date(2026, 7, 1), names if subject is subjects[-1] else names[:-1], subject=subject, seats=5
        )
        for subject in subjects
    ]


def ending_near_the_foot() -> list[Paper]:
    """Texts and tables of one sheet or two."""
    text, heads = paragraph("讨论修路，大家都发了言。"), ("事项", "备注")
    texts = [Paper("记录", (*[text] * count, *FOOT)) for count in range(14, 34, 2)]
    tables = [Paper("记录", (Table(heads, [("修路", "")] * count, (100, 50)), *FOOT)) for count in range(14, 34, 2)]
    return texts + tables


@pytest.fixture(scope="module")
def printed() -> dict[str, bytes]:
    """Return the papers as PDF, by the names of their files."""
    full = WordFile()
    for _ in range(3):
        full.body("西" * 500)
    short = Facts([("单位", "东一支部")] * 13), *[paragraph("讨论修路，大家都发了言。")] * 7, *FOOT
    files = {
        "full.docx": full.content(),
        "short.docx": word_of([Paper("记录", short)]),
        "ballots.docx": word_of(ballots()),
        "near-the-foot.docx": word_of(ending_near_the_foot()),
        **{f"{name}.docx": word_of([paper]) for name, (paper, _) in DOCUMENTS.items()},
        **{f"record-{kind}.docx": word_of(record_papers(record)) for kind, record in RECORDS.items()},
    }
    return converted(files, "pdf")


def sheets_of(pdf: bytes) -> list[str]:
    """Return the text of each sheet, without blanks."""
    return ["".join(sheet.split()) for sheet in text_of(pdf).split("\f")[:-1]]


def test_every_document_is_printed_with_its_expected_text(printed):
    for name, (_, expected) in DOCUMENTS.items():
        text = "".join(sheets_of(printed[f"{name}.docx"]))
        assert [words for words in expected if words not in text] == [], name


def test_the_record_of_every_kind_is_printed_with_its_items_votes_and_tasks(printed):
    for kind, record in RECORDS.items():
        text = re.sub(r"—\d+—", "", "".join(sheets_of(printed[f"record-{kind}.docx"])))  # without page numbers
        expected = [item[part] for item in record.agenda for part in ("title", "decision")]
        expected += [vote["subject"] for vote in record.votes] + [task["text"] for task in record.content["tasks"]]
        assert [words for words in [*expected, "（签字）"] if "".join(words.split()) not in text] == [], kind


def test_two_ballots_fit_on_one_sheet_without_page_numbers(printed):
    """选票不得编号; one with more candidates stands alone."""
    sheets = sheets_of(printed["ballots.docx"])
    assert [sheet.count("本票不署名") for sheet in sheets] == [2, 2, 1]
    assert [sheet for sheet in sheets if "—" in sheet] == []


def test_signatures_never_stand_alone_on_a_sheet(printed):
    sheets = sheets_of(printed["near-the-foot.docx"])
    signed = [sheet for sheet in sheets if "主持人（签字）" in sheet]
    assert len(signed) == len(ending_near_the_foot()) < len(sheets)
    assert [sheet for sheet in signed if "修路" not in sheet] == []


def test_short_record_fits_on_one_numbered_sheet(printed):
    (sheet,) = sheets_of(printed["short.docx"])
    assert sheet.endswith("—1—")


def test_22_lines_of_28_characters_fill_a_page(printed):
    """GB/T 9704-2012 §5.2.3"""
    first = text_of(printed["full.docx"]).split("\f")[0].split()
    assert len(first) == 22
    assert {len(line) for line in first[1:17]} == {28}
    assert len(first[0]) == 26
