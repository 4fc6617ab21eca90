"""Which characters are kept, and which are read alike."""

import io
import unicodedata
from datetime import UTC, datetime

import pytest
from docx import Document
from hypothesis import example, given
from hypothesis import strategies as st
from lxml import etree
from openpyxl import load_workbook

from xiqiao.calendar.feeds.ical import FeedEvent, render_feed
from xiqiao.core.text.characters import RADICALS, cleaned, folded, for_documents, normalised, plain_signs, unspaced
from xiqiao.documents.blocks import Facts, Paper, Table, paragraph
from xiqiao.documents.word import word_of
from xiqiao.documents.workbooks import Sheet, write_workbook


@pytest.mark.parametrize(
    ("text", "expected"),
    {
        "王⼤明": "王大明", "⻄樵镇⼈⺠政府⻓": "西樵镇人民政府长", "⽤⼾": "用户", "⻘年": "青年",  # out of a PDF
        "李\u00ad强": "李强", "孙\ufe00红": "孙红", "孙\ufe0f红": "孙红", "郑\u200b吉\u2060祥\ufeff": "郑吉祥",
        "甲\u202e乙\u202c": "甲乙", "甲\u3164乙": "甲乙", "甲\ufffc乙": "甲乙", "李\u200d强": "李强",
        "甲\ufffe\uffff\ufdd0\U0001ffff乙": "甲乙", "甲\x00\x07\x1f\x7f\x9b乙": "甲乙", "甲\ud83d乙\udc00": "甲乙",
        "甲\x0b乙\r丙\u2028丁\r\n戊\x0c己\x85庚\u2029辛": "甲\n乙\n丙\n丁\n戊\n己\n庚\n辛", "👩\u200d甲": "👩甲", "a\U000e0100": "a", "　甲　乙　": "甲　乙", "e\u0301": "é",
        **{same: same for same in (
            "𡈽田", "龚㙍", "陈𠅤", "刘䶮", "𠮷野", "郑吉\U000e0100祥", "葛\U000e0101城", "阿依古丽·买买提", "\ue863",
            "👨‍👩‍👧", "👩🏽‍🌾", "🏳️‍🌈", "❤️", "1️⃣", "１２。５", "３—５", "①㎡½", "甲\t乙\n丙", "乱\ufffd码",
        )},
    }.items(),
)  # fmt: skip
def test_cleaning_normalises_lookalikes_and_drops_invisible_characters(text, expected):
    assert cleaned(text) == expected


@given(st.text())
@example("甲\ufffe\uffff\x00\ud800乙")
@example("甲\ufe0f\u200d👩")
@example("👨\u200b\u200d👩")
@example("吉\u200b\U000e0100")
def test_text_cleaning_is_idempotent_and_gives_text_that_is_valid_in_xml(text):
    clean_text = cleaned(text)
    assert cleaned(clean_text) == clean_text == for_documents(clean_text)
    etree.Element("text").text = for_documents(text)


def test_every_cjk_radical_is_mapped_to_an_ordinary_character():
    """One character each, which is no radical; the names that Unicode gives both are no help: 2E80 and 2E9A have none."""
    assert len(RADICALS) == 114 + 214
    blocks = range(0x2E80, 0x2FE0)
    assert all(ord(to) not in blocks for to in RADICALS.values())
    assert all("CJK RADICAL" in unicodedata.name(chr(code)) or code >= 0x2F00 for code in RADICALS)


@pytest.mark.parametrize(
    ("text", "read"),
    {
        "3。5": "3.5", "３．５": "3.5", "3｡5": "3.5", "１２，５００": "12,500", "12：30": "12:30", "12∶30": "12:30",
        **{f"{dash}3": "-3" for dash in "−-－–—―‐‑‒﹣﹘─ー➖"}, "12——28": "12-28", "12--28": "12-28",
        "1\u00ad2\u200b3\ufe0f": "123", " 5　": "5", " 5 ": "5", " 1--2 ": "1-2",
    }.items(),
)  # fmt: skip
def test_full_width_digits_and_punctuation_are_normalised(text, read):
    assert plain_signs(text) == read


@pytest.mark.parametrize(
    ("text", "other_text"),
    {
        "郑吉祥": "郑吉\U000e0100祥", "阿依古丽·买买提": "阿依古丽•买买提", "古丽·买买提": "古丽・买买提", "ali": "ＡＬＩ",
        "王大明": "王⼤明", "工作方案": "工作\u00ad方案", "aed2": "AED２",
    }.items(),
)  # fmt: skip
def test_lookalike_words_are_equal_after_folding(text, other_text):
    assert folded(text) == folded(other_text)


def test_exports_drop_invalid_characters_from_stored_text():
    """Text of years ago may hold what is dropped today."""
    text, moment = "甲\ufffe\uffff\x01\ud83d乙", datetime(2026, 12, 18, tzinfo=UTC)
    facts, rows = Facts([(text, text)]), Table((text,), ((text,),), (60,))
    word = word_of([Paper(text, [paragraph(text, text), facts, rows], mark=text)])
    workbook = write_workbook([Sheet(text, [text], [[text]], title=text, footer=[text])])
    feed = render_feed(text, [FeedEvent("1", text, moment, moment, moment, moment, description=text)])
    assert "甲乙" in "".join(paragraph.text for paragraph in Document(io.BytesIO(word)).paragraphs)
    assert load_workbook(io.BytesIO(workbook))["甲乙"]["A1"].value == "甲乙"
    assert "SUMMARY:甲乙" in feed.decode()


def test_text_normalisation_drops_spaces_and_unifies_dots_and_case():
    assert unspaced("古　丽．Ａli") == "古丽·ali"


def test_long_text_is_normalised_as_a_whole_would_be():
    for length in range(95, 135):
        text = "甲" * length + "e\u0323\u0302，" * 40 + "\n１"
        for form in ("NFC", "NFKC"):
            assert normalised(form, text) == unicodedata.normalize(form, text), (length, form)
