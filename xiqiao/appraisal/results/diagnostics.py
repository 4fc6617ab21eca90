"""Statistics on how far judges disagree, and on stars that depend on one judge. They never affect results."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from statistics import mean, median

from xiqiao.appraisal.results.ledger import Case, StationOutcome, stars_without

#: Totals by station and judge.
Totals = Mapping[str, Mapping[str, Fraction]]


@dataclass(frozen=True)
class Disagreement:
    """Total that is too far from the median of its station."""

    station: str
    judge: str
    total: Fraction
    median: Fraction
    distance: Fraction


def disagreements(totals: Totals, tolerance: Fraction) -> list[Disagreement]:
    """Return the totals that are further from the median than the tolerance, the furthest first.

    Stations with fewer than three judges are left out: two totals are equally far from their median.
    """
    differing = []
    for station, by_judge in totals.items():
        if len(by_judge) < 3:
            continue
        middle = median(by_judge.values())
        for judge, total in by_judge.items():
            distance = abs(total - middle)
            if distance > tolerance:
                differing.append(Disagreement(station, judge=judge, total=total, median=middle, distance=distance))
    return sorted(
        differing, key=lambda disagreement: (-disagreement.distance, disagreement.station, disagreement.judge)
    )


@dataclass(frozen=True)
class Leniency:
    """Mean amount by which a judge's totals exceed the other judges' at the same stations; may be negative."""

    judge: str
    difference: Fraction
    stations: int


def leniencies(totals: Totals) -> list[Leniency]:
    """Return how lenient each judge is, over the stations that have at least two judges."""
    differences: dict[str, list[Fraction]] = {}
    for by_judge in totals.values():
        if len(by_judge) < 2:
            continue
        sum_of_totals = sum(by_judge.values(), Fraction(0))
        for judge, total in by_judge.items():
            mean_of_others = (sum_of_totals - total) / (len(by_judge) - 1)
            differences.setdefault(judge, []).append(total - mean_of_others)
    return [
        Leniency(judge, difference=mean(values), stations=len(values)) for judge, values in sorted(differences.items())
    ]


def leave_one_out(case: Case, outcomes: Sequence[StationOutcome]) -> dict[str, dict[str, int]]:
    """Return the stars that would change if one judge were left out, by station and judge."""
    stars = {outcome.station.key: outcome.starred.level for outcome in outcomes}
    changes: dict[str, dict[str, int]] = {}
    for judge in sorted({judge for station in case.stations for judge in station.sheets}):
        for key, star in stars_without(judge, case, outcomes).items():
            if star != stars[key]:
                changes.setdefault(key, {})[judge] = star
    return changes
