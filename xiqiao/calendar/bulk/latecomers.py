"""Events of new branches join the acts whose changes they inherit, so that an undo reaches them too."""

from collections.abc import Collection, Sequence

from sqlalchemy import select

from xiqiao.calendar.bulk.event_changes import WATCHED_COLUMNS, values_of
from xiqiao.calendar.bulk.models import Act, ActEvent, ActEventState, ActKind
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Event
from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows

_INHERITED_KINDS = (ActKind.MOVE, ActKind.PLACE, ActKind.CANCEL)


def shared_acts(event_ids: Collection[int]) -> list[list[ActEvent]]:
    """Return the rows of each act that changed all these events and was not undone, the latest act first."""
    query = select(ActEvent).join(Act).where(Act.kind.in_(_INHERITED_KINDS), ActEvent.state == ActEventState.DONE)
    query = query.where(ActEvent.event_id.in_(event_ids)).order_by(Act.id.desc(), ActEvent.event_id)
    rows_by_act = grouped_rows((row.act_id, row) for row in db.session.scalars(query))
    return [rows for rows in rows_by_act.values() if len(rows) == len(event_ids)]


def join_acts(event: Event, series: Series, acts: Sequence[Sequence[ActEvent]]) -> None:
    """Add a new event to those of the `shared_acts` whose results it has, with the values that an undo gives it."""
    if not acts:
        return
    db.session.flush()
    values = values_of(event) or {}
    for rows in acts:
        before = rows[0].before or {}
        after = rows[0].after or {}
        if len({(row.before["place_id"], row.before["place_words"]) for row in rows if row.before}) > 1:
            before = before | {"place_id": series.place_id, "place_words": series.place_words}
        former_values = values | {name: value for name, value in before.items() if after[name] == values[name]}
        if any(former_values[name] != values[name] for name in WATCHED_COLUMNS):
            key = {"act_id": rows[0].act_id, "event_id": event.id, "unit_id": event.unit_id}
            db.session.add(ActEvent(**key, state=ActEventState.DONE, before=former_values, after=values))
            values = former_values
