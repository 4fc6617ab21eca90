"""SQL statements of a clerk's common saves in a whole township: `python -m bench.statements [FOLDER]`.

`cached` is off while writing, so a save may read one row again and again; the last column shows that.
With FOLDER it measures a copy of that demonstration. `make bench` has the autosave and a judge's mark.
"""

import sys
from collections import Counter
from datetime import timedelta
from pathlib import Path
from typing import Any

from sqlalchemy import Engine, event, select

from bench.data import installation
from bench.engines import copied
from bench.measuring import CONTROL
from tests.meetings.ready import ready
from tests.support.cast import unit
from tests.support.engines import drop
from tests.support.visitor import Response, Visitor
from xiqiao import create_app
from xiqiao.calendar.models import Kind
from xiqiao.core.clock import today
from xiqiao.core.db import db


def main(folder: str = "") -> None:
    settings = copied(Path(folder)) if folder else installation(1, is_filled=False)
    try:
        clerk = Visitor(create_app(settings))
        clerk.sign_in_as("feng")
        print(f"{'save':28}{'SQL':>5}{'most repeated':>15}")
        _plan_event(clerk)
        _keep_record(clerk)
    finally:
        drop(settings)


def _plan_event(clerk: Visitor) -> None:
    with clerk.app.app_context():
        new = f"/calendar/events/new?unit={unit('东一').id}"
        kind_id = db.session.scalar(select(Kind.id).filter_by(name="党课"))
    plan = {"day": today() + timedelta(days=20), "starts": "19:30", "ends": "20:30", "place_words": "祠堂"}
    response = _save("a new event", clerk, new, kinds=kind_id, wants_reply="y", **plan)
    path = response.location.removesuffix("/text")
    _save("a changed event", clerk, f"{path}/edit", title="春季党课")
    _save("a published event", clerk, f"{path}/publication", clerk.open(path))
    _save("a moved event", clerk, f"{path}/move", starts="19:00", reason="下雨")
    preview = clerk.fill_in(f"{path}/replies", f"{path}/chain", status=200, text="1. 罗耀祥\n2. 李丽华 请假\n3. 黄国权")
    _save("three pasted replies", clerk, f"{path}/chain", preview)
    _save("a cancellation", clerk, f"{path}/cancellation", reason="台风")


def _keep_record(clerk: Visitor) -> None:
    with clerk.app.app_context():
        path = f"/meetings/{ready('东一').id}"
        db.session.commit()
    _save("a signature on paper", clerk, f"{path}/confirmation/paper", signed_on=today())
    _save("a reopened record", clerk, f"{path}/reopening", reason="错字")


def _save(name: str, clerk: Visitor, action: str, page: Response | None = None, **values: Any) -> Response:
    """Submit the form with this action, and print its statements. Without `page`, the form is opened first."""
    page = page or clerk.open(action)
    sent: Counter[tuple[str, str]] = Counter()

    def note(_connection: object, _cursor: object, statement: str, parameters: object, *_: object) -> None:
        if not statement.startswith(CONTROL):
            sent[statement, repr(parameters)] += 1

    event.listen(Engine, "before_cursor_execute", note)
    try:
        response = clerk.submit(page, action, status=303, **values)
    finally:
        event.remove(Engine, "before_cursor_execute", note)
    print(f"{name:28}{sent.total():5}{max(sent.values()):15}", flush=True)
    return response


if __name__ == "__main__":
    main(*sys.argv[1:2])
