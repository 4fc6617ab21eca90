"""Signs in the cell of a day, and the notes below each month."""

from datetime import date

from tests.support.helpers import cases
from xiqiao.calendar.days.labels import signs_of, year_sheet


def test_year_calendar_pads_months_to_whole_weeks_and_lists_each_holiday_once(context):
    months = list(year_sheet(2026))
    assert [sign and sign.day.day for sign in months[11][0][-1]] == [28, 29, 30, 31, None, None, None]
    assert " ".join(sign.line for sign in months[9][0][2]) == "初三 初四 初五 初六 初七 初八 重阳节", "before 老年节"
    assert [" ".join(map("".join, months[index][1])) for index in (3, 9)] == [
        "4日至6日清明节（放假） 5日清明祭英烈 17日农历三月初一 20日谷雨",
        "1日至7日国庆节（放假） 1日中华人民共和国国庆日 8日寒露 10日国庆节调休（上班） "
        "10日农历九月初一 18日重阳节、老年节 23日霜降",
    ]


SIGNS = """
2026-01-01 | 休 | 元旦 | feast
2026-01-04 | 班 | 十六 | lunar
2026-01-05 | | 小寒 | term
2026-02-15 | 休 | 廿八 | lunar
2026-02-16 | 休 | 除夕 | feast
2026-07-01 | | 建党节 | feast
2026-11-09 | | 十月 | lunar
2027-02-06 | 休 | 春节 | feast
2027-02-13 | 休 | 初八 | lunar
"""


def test_calendar_day_shows_its_holiday_marker_and_most_important_label(context):
    signs = signs_of(date(2025, 12, 31), date(2027, 3, 1))
    for day, *expected in cases(SIGNS):
        sign = signs[date.fromisoformat(day)]
        assert [sign.mark, sign.line, sign.kind] == expected, day
