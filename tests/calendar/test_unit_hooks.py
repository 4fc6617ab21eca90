"""A unit that ends and a place that closes do not leave the calendar behind."""

from datetime import timedelta

import pytest
from sqlalchemy import delete, select

from tests.actions import cancel_event, move_event, plan_event, publish_event
from tests.calendar.conftest import events_of, loaded, unit_named
from tests.calendar.subscriptions.conftest import feed
from xiqiao.audit.models import Entry
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.feeds import FeedKind
from xiqiao.calendar.models import Event, EventChange, EventState, Part
from xiqiao.calendar.series import Series
from xiqiao.calendar.unit_hooks import EventsOnUnits
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.organisation.mergers import end_unit
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.units import create_unit, move_unit
from xiqiao.resources.actions import close
from xiqiao.resources.models import Lecturer, Place
from xiqiao.resources.uses import uses_of

SOON = today() + timedelta(days=20)


@pytest.fixture
def eastern(context):
    """A branch of its own beside those of the demonstration."""
    unit = create_unit(UnitKind.COOPERATIVE_BRANCH, "樵东村东九支部", "东九", unit_named("樵东村"))
    db.session.commit()
    return unit


@pytest.fixture
def merge(person):
    """东九 goes into 东一 as of yesterday's end of day."""

    def make(name="东九", into="东一"):
        end_unit(unit_named(name), unit_named(into), on=today(), basis="批复", by=person("lin"))
        db.session.commit()

    return make


def obstacle(unit):
    return EventsOnUnits().why_not_end(unit, today())


def test_coming_events_and_running_series_stand_in_the_way(eastern, publish, repeat):
    publish("东九", SOON)
    publish("东一", SOON, audience=["东一", "东九"])
    repeat("东九", since=today() + timedelta(days=1), on=today(), until=today() + timedelta(days=70))
    assert "1 个系列活动" in obstacle(eastern)
    count = len(events_of_unit(eastern))
    assert f"还有 {count} 项活动" in obstacle(eastern)


def events_of_unit(unit):
    parts = select(Event).join(Event.parts).where(Event.parts.any(unit_id=unit.id)).distinct()
    return list(db.session.scalars(parts))


def test_what_ends_with_it_or_was_cancelled_does_not(eastern, publish, repeat):
    publish("东九", today())
    cancel_event(publish("东九", SOON), "停办")
    assert obstacle(eastern) is None
    for unit, audience in (("东一", "东九"), ("东九", "东一")):
        series = repeat(unit, units=["东一"], audience=[audience])
        db.session.execute(delete(Event).where(Event.series_id == series.id))
        assert "还有 1 个系列活动" in obstacle(eastern)
        series.until = today()
    assert obstacle(eastern) is None
    series.since, series.until = SOON, SOON - timedelta(days=1)  # ended before it began
    assert obstacle(eastern) is None


def test_in_a_merger_the_successor_has_what_is_still_to_come(eastern, publish, merge):
    coming, past = publish("东九", today() + timedelta(days=1)), publish("东九", today())
    cancel_event(cancelled := publish("东九", SOON), "停办")
    visit = publish("东二", SOON, audience=["东九"])
    merge()
    assert [unit.short_name for part in Part for unit in loaded(visit.id).units_as(part)] == ["东二", "东一"]
    event = loaded(coming.id)
    assert (event.unit.short_name, event.version) == ("东一", 3)
    assert {(part.unit.short_name, part.part) for part in event.parts} == {
        ("东一", Part.HOLDER),
        ("东一", Part.AUDIENCE),
    }
    told = db.session.scalars(select(EventChange).where(EventChange.event_id == event.id)).all()
    assert told[-1].sentence == "承办、参加单位：东九 → 东一。原因：东九并入东一"
    assert {loaded(left.id).unit.short_name for left in (past, cancelled)} == {"东九"}
    assert "calendar.handed_on" in db.session.scalars(select(Entry.act)).all()


def test_subscriptions_of_the_unit_show_what_the_successor_does(eastern, merge):
    feeds = [feed(FeedKind.BRANCH, unit=name) for name in ("东九", "西一")]
    merge()
    assert [row.unit.short_name for row in feeds] == ["东一", "西一"]


def test_a_joint_event_of_both_has_the_successor_once(eastern, publish, merge):
    event = publish("东一", SOON, audience=["东一", "东九"], co_holders=[unit_named("东九")])
    merge()
    assert sorted((part.unit.short_name, part.part.value) for part in loaded(event.id).parts) == [
        ("东一", "audience"),
        ("东一", "holder"),
    ]


def test_of_a_series_that_both_held_the_successors_own_event_is_enough(eastern, repeat, merge):
    series = repeat(
        "樵东村",
        units=["东一", "东九"],
        since=today() + timedelta(days=1),
        on=today() - timedelta(days=1),
        until=today() + timedelta(days=70),
    )
    own = [event.id for event in events_of(series, "东一")]
    merge()
    assert [event.id for event in events_of(series, "东一")] == own
    assert {event.state for event in events_of(series, "东九")} == {EventState.CANCELLED}
    assert [unit.short_name for unit in db.session.get_one(Series, series.id).units] == ["东一"]


def test_a_series_of_the_unit_goes_on_as_one_of_the_successor(eastern, repeat, merge):
    series = repeat("东九", since=today() + timedelta(days=1), on=today())
    merge()
    series = db.session.get_one(Series, series.id)
    assert (series.unit.short_name, [unit.short_name for unit in series.units]) == ("东一", ["东一"])
    assert ([unit.short_name for unit in series.audience_units], series.version) == (["东一"], 2)
    assert {event.unit.short_name for event in events_of(series)} == {"东一"}


# -- places and lecturers


@pytest.fixture
def hall(context):
    return db.session.scalars(select(Place).where(Place.closed_on.is_(None)).order_by(Place.id)).first()


def new_uses(app, thing, since, before=()):
    with app.test_request_context():
        return [use for use in uses_of(thing.reference, since) if use.sentence not in before]


def test_closing_a_place_names_what_is_still_to_take_place_there(app, publish, repeat, hall, person):
    known = {use.sentence for use in new_uses(app, hall, today())}
    event = publish("东一", today(), place=hall)
    publish("东一", today() - timedelta(days=5), place=hall)
    cancel_event(publish("东二", SOON, place=hall), "停办")
    series = repeat(
        "东二",
        place=hall,
        since=today() + timedelta(days=30),
        on=today(),
        until=today() + timedelta(days=100),
        title="每月党课",
    )
    db.session.commit()
    found = new_uses(app, hall, today(), known)
    first, count = events_of(series)[0], len(events_of(series))
    assert [
        (use.sentence[-len(end) :], use.url)
        for use, end in zip(found, ("的活动“十二月主题党日”", f"的活动“每月党课”等系列活动 {count} 次"), strict=True)
    ] == [
        ("的活动“十二月主题党日”", f"/calendar/events/{event.id}"),
        (f"的活动“每月党课”等系列活动 {count} 次", f"/calendar/events/{first.id}"),
    ]
    with app.test_request_context(), pytest.raises(RuleBroken, match="处安排要用到"):
        close(hall, on=today(), reason="维修", drawn_from=hall.version, today=today(), by=person("zhou"))


def test_day_title_and_link_of_a_series_are_those_of_its_next_event(app, repeat, hall):
    known = {use.sentence for use in new_uses(app, hall, today())}
    series = repeat("东二", place=hall, since=SOON, on=today(), until=SOON + timedelta(days=100), title="Z党课")
    events = events_of(series)
    first, second = events[:2]
    first.title = "A党课"
    move_event(first, first.starts_at + timedelta(days=45), first.ends_at + timedelta(days=45), "停电")
    expected = (f"{short_day(second.day)}的活动“Z党课”等系列活动 {len(events)} 次", f"/calendar/events/{second.id}")
    db.session.commit()
    assert [(use.sentence, use.url) for use in new_uses(app, hall, today(), known)] == [expected]


def test_nothing_is_published_at_a_place_that_is_not_open_then(draw_up, hall):
    event = plan_event(draw_up("东一", SOON, place=hall))
    hall.opened_on = SOON + timedelta(days=1)
    with pytest.raises(RuleBroken, match="还没有启用"):
        publish_event(event)
    hall.opened_on, hall.closed_on, hall.closing_reason = None, today(), "修缮"
    with pytest.raises(RuleBroken, match="只用到"):
        publish_event(event)


def test_a_lecturer_who_is_asked_for_counts_too(app, publish):
    lecturer = db.session.scalars(select(Lecturer).order_by(Lecturer.id)).first()
    publish("东一", SOON, lecturer=lecturer, title="党课")
    assert any("党课" in use.sentence for use in new_uses(app, lecturer, today()))
    assert not any("党课" in use.sentence for use in new_uses(app, db.session.scalars(select(Place)).first(), today()))


def test_a_unit_that_moves_takes_its_calendar_along(eastern, publish, person):
    event = publish("东九", SOON)
    move_unit(eastern, unit_named("樵西村"), since=today(), basis="批复", by=person("lin"))
    db.session.commit()
    keeps = {
        login: db.session.scalar(select(Event.id).where(viewer_of(person(login)).may_edit(), Event.id == event.id))
        for login in ("wen", "jie")
    }
    assert keeps == {"wen": None, "jie": event.id}
