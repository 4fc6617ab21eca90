"""Lists for pages and forms of the calendar: visible events, themes, kinds, places, and bookings."""

import re
from collections.abc import Callable, Iterable, Sequence
from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, func, literal, or_, select
from sqlalchemy.orm import joinedload, selectinload

from xiqiao.calendar.models import OPEN_STATES, Audience, Event, EventChange, EventState, EventUnit, Kind, Theme, Whose
from xiqiao.calendar.series import Series
from xiqiao.calendar.viewers import Viewer, viewer_of, viewer_of_member
from xiqiao.core.authority import person_here, require
from xiqiao.core.characters import folded
from xiqiao.core.clock import today
from xiqiao.core.db import Reference, bound_or_404, db, grouped_rows, one_or_404, with_key
from xiqiao.core.statements import built_once
from xiqiao.core.text import shortened
from xiqiao.organisation.models import Unit, UnitKind
from xiqiao.organisation.queries import all_units, branches, is_inside
from xiqiao.resources.models import Lecturer, Place, PlaceKind, Route, Stop
from xiqiao.resources.queries import places

#: Units directly below the town that plan for themselves.
FIRST_LEVEL = (UnitKind.VILLAGE, UnitKind.COMMUNITY, UnitKind.ORGAN_BRANCH, UnitKind.ENTERPRISE_BRANCH)
#: Most bookings on the page of a place or a lecturer.
BOOKINGS_SHOWN = 20
#: Most clashes on the page of an event.
CLASHES_SHOWN = 10
#: Column of an event for each kind of resource.
RESOURCE_COLUMNS = {"place": Event.place_id, "route": Event.route_id, "lecturer": Event.lecturer_id}
_RELATIONS = (
    joinedload(Event.unit),
    joinedload(Event.theme),
    joinedload(Event.place),
    joinedload(Event.route).selectinload(Route.stops).joinedload(Stop.place),
    joinedload(Event.lecturer),
    selectinload(Event.invitees),
    selectinload(Event.parts).joinedload(EventUnit.unit),
)
#: Relations that the page of an event shows, for reading many events.
WHOLE_EVENTS = (*_RELATIONS, selectinload(Event.kinds), selectinload(Event.files))
#: The same for reading one event, whose few kinds and files come faster in the same query.
WHOLE_EVENT = (*_RELATIONS, joinedload(Event.kinds), joinedload(Event.files))
#: Text after the name of a place that does not make it another place: a room or a remark.
ROOM = re.compile(r"[\s，,、（(].*|第?[\d一二三四五六七八九十]+[楼层号室].*|(会议|活动|阅览)室.*|报告厅|大厅|讲堂")
#: Names of kinds in lists, besides their names here.
KIND_WORDS = {
    "党员大会": "members_meeting", "支部大会": "members_meeting",
    "支部委员会": "committee_meeting", "支部委员会会议": "committee_meeting",
    "支委会会议": "committee_meeting", "党小组会议": "group_meeting", "民主评议": "member_review",
    "支部委员会换届选举": "committee_election", "支委会换届选举": "committee_election",
    "专题组织生活会": "life_meeting", "主题党日活动": "party_day", "上党课": "party_lecture", "谈话谈心": "talk",
}  # fmt: skip


def visible_events(viewer: Viewer) -> Select[Event]:
    """Select all events that the viewer may see, in the order of time."""
    return select(Event).where(viewer.may_see()).order_by(Event.day, Event.starts_at, Event.id)


def themes(year: int | None = None) -> list[Theme]:
    """Return the themes in the office's order; with a year those that are active in it."""
    return [theme for theme in db.session.scalars(_all_themes()) if year is None or theme.is_active_in(year)]


@built_once
def _all_themes() -> Select[Theme]:
    return select(Theme).order_by(Theme.position, Theme.id)


def usual_theme(of_kinds: Sequence[Kind], year: int) -> Theme | None:
    """Return the default theme of these kinds: that of their last event, else one that mentions them. May be None.

    Meetings of a branch may also have the theme that mentions 党员大会.
    """
    has_kind = Event.kinds.any(Kind.id.in_([kind.id for kind in of_kinds]))
    used_themes = select(Theme).join(Event, Event.theme_id == Theme.id).where(has_kind)
    last_theme = db.session.scalar(used_themes.order_by(Event.id.desc()).limit(1))
    if last_theme is not None and last_theme.is_active_in(year):
        return last_theme
    active = themes(year)
    names = [kind.name for kind in of_kinds]
    if any(kind.whose is not Whose.ANYBODY for kind in of_kinds):
        names.append(kind_of("members_meeting").name)
    return next((theme for name in names for theme in active if name in f"{theme.name}{theme.explanation}"), None)


def kinds(*, with_former: bool = False) -> list[Kind]:
    all_kinds = db.session.scalars(select(Kind).order_by(Kind.position, Kind.id))
    return [kind for kind in all_kinds if kind.is_active or with_former]


def kind_of(key: str) -> Kind:
    """Return the kind of event that the program itself knows by this key."""
    return db.session.scalars(select(Kind).where(Kind.key == key)).one()


def kinds_by_ids(kind_ids: Sequence[int]) -> list[Kind]:
    return list(db.session.scalars(select(Kind).where(Kind.id.in_(kind_ids)).order_by(Kind.position, Kind.id)))


def default_title(kinds: Sequence[Kind]) -> str:
    """Return the default title of an activity."""
    return shortened("、".join(kind.name for kind in kinds), 60)


def hall_of(unit: Unit) -> Place | None:
    """Return the unit's own 党群服务站 or 党群服务中心."""
    halls = (PlaceKind.SERVICE_CENTRE, PlaceKind.SERVICE_STATION)
    return db.session.scalar(places().where(Place.unit_id == unit.id, Place.kind.in_(halls)).limit(1))


def place_called(words: str) -> tuple[Place | None, str]:
    """Return the place whose name these words begin with, and the rest, such as its room; else None and all words."""
    begins = func.substr(literal(words), 1, func.length(Place.name)) == Place.name
    longest = places().where(begins).order_by(None).order_by(func.length(Place.name).desc(), Place.id)
    place = db.session.scalars(longest).unique().first() if words else None
    room = words[len(place.name) :] if place else words
    if place is None or (room and not ROOM.fullmatch(room)):
        return None, words
    return place, room.lstrip("，,、 ")


def kind_finder(all_kinds: Iterable[Kind]) -> Callable[[str], list[Kind]]:
    """Return a function that finds the kinds in a text, in its order: two in 组织生活会暨民主评议党员."""
    by_key = {kind.key: kind for kind in all_kinds}
    words = {folded(word): by_key[key] for word, key in KIND_WORDS.items() if key in by_key}
    words |= {folded(kind.name): kind for kind in by_key.values()}
    longest_first = re.compile("|".join(map(re.escape, sorted(words, key=len, reverse=True))))
    return lambda text: list(dict.fromkeys(words[word] for word in longest_first.findall(folded(text))))


def changes_of(event_id: int) -> list[EventChange]:
    """Return the changes that were made known, the newest first."""
    changes = select(EventChange).where(EventChange.event_id == event_id).order_by(EventChange.id.desc())
    return list(db.session.scalars(changes))


def clashes(event: Event, viewer: Viewer) -> list[tuple[Event, bool]]:
    """Return other events with the same place or lecturer at overlapping times, and whether the viewer may read each.

    Drafts of others and meetings of invited people take up the place too.
    """
    overlaps = (Event.starts_at < event.ends_at, Event.ends_at > event.starts_at, Event.id != event.id)
    return bookings(viewer, *overlaps, place_id=event.place_id, lecturer_id=event.lecturer_id, limit=CLASHES_SHOWN)


def bookings_of(resource: Place | Lecturer) -> list[tuple[Event, bool]]:
    """Return events that use a place or lecturer from today on, and whether the present person may read each."""
    return bookings(
        viewer_of(person_here()),
        Event.last_day >= today(),
        place_id=resource.id if isinstance(resource, Place) else None,
        lecturer_id=resource.id if isinstance(resource, Lecturer) else None,
        limit=BOOKINGS_SHOWN,
    )


def bookings(
    viewer: Viewer,
    *conditions: ColumnElement[bool],
    place_id: int | None,
    lecturer_id: int | None,
    limit: int | None = None,
) -> list[tuple[Event, bool]]:
    """Return the events that use the place or the lecturer, and whether the viewer may read each."""
    events = events_with(place_id, lecturer_id, *conditions).add_columns(viewer.may_see())
    rows = db.session.execute(events.options(joinedload(Event.unit)).limit(limit))
    return [(event, may_read) for event, may_read in rows]


def events_with(place_id: int | None, lecturer_id: int | None, *conditions: ColumnElement[bool]) -> Select[Event]:
    """Select the events that use this place or this lecturer, in the order of time."""
    is_used = or_(Event.place_id == (place_id or 0), Event.lecturer_id == (lecturer_id or 0))  # no id is 0
    takes_place = and_(Event.state != EventState.CANCELLED, ~Event.is_without_day())
    return select(Event).where(is_used, takes_place, *conditions).order_by(Event.starts_at)


def coming_uses(resource: Reference, since: date) -> list[list[Row[Any]]]:
    """Return id, day and title of the open events that use a resource, grouped by series, the next event first."""
    is_to_come = and_(Event.last_day >= since, Event.state.in_(OPEN_STATES))
    events = select(Event.id, Event.series_id, Event.day, Event.title).order_by(Event.day, Event.id)
    rows = db.session.execute(events.where(RESOURCE_COLUMNS[resource.kind] == resource.id, is_to_come))
    return list(grouped_rows((row.series_id or -row.id, row) for row in rows).values())


def units_to_plan_for(viewer: Viewer) -> list[Unit]:
    """Return the units whose calendar the viewer keeps, and the units directly below each."""
    if viewer.keeps_all:
        return list(db.session.scalars(all_units().where(Unit.kind.in_((UnitKind.TOWN, *FIRST_LEVEL)))))
    unit_ids = [int(path.strip("/").split("/")[-1]) for path in viewer.kept_paths]
    return list(db.session.scalars(all_units().where(or_(Unit.id.in_(unit_ids), Unit.parent_id.in_(unit_ids)))))


def branches_below(unit: Unit) -> list[Unit]:
    return list(db.session.scalars(branches().where(is_inside([unit.path]), Unit.id != unit.id)))


def units_at(paths: Iterable[str]) -> Sequence[Unit]:
    return db.session.scalars(select(Unit).where(Unit.path.in_(paths)).order_by(Unit.path)).all()


def planner_of(event: Event) -> Unit:
    """Return the unit that planned the series of the event; without a series the event's own unit."""
    if event.series_id is None:
        return event.unit
    planner = select(Unit).join(Series, Series.unit_id == Unit.id).where(Series.id == event.series_id)
    return db.session.scalars(planner).one()


def visible_event(event_id: int) -> Event:
    """Return an event with all that its page shows; 404 if the present person may not see it."""
    viewer = viewer_of(person_here())
    return bound_or_404(_visible_event_by_id(viewer.template), event_id, **viewer.parameters)


@built_once
def _visible_event_by_id(template: Viewer) -> Select[Event]:
    return with_key(visible_events(template).options(*WHOLE_EVENT))


def event_of_member(member_id: int, event_id: int) -> Event:
    """Return an event with all that its page shows; 404 unless the member is in its audience or is its lecturer."""
    viewer = viewer_of_member(member_id)
    return one_or_404(visible_events(viewer).where(viewer.is_participant).options(*WHOLE_EVENT), event_id)


def poster_event(uid: str) -> Event | None:
    """Return the event of a poster. Drafts and meetings of invited people have none."""
    public = select(Event).where(Event.uid == uid, Event.state != EventState.DRAFT, Event.audience != Audience.INVITED)
    return db.session.scalars(public.options(*WHOLE_EVENT)).unique().one_or_none()


def event_for(rule: str, event_id: int) -> Event:
    """Return an event with all that its page shows, if this rule allows it to the present person."""
    event = visible_event(event_id)
    require(rule, event)
    return event


kept_event = partial(event_for, "keep_event")
read_event = partial(event_for, "read_event")
