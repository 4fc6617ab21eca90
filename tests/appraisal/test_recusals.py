"""回避: proposed from what is on record, declared, settled; and what it does to a sheet."""

from datetime import timedelta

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
from xiqiao.appraisal.desk_queries import undecided_recusals
from xiqiao.appraisal.models import Judge, Station, StationState
from xiqiao.appraisal.results.case_reader import case_of
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.judge_relations import Relation, relation_to, relations_of
from xiqiao.appraisal.rounds.models import Recusal, RecusalKind, RecusalState
from xiqiao.appraisal.rounds.panel import appoint_judge, dismiss_judge
from xiqiao.appraisal.rounds.queries import absences_of, recusals_of
from xiqiao.appraisal.rounds.recusals import note_absence, propose_recusals
from xiqiao.appraisal.rounds.seats import Seats, seats_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.stations import move_station
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import Member, Post, PostKind
from xiqiao.organisation.models import Unit
from xiqiao.outreach.actions import arrange


@pytest.mark.parametrize(
    ("own", "concerned"),
    [("/1/3/4/", [1, 2]), ("/1/8/", [3]), ("/1/6/", [4]), ("/1/", []), ("/1/2/", []), ("/1/33/", [])],
)
def test_a_relation_concerns_the_stations_of_its_village(own, concerned):
    """机关党支部 and 两新组织党支部 stand in no village: they are right below the town."""
    stations = {1: "/1/3/4/", 2: "/1/3/5/", 3: "/1/8/9/", 4: "/1/6/", 5: "/1/"}
    relations = [Relation(own, "组织关系", RecusalKind.OWN_VILLAGE)]
    assert [key for key, path in stations.items() if relation_to(Station(unit=Unit(path=path)), relations)] == concerned


def proposed(round_):
    return propose_recusals(round_, **office())


def recusals():
    """Judge, station and how it stands, in the order in which they were made."""
    query = (
        select(Judge.name, Station.name, Recusal.state).select_from(Recusal).join(Recusal.judge).join(Recusal.station)
    )
    return list(map(tuple, db.session.execute(query.order_by(Recusal.id))))


class TestRecusals:
    def test_follow_once_from_the_branch_a_post_and_a_team_of_the_judge(self, context):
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
        series = arrange(unit_named("樵园社区"), [member], **hours, **words, drawn_from=0, today=today(), **office())
        day = timedelta(days=1)
        for series.since, series.until, count in (
            (today() - day, today() - day, 2),
            (today() + day, today(), 2),  # ended before it began
            (today(), today(), 3),
        ):
            assert len(relations_of([judge], today())[judge.id]) == count, series.since
        series.until = None
        assert proposed(loaded(round_.id)) == 3
        recusals = db.session.scalars(select(Recusal).order_by(Recusal.station_id)).all()
        assert [(each.kind, each.reason) for each in recusals] == [
            (RecusalKind.OWN_VILLAGE, "组织关系在东一"),
            (RecusalKind.POSTING, "任西一委员"),
            (RecusalKind.POSTING, "在樵园社区驻点直联"),
        ]
        assert {(each.is_pinned, each.by_name) for each in recusals} == {(True, "系统")}
        series.kinds.clear()
        assert len(relations_of([judge], today())[judge.id]) == 2, "other series are no tie"

    def test_that_were_dismissed_are_not_proposed_again(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        judge_of(round_, "judge-b").account.unit_id = unit_named("东一").id
        (station,) = entered(round_, "东一")
        db.session.commit()
        station = loaded_station(station.id)
        round_ = loaded(round_.id)
        recused(round_, station, "judge-b", state=RecusalState.DISMISSED, is_pinned=True)
        assert proposed(round_) == 0
        assert recused(round_, station, "judge-b", state=RecusalState.DISMISSED).is_pinned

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
        account("judge-c").unit = unit_named("西一")
        moved_to(round_, Stage.SCORING)
        assert recusals()[1:] == [("评委c", "西一服务站", RecusalState.UPHELD)]
        judge = appoint_judge(loaded(round_.id), judge_account("judge-f"), background="", is_chair=False, **office())
        assert (recusals()[2:], judge.letter) == ([("评委f", "西一服务站", RecusalState.UPHELD)], "F")


def test_a_proposal_is_to_be_decided_only_where_a_sheet_can_count(context):
    round_, (first, second, third) = scoring()
    chair, handed_in, left, absent, absent_elsewhere = round_.judges
    submitted(round_, first, "judge-b")
    for station, login in (*((first, login) for login in JUDGES[1:]), (third, "judge-e")):
        recused(round_, station, login, state=RecusalState.PROPOSED)
    recused(round_, first, "judge-a", is_pinned=True)
    for judge, station in ((absent, first), (absent_elsewhere, second), (chair, third)):
        note_absence(judge, station, "大雨", **office())
    for judge in (handed_in, left):
        dismiss_judge(judge, "调离", **office())
    move_station(third, StationState.LEFT, opinion="关停", **office())
    assert [row.Judge for row in db.session.execute(undecided_recusals())] == [handed_in, absent_elsewhere]
    assert [each.judge for each in recusals_of(round_)] == [handed_in, left, absent, absent_elsewhere, chair]
    assert [row.Station for row in absences_of(round_)] == [first, second]
    round_.stage = Stage.STOPPED
    assert db.session.execute(undecided_recusals()).all() == []


def test_a_relation_of_a_judge_who_has_begun_a_sheet_waits_for_the_chair(context):
    round_, (station,) = scoring("东一")
    submitted(round_, station, "judge-b")
    account("judge-b").unit = unit_named("东一")
    proposed(round_)
    assert recusals() == [("评委b", "东一服务站", RecusalState.PROPOSED)]
