"""People are found by what their names look like, whichever characters a PDF, a phone or an old list gave them."""

import re

import pytest
from sqlalchemy import select

from tests.members.people import enrol
from xiqiao.core.db import db
from xiqiao.core.text.characters import unspaced
from xiqiao.members.models import Member
from xiqiao.members.register.name_conditions import (
    NEEDS_TRANSLATION,
    TRANSLATE_FROM,
    TRANSLATE_TO,
    has_name,
    matches_name,
)
from xiqiao.members.register.typed_names import members_named

pytestmark = pytest.mark.both_engines

#: As stored, also before names were cleaned → as typed.
NAMES = {
    "王⼤明": "王大明", "李\u00ad强": "李强", "孙\ufe00红": "孙红", "郑吉\U000e0100祥": "郑吉祥", "𡈽田": "𡈽田", "龚㙍": "龚㙍",
    "阿依古丽•买买提": "阿依古丽·买买提", "古丽．买买提": "古丽·买买提", "努尔.买买提": "努尔·买买提", "Ｌi Ming": "li ming", "谭　笑": "谭笑",
}  # fmt: skip


def test_name_search_ignores_lookalike_characters_spaces_and_punctuation(context):
    for stored, typed in NAMES.items():
        member = enrol(stored)
        pasted = (form.format(typed) for form in ("{}，", "1. {}同志", "@{}", "({})", "“{}！”"))
        for words in (stored, typed, typed[:2], " ".join(typed), *pasted):
            assert member in db.session.scalars(select(Member).where(matches_name(words))).all(), (stored, words)
        for words in (stored, typed):
            assert db.session.scalars(select(Member).where(has_name(words))).all() == [member], (stored, words)
            assert members_named(words, "names") == [member], (stored, words)
        assert member.name == stored
    for words, names in {"wjx": ["温家兴"], "jiaxing": ["温家兴"], "jx": [], "温%兴": [], "w_n": []}.items():
        assert db.session.scalars(select(Member.name).where(matches_name(words))).all() == names, words
    assert not db.session.scalar(select(Member).where(has_name("温家")))


def test_renamed_member_is_found_only_by_the_new_name(context):
    member = enrol("陆阿金")
    member.name = "陆　金"
    found = [db.session.scalars(select(Member).where(has_name(name))).all() for name in ("陆金", "陆阿金")]
    assert found == [[member], []]


def test_sql_name_translation_matches_the_python_normalisation():
    pairs = dict(zip(TRANSLATE_FROM, TRANSLATE_TO.ljust(len(TRANSLATE_FROM)), strict=True))
    assert len(pairs) == len(TRANSLATE_FROM)
    assert all(unspaced(seen) == read.strip() for seen, read in pairs.items())
    assert all(re.search(f"[{NEEDS_TRANSLATION}]", seen) for seen in TRANSLATE_FROM if seen not in " \u3000")
