"""Bad input to records: a post to one that is settled, and texts that are no texts. Nothing is changed, and it is said."""

from functools import partial

import pytest
from flask import current_app

from tests.actions import confirm, void
from tests.meetings.conftest import loaded
from tests.meetings.posts import (
    OF_AWAITING,
    OF_CONTENT,
    OF_ENTRIES,
    OF_EVENTS,
    OF_SETTLED,
    POSTS,
    STORES_NOTHING,
    full_record,
    said,
    sound_post,
)
from tests.meetings.ready import member_named
from tests.turns import by_turns
from xiqiao.core.clock import now
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.snapshot import is_unchanged
from xiqiao.meetings.transitions import archive


@pytest.fixture
def outside(app):
    """`outside(act)`: as `in_db`, where addresses are asked for as well."""

    def do(act):
        with app.test_request_context():
            return act()

    return do


def picture(key):
    """What the record says, as it is stored."""
    return said(loaded(key))


def settled_as(state):
    meeting = loaded(full_record())
    confirm(meeting)
    if state is MeetingState.ARCHIVED:
        archive(meeting, by=None, at=now())
    if state is MeetingState.VOID:
        void(meeting, "重复")
    return meeting.id


def test_every_address_of_a_record_that_takes_a_post_is_tried_here(context):
    under = {
        rule.endpoint
        for rule in current_app.url_map.iter_rules()
        if rule.rule.startswith("/meetings/<int:meeting_id>") and "POST" in (rule.methods or ())
    }
    assert under == POSTS.keys() | STORES_NOTHING | OF_SETTLED | OF_AWAITING | OF_CONTENT | OF_EVENTS | OF_ENTRIES


@pytest.mark.parametrize("endpoint", POSTS)
def test_each_of_these_posts_changes_a_record_that_is_open(visitor, in_db, outside, endpoint):
    wen, key = visitor("wen"), in_db(full_record)
    before = in_db(partial(picture, key))
    path, fields = outside(partial(sound_post, endpoint, key))
    answer = wen.post(path, **fields)
    assert answer.status == 303, answer.html[:3000]
    *content, entries = in_db(partial(picture, key))
    assert (*content, entries) != before
    assert (entries > before[-1]) is not endpoint.endswith(".move"), "the log has all but a new order"


@pytest.mark.parametrize("htmx", by_turns([False, True]))
@pytest.mark.parametrize("state", [MeetingState.FINAL, MeetingState.ARCHIVED, MeetingState.VOID])
def test_the_same_posts_to_a_settled_record_are_answered_with_a_sentence_and_change_nothing(
    visitor, in_db, outside, state, htmx
):
    wen, key = visitor("wen"), in_db(lambda: settled_as(state))
    before = in_db(partial(picture, key))
    posts = outside(lambda: {endpoint: sound_post(endpoint, key) for endpoint in POSTS})
    posts |= {
        path: (f"/meetings/{key}/{path}", {}) for path in ("files/putting-back", "photographs/words", "proposals/x")
    }
    posts["refusal"] = f"/meetings/{key}/proposals/x", {"act": "refuse"}
    answers = {endpoint: wen.post(path, htmx=htmx, **fields) for endpoint, (path, fields) in posts.items()}
    answers |= {path: wen.open(f"/meetings/{key}/{path}", 409) for path in ("minutes", "attendance", "files")}
    taken = [
        (endpoint, answer.status)
        for endpoint, answer in answers.items()
        if answer.status not in (409, 422) or f"记录{state.label}" not in answer
    ]
    assert taken == []
    assert in_db(partial(picture, key)) == before
    assert in_db(lambda: is_unchanged(loaded(key).versions[-1]))


def test_who_is_not_on_the_roll_is_marked_by_nobody(visitor, in_db, outside):
    wen, key = visitor("wen"), in_db(full_record)
    before = in_db(partial(picture, key))
    unlisted = in_db(lambda: member_named(f"黄示例{key}").id)
    path, fields = outside(lambda: sound_post("attendance.sheet", key))
    for number in (unlisted, 999_999_999_999):
        answer = wen.post(path, **fields, **{f"m{number}-presence": "present"})
        assert (answer.status, "不在这次会议的名册上" in answer) == (422, True)
    assert "不在这次会议的名册上" in wen.post(f"/meetings/{key}/absences", shown="", ticked=unlisted)
    wen.post(path, status=422, **fields | {"version": fields["version"] + 1})
    assert in_db(partial(picture, key)) == before
