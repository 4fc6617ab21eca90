"""节假日: a year's months with 休, 班, festivals, lunar days and terms; readable by everybody, honest about its source."""

import re
from datetime import date, timedelta

import pytest

from tests.calendar.conftest import coming_day_off
from tests.calendar.test_holidays import NOTICE_2027, enter
from tests.conftest import cases
from xiqiao.calendar import holiday_views
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.day_signs import signs_of
from xiqiao.calendar.year_day import YearDay
from xiqiao.core.db import db
from xiqiao.core.transactions import reading


def test_a_year_says_how_far_its_notice_is_known(visitor):
    hebo = visitor("hebo")
    page = hebo.open("/calendar/days/2026")
    assert (
        "已公布 放假 33 天，调休上班 6 天。依据：国务院办公厅关于2026年部分节假日安排的通知 2025年 2027年 "
        in page.words
    )
    assert "2026年12月" in page.document.texts["caption"]
    assert ("修改放假安排" in page, "修改放假安排" in visitor("lin").open("/calendar/days/2026")) == (False, True)
    assert re.search("2100年放假安排尚未公布。.*。 2099年 “休”", hebo.open("/calendar/days/2100").words)
    hebo.open("/calendar/days/2101", status=404)
    visitor("lin").post("/calendar/days/0/kept", status=404)


def test_the_year_of_the_next_holidays_is_shown_without_asking_for_one(visitor, monkeypatch):
    for day, year, months_over in (date(2026, 11, 30), 2026, 10), (date(2026, 12, 1), 2027, 0):
        monkeypatch.setattr(holiday_views, "today", lambda day=day: day)
        page = visitor("feng").open("/calendar/days")
        assert (page.document.text("h1"), page.html.count("（已过）")) == (f"{year}年节假日", months_over)


SIGNS = """
2026-01-01 | 休 | 元旦 | feast
2026-01-04 | 班 | 十六 | lunar
2026-01-05 | | 小寒 | term
2026-02-15 | 休 | 廿八 | lunar
2026-02-16 | 休 | 除夕 | feast
2026-07-01 | | 建党节 | feast
2026-11-09 | | 十月 | lunar
2027-02-06 | 休 | 春节 | feast
2027-02-13 | | 初八 | lunar
"""


def test_a_cell_has_a_mark_and_the_weightiest_line(context):
    signs = signs_of(date(2025, 12, 31), date(2027, 3, 1))
    for day, *expected in cases(SIGNS):
        sign = signs[date.fromisoformat(day)]
        assert [sign.mark, sign.line, sign.kind] == expected, day


@pytest.mark.parametrize(
    ("text", "stored"),
    [("7-1", "07-01"), ("7月1日", "07-01"), ("１２．１３", "12-13"), ("农历9-30", "农历09-30"), ("农历十", None),
     ("清明", "清明"), ("2-29", "02-29"), ("2-30", None), ("农历13-1", None), ("农历1-31", None), ("立", None)],
)  # fmt: skip
def test_a_commemoration_is_tied_to_a_day_a_lunar_day_or_a_term(text, stored):
    if stored is None:
        with pytest.raises(ValueError, match="请写成 7-1"):
            YearDay().parse(text)
    else:
        assert YearDay().parse(text) == stored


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


def test_a_commemoration_finds_its_days_in_each_year():
    for value, year, *days in cases(YEAR_DAYS):
        assert [str(day) for day in YearDay().days_in(int(year), value)] == days, value


def test_the_office_adds_a_day_of_its_own(visitor):
    lin = visitor("lin")
    path = "/rules/office.commemorations"
    page = lin.open(f"{path}/change")
    value = page.form(f"{path}/preview")["fields"]["value"] + "\n11-11 建站日 党群服务中心建成纪念日"
    typed = {"value": value, "valid_from": "2026-12-31", "source": "镇党委会议", "reason": "新增"}
    preview = lin.submit(page, f"{path}/preview", **typed, status=200)
    lin.submit(preview, f"{path}/change", status=303)
    shown_page = visitor("hebo").open("/calendar/days/2026")
    assert "建站日" in shown_page.document.texts["small"]
    assert "党群服务中心建成纪念日" in shown_page
    assert "建站日" not in lin.open("/calendar/days/2025")


def test_events_on_a_holiday_are_offered_the_next_working_day_or_kept_where_they_are(visitor, hold):
    off = coming_day_off()
    path = f"/calendar/days/{off.year}"
    first, _ = (hold(name, off, title="节日慰问") for name in ("东一", "东二"))
    alone = hold("西一", off, title="西一走访")
    zhou = visitor("zhou")
    page = zhou.open(path)
    form = zhou.open(re.search(rf'/calendar/events/{alone}/[^"]+', page.html)[0]).form(f"/calendar/events/{alone}/move")
    assert form["fields"]["day"] == str(off + timedelta(days=1))
    assert "节日慰问，" in zhou.open(re.search(r'/calendar/acts/new/move[^"]+', page.html)[0])
    assert "还落在放假日上" not in visitor("hebo").open(path)
    assert zhou.submit(page, f"{path}/kept", chosen=first).location == path
    left = zhou.open(path)
    assert f"“节日慰问”就在{short_day(off)}。" in left
    assert ("节日慰问，" in left, "西一走访，西一" in left) == (False, True)


def test_what_is_kept_of_the_days_follows_each_notice(context):
    def marks():
        """Where they are kept, and as they are reckoned anew."""
        found = []
        for only in (True, False):
            db.session.rollback()
            with reading(only=only):
                found.append([sign.mark for sign in signs_of(date(2027, 1, 29), date(2027, 2, 21)).values()])
                db.session.rollback()
        return found

    before, anew = marks()
    assert before == anew
    for notice in (NOTICE_2027, NOTICE_2027.replace("2月20日（周六）", "2月21日（周日）")):
        enter(2027, notice)
        db.session.commit()
        kept, anew = marks()
        assert kept == anew != before
        before = kept
