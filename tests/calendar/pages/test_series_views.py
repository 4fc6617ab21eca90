"""Series show their dates before they are saved, and go on or end from a day."""

from datetime import date, timedelta

from sqlalchemy import select

from tests.calendar.conftest import events_of, loaded, unit_named
from tests.cast import one
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.models import Audience, Theme
from xiqiao.calendar.recurrence import Repeat, RepeatRule
from xiqiao.calendar.series import Series
from xiqiao.calendar.working_days import Shift
from xiqiao.core.clock import today
from xiqiao.core.db import db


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


def test_a_branch_keeps_to_the_days_that_its_village_left_it_and_the_village_goes_beyond(visitor, repeat):
    first = today() + timedelta(days=1)
    series = repeat("樵东村", units=["东一"], window_days=3, since=first, until=first + timedelta(days=32), on=today())
    event = events_of(series)[0]
    path, far = f"/calendar/events/{event.id}/move", event.day + timedelta(days=4)
    values = {"day": far.isoformat(), "starts": "9:00", "ends": "10:00", "reason": "书记出差"}
    feng, wen = visitor("feng"), visitor("wen")
    assert "与安排的单位商量" in feng.fill_in(path, status=422, **values)
    many = {"chosen": event.id, "days": 4, "reason": "书记出差"}
    act_url = feng.post("/calendar/manage/putting-off", **many).location
    assert "与安排的单位商量" in feng.fill_in(act_url, status=422)
    for day in (event.window_since, event.window_until):
        feng.fill_in(path, **values | {"day": day}, is_past="y", is_off="y")
    wen.fill_in(path, **values)
    assert loaded(event.id).day == far
    edit = f"/calendar/events/{event.id}/edit"
    assert "与安排的单位商量" in feng.fill_in(edit, status=422, day=far + timedelta(days=1), is_off="y", reason="出差")
    feng.fill_in(edit, place_words="东一祠堂")
    assert loaded(event.id).place_words == "东一祠堂", "which the branch may choose on any day"
    assert "看整个系列" not in feng.open(f"/calendar/events/{event.id}")
    assert "看整个系列" in wen.open(f"/calendar/events/{event.id}")


def test_a_series_shows_its_dates_before_it_is_saved_with_what_guoqing_moved(visitor, ids, publish):
    publish("东一", date(2026, 9, 20))
    feng, path = visitor("feng"), f"/calendar/series/new?unit={ids['east']}"
    first = feng.fill_in(path, status=200, **series_said(ids, ends=""))
    assert f"2026年10月8日（周四）（原为 {short_day(date(2026, 10, 5))}，遇休息日调整）" in first
    assert "同一个月已有“" in first
    assert db.session.scalar(select(Series.id).where(Series.title == "每月学习")) is None
    saved = feng.submit(first, path, status=303, kinds=ids["kinds"], units=[ids["east"]])
    assert "每月学习" in feng.open(saved.location)
    assert one(Series, title="每月学习").rhythm_text == "每月5日 14:30–16:30"


def test_a_village_plans_for_all_its_branches_in_each_rhythm(visitor, ids):
    wen, path = visitor("wen"), f"/calendar/series/new?unit={ids['village']}"
    values = series_said(ids, units=[0, ids["village"]], shift="keep", week=2, weekday=3, month=12)
    for repeat, text in (
        ("weekly", "2026年9月3日"),
        ("monthly_weekday", "2026年9月10日"),
        ("yearly", "2 个单位 × 1 次"),
    ):
        assert text in wen.fill_in(path, status=200, repeat=repeat, **values), repeat


def test_another_end_beyond_the_listed_dates_is_previewed_again(visitor, ids):
    feng, path = visitor("feng"), f"/calendar/series/new?unit={ids['east']}"
    first = feng.fill_in(path, status=200, **series_said(ids, repeat="weekly", weekday=3))
    feng.submit(first, path, status=200, until="2027-06-30", kinds=ids["kinds"], units=[ids["east"]])


def test_other_dates_than_those_that_were_seen_are_shown_again(visitor, ids):
    feng, path = visitor("feng"), f"/calendar/series/new?unit={ids['east']}"
    first = feng.fill_in(path, status=200, **series_said(ids))
    second_answer = feng.submit(first, path, status=200, on_day="6", kinds=ids["kinds"], units=[ids["east"]])
    assert "2026年11月6日" in second_answer
    feng.submit(second_answer, path, status=303, kinds=ids["kinds"], units=[ids["east"]])


def test_a_series_that_cannot_be_is_refused_in_place(visitor, ids):
    feng, path = visitor("feng"), f"/calendar/series/new?unit={ids['east']}"
    page = feng.open(path)
    for more, *sentences in [
        ({"since": "2026-9-6", "until": "2026-10-4"}, "没有日期"),
        (
            {"on_day": "", "since": "", "units": None, "window_days": "99"},
            "请填写几日",
            "请填写开始日期",
            "请选择由哪些单位举行",
            "应在 0 到 31 之间",
        ),
        ({"on_day": "32"}, "应在 1 到 31 之间"),
        ({"repeat": "quarterly", "month": "4"}, "请填写几月（1 到 3）"),
        ({"repeat": "yearly", "month": ""}, "请填写几月（1 到 12）"),
        ({"repeat": "lunar", "month": "1", "on_day": "31"}, "农历一个月最多 30 天"),
        ({"repeat": "daily"}, "每月学习"),
    ]:
        answer = feng.submit(page, path, status=422, **series_said(ids, **more))
        assert [sentence for sentence in sentences if sentence not in answer] == [], more


def test_this_and_following_shows_its_dates_and_goes_on_as_another_series(visitor, repeat):
    first = today() + timedelta(days=1)
    series = repeat("东一", since=first, on=today(), is_published=False, window_days=2, audience_kind=Audience.OPEN)
    feng, path = visitor("feng"), f"/calendar/series/{series.id}/change"
    kinds = [kind.id for kind in db.session.get_one(Series, series.id).kinds]
    values = {"kinds": kinds, "units": [unit_named("东一").id], "on_day": "12", "reason": "场地调整"}
    page = feng.fill_in(path, status=200, starts="17:00", **values)
    assert "请核对日期" in page
    assert 'value="18:30"' in page, "an end before the new start was left there, and the length is kept"
    saved = feng.submit(page, path, status=303, kinds=kinds, units=values["units"])
    assert saved.location != f"/calendar/series/{series.id}"
    assert "有人刚刚改过" in feng.submit(page, path, status=409), "an old page would double the events"
    assert "每月12日" in feng.open(saved.location)
    following = one(Series, continues_id=series.id)
    assert (following.window_days, following.is_published, following.audience) == (2, False, Audience.OPEN)
    ending, end = feng.open(saved.location + "/end"), saved.location + "/end"
    assert ending.form(end)["fields"]["since"] == (today() + timedelta(days=1)).isoformat(), "mostly from now on"
    second_answer = feng.submit(ending, end, status=422, since="2020-1-1", reason="停办")
    assert "只能改以后的活动" in second_answer
    done = feng.submit(second_answer, end, status=303, since=(today() + timedelta(days=2)).isoformat())
    assert "【不再举行】" in feng.open(done.location)
    assert "以后没有活动了" in feng.open(saved.location)


def test_the_form_of_a_change_holds_the_series_as_it_is_also_for_many_branches(visitor, repeat, monkeypatch):
    monkeypatch.setattr("xiqiao.calendar.series_forms.MOST_NAMED", 1)
    rhythm = RepeatRule(Repeat.MONTHLY_WEEKDAY, week=3, weekday=2)
    span = {"since": today() + timedelta(days=9), "on": today(), "until": today() + timedelta(days=70)}
    series = repeat("樵东村", units=["东一", "东二"], rhythm=rhythm, shift=Shift.EARLIER, **span)
    wen, path = visitor("wen"), f"/calendar/series/{series.id}/change"
    wen.submit(wen.fill_in(path, status=200, reason="照旧"), path, status=303)
    same = one(Series, continues_id=series.id)
    assert (same.rhythm, same.shift, same.until, same.units) == (rhythm, Shift.EARLIER, span["until"], series.units)
    assert (same.since, same.starts_minute, same.ends_minute) == (span["since"], 870, 960)


def test_a_series_whose_theme_ends_says_where_it_stands_still(visitor, repeat):
    series = repeat("东一")
    assert "年底，系列排到那时为止" not in visitor("feng").open(f"/calendar/series/{series.id}")
    theme = db.session.get(Theme, series.theme_id)
    theme.until_year = today().year + 1
    db.session.commit()
    assert f"只到{today().year + 1}年底" in visitor("feng").open(f"/calendar/series/{series.id}")


def test_the_series_of_others_is_not_ones_own_to_change(visitor, repeat):
    series = repeat("樵东村", units=["东一"])
    for path in ("", "/change", "/end"):
        visitor("feng").open(f"/calendar/series/{series.id}{path}", status=403)
        visitor("hebo").open(f"/calendar/series/{series.id}{path}", status=403)


def test_a_branch_sees_what_is_planned_for_it_already(visitor, repeat):
    key = repeat("西樵镇", units=["东一", "西一"], title="每月5日主题党日").id
    repeat("西樵镇", units=["西一"], title="别人的")
    repeat("东一", units=["西一"], title="后排的", until=date(2026, 9, 30))
    page = visitor("feng").open("/calendar/series")
    assert "每月5日主题党日" in page
    assert "别人的" not in page
    assert page.html.index("后排的") < page.html.index("每月5日主题党日")
    assert f"/calendar/series/{key}" not in page.html, "it is changed by who planned it"
