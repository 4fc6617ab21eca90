"""Word files: where pages break, and how they lie."""

import io

from docx import Document

from xiqiao.core.paper import Paper, Signatures, Table, paragraph
from xiqiao.core.word import word_of


def drawn(*papers):
    return Document(io.BytesIO(word_of(papers)))


def test_each_paper_begins_a_page_and_its_copies_share_it():
    titles = drawn(Paper("甲", [], copies=2), Paper("乙", [], copies=2)).paragraphs
    assert [bool(title.paragraph_format.page_break_before) for title in titles] == [False, False, True, False]


def test_signatures_stay_with_the_last_text():
    document = drawn(Paper("记录", [paragraph("一"), paragraph("二"), Signatures(["主持人"], has_seal=True)]))
    kept = [line.text for line in document.paragraphs if line.paragraph_format.keep_with_next]
    assert kept == ["二", "", "主持人（签字）：\t（盖章）"]


def test_a_wide_draft_lies_across_and_has_its_mark_and_head_on_each_page():
    document = drawn(Paper("名单", [Table(["姓名"], [["何某"]], [30])], mark="草稿", is_wide=True))
    section = document.sections[0]
    assert section.page_width > section.page_height
    assert [header.paragraphs[0].text for header in (section.header, section.even_page_header)] == ["草稿", "草稿"]
    assert ["tblHeader" in row._tr.xml for row in document.tables[0].rows] == [True, False]
