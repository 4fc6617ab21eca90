"""名额: warnings about stars that the 评审会 decided by hand.

The computation keeps to the quotas. A decision by hand need not, and it stays in force when other stations move up
or down. The meeting may depart from a quota, so only the overall cap blocks a signature (`star_blockers`).
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.lines import ResultLine
from xiqiao.appraisal.results.models import Result
from xiqiao.appraisal.results.scoring import reaches
from xiqiao.appraisal.rounds.rules import STARS, RoundRules, Star
from xiqiao.appraisal.rounds.stages import REVIEWING


@dataclass(frozen=True)
class QuotaWarning:
    """Sentence with the numbers of stars and places, and the stations whose decisions make them differ."""

    text: str
    lines: Sequence[ResultLine]


def quota_warnings(round_: Round, lines: Sequence[ResultLine]) -> list[QuotaWarning]:
    """Return a warning for each limit that decisions by hand exceed, or leave unused while a station waits.

    There are none once the round is over, or while a tie awaits its decision and the numbers are still open.
    """
    has_open_tie = any(line.is_open_tie for line in lines)
    by_hand = [line for line in lines if line.result.is_undecided or line.star != line.result.computed_star]
    if round_.stage not in REVIEWING or has_open_tie or not by_hand:
        return []
    warnings = [*_cap_warnings(round_.rules, lines), *_level_warnings(round_.rules, lines, by_hand)]
    # A difference that no decision explains comes from the rules, as under 并列的都入围.
    return [warning for warning in warnings if warning.lines]


def _cap_warnings(rules: RoundRules, lines: Sequence[ResultLine]) -> Iterator[QuotaWarning]:
    starred = [line for line in lines if line.star]
    if rules.most is not None and len(starred) > rules.most:
        added = [line for line in starred if not line.result.computed_star]
        yield QuotaWarning(f"全部星级有 {len(starred)} 个，上限是 {rules.most} 个，改好以后才能签字。", added)


def _level_warnings(
    rules: RoundRules, lines: Sequence[ResultLine], by_hand: Sequence[ResultLine]
) -> Iterator[QuotaWarning]:
    """Compare the stars of each level with its places, which are counted as in `scoring.stars_of`."""
    passed_down = 0
    remaining = rules.most  # places left under the overall cap; None if there is no cap
    for star in rules.stars:
        count = sum(line.star == star.level for line in lines)
        quota = star.quota + passed_down if rules.asks_quota and star.quota is not None else None
        room = min((bound for bound in (quota, remaining) if bound is not None), default=count)
        count_text = f"{STARS[star.level]}有 {count} 个"
        quota_text = f"名额是 {quota} 个" + (f"（含上一级没有用完的 {passed_down} 个）" if passed_down else "")
        if quota is not None and count > quota:
            takers = [line for line in by_hand if _takes_place(line, star, rules)]
            yield QuotaWarning(f"{count_text}，{quota_text}。", takers)
        elif count < room and any(_waits_for_place(line, star, rules) for line in lines):
            room_text = quota_text if room == quota else f"总数上限以内可以评 {room} 个"
            leavers = [line for line in by_hand if _leaves_place(line, star, rules)]
            yield QuotaWarning(f"{count_text}，{room_text}，还有够条件的站点没有评上。", leavers)
        passed_down = max(0, quota - count) if quota is not None and rules.flows_down else 0
        remaining = None if remaining is None else max(0, remaining - count)


def _takes_place(line: ResultLine, star: Star, rules: RoundRules) -> bool:
    """Return whether the station has this star, or was raised to a place that would have passed down to it."""
    return line.star == star.level or (rules.flows_down and line.result.computed_star < star.level < line.star)


def _leaves_place(line: ResultLine, star: Star, rules: RoundRules) -> bool:
    """Return whether the station was put below this star although it could have it, or was raised from it."""
    highest = _highest_level(line.result, rules)
    return line.star < star.level <= highest or highest == star.level < line.star


def _waits_for_place(line: ResultLine, star: Star, rules: RoundRules) -> bool:
    """Return whether the station's score is enough for this star, but neither computation nor meeting awarded it."""
    result = line.result
    if result.published is None or result.is_vetoed:
        return False
    return max(line.star, result.computed_star) < star.level and reaches(result.published, star, rules)


def _highest_level(result: Result, rules: RoundRules) -> int:
    """Return the computed star, or the one for which the station ties."""
    if not result.is_undecided:
        return result.computed_star
    next_level = min(star.level for star in rules.stars if star.level > result.computed_star)
    return int(result.derivation.get("highest_star", next_level))  # older releases did not store it
