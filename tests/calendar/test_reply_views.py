"""Replies on pages: a member's own on the event's page, and the recorder's list, telephone numbers and sheet."""

import re

import pytest

from tests.actions import cancel_event, move_event
from tests.calendar.answers import answer, came, enter, excuse, logged, member, replies
from tests.calendar.conftest import at, invited, loaded, published, soon, unit_named
from xiqiao.calendar.arrivals import arrive
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.models import Answer, Audience
from xiqiao.core.clock import now, today


def path_of(key, *more):
    return "/".join(["/calendar/events", str(key), *more])


@pytest.fixture
def ids(in_db):
    """`ids("何炳坤")`: the values of the ticks of these members."""
    return lambda *names: in_db(lambda: [member(name).id for name in names])


def move(key, days, starts="14:30"):
    """To so many days from today."""
    event, day = loaded(key), soon(days)
    move_event(event, at(day, starts), at(day, "16:00"), "讲师没空")


# -- one's own, on the page of the event; plain forms, as a browser without scripts sends them


def test_an_answer_on_an_old_page_is_asked_again_where_the_event_has_moved(hold, visitor, in_db):
    """To another day, or to another hour of the same one."""
    meeting, walk, hebo = hold(wants_reply=True), hold(audience_kind=Audience.OPEN), visitor("hebo")
    for key, act, days in ((meeting, "reply", 11), (walk, "sign-up", 7), (walk, "withdrawal", 12)):
        old = hebo.open(path_of(key))
        with in_db:
            move(key, days, "15:00")
        asked = hebo.submit(old, path_of(key, act), status=422)
        assert f"活动改到了{short_day(soon(days))} 15:00–16:00" in asked
        if act != "withdrawal":
            hebo.submit(asked, path_of(key, act), status=303)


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


def test_what_is_no_answer_or_comes_too_late_or_to_the_wrong_event_is_refused_in_place(visitor, hold):
    hebo, key = visitor("hebo"), hold(wants_reply=True)
    for event, fields, sentence in (
        (key, {"answer": "excused", "reason": "长" * 101}, "最多 100 个字"),
        (key, {"answer": "maybe"}, "答复"),
        (hold(wants_reply=True, day=soon(-1)), {"hours": "earlier"}, "活动已经开始，不能再回复。"),
        (hold(), {}, "这次活动不用回复。"),
        (hold(wants_reply=True, audience_kind=Audience.OPEN), {}, "这次活动不用回复。"),
        (hold("东二", wants_reply=True), {}, "这次活动没有通知何炳坤。"),
    ):
        assert sentence in hebo.post(path_of(event, "reply"), status=422, **{"answer": "attend"} | fields)


def test_somebody_signs_up_waits_withdraws_and_is_told_each_time(visitor, hold, in_db):
    key = hold(audience_kind=Audience.OPEN, capacity=1)
    hebo, feng = visitor("hebo"), visitor("feng")
    for person, button in ((hebo, "报名"), (feng, "排候补")):
        page = person.open(path_of(key))
        assert button in page.document.texts["button"]
        person.submit(page, path_of(key, "sign-up"), status=303)
    assert "您是候补，前面还有 0 人" in feng.open(path_of(key))
    page = hebo.open(path_of(key))
    assert "名额会给候补的人" in page, "one tap gives nothing away"
    hebo.fill_in(path_of(key), path_of(key, "withdrawal"))
    assert "已报名（递补）。" in feng.open(path_of(key))
    assert in_db(lambda: logged(key))[2] == "何炳坤：活动 十二月主题党日：何炳坤 退出报名（何炳坤）"


def test_an_account_of_no_member_has_nothing_to_answer(visitor, hold):
    key = hold("西樵镇", wants_reply=True)
    assert not [form for form in visitor("gu").open(path_of(key)).document.forms if "/reply" in form["action"]]
    refusal = visitor("gu").post(path_of(key, "reply"), answer="attend")
    assert (refusal.status, "没有和党员对上" in refusal) == (422, True)


# -- the recorder


def test_the_recorder_answers_for_people_after_the_close_and_sees_who_has_not_answered(visitor, hold, ids):
    feng, path = visitor("feng"), path_of(hold(wants_reply=True, reply_until=now()), "replies")
    feng.fill_in(path, chosen=ids("何炳坤", "潘秀珍", "罗耀祥"), act="excused", reason="年事已高")
    assert "已代 3 人回复：请假。" in feng.open(path)
    visitor("wen").fill_in(path, chosen=ids("何炳坤"), act="attend")
    words = feng.open(path).words
    assert "1 参加 2 请假 7 没有回复" in words
    assert "参加 何炳坤 温家兴代回复 请假 罗耀祥 年事已高，冯月好代回复 潘秀珍" in words


def test_the_recorder_sees_what_was_answered_since_the_page_was_drawn_before_writing_over_it(visitor, hold, in_db, ids):
    key, feng = hold(wants_reply=True), visitor("feng")
    path = path_of(key, "replies")
    hebo, pan = ids("何炳坤", "潘秀珍")
    page = feng.open(path)
    in_db(lambda: answer(loaded(key), "何炳坤"))
    values = {"chosen": [hebo, pan], "act": "excused", "reason": "外出"}
    asked = feng.submit(page, path, status=422, **values)
    assert "何炳坤刚回复了参加。仍要改成请假的，请再按一次。" in asked
    assert f'value="{hebo}" checked' in asked.html
    assert in_db(lambda: replies(loaded(key))) == {hebo: (Answer.ATTEND, "")}, "nobody is entered before"
    feng.submit(asked, path, status=303, **values)
    assert set(in_db(lambda: replies(loaded(key))).values()) == {(Answer.EXCUSED, "外出")}
    in_db(lambda: excuse(loaded(key), "何炳坤"))
    feng.submit(page, path, status=422, chosen=hebo, act="attend")
    in_db(lambda: answer(loaded(key), "何炳坤"))
    feng.submit(page, path, status=303, chosen=[hebo, pan], act="attend")  # neither the same answer nor her own
    in_db(lambda: move(key, 11))
    assert "活动改到了" in feng.submit(page, path, status=422, **values)


def test_who_telephones_is_signed_up_and_taken_out_for_the_day_that_the_list_showed(visitor, hold, in_db, ids):
    key, feng = hold(audience_kind=Audience.OPEN), visitor("feng")
    path, (hebo,) = path_of(key, "sign-ups"), ids("何炳坤")
    out = f"{path}/{hebo}/withdrawal"
    assert "这个人没有报名。" in feng.post(out)
    page = feng.open(path_of(key, "replies"))
    in_db(lambda: move(key, 8))
    asked = feng.submit(page, path, status=422, names="何炳坤")
    feng.submit(asked, path, status=303, names="何炳坤")
    page = feng.open(path_of(key, "replies"))
    in_db(lambda: (move(key, 9), enter(loaded(key), "何炳坤")))
    assert "活动改到了" in feng.submit(page, out)


def test_what_the_recorder_cannot_enter_is_said_on_the_list(visitor, hold, ids):
    feng, path = visitor("feng"), path_of(hold(wants_reply=True), "replies")
    assert "没有勾选人。" in feng.post(
        path, status=422, act="attend", chosen=["999999", "x", "-1", "9" * 40, "", *ids("谭永福")]
    )
    feng.post(path, status=422, act="perhaps", chosen=ids("何炳坤"))


def test_the_telephones_of_the_silent_are_shown_once_asked_for_and_leave_a_trace(visitor, hold, in_db):
    key, feng = hold(wants_reply=True), visitor("feng")
    with in_db:
        member("罗耀祥").phone = "13900003333"
        answer(loaded(key), "罗耀祥")
    page = feng.open(path_of(key, "replies"))
    assert "tel:" not in page
    assert re.findall(r"tel:(\d+)", feng.submit(page, path_of(key, "phones")).html) == ["13800001014"]
    assert in_db(lambda: logged(key))[-1] == "冯月好：查看了活动 十二月主题党日 未回复人员的电话，1 人"
    assert "没有您可以查看的电话。" in visitor("liang").post(path_of(key, "phones")), "the village reads no numbers"


@pytest.fixture(params=["held together", "held by the village"])
def shared(request, in_db):
    """An event of both branches that is not 东一's to change."""
    both = {"audience": ["东一", "东二"], "wants_reply": True, "day": today(), "starts": "23:58", "ends": "23:59"}
    with in_db:
        member("谭永福").phone = "13900004444"
        if request.param == "held together":
            return published("东二", co_holders=[unit_named("东一")], **both).id
        return published("樵东村", **both).id


def test_the_recorder_of_each_branch_has_its_own_people_on_every_list(visitor, shared):
    feng = visitor("feng")
    assert path_of(shared, "replies") in feng.open(path_of(shared))
    phones = feng.fill_in(path_of(shared, "replies"), path_of(shared, "phones"), status=200)
    assert "13900004444" not in phones
    sheet = feng.open(path_of(shared, "sign-in-sheet"))
    assert '<td class="long-text">中共西樵镇樵东村东一经济社支部委员会</td>' in sheet, "and no other"
    for page in (phones, sheet, feng.open(path_of(shared, "arrivals"))):
        assert ("何炳坤" in page, "谭永福" in page) == (True, False)
    for more in ("edit", "move", "cancellation"):
        feng.open(path_of(shared, more), status=403)
    feng.post(path_of(shared, "promotion"), status=403)


def test_the_recorder_of_each_branch_answers_and_ticks_for_its_own_people_only(visitor, shared, in_db, ids):
    own, other = ids("何炳坤", "谭永福")
    feng = visitor("feng")
    for path, act in ((path_of(shared, "replies"), "attend"), (path_of(shared, "arrivals"), "arrive")):
        assert feng.post(path, chosen=other, act=act).status == 422
        assert feng.post(path, chosen=[own, other], act=act).status == 303
    assert in_db(lambda: (list(replies(loaded(shared))), came(loaded(shared)))) == ([own], {"何炳坤"})
    visitor("wen").post(path, chosen=other, act="arrive", status=303)
    assert "已到 1 人" in feng.open(path)


def test_a_meeting_of_invited_people_does_not_exist_for_another_village(visitor, in_db):
    key = in_db(lambda: published("东二", **invited("谭永福"), wants_reply=True).id)
    for more in ["", "/replies", "/arrivals", "/sign-in-sheet"]:
        visitor("jie").open(path_of(key) + more, status=404)
        visitor("liang").open(path_of(key) + more)


# -- an open activity, as its planner sees it


def test_who_telephones_is_signed_up_and_taken_out_by_whoever_keeps_the_list_also_after_the_close(visitor, hold, in_db):
    key, feng = hold(audience_kind=Audience.OPEN, capacity=1, reply_until=now()), visitor("feng")
    path, listed = path_of(key, "sign-ups"), path_of(key, "replies")
    feng.fill_in(listed, path, names="罗耀祥、李丽华、黄国权")
    page = feng.open(listed)
    for text in ("罗耀祥：已报名。", "李丽华：名额已满，已排进候补。", "名额 1 人，已报 1 人，候补 2 人"):
        assert text in page
    out = next(form["action"] for form in page.document.forms if form["action"].endswith("/withdrawal"))
    feng.submit(page, out, status=303)
    assert "已代罗耀祥退出报名。" in feng.open(listed)
    assert "备注 1 李丽华 正式党员 2 3" in feng.open(path_of(key, "sign-in-sheet")).words, "the next one moves up"
    assert in_db(lambda: logged(key))[2:4] == [
        f"冯月好：活动 十二月主题党日：{act}（冯月好）" for act in ("黄国权 候补", "罗耀祥 退出报名")
    ]
    for capacity, text in ((1, "没有人可以递补"), (3, "递补了 1 人。")):
        with in_db:
            loaded(key).capacity = capacity
        feng.fill_in(listed, path_of(key, "promotion"))
        assert text in feng.open(listed)
    assert "没有这人（名册里没有）" in feng.submit(page, path, status=422, names="罗耀祥、没有这人")
    assert "谭永福不在这次活动的报名范围内" in feng.submit(page, path, status=422, names="谭永福")
    in_db(lambda: move(key, -1))
    assert ("代为报名" in page, "代为报名" in feng.open(listed)) == (True, False)


def test_a_joint_holder_signs_up_and_takes_out_its_own_people_only(visitor, in_db):
    with in_db:
        event = published(
            "东二", audience=["东一", "东二"], audience_kind=Audience.OPEN, co_holders=[unit_named("东一")]
        )
        path, member_id = path_of(event.id, "sign-ups"), enter(event, "谭永福").member_id
        listed = path_of(event.id, "replies")
    feng = visitor("feng")
    assert "谭永福" not in feng.open(listed)
    assert "只能代本单位的党员报名" in feng.post(path, names="何炳坤、苏雪梅")
    feng.post(f"{path}/{member_id}/withdrawal", status=404)


# -- arrivals and paper


def test_the_recorder_ticks_who_came_sees_who_scanned_and_takes_a_wrong_tick_back(visitor, hold, in_db, ids):
    key, feng = hold(day=today()), visitor("feng")
    path = path_of(key, "arrivals")
    feng.post(path_of(hold(day=today()), "arrivals"), chosen=ids("潘秀珍"), act="arrive")
    feng.post(path, chosen=ids("何炳坤", "罗耀祥"), act="arrive")
    in_db(lambda: arrive(loaded(key), member("谭永福"), by=None, at=now()))
    page = feng.open(path)
    assert ("已登记 2 人到场。" in page, "已到 3 人" in page) == (True, True)
    feng.post(path, chosen=ids("罗耀祥", "潘秀珍", "谭永福"), act="undo")
    assert "已撤销 2 人的到场。" in feng.open(path)
    with in_db:
        assert came(loaded(key)) == {"何炳坤"}
        assert logged(key)[1::2] == [
            f"冯月好：活动 十二月主题党日：{act}" for act in ("罗耀祥 到场（冯月好）", "撤销 罗耀祥 的到场")
        ]


def test_the_lists_are_for_those_who_plan_the_event(visitor, hold):
    key = hold(wants_reply=True)
    for login in ("jie", "hebo", "gu", "axi"):
        person = visitor(login)
        for more in ("replies", "arrivals", "sign-in-sheet"):
            assert person.client.get(path_of(key, more)).status_code == 403, (login, more)
