"""Series show their dates before they are saved, and go on or end from a day."""

import re
from datetime import date
from operator import attrgetter

import pytest

from tests.calendar.helpers import events_of, published
from tests.calendar.planning.helpers import offered
from tests.support.cast import one, unit
from tests.support.undo import assert_undo_restores
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.days.working_days import Shift
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Audience
from xiqiao.core.clock import today
from xiqiao.core.dates import ONE_DAY


def series_said(ids, **more):
    return {
        "title": "每月学习",
        "theme_id": ids["theme_id"],
        "kinds": ids["kinds"],
        "on_day": "5",
        "since": "2026-09-01",
        "until": "2026-12-31",
        "starts": "14:30",
        "ends": "16:00",
        "place_words": "祠堂",
        "units": [ids["east"]],
        "is_published": "y",
        **more,
    }


def test_only_the_village_can_move_an_event_outside_its_date_window(visitor, repeat):
    event = events_of(repeat("樵东村", units=["东一"], window_days=3, since=today() + 9 * ONE_DAY))[0]
    feng, wen, path = visitor("feng"), visitor("wen"), f"/calendar/events/{event.id}"
    said, far = {"reason": "出差", "is_off": "y"}, event.window_until + ONE_DAY
    together = f"/calendar/acts/new/move?chosen={event.id}"
    for form in (f"{path}/move", f"{path}/edit", together):
        for day in (event.window_since - ONE_DAY, far):
            assert "与安排的单位商量" in feng.fill_in(form, status=422, day=day, **said)
    for planner, form, day in (
        (feng, f"{path}/move", event.window_since),
        (feng, together, event.window_until),
        (wen, f"{path}/move", far),
    ):
        planner.fill_in(form, day=day, **said)
        assert event.day == day
    feng.fill_in(f"{path}/edit", place_words="祠堂")  # which the branch may choose on any day
    assert ("查看系列活动" in feng.open(path), "查看系列活动" in wen.open(path)) == (False, True)


def test_series_preview_shows_dates_shifted_by_holidays_before_saving(visitor, ids, monkeypatch):
    monkeypatch.setattr("xiqiao.calendar.series.rewriting.BATCH_SIZE", 1)
    published("东一", date(2026, 9, 20))
    wen, path = visitor("wen"), f"/calendar/series/new?unit={ids['village']}"
    assert list(map(wen.open(path).form(path)["fields"].get, ("since", "units", "on_day", "is_published"))) == [
        str(today()),
        None,
        "5",
        "y",
    ]
    first = wen.fill_in(path, status=200, **series_said(ids, ends="", units=[0, ids["village"]], invitees="何炳坤"))
    assert f"2026年10月8日（周四）（原为 {short_day(date(2026, 10, 5))}，遇休息日调整）" in first
    assert "同一个月已有“" in first
    assert "还有 1 个单位的活动正在后台办理" in wen.open(wen.submit(first, path, status=303).location)
    series = one(Series, title="每月学习")
    assert (series.rhythm_text, series.audience, series.units) == (
        "每月5日 14:30–16:30",
        Audience.INVITED,
        [unit("东一"), unit("东二")],
    )


def test_series_form_shows_a_new_preview_if_the_schedule_or_units_are_changed(visitor, ids):
    wen, path = visitor("wen"), f"/calendar/series/new?unit={ids['village']}"
    page = wen.fill_in(path, status=200, **series_said(ids, repeat="weekly", weekday=3))
    assert "最近 12 次： 2026年9月3日" in page.words
    for more in ({"until": "2027-06-30"}, {"units": ids["village"]}, {"shift": "keep"}, {"weekday": 4}):
        page = wen.submit(page, path, status=200, **more)
    wen.submit(page, path, status=303, starts="23:00", ends="", window_days="", audience_units=None)
    assert one(Series, title="每月学习").rhythm_text == "每周五 23:00–24:00"


def test_invalid_series_form_shows_validation_errors(visitor, ids):
    feng, path = visitor("feng"), f"/calendar/series/new?unit={ids['east']}"
    page = feng.open(path)
    for more, sentences in (
        ({"since": "2026-9-6", "until": "2026-10-4"}, "没有日期"),
        (
            {"on_day": "", "since": "", "units": None, "window_days": 32, "starts": "", "invitees": "没有这人"},
            "请填写几日|请填写开始日期|应在 0 到 31 之间|请填写开始时间|名册里没有",
        ),
        ({"on_day": 32, "month": 13}, "应在 1 到 31 之间|应在 1 到 12 之间"),
        ({"repeat": "quarterly", "month": 4}, "请填写几月（1 到 3）"),
        ({"repeat": "yearly", "month": "", "on_day": 31}, "请填写几月（1 到 12）"),
        ({"repeat": "lunar", "month": 1, "on_day": 31}, "农历一个月最多 30 天"),
        ({"repeat": "daily"}, "每月学习"),
    ):
        response = feng.submit(page, path, status=422, **series_said(ids, **more))
        assert [sentence for sentence in sentences.split("|") if sentence not in response] == [], more


def test_series_form_lists_individual_branches_only_if_there_are_few(visitor, ids, monkeypatch):
    for unit_key, most, units, audience in (
        ("village", 2, "0 3 4 5", "3 4 5"),
        ("village", 1, "0 3", "3 4 5"),
        ("east", 2, "4", "4 15 16"),
    ):
        monkeypatch.setattr("xiqiao.calendar.series.forms.MOST_NAMED", most)
        page = visitor("wen").open(f"/calendar/series/new?unit={ids[unit_key]}")
        assert (offered(page, "units"), offered(page, "audience_units")) == (units, audience)


@pytest.mark.parametrize("is_published", [False, True])
def test_undoing_the_end_of_a_series_restores_its_deleted_events(visitor, repeat, is_published):
    series = repeat("东一", on=today(), since=today(), is_published=is_published)
    feng, path = visitor("feng"), f"/calendar/series/{series.id}/end"
    assert_undo_restores(
        "calendar.bulk.event_changes._end",
        feng,
        lambda: feng.fill_in(path, reason="停办"),
        undo=lambda page: feng.submit(page, "/calendar/acts/1/taking-back", status=303),
        kept=["event_act", "event_in_act"],
    )


def test_series_change_is_previewed_and_then_saved_as_a_new_series(visitor, repeat):
    series, tomorrow = repeat("东一", on=today(), since=today()), today() + ONE_DAY
    feng, path = visitor("feng"), f"/calendar/series/{series.id}/change"
    assert "请写明原因" in feng.fill_in(path, status=422)
    page = feng.fill_in(path, status=200, starts="17:00", on_day=12, reason="场地调整")
    assert 'value="18:30"' in page, "an end before the new start was left there, and the length is kept"
    assert "已有“每月主题党日”" not in page
    saved = feng.submit(page, path, status=303).location
    assert "有人刚刚改过" in feng.submit(page, path, status=409), "an old page would double the events"
    following = one(Series, continues_id=series.id)
    assert (series.until, following.rhythm_text, events_of(following)[0].reason) == (
        today(),
        "每月12日 17:00–18:30",
        "场地调整",
    )
    assert "只能改以后的活动" in feng.fill_in(f"{saved}/end", status=422, since=today(), reason="停办")
    assert f"停办，{short_day(tomorrow)}起结束" in feng.open(feng.fill_in(f"{saved}/end", reason="停办").location)


def test_series_change_form_is_prefilled_with_the_current_values(visitor, repeat, monkeypatch):
    monkeypatch.setattr("xiqiao.calendar.series.forms.MOST_NAMED", 1)
    wen = visitor("wen")
    for rhythm, more in (
        (RepeatRule(Repeat.MONTHLY_WEEKDAY, week=3, weekday=2), {"units": ["东一", "东二"], "shift": Shift.EARLIER}),
        (RepeatRule(Repeat.QUARTERLY, day=31, month=3), {"units": ["西一"], "window_days": 2, "is_published": False}),
        (RepeatRule(Repeat.LUNAR, day=30, month=12), {"audience": ["西一"], "audience_kind": Audience.OPEN}),
    ):
        series = repeat("樵东村", rhythm=rhythm, since=date(2030, 1, 1), until=date(2030, 6, 30), **more)
        names = [
            "rhythm",
            "shift",
            "since",
            "until",
            "starts_minute",
            "ends_minute",
            "window_days",
            "is_published",
            "audience",
            "units",
            "audience_units",
        ]
        before, path = attrgetter(*names)(series), f"/calendar/series/{series.id}/change"
        wen.submit(wen.fill_in(path, status=200, reason="照旧"), path, status=303)
        assert attrgetter(*names)(one(Series, continues_id=series.id)) == before


def test_series_page_hides_past_events_and_names_the_last_year_of_its_theme(visitor, repeat):
    series = repeat("东一", since=date(2026, 3, 1))
    page = visitor("feng").open(f"/calendar/series/{series.id}")
    assert ("年底，系列排到那时为止" in page, f"/events/{events_of(series)[0].id}" in page) == (False, False)
    series.theme.until_year = today().year + 1
    assert f"只到{today().year + 1}年底" in visitor("feng").open(f"/calendar/series/{series.id}")


def test_series_list_includes_series_that_others_planned_for_the_branch(visitor, repeat):
    key = repeat("西樵镇", units=["东一", "西一"], title="镇里排的").id
    repeat("西樵镇", units=["西一"], title="别人的")
    repeat("东一", units=["西一"], title="后排的", until=date(2026, 9, 30))
    page = visitor("feng").open("/calendar/series")
    assert re.findall("后排的|别人的|镇里排的", page.words) == ["后排的", "镇里排的"]
    assert f"/calendar/series/{key}" not in page, "it is changed by who planned it"
