"""The record starts from the list of its event: leaves, and the arrivals that were ticked."""

import re

from tests.actions import start_record
from tests.calendar.answers import excuse
from tests.calendar.conftest import loaded, published
from tests.cast import account, member
from tests.days import ago
from tests.meetings.conftest import at, committed
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.core.clock import now
from xiqiao.meetings.attendance.rolls import event_list
from xiqiao.meetings.records.creation import outline_of


def begun(event):
    return committed(start_record(outline_of(event, [event.unit]), event=event)[0])


def record_with_ticked_arrivals():
    """Return the record's id and the number of arrivals. One has leave, one stays away, and one is ticked late."""
    event = published("东一", ago(1), wants_reply=True)
    excuse(event, "李丽华", "住院", at=at(ago(2)))
    came = [person for person in expected_people(event) if person.name not in ("李丽华", "何炳坤")]
    for person in came[1:]:
        arrive(event, person, by=account("feng"), at=now())
    event_id, key = event.id, begun(event).id
    arrive(loaded(event_id), came[0], by=None, at=now())
    return key, len(came)


def test_one_press_stores_exactly_the_ticked_arrivals_as_present(visitor, in_db):
    key, count = in_db(record_with_ticked_arrivals)
    feng = visitor("feng")
    page = feng.open(f"/meetings/{key}/minutes")
    assert f"{count} 人已登记到场；没有登记的：何炳坤。" in page.words
    assert re.findall(r'value="(absent:\d+)"', page.html) == ["absent:2"]
    ticked = [box["value"] for box in page.document.all("input") if box.get("name") == "ticked" and "checked" in box]
    action = next(form["action"] for form in page.document.forms if "ticked" in form["fields"])
    feng.submit(page, action, status=303, ticked=ticked, act="absent:2")
    assert f"实到 {count} 人，缺席 2 人" in feng.open(f"/meetings/{key}/minutes").words


def test_scans_at_the_door_say_nothing_of_the_others_but_a_late_leave_does(context):
    event = published("东一", ago(1), wants_reply=True)
    arrive(event, member("冯月好"), by=account("feng"), at=now())
    event_id, meeting = event.id, begun(event)
    excuse(loaded(event_id), "李丽华", "住院", at=at(ago(2)))
    assert event_list(meeting) == (0, {member("李丽华").id: "住院"})
