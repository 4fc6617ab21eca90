"""实地评分日程: village after village, in the calendar of those who are invited, put off in one act."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.appraisal.rounds import account, entered, judge_of, loaded, moved_to, office, planned, recused, scoring
from tests.appraisal.test_teams import divided
from xiqiao.appraisal.rounds.panel import dismiss_judge, judges_for, members_for
from xiqiao.appraisal.rounds.queries import teams_of
from xiqiao.appraisal.rounds.site_visits import days_of, own_visits, plan_visit_day, unplanned_stations
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.calendar.models import EventState
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import Member


def day_planned(round_, stations, day=None, invitees=None, **more):
    plan = {
        "day": day or today() + timedelta(days=3),
        "starts": 540,
        "ends": 1020,
        "meeting_point": "镇政府门口",
        **more,
    }
    people = db.session.scalars(select(Member).limit(1)).all() if invitees is None else invitees
    visit_day = plan_visit_day(round_, stations, people, **plan, **office())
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
        assert unplanned_stations(round_) == []

    def test_is_shown_to_a_judge_until_it_is_over_with_the_stations_that_they_score(self, context):
        round_, (first, second) = scoring("东一", "东二")
        day_planned(round_, [second, first])
        (day,) = days_of(round_)
        day.event.day = today()
        recused(round_, first, "judge-b")
        assert list(own_visits(account("judge-b").id).values()) == [[second]]
        day.event.day -= timedelta(days=1)
        assert not own_visits(account("judge-b").id)

    def test_invites_the_judges_who_are_members_while_they_are_on_the_panel(self, context):
        round_, stations = scoring("东一")
        hebo = account("hebo")
        key = hebo.member_id
        hebo.member_id = None
        db.session.flush()
        judge = judge_of(round_, "judge-b")
        judge.account.member_id = key
        assert [member.id for member in members_for(round_, [])] == [key]
        guest = db.session.get(Member, account("feng").member_id)
        day = day_planned(round_, stations, invitees=[guest, *members_for(round_, [])])
        dismiss_judge(judge, "调离", **office())
        assert day.event.invitees == [guest]

    def test_concerns_the_teams_of_its_stations_alone(self, context):
        round_, stations = divided()
        team = teams_of(round_)[stations[0].id]
        assert {judge.id for judge in judges_for(round_, stations[:1])} == team
        assert len(judges_for(round_, stations)) == 5


# -- pages


@pytest.fixture
def planned_round(in_db):
    def act():
        round_ = moved_to(planned(), Stage.APPLYING)
        stations = entered(round_, "东一", "东二", "西一")
        return round_.id, [station.id for station in stations]

    return in_db(act)


class TestThePages:
    def test_a_day_is_planned_in_the_order_that_was_typed_and_put_off(self, visitor, planned_round, in_db):
        key, (first, second, third) = planned_round
        zhou = visitor("zhou")
        path = f"/rounds/{key}/tour/days/new"
        day = today() + timedelta(days=5)
        page = zhou.open(path)
        values = {
            "day": day.isoformat(),
            "meeting_point": "镇政府",
            "starts": "晚上7点",
            "ends": "9点",
            f"order_{first}": "2",
            f"order_{second}": "1",
            f"order_{third}": "",
        }
        zhou.submit(page, path, status=422, **values | {"day": str(today() - timedelta(days=1))})
        assert zhou.submit(page, path, **{**values, f"order_{first}": "x"}).status == 422
        zhou.submit(page, path, status=303, **values)
        page = zhou.open(f"/rounds/{key}/tour")
        assert page.html.index("东二服务站") < page.html.index("东一服务站")
        assert "还有 1 个站点没有排" in page
        assert "日历通知不到" in page
        link = next(a["href"] for a in page.document.all("a") if a.get("href", "").endswith("/putting-off"))
        zhou.fill_in(path, day=str(day + timedelta(days=1)), meeting_point="镇政府")
        page = zhou.open(link)
        assert "推迟几天：" in zhou.submit(page, link, days="-6", reason="暴雨", status=422), "it would be yesterday"
        zhou.submit(page, link, reason="暴雨", status=303)
        zhou.submit(page, link, reason="下雨", status=409)  # a colleague has the same idea
        moved = in_db(lambda: [day.event.day for day in days_of(loaded(key))])
        assert moved == [day + timedelta(days=1), day + timedelta(days=2)]
        link = link.replace("putting-off", "removal")
        zhou.fill_in(link, reason="改为线上")
        assert "还有 2 个站点没有排" in zhou.open(f"/rounds/{key}/tour")

    def test_stations_do_not_see_the_site_visits(self, visitor, planned_round):
        visitor("feng").open(f"/rounds/{planned_round[0]}/tour", status=403)
