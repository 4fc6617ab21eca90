"""请假 and 线上参加 at an event with sign-up."""

import lxml.html
import pytest

from tests.calendar.answers import activity, answer, enter, excuse, replies, states
from tests.calendar.helpers import card_path, loaded
from tests.members.people import enrol
from tests.support.cast import member
from tests.support.undo import assert_undo_restores, undo_link
from xiqiao.calendar.models import Answer
from xiqiao.calendar.replies.sign_ups import sign_ups_of
from xiqiao.core.exceptions import RuleBroken

pytestmark = pytest.mark.usefixtures("context")
SEATED, WAITING, AWAY = "何炳坤", "李丽华", "黄国权"


def planned(*names, **more):
    return activity(*names, online="腾讯会议 123", **more).id


def stored(key):
    return states(loaded(key)), [*replies(loaded(key)).values()]


def tap(phone, path, label, **typed):
    """Press a button of the card. Return whether it was behind a fold, and the next page."""
    [button] = lxml.html.fromstring(phone.open(path).html).xpath(f"//button[normalize-space()='{label}']")
    form = next(button.iterancestors("form"))
    phone.post(form.action, status=303, **dict(form.form_values()) | typed)
    return bool(button.xpath("ancestor::details[not(@open)]")), phone.open(path)


def entered(clerk, key, act, names, status=303, **typed):
    path = f"/calendar/events/{key}"
    return clerk.fill_in(f"{path}/replies", f"{path}/sign-ups", act=act, names=names, status=status, **typed)


def test_leave_gives_up_the_seat_in_two_taps_and_signing_up_ends_it(visitor):
    key, phone = planned(SEATED, WAITING), visitor()
    card = f"{card_path(SEATED)}/events/{key}"
    assert [words in phone.open(card) for words in ("请假就是退出报名", "线上参加")] == [True, False]
    is_folded, page = tap(phone, card, "确定请假", reason="住院")
    assert (is_folded, "您已请假" in page) == (True, True)
    assert stored(key) == ({SEATED: "withdrawn", WAITING: "confirmed"}, [(Answer.EXCUSED, "住院")])
    assert f"请假：{SEATED}" in visitor("feng").open(f"/calendar/events/{key}/replies").words
    assert "您已请假" not in tap(phone, card, "排候补")[1]
    assert stored(key) == ({WAITING: "confirmed", SEATED: "waiting"}, [])


def test_leave_that_is_confirmed_again_keeps_its_reason(visitor):
    key, phone = planned(), visitor()
    card = f"{card_path(SEATED)}/events/{key}"
    tap(phone, card, "确定请假", reason="住院")
    tap(phone, card, "确定请假")
    assert stored(key) == ({}, [(Answer.EXCUSED, "住院")])


@pytest.mark.parametrize(("kind", "is_idle"), [("party_day", True), ("training", False)])
def test_enter_signs_nobody_up_where_a_leave_may_be_meant(visitor, kind, is_idle):
    page = visitor("feng").open(f"/calendar/events/{planned(kinds=(kind,))}/replies")
    default = lxml.html.fromstring(page.html).xpath("//form[.//*[@name='names']]//*[@type='submit']")[0]
    assert ("disabled" in default.attrib) is is_idle


@pytest.mark.parametrize(("names", "label"), [([], "线上参加"), ([AWAY], "确定线上参加")])
def test_away_member_joins_online_and_is_asked_again_if_that_costs_her_seat(visitor, names, label):
    key = planned(*names)
    is_folded, page = tap(visitor(), f"{card_path(AWAY)}/events/{key}", label)
    assert (is_folded, "您已回复线上参加" in page, "改成了" in page) == (bool(names), True, False)
    assert stored(key) == (dict.fromkeys(names, "withdrawn"), [(Answer.ATTEND, "")])


def test_last_of_sign_up_leave_and_online_stands():
    event = activity(AWAY, online="腾讯会议 123")
    excuse(event, AWAY, "出差")
    answer(event, AWAY, is_online=True)
    assert (states(event), replies(event)) == ({AWAY: "withdrawn"}, {member(AWAY).id: (Answer.ATTEND, "")})
    enter(event, AWAY)
    assert (states(event), replies(event)) == ({AWAY: "confirmed"}, {})
    with pytest.raises(RuleBroken, match="不用回复"):
        answer(event, SEATED)


def test_people_without_a_seat_are_ticked_at_the_door_by_name(visitor):
    event = activity(SEATED, WAITING)
    excuse(event, "潘秀珍")
    page = lxml.html.fromstring(visitor("feng").open(f"/calendar/events/{event.id}/arrivals").html)
    boxes = {
        box.label.text_content().strip(): "data-by-name" in box.attrib for box in page.xpath("//*[@name='chosen']")
    }
    assert [label for label, is_by_name in boxes.items() if not is_by_name] == [SEATED]
    assert {f"{WAITING} 候补", f"{AWAY} 外出", "潘秀珍 请假"} < boxes.keys()
    assert any(label.endswith("没有报名") for label in boxes)


def test_kind_for_anybody_takes_neither_reply(visitor):
    key, feng = planned(kinds=("training",)), visitor("feng")
    pages = visitor().open(f"{card_path(AWAY)}/events/{key}"), feng.open(f"/calendar/events/{key}/replies")
    assert not any(word in page.words for page in pages for word in ("请假", "线上参加"))
    assert "不用回复" in entered(feng, key, "excused", AWAY, status=422)


def test_clerk_enters_leave_and_online_on_the_list_of_sign_ups(visitor):
    key, feng = planned(SEATED, WAITING), visitor("feng")
    entered(feng, key, "excused", "潘秀珍", reason="开会")
    words = feng.open(entered(feng, key, "online", SEATED).location).words
    assert ("请假：潘秀珍" in words, f"线上参加：{SEATED}" in words) == (True, True)
    seats, answers = stored(key)
    assert seats == {SEATED: "withdrawn", WAITING: "confirmed"}
    assert set(answers) == {(Answer.EXCUSED, "开会"), (Answer.ATTEND, "")}


def test_undone_entry_gives_the_seat_back(visitor):
    key, feng = planned(SEATED, capacity=2), visitor("feng")
    assert_undo_restores(
        "calendar.replies.sign_up_views.enter_others", feng, lambda: entered(feng, key, "excused", SEATED)
    )


def test_undone_entry_puts_the_promoted_member_back_in_the_queue(visitor):
    key, feng = planned(SEATED, WAITING), visitor("feng")
    feng.fill_in(undo_link(feng.open(entered(feng, key, "excused", SEATED).location)))
    assert {row.member.name: row.state.label for row in sign_ups_of(loaded(key))} == {SEATED: "已报名", WAITING: "候补"}


def test_list_of_sign_ups_says_which_namesake_is_meant(visitor):
    for birth in ("1966-01-05", "1991-02-05"):
        enrol("何健", short="东一", birth=birth)
    key, feng = planned(SEATED), visitor("feng")
    entered(feng, key, "", "何健 1966-1")
    assert "告诉本人：何健（1966-01生）" in feng.open(entered(feng, key, "excused", SEATED).location).words
    assert "何健（1991-02生）" in feng.open(entered(feng, key, "excused", "何健 1991-2").location).words
