"""A 订阅 is another version when its calendar changed, and only then."""

from datetime import timedelta

from tests.actions import plan_event
from tests.calendar.answers import answer
from tests.calendar.conftest import drawn_up, loaded, published
from tests.calendar.subscriptions.conftest import feed, read
from tests.cast import account
from xiqiao.calendar import feed_views as feed_views
from xiqiao.calendar.event_actions import discard_draft
from xiqiao.calendar.feeds import DAYS_BACK, FeedKind
from xiqiao.core.clock import today

IRRELEVANT = {
    "nothing": lambda event: None,
    "a reply": lambda event: answer(event, "罗耀祥"),
    "a draft": lambda event: plan_event(drawn_up("东一", title="草稿")),
    "a draft that is thrown away": lambda event: discard_draft(
        plan_event(drawn_up("东一", title="草稿")), by=account("feng")
    ),
    "an event of others": lambda event: published("东二", title="东二的会"),
}


def test_nothing_else_changes_a_byte(client, address, kept, in_db):
    before = read(client, address)
    for name, change in IRRELEVANT.items():
        in_db(lambda change=change: change(loaded(kept)) and None)
        after = read(client, address)
        assert (after.get_data(), after.headers["ETag"]) == (before.get_data(), before.headers["ETag"]), name


def tag(client, address):
    return read(client, address).headers["ETag"]


def test_a_day_further_on_an_event_that_grew_too_old_is_another_version(client, in_db, monkeypatch):
    path = f"/feeds/{in_db(lambda: feed(FeedKind.BRANCH, unit='东一').code)}.ics"
    in_db(lambda: published(day=today() - timedelta(days=DAYS_BACK)))
    before, tomorrow = tag(client, path), today() + timedelta(days=1)
    monkeypatch.setattr(feed_views, "today", lambda: tomorrow)
    assert read(client, path, If_None_Match=before).status_code == 200
