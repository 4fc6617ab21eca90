"""Templates that somebody hands in: hostile files refused by what they are, hostile templates by what they say."""

import io
import re
import time

import pytest
from docx import Document

from tests.files.words import SIMPLE_FIELD, hostile, related, with_fields, with_part, word
from tests.imports.books import saved
from tests.support.machine import PATIENCE
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files import word_templates as templates
from xiqiao.files.word_templates import fill, refuse_unsafe_template

FIELDS = {"会议名称": None, "议程": {"标题": None, "表决": {"结果": None}}}
VALUES = {
    "会议名称": '修路 & <桥> "一"',
    "议程": [{"标题": "甲", "表决": [{"结果": "通过"}]}, {"标题": "乙", "表决": []}],
}


def filled(template: bytes, mark: str = "", **values) -> list[str]:
    """The paragraphs of the document, those of tables last."""
    document = Document(io.BytesIO(fill(template, FIELDS, {**VALUES, **values}, mark)))
    cells = [cell for table in document.tables for row in table.rows for cell in row.cells]
    return [paragraph.text for holder in (document, *cells) for paragraph in holder.paragraphs]


def test_unsafe_word_template_is_refused_with_advice():
    for error, (content, sentence) in hostile().items():
        with pytest.raises(RuleBroken, match=sentence) as refused:
            refuse_unsafe_template(content)
            pytest.fail(f"taken: {error}")
        assert refused.value.field == "file", error


def test_word_template_with_a_hyperlink_or_page_number_is_accepted():
    refuse_unsafe_template(related("hyperlink", "https://www.12371.cn/"))
    refuse_unsafe_template(with_fields(SIMPLE_FIELD, " PAGE \\* MERGEFORMAT "))


@pytest.mark.usefixtures("programs_started")
def test_word_template_is_rendered_in_paragraphs_and_tables_and_headers():
    template = word(
        "{{ 会议名称 }}",
        "{%p for 项 in 议程 %}",
        "{{ loop.index }}. {{ 项.标题 }}：{% for 票 in 项.表决 %}{{ 票.结果 }}{% else %}没有表决{% endfor %}",
        "{%p endfor %}",
        "{% if 会议名称 == '别的' or not 议程 %}甲{% else %}乙{% endif %}",
        rows=[["议题"], ["{%tr for 项 in 议程 %}"], ["{{ 项.标题 }}"], ["{%tr endfor %}"]],
        header="{{ 会议名称 }}",
    )
    assert filled(template) == ['修路 & <桥> "一"', "1. 甲：通过", "2. 乙：没有表决", "乙", "议题", "甲", "乙"]
    header = Document(io.BytesIO(fill(template, FIELDS, VALUES))).sections[0].header
    assert header.paragraphs[0].text == '修路 & <桥> "一"'


def test_docx_placeholder_is_filled_even_if_split_across_text_runs():
    assert filled(word(["{{ 会", "议名", "称 }", "}"])) == ['修路 & <桥> "一"']


def test_user_text_is_never_interpreted_as_template_code_or_xml():
    text = "{{ 7 * 7 }}{% endfor %}</w:t><w:evil/>]]>&amp;\x0b\x0c\x00"
    assert filled(word("{{ 会议名称 }}"), 会议名称=text) == ["{{ 7 * 7 }}{% endfor %}</w:t><w:evil/>]]>&amp;"]


def test_multiline_value_becomes_several_paragraphs():
    assert filled(word("{{ 会议名称 }}"), 会议名称="一\a二") == ["一", "二"]


def test_table_cell_emptied_by_a_loop_still_gives_a_valid_document():
    document = Document(io.BytesIO(word(rows=[["议题"], ["x"]])))
    cell = document.tables[0].rows[1].cells[0]
    for text in ("{%p for 项 in 议程 %}", "{{ 项.标题 }}", "{%p endfor %}"):
        cell.add_paragraph(text)
    cell._tc.remove(cell.paragraphs[0]._p)
    assert filled(saved(document), 议程=[]) == ["议题", ""]


def test_draft_mark_is_the_first_paragraph_of_a_filled_word_template():
    assert filled(word("{{ 会议名称 }}"), "草稿，周小敏打印")[0] == "草稿，周小敏打印"


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("{{ 会议名 }}", "没有“会议名”这个字段，是不是“会议名称”。"),
        ("{% if 会议名称 %}{% else %}{{ 密码 }}{% endif %}", "没有“密码”这个字段。"),
        ("{% for 项 in 议程 %}{{ 项.名称 }}{% endfor %}", "没有“项.名称”这个字段。"),
        ("{% for 项 in 议程 %}{{ 项.items }}{% endfor %}", "项.items"),
        ("{{ 项.标题 }}", "没有“项”这个字段。"),
        ("{{ 议程 }}", "列表要用循环"),
        ("{{ 会议名称.__class__.__mro__ }}", "会议名称.__class__"),
        ("{{ cycler.__init__.__globals__ }}", "没有“cycler”这个字段。"),
        ("{{ self }}", "没有“self”这个字段。"),
        ("{{ ''.__class__ }}", "只能用列出的字段"),
        ("{{ 会议名称 | attr('x') }}", "|attr"),
        ("{{ 会议名称[0] }}", "只能用列出的字段"),
        ("{{ 会议名称.format(1) }}", "会议名称.format()"),
        ("{{ 10 ** 10 ** 10 }}", "只能用列出的字段"),
        ("{{ 会议名称 ~ 会议名称 }}", "只能用列出的字段"),
        ("{% for i in range(10 ** 9) %}x{% endfor %}", "range()"),
        ("{% for a in 议程 %}{% for b in 议程 %}x{% endfor %}{% endfor %}", "不能再循环整份“议程”"),
        ("{% for a in 会议名称 %}x{% endfor %}", "“会议名称”不是列表"),
        ("{% for a in 议程 recursive %}{{ loop(a) }}{% endfor %}", "for 名称 in 列表"),
        ("{% for a, b in 议程 %}x{% endfor %}", "for 名称 in 列表"),
        ("{% for a in 议程 %}{{ loop.previtem }}{% endfor %}", "loop.previtem"),
        ("{% set a = 会议名称 %}", "set"),
        ("{% macro a() %}{% endmacro %}", "macro"),
        ("{% include '/etc/passwd' %}", "include"),
        ("{% if 会议名称 is defined %}x{% endif %}", "只能用列出的字段"),
        ("{% for a in 议程 %}", "写法有误"),
        ("{{ 会议名称", "写法有误"),
        ("{% 会议名称 %}", "写法有误"),
        ("{{r 会议名称 }}", "{{r …}}"),
    ],
)
def test_unknown_field_in_a_word_template_is_named_in_the_error(text, sentence):
    with pytest.raises(RuleBroken, match=re.escape(sentence)):
        filled(word(text))


def test_unknown_field_in_a_header_or_document_property_is_refused():
    with pytest.raises(RuleBroken, match="甲"):
        filled(word("好", header="{{ 甲 }}"))
    document = Document(io.BytesIO(word("西樵镇")))
    document.core_properties.title = "{{ cycler }}"
    with pytest.raises(RuleBroken, match="cycler"):
        filled(saved(document))


def test_word_template_is_refused_if_a_loop_crosses_a_table_boundary():
    with pytest.raises(RuleBroken, match=r"{%tr"):
        filled(word("{% for 项 in 议程 %}", rows=[["x{% endfor %}"]]))


@pytest.mark.usefixtures("programs_started")
def test_rendering_of_an_overly_complex_word_template_is_aborted_with_a_message(monkeypatch):
    monkeypatch.setattr(templates, "FILLER_TIMEOUT_SECONDS", 3)
    loops = "{% for 项 in 议程 %}" + "字" * 1000 + "{% endfor %}"
    started_at = time.monotonic()
    with pytest.raises(RuleBroken, match=r"模板太复杂|过大"):
        filled(word(*[loops] * 40), 议程=[{"标题": "甲", "表决": []}] * 4000)
    assert time.monotonic() - started_at < PATIENCE


def test_word_template_without_a_body_is_refused_as_damaged():
    with pytest.raises(RuleBroken, match="损坏"):
        fill(with_part("word/document.xml", lambda part: re.sub(b"<w:body>.*</w:body>", b"", part)), FIELDS, VALUES)
