"""请假 and 线上参加 at an event with sign-up."""

import pytest

from tests.calendar.answers import activity, answer, enter, excuse, replies, states
from tests.calendar.helpers import card_path, loaded
from tests.meetings.editor.clerk import Clerk
from tests.support.cast import member
from tests.support.undo import assert_undo_restores, undo_link
from xiqiao.calendar.models import Answer
from xiqiao.core.exceptions import RuleBroken

SEATED, WAITING, AWAY = "何炳坤", "李丽华", "黄国权"


def planned(in_db, *names, **more):
    return in_db(lambda: activity(*names, **{"online": "腾讯会议 123", **more}).id)


def card_of(visitor, in_db, name, key):
    return Clerk(visitor(), f"{in_db(lambda: card_path(name))}/events/{key}")


def stored(in_db, key):
    return in_db(lambda: (states(loaded(key)), [*replies(loaded(key)).values()]))


def test_leave_gives_up_the_seat_in_two_taps_and_signing_up_ends_it(visitor, in_db):
    key = planned(in_db, SEATED, WAITING)
    card = card_of(visitor, in_db, SEATED, key)
    assert ("请假就是退出报名" in card.page, "线上参加" in card.page) == (True, False)
    card.press("确定请假", reason="住院")
    assert (card.clicks, "您已请假" in card.page) == (2, True)
    assert stored(in_db, key) == ({SEATED: "withdrawn", WAITING: "confirmed"}, [(Answer.EXCUSED, "住院")])
    assert f"请假：{SEATED}" in visitor("feng").open(f"/calendar/events/{key}/replies").words
    assert "您已请假" not in card.press("排候补").page
    assert stored(in_db, key) == ({WAITING: "confirmed", SEATED: "waiting"}, [])


@pytest.mark.parametrize(("names", "button", "taps"), [([], "线上参加", 1), ([AWAY], "确定线上参加", 2)])
def test_away_member_joins_online_and_is_asked_again_if_that_costs_her_seat(visitor, in_db, names, button, taps):
    key = planned(in_db, *names)
    card = card_of(visitor, in_db, AWAY, key).press(button)
    assert (card.clicks, "您已回复线上参加" in card.page, "改成了" in card.page) == (taps, True, False)
    assert stored(in_db, key) == (dict.fromkeys(names, "withdrawn"), [(Answer.ATTEND, "")])


def test_last_of_sign_up_leave_and_online_stands(context):
    event = activity(AWAY, online="腾讯会议 123")
    excuse(event, AWAY, "出差")
    answer(event, AWAY, is_online=True)
    assert (states(event), replies(event)) == ({AWAY: "withdrawn"}, {member(AWAY).id: (Answer.ATTEND, "")})
    enter(event, AWAY)
    assert (states(event), replies(event)) == ({AWAY: "confirmed"}, {})
    with pytest.raises(RuleBroken, match="不用回复"):
        answer(event, SEATED)


def test_kind_for_anybody_takes_neither_reply(visitor, in_db):
    key = planned(in_db, kinds=("training",))
    pages = card_of(visitor, in_db, AWAY, key).page, visitor("feng").open(f"/calendar/events/{key}/replies")
    assert not any(word in page.words for page in pages for word in ("请假", "线上参加"))
    refusal = visitor("feng").submit(pages[1], f"/calendar/events/{key}/sign-ups", names=AWAY, act="excused")
    assert "不用回复" in refusal


def test_clerk_enters_leave_and_online_on_the_list_of_sign_ups(visitor, in_db):
    key = planned(in_db, SEATED, WAITING)
    feng = Clerk(visitor("feng"), f"/calendar/events/{key}/replies")
    feng.press("记为请假", names="潘秀珍", reason="开会").press("记为线上参加", names=SEATED)
    assert ("请假：潘秀珍" in feng.page.words, f"线上参加：{SEATED}" in feng.page.words) == (True, True)
    seats, answers = stored(in_db, key)
    assert seats == {SEATED: "withdrawn", WAITING: "confirmed"}
    assert set(answers) == {(Answer.EXCUSED, "开会"), (Answer.ATTEND, "")}


def test_undone_entry_gives_the_seat_back(visitor, in_db):
    path, feng = f"/calendar/events/{planned(in_db, SEATED, capacity=2)}", visitor("feng")
    assert_undo_restores(
        "calendar.replies.sign_up_views.enter_all",
        feng,
        lambda: feng.fill_in(f"{path}/replies", f"{path}/sign-ups", names=SEATED, act="excused"),
    )


def test_undone_entry_puts_the_promoted_member_back_in_the_queue(visitor, in_db):
    key = planned(in_db, SEATED, WAITING)
    feng = Clerk(visitor("feng"), f"/calendar/events/{key}/replies").press("记为请假", names=SEATED)
    feng.visitor.fill_in(undo_link(feng.page))
    assert stored(in_db, key) == ({SEATED: "confirmed", WAITING: "waiting"}, [])
