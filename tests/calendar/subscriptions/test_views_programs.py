"""Programs that we did not write read a 订阅 at the served application."""

import pytest
from sqlalchemy import select

from tests.actions import cancel_event
from tests.calendar.conftest import loaded
from tests.calendar.loopback import SyncClient, served
from xiqiao.calendar.event_actions import take_back_event
from xiqiao.calendar.feeds import Feed, events_in
from xiqiao.core.clock import now, today
from xiqiao.core.db import db


@pytest.fixture
def url(app, address):
    with served(app) as server:
        yield f"{server}{address}"


def test_a_sync_client_copies_what_changed_deletes_what_is_gone_and_does_nothing_else(url, tmp_path, in_db, kept, hold):
    gone, program = hold("东一", title="排错了"), SyncClient(url, tmp_path)
    assert len(program.sync()) == in_db(lambda: len(events_in(db.session.scalars(select(Feed)).first(), today())))
    assert program.sync() == []
    in_db(lambda: cancel_event(loaded(kept), "台风"))
    in_db(lambda: take_back_event(loaded(gone), by=None, at=now()))
    did = sorted(line.split()[0] for line in program.sync())
    assert did == ["Copying", "Deleting", "Deleting"], "it replaces, telling by content"
    (text,) = (text for text in program.texts() if "学习会" in text)
    assert "STATUS:CANCELLED" in text
    assert "SUMMARY:【已取消】学习会" in text
