"""The jobs of `bench.locks` that plan or move the events of many branches, with the worker's part of them."""

from collections.abc import Callable
from datetime import timedelta

from sqlalchemy import func, select

from bench.steps import Job, Steps, posting, run_jobs, signed_in
from tests.support.visitor import Visitor
from xiqiao.calendar.models import Event, EventState, Kind
from xiqiao.calendar.series.forms import ALL_BELOW
from xiqiao.core.app import Intranet
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.organisation.queries import town


def _with_jobs(office: Visitor, send: Callable[[], object], responses: list) -> Callable[[], None]:
    def step() -> None:
        responses.append(send())
        run_jobs(office.app)

    return step


def moves(app: Intranet, size: int) -> Steps:
    """Move one month's party days of that many branches."""
    run_jobs(app)
    with app.app_context():
        is_coming = Event.day > today() + timedelta(days=7), Event.state == EventState.PUBLISHED
        busiest_day = select(Event.day).where(*is_coming).group_by(Event.day).order_by(func.count().desc(), Event.day)
        day = db.session.scalars(busiest_day).first()
        event_ids = db.session.scalars(select(Event.id).where(*is_coming, Event.day == day).limit(size))
        chosen, new_day = ",".join(map(str, event_ids)), day + timedelta(days=1)
    office, path, responses = signed_in(app, "zhou"), f"/calendar/acts/new/move?chosen={chosen}", []
    fields = office.open(path).form(path)["fields"] | {"day": str(new_day)}
    yield "moving events", _with_jobs(office, posting(office, path, **fields), responses)
    yield "  its undo", _with_jobs(office, posting(office, f"{responses[0].location}/taking-back"), responses)


def series(app: Intranet, _size: int) -> Steps:
    """Plan, change and end a monthly series of all branches, of which a township has 300."""
    run_jobs(app)
    with app.app_context():
        path = f"/calendar/series/new?unit={town().id}"
        kind_id = db.session.scalar(select(Kind.id).filter_by(name="党课"))
    office, responses = signed_in(app, "zhou"), []

    def saving(path: str, **values: object) -> Callable[[], None]:
        fields = office.fill_in(path, status=200, **values).form(path)["fields"]  # the first press gives a preview
        return _with_jobs(office, posting(office, path, **fields), responses)

    plan = {
        "title": "每月党课",
        "kinds": kind_id,
        "on_day": 18,
        "starts": "14:30",
        "ends": "16:00",
        "place_words": "祠堂",
    }
    yield "a series of all branches", saving(path, units=ALL_BELOW, **plan)
    yield "  changing it", saving(f"{responses[0].location}/change", on_day=19, reason="调整")
    ending = posting(office, f"{responses[1].location}/end", since=str(today() + timedelta(days=1)), reason="结束")
    yield "  ending it", _with_jobs(office, ending, responses)


CALENDAR_JOBS = {"moves": Job(moves, 30), "series": Job(series, 30)}
