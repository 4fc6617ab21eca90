"""Word files: where pages break, and how they lie."""

import io

from docx import Document

from xiqiao.core.paper import Cell, Grid, Paper, Run, Signatures, Table, paragraph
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
    assert [Signatures(["委员"] * count).days for count in (2, 3)] == [2, 1]


def test_the_text_before_signatures_is_printed_with_them_unless_it_is_long():
    papers = (Paper("记录", [paragraph("字" * length), Signatures(["主持人"])]) for length in (300, 301))
    assert [len(paper.parts[1]) for paper in papers] == [2, 1]


def test_a_wide_draft_lies_across_and_has_its_mark_and_head_on_each_page():
    document = drawn(Paper("名单", [Table(["姓名"], [["何某"]], [30])], mark="草稿", is_wide=True))
    section = document.sections[0]
    assert section.page_width > section.page_height
    assert [header.paragraphs[0].text for header in (section.header, section.even_page_header)] == ["草稿", "草稿"]
    assert ["tblHeader" in row._tr.xml for row in document.tables[0].rows] == [True, False]


def test_a_pasted_table_keeps_its_joined_cells_and_long_texts_get_wide_columns():
    joined, short, long = (Cell(((Run(text),),), across) for text, across in (("头", 2), ("一", 1), ("二" * 9, 1)))
    (table,) = drawn(Paper("表", [Grid(((joined, None), (short, long)))])).tables
    assert [[cell.text for cell in row.cells] for row in table.rows] == [["头", "头"], ["一", "二" * 9]]
    assert [round(column.width.mm) for column in table.columns] == [39, 117]
