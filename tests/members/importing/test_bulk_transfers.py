"""Transfers by a roster are written in bulk, and have the effects of the pages 转接 and 编入."""

import pytest
from sqlalchemy import select

from tests.calendar.answers import activity
from tests.calendar.helpers import published
from tests.imports.books import book
from tests.imports.staged import read_now, taken_in
from tests.support.batches import rolled_back
from tests.support.cast import account, member, unit
from tests.support.days import soon
from xiqiao.accounts.models import Account, Grant
from xiqiao.audit.models import Entry
from xiqiao.calendar.models import Answer, Reply, SignUp
from xiqiao.calendar.replies import seats
from xiqiao.calendar.replies.actions import reply
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.batches.actions import confirm
from xiqiao.imports.batches.rereading import read_with_answers
from xiqiao.members.facts import FactKind
from xiqiao.members.importing.matches import MOVE, WHETHER_MOVED
from xiqiao.members.models import Fact, Member
from xiqiao.members.register.affiliations import assign_group, transfer_member
from xiqiao.members.register.fact_actions import add_fact, new_fact
from xiqiao.members.register.queries import WITH_BRANCH_AND_GROUP
from xiqiao.organisation.models import Unit, UnitKind


def rows_of(model, *conditions, without=()):
    columns = [column for column in model.__table__.c if column.name not in ("version", *without)]
    return sorted(map(repr, db.session.execute(select(*columns).where(*conditions))))


def register():
    """Return the members, their accounts, roles, replies and seats, and the valid facts without the marks of their entry."""
    of_entry = ("id", "entered_at", "entered_by_name", "replaces_id", "batch_id")
    facts = rows_of(Fact, Fact.superseded_at.is_(None), without=of_entry)
    return (
        *map(rows_of, (Member, Account, Grant, Reply)),
        facts,
        rows_of(SignUp, without=("promoted_at", "unseated_at")),
    )


def history():
    log = rows_of(Entry, Entry.act.startswith("member."), without=("seq", "at", "prev", "hash"))
    return log, rows_of(Fact, without=("id", "batch_id"))


@pytest.mark.both_engines
def test_roster_leaves_the_rows_rights_replies_and_log_of_single_transfers_and_its_undo_restores_them(context):
    activity("黄国权", "李丽华")
    asking = published(wants_reply=True)
    reply(asking, member("黄国权"), Answer.ATTEND, "", by=account("feng"), at=now(), is_on_behalf=True)
    office, at = account("lin"), now()
    group = db.session.scalars(select(Unit).filter_by(parent_id=unit("东一").id, kind=UnitKind.PARTY_GROUP)).first()
    leaving = [member("何炳坤"), member("黄国权")]
    arriving = db.session.scalars(select(Member).filter_by(branch_id=unit("东二").id, standing="full")).first()
    for kind, host in ((FactKind.AWAY, None), (FactKind.HOSTED, unit("东二"))):
        stay = new_fact(leaving[0], kind, soon(-3), unit=host, basis="活动证", by=office, at=at)
        add_fact(leaving[0], stay, by=office, at=at)
    moves = {mover.name: "东二" for mover in leaving} | {arriving.name: "东一"}
    lines = [f"{mover.name} {mover.sex.label} {mover.birth.iso} {moves[mover.name]}" for mover in (*leaving, arriving)]
    group_id, arriving_name = group.id, arriving.name
    content = book("姓名 性别 出生年月 所在支部 党小组|" + "|".join(lines) + f" {group.short_name}", "Sheet1")
    batch = taken_in(content, "名册.xlsx", "members")
    read_with_answers(batch, columns={}, other_answers={WHETHER_MOVED: MOVE}, at=at)
    batch = read_now(batch)
    before = register()

    signed = {"since": today(), "by": account("lin"), "at": at}
    for name, branch in moves.items():
        mover = db.session.scalars(WITH_BRANCH_AND_GROUP.where(Member.name == name)).one()
        transfer_member(mover, unit(branch), basis=f"导入党员（第 {batch.id} 批）", **signed)
    assign_group(db.session.get(Unit, group_id), [member(arriving_name)], **signed)
    seats.assign_seats(at)  # as a commit does
    singly = register(), history()
    db.session.rollback()

    db.session.info.clear()
    confirm(batch, by=account("lin"), at=at)
    db.session.commit()
    assert (register(), history()) == singly
    assert account("hebo").unit_id == unit("东二").id
    assert register()[-1] != before[-1], "the seat has gone to the next member"
    rolled_back(batch)
    assert register() == before
