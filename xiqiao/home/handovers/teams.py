"""Seats of a leaver in the 驻点 teams of villages. A seat lets its holder read the village's notes."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.audit.record import audit_log
from xiqiao.calendar.events.actions import invite_anew
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import OPEN_STATES, Event
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.http.features import is_on
from xiqiao.core.text.lists import grouped_rows
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit
from xiqiao.outreach.queries import is_arrangement


def teams_of(member: Member | None) -> dict[Unit, list[Series]]:
    """Return the current and future arrangements that have the member in their team, by village."""
    if member is None or not is_on("outreach"):
        return {}
    teams = select(Series).where(is_arrangement(), Series.invitees.any(Member.id == member.id)).order_by(Series.id)
    return grouped_rows((team.unit, team) for team in db.session.scalars(teams.options(joinedload(Series.unit))))


def replace_in_teams(
    teams: Sequence[Series], leaver: Member, successor: Member | None, *, by: Person, at: datetime
) -> None:
    """Give the leaver's seat to the successor or to nobody, at once and for the visits that have not begun."""

    def replaced(members: Sequence[Member]) -> list[Member]:
        return [member for member in dict.fromkeys([*members, successor]) if member and member is not leaver]

    coming = select(Event).where(Event.series_id.in_([team.id for team in teams]), Event.starts_at > at)
    for event in db.session.scalars(coming.where(Event.state.in_(OPEN_STATES)).options(*WHOLE_EVENTS)).all():
        if leaver in event.invitees:
            invite_anew(event, replaced(event.invitees), by=by, at=at)
    for team in teams:
        team.invitees = replaced(team.invitees)
        team.bump_version()
        audit_log(
            "series.seat_handed_on", by=by, about=team, old=leaver.name, new=successor.name if successor else "无"
        )
