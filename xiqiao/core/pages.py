"""Responses of views (`page`, `part`, `go`), messages (`say`), and the headers of every response.

htmx-flask is used for request headers only: its response helper lacks some swap names, and does not escape Chinese.
"""

import json
import re
from collections.abc import Callable
from typing import Any, TypeVar
from urllib.parse import urlsplit

from flask import Flask, Response, current_app, flash, g, make_response, render_template, request, session, url_for
from flask_login import current_user
from htmx_flask import Htmx
from htmx_flask import request as htmx_request
from werkzeug.utils import redirect

from xiqiao.core.authority import is_outward_endpoint
from xiqiao.core.clock import now
from xiqiao.core.ids import new_nonce

CONTENT_POLICY = (
    "default-src 'self'; img-src 'self' data:; object-src 'none'; "
    "base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
)
#: Policy for uploaded files, whose scripts must not run.
FILE_POLICY = "default-src 'none'; img-src 'self'; style-src 'none'; sandbox"
#: Headers of every response.
HEADERS = {
    "X-Xiqiao": "1",  # tells our answers from those of a proxy (17-responses.js)
    "X-Content-Type-Options": "nosniff",
    # Other sites learn no addresses; the button 返回 needs the referrer (43-small-buttons.js).
    "Referrer-Policy": "same-origin",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Permissions-Policy": "camera=(), geolocation=(), microphone=()",
    # Addresses of cards and feeds contain secrets, which search engines must not show.
    "X-Robots-Tag": "noindex",
}
F = TypeVar("F", bound=Callable[..., Any])
#: Caching of files whose address contains their version.
FOREVER = "public, max-age=31536000, immutable"


def init_pages(app: Flask) -> None:
    """Add the headers of every response."""
    Htmx(app)
    # Flask calls the first function of this list last.
    app.after_request_funcs.setdefault(None, []).insert(0, without_cookie)

    @app.after_request
    def headers(response: Response) -> Response:
        response.vary.add("HX-Request")
        response.headers.setdefault("Content-Security-Policy", CONTENT_POLICY)
        response.headers.update(HEADERS)
        if "awaited" in request.cookies and response.headers.get("Content-Disposition", "").startswith("attachment"):
            response.delete_cookie("awaited")  # tells the page that the download has begun (35-sending.js)
        if current_app.config["SESSION_COOKIE_SECURE"]:
            # Only a day, since for this time nobody can use the site with an expired certificate.
            response.headers["Strict-Transport-Security"] = "max-age=86400"
        if request.endpoint == "static" and response.status_code == 200:
            response.headers["Cache-Control"] = FOREVER  # the paths contain the version
        if allow_caching(response):
            return response
        cache_control = response.headers.get("Cache-Control", "")
        is_private_outward = "private" in cache_control and is_outward_endpoint(current_app, request.endpoint)
        if "immutable" not in cache_control and not is_private_outward:
            response.headers["Cache-Control"] = "no-store"  # pages hold personal data, and computers are shared
        return response


def cached_by_phones(header: str, seconds: int) -> Callable[[F], F]:
    """Decorate a view whose page phones keep for places without a network.

    The browser may cache the response if the request has this header, which holds the time of the phone in milliseconds
    since 1970. Other visits get `no-store`.
    """

    def mark(view: F) -> F:
        view.cached_with = (header, seconds)  # type: ignore[attr-defined]  # functions take attributes
        return view

    return mark


def allow_caching(response: Response) -> bool:
    """Set the headers with which a phone caches this response (`cached_by_phones`); return False if it must not.

    Browsers compute the age by their own clock, so `max-age` is extended for a phone whose clock is ahead. A reload
    is recognised by its ETag and may be cached too, or the phone would lose its offline copy.
    """
    header, seconds = getattr(current_app.view_functions.get(request.endpoint or ""), "cached_with", ("", 0))
    if response.status_code != 200 or not header:
        return False
    owner = f"{current_user.public_id}."
    is_reloaded = any(tag.startswith(owner) for tag in request.if_none_match.as_set(include_weak=True))
    phone_time = request.headers.get(header, "0" if is_reloaded else "")
    if not re.fullmatch(r"\d{1,15}", phone_time, re.ASCII):
        return False
    seconds_ahead = max(0, int(phone_time) // 1000 - int(now().timestamp()))
    response.headers["Cache-Control"] = f"private, max-age={seconds + seconds_ahead}"
    response.set_etag(owner + new_nonce())
    return True


def without_cookie(response: Response) -> Response:
    """Leave out `Vary: Cookie` for cached responses, which browsers would not find after the next sign-in."""
    if response.headers["Cache-Control"] != "no-store":
        session.accessed = False
    return response


def feature_here() -> str:
    """Return the package of the present view, such as `calendar`; "" for views of libraries."""
    blueprint = current_app.blueprints.get(request.blueprint or "")
    return blueprint.import_name.split(".")[1] if blueprint else ""


def is_htmx() -> bool:
    return bool(htmx_request.htmx)


def wants_part() -> bool:
    """Return whether HTMX asks for a part of a page. Boosted links and restored history entries need whole pages."""
    htmx = htmx_request.htmx
    return bool(htmx) and not htmx.boosted and not htmx.history_restore_request


def current_page_path() -> str:
    """Return the path of the page from which HTMX sends the request; "" without HTMX."""
    return urlsplit(str(htmx_request.htmx.current_url or "")).path if is_htmx() else ""


def is_target(element_id: str) -> bool:
    """Return whether HTMX will put the response into the element with this id."""
    return wants_part() and htmx_request.htmx.target == element_id


def swap_into(response: Response, selector: str, swap: str = "outerHTML") -> Response:
    """Let HTMX put the response into this element, whatever the target of the form and the status."""
    if wants_part():
        response.headers.update({"HX-Retarget": selector, "HX-Reswap": swap})
    return response


def page(template: str, status: int = 200, **context: Any) -> Response:
    """Return a whole page. With status 409 or 422 its title says that the form was refused.

    HTMX replaces title and #main, whatever the target of the form and the status. So forms need no part of their own.
    """
    context.setdefault("is_form_refused", status in (409, 422))
    response = make_response(render_template(template, **context), status)
    if wants_part():
        response.headers.update({"HX-Retarget": "#main", "HX-Reselect": "#main", "HX-Reswap": "outerHTML"})
    return response


def part(template: str, fallback: Response, status: int = 200, **context: Any) -> Response:
    """Return a part of a page, with the messages of `say`; without HTMX, return `fallback`."""
    if not wants_part():
        return fallback
    g.part_of = destination_of(fallback).partition("#")[0]
    html = render_template(template, **context)
    if "_flashes" in session:
        html += render_template("errors/_notices_oob.html")
    return make_response(html, status)


def go(endpoint: str, **values: Any) -> Response:
    """Redirect to a view."""
    return go_to(url_for(endpoint, **values))


def go_to(path: str) -> Response:
    """Redirect with 303, or with HX-Redirect, since HTMX would put the new page into the old one."""
    if wants_part():
        response = make_response("", 204)
        response.headers["HX-Redirect"] = path
        current_url = urlsplit(str(htmx_request.htmx.current_url or ""))
        if "#" in path and path.partition("#")[0] == current_url._replace(scheme="", netloc="", fragment="").geturl():
            response.headers["HX-Refresh"] = "true"  # else the browser only scrolls on the old page
        return response
    return make_response(redirect(path, 303))


def destination_of(response: Response) -> str:
    """Return the address of a redirect, or of the page to which a part belongs; "" for a page."""
    headers = response.headers
    return str(headers.get("Location") or headers.get("HX-Redirect") or g.get("part_of", ""))


def say(sentence: str, kind: str = "done") -> None:
    """Show a message on the next page or part. Its kind is `done`, `warning` or `error`."""
    flash(sentence, kind)


def offer_undo(label: str, url: str) -> None:
    """Show a link on the next page that undoes the action."""
    flash(f"{label} {url}", "undo")


def draft_saved(key: str) -> None:
    """Let the browser delete the draft of a form that was saved. `Form.accepts` does so by itself."""
    if key:
        flash(key, "draft-done")


def trigger(response: Response, event: str, **detail: Any) -> Response:
    """Trigger an event in the browser. Its details are JSON in ASCII, as headers must be."""
    response.headers["HX-Trigger"] = json.dumps({event: detail})
    return response


def local_path(value: str | None) -> str | None:
    """Return `value` if it is a path of this site, else None.

    Other hosts are refused in all spellings that browsers accept: `//host`, `\\\\host`, control characters, schemes.
    """
    return value if re.fullmatch(r"/(?![/\\])[^\x00-\x1f\\]*", value or "") else None
