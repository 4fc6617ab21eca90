"""Replies on pages: a member's own on the event's page, and the recorder's list, telephone numbers and sheet."""

import re
from datetime import timedelta

import pytest

from tests.actions import cancel_event, move_event
from tests.calendar.answers import acts_of, answer, came, enter, excuse, member, replies, states
from tests.calendar.conftest import at, loaded, published, unit_named
from tests.cast import one
from xiqiao.audit.models import Entry
from xiqiao.calendar.models import Answer, Audience
from xiqiao.core.clock import now, today


def path_of(key, *more):
    return "/".join(["/calendar/events", str(key), *more])


def set_phone(name, phone):
    member(name).phone = phone


def move(key, days, starts="14:30"):
    """To so many days from today."""
    event, day = loaded(key), today() + timedelta(days=days)
    move_event(event, at(day, starts), at(day, "16:00"), "讲师没空")


# -- one's own, on the page of the event; plain forms, as a browser without scripts sends them


@pytest.mark.parametrize("days", [11, 7])
def test_an_answer_on_an_old_page_is_asked_again_where_the_event_has_moved(hold, visitor, in_db, days):
    """To another day, or to another hour of the same one."""
    meeting, walk, hebo = hold(wants_reply=True), hold(audience_kind=Audience.OPEN), visitor("hebo")
    for key, act in ((meeting, "reply"), (walk, "sign-up")):
        old = hebo.open(path_of(key))
        in_db(lambda key=key: move(key, days, "15:00"))
        asked = hebo.submit(old, path_of(key, act), status=422)
        day = today() + timedelta(days=days)
        assert f"活动改到了{day.month}月{day.day}日" in asked
        assert in_db(lambda key=key: (replies(loaded(key)), states(loaded(key)))) == ({}, {})
        hebo.submit(asked, path_of(key, act), status=303)
    old = hebo.open(path_of(walk))
    in_db(lambda: move(walk, 12))
    hebo.fill_in(path_of(walk), path_of(walk, "sign-up"))
    hebo.submit(old, path_of(walk, "withdrawal"), status=422)
    assert [*in_db(lambda: states(loaded(walk))).values()].count("confirmed") == 1


def test_a_reason_typed_on_an_old_page_stays_when_the_event_has_moved_and_is_not_asked_when_it_is_cancelled(
    hold, visitor, in_db
):
    key, hebo = hold(wants_reply=True), visitor("hebo")
    old = hebo.open(path_of(key))
    in_db(lambda: move(key, 11))
    asked = hebo.submit(old, path_of(key, "reply"), status=422, answer="excused", reason="住院")
    assert 'class="excuse" open' in asked.html
    assert 'value="住院"' in asked.html
    in_db(lambda: cancel_event(loaded(key), "台风"))
    asked = hebo.submit(old, path_of(key, "reply"), status=422)
    assert ("活动已取消，不能再回复。" in asked, "活动改到了" in asked) == (True, False)


def test_what_is_no_answer_is_refused_on_the_page(hold, visitor, in_db):
    key = hold(wants_reply=True)
    hebo = visitor("hebo")
    for fields, sentence in [
        ({"answer": "excused", "reason": "长" * 101}, "最多 100 个字"),
        ({"answer": "maybe"}, "答复"),
        ({}, "答复"),
    ]:
        refusal = hebo.post(path_of(key, "reply"), **fields)
        assert (refusal.status, sentence in refusal) == (422, True), fields
        assert in_db(lambda: replies(loaded(key))) == {}, fields


@pytest.mark.parametrize(
    ("prepare", "sentence"),
    [
        (lambda: published(wants_reply=True, day=today() - timedelta(days=1)), "活动已经开始，不能再回复。"),
        (lambda: published(wants_reply=True, reply_until=now() - timedelta(hours=1)), "回复已经截止，请直接联系支部。"),
        (lambda: published(), "这次活动不用回复。"),
        (lambda: published(wants_reply=True, audience_kind=Audience.OPEN), "这次活动不用回复。"),
        (lambda: published("东二", wants_reply=True), "这次活动没有通知何炳坤。"),
    ],
)
def test_an_answer_that_comes_too_late_or_to_the_wrong_event_is_answered_in_place(visitor, in_db, prepare, sentence):
    key = in_db(lambda: prepare().id)
    refusal = visitor("hebo").post(path_of(key, "reply"), answer="attend")
    assert refusal.status == 422
    assert sentence in refusal
    assert "十二月主题党日" in refusal.document.text("h1")
    assert not [form for form in refusal.document.forms if form["action"].endswith("/reply")]


def test_somebody_signs_up_waits_withdraws_and_is_told_each_time(visitor, hold, in_db):
    key = hold(audience_kind=Audience.OPEN, capacity=1)
    hebo, feng = visitor("hebo"), visitor("feng")
    for person, button in ((hebo, "报名"), (feng, "排候补")):
        page = person.open(path_of(key))
        assert button in page.document.texts["button"]
        person.submit(page, path_of(key, "sign-up"), status=303)
    assert "已报名。" in hebo.open(path_of(key))
    page = feng.open(path_of(key))
    assert "已排进候补" in page
    assert "您是候补，前面还有 0 人" in page
    page = hebo.open(path_of(key))
    assert "名额会给候补的人" in page, "one tap gives nothing away"
    assert "退出报名" not in page.document.texts["button"]
    hebo.fill_in(path_of(key), path_of(key, "withdrawal"))
    assert "已报名（递补）。" in feng.open(path_of(key))
    assert "您已退出报名。" in hebo.open(path_of(key))
    assert in_db(lambda: states(loaded(key))) == {"何炳坤": "withdrawn", "冯月好": "confirmed"}


def test_an_account_of_no_member_has_nothing_to_answer(visitor, hold):
    key = hold("西樵镇", wants_reply=True)
    assert not [form for form in visitor("gu").open(path_of(key)).document.forms if "/reply" in form["action"]]
    refusal = visitor("gu").post(path_of(key, "reply"), answer="attend")
    assert (refusal.status, "没有和党员对上" in refusal) == (422, True)


# -- the recorder


def test_the_recorder_sees_who_comes_who_does_not_and_who_has_not_answered(visitor, in_db):
    def make():
        event = published(wants_reply=True)
        answer(event, "罗耀祥")
        excuse(event, "黄国权", "外出务工")
        return event.id

    page = visitor("feng").open(path_of(in_db(make), "replies"))
    assert re.findall(r"<li><b>(\d+)</b> (参加|请假)", page.html) == [("1", "参加"), ("1", "请假")]
    assert "外出务工" in page
    assert page.document.all("h2")
    text = re.sub(r"<[^>]+>", "", page.html)
    text = text[text.index("代为回复") :]
    assert text.index("没有回复") < text.index("何炳坤") < text.index("参加") < text.index("罗耀祥")


def test_the_recorder_sees_what_was_answered_since_the_page_was_drawn_before_writing_over_it(visitor, hold, in_db):
    key, feng = hold(wants_reply=True), visitor("feng")
    path = path_of(key, "replies")
    hebo, pan = in_db(lambda: [str(member(name).id) for name in ("何炳坤", "潘秀珍")])
    page = feng.open(path)
    in_db(lambda: answer(loaded(key), "何炳坤"))
    values = {"chosen": [hebo, pan], "act": "excused", "reason": "外出"}
    asked = feng.submit(page, path, status=422, **values)
    assert "何炳坤刚回复了参加。仍要改成请假的，请再按一次。" in asked
    assert f'value="{hebo}" checked' in asked.html
    assert in_db(lambda: replies(loaded(key))) == {int(hebo): (Answer.ATTEND, "")}, "nobody is entered before"
    feng.submit(asked, path, status=303, **values)
    assert set(in_db(lambda: replies(loaded(key))).values()) == {(Answer.EXCUSED, "外出")}
    in_db(lambda: answer(loaded(key), "何炳坤"))
    feng.submit(page, path, status=303, chosen=[hebo, pan], act="attend")  # neither the same answer nor her own
    in_db(lambda: move(key, 11))
    assert "活动改到了" in feng.submit(page, path, status=422, **values)


def test_who_telephones_is_signed_up_and_taken_out_for_the_day_that_the_list_showed(visitor, hold, in_db):
    key, feng = hold(audience_kind=Audience.OPEN), visitor("feng")
    path, out = (
        path_of(key, "sign-ups"),
        path_of(key, "sign-ups", str(in_db(lambda: member("何炳坤").id)), "withdrawal"),
    )
    page = feng.open(path_of(key, "replies"))
    in_db(lambda: move(key, 8))
    asked = feng.submit(page, path, status=422, names="何炳坤")
    feng.submit(asked, path, status=303, names="何炳坤")
    page = feng.open(path_of(key, "replies"))
    in_db(lambda: (move(key, 9), enter(loaded(key), "何炳坤")))
    assert "活动改到了" in feng.submit(page, out)
    assert in_db(lambda: states(loaded(key)))["何炳坤"] == "confirmed"


def test_the_recorder_answers_for_people_without_a_telephone(visitor, hold, in_db):
    key, feng = hold(wants_reply=True), visitor("feng")
    keys = in_db(lambda: [str(member(name).id) for name in ("何炳坤", "潘秀珍")])
    done = feng.post(path_of(key, "replies"), chosen=keys, act="excused", reason="年事已高，行动不便")
    assert done.location == path_of(key, "replies")
    page = feng.open(path_of(key, "replies"))
    assert "已代 2 人回复：请假。" in page
    assert "冯月好代回复" in page
    feng.post(path_of(key, "replies"), chosen=keys[:1], act="attend")
    found = in_db(lambda: replies(loaded(key)))
    assert sorted(answered.value for answered, _ in found.values()) == ["attend", "excused"]


def test_what_the_recorder_cannot_enter_is_said_on_the_list(visitor, hold, in_db):
    key = hold(wants_reply=True)
    feng = visitor("feng")
    for fields, sentence in [
        ({"act": "attend"}, "没有勾选人。"),
        ({"act": "attend", "chosen": ["999999", "x", "-1", "9" * 40, ""]}, "没有勾选人。"),
        ({"act": "perhaps", "chosen": "何炳坤"}, "答复"),
        ({"act": "attend", "chosen": "谭永福"}, "没有勾选人。"),
    ]:
        if fields.get("chosen") in ("何炳坤", "谭永福"):
            fields = {**fields, "chosen": in_db(lambda name=fields["chosen"]: str(member(name).id))}
        refusal = feng.post(path_of(key, "replies"), **fields)
        assert (refusal.status, sentence in refusal) == (422, True), fields
        assert in_db(lambda: replies(loaded(key))) == {}, fields


def test_the_telephones_of_the_silent_are_shown_once_asked_for_and_leave_a_trace(visitor, hold, in_db):
    key, feng = hold(wants_reply=True), visitor("feng")
    for name, phone in (("何炳坤", "13900002222"), ("罗耀祥", "13900003333")):
        in_db(lambda name=name, phone=phone: set_phone(name, phone))
    in_db(lambda: answer(loaded(key), "罗耀祥"))
    page = feng.open(path_of(key, "replies"))
    assert "13900002222" not in page
    page = feng.submit(page, path_of(key, "phones"), status=200)
    assert 'href="tel:13900002222"' in page
    assert "13900003333" not in page, "who has answered is not called"
    assert in_db(lambda: acts_of(loaded(key)))[-1] == "event.phones_read"
    entry = in_db(lambda: one(Entry, act="event.phones_read").details)
    assert "13900002222" not in entry


@pytest.fixture(params=["held together", "held by the village"])
def shared(request, in_db):
    """An event of both branches that is not 东一's to change; everybody in it has a telephone."""

    def make():
        set_phone("何炳坤", "13900002222")
        set_phone("谭永福", "13900004444")
        both = {"audience": ["东一", "东二"], "wants_reply": True, "day": today(), "starts": "23:58", "ends": "23:59"}
        if request.param == "held together":
            return published("东二", co_holders=[unit_named("东一")], **both).id
        return published("樵东村", **both).id

    return in_db(make)


def test_the_recorder_of_each_branch_has_its_own_people_on_every_list(visitor, shared):
    feng = visitor("feng")
    event = feng.open(path_of(shared))
    assert path_of(shared, "replies") in event
    assert path_of(shared, "move") not in event
    phones = feng.fill_in(path_of(shared, "replies"), path_of(shared, "phones"), status=200)
    assert 'href="tel:13900002222"' in phones
    assert "13900004444" not in phones
    sheet = feng.open(path_of(shared, "sign-in-sheet"))
    assert '<td class="long-text">中共西樵镇樵东村东一经济社支部委员会</td>' in sheet, "and no other"
    for page in (phones, sheet, feng.open(path_of(shared, "arrivals"))):
        assert ("何炳坤" in page, "谭永福" in page) == (True, False)
    for more in ("edit", "move", "cancellation"):
        feng.open(path_of(shared, more), status=403)


def test_the_recorder_of_each_branch_answers_and_ticks_for_its_own_people_only(visitor, shared, in_db):
    own, other = in_db(lambda: [str(member(name).id) for name in ("何炳坤", "谭永福")])
    feng = visitor("feng")
    for path, act in ((path_of(shared, "replies"), "attend"), (path_of(shared, "arrivals"), "arrive")):
        assert feng.post(path, chosen=other, act=act).status == 422
        assert feng.post(path, chosen=[own, other], act=act).status == 303
    assert in_db(lambda: (list(replies(loaded(shared))), came(loaded(shared)))) == ([int(own)], {"何炳坤"})
    visitor("wen").post(path, chosen=other, act="arrive", status=303)
    assert "已到 1 人" in feng.open(path)


def test_the_reviewer_of_the_village_plans_but_is_told_no_numbers(visitor, hold, in_db):
    """完整手机号由党建办和本支部查看 (members/policy.py)."""
    key = hold(wants_reply=True)
    in_db(lambda: set_phone("何炳坤", "13900002222"))
    shown = visitor("liang").post(path_of(key, "phones"))
    assert shown.status == 200
    assert "13900002222" not in shown
    assert "没有您可以查看的电话。" in shown


def test_a_meeting_of_invited_people_does_not_exist_for_another_village(visitor, in_db):
    with in_db:
        guests = [member("谭永福"), member("苏雪梅")]
        key = published("东二", audience=(), audience_kind=Audience.INVITED, invitees=guests, wants_reply=True).id
    jie, liang = visitor("jie"), visitor("liang")
    for more in ["", "replies", "arrivals", "sign-in-sheet"]:
        assert jie.client.get(path_of(key, more).rstrip("/")).status_code == 404, more
        assert liang.client.get(path_of(key, more).rstrip("/")).status_code == 200, more


# -- an open activity, as its planner sees it


def test_the_list_of_an_open_activity_has_places_and_queue(visitor, in_db):
    with in_db:
        event = published(audience_kind=Audience.OPEN, capacity=1)
        for name in ("罗耀祥", "李丽华", "黄国权"):
            enter(event, name)
        key = event.id
    feng = visitor("feng")
    page = feng.open(path_of(key, "replies"))
    assert "名额 1 人，已报 1 人，候补 2 人" in page
    feng.submit(page, path_of(key, "promotion"), status=303)
    assert "没有人可以递补" in feng.open(path_of(key, "replies"))
    assert "罗耀祥" in feng.open(path_of(key, "sign-in-sheet"))
    assert "李丽华" not in feng.open(path_of(key, "sign-in-sheet"))


def test_who_telephones_is_signed_up_and_taken_out_by_whoever_keeps_the_list(visitor, in_db):
    key = in_db(lambda: published(audience_kind=Audience.OPEN, capacity=1).id)
    feng, path = visitor("feng"), path_of(key, "sign-ups")
    feng.fill_in(path_of(key, "replies"), path, names="罗耀祥、李丽华")
    page = feng.open(path_of(key, "replies"))
    assert "罗耀祥：已报名。" in page
    assert "李丽华：名额已满，已排进候补。" in page
    out = next(action for action in (form["action"] for form in page.document.forms) if action.endswith("/withdrawal"))
    feng.submit(page, out, status=303)
    assert "李丽华" in feng.open(path_of(key, "sign-in-sheet")), "the next one moves up"
    refusal = feng.submit(page, path, status=422, names="罗耀祥、没有这人")
    assert "没有这人（名册里没有）" in refusal
    assert "谭永福不在这次活动的报名范围内" in feng.submit(page, path, status=422, names="谭永福")
    assert "请填写姓名。" in feng.submit(page, path, status=422, names="")


def test_a_joint_holder_signs_up_and_takes_out_its_own_people_only(visitor, in_db):
    with in_db:
        event = published(
            "东二", audience=["东一", "东二"], audience_kind=Audience.OPEN, co_holders=[unit_named("东一")]
        )
        path, member_id = path_of(event.id, "sign-ups"), enter(event, "谭永福").member_id
        listed = path_of(event.id, "replies")
    feng = visitor("feng")
    assert "谭永福" not in feng.open(listed)
    assert "只能代本单位的党员报名" in feng.post(path, names="苏雪梅")
    feng.post(f"{path}/{member_id}/withdrawal", status=404)


# -- arrivals and paper


def test_the_recorder_ticks_who_came_and_takes_a_wrong_tick_back(visitor, hold, in_db):
    key, feng = hold(day=today()), visitor("feng")
    keys = in_db(lambda: [str(member(name).id) for name in ("何炳坤", "罗耀祥")])
    feng.post(path_of(hold(day=today()), "arrivals"), chosen=in_db(lambda: member("潘秀珍").id), act="arrive")
    feng.post(path_of(key, "arrivals"), chosen=keys, act="arrive")
    page = feng.open(path_of(key, "arrivals"))
    assert "已登记 2 人到场。" in page
    assert "已到 2 人" in page
    feng.post(path_of(key, "arrivals"), chosen=keys[1:], act="undo")
    assert in_db(lambda: came(loaded(key))) == {"何炳坤"}
    assert "已撤销 1 人的到场。" in feng.open(path_of(key, "arrivals"))


def test_at_an_open_activity_those_with_a_place_are_ticked_and_nobody_else(visitor, in_db):
    with in_db:
        event = published(
            audience_kind=Audience.OPEN, day=today(), starts_at=at(today(), "23:58"), ends_at=at(today(), "23:59")
        )
        enter(event, "何炳坤")
        key, listed, unlisted = event.id, str(member("何炳坤").id), str(member("谭永福").id)
    feng = visitor("feng")
    assert feng.post(path_of(key, "arrivals"), chosen=unlisted, act="arrive").status == 422
    assert feng.post(path_of(key, "arrivals"), chosen=listed, act="arrive").status == 303
    assert in_db(lambda: came(loaded(key))) == {"何炳坤"}


def test_the_lists_are_for_those_who_plan_the_event(visitor, hold):
    key = hold(wants_reply=True)
    for login in ("jie", "hebo", "gu", "axi"):
        person = visitor(login)
        for more in ("replies", "arrivals", "sign-in-sheet"):
            assert person.client.get(path_of(key, more)).status_code == 403, (login, more)
