"""对外模式 (PUBLIC=1): a second process for the open net.

It serves only views that are marked `outward`, and those that a feature admits (`admit_outward`). Nobody can sign in
there, and its cookie is its own. A test walks all routes.
"""

from collections.abc import Callable
from typing import Any

from flask import Flask, abort, current_app, has_request_context, request, url_for
from flask.sessions import SecureCookieSessionInterface

from xiqiao.config import Settings
from xiqiao.core.authority import is_outward_endpoint, serves_anonymous


class OutwardCookies(SecureCookieSessionInterface):
    """Session cookies with a signature of their own, so that neither server takes those of the other."""

    salt = "outward-session"


def outward_paths(app: Flask) -> list[str]:
    """Return the paths that the public server always answers."""
    return sorted(route.rule for route in app.url_map.iter_rules() if is_outward_endpoint(app, route.endpoint))


def init_outward(app: Flask) -> None:
    """Answer 404 in 对外模式 for all other views. Call this before other functions are added to requests."""
    app.extensions["outward_admissions"] = []
    if app.config["OUTWARD"]:
        _use_own_cookie(app, app.config["SETTINGS"])

    @app.before_request
    def only_outward() -> None:
        if not app.config["OUTWARD"] or is_outward_endpoint(app, request.endpoint):
            return
        if not any(is_admitted() for is_admitted in app.extensions["outward_admissions"]):
            abort(404)

    @app.context_processor
    def outward_context() -> dict[str, Any]:
        """Hide the links to sign-in and desk on pages for people without an account."""
        return {"is_outward": app.config["OUTWARD"] or serves_anonymous(app, request.endpoint)}


def admit_outward(app: Flask, is_admitted: Callable[[], bool]) -> None:
    """Let the public server answer the requests for which `is_admitted` returns true."""
    app.extensions["outward_admissions"].append(is_admitted)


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
    """Return an address for people outside: on the outward host, or on the intranet if there is none."""
    base = str(current_app.config["PUBLIC_URL"])
    if not base:
        return url_for(endpoint, _external=True, **values)
    root = request.script_root if has_request_context() else ""  # `base` has this prefix already
    return base.rstrip("/") + url_for(endpoint, **values).removeprefix(root)
