"""Security and caching headers of every response."""

import re
from collections.abc import Callable
from typing import Any

from flask import Flask, Response, current_app, request, session
from flask_login import current_user

from xiqiao.core.authority import is_outward_endpoint
from xiqiao.core.clock import now
from xiqiao.core.http.ids import new_nonce
from xiqiao.core.http.outward import cookie_path

CONTENT_POLICY = (
    "default-src 'self'; img-src 'self' data:; object-src 'none'; "
    "base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
)
#: Policy for uploaded files, whose scripts must not run.
FILE_POLICY = "default-src 'none'; img-src 'self'; style-src 'none'; sandbox"
#: Headers of every response.
HEADERS = {
    "X-Xiqiao": "1",  # tells our responses from those of a proxy (17-responses.js)
    "X-Content-Type-Options": "nosniff",
    # Other sites learn no URLs; the button 返回 needs the referrer (43-small-buttons.js).
    "Referrer-Policy": "same-origin",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Permissions-Policy": "camera=(), geolocation=(), microphone=()",
    # URLs of cards and feeds contain secrets, which search engines must not show.
    "X-Robots-Tag": "noindex",
}
#: Caching of files whose URL contains their version.
FOREVER = "public, max-age=31536000, immutable"


def init_headers(app: Flask) -> None:
    """Add the headers of every response."""
    # Flask calls the first function of this list last.
    app.after_request_funcs.setdefault(None, []).insert(0, without_vary_cookie)

    @app.after_request
    def headers(response: Response) -> Response:
        response.vary.add("HX-Request")
        response.headers.setdefault("Content-Security-Policy", CONTENT_POLICY)
        response.headers.extend(HEADERS)
        if "awaited" in request.cookies and response.headers.get("Content-Disposition", "").startswith("attachment"):
            # This tells the page that the download has begun (35-sending.js).
            response.delete_cookie("awaited", path=cookie_path(), secure=request.is_secure)
        if current_app.config["SESSION_COOKIE_SECURE"] and not request.script_root:  # else the host is not ours
            # Only a day, since for this time nobody can use the site with an expired certificate.
            response.headers["Strict-Transport-Security"] = "max-age=86400"
        if request.endpoint == "static" and response.status_code == 200:
            response.headers["Cache-Control"] = FOREVER  # the paths contain the version
        if (seconds := _seconds_on_phone(response)) is not None:
            response.headers["Cache-Control"] = f"private, max-age={seconds}"
            response.set_etag(_etag_prefix() + new_nonce())
            return response
        cache_control = response.headers.get("Cache-Control", "")
        # A view keeps its own caching only for a file that never changes, or a private one of the open net.
        is_private_outward = "private" in cache_control and is_outward_endpoint(current_app, request.endpoint)
        if "immutable" not in cache_control and not is_private_outward:
            response.headers["Cache-Control"] = "no-store"  # pages hold personal data, and computers are shared
        return response


def cached_by_phones[F: Callable[..., Any]](header: str, seconds: int) -> Callable[[F], F]:
    """Decorate a view whose page phones keep for places without a network.

    The browser may cache the response if the request has this header, which holds the time of the phone in milliseconds
    since 1970. Other visits get `no-store`.
    """

    def mark(view: F) -> F:
        view.cached_with = (header, seconds)  # type: ignore[attr-defined]  # functions take attributes
        return view

    return mark


def _seconds_on_phone(response: Response) -> int | None:
    """Return for how many seconds a phone may cache this response (`cached_by_phones`); None if it must not.

    Browsers compute the age by their own clock, so `max-age` is extended for a phone whose clock is ahead. A reload
    is recognised by its ETag and may be cached too, or the phone would lose its offline copy.
    """
    header, seconds = getattr(current_app.view_functions.get(request.endpoint or ""), "cached_with", ("", 0))
    if response.status_code != 200 or not header:
        return None
    is_reloaded = any(tag.startswith(_etag_prefix()) for tag in request.if_none_match.as_set(include_weak=True))
    phone_time = request.headers.get(header, "0" if is_reloaded else "")
    if not re.fullmatch(r"\d{1,15}", phone_time, re.ASCII):
        return None
    seconds_ahead = max(0, int(phone_time) // 1000 - int(now().timestamp()))
    return int(seconds + seconds_ahead)


def _etag_prefix() -> str:
    """Return the beginning of the ETags of this person's cached pages."""
    return f"{current_user.public_id}."


def without_vary_cookie(response: Response) -> Response:
    """Leave out `Vary: Cookie` for cached responses, which browsers would not find after the next sign-in."""
    if response.headers["Cache-Control"] != "no-store":
        session.accessed = False  # Flask adds that header if the session was read
    return response
