"""Selections of 现有星级 that the dashboards count. Stars are computed in Python, so these are no SQL conditions."""

from collections.abc import Mapping
from datetime import date

from flask import url_for

from xiqiao.appraisal.models import PastStar
from xiqiao.appraisal.stars.expiries import expiries
from xiqiao.appraisal.stars.queries import STAR_TABLES, present_records
from xiqiao.appraisal.stars.record import OVERDUE, TO_RECHECK
from xiqiao.core.dashboard import TOWN_AHEAD, TodoItem, appraisal_todo
from xiqiao.core.storage.cache import cached

STAR_SELECTION_LABELS = {
    "recheck": TO_RECHECK,
    "held_overdue": OVERDUE,
    "overdue": OVERDUE,
    "due": "整改到期",
    "expiring": "即将到期",
    "expiring_in_week": "即将到期",
}


def selected_stars(name: str, today: date) -> Mapping[int, date]:
    """Return the day that matters for each place of this selection, by its id."""
    return _selections(today)[name]


def star_item(name: str, today: date, *, action: str) -> TodoItem | None:
    """Return the line that counts the places of a selection and links to them; None without any. It names none."""
    if count := len(selected_stars(name, today)):
        title = f"{count} 个站点的星级{STAR_SELECTION_LABELS[name]}"
        return appraisal_todo(title, detail="", action=action, url=url_for("star.index", only=name))
    return None


@cached(*STAR_TABLES, PastStar)
def _selections(today: date) -> Mapping[str, Mapping[int, date]]:
    records = {record.station.place_id: record for record in present_records() if record.star}
    held = {key: record for key, record in records.items() if record.is_held(today)}
    # 现有星级 marks an open rectification even beside an expired star.
    deadlines = {key: record.deadline for key, record in records.items() if record.deadline and record.is_in_use(today)}
    ends = expiries(today)
    soon = today + TOWN_AHEAD
    return {
        "recheck": {key: today for key, record in held.items() if record.is_recheck_due(today)},
        "held_overdue": {key: due for key, due in deadlines.items() if due < today and key in held},
        "overdue": {key: due for key, due in deadlines.items() if due < today},
        "due": {key: due for key, due in deadlines.items() if today <= due <= soon},
        "expiring": {key: end.valid_until for key, end in ends.items() if not end.is_in_running_round},
        "expiring_in_week": {key: end.valid_until for key, end in ends.items() if end.valid_until <= soon},
    }
