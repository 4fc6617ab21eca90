"""Expiry of guesses, locks and sessions, also if the clock once ran ahead."""

from datetime import datetime, timedelta

from tests.accounts.access import FRESH, activate
from tests.support.cast import account
from xiqiao.accounts.admin.actions import issue_slip
from xiqiao.accounts.models import FailedAttempt, Session
from xiqiao.accounts.sign_in.throttling import is_locked, login_digest, minutes_to_wait
from xiqiao.core.clock import now
from xiqiao.core.db import db

AHEAD = timedelta(hours=8)


def session_seen(at: datetime) -> Session:
    return Session(began_at=at, seen_at=at, expires_at=at + timedelta(hours=12), idle_seconds=1800)


def test_failed_sign_ins_count_for_15_minutes_per_login_and_an_hour_per_ip_address(app, person):
    feng, at = person("feng"), now()
    for minutes, count, login, address, expected in [
        (-480, 100, "feng", "10.0.0.1", 0),
        (14, 5, "feng", "10.0.0.2", 1),
        (16, 5, "feng", "10.0.0.2", 0),
        (59, 100, "jie", "10.0.0.1", 1),
        (10, 100, "jie", "10.0.0.1", 50),
        (59, 99, "jie", "10.0.0.1", 0),
        (61, 100, "jie", "10.0.0.1", 0),
        (0, 100, "jie", "10.0.0.2", 0),
    ]:
        values = {"at": at - timedelta(minutes=minutes), "login_digest": login_digest("", person(login))}
        db.session.add_all(FailedAttempt(**values, address=address) for _ in range(count))
        with app.test_request_context(environ_base={"REMOTE_ADDR": "10.0.0.1"}):
            assert minutes_to_wait("feng", feng, at) == expected, (minutes, count)
        db.session.rollback()


def test_account_is_not_locked_if_the_lock_has_expired_or_ends_too_far_ahead(person):
    feng, at = person("feng"), now()
    feng.locked_until = at + AHEAD
    assert not is_locked(feng, at)
    feng.locked_until = at + timedelta(minutes=30)
    assert (is_locked(feng, at), is_locked(feng, feng.locked_until)) == (True, False)


def test_session_is_invalid_if_its_last_activity_is_dated_in_the_future():
    at = now()
    assert session_seen(at + timedelta(seconds=30)).is_open(at)  # clocks are corrected by seconds all the time
    assert not session_seen(at + AHEAD).is_open(at)


def test_second_factor_page_returns_404_for_a_signed_in_user(visitor):
    """What was read for the request is read again after it was rolled back."""
    visitor("lin").open("/sign-in/second-factor", status=404)


def store_failures(login: str, count: int) -> None:
    values = {"at": now(), "login_digest": login_digest("", account(login)), "address": "127.0.0.1"}
    db.session.add_all(FailedAttempt(**values) for _ in range(count))


def test_password_from_a_slip_works_at_once_on_other_devices_but_the_address_keeps_its_count(visitor, in_db):
    in_db(lambda: store_failures("feng", 99))
    visitor().fill_in("/sign-in", login="feng", password=FRESH, status=429)
    code, _ = in_db(lambda: issue_slip(account("feng"), by=account("axi"), at=now()))
    activate(visitor(), code)
    visitor().fill_in("/sign-in", login="feng", password=FRESH)
    in_db(lambda: store_failures("jie", 1))
    assert "请 60 分钟后再试" in visitor().fill_in("/sign-in", login="feng", password=FRESH, status=429)
