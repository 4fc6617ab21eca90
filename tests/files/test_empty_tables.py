"""A loop over an empty list leaves no table without rows, which Word would call damaged."""

import io

from docx import Document
from docx.shared import Cm

from tests.files.words import word
from tests.imports.books import saved
from xiqiao.files.word_templates import fill

FIELDS = {"缺席人员": {"姓名": None}}
LOOP = ["{%tr for 人 in 缺席人员 %}", "{{ 人.姓名 }}", "{%tr endfor %}"]


def add_loop(table):
    for text in LOOP:
        table.add_row().cells[0].text = text


def filled(names):
    """Fill a template with the loop below a heading row, and without one in the body, a cell and the page's header."""
    template = Document(io.BytesIO(word("缺席：", rows=[["姓名"], *([text] for text in LOOP)], header="西樵镇")))
    add_loop(template.tables[0].cell(0, 0).add_table(0, 1))
    add_loop(template.add_table(0, 1))
    add_loop(template.sections[0].header.add_table(0, 1, Cm(10)))
    return Document(io.BytesIO(fill(saved(template), FIELDS, {"缺席人员": [{"姓名": name} for name in names]})))


def row_counts(document):
    tables = [*document.tables, *document.tables[0].cell(0, 0).tables, *document.sections[0].header.tables]
    return [len(table.rows) for table in tables]


def test_table_stays_only_if_it_has_a_row():
    assert row_counts(filled([])) == [1]
    assert row_counts(filled(["何炳坤", "李丽华"])) == [3, 2, 2, 2]
