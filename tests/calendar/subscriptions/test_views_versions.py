"""A 订阅 is another version when its calendar changed, and only then."""

from tests.actions import plan_event
from tests.calendar.answers import answer
from tests.calendar.conftest import drawn_up, loaded, published
from tests.calendar.subscriptions.conftest import read
from tests.cast import account
from xiqiao.calendar.event_actions import discard_draft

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
