"""实地评分日程: village after village, in the calendar of those who are invited, put off in one act."""

from datetime import timedelta

from sqlalchemy import func, select

from tests.appraisal.rounds.helpers import (
    day_planned,
    dismissed,
    divided,
    judge_of,
    loaded,
    office,
    planned,
    recused,
    refused,
    scoring,
    set_stage,
)
from tests.support.cast import person
from tests.support.days import ago, soon
from xiqiao.appraisal.panel.actions import dismiss_judge, reinstate_judge
from xiqiao.appraisal.panel.teams import add_to_team
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.visits.actions import (
    cancel_day,
    days_of,
    judges_for,
    members_for,
    own_visits,
    postpone_days,
    unplanned_stations,
)
from xiqiao.calendar.events.actions import cancel_event
from xiqiao.calendar.models import EventState
from xiqiao.core.clock import local, today
from xiqiao.core.db import db
from xiqiao.members.models import Member

TOUR = "/rounds/1/tour"
NEW_DAY = "/rounds/1/tour/days/new"


class TestADay:
    def test_cancelling_the_event_of_a_site_visit_day_leaves_its_stations_unplanned(self, context):
        round_, (first, second) = scoring("东一", "东二")
        day_planned(round_, [second, first])
        (day,) = days_of(round_)
        assert day.event.state is EventState.PUBLISHED
        assert "1. 东二服务站" in day.event.content
        assert own_visits(person("judge-b").id) == {day: [second, first]}
        assert unplanned_stations(round_) == days_of(planned(title="另一轮")) == []
        assert (local(day.event.starts_at).hour, local(day.event.ends_at).hour) == (9, 17)
        cancel_event(day.event, "暴雨", **office())
        assert (unplanned_stations(round_), own_visits(person("judge-b").id)) == ([first, second], {})
        day = day_planned(round_, [first])
        cancel_day(days_of(round_)[0], "暴雨", **office())
        assert day.event.state is EventState.CANCELLED
        with refused("至少选一个站点"):
            day_planned(round_, [])

    def test_judge_sees_upcoming_visit_days_with_only_their_own_stations(self, context):
        round_, (first, second) = scoring("东一", "东二")
        day_planned(round_, [second, first], today())
        (day,) = days_of(round_)
        day.event.day = today()
        recused(round_, first, "judge-b")
        assert list(own_visits(person("judge-b").id).values()) == [[second]]
        dismissed(round_, "judge-c")
        assert not own_visits(person("judge-c").id)
        round_.stage = Stage.STOPPED
        assert not own_visits(person("judge-b").id)
        with refused("不能安排实地评分"):
            day_planned(round_, [first])
        with refused("不能安排实地评分"):
            postpone_days([day], 1, "暴雨", version=day.event.version, **office())
        round_.stage = Stage.SCORING
        day.event.day -= timedelta(days=1)
        assert not own_visits(person("judge-b").id)

    def test_judge_who_leaves_the_panel_is_no_longer_invited_to_upcoming_site_visits(self, context):
        round_, stations = scoring()
        hebo = person("hebo")
        key = hebo.member_id
        hebo.member_id = None
        db.session.flush()
        judge = judge_of(round_, "judge-b")
        judge.account.member_id = key
        assert [member.id for member in members_for(round_, [])] == [key]
        guest = db.session.get(Member, person("feng").member_id)
        invitees = [guest, *members_for(round_, [])]
        for days, station in zip((5, 3, 4), stations, strict=True):
            day_planned(round_, [station], soon(days), invitees)
        assert [day.id for day in days_of(round_)] == [day.id for day in own_visits(judge.account_id)] == [2, 3, 1]
        coming, past, held = (day.event for day in days_of(round_))
        coming.day, past.day, held.state = today(), ago(1), EventState.HELD
        dismiss_judge(judge, "调离", **office())
        assert (coming.invitees, len(past.invitees), len(held.invitees)) == ([guest], 2, 2)
        reinstate_judge(judge, "点错了", **office())
        assert len(coming.invitees) == 2

    def test_visit_day_invites_only_the_teams_of_its_stations(self, context):
        round_, stations = divided()
        assert judges_for(round_, stations[:2]) == round_.judges[:4]
        added = round_.judges[4]
        added.account = person("hebo")
        day = day_planned(round_, stations[:1], invitees=[])
        add_to_team(added, stations[0], "补位", **office())
        assert [member.id for member in day.event.invitees] == [added.account.member_id]


class TestThePages:
    def test_stations_of_a_site_visit_day_are_listed_in_the_order_entered(self, lin, in_db):
        with in_db:
            scoring()
            person("judge-b").member_id = db.session.scalar(select(func.max(Member.id)))
        # Without `order_3`, as if that station had joined after the page was opened.
        plan = {"day": str(soon(5)), "order_1": "2", "order_2": "1", "order_3": None}
        for error in ({"day": str(ago(1))}, {"order_1": "x"}):
            lin.fill_in(NEW_DAY, status=422, meeting_point="镇政府", **plan | error)
        lin.fill_in(NEW_DAY, meeting_point="镇政府", starts="晚上7点", ends="9点", **plan)
        page = lin.open(TOUR)
        assert page.html.index("东二服务站") < page.html.index("东一服务站")
        for words in ("还有 1 个站点没有排", "看得到：评委a、评委c、", "集合：镇政府", f"{TOUR}/days/1/putting-off"):
            assert words in page
        assert in_db(lambda: local(days_of(loaded(1))[0].event.ends_at).hour) == 21
        in_db(lambda: set_stage(Stage.STOPPED))
        assert NEW_DAY not in lin.open(TOUR)

    def test_visit_day_can_be_rescheduled_or_removed(self, lin, in_db):
        day = soon(5)
        with in_db:
            round_, (first, second, _) = scoring()
            day_planned(round_, [first], day, invitees=[])
            day_planned(round_, [second], day + timedelta(days=1))
        link = f"{TOUR}/days/1/putting-off"
        page = lin.open(link)
        lin.submit(page, link, days="-6", reason="暴雨", status=422)  # it would be yesterday
        lin.submit(page, link, reason="暴雨", status=303)
        lin.submit(page, link, reason="下雨", status=409)
        lin.fill_in(link, days="-2", with_following=None, reason="提前")
        lin.fill_in(f"{TOUR}/days/2/putting-off", reason="暴雨")
        moved = in_db(lambda: [(day.event.day, day.event.reason) for day in days_of(loaded(1))])
        assert moved == [(day - timedelta(days=1), "提前"), (day + timedelta(days=3), "暴雨")]
        lin.fill_in(f"{TOUR}/days/1/removal", reason="改为线上")
        assert "还有 2 个站点没有排" in lin.open(TOUR)
