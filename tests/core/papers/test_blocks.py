"""Blocks of papers: their text, and which of them are printed on one page."""

from xiqiao.core.papers import blocks
from xiqiao.core.papers.blocks import Cell, Facts, ListEntry, Paper, Run, Table, paragraph, text_of


def test_plain_text_of_a_paper_has_one_line_per_paragraph_and_table_row():
    runs = Run("甲"), Run("乙")
    content = (
        paragraph("同意", "决议："),
        blocks.Gap(),
        blocks.Entries([ListEntry(runs), ListEntry(runs, 1)]),
        Facts([("地点", "村委")]),
        Table("名注", ["丙丁"], []),
        blocks.Grid([(None, Cell((runs, runs)))]),
    )
    assert text_of(content) == "决议：同意\n甲乙\n　甲乙\n地点：村委\n名\t注\n丙\t丁\n\t甲乙 甲乙"


def test_table_column_widths_become_percentages():
    assert Table([], [], [20, 40]).shares == [33, 67]


def test_short_block_stays_on_the_same_page_as_the_signatures_after_it():
    signed = [blocks.Note("注"), blocks.Signed("办", "日")]
    for more in (0, 1):
        for block in (
            paragraph("字" * (299 + more), "："),
            Table([], "行" * (5 + more), []),
            Facts("行" * (10 + more)),
        ):
            assert Paper("", [block, *signed]).free_and_kept_blocks == (
                ([block], signed) if more else ([], [block, *signed])
            )
    assert Paper("", signed).free_and_kept_blocks == ([], signed)
    assert Paper("", signed[::-1]).free_and_kept_blocks == (signed[::-1], [])
