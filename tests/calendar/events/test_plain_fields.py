"""Every plain field of an event keeps its value on each way that rewrites the event."""

from sqlalchemy import Boolean, Date, Integer

from tests.calendar.helpers import events_of, loaded, published
from tests.imports.staged import taken_in
from tests.support.batches import confirmed
from tests.support.cast import one
from tests.support.days import soon
from xiqiao.calendar.events.plan import PLAIN_FIELDS, SHEET_KEYS
from xiqiao.calendar.importing.export import lines_of_plan
from xiqiao.calendar.models import Event
from xiqiao.imports.importers import importers
from xiqiao.imports.list_workbooks import list_workbook

#: Columns that people fill, but that need code of their own: a default, a lookup, or a rule between several fields.
CONVERTED = """
    title theme_id unit_id audience capacity place_id place_words route_id lecturer_id
    starts_at ends_at is_whole_day day_part reply_until artworks_until guest own_topic destination
"""
#: Columns that only actions write.
MANAGED = """
    id version uid state reason day last_day day_off layer whose asked_at series_id nominal is_own_way refusal
    is_provisional window_since window_until guide_id sequence feed_revision feed_timestamp created_at created_by_name changed_at published_at
    told_starts_at told_ends_at batch_id hall_id
"""


def sample_value(name):
    column = Event.__table__.columns[name]
    text = "13800001234" if name.endswith("phone") else f"{column.info['description'].label}甲"
    return {Boolean: True, Integer: 1, Date: soon(5)}.get(type(column.type), text)


def stored_values(event, names=PLAIN_FIELDS):
    event = loaded(event.id)
    return {name: getattr(event, name) for name in names}


def test_every_column_of_an_event_is_a_plain_field_or_a_listed_exception():
    """Add a new column to PLAIN_FIELDS. Otherwise forms and series do not pass it on."""
    assert set(Event.__table__.columns.keys()) - {*CONVERTED.split(), *MANAGED.split()} == set(PLAIN_FIELDS)


def test_plain_fields_survive_a_save_a_new_place_a_changed_series_and_a_reimport(visitor, repeat, person):
    values = {name: sample_value(name) for name in PLAIN_FIELDS}
    series = repeat(since=soon(10), until=soon(100), on=soon(0), **values)
    first, second, *_ = events_of(series)
    clerk = visitor("feng")
    event_form, series_form = f"/calendar/events/{first.id}/edit", f"/calendar/series/{series.id}/change"
    for path in (event_form, series_form):
        assert values.keys() <= clerk.open(path).form(path)["fields"].keys(), path

    clerk.fill_in(event_form)
    assert stored_values(first) == values, "unchanged save"

    for event in (first, second):
        clerk.fill_in(f"/calendar/events/{event.id}/edit", place_id=0, place_words="祠堂")
    clerk.fill_in(event_form, place_words="礼堂", is_usual_place="y")
    assert (stored_values(second), second.place_words) == (values, "礼堂"), "以后也在这里"

    preview = clerk.fill_in(series_form, status=200, title="支部党日", reason="改名")
    clerk.submit(preview, series_form, status=303)
    assert (stored_values(second), second.title) == (values, "支部党日"), "changed series"

    event = published("西樵镇", title="义诊", **values)
    (line,) = (line for line in lines_of_plan(event.day.year, person("lin")) if line["title"] == "义诊")
    workbook = list_workbook(importers()["events"], [line | {"title": "下乡义诊", "theme": "", "record_code": ""}])
    confirmed(taken_in(workbook, "计划.xlsx", "events"))
    assert stored_values(one(Event, title="下乡义诊"), SHEET_KEYS) == {name: values[name] for name in SHEET_KEYS}
