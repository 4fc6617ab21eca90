"""A hall or a lecturer that is taken at the time is a warning, to each as far as they may read."""

import re

from tests.actions import plan_event
from tests.calendar.conftest import drawn_up
from tests.calendar.pages.conftest import SOON
from tests.cast import member, one
from xiqiao.calendar.models import Audience
from xiqiao.core.clock import today
from xiqiao.core.dates import ONE_DAY
from xiqiao.resources.models import Lecturer, Place


def test_a_hall_or_lecturer_that_is_taken_is_a_warning_that_names_the_event_to_those_who_may_read_it(visitor, publish):
    hall, lecturer = one(Place, name="机关党员活动室"), one(Lecturer, name="温家兴")
    event = publish("东一", SOON, place=hall, lecturer=lecturer)
    unpublished = plan_event(drawn_up("东二", SOON, place=hall, starts="15:59", ends="17:00", title="未定"))
    for starts, ends in (("13:00", "14:30"), ("13:00", "14:31"), ("16:00", "17:00")):
        publish("西一", SOON, lecturer=lecturer, place=one(Place, id=11), starts=starts, ends=ends, title="党课")
    for login, draft in (("feng", ""), ("wen", " 东二《未定》 ，")):
        page = visitor(login).open(f"/calendar/events/{event.id}")
        assert re.findall(r"注意 (\w+)这个时间已有其他活动：(.*?)\d+年.+?–(.+?)。", page.words) == [
            ("温家兴", " 西一《党课》 ，", "14:31"),
            ("机关党员活动室", draft, "17:00"),
        ]
    page = visitor("wen").open(f"/calendar/events/{unpublished.id}")
    assert re.findall(r"注意 (\w+)这个时间", page.words) == ["机关党员活动室"], "it has no lecturer"


def test_the_page_of_a_place_or_lecturer_lists_its_bookings_from_today_on(visitor, publish):
    place, lecturer = one(Place, id=8), one(Lecturer, id=8)
    for title, day, more in (
        ("党课", SOON, {"lecturer": lecturer}),
        ("大会", SOON, {"place": place}),
        ("昨天", today() - ONE_DAY, {"place": place}),
        ("培训", today() - ONE_DAY, {"place": place, "ends": "40:00"}),
    ):
        publish(day=day, title=title, **more)
    publish("西一", SOON, place=place, audience_kind=Audience.INVITED, invitees=[member("区文杰")], starts="15:00")
    for path, titles in (("/places/8", ["培训", "大会"]), ("/lecturers/8", ["党课"])):
        assert re.findall(r'/calendar/events/\d+">(\w+)</a>　', visitor("feng").open(path).html) == titles
