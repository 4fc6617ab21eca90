"""Dates of 转正 that an import estimated from 入党. They follow when the date of 入党 is corrected."""

import re
from datetime import date

from sqlalchemy import select

from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact
from xiqiao.members.party_age import period_of, probation_ends

#: End of the basis of an estimated 转正. Stored facts are recognised by it, so it must not be reworded.
ESTIMATED = "，转正日期是推算的"
#: End of that basis if the roster had only the year of 入党, which is stored nowhere else.
_ESTIMATED_FROM_YEAR = re.compile(rf"，(\d{{4}})年入党{ESTIMATED}$")


def estimate_basis(year_of_joining: int | None) -> str:
    """Return the words that end the basis of an estimate. Pass the year if no more is known of 入党."""
    return f"，{year_of_joining}年入党{ESTIMATED}" if year_of_joining else ESTIMATED


def without_estimate_basis(basis: str) -> str:
    return _ESTIMATED_FROM_YEAR.sub("", basis).removesuffix(ESTIMATED)


def estimate_bases() -> dict[int, str]:
    """Return, by member id, the basis of each present 转正 that says that it is estimated."""
    facts = select(Fact.member_id, Fact.basis).where(Fact.kind == FactKind.CONFIRMED, Fact.superseded_at.is_(None))
    return dict(db.session.execute(facts.where(Fact.basis.endswith(ESTIMATED))).all())


def estimate_from(joined: PartialDate) -> PartialDate | None:
    """Return the month in which the usual 预备期 ends, or 入党 itself where there was none; None before 1956-09-15."""
    if not period_of(joined).has_probation:
        return joined
    end = probation_ends(joined, extended_until=None)
    return PartialDate(end.year, end.month) if end else None


def is_estimated(confirmed: PartialDate | None, basis: str, joined: PartialDate | None) -> bool:
    """Return whether a 转正 was estimated from this 入党.

    The basis alone does not tell: it stays when somebody corrects the date, and it also marks a year from the roster.
    """
    if joined is None and (match := _ESTIMATED_FROM_YEAR.search(basis)):
        joined = PartialDate(int(match[1]), 1)
    return basis.endswith(ESTIMATED) and joined is not None and confirmed == estimate_from(joined)


def is_in_probation(joined: PartialDate, on: date) -> bool:
    """Return whether the usual 预备期 still runs, so that no 转正 can be estimated."""
    end = probation_ends(joined, extended_until=None)
    return end is not None and end >= on
