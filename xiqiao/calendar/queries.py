"""Queries for the pages and forms of the calendar: themes and kinds, places and their bookings, units, and events.

The functions at the end load one event for a view, and answer 404 or 403 if the person may not have it.
"""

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
from xiqiao.core.db import Reference, db, grouped_rows
from xiqiao.core.lookups import bound_or_404, one_or_404, with_key
from xiqiao.core.statements import built_once
from xiqiao.core.text import shortened
from xiqiao.organisation.models import Unit, UnitKind
from xiqiao.organisation.queries import all_units, branches, is_inside
from xiqiao.resources.models import Lecturer, Place, PlaceKind, Route, Stop
from xiqiao.resources.queries import places

#: Kinds of the units directly below the town.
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
#: Loader options for all relations that the page of an event shows. Use them for many events.
WHOLE_EVENTS = (*_RELATIONS, selectinload(Event.kinds), selectinload(Event.files))
#: The same options for one event, where a join is faster than further queries.
WHOLE_EVENT = (*_RELATIONS, joinedload(Event.kinds), joinedload(Event.files))
#: Room or remark that may follow the name of a place.
ROOM = re.compile(r"[\s，,、（(].*|第?[\d一二三四五六七八九十]+[楼层号室].*|(会议|活动|阅览)室.*|报告厅|大厅|讲堂")
#: Aliases of kinds in imported lists, with the key of each kind.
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
    """Return the theme to propose for these kinds; None if there is no good guess.

    The first choice is the theme of the latest event of these kinds. The second is a theme whose name or
    explanation mentions a kind; for branch meetings, a mention of 党员大会 is enough.
    """
    has_kind = Event.kinds.any(Kind.id.in_([kind.id for kind in of_kinds]))
    used_themes = select(Theme).join(Event).where(has_kind)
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
    return [kind for kind in kinds(with_former=True) if kind.id in kind_ids]


def default_title(of_kinds: Sequence[Kind]) -> str:
    """Return the default title of an activity."""
    return shortened("、".join(kind.name for kind in of_kinds), 60)


def hall_of(unit: Unit) -> Place | None:
    """Return the unit's own 党群服务站 or 党群服务中心."""
    halls = (PlaceKind.SERVICE_CENTRE, PlaceKind.SERVICE_STATION)
    return db.session.scalar(places().where(Place.unit_id == unit.id, Place.kind.in_(halls)).limit(1))


def place_called(text: str) -> tuple[Place | None, str]:
    """Split a text into a listed place and the room that follows it. Return (None, text) if it names no place."""
    is_prefix = func.substr(literal(text), 1, func.length(Place.name)) == Place.name
    longest = places().where(is_prefix).order_by(None).order_by(func.length(Place.name).desc(), Place.id)
    place = db.session.scalars(longest).unique().first() if text else None
    room = text[len(place.name) :] if place else text
    if place is None or (room and not ROOM.fullmatch(room)):
        return None, text
    return place, room.lstrip("，,、 ")


def kind_finder(all_kinds: Iterable[Kind]) -> Callable[[str], list[Kind]]:
    """Return a function that finds the kinds in a text, in its order: two in 组织生活会暨民主评议党员."""
    by_key = {kind.key: kind for kind in all_kinds}
    by_name = {folded(word): by_key[key] for word, key in KIND_WORDS.items() if key in by_key}
    by_name |= {folded(kind.name): kind for kind in by_key.values()}
    longest_first = re.compile("|".join(map(re.escape, sorted(by_name, key=len, reverse=True))))
    return lambda text: list(dict.fromkeys(by_name[name] for name in longest_first.findall(folded(text))))


def changes_of(event_id: int) -> list[EventChange]:
    """Return the announced changes of an event, the newest first."""
    changes = select(EventChange).where(EventChange.event_id == event_id).order_by(EventChange.id.desc())
    return list(db.session.scalars(changes))


def clashes(event: Event, viewer: Viewer) -> list[tuple[Event, bool]]:
    """Return other events with the same place or lecturer at overlapping times, and whether the viewer may read each.

    Events that the viewer may not read are included, since they occupy the place too.
    """
    overlaps = (Event.starts_at < event.ends_at, Event.ends_at > event.starts_at, Event.id != event.id)
    return bookings(viewer, *overlaps, place_id=event.place_id, lecturer_id=event.lecturer_id, limit=CLASHES_SHOWN)


def bookings_of(resource: Place | Lecturer) -> list[tuple[Event, bool]]:
    """Return events that use a place or lecturer from today on, and whether the signed-in person may read each."""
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
    # No row has the id 0. Comparing with None would match all events without a place or lecturer.
    is_used = or_(Event.place_id == (place_id or 0), Event.lecturer_id == (lecturer_id or 0))
    takes_place = and_(Event.state != EventState.CANCELLED, ~Event.is_without_day())
    return select(Event).where(is_used, takes_place, *conditions).order_by(Event.starts_at)


def coming_uses(resource: Reference, since: date) -> list[list[Row[Any]]]:
    """Return id, day and title of the open events that use a resource, grouped by series, the next event first."""
    is_to_come = and_(Event.last_day >= since, Event.state.in_(OPEN_STATES))
    events = select(Event.id, Event.series_id, Event.day, Event.title).order_by(Event.day, Event.id)
    rows = db.session.execute(events.where(RESOURCE_COLUMNS[resource.kind] == resource.id, is_to_come))
    return list(grouped_rows(((row.series_id, None if row.series_id else row.id), row) for row in rows).values())


def units_to_plan_for(viewer: Viewer) -> list[Unit]:
    """Return the units whose calendar the viewer keeps, and the units directly below each."""
    if viewer.keeps_all:
        return list(db.session.scalars(all_units().where(Unit.kind.in_((UnitKind.TOWN, *FIRST_LEVEL)))))
    unit_ids = [int(path.strip("/").split("/")[-1]) for path in viewer.kept_paths]
    return list(db.session.scalars(all_units().where(or_(Unit.id.in_(unit_ids), Unit.parent_id.in_(unit_ids)))))


def branches_below(unit: Unit) -> list[Unit]:
    return list(db.session.scalars(branches().where(is_inside([unit.path]), Unit.id != unit.id)))


def units_to_join(unit: Unit) -> tuple[list[Unit], list[Unit]]:
    """Return the child units, which can attend an event of this unit, and its siblings, which can co-host it."""
    units_below = list(db.session.scalars(all_units().where(Unit.parent_id == unit.id)))
    if unit.parent_id is None:
        return units_below, []
    neighbours = all_units().where(Unit.parent_id == unit.parent_id, Unit.id != unit.id, Unit.kind == unit.kind)
    return units_below, list(db.session.scalars(neighbours))


def units_by_ids(unit_ids: Sequence[int] | None) -> list[Unit]:
    return list(db.session.scalars(all_units().where(Unit.id.in_(unit_ids or ()))))


def units_at(paths: Iterable[str]) -> Sequence[Unit]:
    return db.session.scalars(select(Unit).where(Unit.path.in_(paths)).order_by(Unit.path)).all()


def planner_of(event: Event) -> Unit:
    """Return the unit that planned the series of the event; without a series the event's own unit."""
    if event.series_id is None:
        return event.unit
    planner = select(Unit).join(Series, Series.unit_id == Unit.id).where(Series.id == event.series_id)
    return db.session.scalars(planner).one()


def visible_event(event_id: int) -> Event:
    """Return an event with all that its page shows; 404 if the signed-in person may not see it."""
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
    """Return an event with all that its page shows, if this rule allows it to the signed-in person."""
    event = visible_event(event_id)
    require(rule, event)
    return event


editable_event = partial(event_for, "keep_event")
read_event = partial(event_for, "read_event")
