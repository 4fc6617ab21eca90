"""The setting `without`, on the demonstration with its records of each kind."""

import re
from collections import Counter
from dataclasses import replace
from html import unescape
from urllib.parse import urlsplit

import pytest
from sqlalchemy import select

from tests.calendar.helpers import published
from tests.support import engines
from tests.support.crawl import crawl
from tests.support.visitor import Visitor
from xiqiao.calendar.models import Event
from xiqiao.config import OPTIONAL
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.demo.installing import install
from xiqiao.meetings.models import Task
from xiqiao.members.models import Visit
from xiqiao.resources.models import Route, Stop

#: The office, a village's secretary, a branch's clerk, a member, and a leader of the town.
PEOPLE = ("lin", "wen", "feng", "hebo", "gu")
#: URLs of the optional features, written out so that the test does not rely on the switch itself.
OFF = re.compile(
    r"/(matters|projects|outreach|lessons|routes|brands|pledges|[msr]/|calendar/(lectures|artworks)|imports/(projects|routes|lessons))"
)
SEARCHES = [f"/search?words={word}" for word in ("路灯", "线路", "驻点", "党史", "作品", "办事", "没有这个词")]


def switch_off(app, *features):
    app.config["SETTINGS"] = replace(app.config["SETTINGS"], without=" ".join(features))


def pages_of_records():
    """Return the pages of records that refer to an optional feature, which a crawl may not happen upon."""
    uses = (Event.route_id, Event.artworks_until, Event.asked_at)
    event_ids = [db.session.scalar(select(Event.id).where(use.is_not(None))) for use in uses]
    return [
        *(f"/calendar/events/{event_id}" for event_id in event_ids if event_id),
        *(f"/tasks/{task_id}" for task_id in db.session.scalars(select(Task.id).where(Task.target_id.is_not(None)))),
        *(f"/visits/{visit_id}" for visit_id in db.session.scalars(select(Visit.id).where(Visit.member_id > 0))),
        f"/places/{db.session.scalar(select(Stop.place_id).where(Stop.place_id > 0))}",
    ]


@pytest.mark.long
def test_disabled_features_leave_no_links_or_fields_on_any_page():
    with engines.served(engines.migrated()) as app:
        with app.app_context():
            install(now(), size=0)
            starts = [*pages_of_records(), *SEARCHES]
        switch_off(app, *OPTIONAL)
        opened, errors = Counter(), set()
        for login in PEOPLE:
            visitor = Visitor(app)
            visitor.sign_in_as(login)
            own_starts = ["/", "/more", "/calendar", *(starts if login in PEOPLE[:2] else ())]
            for url, referrer, response in crawl(visitor, *own_starts, opened=opened, by_words=False):
                if response.status_code >= 400 and (referrer or login == PEOPLE[0]):
                    errors.add((referrer, url, response.status_code))
                html = response.text if response.mimetype == "text/html" else ""
                links = map(unescape, re.findall(r' (?:href|action|hx-get|src)="(/[^"]*)"', html))
                errors |= {(url, link) for link in links if OFF.match(urlsplit(link).path)}
                errors |= {(url, name) for name in re.findall(r'<label[^>]* for="(route_id|artworks_until)"', html)}
        assert (errors, opened.total() > 150) == (set(), True)


@pytest.mark.parametrize("path", ["/matters", "/imports/projects/new", "/imports/routes/template", "/lessons"])
def test_page_of_a_disabled_feature_returns_404(app, lin, path):
    switch_off(app, "matters", "routes", "lessons")
    lin.open(path, status=404)
    switch_off(app, "outreach")
    lin.open(path)


def test_rules_page_and_search_omit_disabled_features(app, lin):
    def named():
        return "红色线路的主题" in lin.open("/rules"), "办事的内容" in lin.open("/find?words=路灯")

    assert named() == (True, True)
    switch_off(app, "routes", "matters")
    assert named() == (False, False)


def test_editing_an_event_does_not_clear_the_fields_of_disabled_features(app, lin, in_db):
    with in_db:
        event, plain_event = published("西樵镇"), published("东一")
        event.route = db.session.scalars(select(Route)).first()
        event.artworks_until = event.day
        stored = [(event.id, event.route.id, event.day), (plain_event.id, None, None)]
    switch_off(app, "routes", "artworks")
    for event_id, route_id, artworks_until in stored:
        lin.fill_in(f"/calendar/events/{event_id}/edit", title="改过的名称")
        with in_db:
            event = db.session.get_one(Event, event_id)
            assert (event.title, event.route_id, event.artworks_until) == ("改过的名称", route_id, artworks_until)
