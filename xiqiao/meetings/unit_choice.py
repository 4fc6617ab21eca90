"""Choice of a unit, which several pages ask for first, and the look-up of the chosen one."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask import Response, url_for

from xiqiao.core.authority import require, require_user
from xiqiao.core.pages import redirect_to, render_page
from xiqiao.meetings.unit_queries import units_of_roles
from xiqiao.organisation.models import Unit
from xiqiao.organisation.unit_choice import unit_or_404


def units_page(
    heading: str,
    units: Sequence[Unit],
    endpoint: str,
    *,
    key: str = "unit",
    back: Sequence[object] = (),
    advice: str = "",
    arguments: Mapping[str, Any] | None = None,
) -> Response:
    """Let the person choose a unit. Each links to `endpoint`, with its id as the argument named by `key`.

    `back` has the URL and label of the link to the previous page, and optionally whether it uses the history of
    the browser. `advice` is a sentence for people whose unit is not listed. Each link also has the `arguments`.
    """
    links = [(unit, url_for(endpoint, **{key: unit.id, **(arguments or {})})) for unit in units]
    return render_page("meetings/units.html", heading=heading, links=links, back=back, advice=advice)


def unit_for(rule: str, unit_id: int) -> Unit:
    """Return the unit if the current person passes this authority rule for it; else abort."""
    unit = unit_or_404(unit_id)
    require(rule, unit)
    return unit


def own_units_page(heading: str, endpoint: str, arguments: Mapping[str, Any] | None) -> Response:
    """Let the person choose one of their units, or redirect to it if they have only one. Both keep `arguments`."""
    units = units_of_roles(require_user())
    if len(units) == 1:
        return redirect_to(endpoint, unit_id=units[0].id, **arguments or {})
    return units_page(heading=heading, units=units, endpoint=endpoint, key="unit_id", arguments=arguments)
