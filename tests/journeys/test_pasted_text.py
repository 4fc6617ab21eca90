"""Minutes from Word, WPS and a web page are pasted, and keep their form on the page and in print."""

import re

from playwright.sync_api import expect

from tests.meetings.helpers import started
from xiqiao.meetings.word.elements import Omitted, omissions_text
from xiqiao.meetings.word.symbols import PRIVATE_USE, SYMBOLS, symbol_text

#: As each program writes to the clipboard, in the order: heading, bold beginning, soft line break, list, table.
WORD = """<html xmlns:w="urn:schemas-microsoft-com:office:word"><head><meta name=Generator content="Microsoft Word 15">
<style>p.MsoNormal {font-size:10.5pt}</style></head><body lang=ZH-CN><!--StartFragment-->
<p class=MsoNormal><b style='mso-bidi-font-weight:normal'><span style='font-family:仿宋'>会议决
定：</span></b><span style='font-family:仿宋'>同意修缮党群<span
lang=EN-US><br></span>服务站。<span lang=EN-US><o:p></o:p></span></span></p>
<p class=MsoListParagraph style='margin-left:18.0pt;text-indent:-18.0pt;mso-list:l0 level1 lfo1'><![if !supportLists]><span
lang=EN-US><span style='mso-list:Ignore'>1.<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp; </span></span></span><![endif]>先修屋顶</p>
<p class=MsoListParagraph style='mso-list:l0 level2 lfo1'><![if !supportLists]><span style='font-family:Wingdings'><span
style='mso-list:Ignore'>l<span>&nbsp;</span></span></span><![endif]>换下旧梁</p>
<table class=MsoTableGrid border=1><tr><td width=184 valign=top><p class=MsoNormal>项目</p></td><td colspan=2><p class=MsoNormal>金额</p></td></tr>
<tr><td><p class=MsoNormal>水泥</p><p class=MsoNormal>两吨</p></td><td><p class=MsoNormal>3200</p></td><td rowspan=2><p>已付</p></td></tr>
<tr><td><p class=MsoNormal><b>合计</b></p></td><td><p class=MsoNormal>6168</p></td></tr>
<![if !supportMisalignedRows]><tr><td width=0></td></tr><![endif]></table><!--EndFragment--></body></html>"""
WPS = """<html><head><meta name="Generator" content="Microsoft Word 14"><style>@font-face{font-family:"宋体";}</style></head>
<body style="tab-interval:21pt;" ><!--StartFragment--><div class="Section0" ><p class=MsoNormal ><b><span style="mso-spacerun:'yes';
font-weight:bold;" ><font face="宋体" >会议决定：</font></span></b><span style="mso-spacerun:'yes';" ><font face="宋体" >同意修缮党群</font><br>
<font face="宋体" >服务站。</font></span><b><span style="font-weight:bold;" ><o:p></o:p></span></b></p>
<p class=16 style="margin-left:21pt;mso-list:l0 level1 lfo1;" ><![if !supportLists]><span><span style='mso-list:Ignore;' >1.<span>&nbsp;</span></span></span><![endif]><span>先修屋顶</span></p>
<p class=16 style="mso-list:l0 level2 lfo1;" ><span style="font-family:Wingdings;mso-list:Ignore;" >l&nbsp;</span><span>换下旧梁</span></p>
<table class=MsoTableGrid border=1><tr><td width=189 valign=top ><p class=MsoNormal ><span>项目</span></p></td><td colspan=2 ><p><span>金额</span></p></td></tr>
<tr><td><p>水泥</p><p>两吨</p></td><td><p>3200</p></td><td rowspan=2 ><p>已付</p></td></tr>
<tr><td><p><b><span style="font-weight:bold;">合计</span></b></p></td><td><p>6168</p></td></tr></table></div><!--EndFragment--></body></html>"""
PAGE = """<meta charset='utf-8'><b style="font-weight:normal;"><p><strong>会议决定：</strong><span>同意修缮党群<br>服务站。</span></p>
<ol><li><p>先修屋顶</p><ul><li>换下旧梁</li></ul></li></ol><script>alert(1)</script><img src="x" onerror="alert(1)">
<table><thead><tr><td>项目</td><td colspan="2">金额</td></tr></thead><tbody><tr><td><p>水泥</p><p>两吨</p></td><td>3200</td>
<td rowspan="2">已付</td></tr><tr><td><b>合计</b></td><td>6168</td></tr></tbody></table></b>"""
WRITTEN = """[粗]会议决定：[/粗]同意修缮党群
服务站。
1. 先修屋顶
　• 换下旧梁
[表格]
项目｜金额｜[并左]
水泥[换行]两吨｜3200｜已付
[粗]合计[/粗]｜6168｜[并上]
[/表格]
"""
PASTE = """([selector, html, text]) => {
  const field = document.querySelector(selector), data = new DataTransfer();
  data.setData('text/html', html);
  data.setData('text/plain', text);
  field.focus();
  return field.dispatchEvent(new ClipboardEvent('paste', {clipboardData: data, bubbles: true, cancelable: true}));
}"""


def test_pasted_minutes_keep_their_formatting(walker, house):
    with house.app.app_context():
        meeting = started("东一", headings=["修缮"])
        key, item = meeting.id, meeting.sitting.items[-1].id
    feng = walker("feng")
    feng.open(f"/meetings/{key}/minutes")
    name = f"#item{item}-text"
    field = feng.page.locator(name)
    feng.page.evaluate(PASTE, [name, "<table><tr><td><tr><td>签名：<tr><td><img><tr><td>&nbsp;<tr><td></table>", ""])
    expect(field).to_have_value("签名：\n[表格]\n｜[并左]\n｜[并左]\n[/表格]\n")
    for html in (WORD, WPS, PAGE):
        field.fill("")
        feng.page.evaluate(PASTE, [name, html, ""])
        expect(field).to_have_value(WRITTEN)
    expect(feng.page.get_by_text("方括号里的字是格式")).to_have_count(1)
    assert feng.page.evaluate(PASTE, [name, "<p>只有<i>文字</i></p>", "只有文字"]), "plain text is the browser's own"
    expect(feng.page.locator(f"#item{item}").get_by_text("已保存")).to_be_visible()
    feng.step("pasted")
    feng.open(f"/meetings/{key}/documents/print")
    for cell in ("项目", "金额", "6168"):
        expect(feng.page.get_by_role("cell", name=cell, exact=True)).to_be_visible()
    expect(feng.page.locator("strong", has_text="会议决定：")).to_be_visible()
    expect(feng.page.get_by_role("listitem").filter(has_text=re.compile("^换下旧梁|^• 换下旧梁"))).to_be_visible()
    feng.step("print")


#: Pasted HTML without bold words or tables, its text, and its omissions.
MARKED = [
    ("""<span style='font-family:"Wingdings 2"'><span>R</span>是</span> <font face="Wingdings 2">£</font>否R""", "☑是 □否R"),
    ("<p>共<s>15</s><span style='text-decoration:line-through'>00</span>1000元</p>", "共1000元", Omitted.STRUCK),
    ("<style><!-- span.a1 {text-decoration:line-through;} --></style><span class=a1>不</span>同意", "同意", Omitted.STRUCK),
    ("<ol><li><s>修路</s></li></ol><p>散会</p>", "散会", Omitted.STRUCK),
    ("<span class=msoDel><del>不</del></span><s style='display:none'>旧</s>同意<div style='mso-element:comment-list'>批注</div>", "同意"),
    ("<input type=checkbox checked>是<input type=checkbox>否", "☑是□否"),
    (r"<p><!--[if supportFields]>eq \o\ac(<span>□</span>,√)<![endif]-->是</p>", "☑是"),
    ("<p><span style='font-family:Wingdings;mso-list:Ignore'>þ</span>是</p>", "☑ 是"),
    ("<p><span style='font-family:Wingdings;mso-list:Ignore'>v</span>是</p>", "• 是"),
    ("<p><span style='mso-list:Ignore'>第一项<span>&nbsp;</span></span>学习</p>", "第一项 学习"),
    ("<p><span style='mso-list:Ignore'>议题一：</span>学习</p><p><span style='mso-list:Ignore'>⑵</span>表决</p>", "议题一： 学习\n⑵ 表决"),
]  # fmt: skip


EMPTY = "<p><o:p>&nbsp;</o:p></p>"
#: Pasted HTML with empty paragraphs or tall rows, and its text.
SPACIOUS = [
    (f"<p><b>附件：</b></p>{EMPTY * 4}<p>党员签名：</p>{EMPTY * 3}<p>党支部</p>", "[粗]附件：[/粗]\n党员签名：\n\n\n\n党支部"),
    (f"<p>党员签名：</p>{EMPTY * 3}", "党员签名：\n\n\n[换行]"),
    ("<table><tr style='height:90pt'><td>内容<td>学习<tr style='height:3.0cm'><td>签名<td colspan=2></table>",
     "[表格]\n内容｜学习\n签名｜[换行][换行][换行][换行]｜[并左]\n[/表格]\n"),
    ("<table><tr style='height:72pt'><td>党员签名</table>", "党员签名\n[换行]\n[换行]\n[换行]"),
]  # fmt: skip


FORM = "<table><tr><td>内容<td><table>{}</table></table>"
#: Pasted HTML with a table in a table or with a caption, and its text.
NESTED = [
    (FORM.format("<tr><td>路灯<td>8<td>2000<tr><td>电线杆<td>2<td>350"), "[表格]\n内容｜路灯 8 2000[换行]电线杆 2 350\n[/表格]\n"),
    (FORM.format("<tr><td>何<td>√<td>&nbsp;<tr><td>关<td><td>√"), "[表格]\n内容｜何 | √ |[换行]关 |  | √\n[/表格]\n"),
    (FORM.format("<tr><td rowspan=2>路灯<td>8<tr><td>2"), "[表格]\n内容｜路灯 | 8[换行]| 2\n[/表格]\n"),
    (FORM.format("<caption>预算</caption><tr><td><p>水泥<p>2<td>8"), "[表格]\n内容｜预算[换行]水泥 2 | 8\n[/表格]\n"),
    ("<table><tr><td><table><tr><td>路灯<td>8</table></table>", "路灯 8"),
    ("<table><caption>表1 预算</caption><tr><td>路灯<td>8</table>", "表1 预算\n[表格]\n路灯｜8\n[/表格]\n"),
]  # fmt: skip


def test_paste_keeps_room_to_sign_captions_and_the_cells_of_nested_tables(walker):
    feng = walker("feng")
    feng.open("/meetings/new")
    field = feng.page.locator("#text")
    for html, text in (*SPACIOUS, *NESTED):
        field.fill("")
        feng.page.evaluate(PASTE, ["#text", html, ""])
        expect(field).to_have_value(text)


def test_paste_treats_symbols_and_strikes_as_a_word_file_does(walker):
    feng = walker("feng")
    feng.open("/meetings/new")
    field = feng.page.locator("#text")
    codes = range(PRIVATE_USE + 0x21, PRIVATE_USE + 0x100)
    letters = "".join(map(chr, codes))
    whole_fonts = [
        (f'<font face="{font}">{letters}</font>', "".join(symbol_text(font, code) for code in codes), Omitted.SYMBOL)
        for font in sorted({font for font, _ in SYMBOLS})
    ]
    for html, text, *omissions in (*MARKED, *whole_fonts):
        field.fill("")
        feng.page.evaluate(PASTE, ["#text", html, ""])
        expect(field).to_have_value(text)
        expect(feng.page.locator(".omissions")).to_have_text([omissions_text(omissions)] if omissions else [])
