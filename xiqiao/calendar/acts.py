"""Acts on many events: begun while the person waits, continued by the worker, and undone as a whole.

Each transaction writes a portion of the events, so that nobody else waits long to write. An event that cannot follow
stays as it is, with the reason, and the others go on.
"""

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from posixpath import commonpath
from time import sleep
from typing import Any

from flask import current_app
from sqlalchemy import ColumnElement, Select, and_, exists, func, insert, or_, select, update

from xiqiao.accounts.models import Account
from xiqiao.accounts.roles import LOCAL, OFFICE
from xiqiao.audit.record import actor_name, record
from xiqiao.calendar.act_events import apply_act, put_back
from xiqiao.calendar.act_models import NO_LECTURER, NO_PLACE, STOPPED, Act, ActEvent, ActEventState, ActKind, ActState
from xiqiao.calendar.holidays import KEEP_UP
from xiqiao.calendar.models import OPEN_STATES, Event
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.calendar.series import Series
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.taking_back import to_column_values, to_json_value
from xiqiao.core.text import shortened
from xiqiao.jobs.worker import ensure_job, job, queue_job
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import ids_inside

#: Most events that one transaction writes.
PORTION = 20
#: Seconds between two transactions, in which others can write.
PAUSE = 0.05
CONTINUE = "calendar.act"
#: `coalesce` keeps SQLite from using the index on these columns, which are empty for most events.
_without_place = func.coalesce(Event.place_id, 0) == 0
_without_lecturer = func.coalesce(Event.lecturer_id, 0) == 0
#: SQL: the event lost its place or lecturer by the act, and nobody has found another one yet.
LACKS_RESOURCE = or_(
    and_(ActEvent.why.contains(NO_PLACE), _without_place, Event.place_words == "", Event.online == ""),
    and_(ActEvent.why.contains(NO_LECTURER), _without_lecturer),
)


def begin(
    kind: ActKind,
    events: Iterable[tuple[int, int]],
    title: str,
    reason: str = "",
    *,
    by: Person | None,
    at: datetime,
    series: Series | None = None,
    asked: dict[str, Any] | None = None,
) -> Act:
    """Store an act, and process its first portion. `events`: id of each event and of its unit.

    `series`: the one that the act ends; it may have no events. `asked`: see `Act`.
    """
    keys = list(dict.fromkeys(events))
    if not keys and series is None:
        raise RuleBroken("没有这样的活动。")
    act = Act(
        kind=kind,
        title=shortened(title, 200),
        reason=reason,
        asked=asked or {},
        unit_id=series.unit_id if series else _common_unit_id({unit_id for _, unit_id in keys}),
        series_id=series.id if series else None,
        at=at,
        by_id=by.id if by else None,
        by_name=actor_name(by),
    )
    db.session.add(act)
    db.session.flush()
    record("event_act.begun", by=by, about=act.reference, count=len(keys))
    defaults = {"act_id": act.id, "state": ActEventState.WAITING, "why": ""}
    if keys:
        db.session.execute(
            insert(ActEvent), [defaults | {"event_id": event_id, "unit_id": unit_id} for event_id, unit_id in keys]
        )
    _process_portion(act, by=by, at=at)
    return act


def _common_unit_id(unit_ids: set[int]) -> int:
    """Return the id of the lowest unit that contains all of these."""
    paths = db.session.scalars(select(Unit.path).where(Unit.id.in_(unit_ids))).all()
    return int(commonpath(paths).rpartition("/")[2])


def take_back(act: Act, *, by: Person, at: datetime) -> None:
    """Undo an act, also while it runs: events that still wait stay as they are. A second call does nothing."""
    if act.state in (ActState.UNDOING, ActState.UNDONE):
        return
    act.state = ActState.UNDOING
    act.undone_at = at
    act.undone_by_id = by.id
    act.undone_by_name = by.name
    waiting_events = update(ActEvent).where(ActEvent.act_id == act.id, ActEvent.state == ActEventState.WAITING)
    db.session.execute(waiting_events.values(state=ActEventState.LEFT, why=STOPPED))
    record("event_act.taken_back", by=by, about=act.reference)
    if act.kind is ActKind.END:
        _continue_series(act)
    _process_portion(act, by=by, at=at)


def _continue_series(act: Act) -> None:
    """Continue a series that the act ended, unless it was changed since."""
    series = db.session.get_one(Series, act.series_id)
    if to_json_value(series.until) == act.asked["closed"]:
        for name, value in to_column_values(Series.__table__, act.asked["former"]).items():
            setattr(series, name, value)
        series.bump()


def _process_portion(act: Act, *, by: Person | None, at: datetime) -> None:
    """Process the next portion of events. A job continues with the others."""
    is_undo = act.state is ActState.UNDOING
    to_process = select(ActEvent).where(
        ActEvent.act_id == act.id, ActEvent.state == (ActEventState.DONE if is_undo else ActEventState.WAITING)
    )
    rows = db.session.scalars(to_process.order_by(ActEvent.event_id).limit(PORTION + 1)).all()
    loaded = select(Event).where(Event.id.in_([row.event_id for row in rows[:PORTION]])).options(*WHOLE_EVENTS)
    events = {event.id: event for event in db.session.scalars(loaded).unique()}
    # Deleted events come last, since restoring one expires the others, which are loaded here.
    for row in sorted(rows[:PORTION], key=lambda row: row.event_id not in events):
        _process(act, row, events.get(row.event_id), by=by, at=at)
    if len(rows) > PORTION:
        queue_job(CONTINUE, at, act_id=act.id)
        return
    act.state = ActState.UNDONE if is_undo else ActState.DONE
    if is_undo or act.kind is ActKind.RESTORE:
        ensure_job(KEEP_UP, at)  # a notice of holidays may have come meanwhile


def _process(act: Act, row: ActEvent, event: Event | None, *, by: Person | None, at: datetime) -> None:
    """Apply the act to one event, or take it back. An error does not stop the other events."""
    is_undo = act.state is ActState.UNDOING
    unchanged = ActEventState.KEPT if is_undo else ActEventState.LEFT
    change = put_back if is_undo else apply_act
    try:
        with db.session.begin_nested():
            lacks = change(act, row, event, by=by, at=at)
    except RuleBroken as error:
        row.state = unchanged
        row.why = shortened(error.sentence, 200)
    except Exception:
        current_app.logger.exception("event %s in act %s", row.event_id, act.id)
        row.state = unchanged
        row.why = "系统出错，没有办成，请逐项办理。"
    else:
        row.state = ActEventState.UNDONE if is_undo else ActEventState.DONE
        row.why = shortened(lacks, 200)


@job(CONTINUE)
def continue_act(act_id: int) -> None:
    sleep(PAUSE)
    act = db.session.get_one(Act, act_id)
    if act.state in (ActState.RUNNING, ActState.UNDOING):
        account_id = act.undone_by_id if act.state is ActState.UNDOING else act.by_id
        _process_portion(act, by=db.session.get(Account, account_id) if account_id else None, at=now())


def units_in_acts(series: Series) -> int:
    """Count the units that wait for an act which ends the series, or continues it."""
    is_waiting = or_(
        and_(Act.state == ActState.RUNNING, ActEvent.state == ActEventState.WAITING),
        and_(Act.state == ActState.UNDOING, ActEvent.state == ActEventState.DONE),
    )
    unit_count = select(func.count(ActEvent.unit_id.distinct())).join(Act, ActEvent.act_id == Act.id)
    return db.session.scalar(unit_count.where(Act.series_id == series.id, is_waiting)) or 0


def counts_of(act_id: int) -> dict[ActEventState, int]:
    query = select(ActEvent.state, func.count()).where(ActEvent.act_id == act_id).group_by(ActEvent.state)
    counts = dict(db.session.execute(query).all())
    return {state: counts.get(state, 0) for state in ActEventState}


def units_by_outcome(act: Act) -> tuple[Sequence[str], Sequence[str]]:
    """Return the names of the units with events that follow the act, and of those with others; a unit may be in both.

    An event of an act that was undone follows it if it is as before.
    """
    is_as_wanted: ColumnElement[bool] = ActEvent.state.in_((ActEventState.DONE, ActEventState.WAITING))
    if act.state in (ActState.UNDOING, ActState.UNDONE):
        is_restored = and_(ActEvent.state == ActEventState.UNDONE, ActEvent.why == "")
        is_untouched = and_(ActEvent.state == ActEventState.LEFT, ActEvent.why == STOPPED)
        is_as_wanted = or_(is_restored, is_untouched)
    unit_ids = select(ActEvent.unit_id).where(ActEvent.act_id == act.id)
    names = select(Unit.short_name).order_by(Unit.path)
    followed = db.session.scalars(names.where(Unit.id.in_(unit_ids.where(is_as_wanted)))).all()
    not_followed = db.session.scalars(names.where(Unit.id.in_(unit_ids.where(~is_as_wanted)))).all()
    return followed, not_followed


def acts_kept_by(person: Person) -> Select[Act]:
    """Select the acts that the person may see and take back."""
    if holds_any(person, OFFICE):
        return select(Act)
    return select(Act).where(or_(Act.by_id == person.id, Act.unit_id.in_(ids_inside(person.reach(*LOCAL)))))


def lacking_events(units: Select[int], on: date) -> Select[Event]:
    """Select the events of these units that still lack a hall or a lecturer since an act moved them."""
    is_lacking = exists().where(ActEvent.event_id == Event.id, ActEvent.state == ActEventState.DONE, LACKS_RESOURCE)
    events = select(Event).where(Event.last_day >= on, Event.state.in_(OPEN_STATES), Event.unit_id.in_(units))
    return events.where(is_lacking).order_by(Event.day, Event.id)
