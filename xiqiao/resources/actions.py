"""Actions on places, routes and lecturers."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from datetime import date, timedelta
from typing import Any

from sqlalchemy import select

from xiqiao.audit.changes import apply_changes
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.hooks import Hook
from xiqiao.core.search.keys import search_key
from xiqiao.organisation.models import Unit
from xiqiao.resources.halls import watching_halls
from xiqiao.resources.models import KIND_LABELS, Lecturer, Place, Resource, Route, Stop
from xiqiao.resources.queries import all_routes
from xiqiao.resources.settings import CLOSED_AHEAD
from xiqiao.resources.signals import place_edited, teaching_changed
from xiqiao.resources.uses import plans_with

#: Labels for the log of a lecturer's list attributes, which have no column to carry a label.
LIST_LABELS = {"topics": "课题", "audiences": "可以走进"}
#: Returns a refusal to change the 类别 of a place, or None.
why_not_change_kind = Hook[[Place], str | None]()


def add_resource[T: Resource](resource: T, *, by: Person | None) -> T:
    """Save a new resource. Raises RuleBroken for an ended unit, and for a name that is taken."""
    _check_name_and_unit(resource, name=resource.name, unit=_unit_of(resource))
    renew_key(resource)
    with _watching(resource, by):
        db.session.add(resource)
    db.session.flush()
    if isinstance(resource, Place):
        audit_log("place.added", by=by, about=resource, kind=resource.kind.label, unit=resource.unit.name)
    elif isinstance(resource, Lecturer):
        audit_log("lecturer.added", by=by, about=resource, unit=resource.unit.name)
    else:
        audit_log("route.added", by=by, about=resource.reference, theme=resource.theme)
    return resource


def edit_resource(resource: Resource, values: Mapping[str, Any], *, version: int | None, by: Person | None) -> None:
    """Change attributes of a resource.

    Raises VersionConflict, and RuleBroken as `add_resource` does, or if a place would open after its closing.
    """
    resource.check_version(version)
    name = values.get("name", resource.name)
    unit = values.get("unit", _unit_of(resource))
    is_renamed_or_moved = name != resource.name or unit != _unit_of(resource)
    if is_renamed_or_moved:
        _check_name_and_unit(resource, name=name, unit=unit)
    if values.get("opened_on") and resource.closed_on and values["opened_on"] > resource.closed_on:
        raise RuleBroken("启用日期晚于停用日期。", "opened_on")
    if isinstance(resource, Place) and values.get("kind", resource.kind) != resource.kind:
        refuse(why_not_change_kind(resource), "kind")
    routes = _routes_through(resource)  # their search keys and 教学内容 hold the names of their places
    with _watching(resource, by), watching_teaching(*routes):
        changes = apply_changes(resource, values, LIST_LABELS)
    if changes:
        renew_key(resource)
        for route in routes:
            renew_key(route)
        resource.bump_version()
        audit_log(
            {"place": "place.edited", "route": "route.edited", "lecturer": "lecturer.edited"}[resource.reference.kind],
            by=by,
            about=resource,
            changes=changes,
        )
    if is_renamed_or_moved and isinstance(resource, Place):
        place_edited.send(resource, by=by)


def _routes_through(resource: Resource) -> Sequence[Route]:
    if not isinstance(resource, Place):
        return ()
    return db.session.scalars(all_routes().where(Route.stops.any(Stop.place_id == resource.id))).all()


@contextmanager
def watching_teaching(*routes: Route) -> Iterator[None]:
    """Send `teaching_changed` for each of these routes whose 教学内容 the block changes."""
    old_texts = {route: route.teaching for route in routes}
    yield
    for route, old_text in old_texts.items():
        if route.teaching != old_text:
            teaching_changed.send(route, old_teaching=old_text)


def renew_key(resource: Resource) -> None:
    """Recompute the search key. The key of a route includes the names of its stops."""
    resource.search_key = search_key(resource.name, resource.search_words)


def _watching(resource: Resource, by: Person | None) -> AbstractContextManager[None]:
    return watching_halls(by) if isinstance(resource, Place) else nullcontext()


def _unit_of(resource: Resource) -> Unit | None:
    return None if isinstance(resource, Route) else resource.unit


def _check_name_and_unit(resource: Resource, *, name: str, unit: Unit | None) -> None:
    """Refuse a unit that has ended, and a name that is taken within the unit or, for a route, anywhere."""
    model: Any = type(resource)
    namesakes = select(model).where(model.name == name)
    if unit is not None:
        if unit.ended_on:
            raise RuleBroken(f"{unit.short_name}已经撤销或并入其他组织，请选别的单位。", "unit_id")
        namesakes = namesakes.where(model.unit_id == unit.id)
    if namesake := db.session.scalars(namesakes).first():
        kind_label = KIND_LABELS[resource.reference.kind]
        advice = "，停用了的，请恢复使用" if namesake.closed_on else ""
        unit_name = unit.short_name if unit else ""
        raise RuleBroken(f"{unit_name}已有叫这个名字的{kind_label}{advice}。确是另一个的，请在名称后注明。", "name")


def close(resource: Resource, *, on: date, reason: str, version: int | None, today: date, by: Person | None) -> None:
    """Close (停用) a resource, with `on` as its last day of use. `today` limits how far ahead that may be.

    Raises VersionConflict, and RuleBroken for an impossible day or while later events need the resource.
    """
    resource.check_version(version)
    if resource.closed_on:
        raise RuleBroken(f"{resource.name}已经停用了。")
    if on > today + CLOSED_AHEAD:
        raise RuleBroken("最后一天最晚填一年以内。", "on")
    if isinstance(resource, Place) and resource.opened_on and on < resource.opened_on:
        raise RuleBroken(f"{day(resource.opened_on)}才启用，最后一天要在这之后。", "on")
    if plans := plans_with(resource.reference, on + timedelta(days=1)):
        raise RuleBroken(f"{day(on)}以后还有 {len(plans)} 处安排要用到，请先改好，或者晚些停用。", "on")
    with _watching(resource, by):
        resource.closed_on = on
        resource.closing_reason = reason
    resource.bump_version()
    audit_log(
        "resource.closed", by=by, about=resource, kind=KIND_LABELS[resource.reference.kind], on=day(on), reason=reason
    )


def reopen(resource: Resource, *, version: int | None, by: Person | None) -> None:
    """Put a closed resource back into use. Raises VersionConflict, RuleBroken."""
    resource.check_version(version)
    if resource.closed_on is None:
        raise RuleBroken(f"{resource.name}没有停用。")
    if isinstance(resource, Place | Lecturer) and resource.unit.ended_on:
        raise RuleBroken(f"{resource.unit.short_name}已经撤销或并入其他组织，请先在“修改”里换一个所属单位。")
    with _watching(resource, by):
        resource.closed_on = None
        resource.closing_reason = None
    resource.bump_version()
    audit_log("resource.reopened", by=by, about=resource, kind=KIND_LABELS[resource.reference.kind])
