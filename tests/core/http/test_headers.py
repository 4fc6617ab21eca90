"""Headers of every response: strict policy, nothing kept on shared computers, cookies out of reach of scripts."""

from datetime import UTC, datetime

import pytest

from tests.support import engines
from tests.support.visitor import Visitor
from xiqiao.core.authority import public
from xiqiao.core.http.headers import cached_by_phones


def test_every_response_has_security_headers_and_no_store(visitor):
    for path in ("/", "/sign-in", "/nowhere", "/healthz", "/static/nothing.css"):
        headers = visitor().client.get(path).headers
        policy = headers["Content-Security-Policy"]
        assert "default-src 'self'" in policy, path
        assert "unsafe" not in policy
        assert "frame-ancestors 'none'" in policy
        assert headers["Cache-Control"] == "no-store", path
        assert headers["X-Content-Type-Options"] == "nosniff"
        assert headers["Referrer-Policy"] == "same-origin"
        assert "HX-Request" in headers["Vary"]
        assert "Strict-Transport-Security" not in headers


def test_session_cookie_is_httponly_and_samesite_lax(visitor):
    cookie = visitor().client.get("/sign-in").headers["Set-Cookie"]
    assert "HttpOnly" in cookie
    assert "SameSite=Lax" in cookie


def test_file_download_clears_the_cookie_named_awaited(visitor):
    feng = visitor("feng")
    feng.client.set_cookie("awaited", "1")
    for path, is_file in (("/calendar/events/1", False), ("/calendar/events/1/event.ics", True)):
        cookies = feng.client.get(path).headers.getlist("Set-Cookie")
        assert any(cookie.startswith("awaited=;") for cookie in cookies) is is_file, path


def test_behind_https_cookies_are_secure_and_bound_to_the_host():
    with engines.running(engines.with_https(engines.fresh("sqlite"))) as app:
        response = Visitor(app).client.get("/sign-in", base_url="https://localhost")
        assert response.headers["Set-Cookie"].startswith("__Host-xiqiao=")
        assert "Secure" in response.headers["Set-Cookie"]
        assert "Strict-Transport-Security" in response.headers


@pytest.mark.own_app
def test_intranet_view_may_set_its_own_csp_but_cannot_allow_caching(app, visitor):
    app.get("/kept")(
        public(lambda: ("", {"Cache-Control": "private, max-age=60", "Content-Security-Policy": "sandbox"}))
    )
    headers = visitor().client.get("/kept").headers
    assert (headers["Cache-Control"], headers["Content-Security-Policy"]) == ("no-store", "sandbox")


@pytest.mark.own_app
def test_cache_max_age_is_extended_if_the_phone_clock_is_ahead(app, visitor, monkeypatch):
    monkeypatch.setattr("xiqiao.core.http.headers.now", lambda: datetime.fromtimestamp(100, UTC))
    app.get("/kept")(cached_by_phones("X-Time", 60)(public(lambda: "")))
    for time, caching in (("107000", "private, max-age=67"), ("1", "private, max-age=60"), ("x", "no-store")):
        assert visitor("feng").client.get("/kept", headers={"X-Time": time}).headers["Cache-Control"] == caching
