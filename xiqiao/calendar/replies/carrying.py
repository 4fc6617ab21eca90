"""Copying of replies and arrivals to an event that takes the place of another."""

from collections.abc import Collection

from sqlalchemy import select

from xiqiao.calendar.models import Arrival, Event, Reply
from xiqiao.calendar.replies.arrivals import arrivals_at
from xiqiao.core.db import db


def carry_answers(source: Event, target: Event, member_ids: Collection[int] | None = None) -> None:
    """Copy the replies for the target's time and the arrivals of its day, of these members or of all.

    Of a member's two replies the later one counts. The source keeps its rows.
    """
    replies = select(Reply).where(Reply.event_id == source.id)
    arrivals = arrivals_at(source)
    if member_ids is not None:
        replies = replies.where(Reply.member_id.in_(member_ids))
        arrivals = arrivals.where(Arrival.member_id.in_(member_ids))
    for reply in filter(target.is_answered_by, db.session.scalars(replies).all()):
        key = {"event_id": target.id, "member_id": reply.member_id, "day": reply.day}
        stored = db.session.get(Reply, key)
        if stored is None or stored.at < reply.at or not target.is_answered_by(stored):
            db.session.merge(
                Reply(
                    **key,
                    answer=reply.answer,
                    reason=reply.reason,
                    at=reply.at,
                    by_name=reply.by_name,
                    clerk_id=reply.clerk_id,
                    starts_at=reply.starts_at,
                    ends_at=reply.ends_at,
                )
            )
    if source.day == target.day:
        for arrival in db.session.scalars(arrivals).all():
            db.session.merge(
                Arrival(event_id=target.id, member_id=arrival.member_id, at=arrival.at, by_name=arrival.by_name)
            )
