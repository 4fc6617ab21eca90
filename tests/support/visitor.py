"""Test client that acts like a person with a browser: it opens pages, and fills in and submits their forms.

It also inspects every page that it receives. The test fails if a page does not have exactly one h1, or if it has a
wrong title, duplicate ids, an unlabelled control, inline code or untranslated English.
"""

import re
import secrets
from collections.abc import Mapping
from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Any

from flask import session
from flask.sessions import SecureCookieSessionInterface
from flask_wtf.csrf import generate_csrf
from lxml.etree import HTMLParser
from sqlalchemy import bindparam, insert, select
from werkzeug.test import TestResponse

from tests.support.cast import only
from xiqiao.accounts.models import Account, Session, digest
from xiqiao.accounts.sign_in.sessions import SECRET
from xiqiao.core.app import Intranet
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.http.assets import SOURCES

STATIC = Path(__file__).parents[2] / "static"
HTMX = {"HX-Request": "true"}
VOID = {"area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "track", "wbr"}


class Document:
    """Elements, texts and forms of a page."""

    def __init__(self, html: str) -> None:
        self.elements: list[tuple[str, dict[str, str]]] = []
        self.forms: list[dict[str, Any]] = []
        self.texts: dict[str, list[str]] = {}
        self.open: list[str] = []
        self._textarea: dict[str, Any] | None = None
        if html.strip():
            parser = HTMLParser(target=self, encoding="utf-8")
            parser.feed(html.replace("\r", "&#13;").encode())  # the parser would drop carriage returns
            parser.close()

    def start(self, tag: str, given: Mapping[str, str]) -> None:
        attributes = dict(given)
        self.elements.append((tag, attributes))
        if tag not in VOID:
            self.open.append(tag)
        if tag == "form":
            self.forms.append(
                {
                    "action": attributes.get("action"),
                    "method": attributes.get("method", "get"),
                    "fields": {},
                    "choices": {},
                }
            )
        if not self.forms or "form" not in self.open:
            return
        form, name = self.forms[-1], attributes.get("name", "")
        if tag == "input" and name:
            self._input(form, name, attributes)
        elif tag == "textarea" and name:
            self._textarea = form["fields"]
            form["fields"][name] = ""
            self._name = name
        elif tag == "select" and name:
            self._name = name
            form["fields"][name], form["choices"][name] = None, []
        elif tag == "option" and self._name in form["fields"]:
            form["choices"][self._name].append((attributes.get("value", ""), "selected" in attributes))
            if "selected" in attributes or form["fields"][self._name] is None:
                form["fields"][self._name] = attributes.get("value", "")

    _name = ""

    def _input(self, form: dict[str, Any], name: str, attributes: dict[str, str]) -> None:
        kind = attributes.get("type", "text")
        if kind in ("checkbox", "radio"):
            if "checked" in attributes:
                form["fields"][name] = attributes.get("value", "on")
        elif kind not in ("file", "submit"):
            form["fields"][name] = attributes.get("value", "")

    def end(self, tag: str) -> None:
        if tag in self.open:
            while self.open.pop() != tag:
                pass
        if tag == "textarea":
            self._textarea = None

    def data(self, data: str) -> None:
        if self._textarea is not None:
            # HTML drops the first line break of a textarea
            first = not self._textarea[self._name]
            self._textarea[self._name] += data.removeprefix("\r").removeprefix("\n") if first else data
        if self.open:
            self.texts.setdefault(self.open[-1], []).append(data)

    def close(self) -> None:
        """Do nothing. lxml requires this method of a parser target."""

    def text(self, tag: str) -> str:
        return "".join(self.texts.get(tag, [])).strip()

    def all(self, tag: str) -> list[dict[str, str]]:
        return [attributes for name, attributes in self.elements if name == tag]


class Response:
    """An inspected response."""

    def __init__(self, response: TestResponse) -> None:
        self.response = response
        self.status = response.status_code
        self.html = response.get_data(as_text=True) if response.mimetype == "text/html" else ""
        self.location = response.headers.get("Location", "") or response.headers.get("HX-Redirect", "")
        self.document = Document(self.html)
        if self.html.lstrip().startswith("<!doctype") and not 300 <= self.status < 400:
            inspect(self)

    @property
    def words(self) -> str:
        """Return the text of the page's `<main>`, with single spaces in place of tags and white space."""
        main = self.html.partition('id="main" tabindex="-1">')[2].partition("</main>")[0]
        return " ".join(re.sub(r"<[^>]+>", " ", main).split())

    def __contains__(self, text: str) -> bool:
        return text in self.html

    def __repr__(self) -> str:
        return f"<{self.status} {self.location or (self.words or self.html)[:1500]}>"

    def form(self, action: str) -> dict[str, Any]:
        """Return the form with this action. If a GET form has the same action, the POST form is preferred."""
        for form in sorted(self.document.forms, key=lambda form: form["method"] != "post"):
            if form["action"] == action:
                return form
        raise AssertionError(f"no form posts to {action}: {[form['action'] for form in self.document.forms]}")

    def fields_of_button(self, action: str, **values: str) -> dict[str, Any]:
        """Return the fields of the form with this action and these values, where several buttons share an action."""
        forms = [form["fields"] for form in self.document.forms if form["action"] == action]
        return next(fields for fields in forms if values.items() <= fields.items())

    def first_choice(self, name: str) -> str:
        """Return the first option of this `<select>` that has a value."""
        inside = re.search(rf'<select[^>]* name="{name}".*?</select>', self.html, re.DOTALL)
        assert inside, f"no select called {name}"
        return next(filter(None, re.findall(r'<option[^>]* value="([^"]*)"', inside[0])))


def links_on(page: Response, prefix: str = "") -> list[str]:
    """Return the URLs of the page's links that begin with `prefix`."""
    return [link["href"] for link in page.document.all("a") if "href" in link and link["href"].startswith(prefix)]


WHO = select(Account.id, Account.public_id).where(Account.login == bindparam("login"))
#: Statement that inserts an ordinary sign-in session.
SIGNED_IN = insert(Session.__table__).values(
    idle_seconds=1800, is_remembered=False, device="Windows 电脑，Chrome 内核浏览器"
)


class Visitor:
    def __init__(
        self, app: Intranet, address: str = "127.0.0.1", agent: str = "Mozilla/5.0 (Windows NT 10.0) Chrome/109"
    ) -> None:
        self.app = app
        self.client = app.test_client()
        self.client.environ_base = {"REMOTE_ADDR": address, "HTTP_USER_AGENT": agent}
        self.public_id = ""

    def sign_in_as(self, login: str) -> None:
        """Write a session into the database, without the form and the cost of hashing the password."""
        secret, at = secrets.token_urlsafe(32), now()
        with self.app.app_context():
            key, self.public_id = only(db.session.execute(WHO, {"login": login}), f"account {login}")
            said = {"account_id": key, "began_at": at, "seen_at": at, "expires_at": at + timedelta(hours=12)}
            db.session.execute(
                SIGNED_IN, {**said, "digest": digest(secret), "address": self.client.environ_base["REMOTE_ADDR"]}
            )
            db.session.commit()
            signer = SecureCookieSessionInterface().get_signing_serializer(self.app)
            self.client.set_cookie(self.app.config["SESSION_COOKIE_NAME"], signer.dumps({SECRET: secret}))

    def open(self, path: str, status: int = 200, htmx: bool = False) -> Response:
        response = Response(self.client.get(path, headers=self.headers(htmx)))
        assert response.status == status, f"{path}: {response}"
        return response

    def headers(self, htmx: bool) -> dict[str, str]:
        return {**HTMX, "X-Drawn-For": self.public_id} if htmx else {}

    def submit(
        self, page: Response, action: str, htmx: bool = False, status: int | None = None, **values: Any
    ) -> Response:
        """Fill in the page's form with this action, and submit it. A value of None removes a field.

        Each call has a new idempotency key. To send the same form twice, pass the `form_key` of the earlier page.
        """
        fields = {**page.form(action)["fields"], "form_key": secrets.token_hex(8), **values}
        fields = {name: value for name, value in fields.items() if value is not None}
        response = Response(self.client.post(action, data=fields, headers=self.headers(htmx)))
        if status is not None:
            assert response.status == status, f"{action}: {response}"
        return response

    def fill_in(
        self, path: str, action: str = "", /, htmx: bool = False, status: int | None = 303, **values: Any
    ) -> Response:
        """Open a page, fill in its form and send it.

        Pass `action` if the form does not post to the page's own path. `status` is the expected one; None accepts any.
        """
        return self.submit(self.open(path), action or path, htmx, status, **values)

    def post(self, path: str, htmx: bool = False, status: int | None = None, **values: Any) -> Response:
        """Post these values with a valid CSRF token without opening a page, as a script or an attacker would."""
        fields = {"csrf_token": self.token(), "drawn_for": self.public_id, **values}
        response = Response(self.client.post(path, data=fields, headers=self.headers(htmx)))
        if status is not None:
            assert response.status == status, f"{path}: {response}"
        return response

    def token(self) -> str:
        """Return the CSRF token of this browser without opening a page."""
        with self.client.session_transaction() as cookie, self.app.test_request_context():
            session.update(cookie)
            token = generate_csrf()
            cookie.update(session)
        return str(token)


INLINE = re.compile(r"<style|<script(?![^>]*\ssrc=)|=\"javascript:", re.IGNORECASE)
INLINE_ATTRIBUTE = re.compile(r"on[a-z]+|style|hx-on.*")
ENGLISH = re.compile(r">[^<]*\b(?:Error|Not a valid|This field|required|Invalid|undefined|None|True|False)\b[^<]*<")


@cache
def behaviours(name: str) -> set[str]:
    """Return the names of the behaviours that this script defines."""
    texts = (path.read_text("utf-8") for pattern in SOURCES.get(name, ()) for path in STATIC.glob(pattern))
    return set(re.findall(r"xiqiao\.behaviour\('([\w-]+)'", " ".join(texts)))


def inspect(response: Response) -> None:
    """Check the conventions of every whole page."""
    document, html = response.document, response.html
    headings = [attributes for tag, attributes in document.elements if tag == "h1"]
    assert len(headings) == 1, f"{len(headings)} h1 on the page"
    title, heading = document.text("title"), " ".join(document.text("h1").split())
    expected = heading if response.status not in (409, 422) else f"错误：{heading}"
    assert title.startswith((heading, f"错误：{heading}")), f"title {title!r} does not begin with {expected!r}"
    assert 'lang="zh-CN"' in html
    ids = [attributes["id"] for _, attributes in document.elements if "id" in attributes]
    assert len(ids) == len(set(ids)), f"duplicate ids: {[name for name in ids if ids.count(name) > 1]}"
    labels = {attributes["for"] for attributes in document.all("label") if "for" in attributes}
    for tag in ("input", "select", "textarea"):
        for attributes in document.all(tag):
            if attributes.get("type") not in ("hidden", "submit"):
                assert attributes.get("id") in labels or "aria-label" in attributes, f"no label: {attributes}"
    assert all(form["action"] for form in document.forms), "a form without action"
    assert not INLINE.search(html), f"inline code: {INLINE.search(html)}"
    attributes = {name for _, found in document.elements for name in found}
    assert not [name for name in attributes if INLINE_ATTRIBUTE.fullmatch(name)], "an inline attribute"
    scripts = [attributes.get("src", "").rpartition("/")[2] for attributes in document.all("script")]
    named = {name for _, found in document.elements for name in found.get("data-behaviour", "").split()}
    missing = named.difference(*map(behaviours, scripts)) if scripts else set()
    assert not missing, f"behaviours without their script (core/http/assets.py): {missing}"
    english = ENGLISH.search(re.sub(r"<(textarea|pre|code)[^>]*>.*?</\1>", "", html, flags=re.DOTALL))
    assert not english, f"English left over: {english and english.group(0)}"
    for form in document.forms:
        if form["method"].lower() == "post":
            assert "csrf_token" in form["fields"], f"no token in the form to {form['action']}"
            offers = form["choices"] if response.status == 200 else {}  # a refused form explains a missing choice
            unseen = [name for name, offered in offers.items() if is_sent_unseen(offered)]
            assert not unseen, f"the first of several is sent though nobody chose it (ChosenField): {unseen}"


def is_sent_unseen(offered: list[tuple[str, bool]]) -> bool:
    """Return whether a browser would send the first option of a `<select>`, although nobody chose it.

    `offered` has each option's value, and whether it is selected.
    """
    return len(offered) > 1 and offered[0][0] not in ("", "0") and not any(is_chosen for _, is_chosen in offered)
