"""Paragraphs below the table of a Word plan."""

import io

import pytest
from docx import Document

from tests.imports.books import saved, table, word_file
from tests.imports.staged import taken_in


@pytest.mark.parametrize("note", ["注：请佩戴党员徽章。", ""])
def test_preview_says_that_notes_below_the_table_were_not_read(visitor, note):
    document = Document(io.BytesIO(word_file(table("日期 名称 承办单位|2031-03-12 植树 东一"), title="活动计划")))
    document.add_paragraph(note)
    batch = taken_in(saved(document), "计划.docx", "events")
    page = visitor("lin").open(f"/imports/batches/{batch.id}")
    assert ("植树" in page, "表格下面的文字" in page, "徽章" in page) == (True, bool(note), False)
