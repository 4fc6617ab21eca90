"""Layout of the sheets of a month and a year, of the text of a month, and of the sign-in sheet."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from tests.calendar.helpers import at
from xiqiao.calendar.agenda.lines import AgendaLine, week_of, year_plan
from xiqiao.calendar.agenda.month_layout import Bar, month_sheet, month_size
from xiqiao.calendar.agenda.year_layout import plan_rows
from xiqiao.calendar.announcements.texts import month_entries, month_text
from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.events.plan import set_times
from xiqiao.calendar.models import Event, Layer, Theme
from xiqiao.calendar.replies.papers import sign_in_paper
from xiqiao.core.clock import today
from xiqiao.organisation.models import Unit

pytestmark = pytest.mark.usefixtures("context")  # a line asks the database for the label of its unit

THEME, FIRST_THEME = Theme(id=1, name="主题党日", position=2), Theme(id=2, position=1)
MONDAY = date(2027, 1, 4)
MONTH = [week_of(MONDAY + timedelta(days=7 * number - 7)) for number in range(5)]


def single(title, day, last=None, unit=1, place="祠堂", layer=Layer.TOWN, hours=("14:30", "16:00")):
    """The line of one event that is in no database."""
    event = Event(title=title, place_words=place, online="", layer=layer, unit_id=unit, unit=Unit(short_name="东一"))
    set_times(event, at(day, hours[0]), at(last or day, hours[1]), is_whole_day=False)
    return AgendaLine(day, event.starts_at, title, THEME, event.id, event)


def series(day, count=300, title="每月主题党日", place="各党群服务站"):
    line = AgendaLine(day, at(day), title, THEME, 9, None, count, series_id=5, ends_at=at(day, "16:30"), place=place)
    return replace(line, units=f" {count} 个单位")


def jan(day):
    return date(2027, 1, day)


def test_event_details_show_the_weekday_and_unit_only_if_not_redundant():
    day = date(2020, 1, 6)
    for line, text in (
        (single("会", day), "周一 14:30　东一　祠堂"),
        (single("会", today(), place="东一祠堂"), "14:30　东一祠堂"),
        (replace(series(day), has_open_day=True), "日子待定　各党群服务站"),
    ):
        assert line.details_text(line.day) == text


def test_year_plan_merges_lines_that_differ_only_in_their_day():
    line, later = series(MONDAY), series(jan(11))
    changes = {
        "title": "党课",
        "theme": FIRST_THEME,
        "count": 2,
        "cancelled_count": 1,
        "ends_at": None,
        "place": "祠堂",
    }
    others = [replace(line, **{name: value}) for name, value in changes.items()]
    january, *months = year_plan([series(date(2026, 12, 31)), line, *others, later], 2027)
    assert january == (1, [[line, later], *([other] for other in others)])
    assert months == [(month, []) for month in range(2, 13)]


def test_month_sheet_renders_a_multi_day_event_as_one_bar_per_week():
    spans = {"四": (7, 8), "三": (5, 9), "二": (4, 5), "一": (4, 6), "五": (9, 11), "周日": (17, 17)}
    weeks = month_sheet(MONTH, [single(title, jan(first), jan(last)) for title, (first, last) in spans.items()])
    shown = [
        [
            f"{lane.line.title}{'…' * lane.is_continued}{lane.span}" if isinstance(lane, Bar) else lane
            for lane in cell.lanes
        ]
        for cell in (*weeks[1], *weeks[2][:2])
    ]
    assert shown == [
        ["一3", "二2"],
        [True, True, "三5"],
        [True, False, True],
        ["四2", False, True],
        [True, False, True],
        ["五2", False, True],
        [True],
        ["五…1"],
        [],
    ]
    assert [cell.count for week in weeks[1:3] for cell in week] == [2, 3, 2, 2, 2, 2, 1, 1, 0, 0, 0, 0, 0, 1]


def test_month_sheet_uses_smaller_type_when_crowded():
    walks = [single("环西樵山红色研学", week[3], place="西樵山北门集合") for week in MONTH]
    bar, many = single("反诈宣传", MONTH[0][0], jan(31)), [series(week[0]) for week in MONTH]
    months = (walks + many, many * 2, walks * 3, [*walks * 3, bar], walks * 4, walks * 5, walks * 6)
    sizes = [month_size(month_sheet(MONTH, found)) for found in months]
    assert sizes == ["", "dense", "dense", "denser", "densest", "densest", "several"]


def rows_of(*found):
    """Return each row in words: title, facts, and after | each cell, with a ~ for each further month that it spans."""
    return [
        " ".join((row.title, *row.facts))
        + "".join(
            "|" + (cell.rhythm or "、".join(words for words, _ in cell.days)) + "~" * (cell.months - 1)
            for cell in row.cells
        )
        for row in plan_rows(found, 2027)
    ]


def test_year_plan_omits_dates_of_a_series_on_which_few_units_meet():
    assert rows_of(
        single("跨年晚会", date(2026, 12, 31), jan(1), hours=("20:00", "00:30")),  # of the old year
        replace(series(jan(10), 31), is_provisional=True),
        series(MONDAY),
        series(jan(9), 30),
        series(date(2027, 12, 5), 20),
        replace(series(jan(2), 2, "红歌"), series_id=6, units="东一、东二"),
    ) == [
        "红歌 东一、东二 14:30–16:30 各党群服务站|2|||||||||||",
        "每月主题党日 300 个单位 14:30–16:30 各党群服务站 （暂定）|4、10|||||||||||5",
    ]


def test_plan_labels_an_event_as_weekly_even_if_a_holiday_moved_some_dates():
    for days, cancelled, cells in (
        ((0, 1, 2), (), "4、5、6|||||||||||"),
        ((0, 1, 2, 3), (), "4 次|||||||||||"),
        ((0, 7, 14, 21, 29), (), "每周一~||||||||||"),
        ((0, 7, 14, 22), (), "4 次|||||||||||"),
        ((0, 7, 14, 21, 35), (), "每周一~||||||||||"),
        ((0, 7, 14, 21, 42, 70), (), "6 次~~|||||||||"),
        ((0, 7, 14, 21, 60), (), "每周一||5|||||||||"),
        ((0, 7, 14, 21), (14, 21), "2 次|||||||||||"),
        ((0, 1, 2, 3), range(4), "已取消|||||||||||"),
    ):
        found = (replace(single("值守", MONDAY + timedelta(day)), cancelled_count=day in cancelled) for day in days)
        assert rows_of(*found) == [f"值守 东一 14:30–16:00 祠堂|{cells}"], days


def test_events_grouped_by_theme_share_a_year_plan_row_even_if_their_places_differ():
    lines = [replace(series(jan(day), 2, THEME.name, f"{day}号"), series_id=None) for day in (6, 5)]
    assert rows_of(lines[0]) == ["主题党日 2 个单位 14:30–16:30 6号|6|||||||||||"]
    lines.append(single(THEME.name, date(2026, 12, 30), jan(2), layer=Layer.BRANCH))
    assert rows_of(*lines) == ["主题党日 单次活动，时间和地点见各月|–2、5、6|||||||||||"]
    (row,) = plan_rows([*lines, replace(lines[0], own_event=Event())], 2027)
    assert (row.is_own, row.cells[0].rhythm) == (True, "7 次")


def test_year_plan_shows_an_event_spanning_two_months_in_one_merged_cell():
    new_year = single("迎新", date(2027, 12, 30), date(2028, 1, 3))
    new_year.event.is_whole_day = True
    assert rows_of(
        single("慰问", jan(18), date(2027, 2, 4)),
        single("慰问", jan(20)),
        single("宣传", date(2026, 12, 22), jan(11)),
        replace(new_year, theme=FIRST_THEME),
    ) == [
        "迎新 东一 全天 祠堂||||||||||||30–",
        "宣传 东一 14:30–16:00 祠堂|–11|||||||||||",
        "慰问 东一 14:30–16:00 祠堂|18–4、20~||||||||||",
    ]


def test_undated_event_gets_no_bar_or_date_range():
    line = replace(single("植树", jan(1), jan(31), place=""), has_open_day=True, is_provisional=True)
    weeks = month_sheet(MONTH, [line])
    assert [(cell.day, cell.lanes) for week in weeks for cell in week if cell.lines] == [(jan(31), [])]
    assert rows_of(line) == ["植树 东一 日子待定|待定|||||||||||"]


def test_plan_keeps_separate_rows_for_different_units_places_or_hours():
    line = single("义诊", MONDAY)
    for other, count in (
        (single("义诊", jan(5)), 1),
        (replace(line, is_provisional=True), 1),
        (replace(line, theme=FIRST_THEME), 2),
        (single("义诊", jan(5), unit=2), 2),
        (single("义诊", jan(5), place="文化中心"), 2),
        (single("义诊", jan(5), hours=("14:30", "17:00")), 2),
    ):
        assert len(rows_of(line, other)) == count, other
    assert len(rows_of(*(replace(single("义诊", MONDAY, unit=unit), series_id=5) for unit in (1, 2)))) == 1


def test_full_year_plan_merges_infrequent_village_events_into_one_row():
    rare = [single(f"清塘{day}", date(2027, 5, day), layer=Layer.VILLAGE) for day in range(1, 26)]
    rare += [single("义诊", jan(day), layer=Layer.VILLAGE) for day in (1, 2, 3)]
    often = [single("巡河", jan(day), layer=Layer.VILLAGE) for day in (4, 5, 6, 7)]
    monthly = series(jan(8), title=THEME.name)
    assert len(rows_of(*rare, *often, monthly)) == 28
    assert rows_of(
        *rare, *often, monthly, single("全镇大会", jan(9)), single("全镇大会", jan(10), layer=Layer.VILLAGE)
    ) == [
        "巡河 东一 14:30–16:00 祠堂|4 次|||||||||||",
        "主题党日 300 个单位 14:30–16:30 各党群服务站|8|||||||||||",
        "全镇大会 东一 14:30–16:00 祠堂|9、10|||||||||||",
        "主题党日 单次活动，时间和地点见各月|1、2、3||||25 次|||||||",
    ]


def test_monthly_schedule_text_names_each_day_once_and_lists_undated_events_last():
    open_day = replace(series(jan(1), title="植树"), has_open_day=True)
    agenda = [open_day, replace(single("义诊", jan(4), place=""), cancelled_count=1), series(jan(4))]
    assert month_text(2027, 1, month_entries(agenda, {}), "全镇").split("\n") == [
        "【2027年1月活动安排】全镇",
        short_day(jan(4)),
        "　14:30–16:00　义诊（已取消）　东一",
        "　14:30–16:30　每月主题党日　300 个单位　各党群服务站",
        "日子待定",
        "　日子待定　植树　300 个单位　各党群服务站",
    ]


@pytest.mark.parametrize(("people", "spare"), [(0, 5), (9, 5), (10, 4), (12, 2), (13, 5), (14, 5), (40, 5)])
def test_spare_rows_of_the_sign_in_sheet_never_start_a_second_page(people, spare):
    table = sign_in_paper([("会议", "党员大会")], [("何大",)] * people).blocks[1]
    assert [sum(bool(row[1]) for row in table.rows), len(table.rows)] == [people, people + spare]


def test_year_plan_row_names_the_unit_that_holds_most_of_its_days():
    lines = [replace(single("党日", date(2027, month, 5)), series_id=5) for month in (1, 2, 3)]
    lines[0].event.unit = Unit(short_name="东二")
    assert rows_of(*lines) == ["党日 东一 14:30–16:00 祠堂|5|5|5|||||||||"]
