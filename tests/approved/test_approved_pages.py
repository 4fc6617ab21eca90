"""Compare the text of pages with approved files: pages of the demonstration, and previews of lists of offices.

A change of words, figures or links shows as a difference to the files in `approved/`. If it is wanted, write them anew
with `APPROVE=1 .venv/bin/pytest tests/approved/test_approved_pages.py`, and read the difference before you commit it.
"""

import os
import re
import secrets
import tomllib
from collections import deque
from datetime import UTC, datetime
from html import unescape
from pathlib import Path
from random import Random

import pytest
from werkzeug.exceptions import HTTPException
from werkzeug.routing import RequestRedirect

from tests.imports.staged import post_file, read
from tests.support import engines
from tests.support.days import stop_clock
from tests.support.visitor import Visitor
from xiqiao.core import clock
from xiqiao.core.db import db
from xiqiao.demo.installing import install
from xiqiao.organisation import data_sources

APPROVED = Path(__file__).parent
LISTS = APPROVED.with_name("imports")
#: People who follow the links of their dashboard. Pages further on are read once, by the first who finds them.
READERS = ("lin", "feng", "wen", "gu", "hebo", "axi")
#: Pages that differ each time: ills of the machine, a secret key.
EXCLUDED = ("system.show", "me.second_factor")
#: Most lines of a page; below them stands more of the same.
MOST = 60


@pytest.fixture
def demonstration():
    with pytest.MonkeyPatch.context() as patch:
        stop_clock(patch, datetime(2026, 6, 17, 2, 0, tzinfo=UTC))
        patch.setattr(secrets, "SystemRandom", lambda: Random(0))  # letters of judges
        patch.setattr(data_sources, "_sources", {})  # without those of other tests
        with engines.running(engines.migrated()) as app:  # a new application registers the sources again
            with app.app_context():
                install(clock.now(), size=0)
                db.engine.dispose()
            yield app


def compare(name, pages):
    """Compare these pages with those that were approved under this name, or approve them."""
    text, file = "\n\n".join(pages) + "\n", APPROVED / f"{name}.txt"
    if os.environ.get("APPROVE"):
        file.write_text(text, "utf-8")
    assert text.splitlines() == file.read_text("utf-8").splitlines(), "wanted? see the head of this file"


UNSEEN = re.compile(r"<(script|svg|template)\b.*?</\1>|<!--.*?-->", re.DOTALL)
#: Elements with something that people follow or see beside the text.
SPOKEN = re.compile(r"<(a|form|input|option)\b([^>]*)>")
BLOCK = re.compile(r"</?(?:p|div|li|tr|h\d|dt|dd|section|summary|option|form|label|button|fieldset|caption)\b[^>]*>")
#: Random parts of URLs, and checksums.
RANDOM = re.compile(r"(?<![\w-])(?=[\w-]*\d)(?=[\w-]*[a-z])(?:[\w-]{12,}|[0-9a-f]{8}(?![\w-]))|(?<=\?v=)\w+", re.ASCII)


def text_of(html):
    """Return the lines of a page, with its URLs and filled fields."""

    def spoken(match):
        tag, attributes = match[1], dict(re.findall(r'([\w-]+)="([^"]*)"', match[2]))
        if tag in ("a", "form"):
            return f" ({attributes.get('href') or attributes.get('action')}) "
        is_typed = tag == "input" and attributes.get("type") not in ("hidden", "checkbox", "radio")
        is_shown = is_typed or re.search(r" (checked|selected)\b", match[2])
        return f"{match[0]} [{attributes['value']}] " if is_shown and attributes.get("value") else match[0]

    main = UNSEEN.sub("", html.partition('id="main" tabindex="-1">')[2].partition("</main>")[0])
    main = main.replace("\n", " ")  # as a browser does: the lines of a template are not those of the page
    lines = BLOCK.sub("\n", SPOKEN.sub(spoken, main)).splitlines()
    words = (" ".join(unescape(re.sub(r"<[^>]+>", " ", line)).split()) for line in lines)
    return RANDOM.sub("…", "\n".join([line for line in words if line][:MOST]))


def pages_behind(visitor, read_by_any):
    """Return the pages to which the links of a dashboard lead, and those behind them that nobody read before."""
    routes, waiting, pages = visitor.app.url_map.bind("localhost"), deque(["/"]), []
    while waiting:
        path = waiting.popleft()
        response = visitor.client.get(path)
        if response.mimetype != "text/html" or response.status_code != 200:
            continue
        html = response.get_data(as_text=True)
        pages.append(f"## {RANDOM.sub('…', path)}\n{text_of(html)}")
        known = {"home.dashboard", *EXCLUDED} if path == "/" else read_by_any
        for link in map(unescape, re.findall(r'<a [^>]*href="(/[^"#]*)', html)):
            try:
                endpoint, _ = routes.match(link.partition("?")[0], "GET")
            except HTTPException, RequestRedirect:
                continue
            if endpoint not in known:
                known.add(endpoint)
                waiting.append(link)
        read_by_any |= known
    return pages


def previews(visitor):
    """Return the previews of every third list."""
    pages = []
    for case in tomllib.loads((LISTS / "lists_of_offices.toml").read_text("utf-8"))["list"][::3]:
        name = case.get("file", "名单.csv")
        content = case["text"].encode("gb18030") if "text" in case else (LISTS / "lists" / name).read_bytes()
        sent = post_file(visitor, case["kind"], content, name)
        if path := sent.headers.get("Location"):
            read(visitor.app, path)
            pages.append(f"## {case['kind']} {name}\n{text_of(visitor.open(path).html)}")
    return pages


def test_page_texts_match_the_approved_snapshots(demonstration):
    read_by_any, texts = set(), {}
    for login in READERS:
        visitor = Visitor(demonstration)
        visitor.sign_in_as(login)
        texts[login] = pages_behind(visitor, read_by_any)
    visitor.sign_in_as("lin")
    texts["imports"] = previews(visitor)
    for name, pages in texts.items():
        compare(name, pages)
