"""节假日: a year's months with 休, 班, festivals, lunar days and terms; readable by everybody, honest about its source."""

import re
from datetime import date, timedelta

import pytest

from tests.actions import cancel_event
from tests.calendar.conftest import coming_day_off, published
from tests.calendar.test_holidays import NOTICE_2027, enter
from xiqiao.calendar import holiday_views
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.day_signs import signs_of
from xiqiao.calendar.settings import YearDay
from xiqiao.core.db import db
from xiqiao.core.transactions import reading


@pytest.mark.parametrize("login", ["lin", "hebo"])
def test_a_year_with_its_notice_says_so(visitor, login):
    page = visitor(login).open("/calendar/days/2026")
    assert "已公布" in page
    assert "国务院办公厅关于2026年部分节假日安排的通知" in page
    assert len(page.document.all("table")) == 12
    assert len([cell for cell in page.document.all("th") if cell.get("scope") == "col"]) == 84
    assert "班" in page
    assert ("修改放假安排" in page) is (login == "lin")


def test_the_year_of_the_next_holidays_is_shown_without_asking_for_one(visitor, monkeypatch):
    for day, year in ((date(2026, 11, 30), 2026), (date(2026, 12, 1), 2027)):
        monkeypatch.setattr(holiday_views, "today", lambda day=day: day)
        assert f"{year}年节假日" in visitor("feng").open("/calendar/days")


@pytest.mark.parametrize(
    ("day", "mark", "line", "kind"),
    [
        (date(2026, 1, 1), "休", "元旦", "feast"),
        (date(2026, 1, 4), "班", "十六", "lunar"),
        (date(2026, 1, 5), "", "小寒", "term"),
        (date(2026, 2, 15), "休", "廿八", "lunar"),
        (date(2026, 2, 16), "休", "除夕", "feast"),
        (date(2026, 7, 1), "", "建党节", "feast"),
        (date(2026, 11, 9), "", "十月", "lunar"),
        (date(2027, 2, 6), "休", "春节", "feast"),  # a Saturday, off by the law
        (date(2027, 2, 13), "", "初八", "lunar"),
    ],
)
def test_a_cell_has_a_mark_and_the_weightiest_line(context, day, mark, line, kind):
    found = signs_of(date(2025, 12, 31), date(2027, 3, 1))[day]
    assert (found.mark, found.line, found.kind) == (mark, line, kind)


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


@pytest.mark.parametrize(
    ("value", "year", "days"),
    [
        ("07-01", 2026, [date(2026, 7, 1)]),
        ("02-29", 2026, []),
        ("02-29", 2028, [date(2028, 2, 29)]),
        ("农历09-09", 2026, [date(2026, 10, 18)]),
        ("农历12-30", 2026, []),  # neither lunar year that touches it has a thirtieth
        ("农历12-08", 2026, [date(2026, 1, 26)]),
        ("清明", 2024, [date(2024, 4, 4)]),
        ("清明", 2101, []),
    ],
)
def test_a_commemoration_finds_its_days_in_each_year(value, year, days):
    assert YearDay().days_in(year, value) == days


def test_the_office_adds_a_day_of_its_own(visitor):
    lin = visitor("lin")
    path = "/rules/office.commemorations"
    page = lin.open(f"{path}/change")
    value = page.form(f"{path}/preview")["fields"]["value"] + "\n11-11 建站日 党群服务中心建成纪念日"
    typed = {"value": value, "valid_from": "2026-1-1", "source": "镇党委会议", "reason": "新增"}
    preview = lin.submit(page, f"{path}/preview", **typed, status=200)
    lin.submit(preview, f"{path}/change", status=303)
    shown_page = visitor("hebo").open("/calendar/days/2026")
    assert "建站日" in shown_page
    assert "党群服务中心建成纪念日" in shown_page


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_what_lies_on_a_holiday_and_follows_no_series_is_listed_with_the_day_it_may_go_to(visitor, in_db):
    off = coming_day_off()
    after, page_of_year = off + timedelta(days=1), f"/calendar/days/{off.year}"
    with in_db:
        for name in ("东一", "东一", "东二"):
            published(name, off, title="节日慰问")
        published("东一", after, title="上班那天的")
        published("东一", off, title="七天的", ends="160:00")
        cancel_event(published("东一", off, title="取消的"), "停办")
        published("东一", off - timedelta(days=5), title="跨到那天的", ends="136:00")
        alone = published("西一", off, title="西一走访").id
    zhou, feng = visitor("zhou"), visitor("feng")
    page = zhou.open(page_of_year)
    assert re.findall(rf"<b>(?!我们的节日)([^<]+)</b><small>{short_day(off)}", page.html) == [
        "节日慰问，2 个单位",
        "西一走访，西一",
    ]
    assert ("上班那天的" in page, "跨到那天的" in page) == (False, True)
    link = next(
        each["href"] for each in page.document.all("a") if each["href"].startswith(f"/calendar/events/{alone}/")
    )
    form = zhou.open(link).form(f"/calendar/events/{alone}/move")
    assert form["fields"]["day"] == after.isoformat()
    both = re.search(r"/calendar/acts/new/move\?chosen=[^\"]+", page.html)[0]
    assert "节日慰问，" in zhou.open(both)
    assert "西一走访" not in feng.open(page_of_year)
    assert "还落在放假日上" not in visitor("hebo").open(page_of_year)
    kept = zhou.submit(page, f"{page_of_year}/kept", status=303, chosen=alone)
    left = zhou.open(kept.location)
    assert ("节日慰问，" in left, "西一走访，" in left) == (True, False)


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
