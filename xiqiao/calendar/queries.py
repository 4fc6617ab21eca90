"""Queries for events, and for the units and places that they can be planned for.

The functions at the end load one event for a view, and answer 404 or 403 if the person may not have it.
"""

import re
from collections.abc import Iterable, Sequence
from functools import partial

from sqlalchemy import Select, func, literal, or_, select
from sqlalchemy.orm import joinedload, selectinload

from xiqiao.calendar.models import Audience, Event, EventChange, EventState, EventUnit
from xiqiao.calendar.series import Series
from xiqiao.calendar.viewers import Viewer, viewer_of, viewer_of_member
from xiqiao.core.authority import person_here, require
from xiqiao.core.db import db
from xiqiao.core.lookups import bound_or_404, one_or_404, with_key
from xiqiao.core.statements import built_once
from xiqiao.organisation.models import Unit, UnitKind
from xiqiao.organisation.queries import all_units, branches, is_inside
from xiqiao.resources.models import Place, PlaceKind, Route, Stop
from xiqiao.resources.queries import places

#: Kinds of the units directly below the town.
FIRST_LEVEL = (UnitKind.VILLAGE, UnitKind.COMMUNITY, UnitKind.ORGAN_BRANCH, UnitKind.ENTERPRISE_BRANCH)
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


def visible_events(viewer: Viewer) -> Select[Event]:
    """Select all events that the viewer may see, in the order of time."""
    return select(Event).where(viewer.may_see()).order_by(Event.day, Event.starts_at, Event.id)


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


def changes_of(event_id: int) -> list[EventChange]:
    """Return the announced changes of an event, the newest first."""
    changes = select(EventChange).where(EventChange.event_id == event_id).order_by(EventChange.id.desc())
    return list(db.session.scalars(changes))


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
    return one_or_404(visible_events(viewer).where(viewer.participant_condition).options(*WHOLE_EVENT), event_id)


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
