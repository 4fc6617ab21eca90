"""Fifty people tap 报名 in the same moment, each with a personal card: places are given once, on either engine."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest
from sqlalchemy import select

from tests.calendar.helpers import published
from tests.members.people import enrol
from tests.support.cast import account
from tests.support.forked import forked
from tests.support.machine import PATIENCE
from tests.support.visitor import Visitor
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.audit.models import Entry
from xiqiao.audit.queries import first_error
from xiqiao.calendar.models import Audience, Event, SignUp
from xiqiao.calendar.replies import sign_ups as answering
from xiqiao.calendar.replies.sign_ups import count_taken
from xiqiao.core.clock import now
from xiqiao.core.db import db

PEOPLE, PLACES, PROGRAMS = 50, 7, 2


@pytest.fixture
def codes(app):
    """Fifty more members of 东一, each with a card."""
    with app.app_context():
        people = [enrol(f"党员{number}", short="东一") for number in range(PEOPLE)]
        db.session.flush()
        made = [issue_card(person, by=account("lin"), at=now()).code for person in people]
        db.session.commit()
    return made


def tap(app, code, event_id, verb, go):
    """Press the button that one's card leads to, as soon as everybody is ready; again while it is busy."""
    person = Visitor(app)
    with app.app_context():
        hours = str(db.session.get_one(Event, event_id).hours)
    fields = {"csrf_token": person.token(), "hours": hours}
    go.wait(PATIENCE)
    for _ in range(50):
        status = person.client.post(f"/c/{code}/events/{event_id}/{verb}", data=fields).status_code
        if status != 503:
            return status
    return 503


def tap_all(app, codes, event_id, verb="sign-up"):
    """Let all tap at once, and check that each tap is accepted."""
    go = threading.Barrier(len(codes))
    with ThreadPoolExecutor(len(codes)) as pool:
        futures = [pool.submit(tap, app, code, event_id, verb, go) for code in codes]
        assert {future.result() for future in futures} == {303}


def open_activity(app):
    with app.app_context():
        return published(audience_kind=Audience.OPEN, capacity=PLACES).id


def looked_at(app, event_id):
    """The rows in the order of asking, and how often the log says so; the chain holds."""
    with app.app_context():
        rows = list(db.session.scalars(select(SignUp).where(SignUp.event_id == event_id).order_by(SignUp.number)))
        about = (Entry.ref_kind == "event", Entry.ref_id == event_id)
        acts = list(db.session.scalars(select(Entry.act).where(*about)))
        assert first_error() is None
        return [row.state.value for row in rows], [row.number for row in rows], acts


def is_fair(states, numbers, acts):
    assert states == ["confirmed"] * PLACES + ["waiting"] * (PEOPLE - PLACES)
    assert numbers == list(range(1, PEOPLE + 1))
    assert acts.count("event.signed_up") == PEOPLE


def test_fifty_concurrent_sign_ups_fill_seven_places_and_a_waiting_list(app, codes, amount, monkeypatch):
    def count_slowly(event_id):
        """Leave time for everybody else between counting and taking."""
        taken = count_taken(event_id)
        time.sleep(0.01)
        return taken

    monkeypatch.setattr(answering, "count_taken", count_slowly)
    for _ in range(amount(1, 20)):
        event_id = open_activity(app)
        tap_all(app, codes, event_id)
        is_fair(*looked_at(app, event_id))


def test_sign_ups_from_several_processes_do_not_oversell(app, codes, amount):
    for _ in range(amount(1, 10)):
        event_id = open_activity(app)
        with app.app_context():
            parts = (codes[start::PROGRAMS] for start in range(PROGRAMS))
            started = [forked(partial(tap_all, app, part, event_id)) for part in parts]
        for process in started:
            process.join()
        assert [process.exitcode for process in started] == [0] * PROGRAMS
        is_fair(*looked_at(app, event_id))


def test_fifty_sign_ups_by_the_same_person_take_one_place(app, codes, amount):
    for _ in range(amount(1, 10)):
        event_id = open_activity(app)
        tap_all(app, codes[:1] * PEOPLE, event_id)
        states, numbers, acts = looked_at(app, event_id)
        assert (states, numbers, acts.count("event.signed_up")) == (["confirmed"], [1], 1)


def test_concurrent_withdrawals_promote_the_waiting_list_in_order(app, codes, amount):
    for _ in range(amount(1, 10)):
        event_id = open_activity(app)
        for code in codes[: 2 * PLACES + 1]:
            tap_all(app, [code], event_id)
        tap_all(app, codes[:PLACES], event_id, "withdrawal")
        states, _, acts = looked_at(app, event_id)
        assert states == ["withdrawn"] * PLACES + ["confirmed"] * PLACES + ["waiting"]
        assert acts.count("event.promoted") == PLACES
