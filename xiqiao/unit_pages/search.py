"""Search for units, each with the unit above it and its secretary, for their brands (一村一品), and for 三亮 cards."""

import re
from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from flask import url_for
from sqlalchemy import func, select
from sqlalchemy.orm import aliased

from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.search.registry import Catalogue, Hit, finds, splits_words
from xiqiao.core.search.words import spellings, unit_word
from xiqiao.core.storage.cache import cached
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.core.text.characters import folded
from xiqiao.members.models import PRESENT, Member, Post, PostKind
from xiqiao.members.register.queries import posts_on
from xiqiao.organisation.models import Unit
from xiqiao.organisation.town_names import town_wording

#: Filler after the name of a unit, such as 支部的 in 东一支部的党课.
UNIT_SUFFIX = re.compile(
    "^((股份|经济|合作)+社)?"  # a cooperative: 经济社, 股份合作经济社
    "(党?总支部?|(联合)?党?支部|党委|村?委会|居委会)?"  # the form of a Party organisation, or a village's committee
    "的?"
)
POST_LABELS = tuple(kind.label for kind in PostKind)


@cached(Unit, Post, Member)
def _units(on: date) -> Catalogue[Any]:
    """List the units with their secretaries on that day. Short names come first, as they match most closely."""
    parent = aliased(Unit)
    posts = posts_on(on).join(Member).where(Post.kind == PostKind.SECRETARY)
    one_name = func.min(Member.name).label("secretary")  # one row for each unit, even if it has two secretaries
    secretaries = posts.with_only_columns(Post.unit_id, one_name).group_by(Post.unit_id).subquery()
    parent_columns = parent.short_name.label("parent_name"), parent.parent_id.label("grandparent_id")
    columns = Unit.id, Unit.short_name, Unit.search_key, Unit.kind, *parent_columns, secretaries.c.secretary
    units = select(*columns).outerjoin(parent, parent.id == Unit.parent_id)
    units = units.outerjoin(secretaries, secretaries.c.unit_id == Unit.id)
    current_units = units.where(Unit.ended_on.is_(None)).order_by(func.length(Unit.short_name), tree_order(Unit.path))
    return Catalogue((unit, unit.search_key) for unit in db.session.execute(current_units))


@cached(Unit)
def _brands() -> Catalogue[Any]:
    units = select(Unit.id, Unit.kind, Unit.short_name, Unit.brand).where(Unit.ended_on.is_(None), Unit.brand != "")
    rows = db.session.execute(units.order_by(tree_order(Unit.path)))
    return Catalogue((unit, folded(f"{unit.brand} {unit.short_name}")) for unit in rows)


@cached(Member)
def _pledges() -> Catalogue[Any]:
    authors = select(Member.id, Member.name, Member.name_pinyin, Member.pledge).order_by(Member.id)
    has_card = Member.pledge != "", Member.standing.in_(PRESENT), Member.branch_id.is_not(None)
    rows = db.session.execute(authors.where(*has_card))
    return Catalogue((author, f"{folded(author.name)} {spellings(author.name_pinyin)}") for author in rows)


@cached(Unit)
def _unit_names() -> frozenset[str]:
    return frozenset(db.session.scalars(select(Unit.short_name).where(Unit.ended_on.is_(None))))


@splits_words
def _split_after_unit(word: str) -> list[str]:
    """Split a word after a leading unit name: 东一支部的党课 gives 东一 and 党课. 东二书记 gives only 东二."""
    names = _unit_names()
    if word.isascii() or unit_word(word) in names:
        return [word]
    for end in range(len(word), 1, -1):  # the longest name wins; people leave out its 村 or 社区
        if any(f"{word[:end]}{form}" in names for form in ("", "村", "社区")):
            remainder = UNIT_SUFFIX.sub("", word[end:], count=1)
            return [word[:end], remainder] if remainder and remainder not in POST_LABELS else [word[:end]]
    return [word]


@finds("单位", "read_network", "network.index")
def units_found(_person: Person, words: Sequence[str]) -> Iterator[Hit]:
    for unit in _units(today()).first([unit_word(word) for word in words]):
        parent_name = unit.parent_name if unit.grandparent_id else ""  # the town is not worth naming
        kind_label = "" if unit.kind.label == unit.short_name else town_wording(unit.kind.label)
        secretary = f"书记{unit.secretary}" if unit.secretary else ""
        note = "，".join(filter(None, (parent_name, kind_label, secretary)))
        # A typed form such as 东一党支部 counts as a name of 东一 when the hits are ranked.
        typed_names = [word for word in words if unit_word(word) == folded(unit.short_name)]
        names = " ".join((unit.search_key, *typed_names))
        yield Hit(unit.short_name, url_for("network.show", unit_id=unit.id), note=note, names=names)


@finds("单位", "read_network", "display.brands", list_label="一村一品")
def _brands_found(_person: Person, words: Sequence[str]) -> Iterator[Hit]:
    for unit in _brands().first(words):
        if any(word in folded(unit.brand) for word in words):  # the name of the unit alone finds only the unit
            note = f"{unit.short_name}，{unit.kind.brand_heading}"
            yield Hit(unit.brand, url_for("display.brands", card=unit.id), note=note)


@finds("页面", "read_network")
def _pledges_found(_person: Person, words: Sequence[str]) -> Iterator[Hit]:
    for author in _pledges().first(words):
        yield Hit(f"{author.name}的三亮卡", url_for("display.pledges", card=author.id), note=author.pledge)
