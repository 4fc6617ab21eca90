"""The sums of a route, and what is said of them."""

import pytest

from xiqiao.resources.journeys import distance_text, journey_of, minutes_text
from xiqiao.resources.models import Stop


def stop(*figures):
    """Minutes there, and minutes and metres to the next."""
    return Stop(**dict(zip(("stay_minutes", "next_minutes", "next_metres"), figures, strict=True)))


@pytest.mark.parametrize(
    ("stops", "words"),
    [
        ([(50, 5, 400), (40, 99, 9999)], "约 1 小时 40 分，路程 400 米"),  # nothing leads on from the last stop
        ([(50, 5, 400), (None, None, None)], "至少 55 分钟，路程 400 米"),
        ([(70, 8, 400), (None, None, None)], "至少 1 小时 10 分，路程 400 米"),
        ([(50, 5, None), (40, None, None)], "至少 1 小时 30 分"),
        ([(0, 0, 0), (40, None, None)], "约 40 分钟"),
        ([(None, None, None), (None, None, None)], ""),
        ([], ""),
    ],
)
def test_how_long_and_how_far_are_said_as_far_as_they_are_known(stops, words):
    assert journey_of([stop(*figures) for figures in stops]).text == words


@pytest.mark.parametrize(
    ("minutes", "words"), [(0, "0 分钟"), (59, "59 分钟"), (60, "1 小时"), (61, "1 小时 1 分"), (1440, "24 小时")]
)
def test_minutes_are_said_as_people_say_them(minutes, words):
    assert minutes_text(minutes) == words


@pytest.mark.parametrize(
    ("metres", "words"), [(0, "0 米"), (900, "900 米"), (1000, "1 公里"), (2460, "2.5 公里"), (200_000, "200 公里")]
)
def test_distances_are_said_as_people_say_them(metres, words):
    assert distance_text(metres) == words
