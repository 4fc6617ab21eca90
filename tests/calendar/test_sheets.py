"""How a month and a year are laid out: bars of several days, a row for each series, letters that fit the sheet."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from tests.calendar.conftest import at
from xiqiao.calendar.agenda_lines import AgendaLine, week_of
from xiqiao.calendar.event_plan import set_times
from xiqiao.calendar.models import Audience, Event, EventState, Layer, Palette, Theme
from xiqiao.calendar.month_layout import Bar, month_sheet, month_size
from xiqiao.calendar.year_layout import MOST_ROWS, plan_rows
from xiqiao.organisation.models import Unit

THEME = Theme(id=1, name="主题党日", sign="日", palette=Palette.ROSE, position=1)
MONDAY = date(2027, 1, 4)
MONTH = [week_of(MONDAY + timedelta(days=7 * number - 7)) for number in range(5)]


def single(title, day, last=None, unit="东一", place="祠堂", layer=Layer.TOWN, hours=("14:30", "16:00"), key=1):
    """The line of one event that is in no database."""
    event = Event(id=key, title=title, place_words=place, online="", layer=layer, unit_id=1, unit=Unit(short_name=unit))
    event.state, event.audience, event.is_provisional = EventState.PUBLISHED, Audience.UNITS, False
    set_times(event, at(day, hours[0]), at(last or day, hours[1]))
    return AgendaLine(day, event.starts_at, title, THEME, event.id, event)


def series(day, count=300, title="每月主题党日", place="各党群服务站"):
    line = AgendaLine(day, at(day), title, THEME, 9, None, count, series_id=5, ends_at=at(day, "16:30"), place=place)
    return replace(line, units=f" {count} 个单位")


def bars(week):
    return [(cell.day.day, lane.line.title, lane.span) for cell in week for lane in cell.lanes if isinstance(lane, Bar)]


def test_what_lasts_three_weeks_is_one_bar_in_each_of_them():
    action = single("反诈宣传", date(2026, 12, 30), date(2027, 1, 12))
    weeks = month_sheet(MONTH, [action, single("清塘", MONDAY)])
    assert [bars(week) for week in weeks] == [
        [(30, "反诈宣传", 5)],
        [(4, "反诈宣传", 7)],
        [(11, "反诈宣传", 2)],
        [],
        [],
    ]
    assert [bar.is_begun for week in weeks for bar in week[0].lanes + week[2].lanes if isinstance(bar, Bar)] == [
        False,
        True,
        True,
    ]
    assert month_sheet(MONTH, [single("周日", date(2027, 1, 10))])[1][6].count == 1
    assert not month_sheet(MONTH, [single("从周一起", MONDAY, date(2027, 1, 5))])[1][0].lanes[0].is_begun
    assert [line.title for line in weeks[1][0].lines] == ["清塘"]
    assert (weeks[1][0].count, weeks[1][1].count, weeks[3][1].count) == (2, 1, 0)


def test_two_bars_of_the_same_days_lie_below_each_other_and_a_later_one_takes_the_free_lane():
    found = [
        single("一", MONDAY, MONDAY + timedelta(days=2)),
        single("二", MONDAY + timedelta(days=1), MONDAY + timedelta(days=5)),
        single("三", MONDAY + timedelta(days=3), MONDAY + timedelta(days=4)),
    ]
    (week,) = month_sheet([week_of(MONDAY)], found)
    shown = [[lane.line.title if isinstance(lane, Bar) else lane for lane in cell.lanes] for cell in week]
    assert shown == [["一"], [True, "二"], [True, True], ["三", True], [True, True], [False, True], []]


@pytest.mark.parametrize(("a_day", "size"), [(0, ""), (1, ""), (3, "dense"), (5, "densest"), (9, "several")])
def test_the_letters_of_a_month_become_smaller_where_much_is_planned(a_day, size):
    found = [single("环西樵山红色研学", day[3], place="西樵山北门集合") for day in MONTH for _ in range(a_day)]
    assert month_size(month_sheet(MONTH, found)) == size


def rows_of(found):
    """Each row: title, facts, and its fields as (months, words)."""
    return [
        (
            row.title,
            row.facts,
            [(field.months, field.rhythm or "、".join(words for words, _ in field.days)) for field in row.fields],
        )
        for row in plan_rows(found, 2027)
    ]


def empty(months):
    return [(1, "")] * months


def test_a_series_is_one_row_with_its_days_hours_and_place():
    found = [series(date(2027, month, 5 + month % 2)) for month in range(1, 13)]
    found.append(single("跨年晚会", date(2026, 12, 31), date(2027, 1, 1), hours=("20:00", "00:30")))  # of the old year
    facts = ["300 个单位", "14:30–16:30", "各党群服务站"]
    assert rows_of(found) == [("每月主题党日", facts, [(1, str(5 + month % 2)) for month in range(1, 13)])]


def test_a_day_to_which_a_few_of_many_units_have_moved_is_left_out():
    found = [series(MONDAY), series(date(2027, 1, 9), count=30), series(date(2027, 1, 10), count=31)]
    assert rows_of(found)[0][2][0] == (1, "4、10")


def test_what_comes_each_week_is_said_in_a_word_though_a_holiday_moved_some():
    thursdays = [single("每周红歌", date(2027, 2, 4) + timedelta(days=7 * number)) for number in range(20)]
    thursdays[3] = single("每周红歌", date(2027, 2, 26))
    assert rows_of(thursdays) == [("每周红歌", ["东一", "14:30–16:00", "祠堂"], [*empty(1), (5, "每周四"), *empty(6)])]
    for days, text in (((1, 2, 3), "1、2、3"), ((1, 2, 3, 4), "4 次"), ((1, 8, 15, 22, 23), "每周一")):
        assert rows_of([single("值守", date(2027, 3, day)) for day in days])[0][2][2] == (1, text)


def test_single_monthly_and_cancelled_dates_are_not_called_weekly():
    march = [single("值守", date(2027, 3, day)) for day in (1, 8, 15, 22)]
    assert rows_of([*march, single("值守", date(2027, 9, 4))])[0][2][8] == (1, "4")
    monthly = [single("值守", day) for day in (date(2027, 4, 19), date(2027, 5, 17))]
    assert rows_of([*march, *monthly])[0][2][2] == (3, "6 次")
    cancelled = [replace(line, cancelled_count=1) for line in march]
    assert rows_of([*march[:2], *cancelled[2:]])[0][2][2] == (1, "2 次")
    assert rows_of(cancelled)[0][2][2] == (1, "已取消")


def test_what_branches_gather_under_a_theme_shares_a_row_whatever_its_places():
    lines = [replace(series(date(2027, 1, day), 2, THEME.name, str(day)), series_id=None) for day in (4, 5, 6)]
    assert [(facts, fields[0]) for _, facts, fields in rows_of(lines)] == [
        (["单次活动，时间和地点见各月"], (1, "4、5、6"))
    ]
    assert rows_of(lines[:1])[0][1] == ["2 个单位", "14:30–16:30", "4"]
    (row,) = plan_rows([*lines, replace(lines[0], own_event=Event())], 2027)
    assert (row.is_own, row.fields[0].rhythm) == (True, "8 次")


def test_what_lasts_into_another_month_or_year_has_one_field():
    found = [
        single("春节慰问", date(2027, 1, 18), date(2027, 2, 4)),
        single("反诈宣传", date(2026, 12, 22), date(2027, 1, 11)),
        single("迎新", date(2027, 12, 30), date(2028, 1, 3)),
    ]
    fields = {title: fields for title, _, fields in rows_of(found)}
    assert fields == {
        "反诈宣传": [(1, "–11"), *empty(11)],
        "春节慰问": [(2, "18–4"), *empty(10)],
        "迎新": [*empty(11), (1, "30–")],
    }


def test_a_row_names_its_units_however_many_events_they_hold():
    [(_, facts, _)] = rows_of([replace(series(MONDAY, count=3), units="东一、东二")])
    assert facts[0] == "东一、东二"


def test_an_open_day_is_no_bar_and_no_span():
    line = replace(
        single("植树", date(2027, 1, 1), date(2027, 1, 31), place=""), has_open_day=True, is_provisional=True
    )
    weeks = month_sheet(MONTH, [line])
    assert [(cell.day, cell.lanes) for week in weeks for cell in week if cell.lines] == [(date(2027, 1, 31), [])]
    assert rows_of([line]) == [("植树", ["东一", "日子待定"], [(1, "待定"), *empty(11)])]


def test_the_plan_sends_nobody_to_another_place_or_hour():
    found = [
        single("志愿服务", date(2027, 3, 12)),
        single("志愿服务", date(2027, 3, 19), place="文化中心"),
        single("志愿服务", date(2027, 3, 26)),
        single("志愿服务", date(2027, 4, 2), hours=("19:30", "21:00")),
    ]
    assert [(facts[1:], fields[2:4]) for _, facts, fields in rows_of(found)] == [
        (["14:30–16:00", "祠堂"], [(1, "12、26"), (1, "")]),
        (["14:30–16:00", "文化中心"], [(1, "19"), (1, "")]),
        (["19:30–21:00", "祠堂"], [(1, ""), (1, "2")]),
    ]


def test_what_many_villages_plan_themselves_shares_a_row_once_the_sheet_is_full():
    own = [single(f"清塘{number}", date(2027, 5, number), layer=Layer.VILLAGE) for number in range(1, MOST_ROWS)]
    towns = [series(date(2027, 6, 5)), single("全镇大会", date(2027, 6, 8))]
    assert len(rows_of([*own, towns[0]])) == MOST_ROWS
    shared, *others = rows_of([*own, *towns])
    assert [title for title, _, _ in others] == ["每月主题党日", "全镇大会"]
    assert shared == ("主题党日", ["单次活动，时间和地点见各月"], [*empty(4), (1, f"{len(own)} 次"), *empty(7)])


def test_what_the_town_holds_has_rows_of_its_own_however_much_it_is():
    once = [single(f"会{number}", date(2027, 3 + number % 9, 8)) for number in range(MOST_ROWS)]
    often = [single("清洁家园", date(2027, month, 24), layer=Layer.VILLAGE) for month in (1, 4, 7, 10)]
    assert len(rows_of([*once, *often])) == MOST_ROWS + 1
