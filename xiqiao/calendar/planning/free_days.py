"""Search for a free day: other events of the same people, and bookings of the place and the lecturer.

The number of queries does not depend on the number of days. Clashes are only shown; they forbid nothing.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple

from sqlalchemy import bindparam, func, or_, select
from sqlalchemy.orm import joinedload

from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope, is_outreach
from xiqiao.calendar.agenda.lines import Circle
from xiqiao.calendar.agenda.queries import lines
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.labels import DaySign, signs_of
from xiqiao.calendar.days.texts import last_evening, time_text_on
from xiqiao.calendar.days.working_days import days_between, is_working_day
from xiqiao.calendar.events.bookings import bookings, events_with
from xiqiao.calendar.models import PUBLISHED_STATES, Audience, Event, event_to_invitee
from xiqiao.calendar.policy import is_event_readable
from xiqiao.calendar.settings import CAMPAIGN_LENGTH
from xiqiao.calendar.viewers import Viewer
from xiqiao.core.clock import at_minute, today
from xiqiao.core.db import db
from xiqiao.core.storage.statements import Rows, built_once
from xiqiao.core.times.times_of_day import MINUTES_PER_DAY
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import ids_inside

#: Words that say what a fact is about.
DAY_OFF = "假期"
PEOPLE = "人员"
PLACE = "地点"
LECTURER = "讲师"
#: Texts of facts without a clash.
FREE_TEXTS = {PEOPLE: "都有空", PLACE: "空着", LECTURER: "有空"}
#: Most clashes of one kind that are described for a day. The others are counted.
MOST_DESCRIBED = 2


@dataclass(frozen=True)
class DaySearch:
    """Needs of the event for which a day is sought."""

    audience_units: Sequence[Unit] = ()
    place_id: int | None = None
    lecturer_id: int | None = None
    #: Start and end, in minutes after midnight.
    minutes: tuple[int, int] = (0, MINUTES_PER_DAY)
    #: Ids of the event itself and of its series, if it is stored already.
    except_id: int | None = None
    series_id: int | None = None


@dataclass(frozen=True)
class DayFact:
    """Reason for or against a day. `subject` is DAY_OFF, PEOPLE, PLACE or LECTURER."""

    subject: str
    text: str
    is_clash: bool = True


@dataclass(frozen=True)
class DayChoice:
    """Day in the picker."""

    day: date
    sign: DaySign
    is_worked: bool
    facts: Sequence[DayFact]
    #: True if the place or the lecturer is booked.
    is_full: bool = False
    #: Character and colour with which the cell shows its last clash.
    mark: str = ""
    palette: str = ""

    @property
    def is_over(self) -> bool:
        return self.day < today()

    @property
    def description(self) -> str:
        """Return the kind of day as text: 上班；放假，春节；周末，元宵节."""
        if self.sign.is_holiday:
            state = "放假"
        elif self.is_worked:
            state = "调休上班" if self.sign.mark else "上班"
        else:
            state = "周末"
        return state if self.sign.kind == "lunar" else f"{state}，{self.sign.line}"

    @property
    def is_free(self) -> bool:
        """Return whether it is a working day without a clash."""
        return self.is_worked and not any(fact.is_clash for fact in self.facts)


class Clash(NamedTuple):
    """Event that occupies the people, the place or the lecturer from its first to its last day."""

    first: date
    last: date
    subject: str
    text: str
    mark: str
    palette: str = ""


def days_to_choose(search: DaySearch, viewer: Viewer, since: date, until: date) -> list[DayChoice]:
    """Return the days from `since` to `until`, both included, with the clashes that the viewer may know about."""
    holidays = known_days()
    clashes = defaultdict[tuple[date, str], list[str]](list)
    last_clashes: dict[date, Clash] = {}
    # Bookings come last, so that their mark is the one that a cell shows.
    for find_clashes in (_clashes_of_units, _clashes_of_invitees, _clashes_of_bookings):
        for clash in find_clashes(search, viewer, since=since, until=until):
            if clash.last - clash.first < CAMPAIGN_LENGTH:  # campaigns do not clash
                for day in days_between(max(clash.first, since), min(clash.last, until)):
                    clashes[day, clash.subject].append(clash.text)
                    last_clashes[day] = clash
    needs = {PEOPLE: search.audience_units, PLACE: search.place_id, LECTURER: search.lecturer_id}
    choices = []
    for day, sign in signs_of(since, until).items():
        facts = [DayFact(DAY_OFF, f"{sign.notice_name}放假")] if sign.is_holiday else []
        facts += [_fact(subject, clashes[day, subject]) for subject, need in needs.items() if need]
        choice = DayChoice(day, sign, is_worked=is_working_day(day, holidays), facts=facts)
        if last := last_clashes.get(day):
            choice = replace(choice, is_full=last.subject != PEOPLE, mark=last.mark, palette=last.palette)
        choices.append(choice)
    return choices


def _fact(subject: str, clashes: Sequence[str]) -> DayFact:
    if not clashes:
        return DayFact(subject, FREE_TEXTS[subject], is_clash=False)
    rest_text = f"，另有 {len(clashes) - MOST_DESCRIBED} 项" if len(clashes) > MOST_DESCRIBED else ""
    return DayFact(subject, "；".join(clashes[:MOST_DESCRIBED]) + rest_text)


def _clashes_of_units(search: DaySearch, viewer: Viewer, since: date, until: date) -> Iterator[Clash]:
    """Yield events for all members of the audience's units, or of units above or below them."""
    if not search.audience_units:
        return
    paths = tuple(unit.path for unit in search.audience_units)
    criteria = AgendaCriteria(
        viewer, Scope.TOWN, since=since, until=until, is_public=True, audience_paths=paths, except_id=search.except_id
    )
    for line in lines(criteria):
        if line.circle is Circle.ALL and not (line.is_cancelled or line.has_open_day):
            text = f"{line.hours_text()} {line.title}" + (f"，{line.units_text}" if line.count > 1 else "")
            yield Clash(
                line.day,
                line.last_day,
                subject=PEOPLE,
                text=text,
                mark=line.theme.sign,
                palette=line.theme.palette.value,
            )


def _clashes_of_invitees(search: DaySearch, viewer: Viewer, since: date, until: date) -> Iterator[Clash]:
    """Yield events to which members of the audience's branches are invited. Private titles are withheld."""
    paths = tuple(unit.path for unit in search.audience_units if unit.is_branch)
    if not paths:
        return
    parameters = {**viewer.parameters, "since": since, "until": until, "except_id": search.except_id}
    for event, may_know, count in db.session.execute(_events_with_invitees(viewer.template, paths), parameters):
        last = last_evening(event)
        if may_know:
            text = f"{time_text_on(event, event.day)} {event.title}，{count} 人去"
            yield Clash(
                event.day, last, subject=PEOPLE, text=text, mark=event.theme.sign, palette=event.theme.palette.value
            )
        else:
            yield Clash(event.day, last, subject=PEOPLE, text=f"有 {count} 人没空", mark="约")


@built_once
def _events_with_invitees(viewer: Viewer, paths: tuple[str, ...]) -> Rows:
    """Select events, whether the viewer may know them, and how many members of these branches are invited."""
    invited = event_to_invitee.c
    member_ids = select(Member.id).where(Member.branch_id.in_(ids_inside(paths)))
    counts = select(invited.event_id, func.count().label("members")).where(invited.member_id.in_(member_ids))
    by_event = counts.group_by(invited.event_id).subquery()
    events = select(Event, or_(is_event_readable(viewer), is_outreach()), by_event.c.members)
    events = events.join(by_event, by_event.c.event_id == Event.id).where(
        Event.audience == Audience.INVITED,
        Event.state.in_(PUBLISHED_STATES),
        ~Event.is_without_day(),
        Event.day <= bindparam("until"),
        Event.last_day >= bindparam("since"),
        Event.id.is_distinct_from(bindparam("except_id")),
    )
    return events.options(joinedload(Event.theme)).order_by(Event.starts_at)


def _clashes_of_bookings(search: DaySearch, viewer: Viewer, since: date, until: date) -> Iterator[Clash]:
    """Yield events that book the place or the lecturer at these hours. A multi-day event blocks whole days."""
    starts, ends = search.minutes
    in_time = (Event.day <= until, Event.last_day >= since, Event.id.is_distinct_from(search.except_id))
    uses = events_with(*in_time, place_id=search.place_id, lecturer_id=search.lecturer_id, series_id=search.series_id)
    for event, may_read in bookings(viewer, uses):
        last = last_evening(event)
        is_overlapping = event.starts_at < at_minute(event.day, ends) and event.ends_at > at_minute(event.day, starts)
        if event.day == last and not is_overlapping:
            continue
        text = f"{time_text_on(event, event.day)} {event.title if may_read else '已有安排'}"
        if event.venue_id and event.venue_id == search.place_id:
            yield Clash(event.day, last, subject=PLACE, text=text, mark="满")
        if event.lecturer_id and event.lecturer_id == search.lecturer_id:
            yield Clash(event.day, last, subject=LECTURER, text=text, mark="满")
