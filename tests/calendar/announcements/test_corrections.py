"""A correction is announced on the card and in the notice, as the mistake was."""

import re

import pytest

from tests.calendar.helpers import edit, hush, invited, loaded, published, put_off
from tests.support.actions import cancel_event, restore_event
from tests.support.cast import account, member
from tests.support.days import soon
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.calendar.announcements.pictures import notice_picture
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.chains.times import other_time_line
from xiqiao.calendar.events.announced_changes import recent_corrections
from xiqiao.calendar.queries import changes_of
from xiqiao.calendar.settings import CHANGE_SHOWN_ON_CARD
from xiqiao.core.clock import now
from xiqiao.core.db import db


@pytest.fixture
def card(context):
    hush()
    return "/c/" + issue_card(member("罗耀祥"), by=account("lin"), at=now()).code


def move_and_return(event):
    put_off(event, soon(9))
    put_off(event, soon(7))


def cancel_and_restore(event):
    cancel_event(event, "停电")
    restore_event(event, "台风")


@pytest.mark.parametrize("correct", [move_and_return, cancel_and_restore])
def test_restored_event_is_marked_as_restored_on_the_card_and_in_its_notice(card, visitor, correct):
    event = published(day=soon(7))
    correct(event)
    assert re.search("已恢复.*台风", visitor().open(card).words)
    assert "台风" in visitor().open(f"{card}/events/{event.id}").words
    event = loaded(event.id)
    assert re.match("【活动恢复】十二月主题党日\n变更：.*台风", event_text(event))
    assert notice_picture(event, "")["title"] == "【活动恢复】十二月主题党日"
    assert not other_time_line(event_text(event), soon(7), (870, 960)), "its 接龙 is not taken for an old one"
    assert recent_corrections(event, now() + CHANGE_SHOWN_ON_CARD) == []


def test_card_hides_the_reason_for_restoring_an_invitation_only_event(card, visitor):
    cancel_and_restore(event := published(**invited("罗耀祥")))
    pages = [visitor().open(path).words for path in (card, f"{card}/events/{event.id}")]
    assert ("已恢复" in pages[0], "台风" in "".join(pages)) == (True, False)


def test_notice_heading_names_the_latest_change_of_time_place_or_state(context):
    event, headings = published(), []
    for change in (
        lambda: edit(event, title="党课"),
        lambda: edit(event, place_words="祠堂"),
        lambda: edit(event, title="学习"),
        lambda: put_off(event, soon(9)),
        lambda: cancel_event(event, "停电"),
    ):
        change()
        headings += re.findall("^【(.+?)】", event_text(event))
    assert headings == ["活动通知", "地点变更", "地点变更", "活动改期", "活动取消"]


def test_restoring_an_event_redirects_to_its_notice_text(visitor):
    cancel_event(event := published(), "停电")
    path = f"/calendar/events/{event.id}"
    assert visitor("feng").fill_in(f"{path}/restoration", reason="来电了").location == f"{path}/text"


def test_personal_card_needs_no_extra_sql_query_for_a_restored_event(card, visitor, statements):
    event, counts = published(), []
    for _ in range(2):
        db.session.commit()
        visitor().open(card)  # fills the caches
        with statements() as seen:
            visitor().open(card)
        counts.append(len(seen))
        cancel_and_restore(loaded(event.id))
    assert counts[0] == counts[1]


def test_removed_address_and_password_reach_no_stranger(visitor):
    event = published(place_words="何炳坤家（东一村三巷5号）", online="腾讯会议 123456789 密码 8848")
    edit(event, reason="住址和密码不该公开", place_words="党员家中", online="")
    texts = (event_text(event), str(notice_picture(event, "")), visitor().open(f"/p/{event.uid}").words)
    found = [[word for word in ("党员家中", "三巷5号", "8848", "不该公开") if word in text] for text in texts]
    assert found == [["党员家中", "不该公开"], ["党员家中"], ["党员家中"]]


def test_notice_omits_the_online_link_from_a_sentence_of_an_earlier_release(context):
    edit(event := published(online="会议 1；密码 8848"), online="")
    changes_of(event.id)[0].sentence = "地点：甲 → 乙；线上方式：会议 1；密码 8848 → 无。原因：停电"
    assert "变更：地点　甲 → 乙；线上方式有变。原因　停电" in event_text(event)


def test_poster_page_and_picture_give_no_reason_for_a_move_or_cancellation(visitor):
    for change in (lambda event: put_off(event, soon(9)), lambda event: cancel_event(event, "台风"), move_and_return):
        change(event := published())
        texts = (event_text(event), str(notice_picture(event, "")), visitor().open(f"/p/{event.uid}").html)
        assert ["台风" in text for text in texts] == [True, False, False]


def relocate(event):
    edit(event, reason="漏水", place_words="祠堂")


def move(event):
    put_off(event, soon(9))


@pytest.mark.parametrize("changes", [(relocate, move), (move, relocate)])
def test_notice_tells_a_new_time_and_a_new_place_in_either_order(card, visitor, changes):
    event = published()
    for change in changes:
        change(event)
    text, picture = event_text(event), str(notice_picture(event, ""))
    assert re.search("变更：.*地点.*祠堂.*原定：", text, re.DOTALL)
    assert re.search("(地点已改为|→ )祠堂.*时间改过", visitor().open(f"{card}/events/{event.id}").words)
    for public in (picture, visitor().open(f"/p/{event.uid}").html):
        assert [word for word in ("时间、地点已改", "东一党群服务站", "漏水", "台风") if word in public] == [
            "时间、地点已改"
        ]


def test_new_place_does_not_hide_that_the_event_was_restored(context):
    cancel_and_restore(event := published())
    relocate(event)
    assert "活动已恢复，照常举行" in event_text(event)
    assert "活动已恢复，地点已改" in str(notice_picture(event, ""))


def test_notice_of_a_new_place_alone_says_that_replies_still_count(context):
    event, is_said = published(wants_reply=True), []
    for change in (relocate, move):
        change(event)
        is_said.append("已经回复参加或请假的不用再回复" in event_text(event))
    assert is_said == [True, False]
