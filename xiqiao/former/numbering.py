"""第几次 as earlier releases counted it, within a unit, a year and a kind. Only names.txt leads here."""

from collections.abc import Collection, Iterable, Iterator, Sequence, Set
from datetime import date
from itertools import count
from typing import Any

from sqlalchemy import Row, and_, extract, func, or_, select

from xiqiao.calendar.models import Kind
from xiqiao.core.db import db
from xiqiao.core.storage.statements import Rows
from xiqiao.core.text.lists import grouped_rows
from xiqiao.meetings.models import OPEN, SETTLED, Meeting, Sitting, sitting_to_kind

#: Stands for the id of the kind if a meeting has none.
NO_KIND = 0
#: A series of numbers within one unit: the year and the `first_kind_id`.
YearAndKind = tuple[int, int]


def first_kind_id(kinds: Iterable[Kind]) -> int:
    """Return the id of the kind by which a meeting is numbered; `NO_KIND` if it has none."""
    first = min(kinds, key=lambda kind: (kind.position, kind.id), default=None)
    return first.id if first else NO_KIND


def numbers_of(meetings: Iterable[Meeting]) -> dict[int, int]:
    """Map ids of records to 第几次. Records of one unit, year and first kind form a series of numbers.

    A record that was finalised keeps its number even if it is reopened, voided or moved, and no other record gets
    that number. Records that are kept elsewhere fill the gaps in the order of their days. Drafts follow the highest
    number. A new record gets none, though it is counted, if the order of days contradicts it: a later meeting has a
    lower number, or an earlier one had this kind as its second kind.
    """
    meetings = list(meetings)
    if not meetings:
        return {}
    rows = db.session.execute(_numbered_records(meetings)).all()
    moved_numbers = grouped_rows(
        ((row.unit_id, year, kind_id), number) for row in rows for year, kind_id, number in row.numbers_before or ()
    )
    records_by_series = grouped_rows(((row.unit_id, row.year, row.kind_id), row) for row in rows)
    numbers = dict[int, int]()
    for series, records in records_by_series.items():
        numbers |= _assign_numbers(records, moved_numbers=set(moved_numbers[series]))
    new_ids = [meeting.id for meeting in meetings if meeting.is_kept_here and not meeting.number]
    for meeting_id in _after_second_kind(rows, new_ids):
        numbers.pop(meeting_id, None)
    return {meeting.id: numbers[meeting.id] for meeting in meetings if meeting.id in numbers}


def _after_second_kind(rows: Sequence[Row[Any]], meeting_ids: Collection[int]) -> Iterator[int]:
    """Yield those of these records whose kind was held before in their year, under the number of another kind."""
    settled = {row.id: row for row in rows if row.state in SETTLED}
    if not (meeting_ids and settled):
        return
    kinds = select(Meeting.id, sitting_to_kind.c.kind_id).where(sitting_to_kind.c.sitting_id == Meeting.sitting_id)
    second_kind_days = grouped_rows(
        ((settled[key].unit_id, settled[key].year, kind_id), settled[key].day)
        for key, kind_id in db.session.execute(kinds.where(Meeting.id.in_(settled)))
        if kind_id != settled[key].kind_id
    )
    for row in rows:
        if row.id in meeting_ids and any(day < row.day for day in second_kind_days[row.unit_id, row.year, row.kind_id]):
            yield row.id


def _numbered_records(meetings: Sequence[Meeting]) -> Rows:
    """Select by day the records of these units and years that have or need a number.

    Records of other years are included if they were moved, since they may still reserve a number in these years.
    """
    years = {meeting.day.year for meeting in meetings}
    kinds_of_sitting = select(Kind.id).join(sitting_to_kind).where(sitting_to_kind.c.sitting_id == Meeting.sitting_id)
    kind_id = kinds_of_sitting.order_by(Kind.position, Kind.id).limit(1).correlate(Meeting).scalar_subquery()
    is_asked = Meeting.id.in_([meeting.id for meeting in meetings])
    is_numbered = or_(Meeting.state.in_(SETTLED), Meeting.number.is_not(None), is_asked)
    is_in_years = Meeting.day.between(date(min(years), 1, 1), date(max(years), 12, 31))
    series = (
        Meeting.unit_id,
        extract("year", Meeting.day).label("year"),
        func.coalesce(kind_id, NO_KIND).label("kind_id"),
    )
    return (
        select(Meeting.id, Meeting.day, Meeting.state, Meeting.number, Meeting.numbers_before, *series)
        .join(Sitting, Meeting.sitting_id == Sitting.id)
        .where(
            or_(and_(is_numbered, is_in_years), Meeting.numbers_before.is_not(None)),
            Meeting.unit_id.in_({meeting.unit_id for meeting in meetings}),
        )
        .order_by(Meeting.day, Sitting.starts_at, Meeting.id)
    )


def _assign_numbers(records: Sequence[Row[Any]], moved_numbers: Set[int]) -> dict[int, int]:
    """Map the records of a series to their numbers, skipping the numbers of records that moved to another series."""
    # Final and void records keep their numbers. A reopened one does so if its number is still free.
    numbers = {record.id: record.number for record in records if record.number and record.state not in OPEN}
    used_numbers = {*moved_numbers, *numbers.values()}
    draft_ids = list[int]()
    for record in records:
        if record.state in OPEN and record.number and record.number not in used_numbers:
            numbers[record.id] = record.number
            used_numbers.add(record.number)
        elif record.state in OPEN:
            draft_ids.append(record.id)
    # A final record without a number is kept elsewhere or was entered late, and fills the first gap.
    for record in records:
        if not record.number and record.state in SETTLED:
            numbers[record.id] = next(number for number in count(1) if number not in used_numbers)
            used_numbers.add(numbers[record.id])
    first_for_drafts = max(used_numbers, default=0) + 1
    numbers |= dict(zip(draft_ids, count(first_for_drafts), strict=False))
    printed = [record for record in records if record.state in SETTLED or (record.number and record.state in OPEN)]
    return {
        record.id: numbers[record.id]
        for record in records
        if record.id in numbers
        and (
            record.number
            or not any(other.day > record.day and numbers[other.id] < numbers[record.id] for other in printed)
        )
    }


def renumber(meeting: Meeting, *, old_series: YearAndKind, new_series: YearAndKind) -> None:
    """Take the number from a record that moved to another year or kind, or restore the number that it had there.

    The old number may be on paper, so `numbers_before` reserves it.
    """
    old_numbers = {(year, kind_id): number for year, kind_id, number in meeting.numbers_before or ()}
    if meeting.number is not None:
        old_numbers[old_series] = meeting.number
    meeting.number = old_numbers.pop(new_series, None)
    meeting.numbers_before = [(*series, number) for series, number in old_numbers.items()] or None
