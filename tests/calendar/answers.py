"""Replies and sign-ups by the name of the member, and what is stored of them."""

from sqlalchemy import select

from tests.calendar.helpers import published
from tests.support.cast import member
from xiqiao.calendar.models import Answer, Arrival, Audience, Reply, SignUp
from xiqiao.calendar.replies.actions import reply
from xiqiao.calendar.replies.seats import assign_seats
from xiqiao.calendar.replies.sign_ups import sign_up, withdraw
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.members.models import Member


def answer(event, name, what=Answer.ATTEND, reason="", at=None, **more):
    return reply(event, member(name), what, reason, by=None, by_name=name, at=at or now(), **more)


def excuse(event, name, reason="外出务工", **more):
    return answer(event, name, Answer.EXCUSED, reason, **more)


def enter(event, name, at=None):
    return sign_up(event, member(name), by=None, by_name=name, at=at or now())


def leave(event, name, at=None):
    withdraw(event, member(name), by=None, by_name=name, at=at or now())


def activity(*names, capacity=1, **more):
    """Publish an open activity of 东一, and sign these people up."""
    event = published(audience_kind=Audience.OPEN, capacity=capacity, **more)
    for name in names:
        enter(event, name)
    return event


def rows(kind, event):
    """Return all rows of this kind that belong to the event."""
    db.session.flush()
    return list(db.session.scalars(select(kind).where(kind.event_id == event.id)))


def replies(event):
    return {row.member_id: (row.answer, row.reason) for row in rows(Reply, event)}


def states(event):
    """Name → where the person stands, in the order of asking, as after a commit."""
    assign_seats(now())
    found = sorted(rows(SignUp, event), key=lambda row: row.number)
    return {db.session.get(Member, row.member_id).name: row.state.value for row in found}


def came(event):
    return {db.session.get(Member, row.member_id).name for row in rows(Arrival, event)}
