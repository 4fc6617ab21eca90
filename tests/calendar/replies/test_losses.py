"""A member whom another's change costs her seat or reply reads the same sentence wherever she looks."""

import pytest

from tests.calendar.answers import activity, answer, enter, excuse, rows, states
from tests.calendar.helpers import card_path, edit, events_of, hush, loaded, published, put_off
from tests.members import people
from tests.support.cast import account, member, one, person, unit
from tests.support.days import soon
from xiqiao.calendar.models import Audience, SignUp
from xiqiao.calendar.planning.invitations import invitations_of, join
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Post
from xiqiao.members.posts.actions import WHOLE_POSTS, withdraw_post
from xiqiao.resources.models import Lecturer

SIGN_UP_AGAIN = "时间改了，要来的请再报一次名。"
REPLY_AGAIN = "时间改了，请再回复一次。您原来回复的是参加。"
UNSEATED = "安排有变，名额给了先报名的人，您是候补。"
NOT_ONLINE = "安排有变，这次不能线上参加了。"
EVERYWHERE = dict.fromkeys(("card", "dashboard", "bell", "notice", "event"), 1)
NOWHERE = dict.fromkeys(EVERYWHERE, 0)
DAY = soon(40)


@pytest.fixture
def counts(visitor):
    """Return a function that counts a sentence on each page of a member."""
    hush()

    def count(sentence, event, login="hebo", name="何炳坤"):
        reader, phone, card = visitor(login), visitor(), card_path(name)
        phone.fill_in(card, f"{card}/remembrance")
        pages = {
            "card": phone.open(card),
            "dashboard": reader.open("/"),
            "bell": reader.open("/calendar/bell"),
            "notice": phone.open(f"/p/{event.uid}"),
            "event": reader.open(f"/calendar/events/{event.id}"),
        }
        return {name: page.html.count(sentence) for name, page in pages.items()}

    return count


@pytest.mark.both_engines
def test_move_and_move_back_ask_those_who_lose_the_seat(counts, visitor):
    event = activity("何炳坤", capacity=5, day=soon(3), starts="8:30", ends="10:00")
    put_off(event, soon(3), "15:00", "17:00")
    assert counts(SIGN_UP_AGAIN, event) == EVERYWHERE
    enter(loaded(event.id), "冯月好")
    put_off(loaded(event.id), soon(3), "8:30", "10:00")
    assert counts(SIGN_UP_AGAIN, event) == NOWHERE
    assert counts(SIGN_UP_AGAIN, event, "feng", "冯月好") == EVERYWHERE
    assert "不再有名额" in visitor("feng").open(f"/calendar/events/{event.id}/replies")


def test_two_overlapping_moves_void_a_sign_up(counts):
    event = activity("何炳坤", day=soon(3), starts="8:30", ends="10:00")
    put_off(event, soon(3), "8:30", "17:00")
    assert counts(SIGN_UP_AGAIN, event) == NOWHERE
    put_off(loaded(event.id), soon(3), "15:00", "17:00")
    assert counts(SIGN_UP_AGAIN, event) == EVERYWHERE


def test_move_asks_for_a_reply_until_it_is_given(counts):
    published(day=soon(2), title="更早的活动")
    event = published(day=soon(8), wants_reply=True)
    answer(event, "何炳坤")
    put_off(event, soon(9))
    assert counts(REPLY_AGAIN, event) == EVERYWHERE
    excuse(loaded(event.id), "何炳坤")
    assert counts(REPLY_AGAIN, event) == NOWHERE


def test_bell_names_a_later_day_of_a_moved_series(repeat, visitor):
    hush()
    first, second, *_ = events_of(repeat(since=soon(7), on=today(), wants_reply=True))
    answer(second, "何炳坤")
    moment = now()
    for event in (first, second):
        put_off(event, event.day, "18:00", "19:00", at=moment)
    assert visitor("hebo").open("/calendar/bell").html.count(REPLY_AGAIN) == 1


@pytest.mark.both_engines
def test_replies_become_sign_ups_in_their_order_and_the_form_says_so(counts, visitor):
    event = published(day=soon(3), wants_reply=True)
    for name in ("麦小苗", "冯月好", "何炳坤"):
        answer(event, name)
    excuse(event, "潘秀珍")
    clerk, path = visitor("feng"), f"/calendar/events/{event.id}/edit"
    assert "已有 3 人回复参加" in clerk.open(path)
    clerk.fill_in(path, audience="open", capacity="2")
    assert states(loaded(event.id)) == {"麦小苗": "confirmed", "冯月好": "confirmed", "何炳坤": "waiting"}
    assert counts(UNSEATED, event) == EVERYWHERE


def test_reply_that_a_move_voids_takes_no_seat(counts):
    event = published(day=soon(3), wants_reply=True)
    answer(event, "何炳坤")
    put_off(event, soon(4))
    edit(loaded(event.id), audience=Audience.OPEN)
    assert (states(event), counts(SIGN_UP_AGAIN, event)) == ({}, EVERYWHERE)


def test_reply_that_a_move_back_revives_takes_its_seat(context):
    event = published(day=soon(3), wants_reply=True)
    answer(event, "何炳坤")
    put_off(event, soon(4))
    edit(event, audience=Audience.OPEN)
    put_off(event, soon(3))
    assert states(event) == {"何炳坤": "confirmed"}


@pytest.mark.both_engines
@pytest.mark.parametrize("is_joint", [False, True])
def test_online_reply_lapses_without_an_online_way(counts, visitor, is_joint):
    people.enter(member("何炳坤"), FactKind.AWAY, str(today()))
    if is_joint:
        event = joined(starts="14:30", is_online=True, wants_reply=True)
    else:
        event = published(day=soon(3), wants_reply=True, online="腾讯会议")
        answer(event, "何炳坤", is_online=True)
        edit(event, online="")
    assert counts(NOT_ONLINE, event) == EVERYWHERE
    assert "何炳坤 外出" in visitor("feng").open(f"/calendar/events/{event.id}/replies").words
    answer(loaded(event.id), "何炳坤")
    assert counts(NOT_ONLINE, event) == NOWHERE


def joined(*, starts, is_online=False, **more):
    """Let 东一, where 何炳坤 has replied 参加, join a day of 西一."""
    own = published("东一", DAY, wants_reply=True, online="腾讯会议" if is_online else "")
    answer(own, "何炳坤", is_online=is_online)
    guests = {"audience": ["西一", "东一"], "co_holders": [unit("东一")]}
    joint = published("西一", DAY, starts=starts, ends="20:00", **guests, **more)
    invitation = next(row for row in invitations_of(joint) if row.own and row.own.id == own.id)
    join(invitation, by=account("feng"), at=now())
    db.session.commit()
    return loaded(joint.id)


def test_reply_becomes_a_sign_up_at_a_joint_day_and_declining_names_her(visitor):
    hush()
    joint = joined(starts="14:30", audience_kind=Audience.OPEN)
    assert states(joint) == {"何炳坤": "confirmed"}
    put_off(joint, soon(41))
    put_off(loaded(joint.id), DAY, "14:30", "20:00")
    enter(loaded(joint.id), people.enrol("陆甲").name)  # of the host
    clerk, path = visitor("feng"), f"/calendar/events/{joint.id}"
    page = clerk.open(path)
    assert "不参加，何炳坤报的名就不算了" in page
    response = clerk.post(f"{path}/invitation", **page.fields_of_button(f"{path}/invitation", act="decline"))
    assert "请告诉本人：何炳坤" in clerk.open(response.location)
    card = visitor().open(card_path())
    assert ("不用去" in card, card.html.count("已恢复")) == (True, 1), "only her own day is restored"


def test_joint_day_at_another_hour_asks_for_a_reply_again(counts):
    assert counts(REPLY_AGAIN, joined(starts="19:00", wants_reply=True)) == EVERYWHERE


def test_withdrawn_post_frees_the_seat(app, context):
    event = activity("罗耀祥", "李丽华", kinds=("committee_meeting",))
    db.session.commit()
    with app.test_request_context():
        post = db.session.scalars(WHOLE_POSTS.where(Post.member_id == member("罗耀祥").id)).first()
        withdraw_post(post, by=person("lin"))
        db.session.commit()
    db.session.expire_all()
    assert [row.state.value for row in rows(SignUp, event)] == ["skipped", "confirmed"]


def test_lecturers_reply_takes_no_seat(context):
    lecturer = one(Lecturer, name="马志远")
    lecturer.member_id = member("麦小苗").id
    event = published(day=soon(3), wants_reply=True, lecturer=lecturer)
    for name in ("麦小苗", "何炳坤"):
        answer(event, name)
    edit(event, audience=Audience.OPEN, capacity=1)
    assert states(event) == {"何炳坤": "confirmed"}
