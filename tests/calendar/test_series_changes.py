"""这次和以后: a series is another from one of its dates on, or is no more; what people know keeps its identity."""

from dataclasses import replace
from datetime import date

import pytest
from sqlalchemy import select

from tests.actions import cancel_event, edit_event, move_event
from tests.calendar.answers import answer, enter
from tests.calendar.conftest import AUGUST, SEPTEMBER, at, events_of, loaded
from xiqiao.audit.models import Entry
from xiqiao.calendar import acts, series_rewriting
from xiqiao.calendar.act_queries import counts_of
from xiqiao.calendar.acts import take_back
from xiqiao.calendar.event_actions import discard_draft
from xiqiao.calendar.event_plan import texts_of
from xiqiao.calendar.models import Audience, Change, EventChange, EventState
from xiqiao.calendar.recurrence import Repeat, RepeatRule
from xiqiao.calendar.series import Series
from xiqiao.calendar.series_actions import change_following, end_series
from xiqiao.calendar.series_rewriting import units_waiting
from xiqiao.calendar.series_upkeep import due_series
from xiqiao.calendar.working_days import Shift
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.jobs.worker import run_next_job

NOVEMBER, YEAR_END = date(2026, 11, 1), date(2026, 12, 31)
TWELFTH = RepeatRule(Repeat.MONTHLY_DAY, day=12)
#: Too late to take back what was published at half past two.
ADJUSTMENT_KINDS = at(AUGUST, "16:00")


@pytest.fixture
def change(draw_series, person):
    """From 2026-11-01 on as said, decided on 2026-08-25; returns the series that goes on."""

    def make(series, *args, since=NOVEMBER, reason="场地调整", on=AUGUST, **more):
        drawn = draw_series(*args, **{"since": since, "until": YEAR_END, **more})
        made = change_following(series, since, drawn, reason, by=person("zhou"), at=at(on, "16:00"), today=on)
        db.session.commit()
        return db.session.get_one(Series, made.id)

    return make


def of_november(series):
    return next(event for event in events_of(series) if event.nominal == date(2026, 11, 5))


def told_of(event):
    query = select(EventChange).where(EventChange.event_id == event.id).order_by(EventChange.id)
    return list(db.session.scalars(query))


# -- change


def test_what_people_know_keeps_its_identity_and_is_told_old_and_new(repeat, change):
    series = repeat(until=YEAR_END)
    known = {event.nominal.month: (event.id, event.uid) for event in events_of(series)}
    following = change(series, rhythm=TWELFTH, starts="19:30", ends="21:00")
    events = events_of(following)
    assert [(event.id, event.uid) for event in events] == [known[11], known[12]]
    assert [event.day for event in events] == [date(2026, 11, 12), date(2026, 12, 14)]
    assert {(event.state, event.sequence, event.reason) for event in events} == {(EventState.MOVED, 1, "场地调整")}
    (change_told,) = told_of(events[0])
    assert change_told.what is Change.MOVED
    assert change_told.sentence == (
        "时间：2026年11月5日（周四）14:30–16:00 → 2026年11月12日（周四）19:30–21:00。原因：场地调整"
    )


def test_the_gap_of_a_deleted_draft_stays_a_gap_and_the_others_keep_their_dates(repeat, change):
    """A village plans for two branches; one of them will not hold November's."""
    both = {"units": ["东一", "东二"], "is_published": False}
    series = repeat("樵东村", until=YEAR_END, **both)
    discard_draft(next(event for event in events_of(series, "东一") if event.nominal.month == 11), by=None)
    db.session.commit()
    december = next(event.id for event in events_of(series, "东一") if event.nominal.month == 12)
    following = change(db.session.get_one(Series, series.id), "樵东村", rhythm=TWELFTH, **both)
    assert [(event.id, event.nominal) for event in events_of(following, "东一")] == [(december, date(2026, 12, 12))]
    assert [event.nominal.month for event in events_of(following, "东二")] == [11, 12]
    again = change(following, "樵东村", **both)
    assert [event.nominal for event in events_of(again, "东一")] == [date(2026, 12, 5)], "nor does it come back later"


def test_what_came_before_stays_as_it_is(repeat, change):
    series = repeat(until=YEAR_END)
    before = [(event.id, event.day, event.version) for event in events_of(series)][:2]
    following = change(series, rhythm=TWELFTH)
    series = db.session.get_one(Series, series.id)
    assert [(event.id, event.day, event.version) for event in events_of(series)] == before
    assert (series.until, series.planned_until) == (date(2026, 10, 31), date(2026, 10, 31))
    assert (following.continues_id, following.since, following.planned_until) == (series.id, NOVEMBER, YEAR_END)
    assert series.id not in due_series(date(2028, 1, 1))


def test_the_same_again_says_nothing_and_counts_nothing(repeat, change):
    event = of_november(change(repeat(until=YEAR_END)))
    assert (event.state, event.sequence, event.version, told_of(event)) == (EventState.PUBLISHED, 0, 1, [])


def test_what_went_its_own_way_was_cancelled_or_held_is_left_alone_and_not_doubled(repeat, change, draw_up):
    series = repeat(until=date(2027, 2, 28))
    by_hand, off, third, _ = (event for event in events_of(series) if event.nominal >= NOVEMBER)
    move_event(by_hand, at(date(2026, 11, 9)), at(date(2026, 11, 9), "16:00"), "书记出差")
    cancel_event(off, "停办")
    db.session.commit()
    before = [(event.day, event.state, event.version, event.sequence) for event in map(loaded, (by_hand.id, off.id))]
    following = change(series, rhythm=TWELFTH, until=date(2027, 2, 28))
    after = [(event.day, event.state, event.version, event.sequence) for event in map(loaded, (by_hand.id, off.id))]
    assert after == before
    events = events_of(following)
    assert [event.nominal.month for event in events] == [11, 12, 1, 2]  # one a month, none of them twice
    assert [event.id for event in events[:3]] == [by_hand.id, off.id, third.id]


def test_what_was_changed_by_hand_stays_and_the_rest_follows(repeat, change, draw_up):
    """A day that was put off keeps its day and gets the new place; a place of its own stays where it is."""
    series = repeat(until=YEAR_END)
    november, december = [event for event in events_of(series) if event.nominal >= NOVEMBER]
    move_event(november, at(date(2026, 11, 9)), at(date(2026, 11, 9), "16:00"), "台风")
    plan = draw_up("东一", december.day, title="每月主题党日", place_words="村委会二楼", audience=["东一", "东二"])
    plan = replace(plan, reply_until=at(date(2026, 12, 6)))
    edit_event(december, plan, reason="", drawn_from=december.version)
    db.session.commit()
    november, december = events_of(change(series, place_words="樵山文化中心", rhythm=TWELFTH))
    assert (november.day, november.place_label) == (date(2026, 11, 9), "樵山文化中心")
    assert (december.day, december.place_label) == (date(2026, 12, 14), "村委会二楼")
    assert texts_of(december)["audience"] == "东一、东二党员"
    assert december.reply_until == at(date(2026, 12, 13))


def test_surplus_is_cancelled_where_it_was_known_and_deleted_where_it_was_not(repeat, change):
    weekly = RepeatRule(Repeat.WEEKLY, weekday=3)
    known, draft = repeat(rhythm=weekly, until=YEAR_END), repeat(rhythm=weekly, until=YEAR_END, is_published=False)
    rest = [event.id for event in events_of(known) if event.nominal >= NOVEMBER][2:]
    change(known)
    assert {loaded(key).state for key in rest} == {EventState.CANCELLED}
    count = len(events_of(draft))
    rest = [event.id for event in events_of(draft) if event.nominal >= NOVEMBER][2:]
    following = change(draft, is_published=False)
    assert len(events_of(following)) == 2
    assert len(events_of(draft)) == count - len(rest) - 2


def test_more_dates_than_before_are_made_and_told_once(repeat, change):
    following = change(repeat(until=YEAR_END), rhythm=RepeatRule(Repeat.WEEKLY, weekday=3))
    events = events_of(following)
    assert [event.nominal for event in events[:2]] == [date(2026, 11, 5), date(2026, 11, 12)]
    assert (len(events), events[-1].nominal) == (9, YEAR_END)
    published = [change for event in events for change in told_of(event) if change.what is Change.PUBLISHED]
    assert [each.sentence for each in published] == ["每周四，共 7 次，第一次2026年11月19日（周四）14:30–16:00。"]


def test_drafts_of_a_series_that_is_now_published_at_once_are_published(repeat, change):
    series = repeat(until=YEAR_END, is_published=False)
    events = events_of(change(series))
    assert {event.state for event in events} == {EventState.PUBLISHED}
    assert [change.what for event in events for change in told_of(event)] == [Change.PUBLISHED]


def test_the_window_is_that_of_the_new_plan(repeat, change):
    series = repeat("樵东村", units=["东一"], window_days=5, until=YEAR_END)
    following = change(series, "樵东村", units=["东一"], window_days=1)
    assert (of_november(following).window_since, of_november(following).window_until) == (
        date(2026, 11, 4),
        date(2026, 11, 6),
    )
    assert of_november(change(following, "樵东村", units=["东一"])).window_since is None


@pytest.mark.parametrize(
    ("since", "reason", "field"),
    [
        (AUGUST, "场地调整", "since"),
        (date(2026, 8, 1), "场地调整", "since"),
        (date(2027, 1, 1), "场地调整", "since"),
        (NOVEMBER, "", "reason"),
    ],
)
def test_the_past_what_is_over_and_no_reason_are_refused(repeat, draw_series, person, since, reason, field):
    series = repeat(until=YEAR_END)
    drawn = draw_series(since=since)
    for action in (
        lambda: change_following(series, since, drawn, reason, by=person("zhou"), at=ADJUSTMENT_KINDS, today=AUGUST),
        lambda: end_series(series, since, reason, by=person("zhou"), at=ADJUSTMENT_KINDS, today=AUGUST),
    ):
        with pytest.raises(RuleBroken) as refusal:
            action()
        assert refusal.value.field == field


# -- end


def test_an_end_cancels_what_was_known_and_leaves_what_came_before(repeat, person):
    series = repeat(shift=Shift.KEEP, until=YEAR_END)
    act = end_series(series, NOVEMBER, "支部合并", by=person("zhou"), at=ADJUSTMENT_KINDS, today=AUGUST)
    assert counts_of(act.id).done == 2
    db.session.commit()
    states = [(event.nominal.month, event.state, event.reason) for event in events_of(series)]
    assert states == [
        (9, EventState.PUBLISHED, ""),
        (10, EventState.PUBLISHED, ""),
        (11, EventState.CANCELLED, "支部合并"),
        (12, EventState.CANCELLED, "支部合并"),
    ]
    assert db.session.get_one(Series, series.id).until == date(2026, 10, 31)
    entries = select(Entry.act).where(Entry.ref_kind == "series", Entry.ref_id == series.id).order_by(Entry.seq)
    assert list(db.session.scalars(entries)) == ["series.planned", "series.ended"]


def test_an_end_leaves_what_has_been_held_before_its_date_by_the_rhythm(repeat, person):
    series = repeat(shift=Shift.EARLIER, until=date(2027, 1, 31))
    on = date(2026, 12, 4)  # that of Saturday the fifth
    end_series(series, date(2026, 12, 5), "停办", by=person("zhou"), at=at(on), today=on)
    db.session.commit()
    assert [event.state for event in events_of(series)] == [EventState.PUBLISHED] * 4 + [EventState.CANCELLED]


def test_an_end_cancels_what_a_weekend_put_off_to_its_day(repeat, person):
    series = repeat(until=YEAR_END)
    monday = date(2026, 12, 7)  # that of Saturday the fifth
    end_series(series, monday, "停办", by=person("zhou"), at=ADJUSTMENT_KINDS, today=AUGUST)
    assert [event.day for event in events_of(series) if event.state is EventState.CANCELLED] == [monday]


def test_an_end_leaves_what_was_moved_by_hand_before_its_day_and_may_fall_on_the_last_day(repeat, person):
    last_day = date(2026, 11, 5)
    series = repeat("樵东村", units=["东一", "东二"], since=NOVEMBER, until=last_day)
    for event, day in zip(events_of(series), (date(2026, 11, 4), last_day), strict=True):
        move_event(event, at(day, "9:00"), at(day, "10:00"), "提前")
    end_series(series, last_day, "停办", by=person("zhou"), at=ADJUSTMENT_KINDS, today=AUGUST)
    assert [event.state for event in events_of(series)] == [EventState.MOVED, EventState.CANCELLED]


def test_an_end_in_portions_makes_others_wait_and_leaves_what_has_begun(repeat, person, monkeypatch):
    series, other = repeat(until=YEAR_END), repeat()
    monkeypatch.setattr(acts, "PORTION", 1)
    monkeypatch.setattr(acts, "now", lambda: at(date(2026, 11, 5)))
    zhou = {"by": person("zhou"), "at": ADJUSTMENT_KINDS}
    act = end_series(series, date(2026, 10, 1), "停办", today=AUGUST, **zhou)
    db.session.commit()
    assert (units_waiting(series), units_waiting(other)) == (1, 0)
    while run_next_job():
        pass
    assert [event.state is EventState.CANCELLED for event in events_of(series)] == [False, True, False, True]
    end_series(series, date(2026, 9, 20), "早些停", today=AUGUST, **zhou)
    take_back(act, **zhou)
    assert (units_waiting(series), series.until) == (1, date(2026, 9, 19)), "it was ended again since"


def test_what_was_planned_by_mistake_leaves_nothing_in_peoples_calendars(repeat, person):
    series, moment = repeat(until=YEAR_END, wants_reply=True), at(AUGUST, "14:50")
    first = events_of(series)[0]
    answer(first, "罗耀祥", at=moment)
    told = [texts_of(event) for event in events_of(series)]
    act = end_series(series, SEPTEMBER, "排错了", by=person("zhou"), at=moment, today=AUGUST)
    db.session.commit()
    assert [(event.id, event.state) for event in events_of(series)] == [(first.id, EventState.CANCELLED)], "answered"
    take_back(act, by=person("zhou"), at=moment)
    db.session.commit()
    assert [texts_of(event) for event in events_of(series)] == told, "ended by mistake, it runs on"
    assert {event.state for event in events_of(series)} == {EventState.PUBLISHED}
    assert db.session.get_one(Series, series.id).until == YEAR_END


def test_the_worker_goes_on_with_the_units_that_nobody_waits_for(repeat, change, person, monkeypatch):
    monkeypatch.setattr(series_rewriting, "BATCH_SIZE", 1)
    monkeypatch.setattr(series_rewriting, "today", lambda: AUGUST)
    series = repeat("樵东村", units=["东一", "东二"], until=YEAR_END, wants_reply=True)
    assert (units_waiting(series), {event.unit.short_name for event in events_of(series)}) == (1, {"东一"})
    with pytest.raises(RuleBroken, match="还没有全部办完"):
        change(series, "樵东村", units=["东一", "东二"])
    assert units_waiting(repeat()) == 0
    assert run_next_job()
    assert (units_waiting(series), len(events_of(series, "东二"))) == (0, 4)
    following = change(
        db.session.get_one(Series, series.id), "樵东村", units=["东一", "东二"], rhythm=TWELFTH, wants_reply=True
    )
    assert run_next_job()
    assert [event.day.day for event in events_of(following, "东二")] == [12, 14]
    end_series(
        db.session.get_one(Series, following.id), NOVEMBER, "停办", by=person("zhou"), at=ADJUSTMENT_KINDS, today=AUGUST
    )
    db.session.commit()
    assert {event.state for event in events_of(following)} == {EventState.CANCELLED}


def test_an_event_that_refuses_the_change_does_not_stop_the_worker(repeat, change, monkeypatch):
    both = {"units": ["东二", "东一"]}
    series = repeat("樵东村", until=YEAR_END, audience_kind=Audience.OPEN, **both)
    enter(events_of(series, "东一")[2], "罗耀祥", at=at(AUGUST))
    monkeypatch.setattr(series_rewriting, "BATCH_SIZE", 1)
    monkeypatch.setattr(series_rewriting, "today", lambda: AUGUST)
    following = change(series, "樵东村", **both)
    run_next_job()
    assert [event.audience for event in events_of(following, "东一")] == [Audience.OPEN, Audience.UNITS]


def test_a_series_can_begin_earlier(repeat, change):
    following = change(repeat(since=NOVEMBER, until=YEAR_END), since=SEPTEMBER)
    assert [event.nominal.month for event in events_of(following)] == [9, 10, 11, 12]


def test_a_unit_that_is_left_out_has_its_events_cancelled(repeat, change):
    series = repeat("樵东村", units=["东一", "东二"], until=YEAR_END)
    event_ids = [event.id for event in events_of(series, "东二") if event.nominal >= NOVEMBER]
    cancel_event(loaded(event_ids[0]), "先停的")
    following = change(series, "樵东村", units=["东一"])
    assert {event.unit.short_name for event in events_of(following)} == {"东一"}
    assert [loaded(key).reason for key in event_ids] == ["先停的", "场地调整"]
