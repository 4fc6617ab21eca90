"""A 订阅 is another version when its calendar changed, and only then."""

from tests.actions import plan_event
from tests.calendar.answers import answer
from tests.calendar.conftest import drawn_up, loaded, published, soon
from tests.calendar.subscriptions.conftest import feed, read
from tests.cast import account
from xiqiao.calendar import feed_views as feed_views
from xiqiao.calendar.event_actions import discard_draft
from xiqiao.calendar.feeds import DAYS_BACK, FeedKind


def test_a_reply_a_draft_or_an_event_of_others_changes_no_byte(client, address, kept, in_db):
    before = read(client, address)
    with in_db:
        answer(loaded(kept), "罗耀祥")
        plan_event(drawn_up())
        discard_draft(plan_event(drawn_up()), by=account("feng"))
        published("东二")
    after = read(client, address)
    assert (after.data, after.headers["ETag"]) == (before.data, before.headers["ETag"])


def test_a_day_further_on_an_event_that_grew_too_old_is_another_version(client, in_db, monkeypatch):
    path = f"/feeds/{in_db(lambda: feed(FeedKind.BRANCH, unit='东一').code)}.ics"
    in_db(lambda: published(day=soon(-DAYS_BACK)))
    before = read(client, path).headers["ETag"]
    monkeypatch.setattr("xiqiao.calendar.feed_views.today", lambda: soon(1))
    assert read(client, path, If_None_Match=before).status_code == 200
