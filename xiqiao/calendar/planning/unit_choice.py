"""Choice of the unit to plan for."""

from flask import Response, request
from flask_login import current_user

from xiqiao.calendar.events.queries import units_to_plan_for
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import may, require
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.http.ids import id_of
from xiqiao.core.pages import render_page
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import find_units
from xiqiao.organisation.unit_choice import UnitSearch, unit_or_404


def unit_from_query() -> Unit | None:
    """Return the unit that `?unit=` names."""
    unit_id = id_of(request.args.get("unit", ""))
    return unit_or_404(unit_id) if unit_id else None


def unit_to_plan_for() -> Unit | None:
    """Return the unit that `?unit=` names, else the person's first one; None if the person has to choose.

    `?choose` asks for the choice. A form that is sent without `?unit=` is refused, so that nothing is saved for a
    guessed unit.
    """
    unit = unit_from_query()
    if unit is None and request.method == "POST":
        raise RuleBroken("请先选择活动单位。")
    if unit is None and "choose" not in request.args:
        units = units_to_plan_for(viewer_of(current_user))
        unit = units[0] if units else None
    if unit is not None:
        require("plan_event_at", unit)
    return unit


def unit_choice_page(endpoint: str) -> Response:
    """Return the page on which the person chooses the unit to plan for."""
    form = UnitSearch.read()
    if form.words.data:
        units = [unit for unit in find_units(form.words.data) if may("plan_event_at", unit)]
    else:
        units = units_to_plan_for(viewer_of(current_user))
    return render_page("calendar/planning/choose_unit.html", units=units, endpoint=endpoint, form=form)
