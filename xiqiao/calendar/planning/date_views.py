"""Form fragments that HTMX fetches while somebody types: the description of a date, and the day picker."""

from flask import Blueprint, Response, make_response, render_template, request
from wtforms import SelectMultipleField, StringField
from wtforms.validators import Optional

from xiqiao.calendar.days.fields import PickedDayField
from xiqiao.calendar.days.labels import sign_of
from xiqiao.calendar.planning.day_picker import picker_of
from xiqiao.calendar.planning.unit_choice import unit_from_query
from xiqiao.calendar.queries import editable_event
from xiqiao.core.authority import require
from xiqiao.core.clock import today
from xiqiao.core.dates import parse_day
from xiqiao.core.fields import ClockField
from xiqiao.core.filters import QueryForm, id_argument
from xiqiao.core.http.ids import id_of

bp = Blueprint("date", __name__, url_prefix="/calendar/days")
bp.add_app_template_global(sign_of)


@bp.get("/words/<any(past,coming,planned):which>")
def words(which: str) -> Response:
    """Describe a typed date; the fragment is empty for an invalid one. `which` says how a missing year is guessed.

    A `DeadlineField` adds `_since`, and in `_start` the name of the argument whose day replaces that.
    """
    require("read_days")
    arguments = request.args.to_dict()
    stated_start = arguments.pop("_since", "")
    start_text = arguments.pop(arguments.pop("_start", ""), "").strip() or stated_start
    text = next(iter(arguments.values()), "")  # the remaining argument has the name of the field
    try:
        since = parse_day(start_text, today(), is_planned=True) if start_text else None
        day = parse_day(text, today(), is_past=which == "past", is_planned=which == "planned", since=since)
    except ValueError:
        day = None
    return make_response(render_template("calendar/planning/_day_words.html", day=day, is_past=which == "past"))


class PickerQuery(QueryForm):
    """Fields of the planning forms that affect the day picker."""

    day = PickedDayField("日期", [Optional()])
    starts = ClockField("", [Optional()])
    ends = ClockField("", [Optional()], start_field="starts")
    place_id = id_argument()
    lecturer_id = id_argument()
    unit_id = id_argument()
    topic = StringField("", [Optional()])
    audience = StringField("", [Optional()])
    audience_units = SelectMultipleField("", coerce=id_of, choices=(), validate_choice=False)


@bp.get("/pick")
def pick() -> Response:
    """Re-render the day picker after month, time, place, lecturer or audience changed.

    The request has the fields of whichever planning form it comes from; `?event=` names the event that is changed.
    """
    require("plan_events")
    form = PickerQuery.read()
    event_id = id_of(request.args.get("event", ""))
    # Drop the fields that the page does not have, so that their values are taken from the event.
    for name in set(form.data) - {"day", "starts"} - set(request.args):  # every planning form has these two
        del form[name]
    picker = picker_of(form, unit=unit_from_query(), event=editable_event(event_id) if event_id else None)
    return make_response(render_template("calendar/planning/_pick_day.html", form=form, picker=picker))
