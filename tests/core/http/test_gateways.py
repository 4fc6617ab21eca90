"""Tests of forwarded headers, and of the public server under the scheme and path of `public_url`."""

import re
from dataclasses import replace

import pytest
from werkzeug import Client, Request, Response

from tests.calendar.helpers import published
from tests.support import engines
from tests.support.cast import account, member
from tests.support.visitor import Response as InspectedResponse
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.config import BadSettings, Settings, load_settings
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.http.gateways import behind_proxies
from xiqiao.core.http.outward import outward_url

FORWARDED = {"X-Forwarded-For": "198.51.100.7", "X-Forwarded-Proto": "https", "X-Forwarded-Host": "dangjian.example"}
BELIEVED = "198.51.100.7 https://dangjian.example/"
HOST = "https://www.district.example"
PUBLIC = {"public": True, "public_url": "https://huodong.example"}


@Request.application
def echo(request):
    return Response(f"{request.remote_addr} {request.url}")


@pytest.mark.parametrize(
    ("values", "sender", "seen"),
    [
        ({}, "10.1.2.3", "10.1.2.3 http://localhost/"),
        ({"trusted_proxies": 1}, "10.9.9.9", BELIEVED),
        ({"gateway": "10.1.2.3"}, "10.1.2.3", BELIEVED),
        ({"gateway": "10.1.2.3"}, "::ffff:10.1.2.3", BELIEVED),
        ({"gateway": "10.0.0.1 10.1.2.0/28"}, "10.1.2.3", BELIEVED),
        ({"gateway": "10.1.2.3", "trusted_proxies": 1}, "10.9.9.9", "10.9.9.9 http://localhost/"),
        ({"gateway": "10.1.2.3", "trusted_proxies": 1}, "127.0.0.1", "127.0.0.1 http://localhost/"),
        ({**PUBLIC, "trusted_proxies": 1}, "127.0.0.1", BELIEVED),
        ({**PUBLIC, "trusted_proxies": 1}, "10.9.9.9", "10.9.9.9 https://localhost/"),
    ],
)
def test_forwarded_headers_are_trusted_only_from_configured_proxies(tmp_path, values, sender, seen):
    client = Client(behind_proxies(echo, Settings(tmp_path, "key", **values)))
    assert client.get("/", headers=FORWARDED, environ_base={"REMOTE_ADDR": sender}).text == seen


def test_public_url_and_gateway_settings_are_normalised_or_refused(tmp_path):
    (tmp_path / "secret_key").write_text("k" * 48)
    instance = {"XIQIAO_INSTANCE": str(tmp_path)}
    settings = load_settings({**instance, "XIQIAO_PUBLIC_URL": " www.district.example/xqdj/ "})
    assert (settings.public_url, settings.public_prefix) == (f"{HOST}/xqdj/", "/xqdj")
    for name, value in (("public_url", "https：//huodong.example"), ("gateway", "10.1.2.3:443")):
        with pytest.raises(BadSettings, match=f"{name} 要写"):
            load_settings({**instance, f"XIQIAO_{name.upper()}": value})


def test_personal_card_page_works_under_a_url_prefix(engine):
    with engines.running(replace(engines.fresh(engine), public=True, public_url=f"{HOST}/xqdj")) as app:
        with app.app_context():
            card = f"/xqdj/c/{issue_card(member('罗耀祥'), by=account('lin'), at=now()).code}"
            reply = f"{card}/events/{published(wants_reply=True).id}/reply"
            db.session.commit()
        phone = app.test_client()
        page = InspectedResponse(phone.get(card, base_url=HOST))
        assert all(path.startswith("/xqdj/") for path in re.findall(r'="(/[^"]*)"', page.html))
        assert "Strict-Transport-Security" not in page.response.headers, "the host is the district's"
        assert phone.post(reply, base_url=HOST, data=page.form(reply)["fields"]).location.startswith(card)
        look = phone.post("/xqdj/appearance", base_url=HOST, data=page.form("/xqdj/appearance")["fields"])
        assert (look.location, look.headers["Set-Cookie"][:14]) == (card, "xiqiao_look=1a")
        for cookie in (page.response.headers["Set-Cookie"], look.headers["Set-Cookie"]):
            assert {"Secure", "Path=/xqdj"} <= set(cookie.split("; "))
        cut_off = phone.get(card.removeprefix("/xqdj")).text
        assert "✓ 已回复参加" in cut_off
        assert 'href="/xqdj/assets/' in cut_off
        with app.test_request_context(base_url=f"{HOST}/xqdj"):
            assert outward_url("privacy.notice") == f"{HOST}/xqdj/privacy"
