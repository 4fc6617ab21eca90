"""上级平台, the system of the higher authority: the tick 已录上级平台."""

from collections.abc import Iterable
from datetime import datetime

from sqlalchemy import Select, select

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.roles import LOCAL, OFFICE
from xiqiao.meetings.models import SETTLED, Meeting, Source
from xiqiao.meetings.policy import is_kept_in
from xiqiao.meetings.queries import LISTED
from xiqiao.organisation.queries import ids_inside


def finalised_records(person: Person, *, is_ticked: bool) -> Select[Meeting]:
    """Select the final records that this person keeps, except those taken from the platform.

    Ticked ones come newest first; unticked ones oldest first, as they have waited longest.
    """
    records = select(Meeting).where(Meeting.state.in_(SETTLED), Meeting.source != Source.PLATFORM).options(*LISTED)
    if not holds_any(person, OFFICE):
        records = records.where(is_kept_in(ids_inside(person.reach(*LOCAL))))
    if is_ticked:
        return records.where(Meeting.on_platform_at.is_not(None)).order_by(Meeting.day.desc(), Meeting.id.desc())
    return records.where(Meeting.on_platform_at.is_(None)).order_by(Meeting.day, Meeting.id)


def set_platform_tick(meetings: Iterable[Meeting], *, by: Person, ticked_at: datetime | None) -> int:
    """Tick the records as 已录上级平台, or untick them if `ticked_at` is None. Return how many changed."""
    should_tick = ticked_at is not None
    changed_meetings = [meeting for meeting in meetings if bool(meeting.on_platform_at) != should_tick]
    for meeting in changed_meetings:
        meeting.on_platform_at = ticked_at
        meeting.on_platform_by_name = by.name if should_tick else ""
        audit_log("meeting.on_platform" if should_tick else "meeting.off_platform", by=by, about=meeting)
    return len(changed_meetings)
