"""Search for rounds by title and stage, and for judges by name."""

from collections.abc import Iterator, Sequence
from typing import Any

from flask import url_for
from sqlalchemy import func, select

from xiqiao.accounts.models import Account
from xiqiao.accounts.roles import OFFICE, READERS
from xiqiao.appraisal.models import Judge, Round
from xiqiao.appraisal.rules_in_words import short_title
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.cache import cached
from xiqiao.core.characters import folded
from xiqiao.core.db import db
from xiqiao.core.search import Catalogue, Hit, finds, spellings


@cached(Round)
def _rounds() -> Catalogue[Any]:
    """Return all rounds, the newest first."""
    query = select(Round.id, Round.title, Round.stage).order_by(Round.year.desc(), Round.id.desc())
    rows = db.session.execute(query)
    return Catalogue((row, folded(f"{row.title} {short_title(row.title)} {row.stage.label}")) for row in rows)


@finds("评定", "list_rounds")
def find_rounds(_person: Person, words: Sequence[str]) -> Iterator[Hit]:
    for round_id, title, stage in _rounds().first(words):
        yield Hit(title, url_for("round.show", round_id=round_id), stage.label, folded(short_title(title)))


@cached(Judge, Account, Round)
def _judges() -> Catalogue[Any]:
    """Return each judge with the round where they judged last."""
    last = select(func.max(Judge.id)).group_by(Judge.account_id)
    query = select(Account.name, Account.name_pinyin, Round.id, Round.title).select_from(Judge)
    query = query.join(Judge.account).join(Judge.round).where(Judge.id.in_(last)).order_by(Account.name_pinyin)
    return Catalogue((row, f"{folded(row.name)} {spellings(row.name_pinyin)}") for row in db.session.execute(query))


@finds("人", "list_rounds")
def find_judges(person: Person, words: Sequence[str]) -> Iterator[Hit]:
    """Find judges, for those who read the panel of every round."""
    if holds_any(person, (*OFFICE, *READERS)):
        for name, pinyin, round_id, title in _judges().first(words):
            yield Hit(name, url_for("panel.show", round_id=round_id), f"评委，{short_title(title)}", spellings(pinyin))
