"""Facts that a 转接 or 编组 has ended. They follow when it is corrected or withdrawn.

No column links them to the move. They are the facts that were superseded at the moment when it was entered.
"""

from collections.abc import Collection, Iterator
from datetime import date, datetime
from itertools import pairwise, takewhile

from xiqiao.core.authority import Person
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.facts import FactKind, valid_facts
from xiqiao.members.models import Fact
from xiqiao.members.register.affiliations import ENDED_BY_TRANSFER
from xiqiao.members.register.fact_actions import ENDED_WITH_AFFILIATION, copy_of, end_at, fact_text, supersede, unit_of
from xiqiao.members.register.fact_queries import facts_of, moves_of


def end_earlier(stay: Fact, last_day: date, *, reason: str, by: Person, at: datetime) -> None:
    """End the facts that the transfer from this 组织关系 would have ended, had `last_day` been entered at first.

    Raises RuleBroken if one of them would have prevented that transfer.
    """
    transferred_at = min(_moments_of_move(stay, at_end=True))
    next_branch_ids = [new.unit_id for old, new in moves_of(stay) if old is stay]
    for fact in valid_facts(facts_of(stay.member_id), *ENDED_WITH_AFFILIATION):
        ends_between = fact.until and stay.until and last_day < fact.until <= stay.until
        if fact is stay or not ends_between:
            continue
        is_guest_elsewhere = fact.kind is FactKind.HOSTED and fact.unit_id not in next_branch_ids
        is_later_entry = all(version.entered_at > transferred_at for version in _versions(fact))
        if is_guest_elsewhere or is_later_entry:
            continue
        if fact.kind in ENDED_BY_TRANSFER and fact.since > last_day:
            too_early = f"{fact_text(fact)}{day(fact.since)}才开始，转接的日期要在它之后。"
            raise RuleBroken(f"{too_early}那一条登记错了的，请先在“经历”里更正或撤回。")
        end_at(fact, last_day, reason, by=by, at=at)


def reopen_ended(fact: Fact, correction: Fact | None, *, reason: str, by: Person, at: datetime) -> None:
    """Reopen the facts that a withdrawn fact had ended, or extend those that ended with a corrected one to its new end.

    Facts that were given an end of their own are skipped, and so are stays at a dissolved unit. Raises RuleBroken if
    the 组织关系 would return to a dissolved unit.
    """
    last_day = fact.until if correction and fact.until else eve(fact.since)
    moments = _moments_of_move(fact, at_end=correction is not None)
    for original, latest in _superseded_with(fact, moments):
        if correction and latest.until and latest.until < fact.since:  # it ended with an earlier stay
            continue
        until = min(filter(None, (original.until, (correction or fact).until)), default=None)
        if _outlasts_unit(original, until):
            continue
        reopened = [] if until and until < latest.since else [copy_of(latest, until=until, by=by, at=at)]
        if latest.superseded_at is None:
            is_uncorrected = latest.replaces_id == original.id and original.superseded_at == min(moments)
            if latest.until == last_day or is_uncorrected:
                supersede(latest, reason, *reopened, at=at)
        elif reopened and (latest is original or latest.since > last_day):  # it was withdrawn, not shortened
            reopened[0].replaces_id = latest.id
            db.session.add_all(reopened)


def redate_guest_stays(stay: Fact, since: date, *, reason: str, by: Person, at: datetime) -> None:
    """Let the stays as 流动党员 that ended when this 组织关系 came into the town follow its new first day."""
    if any(new is stay for _, new in moves_of(stay)):  # they follow the end of the former 组织关系
        return
    for original, latest in list(_superseded_with(stay, _moments_of_move(stay, at_end=False))):
        old_end, new_end = (min(original.until or date.max, eve(first_day)) for first_day in (stay.since, since))
        if latest.kind is not FactKind.HOSTED or old_end == new_end or _outlasts_unit(latest, new_end):
            continue
        if latest.superseded_at is None:
            if latest.until == old_end:
                end_at(latest, new_end, reason, by=by, at=at)
        elif old_end < latest.since <= new_end:  # it was withdrawn, since no day of it was left
            copy = copy_of(latest, until=new_end, by=by, at=at)
            copy.replaces_id = latest.id
            db.session.add(copy)


def _outlasts_unit(fact: Fact, until: date | None) -> bool:
    """Return whether the fact's unit is dissolved before `until`. For a 组织关系, raise RuleBroken instead."""
    unit = unit_of(fact)
    if unit is None or unit.ended_on is None or (until and until <= unit.ended_on):
        return False
    if fact.kind is FactKind.AFFILIATION:
        unit_ended = f"{unit.short_name}已于{day(unit.ended_on)}撤销或并入其他组织"
        raise RuleBroken(f"{unit_ended}，组织关系不能退回那里。请办理转接，转到现在的支部。")
    return True


def _versions(fact: Fact) -> Iterator[Fact]:
    """Yield a fact and the versions that it replaced, the latest first."""
    yield fact
    while fact.replaces_id:
        fact = db.session.get_one(Fact, fact.replaces_id)
        yield fact


def _moments_of_move(stay: Fact, *, at_end: bool) -> list[datetime]:
    """Return when the beginning or end of a stay was first entered, and when it was corrected to an earlier day."""
    versions = list(takewhile(lambda version: version.until or not at_end, _versions(stay)))
    moments = [versions[-1].entered_at]
    for new, old in pairwise(versions):
        ends_earlier = new.until and old.until and new.until < old.until
        begins_earlier = new.since < old.since
        is_earlier = ends_earlier if at_end else begins_earlier
        if is_earlier:
            moments.append(new.entered_at)
    return moments


def _superseded_with(stay: Fact, moments: Collection[datetime]) -> Iterator[tuple[Fact, Fact]]:
    """Yield each other fact that was superseded at these moments: its version before them, and its latest one."""
    kinds = ENDED_WITH_AFFILIATION if stay.kind is FactKind.AFFILIATION else (stay.kind,)
    facts = [fact for fact in facts_of(stay.member_id) if fact.kind in kinds]
    replaced_ids = {fact.replaces_id for fact in facts}
    for latest in facts:
        if latest.id in replaced_ids or latest is stay:
            continue
        if originals := [version for version in _versions(latest) if version.superseded_at in moments]:
            yield originals[-1], latest
