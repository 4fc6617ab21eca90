"""会议纪要 is laid out as GB/T 9704-2012 has it; each test names the paragraph of the standard that it holds us to."""

import io

import pytest
from docx import Document
from docx.oxml.ns import qn

from xiqiao.documents.blocks import Signed
from xiqiao.documents.word import CENTER, WordFile, word_of
from xiqiao.meetings.papers.blocks import without_head
from xiqiao.meetings.papers.summary import summary_paper
from xiqiao.meetings.reading.formatted_text import blocks_of
from xiqiao.meetings.templates.filling import example_record

#: A character of 三号 as it stands in a line of 28: 156 mm / 28, but for what no reader sees.
CHARACTER = 15.75


@pytest.fixture(scope="module")
def minutes():
    return Document(io.BytesIO(word_of([summary_paper(example_record("党员大会"))])))


def in_characters(length):
    return round(length.pt / CHARACTER, 1) if length else 0


def test_page_is_a4_with_the_standard_margins(minutes):
    """§5.1, §5.2.1"""
    (page,) = minutes.sections
    lengths = (
        page.page_width,
        page.page_height,
        page.top_margin,
        page.bottom_margin,
        page.left_margin,
        page.right_margin,
    )
    assert [round(length.mm) for length in lengths] == [210, 297, 37, 35, 28, 26]


def test_meeting_summary_in_word_uses_the_standard_fonts_and_indents(minutes):
    """§7.3.1, §7.3.3, §10.3. Indents are of the paragraph and of its first line."""
    for words, fonts, indents in (
        ("样例党员大会纪要", [("方正小标宋简体", 22)], [0, 0]),
        ("一、", [("黑体", 16)], [0, 2]),
        ("样例丙介绍", [("仿宋_GB2312", 16)], [0, 2]),
        ("出席：", [("黑体", 16), ("仿宋_GB2312", 16)], [5, -3]),
    ):
        paragraph = next(each for each in minutes.paragraphs if each.text.startswith(words))
        runs, style = [run for run in paragraph.runs if run.text], paragraph.paragraph_format
        assert [(run._element.rPr.rFonts.get(qn("w:eastAsia")), run.font.size.pt) for run in runs] == fonts, words
        assert [in_characters(style.left_indent), in_characters(style.first_line_indent)] == indents, words
    title, below = minutes.paragraphs[:2]
    assert (title.alignment, below.text) == (CENTER, "")


def test_unsealed_paper_indents_the_date_two_characters_more_than_the_author():
    """§7.3.5.2, for an author longer than the date and for a shorter one"""
    for author, indents in (("中共西樵镇东一经济社支部委员会", [11, 13]), ("东一支部", [16.7, 18.7])):
        paper = WordFile()
        paper.add(Signed(author, "2026年7月1日"))
        unit, day = Document(io.BytesIO(paper.content())).paragraphs
        assert [in_characters(each.paragraph_format.left_indent) for each in (unit, day)] == indents, author


@pytest.mark.parametrize("head", ["", "党员大会会议记录\n时间：19:30\n应到10人，实到8人。\n温家兴主持，冯月好记录\n"])
@pytest.mark.parametrize(
    "line",
    [
        "一、检查三会一课记录",
        "会议先传阅了上次会议记录",
        "应到10人，实到8人，会议学习了党章并决定修路。",
        "由张三主持学习党章并做好记录",
        "由温家兴主持学习党章并做好记录",
        "主持人：温家兴，今天讨论修路。",
        "张三主持，冯月好记录",
        "缺席：李四（住院）",
    ],
)
def test_legacy_record_layouts_remove_only_the_header_from_pasted_minutes(head, line):
    assert [block.text for block in without_head(blocks_of(head + line), "温家兴\n冯月好")] == [line]
