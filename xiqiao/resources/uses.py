"""Uses of places, routes and lecturers, which are shown before a resource is closed.

Planned events prevent the closing; routes through a place do not.
"""

from dataclasses import dataclass
from datetime import date

from flask import url_for

from xiqiao.core.db import Reference
from xiqiao.core.hooks import Hook
from xiqiao.core.http.features import is_on
from xiqiao.resources.queries import routes_through


@dataclass(frozen=True)
class Use:
    """Event or route that needs a resource. `url` is empty if it has no page."""

    sentence: str
    url: str = ""


#: Returns the plans that need a resource on that day or later, in chronological order. They prevent its closing.
plans_with: Hook[[Reference, date], list[Use]] = Hook()


def uses_of(resource: Reference, since: date) -> list[Use]:
    """Return the routes through a place, followed by the plans that need the resource on that day or later."""
    routes = routes_through(resource.id, since) if resource.kind == "place" and is_on("routes") else []
    uses = [Use(f"红色线路“{route.name}”经过这里", url_for("route.show", route_id=route.id)) for route in routes]
    return uses + plans_with(resource, since)
