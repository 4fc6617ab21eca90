"""Parameters in the URLs of calendar pages and of lists of events."""

from contextlib import suppress
from datetime import date
from functools import cached_property
from typing import Any

from flask import abort, url_for
from flask_login import current_user
from wtforms import SelectField, StringField
from wtforms.validators import Optional

from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope
from xiqiao.calendar.agenda.lines import AgendaLine, Circle
from xiqiao.calendar.events.fields import options_of
from xiqiao.calendar.themes.queries import themes
from xiqiao.calendar.viewers import Viewer
from xiqiao.core.authority import holds_any
from xiqiao.core.fields import DayField, choices, of_enum
from xiqiao.core.filters import QueryForm, id_argument, page_number
from xiqiao.core.http.features import is_on
from xiqiao.core.roles import OFFICE
from xiqiao.rulebook.definitions import YEARS


class CalendarQuery(QueryForm):
    """Query of a calendar page. Invalid values are ignored."""

    number = page_number()
    scope = SelectField("范围", choices=[*choices([("", "")]), *of_enum(Scope)], default="")
    theme = id_argument()
    day = DayField("", [Optional()])
    series = id_argument()
    #: Id of an event; only events with the same title are listed.
    like = id_argument()
    #: Value of the `Circle` of a line. Without it, the events of all circles are meant.
    circle = StringField(default="")

    @cached_property
    def chosen_scope(self) -> Scope:
        return Scope(self.scope.data) if self.scope.data else usual_scope()

    def link_arguments(self, **changes: Any) -> dict[str, Any]:
        """Return the query arguments for links to other views, with these changes."""
        return {
            "scope": self.chosen_scope.value,
            "theme": self.theme.data,
            "like": self.like.data,
            "circle": self.circle.data or None,
            **changes,
        }

    def line_url(self, line: AgendaLine) -> str:
        """Return the URL of a line's event, or of the list of its events. Only its teams can open a 直联 event."""
        day = line.day
        if line.circle is Circle.OUTREACH and not line.own_event:
            if is_on("outreach"):
                return url_for("outreach.index", theme=None if line.series_id else line.event_id)
            return url_for("calendar.index", day=day)
        if line.count == 1:
            return url_for("event.show", event_id=line.event_id)
        arguments = self.link_arguments(
            series=line.series_id, theme=line.theme.id, like=line.title_event_id, circle=line.circle.value
        )
        return url_for("calendar.gathered", year=day.year, month=day.month, day=day.day, **arguments)

    def criteria(self, viewer: Viewer, since: date, until: date) -> AgendaCriteria:
        """Return the criteria for the lines between two days that the page shows."""
        return AgendaCriteria(viewer, self.chosen_scope, since=since, until=until, theme_id=self.theme.data)


class EventFilter(QueryForm):
    """Filter of the events that a person plans; invalid conditions are ignored."""

    day = DayField("从哪天起", [Optional()])
    until = DayField("到哪天", [Optional()])
    theme = SelectField("主题", coerce=int, default=0, choices=lambda: options_of(themes(), (0, "全部")))
    #: Id of an import batch; only its drafts are listed.
    batch = id_argument()
    number = page_number()


def usual_scope() -> Scope:
    """Return the default scope: the town for the office, else the person's own events."""
    return Scope.TOWN if holds_any(current_user, OFFICE) else Scope.MINE


def day_or_404(year: int, month: int, day: int = 1) -> date:
    """Return the day that a URL names; 404 if it does not exist or is outside the calendar's years."""
    with suppress(ValueError):
        if year in YEARS:
            return date(year, month, day)
    abort(404)
