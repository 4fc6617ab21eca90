"""Readers of the phones of lecturers, and of those in the texts of routes."""

import pytest

from xiqiao.core.authority import No
from xiqiao.resources.models import Stop
from xiqiao.resources.phones import lecturer_phone, stop_texts


@pytest.mark.parametrize(
    ("phone", "may_read", "expected"),
    [
        ("13800001234", True, ("13800001234", True)),
        ("13800001234", No("请联系书记。"), ("138****1234。请联系书记。", False)),
        ("13800001234", False, ("138****1234。", False)),
        (None, True, ("未登记", False)),
        (None, No("请联系书记。"), ("未登记", False)),
    ],
)
def test_lecturer_phone_is_masked_without_permission(phone, may_read, expected):
    assert lecturer_phone(phone, may_read) == expected


@pytest.mark.parametrize(
    ("is_outward", "expected"),
    [
        (False, ("讲解13800001234", "预约13900005678", "钥匙找陈伯")),
        (True, ("讲解138****1234", "预约139****5678", "")),
    ],
)
def test_public_server_shows_a_route_stop_with_masked_phones_and_without_notes(is_outward, expected):
    stop = Stop(story="讲解13800001234", teaching="预约13900005678", notes="钥匙找陈伯")
    assert stop_texts(stop, is_outward) == expected
