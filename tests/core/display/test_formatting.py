"""Moments and numbers as text."""

from datetime import UTC, date, datetime, timedelta
from urllib.parse import unquote

from xiqiao.core.clock import minute_of, next_at_hour
from xiqiao.core.display.formatting import (
    brief_day,
    clock_time,
    day,
    first_five,
    moment,
    numeral,
    one_or_many,
    percentage,
    shortened,
)
from xiqiao.core.display.qr_codes import is_loopback, qr


def test_timestamps_are_formatted_in_local_time():
    at = datetime(2026, 6, 30, 16, 5, tzinfo=UTC)
    assert moment(at) == "2026年7月1日 00:05"
    assert clock_time(at) == "00:05:00"
    assert day(date(2026, 7, 1)) == "2026年7月1日"
    two = next_at_hour(at, 2)
    assert (minute_of(at), minute_of(two), moment(two)) == (5, 120, "2026年7月1日 02:00")
    assert moment(next_at_hour(two, 2)) == "2026年7月2日 02:00"


def test_numbers_are_formatted_as_chinese_numerals():
    words = " ".join(map(numeral, (1, 10, 11, 20, 35, 100, 103, 110, 212)))
    assert words == "一 十 十一 二十 三十五 一百 一百零三 一百一十 二百一十二"


def test_near_dates_omit_the_year_and_long_lists_are_shortened(monkeypatch):
    monkeypatch.setattr("xiqiao.core.clock.now", lambda: datetime(2026, 11, 30, 16, tzinfo=UTC))
    days = [brief_day(date(2026, 12, 1) + timedelta(days=days)) for days in (-335, -334, 99, 100)]
    assert brief_day(datetime(2026, 6, 30, 16, tzinfo=UTC)) == "7月1日"
    assert days == ["2025年12月31日", "1月1日", "3月10日", "2027年3月11日"]
    assert [first_five(names) for names in ("12345", "123456")] == ["1、2、3、4、5", "1、2、3、4、5等"]
    assert [one_or_many(names, "{}站", "{} 个站") for names in ("东", "东西")] == ["东站", "2 个站"]


def test_date_in_the_previous_year_always_shows_its_year(monkeypatch):
    monkeypatch.setattr("xiqiao.core.clock.now", lambda: datetime(2026, 12, 31, 16, tzinfo=UTC))
    assert brief_day(date(2026, 12, 31)) == "2026年12月31日"


def test_shortened_title_ends_with_an_ellipsis():
    assert [shortened("会议决定", longest) for longest in (5, 4, 3)] == ["会议决定", "会议决定", "会议…"]


def test_qr_code_is_black_on_its_own_white_background():
    """Some apps darken pages: on a ground that they choose no phone could read it."""
    picture = unquote(qr("https://dangjian.example/x"))
    assert "fill='#fff'" in picture
    assert "stroke='#000'" in picture


def test_is_loopback_recognises_only_local_urls():
    own_urls = "http://127.0.0.1:5000/", "http://localhost/c/1", "http://[::1]:5000"
    other_urls = "http://10.0.0.8:5000", "https://dangjian.example", "http://192.168.1.2"
    assert tuple(filter(is_loopback, own_urls + other_urls)) == own_urls


def test_a_percentage_rounds_a_half_up():
    shares = [(13, 16), (15, 16), (1, 3), (0, 5), (5, 5)]
    assert [str(percentage(*share)) for share in shares] == ["81.3", "93.8", "33.3", "0.0", "100.0"]
