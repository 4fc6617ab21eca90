"""这次和以后: a series is another from one of its dates on, or is no more; what people know keeps its identity."""

import re
from datetime import date
from functools import partial

import pytest

from tests.calendar.answers import answer, enter
from tests.calendar.helpers import (
    AUGUST,
    SEPTEMBER,
    THURSDAYS,
    YEAR_END,
    at,
    edit,
    events_of,
    put_off,
    run_jobs,
    told_of,
)
from tests.support.actions import cancel_event
from tests.support.cast import account, one, unit
from tests.support.log import logged
from xiqiao.audit.models import Entry
from xiqiao.calendar.bulk import actions as acts
from xiqiao.calendar.bulk.actions import undo_act
from xiqiao.calendar.bulk.queries import ActCounts, counts_of
from xiqiao.calendar.bulk.texts import message
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.calendar.days.texts import event_time_text, short_day
from xiqiao.calendar.events.actions import withdraw_event
from xiqiao.calendar.events.series import preview_of, refusing_events
from xiqiao.calendar.events.texts import audience_text, texts_of
from xiqiao.calendar.models import Audience
from xiqiao.calendar.series import rewriting as series_rewriting
from xiqiao.calendar.series.actions import change_following, end_series
from xiqiao.calendar.series.jobs import days_after_holiday_notice
from xiqiao.calendar.series.rewriting import continue_rewriting, units_waiting
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refusal_of
from xiqiao.jobs.worker import run_next_job

NOVEMBER = date(2026, 11, 1)
TWELFTH = RepeatRule(Repeat.MONTHLY_DAY, day=12)
BOTH = {"unit": "樵东村", "units": ["东一", "东二"]}
#: Too late to withdraw what was published at half past two.
LATE = at(AUGUST, "16:00")


@pytest.fixture
def repeat(repeat):
    return partial(repeat, until=YEAR_END)


@pytest.fixture
def change(draw_series):
    """From 2026-11-01 on as said, decided on 2026-08-25; returns the series that goes on."""

    def make(series, since=NOVEMBER, reason="场地调整", **more):
        drawn = draw_series(**{"until": YEAR_END, **more})
        made = change_following(series, since, drawn, reason, by=account("zhou"), at=LATE, today=AUGUST)
        db.session.commit()
        return made

    return make


def end(series, since=NOVEMBER, reason="停办", at=LATE):
    act = end_series(series, since, reason, by=account("zhou"), at=at, today=AUGUST)
    db.session.commit()
    return act


def dates_of(series, unit=None):
    return " ".join(f"{event.day:%m-%d}{event.state.label}" for event in events_of(series, unit))


@pytest.fixture
def in_batches(monkeypatch):
    """Each unit takes a transaction."""
    monkeypatch.setattr(series_rewriting, "BATCH_SIZE", 1)
    monkeypatch.setattr(series_rewriting, "today", lambda: AUGUST)


# -- change


def test_series_change_keeps_event_uids_and_announces_old_and_new_times(repeat, change):
    series = repeat(window_days=5)
    known = [event.uid for event in events_of(series)]
    following = change(series, date(2026, 11, 5), rhythm=TWELFTH, starts="19:30", ends="21:00", window_days=1)
    november, december = events_of(following)
    assert ([november.uid, december.uid], december.window_since, december.window_until) == (
        known[2:],
        date(2026, 12, 13),
        date(2026, 12, 15),
    )
    assert (dates_of(series), dates_of(following)) == ("09-07已发布 10-08已发布", "11-12已改期 12-14已改期")
    assert told_of(november) == [
        "周小敏改期2026-11-05|时间：2026年11月5日（周四）14:30–16:00 → 2026年11月12日（周四）19:30–21:00。原因：场地调整"
    ]
    assert (series.until, series.planned_until, series.version) == (date(2026, 11, 4), series.until, 2)
    assert (following.continues_id, following.planned_until, following.created_by_name) == (
        series.id,
        YEAR_END,
        "周小敏",
    )
    assert logged(about=series)[1] == "周小敏系列活动 每月主题党日 从2026年11月5日起改为每月12日：场地调整"


def test_changing_a_monthly_series_leaves_exactly_one_event_in_each_month(repeat, draw_series):
    today = date(2026, 12, 26)

    def change_to(series, number, since):
        drawn = draw_series(rhythm=RepeatRule(Repeat.MONTHLY_DAY, day=number), since=since)
        assert preview_of(drawn, today, replaced=series).dates[0].nominal > date(2026, 12, 31)
        return change_following(series, since, drawn, "调整", by=account("zhou"), at=at(today), today=today)

    def days(*all_series):
        events = [event for series in all_series for event in events_of(series) if event.state.value != "cancelled"]
        assert [event.day.month for event in events if event.title == "庆七一"] == [7]
        return " ".join(f"{event.day:%m-%d}" for event in events)

    first = repeat(since=date(2026, 12, 1), until=None, on=today)
    edit(events_of(first)[7], title="庆七一")
    put_off(events_of(first)[4], date(2027, 4, 2))
    second = change_to(first, 28, today + ONE_DAY)
    assert days(first, second) == "12-07 01-28 02-26 03-29 04-02 05-28 06-28 07-28 08-30 09-28 10-28 11-29 12-28"
    third = change_to(second, 5, date(2027, 6, 10))
    assert days(second, third).startswith("01-28 02-26 03-29 04-02 05-28 06-28 07-05 08-05 09-06 10-08 11-05 12-06 01")


def test_weekly_or_quarterly_change_neither_duplicates_nor_loses_an_event(repeat, change):
    for repeat_by, old, new, since, expected in (
        (Repeat.WEEKLY, {"weekday": 0}, {"weekday": 2}, date(2026, 12, 15), "12-07 12-14 | 12-23 12-30"),
        (Repeat.WEEKLY, {"weekday": 4}, {"weekday": 0}, date(2026, 12, 16), "12-04 12-11 | 12-18 12-21 12-28"),
        (Repeat.QUARTERLY, {"month": 3, "day": 9}, {"month": 1, "day": 9}, date(2026, 12, 2), " | 12-09"),
    ):
        series = repeat(rhythm=RepeatRule(repeat_by, **old), since=date(2026, 12, 1), until=date(2027, 1, 1))
        until = date(2027, 1, 31) if repeat_by is Repeat.QUARTERLY else YEAR_END
        following = change(series, since, rhythm=RepeatRule(repeat_by, **new), until=until)
        days = [" ".join(re.findall(r"(12-\d+)已[发改]", dates_of(part))) for part in (series, following)]
        assert " | ".join(days) == expected


def test_final_event_keeps_its_date_if_the_new_date_is_after_the_series_end(repeat, change):
    following = change(repeat(), rhythm=TWELFTH, until=date(2026, 12, 10))
    assert dates_of(following) == "11-12已改期 12-07已发布"


def test_saving_an_unchanged_series_announces_nothing(repeat, change):
    event = events_of(change(repeat(window_days=1)))[0]
    assert (event.version, told_of(event), event.window_since, event.window_until) == (1, [], None, None)


def test_series_change_updates_an_event_audience_that_was_not_edited_by_hand(repeat, change):
    following = change(repeat(audience=["东一", "机关一支部"]), audience=["东二"])
    assert audience_text(events_of(following)[0]) == "东二党员"


def test_series_change_keeps_manual_edits_and_cancellations(repeat, change):
    """A day that was put off keeps its day and gets the new place; a place of its own stays where it is."""
    series = repeat(since=date(2026, 12, 1), until=date(2027, 3, 31))
    own_place, own_day, off, _ = events_of(series)
    edit(
        own_day,
        "台风",
        starts_at=at(date(2027, 1, 9), "0:00"),
        ends_at=at(date(2027, 1, 9), "24:00"),
        is_whole_day=True,
    )
    edit(own_place, place_words="二楼", audience_units=[unit("东二")], reply_until=at(date(2026, 12, 6)))
    cancel_event(off, "停办")
    assert (own_place.is_own_way, off.is_provisional) == (False, False)
    following = change(series, date(2026, 12, 1), place_words="礼堂", rhythm=TWELFTH, until=series.until)
    assert [
        f"{event_time_text(event)}{event.place_label}，{audience_text(event)}" for event in events_of(following)
    ] == [
        "2026年12月14日（周一）14:30–16:00二楼，东二党员",
        "2027年1月9日（周六）全天礼堂，东一党员",
        "2027年2月14日（周日）14:30–16:00东一党群服务站，东一党员",
        "2027年3月12日（周五）14:30–16:00礼堂，东一党员",
    ]
    assert own_place.reply_until == at(date(2026, 12, 13))


def test_series_change_cancels_surplus_published_events_and_deletes_surplus_drafts(repeat, change):
    for is_published, left in ((True, "11-12已取消 11-19已取消 11-26已取消"), (False, "")):
        series = repeat(rhythm=THURSDAYS, since=NOVEMBER, until=date(2026, 11, 30), is_published=is_published)
        change(series)
        assert dates_of(series) == left


def test_added_dates_and_newly_published_drafts_are_announced_once(repeat, change):
    for is_published, told in ((True, "共 7 次，第一次2026年11月12日"), (False, "共 9 次，第一次2026年11月5日")):
        events = events_of(change(repeat(is_published=is_published), rhythm=THURSDAYS))
        assert [event.nominal.day for event in events] == [5, 12, 19, 26, 3, 10, 17, 24, 31]
        assert [text for event in events for text in told_of(event) if "发布" in text] == [
            f"周小敏发布|每周四，{told}（周四）14:30–16:00。"
        ]


def test_changing_or_ending_a_series_needs_a_reason_and_a_valid_future_day(repeat, change):
    series = repeat()
    for since, reason, sentence in (
        (AUGUST, "停办", "只能改以后的"),
        (YEAR_END + ONE_DAY, "停办", "到2026年12月31日为止"),
        (NOVEMBER, "", "请写明原因"),
    ):
        for action in (change, end):
            assert sentence in refusal_of(action, series, since, reason)
    assert "没有日期" in refusal_of(change, series, YEAR_END)


# -- end


def test_ending_a_series_cancels_later_published_events_and_keeps_earlier_ones(repeat):
    """The Monday is that of Saturday the fifth."""
    series, monday = repeat("樵东村", units=["东一"], until=None), date(2026, 12, 7)
    act = end(series, monday)
    assert act.unit == series.unit, "the branch cannot withdraw it"
    assert dates_of(series).startswith("09-07已发布 10-08已发布 11-05已发布 12-07已取消 01-05已取消")
    assert (series.until, act.title) == (monday - ONE_DAY, f"停办，{short_day(monday)}起结束“每月主题党日”，9 次")
    assert (
        message(act, [], [])
        == f"【不再举行】每月主题党日从{short_day(monday)}起不再举行\n原因：停办\n\n{series.unit.name}　8月25日"
    )
    assert logged(about=series)[1] == "周小敏系列活动 每月主题党日 从2026年12月7日起不再举行，涉及 9 次：停办"
    undo_act(act, by=account("zhou"), at=LATE)
    assert (series.until, series.planned_until, series.version) == (None, date(2027, 9, 1), 3)
    assert counts_of(end(series, date(2028, 1, 1)).id) == ActCounts()
    assert series.planned_until == date(2027, 9, 1)


def test_ending_a_series_keeps_an_event_that_was_moved_ahead_of_the_end_date(repeat, change):
    last_day = date(2026, 11, 5)
    for action in (end, partial(change, unit="西一")):
        series = repeat(since=NOVEMBER, until=last_day, units=["东一", "东二", "机关一支部"])
        moved, unmoved, cancelled = events_of(series)
        put_off(moved, last_day - ONE_DAY)
        put_off(unmoved, last_day, "9:00")
        cancel_event(cancelled, "先停的")
        action(series, last_day, "停办")
        assert [event.reason for event in events_of(series)] == ["台风", "停办", "先停的"]
    assert "涉及 1 次" in one(Entry, act="series.ended").sentence


def test_ending_a_series_in_batches_skips_events_that_have_begun_meanwhile(repeat, monkeypatch):
    series, other = repeat(), repeat()
    monkeypatch.setattr(acts, "PORTION", 1)
    monkeypatch.setattr(acts, "now", lambda: at(date(2026, 11, 5)))
    act = end(series, date(2026, 10, 1))
    assert (units_waiting(series), units_waiting(other)) == (1, 0)
    run_jobs()
    assert dates_of(series) == "09-07已发布 10-08已取消 11-05已发布 12-07已取消"
    end(series, date(2026, 9, 20))
    undo_act(act, by=account("zhou"), at=LATE)
    assert (units_waiting(series), series.until) == (1, date(2026, 9, 19)), "it was ended again since"


def test_series_reports_how_many_units_are_pending_during_a_batched_undo(repeat, monkeypatch):
    series = repeat(**BOTH)
    act = end(series, date(2026, 12, 1))
    monkeypatch.setattr(acts, "PORTION", 1)
    undo_act(act, by=account("zhou"), at=LATE)
    assert units_waiting(series) == 1


def test_legacy_job_to_end_a_series_still_runs(repeat, in_batches):
    series = repeat(is_published=False, **BOTH)
    run_next_job()
    continue_rewriting(None, series.id, str(NOVEMBER), str(YEAR_END), "停办", None, [unit.id for unit in series.units])
    run_jobs()
    assert dates_of(series) == "09-07草稿 10-08草稿 09-07草稿 10-08草稿"


def test_ending_a_newly_published_series_deletes_the_events_that_have_no_replies(repeat):
    series, moment = repeat(wants_reply=True), at(AUGUST, "14:50")
    events = events_of(series)
    answer(events[-1], "罗耀祥", at=moment)
    withdraw_event(events[1], by=None, at=moment)
    before = list(map(texts_of, events)), dates_of(series)
    act = end(series, SEPTEMBER, at=moment)
    assert dates_of(series) == "12-07已取消", "answered"
    undo_act(act, by=account("zhou"), at=moment)
    assert (list(map(texts_of, events_of(series))), dates_of(series)) == before, "ended by mistake, it runs on"


def test_background_worker_creates_series_events_for_the_remaining_units(repeat, change, in_batches):
    series = repeat("樵东村", units=["东一", "东二", "西一"])
    assert (units_waiting(series), units_waiting(repeat()), dates_of(series, "东二")) == (2, 0, "")
    assert "还没有全部办完" in refusal_of(change, series)
    run_jobs()
    following = change(series, rhythm=TWELFTH, **BOTH)
    assert units_waiting(series) == units_waiting(following) == 2
    run_jobs()
    assert (dates_of(following, "东二"), dates_of(series, "西一")) == (
        "11-12已改期 12-14已改期",
        "09-07已发布 10-08已发布",
    )
    assert re.fullmatch("周小敏.*原因：场地调整", told_of(events_of(following)[-1])[-1])


def test_unchangeable_event_aborts_a_series_change_unless_it_runs_in_the_background(repeat, change, in_batches):
    series = repeat(audience_kind=Audience.OPEN)
    enter(events_of(series)[2], "罗耀祥", at=LATE)
    db.session.commit()
    with pytest.raises(RuleBroken, match=r"东一.*11月5日 周四的一次：已有 1 人报名"):
        change(series)
    db.session.rollback()
    following = change(series, units=["东二", "东一"], rhythm=TWELFTH)
    run_next_job()
    stayed, moved = events_of(following, "东一")
    assert (stayed.audience, moved.audience) == (Audience.OPEN, Audience.UNITS)
    assert (refusing_events(following, AUGUST), stayed.refusal[:8]) == ([stayed], "已有 1 人报名")
    assert stayed.id not in days_after_holiday_notice(AUGUST)
    put_off(stayed, date(2026, 11, 12))
    assert refusing_events(following, AUGUST) == []


def test_starting_a_series_earlier_does_not_change_an_event_held_today(repeat, change):
    series = repeat(since=NOVEMBER)
    put_off(events_of(series)[0], AUGUST, "19:00", "20:00")
    events = events_of(change(series, SEPTEMBER, place_words="礼堂"))
    assert [f"{event.nominal.month}{event.place_words[:2]}" for event in events] == [
        "9礼堂",
        "10礼堂",
        "11东一",
        "12礼堂",
    ]
