"""The control of test_oversell: the same program without the writers' queue, where counting and taking are two acts."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from sqlalchemy import event

from xiqiao.calendar import sign_ups as answering
from xiqiao.core.app import Intranet
from xiqiao.core.db import db
from xiqiao.core.transactions import ADVISORY_LOCK
from xiqiao.core.write_queue import WriteQueue

#: SQLite's own transactions would refuse what the queue did not keep apart; without them each statement is an act.
BEGINNINGS = ("BEGIN IMMEDIATE", "SAVEPOINT", "RELEASE")
NOTHING = "SELECT 1"


@contextmanager
def unguarded(app: Intranet, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    def without(_connection: Any, _cursor: Any, statement: str, parameters: Any, *_rest: Any) -> tuple[str, Any]:
        if statement.startswith(BEGINNINGS):
            return NOTHING, parameters
        return statement.replace(f"SELECT pg_advisory_xact_lock({ADVISORY_LOCK})", NOTHING), parameters

    with monkeypatch.context() as patched, app.app_context():
        patched.setattr(WriteQueue, "join", lambda *_: None)
        patched.setattr(WriteQueue, "leave", lambda *_: None)
        # The log's chain admits one writer by itself, and would refuse the race before it is lost.
        patched.setattr(answering, "record", lambda *_, **__: None)
        event.listen(db.engine, "before_cursor_execute", without, retval=True)
        try:
            yield
        finally:
            event.remove(db.engine, "before_cursor_execute", without)
