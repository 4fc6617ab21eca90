"""A form that was cut off on its way is not a form, whichever server passes it on."""

import socket
from contextlib import contextmanager
from functools import partial
from urllib.parse import urlencode

import pytest
from werkzeug.exceptions import LengthRequired

from tests.support.forked import forked
from tests.support.machine import PATIENCE
from tests.support.visitor import Visitor
from xiqiao.core.app import refuse_invalid_post
from xiqiao.core.db import db
from xiqiao.home.suggestions.models import Suggestion
from xiqiao.server.serving import open_listener, run_server

TEXT = "同意修路，但需等镇里批准后才能办理。"


@contextmanager
def serving(app):
    with app.app_context(), open_listener("127.0.0.1", 0) as listener:
        port, server = listener.getsockname()[1], forked(partial(run_server, lambda: app, listener))
    try:
        yield port
    finally:
        server.terminate()
        server.join(PATIENCE)


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
@pytest.mark.parametrize("is_chunked", [False, True])
def test_truncated_request_body_is_not_saved(app, visitor, is_chunked):
    person = visitor("hebo")
    with serving(app) as port:
        post(port, person, keep=0.6, is_chunked=is_chunked)
        assert post(port, person, is_chunked=is_chunked).startswith("HTTP/1.1 303")
    with app.app_context():
        assert db.session.query(Suggestion.text).filter(Suggestion.text.startswith("同意")).all() == [(TEXT,)]


def test_chunked_post_without_content_length_is_refused(app):
    chunked = app.test_request_context(method="POST", headers={"Transfer-Encoding": "chunked"})
    with chunked, pytest.raises(LengthRequired):
        refuse_invalid_post()


def post(port: int, person: Visitor, keep: float = 1.0, is_chunked: bool = False) -> str:
    """Send this share of a suggestion and close our side; the server's response, if there was anybody to hear it."""
    token = person.token()
    body = urlencode({"page": "/", "text": TEXT}).encode()
    cookie = "; ".join(f"{cookie_row.key}={cookie_row.value}" for cookie_row in person.client._cookies.values())
    framing = "Transfer-Encoding: chunked" if is_chunked else f"Content-Length: {len(body)}"
    if is_chunked:
        body = b"%x\r\n%s\r\n0\r\n\r\n" % (len(body), body)
    head = (
        f"POST /suggestions/new HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nCookie: {cookie}\r\nX-CSRFToken: {token}\r\n"
        f"Content-Type: application/x-www-form-urlencoded\r\n{framing}\r\n\r\n"
    ).encode()
    with socket.create_connection(("127.0.0.1", port), timeout=PATIENCE) as line:
        line.sendall(head + body[: int(len(body) * keep)])
        if keep < 1:
            return ""
        return line.recv(4096).decode("utf-8", "replace")
