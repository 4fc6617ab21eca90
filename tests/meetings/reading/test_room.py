"""Room to sign: from the empty lines and tall rows of a Word file to the blocks of a paper."""

import pytest

from tests.meetings.reading.word_files import packed, paragraph, run
from xiqiao.core.papers.blocks import Gap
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


def read(body):
    return read_word_file(packed(body)).text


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


@pytest.mark.parametrize(("line_count", "room"), [(1, [8, 8]), (8, [8, 4]), (11, [8, 0]), (14, [5, 0]), (30, [8, 8])])
def test_room_shrinks_only_to_save_a_page_and_that_to_sign_shrinks_last(line_count, room):
    form = table(row("到会党员签名", "", height=TALL), row("备注", "", height=TALL))
    text = read(lines(*[CONTENT] * (line_count + 1)) + form)
    assert [line.count(BREAK) for line in text.split("\n")[-3:-1]] == room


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
