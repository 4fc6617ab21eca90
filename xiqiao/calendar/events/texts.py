"""Labels and texts of the values of an event, for pages, announcements and the comparison of two versions."""

from calendar import SATURDAY
from datetime import datetime

from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.texts import event_time_text
from xiqiao.calendar.events.plan import Plan, plan_of
from xiqiao.calendar.models import Audience, Event, Part, Whose, kinds_text
from xiqiao.core.clock import local
from xiqiao.core.descriptions import labels_of
from xiqiao.organisation.town_names import TownNames
from xiqiao.organisation.village_branches import units_text

#: Labels of the fields of a plan that are columns of the event.
COLUMN_LABELS = labels_of(Event, Plan)
#: Labels of all changes in log and notices.
LABELS = COLUMN_LABELS | {"time": "时间", "kinds": "类别", "holders": "承办", "audience": "参加范围"}


def texts_of(event: Event) -> dict[str, str]:
    """Return the values of an event as texts, to compare them later. The keys are those of `LABELS`."""
    texts = {name: _value_text(value) for name, value in vars(plan_of(event)).items() if name in COLUMN_LABELS}
    return texts | {
        "time": event_time_text(event),
        "kinds": kinds_text(event.kinds),
        "holders": units_text(sorted(event.units_as(Part.HOLDER), key=lambda unit: unit.short_name), event.day),
        "audience": audience_text(event),
    }


def audience_text(event: Event) -> str:
    """Return the audience as text: 全镇党员；樵东村、樵西村党员；自愿报名（全镇）；受邀人员 12 人."""
    if event.audience is Audience.INVITED:
        return f"受邀人员 {len(event.invitees)} 人"
    units = event.units_as(Part.AUDIENCE)
    if not units:
        return event.guest
    town = next((unit for unit in units if unit.parent_id is None), None)
    names = TownNames(town.short_name).wording("全镇") if town else units_text(units, event.day)
    if event.audience is Audience.OPEN:
        return f"自愿报名（{names}）"
    return f"{names}{'支委会委员' if event.whose is Whose.COMMITTEE else '党员'}"


def make_up_day_note(event: Event) -> str:
    """Return the note that follows the time of an event on a weekend day that is worked; else ""."""
    day = event.day
    if day.weekday() < SATURDAY or event.has_open_day or day != event.last_day:
        return ""
    entry = known_days().arranged.get(day)
    return "（调休上班）" if entry and entry.is_work else ""


def _value_text(value: object) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "是" if value else "否"
    if isinstance(value, datetime):
        return f"{local(value):%Y-%m-%d %H:%M}"
    return str(getattr(value, "name", value))
