"""Joint party days, each with the party day of a guest branch that it would replace."""

from datetime import timedelta
from typing import Any

from sqlalchemy import bindparam, select, union_all

from xiqiao.calendar.joint_days import PAIR
from xiqiao.calendar.models import PARTY_DAY, PUBLISHED_STATES, Event
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.core.db import db
from xiqiao.core.storage.statements import Rows, built_once


def joint_questions(event: Event) -> list[tuple[Event, Event]]:
    """Return the pairs of a joint day and a guest's own in which the event is either, answered or not.

    A guest with several party days in the month is asked about the nearest.
    """
    pairs = db.session.execute(_pairs_of_event(), {"event": event.id}).all() if event.has_kind(PARTY_DAY) else []
    if not pairs:
        return []
    paired = select(Event).where(Event.id.in_({key for pair in pairs for key in (pair.joint_id, pair.own_id)}))
    events = {row.id: row for row in db.session.scalars(paired.options(*WHOLE_EVENTS))}

    def rank(pair: Any) -> tuple[bool, bool, timedelta, int]:
        distance = abs(events[pair.own_id].starts_at - events[pair.joint_id].starts_at)
        return pair.is_open, pair.is_replaced, -distance, pair.own_id

    best = {  # the last of each guest remains
        (pair.joint_id, pair.unit_id): (events[pair.joint_id], events[pair.own_id])
        for pair in sorted(pairs, key=rank)
        if pair.is_replaced or events[pair.own_id].state in PUBLISHED_STATES
    }
    return list(best.values())


@built_once
def _pairs_of_event() -> Rows:
    pairs = select(PAIR.joint_id, PAIR.own_id, PAIR.unit_id, PAIR.is_open, PAIR.is_replaced)
    return select(
        union_all(*(pairs.where(key == bindparam("event")) for key in (PAIR.joint_id, PAIR.own_id))).subquery()
    )
