"""The tables of a Word file are lists like those of a workbook."""

import time

import pytest

from tests.imports.books import HE, HEAD, archive, on_disk, word_file
from tests.imports.staged import staged_rows
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.workbook import refuse_unsuitable_file, unpack


def test_a_list_in_word_is_read_with_the_branch_above_its_table(take_in):
    (row, *_) = staged_rows(take_in(word_file([HEAD, HE], title="东二党支部"), name="花名册.docx"))
    assert (row.title, row.changed["支部"][1]) == ("陆阿金", "东二")


WORD = """<body><p><t>名</t><tab/><t>册 </t></p><p/><tbl><tblGrid><gridCol/><gridCol/></tblGrid>
<tr><tc><tcPr><gridSpan val="2"/></tcPr><r><rPr><dstrike/></rPr><t>甲</t></r><r/></tc></tr><tr><tc/></tr>
<tr><trPr><gridBefore val="1"/></trPr><tc><r><rPr><strike/></rPr><t>乙</t></r><r><br/><t>丙</t></r></tc></tr></tbl>
<p><t>续</t></p><tbl><tblGrid><gridCol/><gridCol/></tblGrid>
<tr><tc><tcPr><vMerge/></tcPr><r><rPr><strike val="0"/></rPr><t>丁</t></r></tc></tr>
<tr><tc><tcPr><vMerge/></tcPr></tc><tc><r><rPr><strike/></rPr><t>戊</t></r></tc></tr></tbl>
<tbl><tr><tc><t>己</t></tc></tr></tbl></body>"""


def test_tables_of_one_width_are_one_sheet_with_their_titles_and_marks(tmp_path):
    first, second = unpack(on_disk(archive({"word/document.xml": WORD}), tmp_path), "表.docx")
    assert first.rows == [
        [1, False, ["名 册"]],
        [2, False, ["甲", None]],
        [4, False, [None, "乙\n丙"]],
        [5, False, ["续"]],
        [6, False, ["丁"]],
        [7, False, [None, "戊"]],
    ]
    assert (first.merged, first.struck) == ([[1, 1, 1, 2], [2, 1, 2, 2], [5, 1, 5, 2], [6, 1, 7, 1]], [[2, 0], [7, 1]])
    assert (first.name, second.name, second.rows) == ("表1", "表2", [[1, False, ["己"]]])


def test_a_long_word_table_of_merged_cells_takes_a_moment(tmp_path):
    """A sheet with many merged cells is read in linear time."""
    cell = "<tc><tcPr><vMerge{}/></tcPr><p><r><t>东</t></r></p></tc>"
    pair = "".join(f"<tr>{cell.format(merged) * 50}</tr>" for merged in (' val="restart"', ""))
    path = on_disk(archive({"word/document.xml": f"<body><tbl>{pair * 500}</tbl></body>"}), tmp_path)
    began = time.process_time()
    (sheet,) = unpack(path, "表.docx")
    assert (len(sheet.merged), sheet.merged[:2]) == (25_000, [[1, 1, 2, 1], [1, 2, 2, 2]])
    assert time.process_time() - began < 10


@pytest.mark.parametrize(("content", "words"), [(word_file(), "没有表格"), (word_file()[:2000], "已损坏")])
def test_a_file_without_a_table_is_refused_with_what_to_do(content, words, tmp_path):
    with pytest.raises(RuleBroken, match=words):  # at the door, or when it is unpacked
        refuse_unsuitable_file(content, "名册.docx")
        unpack(on_disk(content, tmp_path), "名册.docx")
