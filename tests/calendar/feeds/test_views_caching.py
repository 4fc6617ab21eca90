"""The response to a calendar program: its headers, and a new version only when its calendar has changed."""

import pytest

from tests.calendar.answers import answer
from tests.calendar.feeds.helpers import read, subscribed
from tests.calendar.helpers import drawn_up, loaded, published
from tests.calendar.loopback import SyncClient, served
from tests.support.actions import cancel_event, plan_event
from tests.support.cast import one
from tests.support.days import soon
from xiqiao.calendar.events.actions import withdraw_event
from xiqiao.calendar.feeds import views as feed_views
from xiqiao.calendar.feeds.actions import DAYS_BACK, events_in
from xiqiao.calendar.feeds.models import Feed, FeedKind
from xiqiao.core.clock import now, today
from xiqiao.core.db import db


def test_feed_response_has_no_cookie_redirect_or_last_modified(feed_path):
    got = read(feed_path)
    assert (got.status_code, got.content_type) == (200, "text/calendar; charset=utf-8")
    assert got.data.startswith(b"BEGIN:VCALENDAR\r\n")
    assert got.headers["Cache-Control"] == "private, max-age=3600"
    assert got.headers["Content-Disposition"].startswith("inline; filename=feed-")
    for absent in ("Set-Cookie", "Location", "Last-Modified"):
        assert absent not in got.headers


def test_matching_etag_gives_304_without_rendering(feed_path, monkeypatch):
    tag = read(feed_path).headers["ETag"]
    monkeypatch.setattr(feed_views, "render_feed", None)
    for form in ("{}", "W/{}"):
        again = read(feed_path, headers={"If-None-Match": form.format(tag)})
        assert (again.status_code, again.get_data()) == (304, b""), form
        assert again.headers["ETag"] == tag, form
        assert again.headers["Cache-Control"] == "private, max-age=3600", form
        assert not {"Set-Cookie", "Last-Modified", "Content-Type"} & set(again.headers.keys()), form


def test_feed_is_unaffected_by_replies_drafts_and_events_of_other_units(feed_path, kept):
    before = read(feed_path)
    answer(loaded(kept), "罗耀祥")
    plan_event(drawn_up())
    published("东二")
    after = read(feed_path)
    assert (after.data, after.headers["ETag"]) == (before.data, before.headers["ETag"])


def test_etag_changes_when_an_event_ages_out_of_the_feed(context, monkeypatch):
    path = f"/feeds/{subscribed(FeedKind.BRANCH, unit='东一').code}.ics"
    published(day=soon(-DAYS_BACK))
    before = read(path).headers["ETag"]
    monkeypatch.setattr("xiqiao.calendar.feeds.views.today", lambda: soon(1))
    assert read(path, headers={"If-None-Match": before}).status_code == 200


@pytest.fixture
def url(app, feed_path):
    with served(app) as server:
        yield f"{server}{feed_path}"


def test_sync_client_transfers_only_changed_and_deleted_events(url, tmp_path, kept):
    gone, program = published(title="排错了"), SyncClient(url, tmp_path)
    count = len(events_in(one(Feed), today()))
    db.session.commit()
    assert len(program.sync()) == count
    assert program.sync() == []
    cancel_event(loaded(kept), "台风")
    withdraw_event(loaded(gone.id), by=None, at=now())
    db.session.commit()
    did = sorted(line.split()[0] for line in program.sync())
    assert did == ["Copying", "Deleting", "Deleting"], "it replaces, telling by content"
    (text,) = (text for text in program.texts() if "学习会" in text)
    assert "SUMMARY:【已取消】学习会" in text
