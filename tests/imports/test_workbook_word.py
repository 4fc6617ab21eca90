"""The tables of a Word file are lists like those of a workbook."""

import io
import time
import zipfile

import pytest
from docx import Document

from tests.imports.books import HE, HEAD, LU, on_disk, word_file
from tests.imports.staged import staged_rows
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.importers import Action
from xiqiao.imports.workbook import refuse_unsuitable_file, unpack


def test_a_list_in_word_is_read_with_the_branch_above_each_table(take_in, tmp_path):
    first, second = ([HEAD, HE], "东一党支部"), ([HEAD, LU], "东二党支部")
    document = Document()
    for rows, branch in (first, second):
        document.add_paragraph(branch)
        table = document.add_table(len(rows), len(HEAD))
        for row, cells in zip(table.rows, rows, strict=True):
            for cell, words in zip(row.cells, cells, strict=True):
                cell.text = words
    table.add_row().cells[0].merge(table.cell(2, 1)).paragraphs[0].add_run("划掉").font.strike = True
    stream = io.BytesIO()
    document.save(stream)
    (sheet,) = unpack(on_disk(stream.getvalue(), tmp_path), "表.docx")
    assert (sheet.struck, sheet.merged[-1]) == ([[7, 0]], [7, 1, 7, 2])
    batch = take_in(stream.getvalue(), name="花名册.docx")
    found = [(row.title, row.changed["支部"][1]) for row in staged_rows(batch) if row.action is Action.NEW]
    assert found == [("陆阿金", "东一"), ("卢阿银", "东二")]


def test_a_long_word_table_of_merged_cells_takes_a_moment(tmp_path):
    """A sheet with many merged cells is read in linear time."""
    cell = "<w:tc><w:tcPr><w:vMerge{}/></w:tcPr><w:p><w:r><w:t>东</w:t></w:r></w:p></w:tc>"
    pair = "".join(f"<w:tr>{cell.format(merged) * 50}</w:tr>" for merged in (' w:val="restart"', ""))
    space = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w") as archive:
        archive.writestr(
            "word/document.xml",
            f'<w:document xmlns:w="{space}"><w:body><w:tbl>{pair * 500}</w:tbl></w:body></w:document>',
        )
    path, began = on_disk(stream.getvalue(), tmp_path), time.process_time()
    (sheet,) = unpack(path, "表.docx")
    assert (len(sheet.merged), sheet.merged[:2]) == (25_000, [[1, 1, 2, 1], [1, 2, 2, 2]])
    assert time.process_time() - began < 10


@pytest.mark.parametrize(("content", "words"), [(word_file(), "没有表格"), (word_file()[:2000], "已损坏")])
def test_a_file_without_a_table_is_refused_with_what_to_do(content, words, tmp_path):
    with pytest.raises(RuleBroken, match=words):  # at the door, or when it is unpacked
        refuse_unsuitable_file(content, "名册.docx")
        unpack(on_disk(content, tmp_path), "名册.docx")
