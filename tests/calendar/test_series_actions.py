"""A series: planned at once for all its units up to a year ahead, told once, and planned on each night."""

from datetime import date, timedelta

import pytest
from sqlalchemy import func, select, update

from tests.actions import cancel_event, edit_event, mark_held, move_event
from tests.calendar.conftest import AUGUST, SEPTEMBER, at, events_of, unit_named
from tests.calendar.test_holidays import enter
from xiqiao.audit.models import Entry
from xiqiao.calendar.date_format import event_time_text
from xiqiao.calendar.models import Audience, Change, Event, EventChange, EventState, Part, Theme
from xiqiao.calendar.queries import hall_of
from xiqiao.calendar.recurrence import Repeat, RepeatRule
from xiqiao.calendar.series import Series, checked_dates, days_ahead, preview_of
from xiqiao.calendar.series_actions import plan_series
from xiqiao.calendar.series_upkeep import (
    DUPLICATE_REASON,
    MOVE_REASON,
    days_after_holiday_notice,
    due_series,
    extend_series,
    provisional_corrections,
    realign,
    set_provisional,
)
from xiqiao.calendar.working_days import Shift
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.organisation.models import Ending

THURSDAYS = RepeatRule(Repeat.WEEKLY, weekday=3)
YEAR_END = date(2026, 12, 31)


def days_of(events):
    return [event.day.isoformat() for event in events]


# -- the dates


@pytest.mark.parametrize(
    ("shift", "days"),
    [
        (Shift.LATER, "2026-09-07 2026-10-08 2026-11-05 2026-12-07"),
        (Shift.EARLIER, "2026-09-04 2026-10-08 2026-11-05 2026-12-04"),  # October has its own, after 国庆
        (Shift.KEEP, "2026-09-05 2026-10-05 2026-11-05 2026-12-05"),
    ],
)
def test_the_fifth_is_put_off_brought_forward_or_kept_around_weekends_and_guoqing(draw_series, shift, days):
    dates = checked_dates(draw_series(shift=shift, until=YEAR_END), AUGUST)
    assert " ".join(each.actual.day.isoformat() for each in dates) == days
    assert all(each.nominal.day == 5 for each in dates)


def test_what_a_holiday_moves_into_the_next_week_gives_way_to_the_date_of_that_week(draw_series):
    """The Tuesday of the Spring Festival would be held on the Monday after it, a day before the next one."""
    weekly = draw_series(rhythm=RepeatRule(Repeat.WEEKLY, weekday=1), since=date(2028, 1, 17), until=date(2028, 2, 9))
    dates = [each.actual.day.isoformat() for each in checked_dates(weekly, AUGUST)]
    assert dates == ["2028-01-18", "2028-02-01", "2028-02-08"]
    weekly = draw_series(rhythm=THURSDAYS, since=date(2026, 9, 28), until=date(2026, 10, 16))
    assert [each.actual.day.day for each in checked_dates(weekly, AUGUST)] == [8, 15], "two on one day are one"
    saturdays = draw_series(
        rhythm=RepeatRule(Repeat.WEEKLY, weekday=5), since=date(2026, 11, 1), until=date(2026, 11, 15)
    )
    assert [each.actual.day.day for each in checked_dates(saturdays, AUGUST)] == [9, 16], "moved each week, one a week"


# -- planning


def test_each_unit_has_an_event_of_its_own_for_its_own_people(repeat):
    series = repeat("樵东村", units=["樵东村", "东一", "东二"], audience=["西一"], until=YEAR_END)
    assert [(event.day.month, count) for event, count in days_ahead(series, date(2026, 11, 5))] == [(11, 3), (12, 3)]
    for name in ("樵东村", "东一", "东二"):
        events = events_of(series, name)
        assert days_of(events) == ["2026-09-07", "2026-10-08", "2026-11-05", "2026-12-07"]
        for event in events:
            assert [unit.short_name for unit in event.units_as(Part.AUDIENCE)] == [name]
            assert [unit.short_name for unit in event.units_as(Part.HOLDER)] == [name]


def test_it_is_told_once_to_each_unit_and_is_one_entry_of_the_log(repeat):
    series = repeat("樵东村", units=["东一", "东二"], until=YEAR_END)
    told = db.session.scalars(
        select(EventChange).join(Event).where(Event.series_id == series.id).order_by(EventChange.id)
    ).all()
    assert [change.what for change in told] == [Change.PUBLISHED, Change.PUBLISHED]
    assert told[0].sentence == "每月5日，共 4 次，第一次2026年9月7日（周一）14:30–16:00。"
    entries = select(Entry).where(Entry.ref_kind == "series", Entry.ref_id == series.id)
    assert [(entry.facts["units"], entry.facts["events"]) for entry in db.session.scalars(entries)] == [(2, 8)]


def test_drafts_are_told_to_nobody_until_each_branch_publishes_its_own(repeat):
    series = repeat("樵东村", units=["东一", "东二"], is_published=False, place_words="")
    assert {event.state for event in events_of(series)} == {EventState.DRAFT}
    assert not db.session.scalar(select(func.count(EventChange.id)).join(Event).where(Event.series_id == series.id))


@pytest.mark.parametrize(
    ("more", "field"),
    [
        ({"until": date(2026, 8, 31)}, "until"),
        ({"ends": "14:30"}, "ends"),
        ({"audience_kind": Audience.INVITED}, "invitees"),
    ],
)
def test_what_no_series_can_be_is_refused_before_its_dates_are_shown(draw_series, more, field):
    drawn = draw_series(**more)
    for action in (
        lambda: preview_of(drawn, AUGUST),
        lambda: plan_series(drawn, by=None, at=at(AUGUST), today=AUGUST),
    ):
        with pytest.raises(RuleBroken) as refusal:
            action()
        assert refusal.value.field == field


def test_the_preview_names_what_takes_place_in_the_same_months_or_on_the_same_days(draw_series, publish):
    for title, month, day in (("当天", 3, 14), ("当月", 3, 29), ("下月", 4, 1)):
        publish(day=date(2030, month, day), title=title)
    cancel_event(publish(day=date(2030, 3, 14)), "停办")
    march = {"since": date(2030, 3, 1), "until": date(2030, 3, 31)}
    for more, titles in (({}, {"当天", "当月"}), ({"rhythm": THURSDAYS}, {"当天"})):
        assert {title for title, _ in preview_of(draw_series(**march, **more), AUGUST).similar_events} == titles


def test_more_than_five_thousand_events_at_once_are_refused_and_none_is_planned(draw_series):
    names = ["东一", "东二", "西一", "机关一支部"]
    drawn = draw_series("西樵镇", units=names, rhythm=THURSDAYS, since=date(2002, 1, 3))
    old_values = db.session.scalar(select(func.count(Event.id)))
    with pytest.raises(RuleBroken, match="最多 5000 次") as refusal:
        plan_series(drawn, by=None, at=at(AUGUST), today=AUGUST)
    assert refusal.value.field == "until"
    assert db.session.scalar(select(func.count(Event.id))) == old_values


# -- going on


def test_nothing_is_due_while_eleven_months_are_planned(repeat):
    series = repeat()
    assert series.id not in due_series(AUGUST)
    assert series.id not in due_series(AUGUST + timedelta(days=30))
    assert series.id in due_series(AUGUST + timedelta(days=40))


def test_a_series_goes_on_up_to_a_year_ahead_and_nobody_is_told_again(repeat):
    series = repeat("樵东村", units=["东一", "东二"])
    old_values = len(events_of(series, "东一"))
    told = select(func.count(EventChange.id)).join(Event).where(Event.series_id == series.id)
    assert db.session.scalar(told) == 2
    on = date(2026, 10, 20)
    assert extend_series(series, on, now()) == 4
    db.session.flush()
    assert series.planned_until == date(2027, 10, 20)
    events = events_of(series, "东一")
    assert len(events) == old_values + 2
    assert [event.nominal for event in events[-2:]] == [date(2027, 9, 5), date(2027, 10, 5)]
    assert {event.state for event in events} == {EventState.PUBLISHED}
    assert db.session.scalar(told) == 2
    assert extend_series(series, on, now()) == 0


def test_where_its_place_has_closed_a_series_goes_on_at_the_place_of_its_last_event(repeat):
    hall = hall_of(unit_named("东一"))
    series = repeat("樵东村", units=["东一", "东二"], place=hall, place_words="")
    for event in events_of(series):
        event.place, event.place_words = None, event.unit.short_name
    cancel_event(last := events_of(series, "东一")[-1], "停办")
    last.place_words = "别处"
    hall.closed_on, hall.closing_reason = SEPTEMBER, "危房"
    db.session.commit()
    assert extend_series(series, date(2026, 10, 20), now()) == 4
    for name in ("东一", "东二"):
        event = events_of(series, name)[-1]
        assert (event.place_label, event.state) == (name, EventState.PUBLISHED)
    with pytest.raises(RuleBroken, match="只用到"):
        repeat(place=hall)


def test_a_series_with_an_end_is_planned_up_to_it_and_no_further(repeat):
    series = repeat(until=date(2027, 9, 30))
    assert series.id in due_series(date(2027, 1, 10))
    extend_series(series, date(2027, 1, 10), now())
    assert series.planned_until == date(2027, 9, 30)
    assert series.id not in due_series(date(2027, 12, 1))


def test_a_series_goes_no_further_than_its_theme(repeat):
    series = repeat()
    series.planned_until, series.theme.until_year = date(2028, 11, 30), 2028
    assert extend_series(series, date(2028, 6, 1), now()) == 1
    assert series.planned_until == date(2028, 12, 31)
    with pytest.raises(RuleBroken, match="在2029年没有启用"):
        repeat(since=date(2028, 12, 1))


def test_units_that_ended_get_no_further_events(repeat):
    series = repeat("樵东村", units=["东一", "东二"])
    gone = unit_named("东二")
    gone.ended_on, gone.ending, gone.ending_basis = date(2026, 10, 1), Ending.DISSOLVED, "批复"
    db.session.commit()
    extend_series(db.session.get_one(Series, series.id), date(2026, 10, 20), now())
    db.session.flush()
    assert len(events_of(series, "东一")) == len(events_of(series, "东二")) + 2


def test_what_can_no_longer_be_published_as_it_is_comes_as_a_draft(repeat):
    series = repeat(until=None)
    db.session.execute(update(Theme).where(Theme.id == series.theme_id).values(needs_teaching=True))
    db.session.commit()
    assert extend_series(db.session.get_one(Series, series.id), date(2026, 10, 20), now()) == 2
    db.session.flush()
    assert [event.state for event in events_of(series)[-2:]] == [EventState.DRAFT] * 2


# -- a notice that comes in

SPRING_2027 = "元旦：1月1日放假。春节：2月5日至11日放假，共7天。2月13日（周六）上班。清明节：4月3日至5日放假，共3天。"


@pytest.fixture
def late_notice(repeat):
    """A series over 2027, planned without its notice; then the notice comes in."""
    series = repeat("樵东村", units=["东一", "东二"])
    before = {event.nominal: event.day for event in events_of(series, "东一")}
    assert before[date(2027, 2, 5)] == date(2027, 2, 9)  # the law alone: from 除夕 to 初三, and a weekend
    enter(2027, SPRING_2027)
    return series


def misplaced_in(series, today=AUGUST):
    """Only those of this series: the demonstration has others."""
    own = {event.id for event in events_of(series)}
    return {key: day for key, day in days_after_holiday_notice(today).items() if key in own}


def test_a_notice_moves_what_was_provisional_and_says_so(late_notice):
    found = misplaced_in(late_notice)
    assert set(found.values()) == {date(2027, 2, 12)}
    assert realign(found, AUGUST, now()) == 2
    db.session.flush()
    event = next(each for each in events_of(late_notice, "东一") if each.nominal == date(2027, 2, 5))
    assert (event.day, event.state, event.is_own_way) == (date(2027, 2, 12), EventState.MOVED, False)
    assert event.reason == MOVE_REASON
    (change,) = db.session.scalars(select(EventChange).where(EventChange.event_id == event.id))
    assert "2027年2月9日" in change.sentence
    assert "→ 2027年2月12日" in change.sentence
    assert misplaced_in(late_notice) == {}


def provisional(series):
    """The dates by the rhythm that are 暂定."""
    db.session.expire_all()
    return [event.nominal.isoformat() for event in events_of(series, "东一") if event.is_provisional]


def label():
    for is_provisional, events in provisional_corrections(AUGUST).items():
        set_provisional(events, is_provisional=is_provisional, at=now())


def test_days_that_hang_on_a_notice_are_provisional_until_it_is_in(repeat):
    series = repeat("樵东村", units=["东一"])
    assert provisional(series) == [f"2027-0{month}-05" for month in range(1, 9)]
    (january,) = [event for event in events_of(series) if event.nominal == date(2027, 1, 5)]
    assert event_time_text(january) == "2027年1月5日（周二）14:30–16:00（暂定）"
    enter(2027, SPRING_2027)
    assert provisional(series)  # until the night has moved what the notice moves
    realign(days_after_holiday_notice(AUGUST), AUGUST, now())
    label()
    assert provisional(series) == []
    assert provisional_corrections(AUGUST) == {False: [], True: []}


def test_a_day_that_was_chosen_by_hand_or_has_passed_is_certain(repeat):
    series = repeat("樵东村", units=["东一"])
    (january,) = [event for event in events_of(series) if event.nominal == date(2027, 1, 5)]
    later_day = timedelta(days=1)
    move_event(january, january.starts_at + later_day, january.ends_at + later_day, "借不到会议室")
    label()
    assert "2027-01-05" not in provisional(series)
    assert [
        event.nominal for event in events_of(series) if event.id in provisional_corrections(date(2027, 3, 5))[False]
    ] == [
        date(2027, 2, 5),
        date(2027, 3, 5),
    ]


def test_what_was_changed_by_hand_or_cancelled_stays_where_it_is(repeat, draw_up):
    series = repeat("西樵镇", units=["东一", "东二", "西一"])
    by_hand, off, held = (event for event in events_of(series) if event.nominal == date(2027, 2, 5))
    mark_held(held)
    edit_event(
        by_hand, draw_up("东一", day=by_hand.day, starts="9:00"), reason="借到了会议室", drawn_from=by_hand.version
    )
    cancel_event(off, "停办")
    enter(2027, SPRING_2027)
    assert misplaced_in(series) == {}
    assert realign({by_hand.id: None, off.id: None}, AUGUST, now()) == 0, "also if that was done meanwhile"


def test_what_has_passed_is_not_moved_any_more(late_notice):
    assert misplaced_in(late_notice, date(2027, 2, 8))
    assert misplaced_in(late_notice, date(2027, 2, 9)) == {}
    enter(2027, "元旦：1月1日放假。")  # 2月5日 is worked after all
    assert [bool(misplaced_in(late_notice, date(2027, 2, day))) for day in (4, 5)] == [True, False]


def test_an_event_that_would_share_day_or_week_with_another_of_its_series_is_given_up(repeat):
    series = repeat(rhythm=THURSDAYS, since=date(2027, 1, 1))
    for last in (10, 13):
        enter(2027, f"元旦：1月1日放假。春节：1月7日至{last}日放假。")
        assert list(misplaced_in(series).values()) == [None]
    realign(misplaced_in(series), AUGUST, now())
    (off,) = [each for each in events_of(series) if each.state is EventState.CANCELLED]
    assert (off.nominal, off.reason) == (date(2027, 1, 7), DUPLICATE_REASON)
