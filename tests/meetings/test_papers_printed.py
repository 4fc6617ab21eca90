"""Papers as an office program prints them. It takes longer to start than to print: so it gets all of them at once."""

import subprocess
from datetime import date

import pytest

from tests.meetings.test_papers_layouts import varied
from tests.office_suite import converted, text_of
from xiqiao.core.paper import Facts, Note, Paper, Signatures, Table, paragraph
from xiqiao.core.word import WordFile, word_of
from xiqiao.meetings.documents.filed_lists import ARCHIVE_LIST, filed_paper
from xiqiao.meetings.documents.record_papers import record_papers
from xiqiao.meetings.documents.summary_paper import summary_paper
from xiqiao.meetings.documents.vote_papers import SHORT_BALLOT, typed_ballot

RECORD = varied()
#: Papers that differ in their blocks or margins, and what has to be read on them.
DOCUMENTS = {
    "record": (*record_papers(RECORD), ["补选支部委员", "主持人（签字）"]),
    "minutes": (summary_paper(RECORD), ["会议决定：同意修缮方案", "（因病"]),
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
    """The papers as PDF, by their names."""
    full, numbered = WordFile(), WordFile()
    for _ in range(3):
        full.body("西" * 500)
    numbered.add_page_numbers()
    numbered.body("西")
    short = Facts([("单位", "东一支部")] * 13), *[paragraph("讨论修路，大家都发了言。")] * 7, *FOOT
    files = {
        "full": full.content(),
        "numbered": numbered.content(),
        "short": word_of([Paper("记录", short)]),
        "ballots": word_of(ballots()),
        "near-the-foot": word_of(ending_near_the_foot()),
        **{name: word_of([paper]) for name, (paper, _) in DOCUMENTS.items()},
    }
    pages = converted({f"{name}.docx": content for name, content in files.items()}, "pdf")
    return {name: pages[f"{name}.docx"] for name in files}


def sheets_of(pdf: bytes) -> list[str]:
    """What stands on each, without its blanks."""
    return ["".join(sheet.split()) for sheet in text_of(pdf).split("\f")[:-1]]


def test_every_document_of_a_record_is_printed_with_what_it_is_for(printed):
    for name, (_, wanted) in DOCUMENTS.items():
        words = "".join(sheets_of(printed[name]))
        assert [each for each in wanted if each not in words] == [], name


def test_two_ballots_stand_on_one_sheet_and_none_bears_a_number(printed):
    """选票不得编号; one with more candidates stands alone."""
    sheets = sheets_of(printed["ballots"])
    assert [sheet.count("本票不署名") for sheet in sheets] == [2, 2, 1]
    assert [sheet for sheet in sheets if "—" in sheet] == []


def test_signatures_never_stand_alone_on_a_sheet(printed):
    sheets = sheets_of(printed["near-the-foot"])
    signed = [sheet for sheet in sheets if "主持人（签字）" in sheet]
    assert len(signed) == len(ending_near_the_foot()) < len(sheets)
    assert [sheet for sheet in signed if "修路" not in sheet] == []


def test_a_short_record_is_signed_on_its_only_sheet(printed):
    assert len(sheets_of(printed["short"])) == 1


def test_22_lines_of_28_characters_fill_a_page(printed):
    """GB/T 9704-2012 §5.2.3"""
    first = text_of(printed["full"]).split("\f")[0].split()
    assert len(first) == 22
    assert {len(line) for line in first[1:17]} == {28}
    assert len(first[0]) == 26


def test_the_dash_of_a_page_number_is_printed_7_mm_below_the_text(printed):
    """GB/T 9704-2012 §7.5"""
    drawing = ["pdftoppm", "-r", "254", "-gray", "-singlefile"]
    drawn = subprocess.run(drawing, input=printed["numbered"], check=True, capture_output=True)
    size, pixels = drawn.stdout.split(b"\n", 3)[1], drawn.stdout.split(b"\n", 3)[3]
    width = int(size.split()[0])
    rows = [row for row in range(2620, 2900) if min(pixels[row * width + 1600 : row * width + 1660]) < 128]
    assert 6.5 <= rows[0] / 10 - 262 <= 7.5  # ten pixels are a millimetre, and text ends 262 mm from above
