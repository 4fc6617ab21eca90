"""SQL conditions on names, whatever their spaces and variants of characters."""

import re
from typing import Any

from sqlalchemy import ColumnElement, case, func, or_
from sqlalchemy.orm import InstrumentedAttribute

from xiqiao.core.characters import DOTS, POINTS, unspaced
from xiqiao.core.db import db
from xiqiao.core.names import bare_name
from xiqiao.members.models import Member
from xiqiao.organisation.models import Named

#: Code points that `unspaced` changes or deletes: spaces, capitals, dots, radicals, selectors and full-width forms.
_CHANGED = {0x20, *range(0x41, 0x5B), 0xA0, 0xAD, *range(0x200B, 0x2010), *DOTS, *POINTS, *range(0x2E80, 0x2FD6),
            0x3000, *range(0xFE00, 0xFE10), *range(0xFF01, 0xFF5F), *range(0xE0100, 0xE01F0)}  # fmt: skip
_REPLACEMENTS = sorted(((chr(code), unspaced(chr(code))) for code in _CHANGED), key=lambda pair: not pair[1])
#: Arguments of SQL `translate` that reproduce `unspaced`. Characters to delete come last, without a replacement.
TRANSLATE_FROM, TRANSLATE_TO = ("".join(characters) for characters in zip(*_REPLACEMENTS, strict=True))
#: The same characters without the spaces, for a character class. Only the few names that have one are translated.
NEEDS_TRANSLATION = "".join(map(chr, (*DOTS, *POINTS)))
NEEDS_TRANSLATION += "A-Z\u00a0\u00ad\u200b-\u200f\u2e80-\u2fd5\ufe00-\ufe0f\uff01-\uff5e\U000e0100-\U000e01ef"


def matches_name(words: str, kind: type[Named] = Member) -> ColumnElement[bool]:
    """SQL: the name or its pinyin contains these words, or they are the first initials of its pinyin (wjx).

    The words may be copied out of a list.
    """
    text = unspaced(bare_name(re.sub(r"^\W+|\W+$", "", words)) or words)
    pinyin = _without(kind.name_pinyin, " ", "\u3000", "0")  # zeros fill up each syllable (`names.pinyin_key`)
    conditions = [comparable(kind.name).contains(text, autoescape=True), pinyin.contains(text, autoescape=True)]
    if text.isascii() and text.isalpha():
        rest_of_syllable = "_" * 5  # each syllable has six characters
        conditions.append(kind.name_pinyin.like(rest_of_syllable.join(text) + "%"))
    return or_(*conditions)


def has_name(name: str) -> ColumnElement[bool]:
    """SQL: members of exactly this name, whatever its spaces and variants of characters."""
    return comparable(Member.name) == unspaced(name)


def comparable(column: InstrumentedAttribute[str]) -> ColumnElement[str]:
    """SQL: a name as `unspaced` would return it."""
    is_sqlite = db.engine.dialect.name == "sqlite"
    pattern = f"[{NEEDS_TRANSLATION}]"
    is_unusual = column.op("GLOB")(f"*{pattern}*") if is_sqlite else column.op("~")(pattern)
    translated = func.translate(column, TRANSLATE_FROM, TRANSLATE_TO)
    return case((is_unusual, translated), else_=_without(column, " ", "\u3000"))


def _without(column: Any, *characters: str) -> ColumnElement[str]:
    text: ColumnElement[str] = column
    for character in characters:
        text = func.replace(text, character, "")
    return text
