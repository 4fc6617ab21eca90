"""线上参加 that the staff enter, in a 接龙 and on the list."""

import pytest

from tests.calendar.answers import answer
from tests.calendar.helpers import card_path, edit, loaded, published
from tests.support.cast import member
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.feeds.events import as_card_event
from xiqiao.calendar.models import Audience
from xiqiao.calendar.replies.whereabouts import latest_replies

pytestmark = pytest.mark.usefixtures("context")
AWAY = "黄国权"


def labels(event):
    return {row.member.name: row.label for row in latest_replies([loaded(event.id)])[0].values()}


@pytest.mark.parametrize(("online", "entered"), [("腾讯会议 123", {"何炳坤": "线上参加"}), ("", {})])
def test_rest_of_a_chain_leaves_out_away_members_and_lines_about_online(visitor, online, entered):
    event, feng = published(wants_reply=True, online=online), visitor("feng")
    path = f"/calendar/events/{event.id}"
    text = f"{event_text(event)} 温家兴\n2. 何炳坤 线上参加\n3. {AWAY} 在广州打工\n4. 李丽华 我线上听\n5. 潘秀珍 带水"
    text += "\n6. 罗耀祥 线上参加？"
    check = feng.fill_in(f"{path}/replies", f"{path}/chain", text=text, status=200)
    assert ("在广州打工（外出）" in check.words, 'value="online"' in check) == (True, bool(online))
    feng.submit(feng.submit(check, f"{path}/chain", act="rest", status=200), f"{path}/chain", status=303)
    assert labels(event) == {"温家兴": "参加", "潘秀珍": "参加", **entered}


def test_staff_enter_online_for_any_member_and_a_later_attending_corrects_it(visitor):
    event, feng = published(wants_reply=True, online="腾讯会议 123"), visitor("feng")
    path = f"/calendar/events/{event.id}"
    assert 'value="online"' in feng.open(f"{path}/replies")
    feng.fill_in(f"{path}/replies", chosen=member("何炳坤").id, act="online")
    assert labels(event) == {"何炳坤": "线上参加"}
    assert "✓ 线上参加" in visitor().open(card_path("何炳坤"))
    feng.fill_in(f"{path}/replies", chosen=member("何炳坤").id, act="attend")
    assert labels(event) == {"何炳坤": "参加"}


def test_event_without_an_online_way_takes_no_online_reply(visitor):
    event, feng = published(wants_reply=True), visitor("feng")
    path = f"/calendar/events/{event.id}/replies"
    assert 'value="online"' not in feng.open(path)
    assert "不能回复线上参加" in feng.fill_in(path, chosen=member("何炳坤").id, act="online", status=422)


def test_feed_of_a_card_says_how_to_join_online():
    assert "线上：腾讯会议 123456789" in as_card_event(published(online="腾讯会议 123456789")).description


def replied_online(**more):
    event = published(wants_reply=True, online="腾讯会议 123")
    answer(event, "何炳坤", is_online=True, is_on_behalf=True, **more)
    return event


def test_card_says_that_the_clerks_card_entered_online(visitor):
    event = replied_online(clerk_id=member("冯月好").id)
    assert "代您回复了线上参加" in visitor().open(f"{card_path()}/events/{event.id}")


def test_removed_online_way_asks_again_and_claims_no_move(visitor):
    event = replied_online()
    edit(event, online="")
    words = visitor("feng").open(f"/calendar/events/{event.id}/replies").words
    assert ("原来回复线上参加，要再回复" in words, "改期" in words, labels(event)) == (True, False, {})


def test_online_reply_stays_without_a_seat_when_the_event_turns_to_sign_up(visitor):
    event = replied_online()
    edit(event, audience=Audience.OPEN)
    assert "线上参加：何炳坤" in visitor("feng").open(f"/calendar/events/{event.id}/replies").words
    assert "线上参加不用报名" in visitor().open(f"{card_path()}/events/{event.id}")
