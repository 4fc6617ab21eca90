"""A village has its team and its day in the calendar, and another team follows on."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.organisation.conftest import BASIS
from tests.outreach import telling
from xiqiao.calendar.models import Event, EventState
from xiqiao.calendar.queries import WHOLE_EVENTS, visible_events
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.organisation.mergers import end_unit
from xiqiao.outreach.queries import arrangements, published_campaigns, villages_of


def on_team(person, login):
    return telling.unit("樵东村").id in db.session.scalars(villages_of(person(login))).all()


def test_the_team_finds_its_days_in_its_own_calendar_and_nobody_else_is_told(context, person):
    series = telling.arranged()
    db.session.flush()
    own_events = select(Event.id).where(Event.series_id == series.id)
    for login, is_theirs in (("chen", True), ("wen", False), ("mai", False)):
        viewer = viewer_of(person(login))
        assert bool(db.session.scalars(own_events.where(viewer.is_own())).all()) is is_theirs, login
    visible = visible_events(viewer_of(person("mai"))).where(Event.series_id == series.id)
    assert db.session.scalars(visible).all() == []


def test_another_team_comes_from_tomorrow_on_and_both_may_write_until_then(context, person):
    telling.arranged(names=["陈立民"])
    db.session.flush()
    next_series = telling.arranged(names=["林素芬", "区文杰"], weekday=3)
    db.session.flush()
    assert [series.weekday for series in arrangements(telling.unit("樵东村"))] == [1, 3]
    assert (next_series.since, next_series.rhythm.as_text()) == (today() + timedelta(days=1), "每周四")
    assert on_team(person, "chen")
    assert on_team(person, "jie")
    assert (next_series.contact, next_series.contact_phone) == ("周小敏", "13800001002")
    later_on = (
        select(Event)
        .where(Event.series_id == next_series.id, Event.day > today() + timedelta(days=7))
        .options(*WHOLE_EVENTS)
    )
    events = db.session.scalars(later_on, execution_options={"populate_existing": True}).unique().all()
    assert {guest.name for event in events for guest in event.invitees} == {"林素芬", "区文杰"}


@pytest.mark.parametrize("days_left", [0, 30])
def test_a_later_end_stays_and_a_team_that_ends_today_gets_a_successor(context, days_left):
    last_day = today() + timedelta(days=days_left)
    telling.arranged().until = last_day
    db.session.flush()
    series = telling.arranged(names=["林素芬"])
    assert (series.since, series.until) == (today() + timedelta(days=1), last_day if days_left else None)


def test_who_left_the_team_reads_no_more(context, person):
    series = telling.arranged()
    db.session.flush()
    series.since, series.until = date(2026, 1, 1), today() - timedelta(days=1)
    db.session.flush()
    assert not on_team(person, "chen")


def test_a_theme_needs_teams_and_reaches_all_of_them(context):
    with pytest.raises(RuleBroken, match="还没有驻点团队"):
        telling.themed()
    telling.arranged()
    telling.arranged("樵西村", ["陈立民", "林素芬"])
    db.session.flush()
    theme = telling.themed()
    assert {guest.name for guest in theme.invitees} == {"陈立民", "林素芬"}
    assert (theme.day, theme.last_day, theme.content) == (today(), today() + timedelta(days=10), "上门讲三句话。")
    assert telling.heard().purpose == "反诈宣传"
    town = theme.unit
    theme.unit = telling.unit("樵西村")
    assert telling.heard().purpose == "驻点直联", "another village's own event"
    theme.unit = town
    for state, is_listed in ((EventState.HELD, True), (EventState.CANCELLED, False)):
        theme.state, theme.reason = state, "台风"
        db.session.flush()
        assert (theme in db.session.scalars(published_campaigns())) is is_listed, state


@pytest.mark.both_engines
def test_a_merged_village_hands_on_its_team_and_what_was_heard(context, person):
    old, new = telling.unit("樵泰社区"), telling.unit("樵园社区")
    telling.arranged(old.short_name)
    visit = telling.heard(old.short_name)
    end_unit(old, new, on=today(), basis=BASIS, by=person("lin"))
    db.session.flush()
    db.session.refresh(visit)
    assert visit.unit_id == new.id
    assert [series.unit_id for series in arrangements(new)] == [new.id]
