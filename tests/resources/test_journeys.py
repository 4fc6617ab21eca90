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


def test_minutes_and_distances_are_said_as_people_say_them():
    assert [minutes_text(minutes) for minutes in (59, 60, 61)] == ["59 分钟", "1 小时", "1 小时 1 分"]
    assert [distance_text(metres) for metres in (900, 1000, 2460)] == ["900 米", "1 公里", "2.5 公里"]
