"""Attendance as the records of an event have it. A later package keeps the records.

The list of the event owns the attendance until a record is complete. From then on the record does.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from xiqiao.calendar.models import Event
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.hooks import Hook
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import unit_label


@dataclass(frozen=True)
class RecordedMark:
    """Presence of one person in a record."""

    was_there: bool
    #: The whole mark, with its reason: 缺席，因病，住院.
    text: str
    note: str
    is_unexcused: bool
    #: Whether the mark has more than a list can enter: 线上, 迟到, 早退, a kind of reason, or 补课.
    has_details: bool


@dataclass(frozen=True)
class EventRecord:
    """Record of an event, for one reader. Unless it `is_readable`, pages must show neither reasons nor a draft."""

    unit: Unit
    url: str
    is_readable: bool
    is_settled: bool
    #: Whether the meeting has begun and everybody who is expected is marked.
    is_complete: bool
    expected_ids: frozenset[int]
    #: Marks by member id. People who are not marked yet are missing.
    marks: Mapping[int, RecordedMark]

    @property
    def is_hidden(self) -> bool:
        """Return whether this is a draft that the reader may not read."""
        return not (self.is_readable or self.is_settled)

    @property
    def present_count(self) -> int:
        """Return 实到."""
        return sum(mark.was_there for member_id, mark in self.marks.items() if member_id in self.expected_ids)


#: Hook behind `records_of`.
read_records: Hook[[Event, Person], list[EventRecord]] = Hook()


def records_of(event: Event, reader: Person) -> list[EventRecord]:
    """Return the records of an event that are not void. An event of a coming day has none."""
    return [] if event.day > today() else read_records(event, reader)


def refuse_contradicting_leaves(event: Event, members: Iterable[Member], *, by: Person, ends_arrival: bool) -> None:
    """Refuse the leaves of these members if a record says otherwise and would not follow.

    A leave that `ends_arrival` says that the member is absent. Any other was asked for earlier, and the member may
    have come after all.
    """
    records = records_of(event, by)
    for member in members:
        for record in records:
            mark = record.marks.get(member.id)
            if mark is None:
                continue
            name = f"{unit_label(record.unit)}的会议记录"
            if not record.is_readable:
                if record.is_complete:
                    raise RuleBroken(f"{member.name}的出席情况以{name}为准，请假请告诉记录人。")
            elif mark.is_unexcused or (ends_arrival and mark.was_there and (record.is_complete or mark.has_details)):
                raise RuleBroken(f"{name}里，{member.name}是“{mark.text}”。要改成请假的，请打开会议记录，在那里改。")
