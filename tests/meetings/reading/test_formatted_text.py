"""The signs of a text: what is written with them is shown so, and whatever is not stays as it was typed."""

import pytest

from xiqiao.documents.blocks import Cell, Entries, Grid, ListEntry, Run, Text
from xiqiao.meetings.reading.formatted_text import blocks_of, without_marks

TABLE = "[表格]\n项目｜金额\n合计｜6168\n[/表格]"


def runs(*texts):
    """Every second one is bold."""
    return tuple(Run(text, bool(number % 2)) for number, text in enumerate(texts) if text)


def cells(text):
    """What stands in each cell; None where another covers it."""
    (grid,) = blocks_of(text)
    return [[cell and cell.text for cell in row] for row in grid.rows]


def test_minutes_markup_is_parsed_into_paragraphs_bold_text_lists_and_tables():
    text = f"[粗]会议决定：[/粗]同意。\n1. 先修屋顶\n　• 换梁\n{TABLE}\n 完 "
    assert blocks_of(text) == [
        Text(runs("", "会议决定：", "同意。")),
        Entries((ListEntry(runs("1. 先修屋顶")), ListEntry(runs("• 换梁"), 1))),
        Grid(((Cell((runs("项目"),)), Cell((runs("金额"),))), (Cell((runs("合计"),)), Cell((runs("6168"),))))),
        Text(runs("完")),
    ]


@pytest.mark.parametrize(
    "typed",
    [
        "138****1234 和 139****5678",
        "张**、李**发言",
        "[粗]没有写完",
        "没有开头[/粗]",
        "[粗][/粗]",
        "[表格]\n没有结尾",
        "[/表格]",
        "[表格]\n[/表格]",
        f"[表格]\n{'｜' * 60}\n[/表格]",
        "见附件[表格]",
        "支出 12.5 万元",
        "2026. 5 月",
        "12.5 万元",
        "| a | b |\n|---|---|",
        "# 一、议题\n> 引用 `代码` <b>粗</b> &amp;",
        "项目\t金额\n合计\t6168",
        "│合计│6168│",
        "主持人：温家兴　　　记录人：冯月好",
    ],
)
def test_typed_text_is_never_mistaken_for_markup(typed):
    assert blocks_of(typed) == [Text(runs(line)) for line in typed.split("\n")]
    assert without_marks(typed) == typed


def test_list_indentation_is_relative_to_the_outermost_item():
    lines = ["1、 甲", "（2） 乙", "③ 丙", "100) 丁"]
    (entries,) = blocks_of("　　" + "\n　".join(lines))
    assert entries.text == "　" + "\n".join(lines)


def test_table_rows_split_at_tabs_and_short_rows_are_padded():
    assert cells(" [表格]\n项目\t金额｜元\t备注\n \n合计\n[/表格] ") == [["项目", "金额｜元", "备注"], ["合计", "", ""]]
    assert cells("[表格]\n支出\n水泥｜两吨\n[/表格]") == [["支出", ""], ["水泥", "两吨"]]
    assert cells(f"[表格]\n{'｜' * 59}\n[/表格]") == [[""] * 60]


@pytest.mark.parametrize(
    ("rows", "spans"),
    [
        (
            "甲｜ [并左] ｜乙｜[并左]\n[并上]｜[并左]｜丙｜丁\n[并上]｜[并上]｜[并上]｜戊",
            "2x3 - 2x1 - - - 1x2 1x1 - - - 1x1",
        ),
        ("甲｜[并左]\n[并上]｜乙", "1x1 1x1 1x1 1x1"),
    ],
    ids=["joined", "torn apart by hand"],
)
def test_table_cells_are_merged_with_their_neighbours_unless_text_would_be_hidden(rows, spans):
    (grid,) = blocks_of(f"[表格]\n{rows}\n[/表格]")
    assert " ".join(f"{cell.across}x{cell.down}" if cell else "-" for row in grid.rows for cell in row) == spans


def test_no_markup_is_left_in_a_table_cell():
    assert cells("[表格]\n[并上]｜[并左]｜水泥 [换行][粗]两吨[/粗]\n[并左]\n[/表格]") == [
        ["", None, "水泥 两吨"],
        ["", "", ""],
    ]


def test_all_markup_is_stripped_when_minutes_are_converted_to_plain_text():
    assert without_marks(f"[粗]合计[/粗]如下\n{TABLE}") == "合计如下\n项目\t金额\n合计\t6168"
