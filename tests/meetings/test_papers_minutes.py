"""会议纪要 is laid out as GB/T 9704-2012 has it; each test names the paragraph of the standard that it holds us to."""

import io
import re

import pytest
from docx import Document
from docx.oxml.ns import qn

from xiqiao.core.paper import Signed
from xiqiao.core.word import CENTER, WordFile, word_of
from xiqiao.meetings.documents.summary_paper import DECIDED, summary_paper
from xiqiao.meetings.documents.template_filling import example_record
from xiqiao.meetings.documents.topic_blocks import without_head
from xiqiao.meetings.formatted_text import blocks_of

#: A character of 三号 as it stands in a line of 28: 156 mm / 28, but for what no reader sees.
CHARACTER = 15.75


@pytest.fixture(scope="module")
def minutes():
    record = example_record("党员大会")
    return Document(io.BytesIO(word_of([summary_paper(record)])))


def beginning(document, words):
    return next(paragraph for paragraph in document.paragraphs if paragraph.text.startswith(words))


def fonts(paragraph):
    """(font of Chinese characters, points) of each run that says something."""
    return [
        (run._element.rPr.rFonts.get(qn("w:eastAsia")), run.font.size.pt) for run in paragraph.runs if run.text.strip()
    ]


def in_characters(length):
    return round(length.pt / CHARACTER, 1)


def test_the_page_is_a4_with_37_mm_above_28_mm_to_be_bound_and_156_by_225_for_text(minutes):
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


def test_the_title_is_in_xiaobiaosong_no_2_centred_with_a_line_free_below(minutes):
    """§7.3.1"""
    title, below, text = minutes.paragraphs[:3]
    assert fonts(title) == [("方正小标宋简体", 22)]
    assert title.alignment == CENTER
    assert below.text == ""
    assert text.text.endswith("现将会议议定事项纪要如下：")


def test_headings_of_the_first_level_are_in_heiti_and_numbered_in_chinese(minutes):
    """§7.3.3"""
    headings = [each for each in minutes.paragraphs if re.match("[一二三]、", each.text)]
    assert [each.text[:2] for each in headings][:2] == ["一、", "二、"]
    assert {font for each in headings for font in fonts(each)} == {("黑体", 16)}


def test_each_paragraph_begins_two_characters_in_and_returns_to_the_edge(minutes):
    """§7.3.3"""
    for words in ("一、", "会议决定"):
        style = beginning(minutes, words).paragraph_format
        assert (in_characters(style.first_line_indent), style.left_indent) == (2, None)


def test_those_present_are_named_below_each_other_behind_the_colon(minutes):
    """§10.3: 出席 in 黑体 two characters in, the names in 仿宋, further lines below the first name."""
    present = beginning(minutes, "出席：")
    assert fonts(present) == [("黑体", 16), ("仿宋_GB2312", 16)]
    style = present.paragraph_format
    assert (in_characters(style.left_indent), in_characters(style.first_line_indent)) == (5, -3)
    before = minutes.paragraphs[[each.text for each in minutes.paragraphs].index(present.text) - 1]
    assert before.text == ""


def test_without_a_seal_the_date_begins_two_characters_right_of_the_author():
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
def test_pasted_minutes_lose_their_head_and_no_line_of_their_text(head, line):
    assert [block.text for block in without_head(blocks_of(head + line), "温家兴\n冯月好")] == [line]


def test_a_decision_is_found_after_any_list_mark_and_with_its_whole_list():
    marked = [f"{mark}会议决定修路。" for mark in ("一、", "（一）", "• ", "1）", "经讨论，")]
    marked += ["支委会一致同意修路。", "党支部议定修路。", "党员大会明确修路。", "经讨论，决定修路。"]
    for text in (*marked, "会议决定：\n第一，修路。\n第二，修渠。", "会议决定：\n项目\t金额\n路\t100"):
        assert DECIDED.findall(f"{text}\n但是张三不同意。") == DECIDED.findall(f"{text}\n\t散会。") == [text]
