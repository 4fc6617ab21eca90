"""Reading requests take turns, and a slow or waiting one holds up nobody."""

from threading import Thread

from xiqiao.core.db import db
from xiqiao.core.locking import turns
from xiqiao.core.locking.transactions import own_transaction


def next_reader(gate):
    def read():
        with gate.turn():
            pass

    thread = Thread(target=read, daemon=True)
    thread.start()
    return thread


def has_ended(thread, within=30):
    thread.join(within)
    return not thread.is_alive()


def test_read_request_waits_until_the_previous_request_ends_its_turn(monkeypatch):
    monkeypatch.setattr(turns, "TURN_SECONDS", 600)
    gate = turns.Turns()
    with gate.turn():
        second = next_reader(gate)
        assert not has_ended(second, within=0.1)
    assert has_ended(second)


def test_queued_read_request_proceeds_if_the_previous_one_takes_too_long():
    gate = turns.Turns()
    with gate.turn():
        assert has_ended(next_reader(gate))


def test_opening_a_write_transaction_lets_the_next_read_request_proceed(context, monkeypatch):
    monkeypatch.setattr(turns, "TURN_SECONDS", 600)
    gate = turns.Turns()
    with gate.turn(), own_transaction(db.engine):
        assert has_ended(next_reader(gate))
