"""Blocks of papers: their text, and which of them are printed on one page."""

from xiqiao.documents import blocks
from xiqiao.documents.blocks import Cell, Facts, ListEntry, Paper, Run, Table, paragraph, text_of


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
            Facts([("名", "值")] * (10 + more)),
        ):
            assert Paper("", [block, *signed]).free_and_kept_blocks == (
                ([block], signed) if more else ([], [block, *signed])
            )
    assert Paper("", signed).free_and_kept_blocks == ([], signed)
    assert Paper("", signed[::-1]).free_and_kept_blocks == (signed[::-1], [])


def test_only_tall_rows_may_break_across_pages():
    texts = ["短", "字" * 700, "行\n" * 9, "字" * 60]
    cells = [Cell(tuple((Run(line),) for line in text.splitlines())) for text in texts]
    for block in (
        Facts([("名", text) for text in texts]),
        Table("名注", [("名", text) for text in texts], [30, 126]),
        blocks.Grid([(cells[0], cell) for cell in cells]),
    ):
        assert (block.long_rows, block.is_long) == ({1, 2}, True), block.kind
    assert blocks.Grid([(cells[0], cells[1]._replace(down=2)), (cells[0], None), cells[::3]]).long_rows == {0, 1}


def test_few_rows_with_many_lines_are_not_kept_on_one_page():
    assert [Table("注", [["行\n" * 3]] * count, [99]).is_long for count in (2, 3)] == [False, True]


def test_labels_of_a_pasted_table_keep_their_width_beside_long_text():
    label, text = Cell(((Run("会议内容"),),)), Cell(((Run("字" * 99),),))
    assert blocks.Grid([(label, text, label, text)]).shares == [13.9, 36.1, 13.9, 36.1]


def test_signatures_of_an_own_text_stay_with_all_its_small_print():
    ending = [
        blocks.Note("登记", is_tight=True),
        Table("名", "甲" * 7, [30]),
        blocks.Note("录入"),
        blocks.Signatures("甲"),
    ]
    text, grid = paragraph("散会"), blocks.Grid([(Cell(((Run("格"),),)),)])
    assert Paper("", [grid, text, *ending], is_own_text=True).free_and_kept_blocks == ([grid], [text, *ending])
    assert Paper("", [text, grid, *ending], is_own_text=True).free_and_kept_blocks == ([text, grid], ending)


def test_signatures_do_not_take_a_tall_last_row_to_the_next_page():
    rows = [("名", "字" * 700), ("名", "短")]
    papers = (Paper("", [Facts(pairs), blocks.Signatures("甲")]) for pairs in (rows, rows[::-1]))
    assert [paper.has_loose_ending for paper in papers] == [False, True]
