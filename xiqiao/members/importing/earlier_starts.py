"""Preview text for a roster that is older than a branch's first one, and so moves its members' first day back."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.text.lists import grouped_rows
from xiqiao.imports.importers import RowOutcome
from xiqiao.members.importing.people import parse_date
from xiqiao.members.models import Member
from xiqiao.members.register.first_members import first_members
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import unit_label

_CONSEQUENCES = (
    "这期间才转来的人，表里没有转入日期的，也会列进转来以前的会议名单，看得到那些记录，包括批评意见；"
    "这期间转出、去世的人，名单里没有。"
    "这些人请在补录会议以前，到党员页面逐个更正或登记。任职日期和已经定稿的记录不变。"
)


def earlier_start_sentences(outcomes: Sequence[RowOutcome]) -> list[str]:
    """Return preview sentences about the members whose first day in their branch moves back; [] if there are none.

    They count these members by old and new day, name those of the first roster who keep their day, and warn of the
    effect on past meetings.
    """
    moves = {outcome.target_id: outcome.plan["earlier"] for outcome in outcomes if "earlier" in outcome.plan}
    if not moves:
        return []
    counts = Counter((move["old"], "" if move["is_joining"] else move["new"]) for move in moves.values())
    sentences = [
        f"第一份名册里的 {count} 人，在支部的起始日期从{parse_date(old)}提前到{parse_date(new) or '入党那天'}。"
        for (old, new), count in counts.most_common()
    ]
    roster_day = date.fromisoformat(next(iter(moves.values()))["day"])
    members = first_members()
    branch_ids = {members[outcome.target_id].branch_id for outcome in outcomes if outcome.target_id in members}
    names = dict(db.session.execute(select(Member.id, Member.name)).all())
    unmoved = grouped_rows(
        ((member.branch_id, member.since), names[member_id])
        for member_id, member in members.items()
        if member.branch_id in branch_ids and member.since > roster_day and member_id not in moves
    )
    for (branch_id, since), people in sorted(unmoved.items()):
        branch = db.session.get_one(Unit, branch_id)
        sentences.append(f"{unit_label(branch)}的{'、'.join(people)}没有提前，仍从{day(since)}起。")
    return [*sentences, _CONSEQUENCES]
