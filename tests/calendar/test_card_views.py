"""What a personal card opens: one member's own schedule and answers, and nothing of other people."""

import gzip
import re
from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.actions import cancel_event, move_event, plan_event
from tests.calendar.answers import enter, excuse, member, replies
from tests.calendar.conftest import drawn_up, loaded, published
from tests.cast import account
from xiqiao.accounts.cards import issue_card
from xiqiao.audit.models import Entry
from xiqiao.calendar.import_rows import UID_PREFIX
from xiqiao.calendar.models import Answer, Audience, Reply
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.models import Member

HOLDER = "罗耀祥"
#: HTML and style sheet of the card's page, compressed.
MOST_BYTES = 14 * 1024


def issued_to(name):
    return issue_card(member(name), by=account("lin"), at=now()).code


@pytest.fixture
def card(in_db):
    """The address that the card of 罗耀祥 opens."""

    return f"/c/{in_db(lambda: issued_to(HOLDER))}"


@pytest.fixture
def nobody(visitor):
    """Somebody with the card's address and a browser, who is not signed in."""
    return visitor()


# -- the schedule


def test_what_lasts_a_month_stands_once_in_the_list_and_on_the_card(card, nobody, visitor, hold):
    hold(title="走访慰问老党员", ends=f"{28 * 24}:00")
    for page in (nobody.open(card), visitor("hebo").open("/calendar")):
        assert page.html.count("走访慰问老党员") == 1


def test_cancelled_and_moved_ones_stay_and_say_so(card, nobody, in_db):
    with in_db:
        off, later = published(title="文艺汇演", wants_reply=True), published(title="清洁家园")
        cancel_event(off, "台风橙色预警")
        step = timedelta(days=1)
        move_event(later, later.starts_at + step, later.ends_at + step, "大雨")
        key = off.id
        cancel_event(published(day=today() + step, title="明天的"), "台风")
    page = nobody.open(card)
    assert "文艺汇演" in page
    assert "清洁家园" in page
    assert "已改期" in page
    assert page.html.count("with-actions cancelled") == 1, "tomorrow's; a later one is only among the changes"
    event = nobody.open(f"{card}/events/{key}")
    assert "原因：台风橙色预警" in event
    assert "活动取消" in event
    assert not [form for form in event.document.forms if form["action"].startswith("/c/")]


def test_drafts_and_what_is_of_others_are_not_there(card, nobody, in_db):
    with in_db:
        draft = plan_event(drawn_up(title="没有发布的"))
        other_event = published("东二", title="东二的会")
        committee = published("东二", title="东二支委会", kinds=("committee_meeting",))
        guests = published(
            "东一", title="谈话", audience=(), audience_kind=Audience.INVITED, invitees=[member("谭永福")]
        )
        db.session.flush()
        keys = [event.id for event in (draft, other_event, committee, guests)]
    page = nobody.open(card)
    for title in ("没有发布的", "东二的会", "东二支委会", "谈话"):
        assert title not in page
    for key in [*keys, 999999, 2**31]:
        assert nobody.client.get(f"{card}/events/{key}").status_code == 404
        for verb in ("reply", "sign-up", "withdrawal"):
            assert nobody.post(f"{card}/events/{key}/{verb}", answer="attend").status == 404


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


def test_an_answer_by_card_leaves_who_and_how(card, nobody, hold, in_db):
    key = hold(wants_reply=True)
    done = nobody.fill_in(card, f"{card}/events/{key}/reply")
    assert done.location == card
    assert "您已回复：参加。" in nobody.open(card)
    row = in_db(
        lambda: [(each.by_name, each.answer) for each in db.session.scalars(select(Reply).where(Reply.event_id == key))]
    )
    assert row == [(f"{HOLDER}，个人卡", Answer.ATTEND)]
    entries = select(Entry.actor_id, Entry.details).where(Entry.ref_id == key, Entry.act == "event.replied")
    actor, details = in_db(lambda: db.session.execute(entries).one())
    assert (actor, f"{HOLDER}，个人卡" in details) == (None, True)


def test_a_full_activity_offers_the_queue(card, nobody, hold, in_db):
    key = hold(audience_kind=Audience.OPEN, capacity=1)
    assert "报名" in nobody.open(card).document.texts["button"]
    in_db(lambda: enter(loaded(key), "李丽华"))
    assert "排候补" in nobody.open(card).document.texts["button"]
    path = f"{card}/events/{key}"
    assert nobody.fill_in(card, f"{path}/sign-up").location == path
    assert "不用回复" in nobody.post(f"{path}/reply", status=422, answer="attend")


def test_leave_is_one_tap_and_its_reason_may_follow(card, nobody, hold, in_db):
    key = hold(wants_reply=True)
    path = f"{card}/events/{key}"
    nobody.fill_in(card, f"{path}/reply", answer="excused")
    assert "您已回复：请假。" in nobody.open(card)
    nobody.fill_in(path, f"{path}/reply", answer="excused", reason="外出务工")
    assert "您已回复：请假（外出务工）。" in nobody.open(path)
    assert in_db(lambda: [*replies(loaded(key)).values()]) == [(Answer.EXCUSED, "外出务工")]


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
        uid = published(title="红色研学", wants_reply=True).uid = f"{UID_PREFIX}{'0' * 30}"  # as an imported one
    page = nobody.open(f"/p/{uid}")
    assert "红色研学" in page
    assert not [form for form in page.document.forms if form["action"] != "/appearance"]


def test_no_poster_of_a_draft_of_a_meeting_of_invited_people_or_of_nothing(nobody, in_db):
    def make():
        draft = plan_event(drawn_up())
        guests = published(audience=(), audience_kind=Audience.INVITED, invitees=[member("谭永福")])
        db.session.flush()
        return [draft.uid, guests.uid]

    for uid in [*in_db(make), "0" * 32, "x", "%00", "a%00b", "長" * 40, "'--", "9" * 500]:
        assert nobody.client.get(f"/p/{uid}").status_code == 404, uid


# -- old telephones


def test_with_thirty_activities_page_and_style_are_light(card, nobody, in_db, app):
    with in_db:
        for number in range(30):
            published(
                title=f"第{number}次学习和志愿服务活动",
                wants_reply=number % 2 == 0,
                day=today() + timedelta(days=number + 1),
                place_words="东一党群服务站二楼会议室",
            )
    html = nobody.client.get(card).get_data()
    assert html.count(b"with-actions") == 30
    style = re.search(rb'href="(/assets/[^"]+app\.css)"', html).group(1).decode()
    weight = len(gzip.compress(html, 5)) + len(gzip.compress(nobody.client.get(style).get_data(), 5))
    assert weight <= MOST_BYTES, weight
    assert html.count(b"<") - html.count(b"</") <= 800


def test_the_page_costs_few_statements_however_many_activities(card, nobody, in_db, statements):
    in_db(lambda: [published(title=f"学习{number}", wants_reply=True) for number in range(12)])
    with statements() as seen:
        nobody.open(card)
    assert len(seen) <= 16, seen


def test_a_card_that_is_not_good_says_where_to_get_another(card, nobody):
    assert "请联系支部换发新卡" in nobody.open(card[:-1] + ("0" if card[-1] != "0" else "1"), status=404)
