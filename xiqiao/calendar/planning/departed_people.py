"""Warnings on the page of an event about its lecturer and invitees who have died or left."""

from collections.abc import Iterator
from datetime import datetime

from xiqiao.accounts.models import HERE
from xiqiao.calendar.lectures.actions import has_left
from xiqiao.calendar.models import OPEN_STATES, Event
from xiqiao.core.display.formatting import first_five


def departure_warnings(event: Event, at: datetime) -> Iterator[str]:
    """Yield the warnings for those who keep an event that is still to take place."""
    if event.state_at(at) not in OPEN_STATES:
        return
    if event.lecturer and not event.asked_at and has_left(event.lecturer):  # a request has its own warning
        yield "讲师已不在，请点“修改”另请一位，再通知大家。"
    if names := first_five(member.name for member in event.invitees if member.standing not in HERE):
        yield f"受邀的{names}已不在，收不到通知。要另请别人的，请点“修改”。"
