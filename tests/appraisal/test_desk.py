"""The desk leads each person to what 星级评定 waits for from them, and tells nobody of what waits for others."""

import re
from datetime import timedelta

import pytest

from tests.appraisal.applications import applying
from tests.appraisal.results import announced, closed, concluded
from tests.appraisal.rounds import (
    account,
    entered,
    judge_of,
    loaded,
    loaded_station,
    moved_to,
    office,
    place_of,
    planned,
    recused,
    scoring,
    submitted,
)
from tests.appraisal.test_site_visits import day_planned
from tests.appraisal.test_star_management import DECIDED, change, settled
from xiqiao.appraisal import desk
from xiqiao.appraisal.desk_queries import rounds_with_news
from xiqiao.appraisal.models import ChangeKind, StationState
from xiqiao.appraisal.results.published import last_objection_day
from xiqiao.appraisal.rounds.models import RecusalState
from xiqiao.appraisal.rounds.panel import dismiss_judge
from xiqiao.appraisal.rounds.recusals import note_absence
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.appraisal.station_queries import places_to_enter
from xiqiao.appraisal.stations import enter_station, move_station
from xiqiao.calendar.date_format import short_day
from xiqiao.core.clock import today
from xiqiao.core.db import db

#: Those marked so send, taken together, each statement by which the desk reads of rounds.
both_engines = pytest.mark.both_engines

NOTHING = "都办好了"


def links(page):
    return {link.get("href") for link in page.document.all("a")}


class TestAJudge:
    def test_is_led_to_the_sheets_that_are_owed_and_told_why_one_came_back(self, in_db, visitor):
        with in_db:
            round_, (first, second, _) = scoring()
            reopen_sheet(submitted(round_, first, "judge-b"), "第3项看错了", **office())
            submitted(round_, second, "judge-b")
        page = visitor("judge-b").open("/")
        assert "评分表被退回：东一服务站" in page
        assert "林素芬：第3项看错了" in page
        assert "请提交评分表：" in page
        assert {"/sheets/day#s1", "/sheets/day"} <= links(page)

    def test_owes_nothing_where_they_stand_aside_or_were_not_and_once_they_left(self, in_db, visitor):
        with in_db:
            round_, (first, second, third) = scoring()
            for login in ("judge-b", "judge-c"):
                recused(round_, first, login)
                note_absence(judge_of(round_, login), second, "病假", **office())
            submitted(round_, third, "judge-b")
            dismiss_judge(judge_of(round_, "judge-c"), "调离", **office())
        assert NOTHING in visitor("judge-b").open("/")
        assert NOTHING in visitor("judge-c").open("/")
        assert "9 张评分表没有交" in visitor("lin").open("/")

    def test_is_told_of_the_next_visit(self, in_db, visitor):
        visit = today() + timedelta(days=20)
        in_db(lambda: day_planned(*scoring(), visit, invitees=[]))
        assert re.search(f"{short_day(visit)}实地评分.*镇政府门口集合", visitor("judge-b").open("/").words)

    def test_who_may_settle_a_recusal_is_led_to_it(self, in_db, visitor):
        with in_db:
            round_, (first, *_) = scoring()
            recused(round_, first, "judge-b", state=RecusalState.PROPOSED)
        for login in ("judge-a", "lin"):
            page = visitor(login).open("/")
            assert "1 项回避等您认定" in page
            assert "/rounds/1/panel" in links(page)
        in_db(lambda: setattr(judge_of(loaded(1), "judge-b"), "is_chair", True))  # not for their own
        for login in ("judge-b", "zhou"):
            assert "回避" not in visitor(login).open("/")


class TestAnApplication:
    @pytest.fixture
    def applied(self, in_db):
        """东二's waits for its village, 东一's was sent back to it, 西一's has passed its own village."""

        def make():
            round_ = moved_to(planned(), Stage.APPLYING)
            returned, _ = entered(round_, "东一", "东二", state=StationState.APPLIED)
            entered(round_, "西一", state=StationState.REVIEWED)
            move_station(returned, StationState.RETURNED, opinion="缺面积", **office())
            return round_.id

        return in_db(make)

    @both_engines
    def test_waits_for_the_village_that_reviews_it(self, applied, visitor):
        for login in ("liang", "wen"):
            page = visitor(login).open("/")
            assert "的申报</b> <small>" in page
            assert f"/rounds/{applied}" in links(page)
            assert "退回补正" not in page
        for login in ("feng", "jie"):
            assert "等您审核" not in visitor(login).open("/")

    def test_that_came_back_waits_for_its_unit_with_the_reason(self, applied, in_db, visitor):
        page = visitor("feng").open("/")
        assert "申报退回补正：东一服务站" in page
        assert "缺面积" in page
        in_db(lambda: setattr(loaded(applied), "stage", Stage.STOPPED))
        assert "退回补正" not in visitor("feng").open("/")
        assert "填写自评" not in visitor("feng").open("/stations/1")

    def test_that_a_village_passed_waits_for_the_office(self, applied, visitor):
        page = visitor("zhou").open("/")
        assert "1 个站点的申报等镇初审" in page
        assert f"/rounds/{applied}" in links(page)


class TestTheUnitOfAStation:
    """东一 (feng), and its village (wen); 西一 lies elsewhere (jie)."""

    def test_learns_of_a_round_that_takes_applications_until_it_has_handed_one_in(self, in_db, visitor):
        def make():
            """One of the two places of 东一 takes part already."""
            round_ = moved_to(planned(), Stage.APPLYING)
            known = next(each for each in places_to_enter(round_) if each.unit.short_name == "东一")
            enter_station(round_, known, **office())
            place_of("东一")
            return round_.id

        round_ = in_db(make)
        page = visitor("feng").open("/")
        assert "东一服务站可以申报</b>" in page
        assert f"/rounds/{round_}/stations/new" in links(page)
        assert "申报还没有提交：东一经济社党群服务站" in page
        assert "东一服务站" in visitor("wen").open("/")
        in_db(lambda: entered(loaded(round_), "东一", state=StationState.APPLIED))
        assert "可以申报" not in visitor("feng").open("/")
        in_db(lambda: moved_to(planned(title="下一轮"), Stage.APPLYING))
        assert "2 个站点可以申报" in visitor("feng").open("/"), "an earlier round does not count"

    def test_learns_that_its_star_is_public(self, in_db, visitor, monkeypatch):
        last = in_db(lambda: last_objection_day(announced()[0].id))
        for login in ("feng", "wen", "jie"):
            assert "星级正在公示</b> <small>2026年星级评定。有异议的在" in visitor(login).open("/")
        assert "正在公示" not in visitor("hebo").open("/")
        for day, is_open in ((last, True), (last + timedelta(days=1), False)):
            monkeypatch.setattr(desk, "today", lambda day=day: day)
            assert ("星级正在公示" in visitor("feng").open("/")) == is_open, day
            assert ("公示期满，等镇党委审定" in visitor("lin").open("/")) != is_open, day

    def test_learns_of_a_signed_list_for_two_weeks_if_it_took_part(self, context):
        round_, (first, *_) = closed()
        round_.signed_on, round_.signed_by_name = today(), "林素芬"

        def news(days):
            return db.session.scalars(rounds_with_news(account("feng"), today() + timedelta(days=days))).all()

        assert (news(14), news(15)) == ([round_], [])
        round_.stage = Stage.STOPPED
        assert (news(0), round_.is_signed) == ([], False)
        round_.stage, first.state = Stage.DELIBERATING, StationState.LEFT
        assert news(0) == []

    @both_engines
    def test_learns_what_is_to_be_put_right_and_that_a_star_was_lowered(self, in_db, visitor, monkeypatch):
        with in_db:
            _, (first, second, third) = concluded()
            change(third, ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=30))
            third.place.closed_on, third.place.closing_reason = today(), "撤并"
            change(first, ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=30), reason="标识破损")
            change(first, ChangeKind.SPOT_CHECK)
            settled(second, ChangeKind.REMOVAL)
        monkeypatch.setattr(desk, "today", lambda: DECIDED)
        page = visitor("feng").open("/")
        assert "限期整改：东一服务站</b> <small>标识破损" in page
        assert "/stars/1" in links(page)
        assert "限期整改" not in visitor("jie").open("/"), "that station has closed"
        assert "摘牌：东二服务站" in visitor("wen").open("/")
        assert "正在整改，期限是" in visitor("feng").open("/stations/1/star")
        monkeypatch.setattr(desk, "today", lambda: DECIDED + timedelta(days=31))
        assert "限期整改：东一服务站" in visitor("feng").open("/"), "it stays when it is overdue"
        monkeypatch.setattr(desk, "today", lambda: DECIDED)
        in_db(lambda: settled(loaded_station(1), ChangeKind.DOWNGRADE, star=4, reason="没有改好"))
        page = visitor("feng").open("/")
        assert "降级：东一服务站</b> <small>现在是四星。没有改好" in page
        assert "限期整改" not in page
        for days, news in ((14, 2), (16, 0)):
            monkeypatch.setattr(desk, "today", lambda days=days: DECIDED + timedelta(days=days))
            assert len(re.findall("星级评好了|降级：", visitor("feng").open("/").words)) == news
        in_db(lambda: concluded(title="又一轮"))
        monkeypatch.setattr(desk, "today", lambda: DECIDED)
        assert "降级：" not in visitor("feng").open("/"), "the station has a new star"


class TestTheOffice:
    @both_engines
    def test_is_not_told_that_all_is_reviewed_while_a_village_has_an_application(self, in_db, visitor):
        in_db(lambda: moved_to(applying("东一", state=StationState.APPLIED)[0], Stage.SCREENING))
        assert "没有等镇初审的申报" in visitor("lin").open("/")

    def test_is_led_to_each_round_that_can_go_on(self, in_db, visitor):
        in_db(lambda: (closed(), planned(title="筹备的一轮")))
        page = visitor("lin").open("/")
        assert "评定还在筹备</b> <small>筹备的一轮" in page
        assert "星级名单等签字" in page
        assert {"/rounds/1", "/rounds/2"} <= links(page)


def test_stars_that_are_to_be_checked_or_were_not_put_right_wait_for_the_office(in_db, visitor, monkeypatch):
    in_db(lambda: change(concluded()[1][0], ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=30)))
    for days, late, unchecked in ((30, False, False), (31, True, False), (366, True, True)):
        monkeypatch.setattr(desk, "today", lambda days=days: DECIDED + timedelta(days=days))
        page = visitor("lin").open("/")
        assert ("1 个站点的星级整改已逾期" in page, "个站点的星级待年度复核" in page) == (late, unchecked)
        assert ("/stars" in links(page)) == late


def test_costs_a_read_for_each_role_and_nothing_for_others(in_db, visitor, statements):
    """Three for a judge: the own sheets and visits, and what is to settle for the chair; or for the manager."""
    in_db(scoring)
    for login, most in (("hebo", 0), ("feng", 1), ("wu", 1), ("lin", 3), ("judge-b", 3)):
        someone = visitor(login)
        with statements() as seen:
            someone.open("/")
        assert len([each for each in seen if "appraisal_round" in each]) == most
