"""Sign-in sessions: the row behind the cookie, how long it lasts, and its end.

Flask's signed cookie carries the secret; the row decides. A GET writes the last-seen stamp too, at most once a minute;
polling is no activity.
"""

import secrets
from datetime import datetime, timedelta

from flask import Flask, current_app, g, request
from flask import session as cookie
from flask_login import LoginManager
from sqlalchemy import Select, bindparam, select, update
from sqlalchemy.orm import Session as DatabaseSession
from sqlalchemy.orm import joinedload

from xiqiao.accounts.devices import address_here, device_label
from xiqiao.accounts.essential_roles import is_shut_out
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.accounts.models import Account, Session, digest
from xiqiao.accounts.roles import Role
from xiqiao.accounts.settings import (
    ABSOLUTE_HOURS,
    IDLE_MINUTES,
    IDLE_MINUTES_JUDGE,
    LEAST_IDLE_MINUTES,
    REMEMBER_DAYS,
)
from xiqiao.core.app import afterwards
from xiqiao.core.clock import local, now, today
from xiqiao.core.db import db
from xiqiao.rulebook.queries import in_force

SECRET = "sid"  # the key in the cookie, not a secret itself  # noqa: S105
TOUCH_SECONDS = 60
#: Roles that work on foot with a phone. A judge who holds no others has the longer idle time.
ON_FOOT = frozenset({Role.JUDGE, Role.MEMBER})
#: Asked at every request, so built once: building it costs more than running it.
_SESSION = (
    select(Session)
    .where(Session.digest == bindparam("digest"))
    .options(joinedload(Session.account).joinedload(Account.member))  # also when it is read again after a rollback
)


def init_sessions(app: Flask) -> None:
    manager = LoginManager(app)
    # Sessions are rows of ours; the library's own cookies and fingerprints stay unused.
    manager.session_protection = None
    manager.request_loader(load_account)


def load_account(_request: object) -> Account | None:
    """Return the account of this request with its roles; None without a complete sign-in.

    In the process that faces the open net nobody is signed in.
    """
    session = None if current_app.config["OUTWARD"] else current_session()
    return None if session is None or session.pending else session.account


def current_session() -> Session | None:
    """Return the open session of this request, complete or not, and note that it was seen."""
    if "account_session" not in g:
        secret = cookie.get(SECRET)
        session = session_of(secret, now()) if isinstance(secret, str) else None
        if session and may_continue(session, with_grants(session.account, today()).roles, now()):
            _touch(session, now())
        else:
            session = None
        g.account_session = session
    current: Session | None = g.account_session
    return current


def session_of(secret: str, at: datetime) -> Session | None:
    """Return the open session with this secret and its account; None if the account is closed."""
    session = db.session.scalar(_SESSION, {"digest": digest(secret)})
    if session is None or not session.is_open(at) or not session.account.is_active:
        return None
    return None if is_shut_out(session.account, local(at).date()) else session


def may_continue(session: Session, roles: set[Role], at: datetime) -> bool:
    """Return whether the session may last this long with the roles held now; some may have come since it began."""
    if session.is_remembered:
        return roles <= {Role.MEMBER}
    unseen = at - session.seen_at
    return unseen < timedelta(minutes=LEAST_IDLE_MINUTES) or unseen < idle_time(roles)


def idle_time(roles: set[Role]) -> timedelta:
    """Return the idle time for these roles."""
    is_judge_on_foot = Role.JUDGE in roles and roles <= ON_FOOT
    return timedelta(minutes=in_force(IDLE_MINUTES_JUDGE if is_judge_on_foot else IDLE_MINUTES))


def _touch(session: Session, at: datetime) -> None:
    """Store the time of this request, unless the page sent it by itself."""
    is_polling = request.headers.get("X-Polling") == "1" or request.endpoint == "sign_in.remaining"
    if is_polling or at - session.seen_at < timedelta(seconds=TOUCH_SECONDS):
        return
    statement = update(Session).where(Session.id == session.id, Session.ended_at.is_(None)).values(seen_at=at)

    def write(database: DatabaseSession) -> None:
        database.execute(statement)

    afterwards(write, is_essential=False)


def open_session(account: Account, *, remember: bool, pending: str | None, at: datetime) -> Session:
    """Open a session with a new secret, which makes planted or older cookies worthless."""
    roles = with_grants(account, today()).roles
    is_remembered = remember and roles <= {Role.MEMBER}
    lifetime = timedelta(days=in_force(REMEMBER_DAYS)) if is_remembered else timedelta(hours=in_force(ABSOLUTE_HOURS))
    idle = lifetime if is_remembered else idle_time(roles)
    secret = secrets.token_urlsafe(32)
    session = Session(
        digest=digest(secret),
        account_id=account.id,
        account=account,
        began_at=at,
        seen_at=at,
        expires_at=at + lifetime,
        idle_seconds=int(idle.total_seconds()),
        is_remembered=is_remembered,
        pending=pending,
        device=device_label(),
        address=address_here(),
    )
    db.session.add(session)
    cookie.clear()  # the CSRF token too: it belongs to the anonymous session
    g.pop("csrf_token", None)  # where Flask-WTF keeps the one it made for this request
    cookie[SECRET] = secret
    cookie.permanent = is_remembered
    g.account_session = session
    return session


def sessions_of(account_id: int) -> Select[Session]:
    """Select the sessions of an account, the one used last first."""
    return select(Session).where(Session.account_id == account_id).order_by(Session.seen_at.desc())


def open_sessions(account_id: int, at: datetime) -> list[Session]:
    sessions = db.session.scalars(sessions_of(account_id).where(Session.ended_at.is_(None)))
    return [session for session in sessions if session.is_open(at)]


def end_current_session(at: datetime) -> None:
    session = current_session()
    if session is not None:
        session.ended_at = at
    cookie.clear()
    g.account_session = None


def end_sessions(account_id: int, at: datetime, *, except_session: Session | None = None) -> int:
    """End the sessions of an account; return how many of them had not expired."""
    count = 0
    for session in db.session.scalars(sessions_of(account_id).where(Session.ended_at.is_(None))):
        if session is not except_session:
            count += session.is_open(at)
            session.ended_at = at
    return count
