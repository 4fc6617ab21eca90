"""对外模式 (PUBLIC=1): a second process for the open net.

It serves only views that are marked `outward`, and those that a feature admits (`admit_outward`). Nobody can sign in
there, and its cookie is its own. A test walks all routes.

A request may write, or send more than a small form, only after its sender is proved: by the code in its URL
(`proved_by`), or else by a session.
"""

from collections.abc import Callable
from typing import Any

from flask import Flask, abort, current_app, has_request_context, request, url_for
from flask.sessions import SecureCookieSessionInterface
from flask_login import current_user
from werkzeug.exceptions import RequestEntityTooLarge

from xiqiao.config import Settings
from xiqiao.core.authority import SignInNeeded, is_outward_endpoint, reload_user, serves_anonymous
from xiqiao.core.db import db
from xiqiao.core.http import bodies
from xiqiao.core.http.before_lock import refuse_long_lists, stores_nothing
from xiqiao.core.locking.transactions import SAFE_METHODS, allow_writing


class OutwardCookies(SecureCookieSessionInterface):
    """Session cookies with a signature of their own, so that neither server takes those of the other."""

    salt = "outward-session"


def outward_paths(app: Flask) -> list[str]:
    """Return the paths that the public server always serves."""
    return sorted(route.rule for route in app.url_map.iter_rules() if is_outward_endpoint(app, route.endpoint))


def init_outward(app: Flask) -> None:
    """Check URL, sender and body of each request. Call this before other functions are added to requests."""
    app.extensions["outward_admissions"] = []
    if app.config["OUTWARD"]:
        _use_own_cookie(app, app.config["SETTINGS"])

    @app.before_request
    def check_request() -> None:
        if app.config["OUTWARD"]:
            _refuse_closed_url()
            _check_sender()
        else:
            bodies.parse_body(bodies.INTRANET)
            _begin_writing()

    @app.context_processor
    def outward_context() -> dict[str, Any]:
        """Hide the links to sign-in and dashboard on pages for people without an account."""
        return {"is_outward": app.config["OUTWARD"] or serves_anonymous(app, request.endpoint)}


def admit_outward(app: Flask, is_admitted: Callable[[], bool]) -> None:
    """Let the public server serve the requests for which `is_admitted` returns true."""
    app.extensions["outward_admissions"].append(is_admitted)


def proved_by[F: Callable[..., Any]](find: Callable[[str], object]) -> Callable[[F], F]:
    """Decorate a view that may write on the public server if `find` returns something for the `code` in its URL.

    The view must still check the code itself: it also runs for a wrong one, in a read-only transaction.
    """

    def mark(view: F) -> F:
        view.find_by_code = find  # type: ignore[attr-defined]  # functions take attributes
        return view

    return mark


def _refuse_closed_url() -> None:
    if is_outward_endpoint(current_app, request.endpoint):
        return
    if not any(is_admitted() for is_admitted in current_app.extensions["outward_admissions"]):
        bodies.discard_body()
        abort(404)


def _check_sender() -> None:
    """Parse as much of the body as this sender may send, and then let a proved sender write."""
    limits = None if request.method in SAFE_METHODS else _proved_limits()
    if limits is None:
        _parse_body_of_stranger()
        return
    db.session.rollback()
    reload_user()  # under the write lock, since a slip may be voided meanwhile
    bodies.parse_body(limits)
    _begin_writing()


def _begin_writing() -> None:
    """Let an unsafe request write from here on, unless its view refuses its size or stores nothing."""
    refuse_long_lists()
    if request.method not in SAFE_METHODS and not stores_nothing():
        allow_writing()


def _proved_limits() -> bodies.BodyLimits | None:
    """Return the limits for a sender with a valid code or session; None for a stranger."""
    if find := _code_finder():
        return bodies.PUBLIC_WITH_CODE if find((request.view_args or {})["code"]) else None
    return bodies.PUBLIC_WITH_SESSION if current_user.is_authenticated else None


def _parse_body_of_stranger() -> None:
    """Parse a small body. An upload is told that its code or session has ended, rather than that it is too large."""
    try:
        bodies.parse_body(bodies.STRANGER)
    except RequestEntityTooLarge:
        if bodies.is_multipart() and _code_finder():
            abort(404)
        if bodies.is_multipart() and not serves_anonymous(current_app, request.endpoint):
            raise SignInNeeded from None
        raise


def _code_finder() -> Callable[[str], object] | None:
    return getattr(current_app.view_functions[request.endpoint or ""], "find_by_code", None)


def _use_own_cookie(app: Flask, settings: Settings) -> None:
    app.session_interface = OutwardCookies()
    # Browsers take `__Host-` only for the path /.
    guard = "__Secure-" if settings.public_prefix else "__Host-"
    app.config["SESSION_COOKIE_NAME"] = f"{guard if settings.is_secure else ''}xiqiao_public"
    app.config["SESSION_COOKIE_PATH"] = settings.public_prefix or "/"


def cookie_path() -> str:
    """Return the path for cookies, which must not reach other programs on the same host."""
    return request.script_root or "/"


def outward_url(endpoint: str, **values: Any) -> str:
    """Return a URL for people outside: on the outward host, or on the intranet if there is none."""
    base = str(current_app.config["PUBLIC_URL"])
    if not base:
        return url_for(endpoint, _external=True, **values)
    root = request.script_root if has_request_context() else ""  # `base` has this prefix already
    return base.rstrip("/") + url_for(endpoint, **values).removeprefix(root)
