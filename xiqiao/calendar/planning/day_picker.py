"""Month of days to choose from, below the date field of the planning forms."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from flask import request, url_for

from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.recurrence import last_day_of
from xiqiao.calendar.events.queries import units_by_ids
from xiqiao.calendar.models import Audience, Event, Part
from xiqiao.calendar.planning.free_days import DayChoice, DaySearch, days_to_choose
from xiqiao.calendar.settings import FREE_DAY_SEARCH_LENGTH, USUAL_MINUTES
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import may, require_user
from xiqiao.core.clock import today
from xiqiao.core.dates import ONE_DAY, later
from xiqiao.core.http.ids import id_of
from xiqiao.core.times.times_of_day import MINUTES_PER_DAY
from xiqiao.organisation.models import Unit
from xiqiao.rulebook.definitions import YEARS

#: Name of the buttons that show another month. They re-render the form without saving it.
TURN_MONTH = "turn-to"


@dataclass(frozen=True)
class Picker:
    """Month of days to choose from. HTMX re-renders it from `url`."""

    #: First day of the month; on the page of an act, the Monday of the first week.
    first: date
    days: Sequence[DayChoice]
    url: str
    search: DaySearch

    @property
    def month_links(self) -> list[tuple[str, str, date]]:
        """Return arrow, label and first day of the previous and the next month, unless it is over or has no rules."""
        links = (("‹", "上个月", later(self.first, months=-1)), ("›", "下个月", later(self.first, months=1)))
        return [
            (arrow, label, first)
            for arrow, label, first in links
            if first >= today().replace(day=1) and first.year in YEARS
        ]

    @property
    def has_notice(self) -> bool:
        """Return whether the official notice of holidays (放假安排) for this year is known."""
        return self.first.year in known_days().official

    def next_free(self, day: date) -> date | None:
        """Return the first working day after this one without a clash; None if there is none soon."""
        choices = days_to_choose(
            self.search, viewer_of(require_user()), since=day + ONE_DAY, until=day + FREE_DAY_SEARCH_LENGTH
        )
        return next((choice.day for choice in choices if choice.is_free), None)


def is_month_turned() -> bool:
    """Return whether the form was sent only to show another month."""
    return TURN_MONTH in request.form


def picker_of(form: Any, *, unit: Unit | None = None, event: Event | None = None) -> Picker:
    """Return the month for choosing a day in this form.

    `form` is any planning form, or a `PickerQuery`; it needs only the fields `day` and `starts`. The values of
    fields that it lacks come from `event`, the stored event that is changed. `unit` is the default audience.
    """
    search = _search_of(form, unit, event)
    first = _first_of_month(request.values.get(TURN_MONTH, "")) or (form.day.data or today()).replace(day=1)
    monday = today() - timedelta(days=today().weekday())
    has_past_day = form.day.data is not None and form.day.data < monday
    since = first if has_past_day else max(first, monday)  # past weeks are only offered for a past day
    until = max(last_day_of(first.year, first.month), since + FREE_DAY_SEARCH_LENGTH)
    days = days_to_choose(search, viewer_of(require_user()), since=since, until=until)
    url = url_for("date.pick", event=event.id if event else None, unit=unit.id if unit else None)
    return Picker(first=first, days=days, url=url, search=search)


def _search_of(form: Any, unit: Unit | None, event: Event | None) -> DaySearch:
    """Return time, place, lecturer and audience of the form. Values without a field are taken from the event."""
    values = form.data
    starts = form.starts.data
    # Without an end, 改期 keeps the length. `seconds` leaves out whole days, so a whole-day event gives 0.
    old_minutes = (event.ends_at - event.starts_at).seconds // 60 if event else 0
    minutes = (0, MINUTES_PER_DAY)
    if starts is not None:
        ends = values.get("ends") or starts + (old_minutes or USUAL_MINUTES)
        minutes = (starts, ends if ends > starts else MINUTES_PER_DAY)  # an end on the next day counts as midnight
    lecturer_id = values.get("lecturer_id", event and event.lecturer_id)
    if "topic" in form:  # the form of a lecture, whose value begins with the lecturer's id and a colon
        lecturer_id = id_of((form.topic.data or "").partition(":")[0])
    audience = values.get("audience", event and event.audience)  # `PickerQuery` has it as text
    is_for_units = audience in (None, "", Audience.UNITS, Audience.UNITS.value)
    keeps_hall = event and values.get("place_words", event.place_words) == event.place_words
    return DaySearch(
        audience_units=_audience_of(form, unit, event) if is_for_units else [],
        place_id=values.get("place_id", event and event.place_id) or (event.hall_id if event and keeps_hall else None),
        lecturer_id=lecturer_id,
        minutes=minutes,
        except_id=event.id if event else None,
        series_id=event.series_id if event else None,
    )


def _audience_of(form: Any, unit: Unit | None, event: Event | None) -> list[Unit]:
    """Return the units of the audience for which this person may plan.

    If the form has no field for them, they are the event's. If none is ticked, the audience is the planning unit.
    """
    if "audience_units" not in form and event:
        return event.units_as(Part.AUDIENCE)
    unit_ids = form.audience_units.data if "audience_units" in form else None
    if not unit_ids and "unit_id" in form:
        unit_ids = [form.unit_id.data]
    if not unit_ids and unit:
        unit_ids = [unit.id]
    return [unit for unit in units_by_ids(unit_ids) if may("plan_event_at", unit)]


def _first_of_month(text: str) -> date | None:
    """Return the first day of a month such as 2027-02; None for other texts."""
    year, _, month = text.partition("-")
    is_month = id_of(year) in YEARS and id_of(month.lstrip("0")) in range(1, 13)
    return date(int(year), int(month), 1) if is_month else None
