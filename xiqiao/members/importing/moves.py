"""Transfers (转接) that a later roster shows, and that the user has agreed to."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.importers import Confirmed
from xiqiao.members.facts import valid_facts
from xiqiao.members.models import Fact, Member
from xiqiao.members.register.affiliations import ENDED_BY_TRANSFER, assign_group, transfer_member
from xiqiao.members.register.fact_queries import facts_of
from xiqiao.organisation.models import Unit


def why_not_move(facts: Sequence[Fact], since: date) -> str:
    """Return why a member cannot be transferred on `since`: a fact that it would end begins then or later; else ""."""
    for fact in valid_facts(facts, *ENDED_BY_TRANSFER):
        if fact.since >= since:
            return f"系统里的“{fact.kind.label}”{day(fact.since)}才开始，名册日期在它之后才能转接。"
    return ""


def move_member(
    trace: dict[str, Any], *, branch_id: int, group_id: int | None, since: date, confirmed: Confirmed
) -> None:
    """Transfer the member `trace["id"]` to a branch, and a 党小组 if given, as the page 转接 does.

    The data that `restore_facts` needs to undo it is added to `trace`. Raises RuleBroken if the transfer is refused.
    """
    member = db.session.scalars(select(Member).filter_by(id=trace["id"]).options(joinedload(Member.branch))).one()
    old_facts = valid_facts(facts_of(member.id))
    old_ids = {fact.id for fact in facts_of(member.id)}
    if not member.is_present:
        trace["returned"] = True
    try:
        branch = db.session.get_one(Unit, branch_id)
        transfer_member(member, branch, since=since, basis=confirmed.basis, by=confirmed.by, at=confirmed.at)
        if group_id:
            assign_group(db.session.get_one(Unit, group_id), [member], since=since, by=confirmed.by, at=confirmed.at)
    except RuleBroken as error:
        raise RuleBroken(f"{member.name}：{error.sentence}没有导入任何内容。") from error
    for fact in facts_of(member.id):
        if fact.id not in old_ids:
            fact.batch_id = confirmed.batch_id
    trace["superseded"] += [fact.id for fact in old_facts if fact.superseded_at is not None]
    trace["written"] = trace["version"]  # one more than before the import, as `roll_backs` expects
    trace["version"] = member.version
    trace["moved"] = True
