"""Room to sign: from the empty lines and tall rows of a Word file to the blocks of a paper."""

from io import BytesIO

import pytest
from docx import Document

from tests.meetings.reading.word_files import packed, paragraph, run
from xiqiao.documents.blocks import Gap, Paper
from xiqiao.documents.word import word_of
from xiqiao.meetings.reading.formatted_text import blocks_of, unformatted, without_marks
from xiqiao.meetings.reading.word_file import read_word_file

BREAK = "[换行]"
EMPTY = "<w:p/>"
PAGE_BREAK = paragraph(run('<w:br w:type="page"/>'))
PICTURE = paragraph(run("<w:drawing><a:blip/></w:drawing>"))
SIGN = "到会党员签名："
CONTENT = "大家同意先清理河涌。"
#: 6 cm in twips.
TALL = 3402


def lines(*texts):
    return "".join(text if text.startswith("<w:p") else paragraph(run(text)) for text in texts)


def row(*cells, height=0):
    contents = "".join(f"<w:tc>{lines(cell)}</w:tc>" for cell in cells)
    return f'<w:tr><w:trPr><w:trHeight w:val="{height}"/></w:trPr>{contents}</w:tr>'


def table(*rows):
    return f"<w:tbl>{''.join(rows)}</w:tbl>"


def read(body, **options):
    return read_word_file(packed(body), **options).text


def gaps(text, **options):
    return blocks_of(text, **options).count(Gap(is_room=True))


@pytest.mark.parametrize(
    ("body", "count"),
    [
        (lines(SIGN, EMPTY * 7, "党支部"), 7),
        (lines(SIGN, EMPTY * 2, "党支部"), 0),
        (lines(SIGN, EMPTY * 40, "附件"), 14),
        (lines(SIGN, EMPTY * 5), 5),
        (lines(paragraph(run(SIGN, "<w:b/>")), " ", "　", EMPTY, "党支部"), 3),
        (lines(paragraph(run(SIGN) + run("<w:br/>" * 5) + run("党支部"))), 4),
        (lines("上级意见：", EMPTY * 4, "党支部"), 4),
        (lines("散会", EMPTY * 7, "党支部"), 0),
        (lines(EMPTY * 7, "党支部"), 0),
        (lines("附件：", EMPTY * 9, "名单"), 0),
        (lines("附件：", EMPTY * 4, PAGE_BREAK, "名单"), 0),
        (lines("附件：", EMPTY * 4, paragraph(run("<w:lastRenderedPageBreak/>") + run("名单"))), 0),
        (lines("照片：", PICTURE, EMPTY * 4, "名单"), 0),
        (lines("记录人签字：", EMPTY * 20, "附件"), 0),
        (lines("记录人签字：", EMPTY * 4), 0),
        (lines(SIGN, paragraph(run("张三", "<w:strike/>")) * 4, "党支部"), 0),
        (lines(SIGN, paragraph("", "<w:rPr><w:del/></w:rPr>") * 4, "党支部"), 0),
        (table(row(CONTENT, height=TALL), row("到会党员签名", height=TALL)), 8),
    ],
)
def test_empty_lines_of_a_file_are_room_unless_they_fill_a_page(body, count):
    text = read(body)
    assert (gaps(text), text.count("\n\n") > count, text.strip()) == (count, False, text)


@pytest.mark.parametrize(
    ("cells", "height", "text"),
    [
        (("到会党员签名", ""), TALL, f"到会党员签名｜{BREAK * 8}"),
        (("到会党员签名", EMPTY * 5), 0, f"到会党员签名｜{BREAK * 4}"),
        (("到会党员签名", ""), 1100, "到会党员签名｜"),
        (("到会党员签名", ""), 10**9, f"到会党员签名｜{BREAK * 14}"),
        (("支委", "", "党员", ""), 1440, f"支委｜{BREAK * 3}｜党员｜{BREAK * 3}"),
        (("", ""), 1440, f"｜{BREAK * 3}"),
        (("内容", lines(CONTENT, SIGN, EMPTY * 4)), 0, f"内容｜{CONTENT}{BREAK}{SIGN}{BREAK * 4}"),
        (("内容", lines(CONTENT, SIGN)), TALL, f"内容｜{CONTENT}{BREAK}{SIGN}{BREAK * 7}"),
        (("内容", lines(CONTENT, "记录人：", EMPTY * 4)), TALL, f"内容｜{CONTENT}{BREAK}记录人："),
        (("内容", "学习党章"), TALL, "内容｜学习党章"),
        (("1", "学习党章", ""), TALL, "1｜学习党章｜"),
        (("内容", "到会党员一致同意。"), TALL, "内容｜到会党员一致同意。"),
        (("照片", PICTURE), TALL, "照片｜"),
    ],
)
def test_tall_row_keeps_its_height_only_where_it_is_filled_in_by_hand(cells, height, text):
    assert read(table(row(*cells, height=height))) == f"[表格]\n{text}\n[/表格]"


@pytest.mark.parametrize(("line_count", "room"), [(1, [8, 8]), (10, [8, 4]), (13, [8, 0]), (16, [6, 0]), (30, [8, 8])])
def test_room_shrinks_only_to_save_a_page_and_that_to_sign_shrinks_last(line_count, room):
    form = table(row("到会党员签名", "", height=TALL), row("备注", "", height=TALL))
    text = read(lines(*[CONTENT] * (line_count + 1)) + form)
    assert [line.count(BREAK) for line in text.split("\n")[-3:-1]] == room


def form(line_count):
    head = row("时间", "2026年6月19日9:00", "地点", "村党群服务中心") + row("应到", "18人", "实到", "18人") * 2
    wide_rows = row("会议内容", lines(*[CONTENT] * line_count)) + row("到会党员签名", "", height=TALL)
    span = '</w:tc><w:tc><w:tcPr><w:gridSpan w:val="3"/></w:tcPr>'
    return lines("党员大会记录") + table(head, wide_rows.replace("</w:tc><w:tc>", span))


@pytest.mark.parametrize(
    ("line_count", "is_table_form", "room"),
    [
        (2, False, 8),
        (19, False, 4),
        (21, False, 3),
        (25, False, 8),
        (2, True, 8),
        (4, True, 7),
        (7, True, 4),
        (8, True, 8),
    ],
)
def test_sign_cell_shrinks_to_the_page_of_its_form_unless_too_little_would_be_left(line_count, is_table_form, room):
    text = read(form(line_count), is_table_form=is_table_form)
    assert text.partition("到会党员签名")[2].count(BREAK) == room


@pytest.mark.parametrize(("line_count", "room"), [(19, 3), (20, 3), (21, 9)])
def test_empty_lines_shrink_to_the_least_room_of_a_full_page(line_count, room):
    assert gaps(read(lines(*[CONTENT] * line_count, SIGN, EMPTY * 9, "党支部"))) == room


@pytest.mark.parametrize(("has_room", "long_rows", "margin"), [(True, set(), 19), (False, {0}, 25)])
def test_sign_cell_is_not_divided_and_gets_a_taller_page_except_in_earlier_layouts(has_room, long_rows, margin):
    [grid] = blocks_of(f"[表格]\n到会党员签名｜{BREAK * 14}\n[/表格]", has_room=has_room)
    [section] = Document(BytesIO(word_of([Paper("记录", [grid])]))).sections
    assert (grid.long_rows, grid.has_room, round(section.top_margin.mm)) == (long_rows, has_room, margin)


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("签名：\n\n \n\n党支部", 3),
        ("签名：\n\n\n党支部", 0),
        ("签名：\n\n\n[表格]\n甲｜乙\n[/表格]", 0),
        ("签名：" + "\n" * 50 + "党支部", 14),
        ("签名\n\n\n\n\n党支部", 0),
        ("签名\n[换行]\n[换行]", 2),
        ("签名：\n\n\n[换行]", 3),
        ("签名：\n\n\n[换行]党支部", 0),
    ],
)
def test_typed_room_becomes_gaps(text, count):
    assert (gaps(text), gaps(text, has_room=False)) == (count, 0)


def test_room_adds_nothing_to_the_text_for_patterns_and_search():
    text = f"[表格]\n{SIGN}{BREAK * 4}｜{BREAK * 4}\n[/表格]\n{SIGN}\n\n\n{BREAK}"
    assert unformatted(text) == without_marks(text) == f"{SIGN}\t\n{SIGN}"


def test_room_beside_a_label_gets_most_of_the_width():
    [grid] = blocks_of(f"[表格]\n到会党员签名｜{BREAK * 4}\n[/表格]")
    assert (grid.has_room, grid.shares) == (True, [25, 75])
