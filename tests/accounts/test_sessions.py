"""Rows that were written while the server's clock ran ahead lock nobody out, and keep no session open."""

from datetime import datetime, timedelta

from flask import current_app

from xiqiao.accounts.models import FailedAttempt, Session
from xiqiao.accounts.settings import GUESSES_PER_ADDRESS
from xiqiao.accounts.throttling import is_locked, is_throttled, login_digest
from xiqiao.core.clock import now
from xiqiao.core.db import db

AHEAD = timedelta(hours=8)


def session_seen(at: datetime) -> Session:
    return Session(began_at=at, seen_at=at, expires_at=at + timedelta(hours=12), idle_seconds=1800)


def test_guesses_do_not_keep_anybody_out(person):
    feng, at = person("feng"), now()
    for moment, expected in ((at + AHEAD, False), (at, True)):
        db.session.add_all(
            FailedAttempt(at=moment, login_digest=login_digest("feng", feng), address="10.0.0.1")
            for _ in range(GUESSES_PER_ADDRESS)
        )
        db.session.flush()
        with current_app.test_request_context(environ_base={"REMOTE_ADDR": "10.0.0.1"}):
            assert is_throttled("feng", feng, at) is expected


def test_a_lock_lasts_as_long_as_locks_do(person):
    feng, at = person("feng"), now()
    feng.locked_until = at + AHEAD
    assert not is_locked(feng, at)
    feng.locked_until = at + timedelta(minutes=30)
    assert is_locked(feng, at)


def test_a_session_ends():
    at = now()
    assert session_seen(at + timedelta(seconds=30)).is_open(at)  # clocks are corrected by seconds all the time
    assert not session_seen(at + AHEAD).is_open(at)


def test_a_page_that_is_not_found_is_so_for_who_is_signed_in_too(visitor):
    """What was read for the request is read again after it was rolled back."""
    visitor("lin").open("/sign-in/second-factor", status=404)
