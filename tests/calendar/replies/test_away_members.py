"""Replies of 黄国权, who is registered as 外出流动."""

import pytest

from tests.calendar.answers import activity, answer, replies, states
from tests.calendar.answers import enter as sign_up
from tests.calendar.helpers import card_path, edit, hush, loaded, published
from tests.members.people import enter
from tests.rulebook.rules import set_rule
from tests.support.cast import member
from tests.support.days import ago, soon
from xiqiao.calendar.models import Audience
from xiqiao.calendar.replies.actions import summary_of
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.calendar.settings import REPLIES_SHOWN
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.facts import FactKind

pytestmark = pytest.mark.usefixtures("context")
AWAY = "黄国权"


def online_day(**more):
    return published(wants_reply=True, online="腾讯会议", **more)


def is_left_out_of_select_all(page, name):
    (box,) = (box for box in page.document.all("input") if box.get("value") == str(member(name).id))
    return "data-by-name" in box


def test_silence_counts_as_away_and_stores_nothing(visitor):
    event = online_day()
    people = expected_people(event)
    summary = summary_of(event, people)
    assert (summary.away_ids, len(summary.silent), replies(event)) == ({member(AWAY).id}, len(people) - 1, {})
    page = visitor("feng").open(f"/calendar/events/{event.id}/replies")
    assert ("<b>1</b> 外出" in page.html, page.html.count(AWAY)) == (True, 1), "no reminder names her"
    assert [is_left_out_of_select_all(page, name) for name in (AWAY, "何炳坤")] == [True, False]


def test_bell_asks_for_no_reply_while_she_is_away(visitor):
    hush()
    enter(member("何炳坤"), FactKind.AWAY, str(ago(1)), str(soon(2)))
    online_day(day=soon(2), title="还在外地")
    online_day(day=soon(3), starts="8:00", title="已经回来")
    page = visitor("hebo").open("/calendar/bell")
    assert page.html.count("前回复参加或请假") == 1


@pytest.mark.both_engines
def test_online_reply_reads_as_attending_for_members_and_as_online_for_staff(visitor):
    set_rule(REPLIES_SHOWN, True)
    event = online_day()
    neighbour, own_card = visitor(), card_path()
    neighbour.fill_in(own_card, f"{own_card}/remembrance")
    notice = neighbour.open(f"/p/{event.uid}")
    assert not any(word in notice for word in (AWAY, "外出", "线上参加"))
    phone, path = visitor(), f"{card_path(AWAY)}/events/{event.id}"
    fields = phone.open(path).fields_of_button(f"{path}/reply", is_online="y")
    assert "✓ 线上参加" in phone.post(f"{path}/reply", htmx=True, status=200, **fields)
    notice = neighbour.open(f"/p/{event.uid}")
    assert (f"参加 1</strong> {AWAY}" in notice.html, "线上参加" in notice) == (True, False)
    page = visitor("feng").open(f"/calendar/events/{event.id}/replies")
    assert (f"{AWAY} <small>线上参加" in page.html, is_left_out_of_select_all(page, AWAY)) == (True, True)
    answer(loaded(event.id), AWAY)
    assert not is_left_out_of_select_all(visitor("feng").open(f"/calendar/events/{event.id}/replies"), AWAY)


def test_online_reply_needs_an_absence_and_an_online_way():
    for event, name in ((online_day(), "何炳坤"), (published(wants_reply=True), AWAY)):
        with pytest.raises(RuleBroken, match="不能回复线上参加"):
            answer(event, name, is_online=True)


def test_online_reply_outlasts_a_pasted_chain_and_becomes_no_sign_up(visitor):
    event = online_day()
    answer(event, AWAY, is_online=True)
    feng, path = visitor("feng"), f"/calendar/events/{event.id}"
    check = feng.fill_in(f"{path}/replies", f"{path}/chain", text=f"1. {AWAY}\n2. 何炳坤", status=200)
    feng.submit(check, f"{path}/chain", status=303)
    event = loaded(event.id)
    assert [row.label for row in summary_of(event, [member(AWAY), member("何炳坤")]).rows] == ["线上参加", "参加"]
    answer(event, "何炳坤")
    edit(event, audience=Audience.OPEN)
    assert states(event) == {"何炳坤": "confirmed"}
    assert "您已回复线上参加。线上参加不用报名" in visitor().open(card_path(AWAY))


def test_member_who_is_away_and_signs_up_is_ticked_like_the_others(visitor):
    event = online_day()
    answer(event, AWAY, is_online=True)
    edit(event, audience=Audience.OPEN)
    sign_up(event, AWAY)
    for key in (event.id, activity(AWAY).id):
        page = visitor("feng").open(f"/calendar/events/{key}/arrivals")
        assert (is_left_out_of_select_all(page, AWAY), "外出" in page) == (False, False)
