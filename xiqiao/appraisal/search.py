"""Search for rounds by title and stage, and for judges by name."""

from collections.abc import Iterator, Sequence
from typing import Any

from flask import url_for
from sqlalchemy import func, select

from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Judge, Round
from xiqiao.appraisal.texts import short_title
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.db import db
from xiqiao.core.roles import TOWN_READERS
from xiqiao.core.search.registry import Catalogue, Hit, finds
from xiqiao.core.search.words import spellings
from xiqiao.core.storage.cache import cached
from xiqiao.core.text.characters import folded


@cached(Round)
def _rounds() -> Catalogue[Any]:
    """Return all rounds, the newest first."""
    query = select(Round.id, Round.title, Round.stage).order_by(Round.year.desc(), Round.id.desc())
    rows = db.session.execute(query)
    return Catalogue((row, folded(f"{row.title} {short_title(row.title)} {row.stage.label}")) for row in rows)


@finds("评定", "list_rounds")
def find_rounds(_person: Person, search_terms: Sequence[str]) -> Iterator[Hit]:
    for round_id, title, stage in _rounds().first(search_terms):
        yield Hit(
            title, url=url_for("round.show", round_id=round_id), note=stage.label, names=folded(short_title(title))
        )


@cached(Judge, Account, Round)
def _judges() -> Catalogue[Any]:
    """Return everybody who was ever a judge, with the round of their latest appointment, even if they left it."""
    latest_ids = select(func.max(Judge.id)).group_by(Judge.account_id)
    query = select(Account.name, Account.name_pinyin, Round.id, Round.title).select_from(Judge)
    query = query.join(Judge.account).join(Judge.round).where(Judge.id.in_(latest_ids)).order_by(Account.name_pinyin)
    return Catalogue((row, f"{folded(row.name)} {spellings(row.name_pinyin)}") for row in db.session.execute(query))


@finds("人", "list_rounds")
def find_judges(person: Person, search_terms: Sequence[str]) -> Iterator[Hit]:
    """Find judges by name, if this person may read the panels of all rounds."""
    if holds_any(person, TOWN_READERS):
        for name, pinyin, round_id, title in _judges().first(search_terms):
            url = url_for("panel.show", round_id=round_id)
            yield Hit(name, url=url, note=f"评委，{short_title(title)}", names=spellings(pinyin))
