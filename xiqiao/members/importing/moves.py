"""Transfers (转接) that a later roster shows, and that the user has agreed to."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import select

from xiqiao.audit.record import logged_together
from xiqiao.core.clock import local_day
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.imports.importers import Confirmed
from xiqiao.members.facts import FactKind, contradictions, valid_facts, why_worse
from xiqiao.members.models import Fact, Member
from xiqiao.members.register.affiliations import (
    ENDED_BY_TRANSFER,
    GROUP_BASIS,
    ended_by_transfer,
    log_transfer,
    transfer_reason,
)
from xiqiao.members.register.fact_actions import log_new_fact, refuse_fact, remainder_of
from xiqiao.organisation.models import Unit


def planned_stay(plan: Mapping[str, Any], branch_id: int) -> Fact:
    """Return the unsaved 组织关系 that a plan begins."""
    return Fact(
        kind=FactKind.AFFILIATION,
        since=date.fromisoformat(plan["since"]),
        unit_id=branch_id,
        is_admission=plan.get("is_admission"),
        arrived_on=date.fromisoformat(plan["arrived"]) if "arrived" in plan else None,
    )


def why_not_move(facts: Sequence[Fact], since: date) -> str:
    """Return why a member cannot be transferred on `since`: a fact that it would end begins then or later; else ""."""
    for fact in valid_facts(facts, *ENDED_BY_TRANSFER):
        if fact.since >= since:
            return f"系统里的“{fact.kind.label}”{day(fact.since)}才开始，名册日期在它之后才能转接。"
    return ""


class RosterMove:
    """Transfer of a detached member, checked and prepared in memory by the rules of the pages 转接 and 编入.

    The branch and the 党小组 may have temporary ids. Raises RuleBroken if the transfer is refused.
    """

    def __init__(self, member: Member, facts: list[Fact], plan: Mapping[str, Any], confirmed: Confirmed) -> None:
        self.member = member
        self.old_branch_id = member.branch_id
        since = date.fromisoformat(plan["since"])
        self.stay = planned_stay(plan, plan["moves_to"])
        self.stay.basis = confirmed.basis
        self.group_stays = []
        if group_id := plan["new"].get("group"):
            self.group_stays = [Fact(kind=FactKind.GROUP, since=since, unit_id=group_id, basis=GROUP_BASIS)]
        self.new_facts = [self.stay, *self.group_stays]
        try:
            self.ended_facts = []
            for fact in ended_by_transfer(member, facts, self.stay.unit_id, since):
                if fact.id is None:  # the row has corrected its start too
                    fact.until = eve(since)
                else:
                    self.ended_facts.append(fact)
            for fact in self.ended_facts:
                for copy in remainder_of(fact, eve(since), by=confirmed.by, at=confirmed.at):
                    copy.replaces_id = fact.id
                    self.new_facts.append(copy)
            facts_after = [*(fact for fact in facts if fact not in self.ended_facts), *self.new_facts]
            refuse(why_worse(contradictions(facts, member.birth), contradictions(facts_after, member.birth)))
        except RuleBroken as error:
            raise RuleBroken(f"{member.name}：{error.sentence}没有导入任何内容。") from error


def finish_moves(moves: Sequence[RosterMove], stored_ids: Mapping[int, int], confirmed: Confirmed) -> dict[int, str]:
    """Check the units of the transfers, which exist by now, and log them. Return why each ended fact ends, by id."""
    units: dict[int | None, Unit] = {unit.id: unit for unit in db.session.scalars(select(Unit))} if moves else {}
    stays = [stay for move in moves for stay in (move.stay, *move.group_stays)]
    for stay in stays:
        stay.unit_id = stored_ids.get(stay.unit_id or 0, stay.unit_id)
    for stay in {(stay.unit_id, stay.since): stay for stay in stays}.values():
        refuse_fact(stay, local_day(confirmed.at))
    reasons: dict[int, str] = {}
    with logged_together():
        for move in moves:
            old, new = units.get(move.old_branch_id), units[move.stay.unit_id]
            log_transfer(move.member, old, new, since=move.stay.since, basis=confirmed.basis, by=confirmed.by)
            for stay in move.group_stays:
                log_new_fact(move.member, stay, units[stay.unit_id], by=confirmed.by)
            reasons |= {fact.id: transfer_reason(new.name) for fact in move.ended_facts}
    return reasons
