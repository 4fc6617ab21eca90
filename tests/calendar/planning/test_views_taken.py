"""A hall or a lecturer that is taken at the time is a warning, to each as far as they may read."""

import re

from tests.calendar.helpers import drawn_up, hush, invited, lecturer_named, published
from tests.calendar.planning.helpers import SOON
from tests.support.actions import plan_event
from tests.support.cast import one
from tests.support.days import soon
from xiqiao.resources.models import Lecturer, Place


def test_double_booking_warning_names_the_other_event_only_if_the_user_may_see_it(visitor):
    hall, lecturer = one(Place, name="机关党员活动室"), lecturer_named("温家兴")
    event = published("东一", SOON, place=hall, lecturer=lecturer)
    unpublished = plan_event(drawn_up("东二", SOON, place=hall, starts="15:59", ends="17:00", title="未定"))
    for starts, ends in (("13:00", "14:30"), ("13:00", "14:31"), ("16:00", "17:00")):
        published("西一", SOON, lecturer=lecturer, place=one(Place, id=11), starts=starts, ends=ends, title="党课")
    for login, draft in (("feng", ""), ("wen", " 东二《未定》 ，")):
        page = visitor(login).open(f"/calendar/events/{event.id}")
        assert re.findall(r"注意 (\w+)这个时间已有其他活动：(.*?)\d+年.+?–(.+?)。", page.words) == [
            ("温家兴", " 西一《党课》 ，", "14:31"),
            ("机关党员活动室", draft, "17:00"),
        ]
    page = visitor("wen").open(f"/calendar/events/{unpublished.id}")
    assert re.findall(r"注意 (\w+)这个时间", page.words) == ["机关党员活动室"], "it has no lecturer"


def test_the_page_of_a_place_or_lecturer_lists_its_bookings_from_today_on(visitor):
    hush()
    place, lecturer = one(Place, id=8), one(Lecturer, id=8)
    for title, day, more in (
        ("党课", SOON, {"lecturer": lecturer}),
        ("大会", SOON, {"place": place}),
        ("昨天", soon(-1), {"place": place}),
        ("培训", soon(-1), {"place": place, "ends": "40:00"}),
    ):
        published(day=day, title=title, **more)
    published("西一", SOON, place=place, starts="15:00", **invited("区文杰"))
    for path, titles in (("/places/8", ["培训", "大会"]), ("/lecturers/8", ["党课"])):
        assert re.findall(r'/calendar/events/\d+">(\w+)</a>　', visitor("hebo").open(path).html) == titles
