"""What a personal card opens: one member's own schedule and answers, and nothing of other people."""

import gzip
import re

import pytest
from sqlalchemy import select

from tests.actions import cancel_event, plan_event
from tests.calendar.answers import enter, excuse, logged, member, replies
from tests.calendar.conftest import drawn_up, invited, loaded, published, soon
from tests.calendar.test_reminders import hush, put_off
from tests.cast import account, one
from xiqiao.accounts.cards import issue_card
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.import_rows import UID_PREFIX
from xiqiao.calendar.models import Audience
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.members.models import Member
from xiqiao.resources.models import Lecturer

HOLDER = "罗耀祥"
#: HTML and style sheet of the card's page, compressed.
MOST_BYTES = 14 * 1024


@pytest.fixture
def card(in_db):
    """The address that the card of 罗耀祥 opens."""

    return "/c/" + in_db(lambda: issue_card(member(HOLDER), by=account("lin"), at=now()).code)


@pytest.fixture
def nobody(visitor):
    """Somebody with the card's address and a browser, who is not signed in."""
    return visitor()


# -- the schedule


def test_a_card_lists_ninety_days_and_what_is_cancelled_after_tomorrow_only_among_the_changes(card, nobody, in_db):
    with in_db:
        hush()
        for days in (-1, 0, 90, 91):
            published(day=soon(days), title=f"第{days}天")
        for days in (1, 2):
            cancel_event(off := published(day=soon(days), title=f"第{days}天", wants_reply=True), "台风")
        key = off.id
        published(day=soon(-2), ends="99:00")
        put_off(published(title="第9天"), soon(9))
    page = nobody.open(card)
    assert (re.findall(r"<b>第(.+?)天", page.html), "/reply" in page) == (["0", "1", "9", "90"], False)
    assert re.findall(f"(今天 )?{short_day(soon(-2))}开始", page.html) == ["今天 "], "what lasts for days stands once"
    event = nobody.open(f"{card}/events/{key}")
    assert "原因：台风" in event
    assert not [form for form in event.document.forms if form["action"].startswith("/c/")]


def test_drafts_and_what_is_of_others_are_not_there(card, nobody, in_db):
    with in_db:
        others = (
            plan_event(drawn_up(title="别人的")),
            published("东二", title="别人的"),
            published(title="别人的", **invited("谭永福")),
        )
        keys = [event.id for event in others]
    assert "别人的" not in nobody.open(card)
    for key in [*keys, 999999, 2**31]:
        nobody.open(f"{card}/events/{key}", status=404)
        for verb in ("reply", "sign-up", "withdrawal"):
            nobody.post(f"{card}/events/{key}/{verb}", answer="attend", status=404)


def test_a_lecturer_opens_the_lecture_at_another_branch(card, nobody, in_db):
    with in_db:
        lecturer = one(Lecturer, name="程晓岚")
        lecturer.member_id = member(HOLDER).id
        key = published("西一", title="村史", lecturer=lecturer).id
    assert "村史" in nobody.open(f"{card}/events/{key}")


def test_nothing_of_other_people_stands_on_its_pages(card, nobody, in_db):
    def make():
        event = published(wants_reply=True, title="党员大会")
        excuse(event, "黄国权", "住院治疗")
        walk = published(audience_kind=Audience.OPEN, capacity=1, title="红色研学")
        for name in ("李丽华", HOLDER):
            enter(walk, name)
        return event.id, walk.id

    meeting, walk = in_db(make)
    other_members = in_db(lambda: [each.name for each in db.session.scalars(select(Member))])
    for path in (card, f"{card}/events/{meeting}", f"{card}/events/{walk}"):
        html = nobody.open(path).html
        assert "住院治疗" not in html
        assert [name for name in other_members if name in html and name != HOLDER] == []
    assert "前面还有 0 人" in nobody.open(f"{card}/events/{walk}")


# -- answering


def test_an_answer_by_card_is_one_tap_and_leaves_who_and_how_and_its_reason_may_follow(card, nobody, hold, in_db):
    key = hold(wants_reply=True, title="党课")
    path = f"{card}/events/{key}"
    assert nobody.fill_in(card, f"{path}/reply").location == card
    assert "您已回复：参加。" in nobody.open(card)
    nobody.fill_in(path, f"{path}/reply", answer="excused", reason="外出务工")
    page = nobody.open(path)
    assert ("已回复：请假。" in page, "您已回复：请假（外出务工）。" in page, "东一党员" in page) == (True, True, True)
    assert in_db(lambda: logged(key)) == [
        f"系统：回复活动 党课：罗耀祥 {word}（罗耀祥，个人卡）" for word in ("参加", "请假")
    ]


def test_a_full_activity_offers_the_queue(card, nobody, hold, in_db):
    key = hold(audience_kind=Audience.OPEN, capacity=1, title="游园")
    assert "报名" in nobody.open(card).document.texts["button"]
    in_db(lambda: enter(loaded(key), "李丽华"))
    assert "排候补" in nobody.open(card).document.texts["button"]
    path = f"{card}/events/{key}"
    assert nobody.fill_in(card, f"{path}/sign-up").location == path
    assert "不用回复" in nobody.post(f"{path}/reply", status=422, answer="attend")
    nobody.post(f"{path}/withdrawal", status=303)
    assert in_db(lambda: logged(key))[1:] == [
        f"系统：活动 游园：罗耀祥 {act}（罗耀祥，个人卡）" for act in ("候补", "退出报名")
    ]


def test_a_form_without_its_token_is_refused_with_a_way_on_and_nothing_is_saved(card, nobody, hold, in_db):
    key = hold(wants_reply=True)
    answer = nobody.client.post(f"{card}/events/{key}/reply", data={"answer": "attend"})
    text = answer.get_data(as_text=True)
    assert answer.status_code == 400
    assert "刷新后再试一次" in text
    assert "登录" not in re.sub(r"<header.*?</header>", "", text, flags=re.S), "nobody with a card can sign in"
    assert in_db(lambda: replies(loaded(key))) == {}


# -- posters


def test_the_page_of_a_poster_tells_what_hangs_on_the_wall_and_asks_nothing(nobody, in_db):
    with in_db:
        uid = published(day=soon(-1), wants_reply=True).uid = f"{UID_PREFIX}{'0' * 30}"  # as an imported one
    page = nobody.open(f"/p/{uid}")
    assert "已结束" in page
    assert not [form for form in page.document.forms if form["action"] != "/appearance"]


def test_no_poster_of_a_draft_of_a_meeting_of_invited_people_or_of_nothing(nobody, in_db):
    uids = in_db(lambda: [plan_event(drawn_up()).uid, published(**invited("谭永福")).uid])
    for uid in [*uids, "0" * 32, "x", "%00", "a%00b", "長" * 40, "'--", "9" * 500]:
        assert nobody.client.get(f"/p/{uid}").status_code == 404, uid


# -- old telephones


def test_with_thirty_activities_page_and_style_are_light(card, nobody, in_db, statements):
    with in_db:
        for number in range(31):
            published(
                title=f"第{number}次学习和志愿服务活动",
                wants_reply=number % 2 == 0,
                day=soon(number + 1),
                place_words="东一党群服务站二楼会议室",
            )
        for days in (2, 80):  # neither takes a place in the list, nor makes it longer
            cancel_event(published(day=soon(days)), "台风")
    with statements() as seen:
        html = nobody.client.get(card).get_data()
    assert len(seen) <= 20, seen
    assert html.count(b"with-actions") == 30
    style = re.search(rb'href="(/assets/[^"]+app\.css)"', html).group(1).decode()
    weight = len(gzip.compress(html, 5)) + len(gzip.compress(nobody.client.get(style).get_data(), 5))
    assert weight <= MOST_BYTES, weight
    assert html.count(b"<") - html.count(b"</") <= 800


def test_a_card_that_is_not_good_says_where_to_get_another(card, nobody):
    assert "请联系支部换发新卡" in nobody.open(card[:-1] + ("0" if card[-1] != "0" else "1"), status=404)
