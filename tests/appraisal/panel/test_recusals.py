"""回避: proposed from what is on record, declared, settled; and what it does to a sheet."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.appraisal.results.helpers import announced
from tests.appraisal.rounds.helpers import (
    JUDGES,
    appointed,
    entered,
    judge_account,
    judge_of,
    loaded,
    moved_to,
    office,
    opened,
    recused,
    refused,
    scoring,
    submitted,
)
from tests.members.people import enrol
from tests.support.cast import person, unit
from xiqiao.appraisal.dashboard_queries import undecided_recusals
from xiqiao.appraisal.models import Judge, Station, StationState
from xiqiao.appraisal.panel.actions import dismiss_judge
from xiqiao.appraisal.panel.models import Recusal, RecusalKind, RecusalState
from xiqiao.appraisal.panel.recusals import note_absence, propose_recusals
from xiqiao.appraisal.panel.relations import Relation, relation_to, relations_of
from xiqiao.appraisal.queries import absences_of, recusals_of
from xiqiao.appraisal.results.case_reader import case_of
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening
from xiqiao.appraisal.stations.actions import move_station
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import Member, Post, PostKind
from xiqiao.organisation.models import Unit
from xiqiao.outreach.actions import arrange

OWN = "/rounds/1/panel/own"
DECISION = "/rounds/1/panel/recusals/1"


@pytest.mark.parametrize(
    ("own", "concerned"),
    [("/1/3/4/", [1, 2]), ("/1/8/", [3]), ("/1/6/", [4]), ("/1/", []), ("/1/2/", []), ("/1/33/", [])],
)
def test_judge_connected_to_a_unit_is_connected_to_all_stations_of_its_village(own, concerned):
    """机关党支部 and 两新组织党支部 stand in no village: they are right below the town."""
    stations = {1: "/1/3/4/", 2: "/1/3/5/", 3: "/1/8/9/", 4: "/1/6/", 5: "/1/"}
    relations = [Relation(own, "组织关系", RecusalKind.OWN_VILLAGE)]
    assert [key for key, path in stations.items() if relation_to(Station(unit=Unit(path=path)), relations)] == concerned


def recusals():
    """Return judge, station and state of each recusal, the oldest first."""
    query = (
        select(Judge.name, Station.name, Recusal.state).select_from(Recusal).join(Recusal.judge).join(Recusal.station)
    )
    return list(map(tuple, db.session.execute(query.order_by(Recusal.id))))


class TestRecusals:
    def test_recusals_are_proposed_where_a_judge_is_a_member_holds_a_post_or_does_outreach(self, context):
        round_ = opened()
        entered(round_, "东一", "西一", "樵园社区")
        judge = judge_of(round_, "judge-c")
        hebo = person("hebo")
        judge.account.member_id = hebo.member_id
        hebo.member_id = None
        member = db.session.get_one(Member, judge.account.member_id)
        west = unit("西一")
        db.session.add(Post(unit_id=west.id, member_id=member.id, since=today(), kind=PostKind.COMMITTEE_MEMBER))
        hours = {"weekday": 1, "starts_minute": 900, "ends_minute": 1110}
        words = {"place_words": "村委会", "content": "", "contact": "", "contact_phone": ""}
        series = arrange(unit("樵园社区"), [member], **hours, **words, version=0, today=today(), **office())
        day = timedelta(days=1)
        for series.since, series.until, count in (
            (today() - day, today() - day, 2),
            (today() + day, today(), 2),  # ended before it began
            (today(), today(), 3),
        ):
            assert len(relations_of([judge], today())[judge.id]) == count, series.since
        series.until = None
        propose_recusals(loaded(1), **office())
        made = db.session.scalars(select(Recusal).order_by(Recusal.station_id)).all()
        assert [(each.kind, each.reason) for each in made] == [
            (RecusalKind.OWN_VILLAGE, "组织关系在东一"),
            (RecusalKind.POSTING, "任西一委员"),
            (RecusalKind.POSTING, "在樵园社区驻点直联"),
        ]
        assert {(each.is_pinned, each.by_name) for each in made} == {(True, "系统")}
        series.kinds.clear()
        assert len(relations_of([judge], today())[judge.id]) == 2, "other series are no tie"

    def test_namesake_on_a_team_is_no_reason_for_a_recusal(self, context):
        judge = judge_of(opened(), "judge-c")
        judge.account.member_id = enrol("陈志华", short="机关一支部").id
        hours = {"weekday": 1, "starts_minute": 900, "ends_minute": 1110}
        words = {"place_words": "村委会", "content": "", "contact": "", "contact_phone": ""}
        namesake = enrol("陈志华", birth="1950-03")
        arrange(unit("樵园社区"), [namesake], **hours, **words, version=0, today=today(), **office())
        assert [relation.reason for relation in relations_of([judge], today())[judge.id]] == ["组织关系在机关一支部"]

    def test_recusal_excludes_an_already_submitted_sheet(self, context):
        round_, (station,) = scoring("东一")
        submitted(round_, station, "judge-b")
        recused(round_, station, "judge-b", is_pinned=True)
        (case,) = case_of(round_).stations
        assert (case.sheets, case.aside) == ({}, {judge_of(round_, "judge-b").letter: "recused"})

    def test_recusals_are_created_automatically_as_judges_and_stations_are_added(self, context):
        round_ = opened()
        judge_of(round_, "judge-b").account.unit = unit("东一")
        judge_account("judge-f").unit = unit("西一")
        entered(round_, "东一", "西一")
        assert recusals() == [("评委b", "东一服务站", RecusalState.UPHELD)]
        person("judge-c").unit = unit("西一")
        moved_to(round_, Stage.SCORING)
        assert recusals()[1:] == [("评委c", "西一服务站", RecusalState.UPHELD)]
        judge = appointed(loaded(round_.id), "judge-f")
        assert (recusals()[2:], judge.letter) == ([("评委f", "西一服务站", RecusalState.UPHELD)], "F")


def test_proposed_recusal_needs_a_decision_only_if_the_sheet_can_count(context):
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


def test_recusal_is_proposed_but_not_applied_if_the_judge_has_submitted_a_sheet(context):
    round_, (station,) = scoring("东一")
    submitted(round_, station, "judge-b")
    person("judge-b").unit = unit("东一")
    propose_recusals(round_, **office())
    assert recusals() == [("评委b", "东一服务站", RecusalState.PROPOSED)]
    recused(round_, station, "judge-b", state=RecusalState.DISMISSED, is_pinned=True)
    propose_recusals(round_, **office())
    assert recusals() == [("评委b", "东一服务站", RecusalState.DISMISSED)]
    assert recused(round_, station, "judge-b", state=RecusalState.DISMISSED).is_pinned


class TestADeclaredRecusal:
    @pytest.fixture
    def judge(self, in_db, visitor):
        """Judge b, who has declared recusal 1 at 东一."""
        in_db(scoring)
        judge = visitor("judge-b")
        judge.fill_in(OWN, stations="1", kind="relative", reason="站长是表兄")
        return judge

    def test_scoring_cannot_be_closed_until_a_withdrawn_recusal_is_decided(self, judge, visitor, in_db):
        other = visitor("judge-c")
        assert ["近亲属：站长是表兄" in reader.open(OWN) for reader in (judge, other)] == [True, False]
        other.post(f"{OWN}/1/withdrawal", status=403)
        judge.fill_in(OWN, f"{OWN}/1/withdrawal")
        assert "本人撤回：站长是表兄" in judge.open(OWN)
        assert "还有 1 项回避没有认定。" in in_db(lambda: blockers(loaded(1)))

    def test_judge_cannot_declare_a_recusal_again_after_the_chair_dismissed_it(self, judge, lin):
        lin.open(OWN, status=404)
        judge.open(DECISION, status=403)
        page = lin.open("/rounds/1/panel")
        assert DECISION in page
        assert "5 名评委，回避 1，未到站 0，计 4 名" in page
        page = lin.open(DECISION)
        lin.submit(page, DECISION, state="dismissed", reason="查无此关系", status=303)
        assert "查无此关系" in lin.submit(page, DECISION, status=409), "a stale page overwrites no decision"
        assert "组长已经认定" in judge.fill_in(OWN, status=422, stations="1", kind="relative", reason="还是要回避")


class TestTheChair:
    def test_chair_cannot_dismiss_their_own_recusal(self, in_db, visitor, lin):
        with in_db:
            round_, (first, *_) = scoring()
            recused(round_, first, "judge-a", state=RecusalState.PROPOSED)
        chair = visitor("judge-a")
        assert "另一位负责人" in chair.fill_in(DECISION, status=422, state="dismissed")
        chair.fill_in(DECISION, state="upheld")
        lin.fill_in(DECISION, state="dismissed")

    def test_chair_cannot_reopen_their_own_sheet(self, context):
        """By then they have read the stars, perhaps the scores."""
        round_, (first, *_) = announced()
        own, other = (effective_sheet(first, judge) for judge in round_.judges[:2])
        with refused("另一位负责人"):
            reopen_sheet(own, "再想想", **office("judge-a"))
        again = reopen_sheet(own, "看错了一项", **office())
        with refused("另一位负责人"):
            withdraw_reopening(again, "还是原来的好", **office("judge-a"))
        reopen_sheet(other, "漏写原因", **office("judge-a"))
