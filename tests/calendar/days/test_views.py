"""节假日: a year's months with 休, 班, festivals, lunar days and terms; readable by everybody, honest about its source."""

import re
from datetime import date

import pytest

from tests.calendar.helpers import coming_day_off, published
from tests.calendar.notice_texts import enter_notice
from tests.support.helpers import cases
from tests.support.visitor import links_on
from xiqiao.calendar.days import views as holiday_views
from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.days.year_day import YearDay
from xiqiao.core.dates import ONE_DAY


def test_year_page_shows_whether_its_holiday_notice_is_entered(visitor):
    hebo = visitor("hebo")
    page = hebo.open("/calendar/days/2026")
    assert (
        "已公布 放假 33 天，调休上班 6 天。依据：国务院办公厅关于2026年部分节假日安排的通知 2025年 2027年 "
        in page.words
    )
    assert ("修改放假安排" in page, "修改放假安排" in visitor("lin").open("/calendar/days/2026")) == (False, True)
    assert re.search("2100年放假安排没有录入。.*。 2099年 “休”", hebo.open("/calendar/days/2100").words)
    hebo.open("/calendar/days/2101", status=404)
    visitor("lin").post("/calendar/days/0/kept", status=404)


def test_holiday_page_defaults_to_next_year_from_december(visitor, monkeypatch):
    for day, year, months_over in (date(2026, 11, 30), 2026, 10), (date(2026, 12, 1), 2027, 0):
        monkeypatch.setattr(holiday_views, "today", lambda day=day: day)
        page = visitor("feng").open("/calendar/days")
        assert (page.document.text("h1"), page.html.count("（已过）")) == (f"{year}年节假日", months_over)


def test_commemoration_day_parses_a_date_lunar_date_or_solar_term():
    texts = ("1/1", "7月1日", "１２．３１", "农历9-30", "清明", "2-29")
    assert [YearDay().parse(text) for text in texts] == ["01-01", "07-01", "12-31", "农历09-30", "清明", "02-29"]
    for text in ("农历十", "农历0-1", "农历13-1", "农历1-31", "1-0", "2-30", "4-31", "立"):
        with pytest.raises(ValueError, match="请写成 7-1"):
            YearDay().parse(text)


#: Value, year; its days. Neither lunar year that touches 2026 has a thirtieth day in its last month.
YEAR_DAYS = """
07-01 | 2026 | 2026-07-01
02-29 | 2026
02-29 | 2028 | 2028-02-29
农历09-09 | 2026 | 2026-10-18
农历12-30 | 2026
农历12-08 | 2026 | 2026-01-26
清明 | 2024 | 2024-04-04
清明 | 2101
"""


def test_commemoration_day_resolves_to_the_right_dates_in_each_year():
    for value, year, *days in cases(YEAR_DAYS):
        assert [str(day) for day in YearDay().days_in(int(year), value)] == days, value


def test_office_can_add_its_own_commemoration_day(visitor):
    lin = visitor("lin")
    path = "/rules/office.commemorations"
    typed = {
        "value": "11-11 建站日 党群服务中心建成纪念日",
        "valid_from": "2026-12-31",
        "source": "镇党委会议",
        "reason": "新增",
    }
    lin.submit(lin.fill_in(f"{path}/change", f"{path}/preview", status=200, **typed), f"{path}/change", status=303)
    assert re.search("建站日.*党群服务中心建成纪念日", lin.open("/calendar/days/2026").words)
    assert "建站日" not in lin.open("/calendar/days/2025")


def test_events_on_a_holiday_can_be_moved_to_the_next_working_day_or_kept(visitor):
    off = coming_day_off()
    path = f"/calendar/days/{off.year}"
    first, _ = (published(name, off, title="节日慰问").id for name in ("东一", "东二"))
    alone = published("西一", off, title="西一走访").id
    zhou = visitor("zhou")
    page = zhou.open(path)
    form = zhou.open(links_on(page, f"/calendar/events/{alone}/")[0]).form(f"/calendar/events/{alone}/move")
    assert form["fields"]["day"] == str(off + ONE_DAY)
    assert "节日慰问，" in zhou.open(links_on(page, "/calendar/acts/new/move")[0])
    assert "与放假日冲突" not in visitor("hebo").open(path)
    assert zhou.submit(page, f"{path}/kept", chosen=first).location == path
    left = zhou.open(path)
    assert f"“节日慰问”就在{short_day(off)}。" in left
    assert ("节日慰问，" in left, "西一走访，西一" in left) == (False, True)


def test_entering_a_holiday_notice_refreshes_the_cached_days(visitor):
    hebo = visitor("hebo")
    for day in (20, 21):
        enter_notice(2027, f"春节：2月6日放假。2月{day}日上班。")
        assert re.findall(r"(\d+)日 ?春节调休", hebo.open("/calendar/days/2027").words) == [str(day)]
