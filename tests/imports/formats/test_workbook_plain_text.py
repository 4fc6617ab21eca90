"""Tables as plain text: whatever program wrote them, the same sheet."""

from contextlib import suppress
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.imports.books import raw_sheet
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.formats.text_sheets import LARGEST_TEXT, is_plain_text, text_sheet

LINES = '标题\n序号,名称\n1,"每处扣 0.5,扣完为止"\n ,\n2,'
READ = [(1, ["标题"]), (2, ["序号", "名称"]), (3, ["1", "每处扣 0.5,扣完为止"]), (5, ["2", None])]


def rows(content):
    return [(number, cells) for number, _, cells in text_sheet(content, "表.csv").rows]


def test_csv_gives_the_same_rows_in_every_encoding_that_excel_uses():
    for encoding, end in product(["utf-8", "utf-8-sig", "gbk", "gb18030", "utf-16"], ["\n", "\r\n"]):
        assert rows(LINES.replace("\n", end).encode(encoding)) == READ


def test_csv_can_be_separated_by_tabs_or_semicolons():
    assert rows(b'"a"b,"c\n""d"\n') == [(1, ["ab", 'c\n"d'])]
    assert rows("序号;名称\n1;清楚".encode()) == [(1, ["序号", "名称"]), (2, ["1", "清楚"])]
    assert rows("序号\t名称\n1\t清楚,够用".encode()) == [(1, ["序号", "名称"]), (2, ["1", "清楚,够用"])]
    for line in ("甲\t,乙\t,\t", '"甲\t","乙\t","\t"'):  # so that Excel leaves numbers alone
        assert [len(cells) for _, cells in rows("\n".join(["姓名,支部,电话", line, line]).encode())] == [3, 3, 3]
    assert rows("内容\t分值\n水,电,气,路都通\t10".encode())[1] == (2, ["水,电,气,路都通", "10"])


def test_csv_values_are_converted_to_the_types_of_excel_cells():
    days = "2026-07-01 00:00:00,2026/7/1 0:00,2026-07-01 09:30"
    assert rows(f"'13900000001,=\"0757\",{days},TRUE,#N/A,'七一'走访,1972.1".encode())[0][1] == [
        "13900000001",
        "0757",
        {"d": "2026-07-01"},
        {"d": "2026-07-01"},
        "2026-07-01 09:30",
        True,
        {"e": "#N/A"},
        "'七一'走访",
        1972.1,
    ]


def test_oversized_or_badly_quoted_csv_is_refused_with_a_message():
    for content, words in {
        b"a," * LARGEST_TEXT: "超过 2 MB",
        b'1,"' + b"x" * 200_000: "没有配对的引号",
        b'1,"x\n2,y\n': "没有配对的引号",
        b'1,"x\n2,y\n3,"z"\n4,w\n': "没有配对的引号",
    }.items():
        with pytest.raises(RuleBroken, match=words):
            rows(content)


def test_is_plain_text_rejects_empty_and_binary_files():
    contents = [b"", b"PK\x03\x04", b"%PDF", b"a\x00", "序号,名称".encode("utf-16"), b"a"]
    assert [*filter(is_plain_text, contents)] == contents[-2:]


def test_csv_is_cut_to_the_sheet_limits_and_named_after_its_file():
    sheet = text_sheet(b" a ," * 61 + b"\n" * 19_999 + b"b\nc", "长" * 32 + ".csv")
    assert (sheet.name, sheet.is_cut, sheet.rows) == ("长" * 31, True, [(1, False, ["a"] * 60), (20_000, False, ["b"])])
    assert text_sheet(b"\n" * 20_000, "") == raw_sheet("", name="表")


def test_csv_separator_detection_ignores_titles_and_quoted_text():
    assert rows('标题\n"甲,乙,丙";丁'.encode()) == [(1, ["标题"]), (2, ["甲,乙,丙", "丁"])]
    assert rows(b"a,b;c;d") == [(1, ["a,b", "c", "d"])]


def test_csv_separator_is_that_of_most_lines():
    for text, last_row in (
        ("计划,草稿\n标题\t日期\n走访\t5月", ["走访", "5月"]),
        ("标题，日期\n走访，5月", ["走访", "5月"]),
        ("标题|日期\n走访|5月", ["走访", "5月"]),
        ("计划，草稿\n单位，东一\n标题,日期\n走访，慰问,5月", ["走访，慰问", "5月"]),
        ("项目名称\n修村道，装路灯\n清河涌，建公园", ["清河涌，建公园"]),
        ("计划，草稿\n项目名称\n修村道，装路灯", ["修村道，装路灯"]),
        ("课题\n微党课|初心\n微党课|使命", ["微党课|使命"]),
    ):
        assert rows(text.encode())[-1][1] == last_row, text


@given(st.binary(max_size=400))
def test_arbitrary_bytes_never_crash_the_csv_reader(content):
    with suppress(RuleBroken):
        text_sheet(content, "表.csv")


def test_csv_with_a_tab_before_each_cell_is_split_at_commas_wherever_the_sample_ends():
    for length in range(1, 24):
        text = "名" * length + ",性别,手机\n" + "\t张三丰,\t男,\t13800001111\n" * 400
        assert rows(text.encode())[0][1][1:] == ["性别", "手机"], length
