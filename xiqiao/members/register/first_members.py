"""First members of a branch: those of its first roster, who begin with its day (docs/reference.md#rosters)."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from itertools import pairwise
from typing import Any, NamedTuple

from sqlalchemy import Row, select

from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PRESENT, Fact, Member
from xiqiao.organisation.models import Unit, UnitKind
from xiqiao.organisation.queries import unit_ids_below

_FactRow = Row[*tuple[Any, ...]]


class FirstMember(NamedTuple):
    branch_id: int
    since: date
    #: Whether an earlier roster may move `since`: the member is still there, and nobody has corrected the day by hand.
    is_movable: bool
    arrived_on: date | None


class _Stay(NamedTuple):
    """组织关系 as it is now, and as it was first entered."""

    fact: _FactRow
    original: _FactRow
    is_transfer: bool
    has_typed_start: bool


def first_members(branch_ids: Collection[int] | None = None) -> dict[int, FirstMember]:
    """Return the first members of these branches, or of all, by member id."""
    stays_by_branch = grouped_rows((stay.fact.unit_id, stay) for stay in _stays(branch_ids))
    return {
        stay.fact.member_id: FirstMember(
            branch_id,
            stay.fact.since,
            is_movable=not (stay.fact.until or stay.has_typed_start),
            arrived_on=stay.fact.arrived_on,
        )
        for branch_id, stays in stays_by_branch.items()
        if branch_ids is None or branch_id in branch_ids
        for stay in _of_first_roster(stays)
    }


def _stays(branch_ids: Collection[int] | None) -> Iterator[_Stay]:
    """Yield the stays of everybody who ever was at one of these branches, the earliest first."""
    columns: list[Any] = [
        Fact.id, Fact.member_id, Fact.unit_id, Fact.since, Fact.until, Fact.batch_id, Fact.replaces_id,
        Fact.superseded_at, Fact.arrived_on,
    ]  # fmt: skip
    query = select(*columns).where(Fact.kind == FactKind.AFFILIATION).order_by(Fact.since, Fact.id)
    if branch_ids is not None:
        query = query.where(Fact.member_id.in_(select(Fact.member_id).where(Fact.unit_id.in_(branch_ids))))
    facts = {fact.id: fact for fact in db.session.execute(query)}
    seen_ids = set[int]()
    for fact in facts.values():
        if fact.superseded_at is None:
            versions = _versions(fact, facts)
            setter = next((new for new, old in pairwise(versions) if new.since != old.since), versions[-1])
            yield _Stay(fact, versions[-1], fact.member_id in seen_ids, has_typed_start=setter.batch_id is None)
            seen_ids.add(fact.member_id)


def _versions(fact: _FactRow, facts: Mapping[int, _FactRow]) -> list[_FactRow]:
    """Return the fact and those that it has replaced, the newest first."""
    versions = [fact]
    while replaced := facts.get(versions[-1].replaces_id):
        versions.append(replaced)
    return versions


def _of_first_roster(stays: Sequence[_Stay]) -> list[_Stay]:
    """Return those of a branch's stays that its first roster began, or that another began no later.

    A roster is not the first if most of the people whom the branch then had were entered by hand or transferred.
    """
    imported = [stay for stay in stays if stay.original.batch_id and not stay.is_transfer]
    if not imported:
        return []
    first = min(imported, key=lambda stay: stay.original.id).original
    listed = [stay for stay in imported if stay.original.batch_id == first.batch_id]
    present_count = sum(stay.original.id < first.id or stay.original.batch_id == first.batch_id for stay in stays)
    if 2 * len(listed) <= present_count:
        return []
    first_day = min(stay.original.since for stay in listed)
    return [stay for stay in imported if stay.original.batch_id == first.batch_id or stay.original.since <= first_day]


def late_roster_start(unit: Unit, on: date, member_ids: Collection[int] | None) -> date | None:
    """Return the start of the unit's first members, if a roster of the day `on` would put some of them on its roll.

    With `member_ids`, only these members count.
    """
    is_group = unit.kind is UnitKind.PARTY_GROUP
    members = first_members([unit.parent_id or 0] if is_group else unit_ids_below(unit, on))
    branch_ids = {member.branch_id for member in members.values()}
    query = select(Member.id, Member.joined, Unit.founded_on).join(Member.branch)
    query = query.where(Member.branch_id.in_(branch_ids), Member.standing.in_(PRESENT))
    if is_group:
        starts = {member.since for member in members.values()}
        query = query.where(
            Member.id.in_(select(Fact.member_id).where(Fact.unit_id == unit.id, Fact.since.in_(starts)))
        )
    if member_ids is not None:
        query = query.where(Member.id.in_(member_ids))
    late_starts = [
        member.since
        for member_id, joined, founded_on in db.session.execute(query)
        if (member := members.get(member_id)) and member.is_movable
        if max(joined.first if joined else date.min, founded_on or date.min, member.arrived_on or date.min)
        <= on
        < member.since
    ]
    return min(late_starts, default=None)
