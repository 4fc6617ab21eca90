"""Queries of the dated facts of members, and of their 预备期."""

from collections.abc import Collection, Mapping
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.core.lists import grouped_rows
from xiqiao.imports.importers import split_keys
from xiqiao.members.facts import ON_ROLL, FactKind, valid_facts
from xiqiao.members.models import Fact, Member, Standing
from xiqiao.members.party_age import joining_warnings, party_age_start, probation_ends
from xiqiao.members.settings import NEWLY_CONFIRMED
from xiqiao.organisation.models import UnitState


def facts_of(member_id: int) -> list[Fact]:
    """Return all facts of a member, superseded ones too, the earliest first."""
    facts = select(Fact).where(Fact.member_id == member_id).options(joinedload(Fact.unit))
    return list(db.session.scalars(facts.order_by(Fact.since, Fact.id)))


def facts_by_member(member_ids: Collection[int]) -> dict[int, list[Fact]]:
    """Return the facts of several members by member id, superseded ones too, the earliest first."""
    facts: dict[int, list[Fact]] = {member_id: [] for member_id in member_ids}
    for id_chunk in split_keys([*facts]):
        statement = select(Fact).where(Fact.member_id.in_(id_chunk)).order_by(Fact.since, Fact.id)
        for fact in db.session.scalars(statement):
            facts[fact.member_id].append(fact)
    return facts


def standing_text(member: Member) -> str:
    """Return the label of the standing, or 登记有误 if the member's registration was withdrawn."""
    return member.standing.label if valid_facts(facts_of(member.id), *ON_ROLL) else "登记有误"


def kinds_done(member: Member) -> list[FactKind]:
    """Return the kinds of facts that cannot be added any more, because the member has joined or is a full member."""
    kinds = [FactKind.JOINED] if member.joined else []
    return [*kinds, FactKind.CONFIRMED, FactKind.PROBATION_EXTENDED] if member.party_age_from else kinds


def date_warnings(member: Member) -> list[str]:
    """Return warnings about the dates of 入党 and 转正 of a present member."""
    warnings = joining_warnings(member.joined, member.confirmed) if member.is_present else []
    if member.standing is Standing.PROBATIONARY and member.joined is None:
        warnings.append("没有登记入党和转正日期，按预备党员算，没有表决权。请按党员档案补登。")
    return warnings


def end_of_probation(member: Member, facts: list[Fact] | None = None) -> date | None:
    """Return the end of the 预备期, with its extension; None if it is unknown. Passing `facts` saves a query."""
    extensions = valid_facts(facts_of(member.id) if facts is None else facts, FactKind.PROBATION_EXTENDED)
    last_days = (fact.until for fact in extensions if fact.until)
    return probation_ends(member.joined, max(last_days, default=None))


def is_recently_confirmed(confirmed_on: date, today: date) -> bool:
    """Return whether a 转正 with this date is recent enough to have been approved today."""
    return confirmed_on > today - NEWLY_CONFIRMED


def usual_confirmation(member: Member, today: date) -> date | None:
    """Return the default date of a 转正: the end of 预备期 if it passed recently, else None."""
    probation_end = end_of_probation(member)
    if probation_end is None or probation_end > today or not is_recently_confirmed(probation_end, today):
        return None
    return probation_end


def needs_confirmation_date(*, joined: PartialDate | None, confirmed: PartialDate | None, today: date) -> bool:
    """Return whether a 转正 is missing. If 预备期 still runs or ended recently, the member may well have none."""
    probation_end = probation_ends(joined, extended_until=None)
    is_recent = probation_end is not None and is_recently_confirmed(probation_end, today)
    return not is_recent and party_age_start(joined, confirmed) is None


def parents_of(facts: Collection[Fact]) -> Mapping[int, Collection[int]]:
    """Return all former and present branches of each 党小组 among the facts."""
    group_ids = {fact.unit_id for fact in facts if fact.kind is FactKind.GROUP and fact.unit_id is not None}
    states = select(UnitState.unit_id, UnitState.parent_id).where(UnitState.unit_id.in_(group_ids))
    return grouped_rows(db.session.execute(states)) if group_ids else {}
