"""Limits on guessing passwords and one-time codes, and the account lock of 等保模式.

Failures from unknown browsers are counted per account and per IP address. A browser on which the account has signed in
has its own counter (OWASP device cookies), so guesses from elsewhere do not block the owner.
"""

from datetime import datetime, timedelta
from math import ceil

from sqlalchemy import ColumnElement, select, update
from sqlalchemy.orm import Session as DatabaseSession

from xiqiao.accounts.models import Account, FailedAttempt, digest, normal_login
from xiqiao.accounts.settings import (
    ADDRESS_MINUTES,
    DENGBAO_MODE,
    GUESS_MINUTES,
    GUESSES_PER_ACCOUNT,
    GUESSES_PER_ADDRESS,
    LOCK_MINUTES,
)
from xiqiao.accounts.sign_in.devices import client_ip, device_label, known_device
from xiqiao.audit.record import record_access
from xiqiao.core.app import write_afterwards
from xiqiao.core.db import db
from xiqiao.core.times.clock_errors import CLOCK_TOLERANCE
from xiqiao.rulebook.queries import in_force


def login_digest(login: str, account: Account | None) -> str:
    """Return the key of the counter. Login and phone of an account share one."""
    return digest(account.public_id if account is not None else normal_login(login))


def minutes_to_wait(login: str, account: Account | None, at: datetime) -> int:
    """Return how long this browser must wait after too many failures. An unknown login is treated like a known one."""
    device = known_device(account)
    is_same_device = FailedAttempt.device_digest == device  # all unknown browsers count as one
    is_same_login = FailedAttempt.login_digest == login_digest(login, account)
    session = db.session()
    wait = _wait(session, is_same_login & is_same_device, GUESSES_PER_ACCOUNT, minutes=GUESS_MINUTES, at=at)
    if device:
        return wait
    is_same_address = is_same_device & (FailedAttempt.address == client_ip())
    return max(wait, _wait(session, is_same_address, GUESSES_PER_ADDRESS, minutes=ADDRESS_MINUTES, at=at))


def _wait(session: DatabaseSession, condition: ColumnElement[bool], limit: int, *, minutes: int, at: datetime) -> int:
    """Return the minutes until fewer than `limit` of these failures lie within the last `minutes`; 0 if they do now."""
    since = at - timedelta(minutes=minutes)
    times = select(FailedAttempt.at).where(condition, FailedAttempt.at.between(since, at))
    decisive_at = session.scalar(times.order_by(FailedAttempt.at.desc()).offset(limit - 1).limit(1))
    return ceil((decisive_at - since) / timedelta(minutes=1)) if decisive_at else 0


def forgive_failures(account: Account) -> None:
    """Stop counting the failures against the account. They still count against their addresses."""
    failures = update(FailedAttempt).filter_by(login_digest=login_digest(account.login, account))
    db.session.execute(failures.values(login_digest="-"))


def record_failure(login: str, account: Account | None, reason: str, at: datetime) -> None:
    """Store and log a failure after the refused request. In 等保模式 several failures lock the account."""
    key = login_digest(login, account)
    device = known_device(account)
    address = client_ip()
    lockable_id = account.id if account is not None and in_force(DENGBAO_MODE) else None

    def write(session: DatabaseSession) -> None:
        session.add(FailedAttempt(at=at, login_digest=key, device_digest=device, address=address))
        session.flush()
        # GB/T 22239-2019 8.1.4.1 counts the failures from all devices together.
        is_same_login = FailedAttempt.login_digest == key
        if lockable_id and _wait(session, is_same_login, GUESSES_PER_ACCOUNT, minutes=LOCK_MINUTES, at=at):
            locked_account = session.get_one(Account, lockable_id)
            if not is_locked(locked_account, at):  # else the owner's own attempts would lengthen the lock
                locked_account.locked_until = at + timedelta(minutes=LOCK_MINUTES)

    write_afterwards(write)
    record_access(
        "account.sign_in_failed",
        by=None,
        about=account.reference if account else None,
        reason=reason,
        device=device_label(),
        address=address,
    )


def is_locked(account: Account, at: datetime) -> bool:
    """Return whether the account is locked. A lock that ends too late was set under a wrong clock, and is ignored."""
    until = account.locked_until
    return until is not None and at < until <= at + timedelta(minutes=LOCK_MINUTES) + CLOCK_TOLERANCE
