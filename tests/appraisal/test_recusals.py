"""回避: proposed from what is on record, declared, settled; and what it does to a sheet."""

from types import SimpleNamespace

import pytest
from sqlalchemy import select

from tests.appraisal.rounds import (
    JUDGES,
    account,
    entered,
    judge_account,
    judge_of,
    loaded,
    loaded_station,
    moved_to,
    office,
    planned,
    recused,
    scoring,
    submitted,
)
from tests.calendar.conftest import unit_named
from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.results.computation import case_of
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.judge_relations import Relation, relation_to
from xiqiao.appraisal.rounds.models import Recusal, RecusalKind, RecusalState
from xiqiao.appraisal.rounds.panel import appoint_judge
from xiqiao.appraisal.rounds.recusals import propose_recusals
from xiqiao.appraisal.rounds.seats import Seats, seats_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import Member, Post, PostKind
from xiqiao.outreach.actions import arrange


@pytest.mark.parametrize(
    ("own", "concerned"),
    [("/1/3/4/", [1, 2]), ("/1/8/", [3]), ("/1/6/", [4]), ("/1/", []), ("/1/2/", []), ("/1/33/", [])],
)
def test_a_relation_concerns_the_stations_of_its_village(own, concerned):
    """机关党支部 and 两新组织党支部 stand in no village: they are right below the town."""
    stations = {1: "/1/3/4/", 2: "/1/3/5/", 3: "/1/8/9/", 4: "/1/6/"}
    relations = [Relation(own, "组织关系", RecusalKind.OWN_VILLAGE)]
    found = [
        key
        for key, path in stations.items()
        if relation_to(SimpleNamespace(unit=SimpleNamespace(path=path)), relations)
    ]
    assert found == concerned


def proposed(round_):
    return propose_recusals(round_, **office())


def recusals():
    """Judge, station and how it stands, in the order in which they were made."""
    query = (
        select(Judge.name, Station.name, Recusal.state).select_from(Recusal).join(Recusal.judge).join(Recusal.station)
    )
    return list(map(tuple, db.session.execute(query.order_by(Recusal.id))))


class TestRecusals:
    def test_are_proposed_from_the_register_and_not_twice(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        entered(round_, "东一", "东二", "西一")
        hebo = db.session.scalars(select(Account).where(Account.login == "hebo")).one()
        judge_of(round_, "judge-b").account.unit_id = unit_named("东一").id
        judge_of(round_, "judge-c").account.member_id = hebo.member_id
        hebo.member_id = None
        db.session.flush()
        assert proposed(loaded(round_.id)) == 4
        recusals = db.session.scalars(select(Recusal)).all()
        assert {each.state for each in recusals} == {RecusalState.UPHELD}
        assert {each.reason for each in recusals} >= {"所在单位是东一", "组织关系在东一"}
        assert proposed(loaded(round_.id)) == 0

    def test_are_proposed_as_a_posting_where_the_judge_holds_a_post_or_is_on_the_team(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        entered(round_, "东一", "西一", "樵园社区")
        judge = judge_of(round_, "judge-c")
        hebo = account("hebo")
        judge.account.member_id = hebo.member_id
        hebo.member_id = None
        member = db.session.get_one(Member, judge.account.member_id)
        west = unit_named("西一")
        db.session.add(Post(unit_id=west.id, member_id=member.id, since=today(), kind=PostKind.COMMITTEE_MEMBER))
        hours = {"weekday": 1, "starts_minute": 900, "ends_minute": 1110}
        words = {"place_words": "村委会", "content": "", "contact": "", "contact_phone": ""}
        arrange(unit_named("樵园社区"), [member], **hours, **words, today=today(), **office())
        db.session.flush()
        assert proposed(loaded(round_.id)) == 3
        recusals = db.session.scalars(select(Recusal).order_by(Recusal.station_id)).all()
        assert [(each.kind, each.reason) for each in recusals] == [
            (RecusalKind.OWN_VILLAGE, "组织关系在东一"),
            (RecusalKind.POSTING, "任西一委员"),
            (RecusalKind.POSTING, "在樵园社区驻点直联"),
        ]

    def test_that_were_dismissed_are_not_proposed_again(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        judge_of(round_, "judge-b").account.unit_id = unit_named("东一").id
        (station,) = entered(round_, "东一")
        db.session.commit()
        station = loaded_station(station.id)
        round_ = loaded(round_.id)
        recused(round_, station, "judge-b", state=RecusalState.DISMISSED, is_pinned=True)
        assert proposed(round_) == 0

    def test_make_a_sheet_that_was_handed_in_before_count_no_more(self, context):
        round_, (station,) = scoring("东一")
        for login in JUDGES:
            submitted(round_, station, login)
        recused(round_, station, "judge-b", is_pinned=True)
        db.session.flush()
        (case,) = case_of(round_).stations
        letter = judge_of(round_, "judge-b").letter
        assert letter not in case.sheets
        assert case.aside == {letter: "recused"}
        assert seats_of(round_, [station])[station.id] == Seats(5, 1, 0)

    def test_are_proposed_by_themselves_as_soon_as_judge_and_station_are_there(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        judge_of(round_, "judge-b").account.unit = unit_named("东一")
        judge_account("judge-f").unit = unit_named("西一")
        entered(round_, "东一", "西一")
        assert recusals() == [("评委b", "东一服务站", RecusalState.UPHELD)]
        moved_to(round_, Stage.SCREENING)
        assert blockers(loaded(round_.id)) == []
        moved_to(round_, Stage.SCORING)
        appoint_judge(
            loaded(round_.id), judge_account("judge-f"), background="", is_chair=False, reason="补位", **office()
        )
        assert recusals() == [
            ("评委b", "东一服务站", RecusalState.UPHELD),
            ("评委f", "西一服务站", RecusalState.UPHELD),
        ]


def test_a_relation_of_a_judge_who_has_begun_a_sheet_waits_for_the_chair(context):
    round_, (station,) = scoring("东一")
    submitted(round_, station, "judge-b")
    account("judge-b").unit = unit_named("东一")
    proposed(round_)
    assert recusals() == [("评委b", "东一服务站", RecusalState.PROPOSED)]
