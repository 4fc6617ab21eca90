"""Samples of a column, and cells that hold for the rows below them: merged, left empty, or dittos."""

from tests.imports.books import raw_sheet
from xiqiao.imports.formats.raw_sheets import without_dittos


def test_column_samples_are_the_first_two_values_below_the_header():
    sheet = raw_sheet(f"甲 表头|甲|甲 _|甲 {'长' * 21}|甲 乙|甲 丙")
    assert sheet.samples(1, header_row=1) == ["长" * 20, "乙"]


def test_vertically_merged_cells_are_reported_once_unless_they_are_empty():
    sheet = raw_sheet("头 头 头|甲 _ 丙|乙 丁|戊 己|庚 辛", "A5:A6 A1:A2 A2:A3 A3:A4 B2:B3 B4:C5 B5:B5 C2:C3 C4:C5")
    assert [*sheet.merged_down([0, 1], header_row=1)] == [(2, 3, 0, "甲"), (5, 6, 0, "庚")]
    assert not [*raw_sheet("头 头|甲|乙", "B2:B3").merged_down([0, 1], header_row=1)], "rows end at their last text"


def test_empty_cells_are_filled_from_above_only_in_sparse_columns_without_repeats():
    for text, expected in {
        "甲 1|_ 1|_ _ 注|乙 1|_ 1": {3: "甲", 6: "乙"},
        "甲 1|_ 1|乙 1": {3: "甲"},
        "甲 1|_ 1": {},
        "甲 1|_ 1|乙 1|丙 1": {},
        "甲 1|_ 1|甲 1|_ 1": {},
        "_ 1|甲 1|_ 1": {},
    }.items():
        cells = raw_sheet(f"支部 姓名|{text}").carried_down(0, [1, 3], header_row=1)
        assert {number: value for (number, _), value in cells} == expected, text


def test_ditto_mark_is_replaced_by_the_last_value_above_it():
    sheet = without_dittos(raw_sheet("同上 甲|乙 丙|_ 丁|〃 同上\u3000|同前 戊同上"))
    assert sheet == raw_sheet("_ 甲|乙 丙|_ 丁|乙 丁|乙 戊同上")
