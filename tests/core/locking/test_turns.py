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


def test_reader_waits_until_the_previous_turn_ends(monkeypatch):
    monkeypatch.setattr(turns, "TURN_SECONDS", 600)
    gate = turns.Turns()
    with gate.turn():
        second = next_reader(gate)
        assert not has_ended(second, within=0.1)
    assert has_ended(second)


def test_reader_stops_waiting_for_a_slow_reader():
    gate = turns.Turns()
    with gate.turn():
        assert has_ended(next_reader(gate))


def test_reader_gives_up_its_turn_when_it_opens_a_write_transaction(context, monkeypatch):
    monkeypatch.setattr(turns, "TURN_SECONDS", 600)
    gate = turns.Turns()
    with gate.turn(), own_transaction(db.engine):
        assert has_ended(next_reader(gate))
