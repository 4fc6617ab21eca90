"""Replies that a clerk's remembered card enters for others on the page of a notice."""

from datetime import timedelta

import pytest
import time_machine
from sqlalchemy import select

from tests.calendar.answers import answer, excuse, replies, rows
from tests.calendar.helpers import edit, loaded, published
from tests.members.people import enrol
from tests.rulebook.rules import set_rule
from tests.support.actions import move_event
from tests.support.cast import account, member, unit
from tests.support.days import ago, soon
from tests.support.log import logged
from xiqiao.accounts.cards.actions import issue_card, valid_cards
from xiqiao.accounts.grants.queries import grants_of
from xiqiao.calendar.models import Answer, Audience, Reply
from xiqiao.calendar.planning.invitations import invitations_of, join
from xiqiao.calendar.replies.whereabouts import Status, latest_replies, whereabouts
from xiqiao.calendar.settings import REPLIES_BY_CLERK_CARD, REPLIES_SHOWN
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.rulebook.queries import in_force

CLERK = "冯月好"
#: Later than the party days of the cast.
FAR = 900

on_the_public_server = pytest.mark.parametrize("app", ["public"], indirect=True)


class Scene:
    """A clerk with a remembered card, an event of her branch, and a member who has not replied."""

    def __init__(self, phone_of, visitor):
        set_rule(REPLIES_SHOWN, True)
        set_rule(REPLIES_BY_CLERK_CARD, True)
        self.phone_of, self.visitor = phone_of, visitor
        self.use_card_of(CLERK)
        self.use_event()
        self.chosen = [member("黄国权").id]

    def use_card_of(self, name):
        self.phone = self.phone_of(name)
        [self.card] = valid_cards([member(name).id]).values()
        self.code = self.card.id

    def use_event(self, *args, **more):
        self.event = published(*args, wants_reply=True, **more)
        self.hours = str(self.event.hours)

    def notice(self, phone=None):
        return (phone or self.phone).open(f"/p/{self.event.uid}")

    def press(self, act="excused", status=None, **values):
        token = self.phone.open(f"/c/{self.code}").document.forms[0]["fields"]["csrf_token"]
        fields = {"csrf_token": token, "act": act, "chosen": self.chosen, "hours": self.hours, **values}
        response = self.phone.client.post(f"/c/{self.code}/events/{self.event.id}/replies", data=fields)
        assert status in (None, response.status_code)
        return response

    def stored(self):
        db.session.expire_all()
        return [(row.member_id, row.answer, row.reason, row.by_name) for row in db.session.scalars(select(Reply))]


@pytest.fixture
def scene(phone_of, visitor):
    return Scene(phone_of, visitor)


def rule_off(scene):
    set_rule(REPLIES_BY_CLERK_CARD, False)


def lists_off(scene):
    set_rule(REPLIES_SHOWN, False)


def members_card(scene):
    scene.use_card_of("何炳坤")


def card_that_is_not_remembered(scene):
    scene.phone, scene.code = scene.visitor(), scene.card.code


def former_clerk(scene):
    for grant in grants_of(account("feng").id):
        grant.end("换届", by=None, at=now())


def disabled_account(scene):
    feng = account("feng")
    feng.disabled_at, feng.disabled_reason = now(), "离任"


def account_that_was_never_activated(scene):
    feng = account("feng")
    feng.password_hash = feng.password_changed_at = None


def clerk_of_another_branch_than_her_own(scene):
    for grant in grants_of(account("feng").id):
        grant.unit_id = unit("东二").id


def member_of_another_branch(scene):
    scene.use_event("樵东村")
    scene.chosen.append(member("苏雪梅").id)


def guest_of_her_joint_day(scene):
    scene.use_event("东一", soon(FAR), audience=["东一", "西一"], co_holders=[unit("西一")])
    scene.chosen = [member("邓建业").id]


def joint_day_that_her_branch_has_not_joined(scene):
    published("东一", soon(FAR), wants_reply=True)
    scene.use_event("西一", soon(FAR), audience=["西一", "东一"], co_holders=[unit("东一")])


def joint_day_that_her_branch_has_joined(scene):
    joint_day_that_her_branch_has_not_joined(scene)
    join(invitations_of(loaded(scene.event.id))[0], by=account("feng"), at=now())


def member_who_has_just_answered(scene):
    answer(scene.event, "黄国权")
    scene.chosen.append(member("李丽华").id)


def member_who_answered_other_hours_of_the_day(scene):
    event = scene.event
    excuse(event, "黄国权", "住院")
    move_event(event, event.starts_at - timedelta(hours=5), event.ends_at - timedelta(hours=5), "改到上午")
    scene.hours = str(event.hours)


def own_answer_of_the_clerks_namesake(scene):
    namesake = enrol(CLERK, short="东一")
    path = "/c/" + issue_card(namesake, by=account("lin"), at=now()).code + f"/events/{scene.event.id}"
    scene.visitor().fill_in(path, f"{path}/reply")
    scene.chosen = [namesake.id]


def entry_of_another_clerk_of_the_same_name(scene):
    scene.press("attend", 303)
    rows(Reply, scene.event)[0].clerk_id = enrol(CLERK, short="东一").id


def herself(scene):
    scene.chosen = [member(CLERK).id]


def moved_event(scene):
    event = scene.event
    move_event(event, event.starts_at + timedelta(days=1), event.ends_at + timedelta(days=1), "下雨")


def moved_event_after_reloading(scene):
    answer(scene.event, "黄国权")
    moved_event(scene)
    scene.hours = str(scene.event.hours)


def ended_event(scene):
    scene.use_event(day=ago(1))


def event_that_was_closed(scene):
    edit(scene.event, audience=Audience.INVITED, invitees=[member(CLERK), member("黄国权")])


def event_of_a_group_without_her(scene):
    scene.use_event(audience=["第一小组"])
    member(CLERK).group_id = None


def clerk(scene):
    pass


def secretary(scene):
    scene.use_card_of("温家兴")


def after_the_deadline(scene):
    scene.event.reply_until = now() - timedelta(hours=1)


ALLOWED = [
    clerk,
    member_who_answered_other_hours_of_the_day,
    secretary,
    joint_day_that_her_branch_has_joined,
    moved_event_after_reloading,
    after_the_deadline,
]
#: These cards get no form.
WITHOUT_RIGHT = [
    rule_off,
    lists_off,
    members_card,
    card_that_is_not_remembered,
    former_clerk,
    disabled_account,
    account_that_was_never_activated,
    clerk_of_another_branch_than_her_own,
    joint_day_that_her_branch_has_not_joined,
    ended_event,
    event_of_a_group_without_her,
]
REFUSED = [
    member_of_another_branch,
    guest_of_her_joint_day,
    member_who_has_just_answered,
    own_answer_of_the_clerks_namesake,
    entry_of_another_clerk_of_the_same_name,
    herself,
    moved_event,
    event_that_was_closed,
]


@on_the_public_server
@pytest.mark.sweep
@pytest.mark.parametrize("case", ALLOWED + WITHOUT_RIGHT + REFUSED)
def test_who_may_answer_for_others(scene, case):
    case(scene)
    db.session.commit()
    before = scene.stored()
    if case not in REFUSED:
        assert ("代为回复" in scene.notice()) == (case in ALLOWED)
    if case in ALLOWED:
        scene.press(status=303, reason="不该写进去")
        assert [row[:3] for row in scene.stored() if row not in before] == [(scene.chosen[0], Answer.EXCUSED, "")]
        return
    for act in ("excused", "undo"):
        response = scene.press(act)
        assert (response.status_code in (404, 422), scene.stored()) == (True, before), act
        assert not any(text in response.text for text in ("苏雪梅", "邓建业", "住院")), act


@on_the_public_server
def test_entry_cannot_be_withdrawn_once_the_event_has_begun(scene):
    scene.press(status=303)
    before = scene.stored()
    with time_machine.travel(scene.event.starts_at):
        assert "代为回复" not in scene.notice()
        assert "活动已经开始" in scene.press("undo", 422).text
    assert scene.stored() == before


@on_the_public_server
def test_refusal_names_who_has_answered_and_keeps_the_other_ticks(scene):
    member_who_has_just_answered(scene)
    html = scene.press(status=422).text
    assert ("黄国权已经有回复" in html, f'value="{member("李丽华").id}" checked' in html) == (True, True)


@pytest.mark.both_engines
def test_clerk_corrects_and_withdraws_her_entry_and_list_log_and_record_follow(scene):
    key, feng = scene.chosen[0], scene.visitor("feng")
    scene.press("attend", 303)
    scene.press("excused", 303)
    assert "请假 1 黄国权" in scene.notice().words
    assert "请假（冯月好用个人卡代回复）" in feng.open(f"/calendar/events/{scene.event.id}/replies")
    valid, _ = latest_replies([loaded(scene.event.id)])
    assert whereabouts(arrived_ids=(), seats={}, replies=valid.values(), away_ids=()) == {
        key: (Status.ON_LEAVE, "请假")
    }
    scene.press("undo", 303)
    assert replies(scene.event) == {}
    assert [line.partition("：")[2] for line in logged("event.repl")][-3:] == [
        "冯月好用个人卡代 黄国权 回复参加",
        "冯月好用个人卡代 黄国权 回复请假",
        "冯月好用个人卡撤回代 黄国权 的回复",
    ]


@pytest.mark.parametrize("own_answer", ["attend", "excused"])
def test_member_sees_who_answered_and_makes_the_reply_her_own_even_after_the_deadline(scene, own_answer):
    note, hebo = "冯月好用个人卡代您回复了请假", member("何炳坤")
    scene.use_event(day=soon(1))
    after_the_deadline(scene)
    scene.press(status=303, chosen=[hebo.id])
    phone = scene.phone_of("何炳坤")
    card = f"/c/{valid_cards([hebo.id])[hebo.id].id}"
    path = f"{card}/events/{scene.event.id}"
    pages = [scene.notice(phone), phone.open(card), phone.open(path), scene.visitor("hebo").open("/")]
    assert [note in page for page in pages] == [True] * 4
    assert {form["fields"].get("answer") for form in pages[0].document.forms} >= {"attend", "excused"}
    phone.submit(pages[0], f"{path}/reply", status=303, answer=own_answer)
    scene.press("undo", 422, chosen=[hebo.id])
    assert (hebo.id, Answer(own_answer), "", "何炳坤，个人卡") in scene.stored()
    assert note not in phone.open(card)
    assert "回复已经截止" in phone.submit(pages[0], f"{path}/reply", status=422)


def test_entry_stays_the_clerks_when_her_branch_joins_a_joint_day(scene):
    scene.use_event("东一", soon(FAR))
    scene.press(status=303)
    own = scene.event
    scene.use_event("西一", soon(FAR), audience=["西一", "东一"], co_holders=[unit("东一")])
    join(invitations_of(loaded(scene.event.id))[0], by=account("feng"), at=now())
    assert len(replies(scene.event)) == 1
    scene.press("undo", 303)
    assert (replies(own), replies(scene.event)) == ({}, {})


def test_papers_about_public_access_name_the_list_and_the_right_by_the_rules_in_force(visitor):
    lin = visitor("lin")
    for is_shown, may_answer, expected in (
        (False, False, [False, False]),
        (False, True, [False, False]),
        (True, False, [True, False]),
        (True, True, [True, True]),
    ):
        for definition, value in ((REPLIES_SHOWN, is_shown), (REPLIES_BY_CLERK_CARD, may_answer)):
            if in_force(definition) != value:
                set_rule(definition, value)
        for path in ("/first-week/phones", "/privacy"):
            paper = lin.open(path).words.rpartition("政务网络管理部门")[2]  # the advice above it describes both cases
            assert [text in paper for text in ("姓名名单", "回复参加或请假")] == expected, path


def test_obsolete_reply_is_not_shown_and_survives_withdrawing(scene):
    member_who_answered_other_hours_of_the_day(scene)
    db.session.commit()
    before, page = scene.stored(), scene.notice()
    assert ("不再恢复" in page, "住院" in page) == (True, False)
    scene.press("undo", 303)
    assert scene.stored() == before


def test_select_all_leaves_out_a_member_who_is_away(scene):
    by_name_ids = [box["value"] for box in scene.notice().document.all("input") if "data-by-name" in box]
    assert by_name_ids == [str(member("黄国权").id)]


def test_clerk_enters_online_which_the_notice_shows_as_attending(scene):
    assert "记为线上参加" not in scene.notice()
    scene.use_event(online="腾讯会议")
    assert "记为线上参加" in scene.notice()
    for act, label in (("online", "线上参加"), ("attend", "参加")):
        scene.press(act, 303)
        assert [row.label for row in latest_replies([loaded(scene.event.id)])[0].values()] == [label]
        assert "参加 1 黄国权" in scene.notice().words
