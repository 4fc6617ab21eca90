"""SQL conditions on names that ignore spaces and variant forms of characters."""

import re
from typing import Any

from sqlalchemy import ColumnElement, case, func, or_
from sqlalchemy.orm import InstrumentedAttribute

from xiqiao.core.db import db
from xiqiao.core.text.characters import DOTS, FULL_STOPS, unspaced
from xiqiao.core.text.names import bare_name
from xiqiao.members.models import Member
from xiqiao.organisation.named import Named

SPACES = " \u3000"
#: Code points that `unspaced` changes or deletes: spaces, capitals, dots, radicals, selectors and full-width forms.
_CHANGED = {0x20, *range(0x41, 0x5B), 0xA0, 0xAD, *range(0x200B, 0x2010), *DOTS, *FULL_STOPS, *range(0x2E80, 0x2FD6),
            0x3000, *range(0xFE00, 0xFE10), *range(0xFF01, 0xFF5F), *range(0xE0100, 0xE01F0)}  # fmt: skip
_REPLACEMENTS = sorted(((chr(code), unspaced(chr(code))) for code in _CHANGED), key=lambda pair: not pair[1])
#: Arguments of SQL `translate` that reproduce `unspaced`. Characters to delete come last, without a replacement.
TRANSLATE_FROM, TRANSLATE_TO = ("".join(characters) for characters in zip(*_REPLACEMENTS, strict=True))
#: Character class of `_CHANGED` without `SPACES`. `translate` is slow, so it only runs on names that match it.
#: It repeats the set in order to have ranges; test_name_conditions.py fails if it lacks a character.
NEEDS_TRANSLATION = "".join(map(chr, (*DOTS, *FULL_STOPS)))
NEEDS_TRANSLATION += "A-Z\u00a0\u00ad\u200b-\u200f\u2e80-\u2fd5\ufe00-\ufe0f\uff01-\uff5e\U000e0100-\U000e01ef"


def matches_name(query: str, model: type[Named] = Member) -> ColumnElement[bool]:
    """SQL: the name or its pinyin contains the query, or the query is the initials of the pinyin, such as wjx.

    Punctuation around the query is dropped, because it may be pasted from a list.
    """
    text = unspaced(bare_name(re.sub(r"^\W+|\W+$", "", query)) or query)
    pinyin = _without(model.name_pinyin, f"{SPACES}0")  # zeros fill up each syllable (`name_keys.pinyin_key`)
    name = Member.name_key if model is Member else comparable(model.name)
    conditions = [name.contains(text, autoescape=True), pinyin.contains(text, autoescape=True)]
    if text.isascii() and text.isalpha():
        rest_of_syllable = "_" * 5  # each syllable has six characters
        conditions.append(model.name_pinyin.like(rest_of_syllable.join(text) + "%"))
    return or_(*conditions)


def has_name(name: str) -> ColumnElement[bool]:
    """SQL: members with this whole name."""
    return Member.name_key == unspaced(name)


def comparable(column: InstrumentedAttribute[str]) -> ColumnElement[str]:
    """SQL: a name as `unspaced` would return it."""
    is_sqlite = db.engine.dialect.name == "sqlite"
    pattern = f"[{NEEDS_TRANSLATION}]"
    is_unusual = column.op("GLOB")(f"*{pattern}*") if is_sqlite else column.op("~")(pattern)
    translated = func.translate(column, TRANSLATE_FROM, TRANSLATE_TO)
    return case((is_unusual, translated), else_=_without(column, SPACES))


def _without(column: Any, characters: str) -> ColumnElement[str]:
    """SQL: the column with each of these characters removed."""
    text: ColumnElement[str] = column
    for character in characters:
        text = func.replace(text, character, "")
    return text
