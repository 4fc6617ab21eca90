"""The dashboard shows each person their own tasks in 星级评定, and nobody else's."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import update

from tests.appraisal.applications import applying
from tests.appraisal.results.helpers import (
    DECIDED,
    MINUTE,
    amended,
    announced,
    change,
    closed,
    concluded,
    decided,
    recomputed,
    settled,
    survey_corrected,
)
from tests.appraisal.rounds.helpers import (
    day_planned,
    dismissed,
    entered,
    judge_of,
    loaded,
    loaded_station,
    moved_to,
    office,
    opened,
    place_of,
    planned,
    recused,
    scoring,
    set_stage,
    submitted,
)
from tests.support.cast import one, person
from tests.support.days import soon
from tests.support.visitor import links_on
from xiqiao.appraisal import dashboard
from xiqiao.appraisal.dashboard_queries import rounds_with_news
from xiqiao.appraisal.models import ChangeKind, StarChange, StationState, StationStep
from xiqiao.appraisal.notices.queries import last_objection_day
from xiqiao.appraisal.panel.models import RecusalState
from xiqiao.appraisal.panel.recusals import note_absence
from xiqiao.appraisal.results.models import SignOff
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.appraisal.sign_offs.actions import prepare_sign_off
from xiqiao.appraisal.sign_offs.amendments import confirm_amendment, prepare_amendment, waiting_amendment
from xiqiao.appraisal.stations.actions import enter_station, move_station
from xiqiao.appraisal.stations.queries import places_to_enter
from xiqiao.calendar.days.texts import short_day
from xiqiao.core.clock import at_hour, now, today
from xiqiao.core.db import db


@pytest.fixture
def dashboard_of(visitor):
    return lambda login: visitor(login).open("/")


@pytest.fixture
def set_day(monkeypatch):
    """`set_day(DECIDED, 30)`: the dashboard is rendered 30 days after that day."""
    return lambda day, days=0: monkeypatch.setattr(dashboard, "today", lambda: day + timedelta(days=days))


class TestAJudge:
    def test_judge_dashboard_links_to_unsubmitted_sheets_and_shows_why_one_was_returned(self, in_db, dashboard_of):
        with in_db:
            round_, (first, second, _) = scoring()
            reopen_sheet(submitted(round_, first, "judge-b"), "第3项看错了", **office())
            submitted(round_, second, "judge-b")
        page = dashboard_of("judge-b")
        assert "评分表已退回：东一服务站" in page
        assert "林素芬：第3项看错了" in page
        assert "请提交评分表：" in page
        assert {"/sheets/day#s1", "/sheets/day"} <= set(links_on(page))

    def test_judge_owes_no_sheet_when_recused_absent_or_dismissed(self, in_db, dashboard_of):
        with in_db:
            round_, (first, second, third) = scoring()
            for login in ("judge-b", "judge-c"):
                recused(round_, first, login)
                note_absence(judge_of(round_, login), second, "病假", **office())
            submitted(round_, third, "judge-b")
            dismissed(round_, "judge-c")
        assert "暂无待办" in dashboard_of("judge-b")
        assert "暂无待办" in dashboard_of("judge-c")
        assert "9 张评分表未提交" in dashboard_of("lin")

    def test_judge_dashboard_shows_the_next_site_visit(self, in_db, dashboard_of):
        visit = soon(20)
        in_db(lambda: day_planned(*scoring(), visit, invitees=[]))
        assert re.search(f"{short_day(visit)}实地评分.*镇政府门口集合", dashboard_of("judge-b").words)

    def test_proposed_recusal_is_on_the_dashboards_of_those_who_may_decide_it(self, in_db, dashboard_of):
        with in_db:
            round_, (first, *_) = scoring()
            recused(round_, first, "judge-b", state=RecusalState.PROPOSED)
        for login in ("judge-a", "lin"):
            page = dashboard_of(login)
            assert "1 项回避待您认定" in page
            assert "/rounds/1/panel" in links_on(page)
        in_db(lambda: setattr(judge_of(loaded(1), "judge-b"), "is_chair", True))  # not for their own
        for login in ("judge-b", "zhou"):
            assert "回避" not in dashboard_of(login)


@pytest.mark.both_engines
def test_application_is_shown_on_the_dashboard_of_whoever_must_act_next(in_db, visitor, dashboard_of):
    with in_db:
        round_ = opened()
        returned, _ = entered(round_, "东一", "东二", state=StationState.APPLIED)
        entered(round_, "西一", state=StationState.REVIEWED)
        move_station(returned, StationState.RETURNED, opinion="缺面积", **office())
    tasks = {
        "请审核东二服务站的申报": ["liang", "wen"],
        "申报退回补正：东一服务站</b> <small>缺面积": ["feng"],
        "1 个站点的申报待镇初审": ["zhou"],
    }
    dashboards = {login: dashboard_of(login) for login in ("liang", "wen", "feng", "jie", "zhou")}
    assert {task: [login for login, page in dashboards.items() if task in page] for task in tasks} == tasks
    assert "审核" not in dashboards["jie"].words
    assert "/rounds/1?only=own" in links_on(dashboards["wen"])
    assert "/rounds/1?only=town" in links_on(dashboards["zhou"])
    in_db(lambda: set_stage(Stage.STOPPED))
    assert "退回补正" not in dashboard_of("feng")
    assert "填写自评" not in visitor("feng").open("/stations/1")


class TestTheUnitOfAStation:
    """东一 (feng), and its village (wen); 西一 lies elsewhere (jie)."""

    def test_unit_dashboard_prompts_the_unit_to_apply_until_it_submits_an_application(self, in_db, dashboard_of):
        with in_db:  # one of the two places of 东一 takes part already
            round_ = opened()
            known = next(each for each in places_to_enter(round_) if each.unit.short_name == "东一")
            enter_station(round_, known, **office())
            place_of("东一")
        page = dashboard_of("feng")
        assert "东一服务站可以申报</b>" in page
        assert "/rounds/1/stations/new" in links_on(page)
        assert "申报未提交：东一经济社党群服务站" in page
        assert "东一服务站" in dashboard_of("wen")
        in_db(lambda: entered(loaded(1), "东一", state=StationState.APPLIED))
        assert "可以申报" not in dashboard_of("feng")
        in_db(lambda: opened(title="下一轮"))
        assert "2 个站点可以申报" in dashboard_of("feng"), "an earlier round does not count"

    def test_unit_dashboard_announces_the_star_notice_during_the_notice_period(self, in_db, dashboard_of, set_day):
        last = in_db(lambda: last_objection_day(announced()[0].id))
        for login in ("feng", "wen", "jie"):
            assert "星级正在公示</b> <small>2026年星级评定。有异议的在" in dashboard_of(login)
        assert "正在公示" not in dashboard_of("hebo")
        for day, is_open in ((0, True), (1, False)):
            set_day(last, day)
            assert ("星级正在公示" in dashboard_of("feng")) == is_open, day
            assert ("公示期满，待镇党委审定" in dashboard_of("lin")) != is_open, day

    def test_dashboard_does_not_extend_the_notice_period_when_another_station_is_amended(
        self, in_db, dashboard_of, set_day
    ):
        with in_db:
            round_, (*_, third) = announced()
            first_end = last_objection_day(round_.id)
            amended(third, 5, first_end)
        assert f"有异议的在{short_day(first_end)}前提出" in dashboard_of("feng")
        set_day(first_end, 1)
        assert "星级正在公示" not in dashboard_of("feng")
        assert "公示期满" not in dashboard_of("lin")

    def test_dashboard_of_a_participating_unit_shows_a_signed_list_for_two_weeks(self, context):
        round_, (first, *_) = closed()
        round_.signed_on, round_.signed_by_name = today(), "林素芬"

        def news(days):
            return db.session.scalars(rounds_with_news(person("feng"), soon(days))).all()

        assert (news(14), news(15)) == ([round_], [])
        round_.stage = Stage.STOPPED
        assert (news(0), round_.is_signed) == ([], False)
        round_.stage, first.state = Stage.DELIBERATING, StationState.LEFT
        assert news(0) == []

    @pytest.mark.both_engines
    def test_unit_dashboard_shows_rectifications_and_star_changes(self, in_db, visitor, dashboard_of, set_day):
        with in_db:
            _, (first, second, third) = concluded()
            change(third, ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=30))
            third.place.closed_on, third.place.closing_reason = today(), "撤并"
            change(first, ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=30), reason="标识破损")
            change(first, ChangeKind.SPOT_CHECK)
            settled(second, ChangeKind.REMOVAL)
        set_day(DECIDED)
        page = dashboard_of("feng")
        assert "限期整改：东一服务站</b> <small>标识破损" in page
        assert "/stars/1" in links_on(page)
        assert "限期整改" not in dashboard_of("jie"), "that station has closed"
        assert "摘牌：东二服务站" in dashboard_of("wen")
        assert "正在整改，期限是" in visitor("feng").open("/stations/1/star")
        set_day(DECIDED, 31)
        assert "限期整改：东一服务站" in dashboard_of("feng"), "it stays when it is overdue"
        set_day(DECIDED)
        in_db(lambda: settled(loaded_station(1), ChangeKind.DOWNGRADE, star=4, reason="没有改好"))
        page = dashboard_of("feng")
        assert "降级：东一服务站</b> <small>现在是四星。没有改好" in page
        assert "限期整改" not in page
        in_db(lambda: change(loaded_station(1), ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=60)))
        page = dashboard_of("feng")
        assert "限期整改：东一服务站" in page
        assert "降级：东一服务站</b> <small>现在是四星。没有改好" in page, "a later entry does not hide it"
        in_db(lambda: settled(loaded_station(1), ChangeKind.DOWNGRADE, star=3, reason="仍未改好"))
        for days, news in ((14, 3), (16, 0)):
            set_day(DECIDED, days)
            assert len(re.findall("星级已评定|降级：", dashboard_of("feng").words)) == news
        in_db(lambda: concluded(title="又一轮"))
        set_day(DECIDED)
        assert "降级：" not in dashboard_of("feng"), "the station has a new star"


@pytest.mark.both_engines
def test_office_dashboard_links_to_the_next_step_of_each_round(in_db, dashboard_of):
    with in_db:
        closed()
        planned(title="筹备的一轮")
        moved_to(applying("东一", state=StationState.APPLIED, title="村里还没审完")[0], Stage.SCREENING)
    page = dashboard_of("lin")
    for words in ("星级名单待签字", "评定待开始</b> <small>筹备的一轮", "没有待镇初审的申报"):
        assert words in page
    assert {"/rounds/1", "/rounds/2"} <= set(links_on(page))


def test_office_dashboard_shows_overdue_rectifications_and_yearly_checks(in_db, dashboard_of, set_day):
    in_db(lambda: change(concluded()[1][0], ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=30)))
    for days, late, unchecked in ((30, False, False), (31, True, False), (366, True, True)):
        set_day(DECIDED, days)
        page = dashboard_of("lin")
        assert ("1 个站点的星级整改已逾期" in page, "个站点的星级待年度复核" in page) == (late, unchecked)
        assert ("/stars?only=held_overdue" in page.html, "/stars?only=recheck" in page.html) == (late, unchecked)


def test_dashboard_runs_a_fixed_number_of_appraisal_queries_per_role(in_db, visitor, statements):
    """Three for a judge: the own sheets and visits, and what is to settle for the chair; or for the manager."""
    in_db(scoring)
    reads = {}
    for login in ("hebo", "feng", "wu", "lin", "judge-b"):
        someone = visitor(login)
        with statements() as seen:
            someone.open("/")
        reads[login] = len([each for each in seen if "appraisal_round" in each])
    assert reads == {"hebo": 0, "feng": 1, "wu": 2, "lin": 3, "judge-b": 3}


def test_dashboard_asks_confirmers_other_than_the_author_to_confirm_a_sign_off(in_db, visitor, dashboard_of):
    in_db(lambda: prepare_sign_off(decided()[0], "纪要〔2026〕3号", today(), **office()))
    for login in ("wu", "chen"):
        page = dashboard_of(login)
        assert "公示待您确认" in page
        assert "/rounds/1" in links_on(page)
    assert "进入“公示”" not in dashboard_of("lin")
    in_db(lambda: setattr(one(SignOff), "prepared_by_id", person("wu").id))
    assert "待您确认" not in dashboard_of("wu")
    assert "核对无误" not in visitor("wu").open("/rounds/1")
    visitor("chen").fill_in("/rounds/1/stop", reason="改期")
    assert "待您确认" not in dashboard_of("chen")
    assert "恢复评定" not in visitor("lin").open("/rounds/1")


@pytest.mark.both_engines
def test_dashboard_asks_confirmers_other_than_the_author_to_confirm_a_downgrade(in_db, dashboard_of):
    in_db(lambda: change(concluded()[1][0], ChangeKind.DOWNGRADE, star=4, reason="抽查不合格"))
    for login in ("wu", "chen"):
        page = dashboard_of(login)
        assert "东一服务站的降级待您确认" in page
        assert "/stars/1" in links_on(page)
    assert "待您确认" not in dashboard_of("lin")
    in_db(lambda: setattr(one(StarChange), "by_id", person("chen").id))
    assert "待您确认" not in dashboard_of("chen")
    in_db(lambda: change(loaded_station(1), ChangeKind.WITHDRAWAL, reason="站点写错"))
    assert "待您确认" not in dashboard_of("wu")


@pytest.mark.parametrize("days_late", [0, 1])
def test_office_is_led_from_a_changed_star_to_its_amendment(in_db, dashboard_of, set_day, days_late):
    def asked():
        return re.findall("星级待重新确定|请发更正公告|公示期满", dashboard_of("lin").words)

    last = in_db(lambda: last_objection_day(announced()[0].id))
    set_day(last, days_late)
    assert asked() == ["公示期满"] * days_late
    in_db(lambda: (survey_corrected(), recomputed()))
    assert asked() == ["星级待重新确定"]
    in_db(lambda: decide_star(loaded_station(1), 4, reason="复议", minute=MINUTE, **office()))
    assert asked() == ["请发更正公告"]
    in_db(lambda: prepare_amendment(loaded(1), {1: "复议"}, MINUTE, today(), **office()))
    assert (asked(), "更正公告待您确认" in dashboard_of("wu")) == ([], True)
    in_db(lambda: confirm_amendment(waiting_amendment(1), **office("wu", at_hour(last + timedelta(days_late), 12))))
    assert asked() == []


def test_office_is_asked_to_end_the_applications_after_their_last_day(in_db, dashboard_of, set_day):
    in_db(lambda: setattr(opened(), "days", {Stage.APPLYING: 10}))
    assert "请结束申报" not in dashboard_of("lin")
    set_day(today(), 60)
    assert "请结束申报" in dashboard_of("lin")


def test_refused_application_is_on_the_dashboard_of_its_branch_for_14_days(in_db, dashboard_of):
    with in_db:
        (station,) = entered(opened(), "东一", state=StationState.REVIEWED)
        move_station(station, StationState.REJECTED, opinion="面积不够", **office())
    assert "不予参评" not in dashboard_of("jie")
    for days, is_shown in ((14, True), (15, False)):
        with in_db:
            db.session.execute(update(StationStep).values(at=now() - timedelta(days=days)))
        assert ("不予参评：东一服务站 面积不够" in dashboard_of("feng").words) is is_shown


@pytest.mark.parametrize(
    ("steps", "told"),
    [
        ("feng:applied wen:withdrawn", ["feng"]),
        ("feng:applied lin:withdrawn", ["feng"]),
        ("wen:applied lin:withdrawn", ["wen"]),
        ("lin:applied wen:withdrawn", ["lin"]),
        ("feng:applied wen:returned liang:applied lin:withdrawn", ["feng", "liang"]),
        ("feng:applied feng:withdrawn", []),
        ("liang:applied liang:withdrawn", []),
        ("lin:withdrawn", []),
        ("feng:applied lin:withdrawn feng:draft", []),
        ("feng:applied feng:withdrawn liang:draft lin:withdrawn", []),
    ],
)
def test_withdrawal_is_news_only_for_another_person_who_applied(in_db, dashboard_of, steps, told):
    with in_db:
        station = enter_station(opened(), place_of("东一"), **office())
        for login, state in (step.split(":") for step in steps.split()):
            move_station(station, StationState(state), opinion="请补值班表", **office(login))
    line = "申报被撤回：东一服务站 请补值班表"
    assert [login for login in ("feng", "liang", "wen", "lin") if line in dashboard_of(login).words] == told


def test_withdrawal_is_shown_for_14_days_and_not_to_a_namesake(in_db, dashboard_of):
    with in_db:
        station = enter_station(opened(), place_of("东一"), **office())
        move_station(station, StationState.APPLIED, **office("feng"))
        move_station(station, StationState.WITHDRAWN, opinion="", **office("wen"))
        person("liang").name = person("feng").name
        line = f"申报被撤回：东一服务站 {person('wen').name}撤回，没有写原因"
    assert "申报被撤回" not in dashboard_of("liang").words
    for days, is_shown in ((14, True), (15, False)):
        with in_db:
            db.session.execute(update(StationStep).values(at=now() - timedelta(days=days)))
        assert (line in dashboard_of("feng").words) is is_shown


def test_withdrawal_is_news_only_of_the_own_station_and_while_the_round_runs(in_db, dashboard_of):
    with in_db:
        round_ = opened()
        own, other, returned = (enter_station(round_, place_of(unit), **office()) for unit in ("东一", "西一", "东二"))
        for station in (own, returned):
            move_station(station, StationState.APPLIED, **office("lin"))
        move_station(returned, StationState.RETURNED, opinion="缺面积", **office("zhou"))
        for station in (own, other):
            move_station(station, StationState.WITHDRAWN, **office("zhou"))
    assert re.findall(r"申报被撤回：(\S+)", dashboard_of("lin").words) == ["东一服务站"]
    with in_db:
        set_stage(Stage.STOPPED)
    assert "申报被撤回" not in dashboard_of("lin").words
