"""实地评分日程: village after village, in the calendar of those who are invited, put off in one act."""

from datetime import timedelta

from sqlalchemy import func, select

from tests.appraisal.rounds import account, judge_of, loaded, office, planned, recused, refused, scoring
from tests.appraisal.test_teams import divided
from xiqiao.appraisal.rounds.panel import dismiss_judge, reinstate_judge
from xiqiao.appraisal.rounds.queries import teams_of
from xiqiao.appraisal.rounds.site_visits import (
    cancel_day,
    days_of,
    judges_for,
    members_for,
    own_visits,
    plan_visit_day,
    postpone_days,
    unplanned_stations,
)
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rounds.teams import add_to_team
from xiqiao.calendar.event_actions import cancel_event
from xiqiao.calendar.models import EventState
from xiqiao.core.clock import local, today
from xiqiao.core.db import db
from xiqiao.members.models import Member


def day_planned(round_, stations, day=None, invitees=None, **more):
    plan = {"day": day or today() + timedelta(days=3), "starts": 540, "ends": 1020, "meeting_point": "镇政府门口"}
    people = db.session.scalars(select(Member).limit(1)).all() if invitees is None else invitees
    visit_day = plan_visit_day(round_, stations, people, **plan | more, **office())
    db.session.commit()
    return visit_day


class TestADay:
    def test_is_an_event_for_the_invited_that_is_known_at_once(self, context):
        round_, (first, second) = scoring("东一", "东二")
        day_planned(round_, [second, first])
        (day,) = days_of(round_)
        assert day.event.state is EventState.PUBLISHED
        assert [visit.station.unit.short_name for visit in day.visits] == ["东二", "东一"]
        assert "1. 东二服务站" in day.event.content
        assert own_visits(account("judge-b").id) == {day: [second, first]}
        assert unplanned_stations(round_) == days_of(planned(title="另一轮")) == []
        assert (local(day.event.starts_at).hour, local(day.event.ends_at).hour) == (9, 17)
        assert day.event.place_words == "镇政府门口"
        cancel_event(day.event, "暴雨", **office())
        assert (unplanned_stations(round_), own_visits(account("judge-b").id)) == ([first, second], {})
        day = day_planned(round_, [first])
        cancel_day(days_of(round_)[0], "暴雨", **office())
        assert day.event.state is EventState.CANCELLED
        with refused("至少选一个站点"):
            day_planned(round_, [])

    def test_is_shown_to_a_judge_until_it_is_over_with_the_stations_that_they_score(self, context):
        round_, (first, second) = scoring("东一", "东二")
        day_planned(round_, [second, first], today())
        (day,) = days_of(round_)
        day.event.day = today()
        recused(round_, first, "judge-b")
        assert list(own_visits(account("judge-b").id).values()) == [[second]]
        dismiss_judge(judge_of(round_, "judge-c"), "调离", **office())
        assert not own_visits(account("judge-c").id)
        round_.stage = Stage.STOPPED
        assert not own_visits(account("judge-b").id)
        with refused("不能安排实地评分"):
            day_planned(round_, [first])
        with refused("不能安排实地评分"):
            postpone_days([day], 1, "暴雨", drawn_from=day.event.version, **office())
        round_.stage = Stage.SCORING
        day.event.day -= timedelta(days=1)
        assert not own_visits(account("judge-b").id)

    def test_invites_the_judges_who_are_members_while_they_are_on_the_panel(self, context):
        round_, stations = scoring()
        hebo = account("hebo")
        key = hebo.member_id
        hebo.member_id = None
        db.session.flush()
        judge = judge_of(round_, "judge-b")
        judge.account.member_id = key
        assert [member.id for member in members_for(round_, [])] == [key]
        guest = db.session.get(Member, account("feng").member_id)
        invitees = [guest, *members_for(round_, [])]
        for days, station in zip((5, 3, 4), stations, strict=True):
            day_planned(round_, [station], today() + timedelta(days=days), invitees)
        assert [day.id for day in days_of(round_)] == [day.id for day in own_visits(judge.account_id)] == [2, 3, 1]
        coming, past, held = (day.event for day in days_of(round_))
        coming.day, past.day, held.state = today(), today() - timedelta(days=1), EventState.HELD
        dismiss_judge(judge, "调离", **office())
        assert (coming.invitees, len(past.invitees), len(held.invitees)) == ([guest], 2, 2)
        reinstate_judge(judge, "点错了", **office())
        assert len(coming.invitees) == 2

    def test_concerns_the_teams_of_its_stations_alone(self, context):
        round_, stations = divided()
        team = teams_of(round_)[stations[0].id]
        assert {judge.id for judge in judges_for(round_, stations[:1])} == team
        assert len(judges_for(round_, stations)) == 5
        added = next(judge for judge in round_.judges if judge.id not in team)
        added.account = account("hebo")
        day = day_planned(round_, stations[:1], invitees=[])
        add_to_team(added, stations[0], "补位", **office())
        assert [member.id for member in day.event.invitees] == [added.account.member_id]


# -- pages


class TestThePages:
    def test_a_day_is_planned_in_the_order_that_was_typed_and_put_off(self, visitor, in_db):
        in_db(scoring)
        in_db(lambda: setattr(account("judge-b"), "member_id", db.session.scalar(select(func.max(Member.id)))))
        zhou = visitor("zhou")
        path = "/rounds/1/tour/days/new"
        day = today() + timedelta(days=5)
        page = zhou.open(path)
        values = {
            "day": day.isoformat(),
            "meeting_point": "镇政府",
            "starts": "晚上7点",
            "ends": "9点",
            "order_1": "2",
            "order_2": "1",
            "order_3": None,  # as if the station had joined after the page was opened
        }
        zhou.submit(page, path, status=422, **values | {"day": str(today() - timedelta(days=1))})
        assert zhou.submit(page, path, **{**values, "order_1": "x"}).status == 422
        zhou.submit(page, path, status=303, **values)
        page = zhou.open("/rounds/1/tour")
        assert page.html.index("东二服务站") < page.html.index("东一服务站")
        assert "还有 1 个站点没有排" in page
        assert "日历通知不到" in page
        assert "看得到：评委a、评委c、" in page
        assert "集合：镇政府" in page
        visitor("feng").open("/rounds/1/tour", status=403)
        link = "/rounds/1/tour/days/1/putting-off"
        assert link in page
        zhou.fill_in(path, day=str(day + timedelta(days=1)), meeting_point="镇政府")
        page = zhou.open(link)
        assert "推迟几天：" in zhou.submit(page, link, days="-6", reason="暴雨", status=422), "it would be yesterday"
        zhou.submit(page, link, reason="暴雨", status=303)
        zhou.submit(page, link, reason="下雨", status=409)  # a colleague has the same idea
        zhou.fill_in(link, days="-2", with_following=None, reason="提前")
        zhou.fill_in(link.replace("days/1", "days/2"), reason="暴雨")
        moved = in_db(lambda: [(day.event.day, day.event.reason) for day in days_of(loaded(1))])
        assert moved == [(day - timedelta(days=1), "提前"), (day + timedelta(days=3), "暴雨")]
        assert in_db(lambda: local(days_of(loaded(1))[0].event.ends_at).hour) == 21
        link = link.replace("putting-off", "removal")
        zhou.fill_in(link, reason="改为线上")
        assert "还有 2 个站点没有排" in zhou.open("/rounds/1/tour")
        in_db(lambda: setattr(loaded(1), "stage", Stage.STOPPED))
        assert path not in zhou.open("/rounds/1/tour")
