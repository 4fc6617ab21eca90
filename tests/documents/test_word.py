"""Word files: how each block looks, where pages break, and how they lie.

Files are compared as outlines: a line for each paragraph and row, with lengths in points.
"""

import io

from docx import Document
from docx.shared import Length
from docx.table import Table

from tests.files.samples import picture
from xiqiao.documents import blocks
from xiqiao.documents.blocks import Cell, Paper, Run, paragraph
from xiqiao.documents.word import PageLayout, word_of

FORMATS = "left_indent first_line_indent right_indent space_before space_after keep_with_next page_break_before"


def rendered(*papers):
    return Document(io.BytesIO(word_of(papers)))


def described(part):
    if isinstance(part, Table):
        rows = [" | ".join(" / ".join(map(described, cell.paragraphs)) for cell in row.cells) for row in part.rows]
        return "\n".join([str([round(column.width.mm) for column in part.columns]), *rows])
    words = [
        f"{run.text} {run.font.name[:2]}{run.font.size.pt:g}{'粗' if run.bold else ''}" for run in part.runs if run.text
    ]
    for name in FORMATS.split():
        if value := getattr(part.paragraph_format, name):
            words.append(f"{name}={value.pt:.0f}" if isinstance(value, Length) else name)
    return " ".join([part.alignment.name, *words])


def outline(*content, **options):
    return "\n".join(["", *map(described, rendered(Paper("题", content, **options)).iter_inner_content()), ""])


def test_letter_has_the_standard_fonts_indents_and_signature_position():
    runs = Run("常"), Run("重", is_bold=True)
    assert (
        outline(
            blocks.Text(runs, is_flush=True),
            blocks.Heading("一、"),
            blocks.Heading("（一）", 2),
            paragraph("甲", "出席：", is_hanging=True),
            blocks.Entries((blocks.ListEntry(runs), blocks.ListEntry(runs, 1))),
            blocks.Note("注"),
            paragraph("乙", "决议："),
            blocks.Gap(),
            blocks.Note("小", is_small=True),
            blocks.Signed("党建办", "2026年7月1日"),
            is_letter=True,
        )
        == """
CENTER 题 方正22
JUSTIFY
JUSTIFY 常 仿宋16 重 仿宋16粗
JUSTIFY 一、 黑体16 first_line_indent=32 keep_with_next
JUSTIFY （一） 楷体16 first_line_indent=32 keep_with_next
JUSTIFY 出席： 黑体16 甲 仿宋16 left_indent=79 first_line_indent=-47
JUSTIFY 常 仿宋16 重 仿宋16粗 first_line_indent=32
JUSTIFY 常 仿宋16 重 仿宋16粗 left_indent=32 first_line_indent=32
LEFT 注 仿宋14
JUSTIFY 决议： 黑体16 乙 仿宋16 first_line_indent=32 keep_with_next
JUSTIFY keep_with_next
LEFT 小 仿宋12 keep_with_next
LEFT 党建办 仿宋16 left_indent=264 keep_with_next
LEFT 2026年7月1日 仿宋16 left_indent=295
"""
    )


def test_word_signature_is_indented_by_its_length_unless_it_is_a_placeholder():
    assert (
        outline(*(blocks.Signed(author, "7月1日") for author in ("委" * 10, "委" * 27, "{{ 单位 }}")), blocks.Gap())
        == """
CENTER 题 方正22 space_after=10
LEFT 委委委委委委委委委委 仿宋16 left_indent=252 keep_with_next
LEFT 7月1日 仿宋16 left_indent=284
LEFT 委委委委委委委委委委委委委委委委委委委委委委委委委委委 仿宋16 keep_with_next
LEFT 7月1日 仿宋16 left_indent=16
RIGHT {{ 单位 }} 仿宋16 right_indent=32 keep_with_next
RIGHT 7月1日 仿宋16 right_indent=32
JUSTIFY
"""
    )


def test_word_document_has_two_signatures_per_line():
    assert (
        outline(blocks.Signatures("甲乙"), blocks.Signatures("甲乙丙", has_seal=True), blocks.Gap())
        == """
CENTER 题 方正22 space_after=10
JUSTIFY
LEFT 甲（签字）：\t乙（签字）： 仿宋16 keep_with_next
LEFT 　　　　　年　　月　　日\t　　　　　年　　月　　日 仿宋16
JUSTIFY
LEFT 甲（签字）：\t乙（签字）： 仿宋16 keep_with_next
LEFT 丙（签字）：\t（盖章） 仿宋16 keep_with_next
LEFT \t　　　　　年　　月　　日 仿宋16
JUSTIFY
"""
    )


def test_word_document_keeps_short_tables_whole_and_signatures_with_their_table():
    assert (
        outline(
            blocks.Facts([("地点", "一\n二")]),
            blocks.Table("名注", ["甲乙", "丙丁"], [30, 50], left=[1], size=12),
            blocks.Note("注"),
            blocks.Table("号", "123456", [20]),
            blocks.Signatures("甲"),
        )
        == """
CENTER 题 方正22 space_after=10
[34, 122]
CENTER 地点 黑体14 | LEFT 一 仿宋14 / LEFT 二 仿宋14
JUSTIFY
[30, 50]
CENTER 名 黑体12 keep_with_next | CENTER 注 黑体12 keep_with_next
CENTER 甲 仿宋12 keep_with_next | LEFT 乙 仿宋12 keep_with_next
CENTER 丙 仿宋12 | LEFT 丁 仿宋12
LEFT 注 仿宋14 space_after=6
[20]
CENTER 号 黑体14 keep_with_next
CENTER 1 仿宋14
CENTER 2 仿宋14
CENTER 3 仿宋14
CENTER 4 仿宋14
CENTER 5 仿宋14 keep_with_next
CENTER 6 仿宋14 keep_with_next
JUSTIFY keep_with_next
LEFT 甲（签字）： 仿宋16 keep_with_next
LEFT 　　　　　年　　月　　日 仿宋16
"""
    )


def test_table_header_repeats_on_each_page_and_rows_get_the_given_height():
    (table,) = rendered(Paper("名单", [blocks.Table("名", "甲", [30], height=12)])).tables
    assert [("tblHeader" in row._tr.xml, row.height and round(row.height.mm)) for row in table.rows] == [
        (True, None),
        (False, 12),
    ]


def test_pasted_table_keeps_merged_cells_and_widens_columns_with_long_text():
    short, long = ((Run("一"),),), ((Run("二" * 21),), (Run("三"),))
    rows = (Cell(((Run("合并两列", True),),), across=2), None, Cell(long, down=2)), (Cell(short), Cell(short), None)
    assert (
        outline(blocks.Grid(rows))
        == """
CENTER 题 方正22 space_after=6
[18, 18, 120]
LEFT 合并两列 仿宋14粗 keep_with_next | LEFT 合并两列 仿宋14粗 keep_with_next | LEFT 二二二二二二二二二二二二二二二二二二二二二 仿宋14 keep_with_next / LEFT 三 仿宋14 keep_with_next
LEFT 一 仿宋14 | LEFT 一 仿宋14 | LEFT 二二二二二二二二二二二二二二二二二二二二二 仿宋14 keep_with_next / LEFT 三 仿宋14 keep_with_next
"""
    )


def test_pasted_table_with_many_columns_gets_a_smaller_font():
    cell = Cell(((Run("一"),),))
    tables = rendered(Paper("表", [blocks.Grid([[cell] * count]) for count in (4, 5, 10)])).tables
    assert [table.cell(0, 0).paragraphs[0].runs[-1].font.size.pt for table in tables] == [14, 13, 9]


def test_pasted_table_of_more_than_five_rows_may_break_across_pages():
    row = [Cell(((Run("一"),),))]
    assert [outline(blocks.Grid([row] * count)).count("keep_with_next") for count in (5, 6)] == [4, 0]


def test_photographs_are_placed_two_per_row_and_tall_ones_are_scaled_down():
    def photograph(height):
        return blocks.Picture(f"高{height}", str, lambda: picture(size=(74, height)))

    document = rendered(Paper("照片", [blocks.Pictures([*map(photograph, (50, 120, 61))])]))
    assert [(round(shape.width.mm), round(shape.height.mm)) for shape in document.inline_shapes] == [
        (74, 50),
        (37, 60),
        (73, 60),
    ]
    assert [[cell.text for cell in row.cells] for row in document.tables[0].rows] == [
        ["\n高50", "\n高120"],
        ["\n高61", ""],
    ]


def test_each_paper_in_a_word_file_starts_a_new_page_but_its_copies_do_not():
    document = rendered(Paper("甲", []), Paper("乙", [paragraph("一"), blocks.Signed("办", "日")], copies=2))
    assert (
        "\n".join(["", *map(described, document.paragraphs), ""])
        == """
CENTER 甲 方正22 space_after=10
CENTER 乙 方正22 space_after=10 page_break_before
JUSTIFY 一 仿宋16 first_line_indent=32 keep_with_next
LEFT 办 仿宋16 left_indent=362 keep_with_next
LEFT 日 仿宋16 left_indent=394
CENTER 乙 方正22 space_before=20 space_after=10 keep_with_next
JUSTIFY 一 仿宋16 first_line_indent=32 keep_with_next
LEFT 办 仿宋16 left_indent=362 keep_with_next
LEFT 日 仿宋16 left_indent=394
"""
    )
    assert document.sections[0].footer.paragraphs[0].text == ""


def test_page_layout_of_a_word_file_is_taken_from_its_first_paper():
    for options, sizes in (
        ({}, "PORTRAIT 210 297 25 25 28 26 14"),
        ({"is_letter": True}, "PORTRAIT 210 297 37 35 28 26 24"),
        ({"is_wide": True}, "LANDSCAPE 297 210 26 28 35 37 18"),
        ({"copies": 2}, "PORTRAIT 210 297 12 12 28 26 14"),
    ):
        (section,) = rendered(Paper("甲", [], **options), Paper("乙", [])).sections
        millimetres = [f"{getattr(section, name).mm:.0f}" for name in PageLayout._fields]
        assert " ".join([section.orientation.name, *millimetres]) == sizes


def test_draft_pages_have_a_draft_mark_and_a_page_number_at_the_outer_edge():
    document = rendered(Paper("甲", [], mark="草稿"), Paper("乙", []))
    (section,) = document.sections
    margins = section.header, section.even_page_header, section.footer, section.even_page_footer
    assert [(line.text, line.alignment.name) for margin in margins for line in margin.paragraphs] == [
        ("草稿", "RIGHT"),
        ("草稿", "RIGHT"),
        ("—  —", "RIGHT"),
        ("—  —", "LEFT"),
    ]
    assert document.settings.odd_and_even_pages_header_footer
    assert "PAGE" in section.footer._element.xml


def test_tall_row_may_break_in_each_kind_of_table_and_is_not_tied_to_the_signatures():
    texts = "短", "字" * 700
    for block in (
        blocks.Facts([("名", text) for text in texts]),
        blocks.Table("注", [[text] for text in texts], [150]),
        blocks.Grid([[Cell(((Run(text),),))] for text in texts]),
    ):
        (table,) = rendered(Paper("表", [block, blocks.Signatures("甲")])).tables
        short, tall = (row._tr.xml for row in table.rows[-2:])
        assert ("cantSplit" in short, "cantSplit" in tall, "keepNext" in tall) == (True, False, False), block.kind


def test_own_text_is_set_in_14_points_and_the_next_paper_is_not():
    content = blocks.Grid([[Cell(((Run("格"),),))]]), paragraph("甲"), paragraph("乙"), blocks.Note("登", is_tight=True)
    assert (
        outline(*content, blocks.Signatures("丙"), is_own_text=True)
        == """
CENTER 题 方正20 space_after=6
[156]
LEFT 格 仿宋12
JUSTIFY 甲 仿宋14 first_line_indent=28
JUSTIFY 乙 仿宋14 first_line_indent=28 keep_with_next
LEFT 登 仿宋9 space_before=2 keep_with_next
JUSTIFY keep_with_next
LEFT 丙（签字）： 仿宋14 keep_with_next
LEFT 　　　　　年　　月　　日 仿宋14
"""
    )
    document = rendered(Paper("题", [], is_own_text=True), Paper("题", [paragraph("丁")]))
    assert described(document.paragraphs[-1]) == "JUSTIFY 丁 仿宋16 first_line_indent=32"
