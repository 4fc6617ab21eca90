"""On 回复和签到, a name that will come and one without a reply are rendered differently."""

from tests.calendar.answers import answer, excuse
from tests.calendar.helpers import published
from tests.support.cast import member
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

NAMES = ("何炳坤", "麦小苗", "李丽华", "罗耀祥")


def classes_on(reader, event):
    db.session.commit()
    labels = reader.open(f"/calendar/events/{event.id}/replies").document.all("label")
    classes = {label.get("for"): label.get("class") for label in labels}
    return [classes[f"chosen-{member(name).id}"] for name in NAMES]


def test_names_are_marked_as_attending_or_as_silent_unless_they_have_come(visitor):
    event = published(day=today(), wants_reply=True)
    answer(event, "何炳坤")
    excuse(event, "麦小苗")
    arrive(event, member("罗耀祥"), by=None, at=now())
    assert classes_on(visitor("feng"), event) == ["attending", None, "silent", None]


def test_names_have_no_mark_if_nobody_was_asked(visitor):
    assert classes_on(visitor("feng"), published(day=today(), wants_reply=False)) == [None] * 4
