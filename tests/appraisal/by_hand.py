"""Cases for the pure rules of scoring, worked out by hand."""

import json
from decimal import Decimal
from fractions import Fraction
from pathlib import Path

from xiqiao.appraisal.results.scoring import Item, StationPlace, StationStanding, stars_of
from xiqiao.appraisal.rounds.rules import Basis, RoundRules, Star

VECTORS = json.loads((Path(__file__).parent / "vectors.json").read_text("utf-8"))
#: Five, four and three stars from 90, 80 and 70 points.
PLAIN = RoundRules(stars=(Star(5, Decimal(90)), Star(4, Decimal(80)), Star(3, Decimal(70))))
ONE = (Item("1", Fraction(100), Fraction(100)),)


def judged(values):
    """Return these totals by the letters of their judges."""
    return {chr(ord("A") + index): Fraction(str(value)) for index, value in enumerate(values)}


def stood(name, totals, **more):
    return StationStanding(name, {judge: {"1": total} for judge, total in judged(totals).items()}, **more)


def star_rules(*quotas, basis=Basis.BOTH, **more):
    """Return `PLAIN` with these quotas, and no steps that break ties."""
    thresholds = (None,) * 3 if basis is Basis.QUOTA else map(Decimal, (90, 80, 70))
    stars = map(Star, (5, 4, 3), thresholds, quotas or (None,) * 3, strict=False)
    return RoundRules(stars=tuple(stars), basis=basis, ties=(), **more)


def starred(scores, rules, *, joint=False):
    """Return the stars of stations with these scores, the best first. Equal ones are told apart unless `joint`."""
    places = [
        StationPlace(f"S{number}", scores.index(score) + 1 if joint else number, Decimal(score))
        for number, score in enumerate(scores, 1)
    ]
    return list(stars_of(places, rules).values())
