"""Responses of views (pages, partials and redirects), their messages, and what they need to know of the request.

That is its feature, the headers of HTMX, and whether a URL to return to is ours (`local_path`). htmx-flask is
used for request headers only: its response helper lacks some swap names, and does not escape Chinese.
"""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import urlsplit

from flask import Response, current_app, flash, g, make_response, render_template, request, session, url_for
from htmx_flask import request as htmx_request
from werkzeug.utils import redirect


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


def render_page(template: str, status: int = 200, **context: Any) -> Response:
    """Return a whole page. With status 409 or 422 its title says that the form was refused.

    HTMX replaces title and #main, whatever the target of the form and the status. So forms need no part of their own.
    """
    context.setdefault("is_form_refused", status in (409, 422))
    response = make_response(render_template(template, **context), status)
    if wants_part():
        response.headers.update({"HX-Retarget": "#main", "HX-Reselect": "#main", "HX-Reswap": "outerHTML"})
    return response


def render_partial(template: str, fallback: Response, status: int = 200, **context: Any) -> Response:
    """Return a part of a page, with the messages of `flash_message`; without HTMX, return the redirect `fallback`.

    The target of `fallback` is kept in `g.part_of`, so that a repeated form is sent there (`destination_of`).
    """
    if not wants_part():
        return fallback
    g.part_of = destination_of(fallback).partition("#")[0]
    html = render_template(template, **context)
    if "_flashes" in session:
        html += render_template("errors/_notices_oob.html")
    return make_response(html, status)


def redirect_to(endpoint: str, **values: Any) -> Response:
    """Redirect to a view."""
    return redirect_to_path(url_for(endpoint, **values))


def redirect_to_path(path: str) -> Response:
    """Redirect with 303, or with HX-Redirect, since HTMX would put the new page into the old one."""
    if wants_part():
        response = make_response("", 204)
        response.headers["HX-Redirect"] = path
        current_url = urlsplit(str(htmx_request.htmx.current_url or ""))
        current_page = current_url._replace(scheme="", netloc="", fragment="").geturl()
        if path.startswith(f"{current_page}#"):
            response.headers["HX-Refresh"] = "true"  # else the browser only scrolls on the old page
        return response
    return make_response(redirect(path, 303))


def destination_of(response: Response) -> str:
    """Return the URL of a redirect, or of the page to which a part belongs; "" for a page."""
    headers = response.headers
    return str(headers.get("Location") or headers.get("HX-Redirect") or g.get("part_of", ""))


def flash_message(sentence: str, kind: str = "done") -> None:
    """Show a message on the next page or part. Its kind is `done`, `warning` or `error`."""
    flash(sentence, kind)


def offer_undo(label: str, url: str) -> None:
    """Show a link on the next page that undoes the action."""
    flash(f"{label} {url}", "undo")


@contextmanager
def no_success_on_error() -> Iterator[None]:
    """If the block raises, drop the messages of success that it has flashed: its changes are rolled back."""
    earlier_count = len(session.get("_flashes", ()))
    try:
        yield
    except Exception:
        if messages := session.get("_flashes"):
            problems = [message for message in messages[earlier_count:] if message[0] in ("warning", "error")]
            session["_flashes"] = messages[:earlier_count] + problems
        raise


def draft_saved(key: str) -> None:
    """Let the browser delete the draft of a form that was saved. `Form.validate_and_run` does so by itself."""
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
