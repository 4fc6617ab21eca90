"""Moments and numbers as text."""

from datetime import UTC, date, datetime
from urllib.parse import unquote

import pytest

from xiqiao.core.clock import at_hour, minute_of, next_at_hour
from xiqiao.core.text import day, leads_back, moment, numeral, qr, shortened


def test_moments_are_shown_on_the_townships_clock():
    at = datetime(2026, 6, 30, 16, 5, tzinfo=UTC)
    assert moment(at) == "2026年7月1日 00:05"
    assert day(at) == "2026年7月1日"
    assert day(date(2026, 7, 1)) == "2026年7月1日"
    assert minute_of(at) == 5
    assert moment(next_at_hour(at_hour(date(2026, 7, 1), 2), 2)) == "2026年7月2日 02:00"


@pytest.mark.parametrize(
    ("number", "word"),
    [
        (1, "一"),
        (10, "十"),
        (11, "十一"),
        (20, "二十"),
        (35, "三十五"),
        (100, "一百"),
        (103, "一百零三"),
        (110, "一百一十"),
        (212, "二百一十二"),
    ],
)
def test_items_are_counted_in_chinese(number, word):
    assert numeral(number) == word


def test_what_is_cut_off_a_title_is_seen_to_be():
    assert [shortened("会议决定", longest) for longest in (5, 4, 3)] == ["会议决定", "会议决定", "会议…"]


def test_a_code_is_black_on_a_white_ground_of_its_own():
    """Some apps darken pages: on a ground that they choose no phone could read it."""
    picture = unquote(qr("https://dangjian.example/x"))
    assert "fill='#fff'" in picture
    assert "stroke='#000'" in picture


def test_an_address_of_this_very_machine_leads_a_phone_to_itself():
    own_addresses = "http://127.0.0.1:5000/", "http://localhost/c/1", "http://[::1]:5000"
    other_addresses = "http://10.0.0.8:5000", "https://dangjian.example", "http://192.168.1.2"
    assert ([*map(leads_back, own_addresses)], [*map(leads_back, other_addresses)]) == ([True] * 3, [False] * 3)
