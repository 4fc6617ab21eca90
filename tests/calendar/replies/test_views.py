"""Replies on pages: a member's own on the event's page, and the recorder's list, telephone numbers and sheet."""

import re

import pytest

from tests.calendar.answers import activity, answer, came, enter, excuse, member, replies, rows
from tests.calendar.helpers import invited, published, put_off
from tests.support.actions import cancel_event
from tests.support.cast import unit
from tests.support.days import soon
from tests.support.log import logged
from tests.support.undo import undo_link
from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.models import Answer, SignUp
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.core.clock import now, today


def path_of(event, part=""):
    return f"/calendar/events/{event.id}/{part}".rstrip("/")


def ticks(*names):
    return [member(name).id for name in names]


# -- one's own, on the page of the event; plain forms, as a browser without scripts sends them


def test_reply_from_a_stale_page_needs_confirmation_after_a_move(visitor):
    """To another day, or to another hour of the same one."""
    meeting, walk, hebo = published(wants_reply=True), activity(), visitor("hebo")
    for event, act, days in ((meeting, "reply", 11), (walk, "sign-up", 7), (walk, "withdrawal", 12)):
        old = hebo.open(path_of(event))
        put_off(event, soon(days), "15:00")
        asked = hebo.submit(old, path_of(event, act), status=422)
        assert f"活动改到了{short_day(soon(days))} 15:00–16:00" in asked
        if act != "withdrawal":
            hebo.submit(asked, path_of(event, act), status=303)


def test_reply_form_keeps_the_typed_reason_if_the_event_was_moved_meanwhile(visitor):
    event, hebo = published(wants_reply=True), visitor("hebo")
    old = hebo.open(path_of(event))
    put_off(event, soon(11))
    asked = hebo.submit(old, path_of(event, "reply"), status=422, answer="excused", reason="住院")
    assert 'class="leave-reason"' in asked
    assert 'value="住院"' in asked
    cancel_event(event, "台风")
    asked = hebo.submit(old, path_of(event, "reply"), status=422)
    assert ("活动已取消，不能再回复。" in asked, "活动改到了" in asked) == (True, False)


def test_invalid_late_or_unwanted_reply_is_refused_with_a_message(visitor):
    hebo, meeting = visitor("hebo"), published(wants_reply=True)
    for event, fields, sentence in (
        (meeting, {"answer": "excused", "reason": "长" * 101}, "最多 100 个字"),
        (meeting, {"answer": "maybe"}, "答复"),
        (meeting, {"hours": None}, "请按新的时间再答复。"),
        (published(wants_reply=True, day=soon(-1)), {"hours": "earlier"}, "活动已经开始，不能再回复。"),
        (published(), {}, "这次活动不用回复。"),
        (activity(wants_reply=True), {}, "这次活动不用回复。"),
        (published("东二", wants_reply=True), {}, "这次活动没有通知何炳坤。"),
    ):
        usual = {"answer": "attend", "hours": str(event.hours)}
        assert sentence in hebo.post(path_of(event, "reply"), status=422, **usual | fields)


def test_event_page_shows_the_state_after_sign_up_waitlisting_and_withdrawal(visitor):
    event = activity()
    hebo, feng = visitor("hebo"), visitor("feng")
    for person, button in ((hebo, "报名"), (feng, "排候补")):
        page = person.open(path_of(event))
        assert button in page.document.texts["button"]
        person.submit(page, path_of(event, "sign-up"), status=303)
    assert "您是候补，前面还有 0 人" in feng.open(path_of(event))
    assert "名额会给候补的人" in hebo.open(path_of(event)), "one tap gives nothing away"
    hebo.fill_in(path_of(event), path_of(event, "withdrawal"))
    assert "已报名（递补）。" in feng.open(path_of(event))
    assert logged(about=event)[4] == "何炳坤活动 十二月主题党日：何炳坤 退出报名（何炳坤）"


def test_account_without_a_member_cannot_reply(visitor):
    event = published("西樵镇", wants_reply=True)
    assert path_of(event, "reply") not in visitor("gu").open(path_of(event))
    assert "没有和党员对上" in visitor("gu").post(
        path_of(event, "reply"), status=422, answer="attend", hours=str(event.hours)
    )


# -- the recorder


def test_recorder_can_reply_on_behalf_of_members_after_the_deadline(visitor):
    feng, path = visitor("feng"), path_of(published(wants_reply=True, reply_until=now()), "replies")
    feng.fill_in(path, chosen=ticks("何炳坤", "潘秀珍", "罗耀祥"), act="excused", reason="年事已高")
    assert "已代 3 人回复：请假。" in feng.open(path)
    visitor("wen").fill_in(path, chosen=ticks("何炳坤"), act="attend")
    words = feng.open(path).words
    assert "1 参加 2 请假 6 未回复 1 外出" in words
    assert "何炳坤 参加（温家兴代回复）" in words
    assert "罗耀祥 请假（年事已高，冯月好代回复）" in words


def test_recorder_is_warned_before_overwriting_a_newer_reply(visitor):
    event, feng = published(wants_reply=True), visitor("feng")
    path = path_of(event, "replies")
    hebo, pan = ticks("何炳坤", "潘秀珍")
    page = feng.open(path)
    answer(event, "何炳坤")
    values = {"chosen": [hebo, pan], "act": "excused", "reason": "外出"}
    asked = feng.submit(page, path, status=422, **values)
    assert "何炳坤刚回复了参加。仍要改成请假的，请再按一次。" in asked
    assert f'value="{hebo}" checked' in asked
    assert replies(event) == {hebo: (Answer.ATTEND, "")}, "nobody is entered before"
    feng.submit(asked, path, status=303, **values)
    assert set(replies(event).values()) == {(Answer.EXCUSED, "外出")}
    excuse(event, "何炳坤")
    feng.submit(page, path, status=422, chosen=hebo, act="attend")
    answer(event, "何炳坤")
    feng.submit(page, path, status=303, chosen=[hebo, pan], act="attend")  # neither the same answer nor her own
    put_off(event, soon(11))
    assert "活动改到了" in feng.submit(page, path, status=422, **values)


def test_stale_reply_list_cannot_add_or_withdraw_sign_ups_after_a_move(visitor):
    event, feng = activity(), visitor("feng")
    path, (hebo,) = path_of(event, "sign-ups"), ticks("何炳坤")
    out = f"{path}/{hebo}/withdrawal"
    assert "这个人没有报名。" in feng.post(out, hours=str(event.hours))
    page = feng.open(path_of(event, "replies"))
    put_off(event, soon(8))
    asked = feng.submit(page, path, status=422, names="何炳坤")
    feng.submit(asked, path, status=303, names="何炳坤")
    page = feng.open(path_of(event, "replies"))
    put_off(event, soon(9))
    enter(event, "何炳坤")
    assert "活动改到了" in feng.submit(page, out)


def test_reply_list_refuses_an_invalid_selection_or_action(visitor):
    feng, path = visitor("feng"), path_of(published(wants_reply=True), "replies")
    assert "没有勾选人。" in feng.post(
        path, status=422, act="attend", chosen=["999999", "x", "-1", "9" * 40, "", *ticks("谭永福")]
    )
    feng.post(path, status=422, act="perhaps", chosen=ticks("何炳坤"))


def test_phones_of_members_who_have_not_replied_are_shown_on_request_and_logged(visitor):
    event, feng = published(wants_reply=True), visitor("feng")
    member("罗耀祥").phone = "13900003333"
    answer(event, "罗耀祥")
    page = feng.open(path_of(event, "replies"))
    assert "tel:" not in page
    assert re.findall(r"tel:(\d+)", feng.submit(page, path_of(event, "phones")).html) == ["13800001014"]
    assert logged(about=event)[-1] == "冯月好查看了活动 十二月主题党日 未回复人员的电话，1 人"
    assert "没有您可以查看的电话。" in visitor("liang").post(path_of(event, "phones")), "the village reads no numbers"


@pytest.fixture
def shared(context):
    """An event of 东二 that 东一 holds with it."""
    return published(
        "东二",
        today(),
        starts="23:58",
        ends="23:59",
        audience=["东一", "东二"],
        co_holders=[unit("东一")],
        wants_reply=True,
    )


def test_attendance_lists_show_a_recorder_only_the_members_of_their_own_branch(visitor, shared):
    member("谭永福").phone = "13900004444"
    feng = visitor("feng")
    assert path_of(shared, "replies") in feng.open(path_of(shared))
    phones = feng.fill_in(path_of(shared, "replies"), path_of(shared, "phones"), status=200)
    assert "13900004444" not in phones
    sheet = feng.open(path_of(shared, "sign-in-sheet"))
    assert '<td class="long-text">中共西樵镇樵东村东一经济社支部委员会</td>' in sheet, "and no other"
    for page in (phones, sheet, feng.open(path_of(shared, "arrivals"))):
        assert ("何炳坤" in page, "谭永福" in page) == (True, False)


def test_recorder_can_enter_replies_and_arrivals_only_for_own_branch_members(visitor, shared):
    own, other = ticks("何炳坤", "谭永福")
    feng = visitor("feng")
    for path, act in ((path_of(shared, "replies"), "attend"), (path_of(shared, "arrivals"), "arrive")):
        feng.post(path, status=422, chosen=other, act=act)
        feng.post(path, status=303, chosen=[own, other], act=act, hours=str(shared.hours))
    assert (list(replies(shared)), came(shared)) == ([own], {"何炳坤"})
    visitor("wen").post(path, chosen=other, act="arrive", status=303)
    assert " 1 已到" in feng.open(path).words


def test_attendance_lists_of_a_private_event_return_404_for_another_village(visitor):
    event = published("东二", **invited("谭永福"), wants_reply=True)
    for part in ("replies", "arrivals", "sign-in-sheet"):
        visitor("jie").open(path_of(event, part), status=404)


# -- an open activity, as its planner sees it


def test_recorder_manages_sign_ups_for_members_even_after_the_deadline(visitor):
    event, feng = activity(reply_until=now()), visitor("feng")
    path, listed = path_of(event, "sign-ups"), path_of(event, "replies")
    feng.fill_in(listed, path, names="罗耀祥、李丽华、黄国权")
    page = feng.open(listed)
    for text in ("罗耀祥：已报名。", "李丽华：名额已满，已排进候补。", "名额 1 人，已报 1 人，候补 2 人"):
        assert text in page
    feng.submit(page, f"{path}/{member('罗耀祥').id}/withdrawal", status=303)
    assert "已代罗耀祥退出报名。" in feng.open(listed)
    assert "备注 1 李丽华 正式党员 2 3" in feng.open(path_of(event, "sign-in-sheet")).words, "the next one moves up"
    assert logged(about=event)[4:6] == [
        f"冯月好活动 十二月主题党日：{act}（冯月好）" for act in ("黄国权 候补", "罗耀祥 退出报名")
    ]
    assert "没有这人（名册里没有）" in feng.submit(page, path, status=422, names="罗耀祥、没有这人")
    assert "谭永福不在这次活动的报名范围内" in feng.submit(page, path, status=422, names="谭永福")
    put_off(event, soon(-1))
    assert ("代为报名" in page, "代为报名" in feng.open(listed)) == (True, False)


def test_co_hosting_branch_manages_sign_ups_only_for_its_own_members(visitor):
    event = activity("谭永福", capacity=None, unit="东二", audience=["东一", "东二"], co_holders=[unit("东一")])
    rows(SignUp, event)[0].promoted_at = now()
    feng, path = visitor("feng"), path_of(event, "sign-ups")
    assert "谭永福" not in feng.open(path_of(event, "replies"))
    assert "只能代本单位的党员报名" in feng.post(path, names="何炳坤、苏雪梅", hours=str(event.hours))
    feng.post(f"{path}/{member('谭永福').id}/withdrawal", status=404, hours=str(event.hours))


# -- arrivals and paper


def test_recorder_can_enter_and_undo_arrivals_including_scanned_ones(visitor):
    event, feng = published(day=today()), visitor("feng")
    path = path_of(event, "arrivals")
    feng.post(path_of(published(day=today()), "arrivals"), chosen=ticks("潘秀珍"), act="arrive")
    feng.post(path, chosen=ticks("何炳坤", "罗耀祥"), act="arrive")
    arrive(event, member("谭永福"), by=None, at=now())
    page = feng.open(path)
    assert ("已登记 2 人到场。" in page, " 2 已到 1 应到以外" in page.words) == (True, True)
    feng.post(path, chosen=ticks("罗耀祥", "潘秀珍", "谭永福"), act="undo")
    assert "已撤销 2 人的到场。" in feng.open(path)
    assert came(event) == {"何炳坤"}
    assert logged(about=event)[3::2] == [
        f"冯月好活动 十二月主题党日：{act}" for act in ("罗耀祥 到场（冯月好）", "撤销 罗耀祥 的到场")
    ]


def withdraw(clerk, path):
    clerk.fill_in(re.findall(r"/undo/\d+", clerk.open(path).html)[-1])


def test_bulk_replies_keep_existing_reasons_and_can_be_undone(visitor):
    event, feng = published(wants_reply=True), visitor("feng")
    excuse(event, "何炳坤", "去医院复查")
    path, before = path_of(event, "replies"), replies(event)
    feng.fill_in(path, chosen=ticks("何炳坤", "潘秀珍"), act="attend")
    assert set(replies(event).values()) == {(Answer.ATTEND, "")}
    withdraw(feng, path)
    assert replies(event) == before
    feng.fill_in(path, chosen=ticks("何炳坤", "潘秀珍"), act="excused")
    assert replies(event) == before | {member("潘秀珍").id: (Answer.EXCUSED, "")}


def test_stale_arrival_form_does_not_overwrite_a_newer_leave(visitor):
    event, feng = published(day=today(), starts="23:58", ends="23:59", wants_reply=True), visitor("feng")
    path, leave = path_of(event, "replies"), path_of(event, "leave")
    page = feng.open(path)
    assert {"参加", "请假"}.isdisjoint(page.document.texts["button"])
    excuse(event, "何炳坤", is_copied=True)
    feng.submit(page, path, chosen=ticks("何炳坤", "潘秀珍"), act="arrive")
    feng.fill_in(path, chosen=ticks("何炳坤"), act="arrive", seen=None)
    assert ("何炳坤刚请了假" in feng.open(path), came(event)) == (True, {"潘秀珍"})
    feng.fill_in(path, chosen=ticks("何炳坤", "罗耀祥"), act="arrive")
    assert came(event) == {"潘秀珍", "何炳坤", "罗耀祥"}
    withdraw(feng, path)
    assert came(event) == {"潘秀珍"}
    assert "请选择请假人。" in feng.fill_in(path, leave, status=422)
    feng.fill_in(path, leave, status=422, member_id=member("谭永福").id)
    feng.fill_in(path, leave, member_id=member("潘秀珍").id, reason="发烧")
    assert (came(event), replies(event)[member("潘秀珍").id]) == (set(), (Answer.EXCUSED, "发烧"))


def test_notice_names_the_limit_and_the_clerk_is_asked_to_tell_a_promoted_member(visitor):
    event, feng = activity("何炳坤", "李丽华", "潘秀珍"), visitor("feng")
    path = f"/calendar/events/{event.id}"
    assert "，名额 1 人" in feng.open(f"{path}/text")
    assert "请告诉本人" not in feng.open(f"{path}/replies")
    for leaving, promoted in (("何炳坤", "李丽华"), ("李丽华", "潘秀珍")):
        feng.post(f"{path}/sign-ups/{member(leaving).id}/withdrawal", hours=str(event.hours))
        assert f"请告诉本人：{promoted}。" in feng.open(f"{path}/replies")


def test_ticking_more_arrivals_and_undoing_them_needs_no_more_statements(visitor, statements):
    def count_for(*names):
        path, chosen = path_of(published(day=today()), "arrivals"), ticks(*names)
        page = feng.open(path)
        with statements() as seen:
            feng.fill_in(undo_link(feng.open(feng.submit(page, path, status=303, chosen=chosen).location)))
        return sum("event_arrival" in statement or "audit_entry" in statement for statement in seen)

    feng = visitor("feng")
    count_for("罗耀祥")
    assert count_for("罗耀祥", "李丽华") == count_for("罗耀祥", "李丽华", "黄国权", "何炳坤")
