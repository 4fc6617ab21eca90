"""补录 of an earlier year asks for the year of a day that has none."""

from datetime import UTC, date, datetime

import pytest

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.support.days import stop_clock

LATE_ENTRY = "/meetings/new?unit=4&kind=members_meeting&since=2025-01-01"


@pytest.fixture
def feng(app, visitor, monkeypatch):
    stop_clock(monkeypatch, datetime(2026, 1, 20, 2, tzinfo=UTC))
    return Clerk(visitor("feng"), LATE_ENTRY)


def offered_days(clerk):
    return [button.get("value") for button in clerk.tree.xpath("//*[@id='days']/button")]


@pytest.mark.parametrize(
    ("written", "filled", "offered"),
    [
        ("1月14日上午9:00", "", ["2025-01-14 09:00", "2026-01-14 09:00"]),
        ("6月3日", "", ["2025-06-03"]),
        ("2025年1月14日", "2025-01-14", ["2025-01-14"]),
        ("2026年1月14日", "2026-01-14", ["2026-01-14"]),
    ],
)
def test_date_in_pasted_minutes_is_prefilled_only_if_it_has_a_year(feng, written, filled, offered):
    feng.paste(f"时间：{written}\n一、商量修路。")
    assert (feng.value("day"), offered_days(feng)) == (filled, offered)


@pytest.mark.parametrize("typed", ["1月8日", "1.8", "0108", "一月八日"])
def test_date_typed_without_a_year_offers_this_year_and_last_year(feng, in_db, typed):
    feng.press("开始记录", day=typed)
    assert "是哪一年开的？" in feng.page
    assert offered_days(feng) == ["2025-01-08", "2026-01-08"]
    feng.press("2025年1月8日").press("开始记录")
    assert in_db(lambda: loaded(1).day) == date(2025, 1, 8)


@pytest.mark.parametrize(("since", "typed"), [("2025-01-01", "昨天"), ("2026-01-01", "1月19日")])
def test_day_whose_year_is_certain_is_not_asked_about(feng, in_db, since, typed):
    feng.open(LATE_ENTRY.replace("2025-01-01", since)).press("开始记录", day=typed)
    assert in_db(lambda: loaded(1).day) == date(2026, 1, 19)


def test_brief_record_entered_late_asks_which_year_is_meant(feng, in_db):
    feng.press("只登记人数").press("保存", day="1月8日", present="9", kept_at="档案柜")
    assert "2025年1月8日，还是2026年1月8日" in feng.page
    feng.press("保存", day="2025年1月8日")
    assert in_db(lambda: loaded(1).day) == date(2025, 1, 8)


def test_late_entry_of_an_earlier_month_does_not_offer_today(visitor):
    feng = visitor("feng")
    assert offered_days(Clerk(feng, "/meetings/new?unit=4&kind=party_day&since=2026-10-01")) == []
    assert offered_days(Clerk(feng, "/meetings/new?unit=4&kind=party_day")) == ["2026-12-27"]
