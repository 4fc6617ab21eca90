"""Each element of a Word file is read, is no part of the text, or is named in the notice."""

import pytest

from tests.meetings.reading.word_files import packed, paragraph, run
from xiqiao.meetings.reading.word_file import read_word_file
from xiqiao.meetings.word.elements import Omitted, omissions_text

STYLES = """
<w:style w:styleId="struck"><w:basedOn w:val="derived"/><w:rPr><w:strike/></w:rPr></w:style>
<w:style w:styleId="derived"><w:basedOn w:val="struck"/></w:style>
<w:style w:styleId="hidden"><w:rPr><w:vanish/></w:rPr></w:style>
<w:style w:styleId="boxes"><w:rPr><w:rFonts w:ascii="Wingdings 2"/></w:rPr></w:style>
<w:style w:styleId="list"><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr></w:style>"""
IN_LIST = '<w:pStyle w:val="list"/>'


def read(body, numbering=""):
    notices = []
    text, _ = read_word_file(packed(body, numbering, STYLES), notices.append)
    return text, notices


def symbol(font, code):
    return run(f'<w:sym w:font="{font}" w:char="{code}"/>')


def field(instruction, settings="", result=None):
    beginning = run(f'<w:fldChar w:fldCharType="begin"><w:ffData>{settings}</w:ffData></w:fldChar>')
    stored = "" if result is None else run('<w:fldChar w:fldCharType="separate"/>') + result
    end = run('<w:fldChar w:fldCharType="end"/>')
    return beginning + run(f"<w:instrText>{instruction}</w:instrText>") + stored + end


def control(content, state=None):
    box = "" if state is None else f'<w14:checkbox><w14:checked w14:val="{state}"/></w14:checkbox>'
    return f"<w:sdt><w:sdtPr>{box}</w:sdtPr><w:sdtContent>{content}</w:sdtContent></w:sdt>"


def cell(words):
    return f"<w:tc>{paragraph(run(words))}</w:tc>"


def lists(number_format, text):
    level = f'<w:numFmt w:val="{number_format}"/><w:lvlText w:val="{text}"/>'
    font = '<w:rPr><w:rFonts w:ascii="Wingdings"/></w:rPr>'
    return f"""<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0">{level}{font}</w:lvl></w:abstractNum>
        <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num><w:num w:numId="2"><w:abstractNumId w:val="0"/>
        <w:lvlOverride w:ilvl="0"><w:startOverride w:val="7"/></w:lvlOverride></w:num>"""


TEXT_BOX = f"<w:pict><v:shape><w:txbxContent>{paragraph(run('附件1'))}</w:txbxContent></v:shape></w:pict>"
COPIES = f"<mc:Choice>{TEXT_BOX}</mc:Choice><mc:Fallback>{TEXT_BOX}</mc:Fallback>"
MENU = '<w:ddList><w:result w:val="1"/><w:listEntry w:val="优秀"/><w:listEntry w:val="合格"/></w:ddList>'
#: The content of a paragraph, its text, and its omissions.
CASES = {
    "symbols": (symbol("Wingdings 2", "0052") + symbol("Wingdings", "F0A8") + symbol("宋体", "2611"), "☑□☑"),
    "letters": (run("R是 £否\uf052", '<w:rFonts w:ascii="Wingdings 2" w:hAnsi="Wingdings 2"/>'), "☑是 □否☑"),
    "font of a style": (run("R", '<w:rStyle w:val="boxes"/>') + run("R", '<w:rFonts w:cs="Wingdings"/>'), "☑R"),
    "unknown symbols": (symbol("Webdings", "F021") + symbol("", "x") + run("\uf052"), "〔符号〕" * 3, Omitted.SYMBOL),
    "rare character of a name": (run("李\ue863"), "李\ue863"),
    "controls": (control(run("☐"), 0) + control("", 0) + control(symbol("Marlett", "61"), 1), "☐□☑"),
    "ticked by default": (field("FORMCHECKBOX", '<w:checkBox><w:default w:val="1"/></w:checkBox>'), "☑"),
    "unticked": (field("FORMCHECKBOX", '<w:checkBox><w:default/><w:checked w:val="0"/></w:checkBox>', ""), "□"),
    "menu": (field("FORMDROPDOWN", MENU), "合格"),
    "tick over a box": (field(r"eq \o\ac(□,√)"), "☑"),
    "other overlay": (field(r"eq \o\ac(○,正)"), "〔符号〕", Omitted.SYMBOL),
    "symbol field": (r"""<w:fldSimple w:instr='SYMBOL 254 \f "Wingdings"'/>""", "☑"),
    "stored results": (field("DATE", result=run("3日")) + field("TITLE", result="") + field("XE 路"), "3日"),
    "no stored result": (field("AUTONUM"), "", Omitted.UNKNOWN),
    "struck": (run("15", "<w:strike/>") + run("00", "<w:dstrike/>") + run("1000元"), "1000元", Omitted.STRUCK),
    "struck by a style": (run("不", '<w:rStyle w:val="derived"/>') + run("同意"), "同意", Omitted.STRUCK),
    "not struck": (run("不", '<w:rStyle w:val="struck"/><w:strike w:val="0"/>') + run(" ", "<w:strike/>"), "不"),
    "hidden": (run("甲", "<w:vanish/><w:strike/>") + run("乙", '<w:rStyle w:val="hidden"/>'), ""),
    "tracked": (f"<w:del>{run('甲')}</w:del><w:ins>{run('乙')}</w:ins>{run('<w:commentReference/>')}", "乙"),
    "notes": (run("<w:footnoteReference/><w:endnoteReference/>"), "", Omitted.FOOTNOTE, Omitted.ENDNOTE),
    "formula": ("<m:oMath><m:r><m:t>x</m:t></m:r></m:oMath>", "", Omitted.FORMULA),
    "ruby": (run(f"<w:ruby><w:rt>{run('ōu')}</w:rt><w:rubyBase>{run('区')}</w:rubyBase></w:ruby>"), "区", Omitted.RUBY),
    "object": (run("<w:object/>"), "", Omitted.OBJECT),
    "chart": (run("<w:drawing><a:graphicData/></w:drawing>"), "", Omitted.SHAPE),
    "letterhead": (run('<w:pict><v:shape><v:textpath string="记录"/></v:shape><v:line/></w:pict>'), "记录"),
    "text box": (run("共") + run(f"<mc:AlternateContent>{COPIES}</mc:AlternateContent>") + run("5人"), "共5人\n附件1"),
    "unknown element": (run("<w:future/>"), "", Omitted.UNKNOWN),
    "unknown wrapper": (f"<w:future>{run('甲')}</w:future><!-- note --><w:proofErr/>", "甲"),
    "superscript": (run("10") + run("2", '<w:vertAlign w:val="superscript"/>'), "10²"),
    "bold lines": (run("<w:t>甲</w:t><w:br/><w:t>乙</w:t>", "<w:b/>"), "[粗]甲[/粗]\n[粗]乙[/粗]"),
}  # fmt: skip


@pytest.mark.parametrize("case", CASES)
def test_content_of_a_paragraph_is_read_or_named(case):
    content, text, *omissions = CASES[case]
    assert read(paragraph(content)) == (text, [omissions_text(omissions)] if omissions else [])


def test_drop_cap_stays_with_its_sentence():
    assert read(paragraph(run("不"), '<w:framePr w:dropCap="drop"/>') + paragraph(run("同意"))) == ("不同意", [])


def test_cells_keep_their_columns_and_deleted_rows_are_left_out():
    rows = (
        control(f"<w:tr>{cell('是')}{control(cell('否'))}</w:tr>"),
        f"<w:tr><w:trPr><w:del/></w:trPr>{cell('旧')}</w:tr>",
        f'<w:tr><w:trPr><w:gridBefore w:val="1"/></w:trPr>{cell("√")}</w:tr>',
        f"<w:tr><w:tc><w:tbl><w:tr>{cell('甲')}{cell('')}{cell('√')}</w:tr></w:tbl></w:tc></w:tr>",
    )
    assert read(f"<w:tbl>{''.join(rows)}</w:tbl>") == ("[表格]\n是｜否\n｜√\n甲 |  | √\n[/表格]", [])


def test_table_of_one_column_keeps_its_empty_rows():
    picture = cell("<w:drawing><a:blip/></w:drawing>")
    cells = (cell(""), cell("签名："), cell(""), cell(" "), cell("散会"), picture)
    rows = "".join(f"<w:tr>{content}</w:tr>" for content in cells)
    assert read(f"<w:tbl>{rows}</w:tbl>") == ("签名：\n[表格]\n｜[并左]\n｜[并左]\n[/表格]\n散会", [])


@pytest.mark.parametrize(
    ("number_format", "pattern", "mark", "omissions"),
    [
        ("upperLetter", "方案%1", "方案A", []),
        ("decimalEnclosedCircleChinese", "%1", "①", []),
        ("bullet", "\uf0fe", "☑", []),
        ("bullet", "\uf076", "•", []),
        ("hebrew1", "%1.", "1.", [Omitted.NUMBERING]),
    ],
)
def test_list_keeps_the_look_of_its_marks(number_format, pattern, mark, omissions):
    text, notices = read(paragraph(run("修路"), IN_LIST), lists(number_format, pattern))
    assert (text, notices) == (f"{mark} 修路", [omissions_text(omissions)] if omissions else [])


def test_list_counts_empty_and_struck_items_but_no_deleted_ones():
    items = (
        paragraph("", IN_LIST),
        paragraph(run("甲", "<w:strike/>"), IN_LIST),
        paragraph("", f"{IN_LIST}<w:rPr><w:del/></w:rPr>"),
        paragraph(run("乙"), IN_LIST),
        paragraph(run("丙"), '<w:numPr><w:numId w:val="2"/></w:numPr>') * 2,
    )
    assert read("".join(items), lists("decimal", "%1."))[0] == "1.\n3. 乙\n7. 丙\n8. 丙"
