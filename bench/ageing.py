"""Data of years of use, in a town that keeps its size.

Each branch holds a party day and a 支委会 a month, and each 党小组 its meeting: 12,000 records a year, of which one in
200 is missing. Events, attendance and entries of the audit log come with them. `bench.aged_contents` adds the rest.
"""

import secrets
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import Any, NamedTuple

from sqlalchemy import func, insert, select, update

from bench import records
from bench.bulk import add
from bench.data import ENTRIES, entries
from xiqiao.audit.models import Entry
from xiqiao.audit.queries import head
from xiqiao.calendar.models import PARTY_DAY, Event, EventState, EventUnit, Kind, Part, Whose, event_to_kind
from xiqiao.core.clock import start_of_day, today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.meetings.attendance.models import Attendance
from xiqiao.meetings.models import Meeting, Sitting, Source, sitting_to_kind
from xiqiao.members.models import Post
from xiqiao.operations.installation import Installation
from xiqiao.operations.moving.rows import renew_statistics
from xiqiao.organisation.models import Unit, UnitForm

#: One record in this many is missing.
MISSING = 200
MONTHLY_KINDS = {UnitForm.BRANCH: (PARTY_DAY, "committee_meeting"), UnitForm.GROUP: ("group_meeting",)}
QUARTERLY_KINDS = ("members_meeting", "party_lecture")
YEARLY_KINDS = ("life_meeting", "member_review", "talk")


class Held(NamedTuple):
    """A meeting to insert. `key` is the id of its record and sitting, and of its event if it gets a new one."""

    key: int
    unit_id: int
    day: date
    kind: str

    @property
    def kinds(self) -> tuple[str, ...]:
        """Return its kinds. The meetings of a quarter and of the year are held on party days."""
        if self.kind != PARTY_DAY:
            return (self.kind,)
        quarterly = QUARTERLY_KINDS if self.day.month % 3 == 2 else ()
        return PARTY_DAY, *quarterly, *(YEARLY_KINDS if self.day.month == 10 else ())

    @property
    def times(self) -> dict[str, Any]:
        starts_at = start_of_day(self.day) + timedelta(hours=15)
        return {"day": self.day, "starts_at": starts_at, "ends_at": starts_at + timedelta(hours=2)}


def age(years: int) -> list[int]:
    """Make the installation look as if it had been in use for these years, and commit. Return the new records' ids."""
    first_month = later(today().replace(day=1), months=1 - 12 * years)
    # A demo counts as in use from the month before it was made.
    db.session.execute(update(Installation).values(created_at=start_of_day(later(first_month, months=1))))
    db.session.execute(update(Unit).where(Unit.enabled_on.is_not(None)).values(enabled_on=first_month))
    db.session.execute(update(Post).where(Post.since > first_month).values(since=first_month))
    days = [later(first_month, months=number).replace(day=5) for number in range(12 * years)]
    meetings = [held for held in _meetings([day for day in days if day < today()]) if held.key * 7919 % MISSING]
    kind_ids = dict(db.session.execute(select(Kind.key, Kind.id)).all())
    event_ids = _add_party_days([held for held in meetings if held.kind == PARTY_DAY], kind_ids[PARTY_DAY])
    _add_records(meetings, event_ids, kind_ids)
    newest = head()
    add(Entry, entries(newest.seq, newest.hash, ENTRIES * years))
    renew_statistics(db.session.connection())
    db.session.commit()
    return [held.key for held in meetings]


def _meetings(days: Sequence[date]) -> Iterator[Held]:
    """Yield the meetings on these days, for each unit that has no record in that month yet."""
    recorded = {
        (unit_id, day.replace(day=5)) for unit_id, day in db.session.execute(select(Meeting.unit_id, Meeting.day))
    }
    units = db.session.execute(select(Unit.id, Unit.form).where(Unit.ended_on.is_(None)).order_by(Unit.id)).all()
    key = max(db.session.scalar(select(func.max(table.id))) or 0 for table in (Meeting, Sitting, Event))
    for day in days:
        for unit_id, form in units:
            for kind in () if (unit_id, day) in recorded else MONTHLY_KINDS.get(form, ()):
                key += 1
                yield Held(key, unit_id, day, kind)


def _add_party_days(meetings: Sequence[Held], kind_id: int) -> dict[int, int]:
    """Copy a planned party day for each meeting that has no event. Map the keys of the meetings to their events."""
    is_planned = Event.kinds.any(Kind.id == kind_id) & Event.series_id.is_not(None)
    newest = select(Event.__table__).where(is_planned, Event.state == EventState.PUBLISHED).order_by(Event.id.desc())
    model = db.session.execute(newest.limit(1)).mappings().one()
    series = select(Event.unit_id, Event.nominal, Event.id).where(Event.series_id == model["series_id"])
    planned = {(unit_id, day): key for unit_id, day, key in db.session.execute(series)}
    new = [held for held in meetings if (held.unit_id, held.day) not in planned]

    def event(held: Held) -> dict[str, Any]:
        own = {"id": held.key, "uid": secrets.token_hex(16), "unit_id": held.unit_id, "state": EventState.HELD}
        stamps = dict.fromkeys(("created_at", "changed_at", "published_at"), start_of_day(held.day))
        return {**model, **own, **stamps, **held.times, "last_day": held.day, "nominal": held.day}

    add(Event, map(event, new))
    for part in (Part.HOLDER, Part.AUDIENCE):
        add(EventUnit, ({"event_id": held.key, "unit_id": held.unit_id, "part": part} for held in new))
    db.session.execute(insert(event_to_kind), [{"event_id": held.key, "kind_id": kind_id} for held in new])
    return {held.key: planned.get((held.unit_id, held.day), held.key) for held in meetings}


def _add_records(meetings: Sequence[Held], event_ids: dict[int, int], kind_ids: dict[str, int]) -> None:
    sitting, meeting = records.sitting(0, 0), records.meeting(0, 0, 0)
    sitting["title"] = "例会"
    meeting |= {"source": Source.HERE, "whose": Whose.MEMBERS, "expected": 8, "present": 7}
    add(Sitting, ({**sitting, **held.times, "id": held.key, "event_id": event_ids.get(held.key)} for held in meetings))
    add(
        Meeting,
        (
            {**meeting, "id": key, "sitting_id": key, "unit_id": unit_id, "day": day, "finalised_at": start_of_day(day)}
            for key, unit_id, day, _ in meetings
        ),
    )
    kinds = [{"sitting_id": held.key, "kind_id": kind_ids[kind]} for held in meetings for kind in held.kinds]
    db.session.execute(insert(sitting_to_kind), kinds)
    people = records.members_by_branch()
    for unit_id, keys in grouped_rows((held.unit_id, held.key) for held in meetings).items():
        add(Attendance, records.attendance(keys[0], people.get(unit_id, ())))
        records.copy_attendance(keys[0], keys[1:])
