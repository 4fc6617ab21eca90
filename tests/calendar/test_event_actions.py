"""One event from draft to end: what it needs, what its changes say, and what cannot be."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from tests.actions import (
    cancel_event,
    edit_event,
    mark_held,
    mark_unrecorded,
    move_event,
    plan_event,
    publish_event,
    restore_event,
    usual,
)
from tests.calendar.answers import answer, enter
from tests.calendar.conftest import at, log_of, told_of, unit_named
from tests.cast import member, one
from xiqiao.calendar.artworks import Artwork
from xiqiao.calendar.date_format import event_time_text, short_day
from xiqiao.calendar.event_actions import discard_draft, drop_events, invite_anew, revocable_ids, take_back_event
from xiqiao.calendar.event_plan import audience_text, plan_of, refuse_plan, whose_of
from xiqiao.calendar.models import Arrival, Audience, EventState, Kind, Whose
from xiqiao.calendar.queries import changes_of
from xiqiao.core.clock import now
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refusal_of
from xiqiao.organisation.models import Ending
from xiqiao.resources.models import Lecturer, Place, Route

DAY = date(2026, 12, 5)
SUNDAY = date(2026, 12, 6)


def edit(event, reason="", by=None, **values):
    edit_event(event, replace(plan_of(event), **values), reason=reason, drawn_from=event.version, by=by)


# -- planning


def test_what_no_event_can_be_is_refused_with_a_sentence(draw_up):
    gone, theme = unit_named("东二"), draw_up().theme
    gone.ended_on, gone.ending, gone.ending_basis = DAY - ONE_DAY, Ending.DISSOLVED, "批复"
    theme.since_year = theme.until_year = 2026
    event = plan_event(draw_up(day=DAY, ends_at=at(DAY + 184 * ONE_DAY), reply_until=at(DAY)))
    refuse_plan(draw_up("东二", gone.ended_on))
    for more, sentence in (
        ({"ends": "14:30"}, "结束时间应在开始时间之后"),
        ({"ends_at": event.ends_at + timedelta(minutes=1)}, "最长半年"),
        ({"day": date(2025, 12, 31)}, "在2025年没有启用"),
        ({"day": date(2027, 1, 1), "starts": "7:00"}, "在2027年没有启用"),
        ({"kinds": ()}, "至少选一个类别"),
        ({"audience": ()}, "请选择参加的单位"),
        ({"capacity": 30}, "只有自愿报名的活动可以限名额"),
        ({"audience": ["东二"], "starts": "7:00"}, "东二已经撤销"),
        ({"co_holders": [gone]}, "东二已经撤销"),
        ({"unit": "东二", "audience": ["东一"]}, "东二已经撤销"),
        ({"reply_until": at(DAY, "14:31")}, "回复截止应在活动开始以前"),
        ({"ends": "24:00", "artworks_until": SUNDAY}, "收作品最晚到活动最后一天"),
    ):
        plan = draw_up(**{"day": DAY, **more})
        assert sentence in refusal_of(plan_event, plan), more
        with pytest.raises(RuleBroken, match=sentence):
            edit(event, **vars(plan))


def test_several_kinds_at_once_are_for_the_widest_circle():
    widening = [Whose.COMMITTEE, Whose.GROUP, Whose.MEMBERS, Whose.ANYBODY]
    for count, whose in enumerate(widening, 1):
        assert whose_of([Kind(whose=each) for each in widening[:count]]) is whose


def test_the_audience_has_its_words_and_the_layer_of_its_largest_unit(draw_up):
    for plan, text in (
        (
            draw_up("樵东村", audience=["东一", "东二"], kinds=["committee_meeting", "party_lecture"]),
            "支部：东一、东二党员",
        ),
        (draw_up(kinds=["committee_meeting"]), "支部：东一支委会委员"),
        (draw_up(audience=["樵东村", "东一"]), "村（社区）：樵东村、东一党员"),
        (draw_up("樵园社区", audience=[], guest="西樵中学"), "村（社区）：西樵中学"),
        (draw_up("党建办"), "全镇：党建办党员"),
        (draw_up(audience=["西樵镇", "樵东村"], audience_kind=Audience.OPEN), "全镇：自愿报名（全镇）"),
        (draw_up("西樵镇", audience=[], audience_kind=Audience.INVITED), "支部：受邀人员 0 人"),
    ):
        event = plan_event(plan)
        assert f"{event.layer.label}：{audience_text(event)}" == text


# -- making it known


def test_each_step_is_told_old_and_new_and_logged_with_who_took_it(draw_up, person):
    feng = person("feng")
    event = plan_event(draw_up(day=DAY, title="党课", place_words="", audience_kind=Audience.OPEN), by=feng)
    publish_event(event, by=feng)
    edit(event, "停电", feng, place_words="祠堂")
    edit(event, "培训", feng, starts_at=at(DAY, "16:00"), ends_at=at(DAY, "17:00"))
    move_event(event, at(SUNDAY), at(SUNDAY, "16:00"), "台风", by=feng)
    assert (event.state, event.reason) == (EventState.MOVED, "台风")
    move_event(event, at(DAY), at(DAY, "16:00"), "没来", by=feng)
    assert (event.state, event.reason, event.told_starts_at) == (EventState.PUBLISHED, "", None)
    cancel_event(event, "暴雨", by=feng)
    restore_event(event, "雨停", by=feng)
    assert (event.reason, event.sequence, event.created_by_name) == ("", 6, "冯月好")
    first, late, sunday = (
        "2026年12月5日（周六）14:30–16:00",
        "2026年12月5日（周六）16:00–17:00",
        "2026年12月6日（周日）14:30–16:00",
    )
    assert told_of(event) == [
        f"冯月好发布|{first}，地点另行通知。",
        f"冯月好内容变更|{first}，地点：无 → 祠堂。原因：停电",
        f"冯月好改期2026-12-05|时间：{first} → {late}。原因：培训。报过名的，要来请再报一次。",
        f"冯月好改期2026-12-05|时间：{late} → {sunday}。原因：台风。报过名的，要来请再报一次。",
        f"冯月好恢复2026-12-06|时间：{sunday} → {first}。原因：没来。照原来的时间举行，祠堂。",
        f"冯月好取消|{first}的活动取消。原因：暴雨",
        f"冯月好恢复|活动照常举行：{first}，祠堂。雨停",
    ]
    assert log_of(event) == [
        f"冯月好安排了活动 党课（{first}）",
        f"冯月好发布了活动 党课（{first}）",
        "冯月好修改了活动 党课{'地点': ['', '祠堂']}",
        f"冯月好修改了活动 党课{{'时间': ['{first}', '{late}']}}",
        f"冯月好活动 党课 从{late}改到{sunday}：台风",
        f"冯月好活动 党课 从{sunday}改到{first}：没来",
        "冯月好取消了活动 党课：暴雨",
        "冯月好恢复了活动 党课：雨停",
    ]


def test_a_publication_is_taken_back_for_half_an_hour_unless_somebody_has_responded(publish):
    events = fresh, replied, entered, came, painted, cancelled = [
        publish(wants_reply=True, audience_kind=kind) for kind in (Audience.UNITS, Audience.UNITS, Audience.OPEN) * 2
    ]
    answer(replied, "罗耀祥")
    enter(entered, "罗耀祥")
    db.session.add(Arrival(event_id=came.id, member_id=1, at=now(), by_name=""))
    db.session.add(Artwork(event_id=painted.id, account_id=1, author="", title="", text="诗", sent_at=now()))
    cancel_event(cancelled, "停办")
    for minutes, revocable in ((29, {fresh.id}), (30, set())):
        assert revocable_ids(events, fresh.published_at + timedelta(minutes=minutes)) == revocable
    assert "请用“取消活动”" in refusal_of(usual(take_back_event), replied)
    usual(drop_events)([fresh], "排错了")
    assert fresh.version == 3
    assert log_of(fresh)[2:] == ["系统撤回了刚发布的活动 十二月主题党日", "系统删除了活动草稿 十二月主题党日"]


def test_what_is_not_ready_is_not_published(draw_up):
    hall, route, lecturer = one(Place, id=1), one(Route, id=1), one(Lecturer, id=1)
    new_hall = one(Place, id=2)
    hall.opened_on = new_hall.opened_on = SUNDAY
    for resource, day in ((hall, SUNDAY), (route, DAY), (lecturer, DAY)):
        resource.closed_on, resource.closing_reason = day, "停用"
    for day, more, sentence in (
        (DAY, {"theme": "游红色西樵", "teaching": "  "}, "要写明教学内容"),
        (DAY, {"audience_kind": Audience.INVITED}, "还没有写明邀请谁"),
        (DAY, {"place": hall}, "那天还没有启用"),
        (DAY, {"place": new_hall}, "那天还没有启用"),
        (SUNDAY, {"place": hall, "route": route}, f"“{route.name}”只用到{short_day(DAY)}"),
        (SUNDAY, {"lecturer": lecturer}, "“何炳坤”只用到"),
    ):
        assert sentence in refusal_of(publish_event, plan_event(draw_up(day=day, **more))), more


def test_a_draft_waits_for_the_lecturer_who_was_asked_as_long_as_it_has_one(draw_up):
    event = plan_event(draw_up(lecturer=one(Lecturer, name="何炳坤")))
    event.asked_at, event.reason = now(), "不能来"
    assert "在等何炳坤答复" in refusal_of(publish_event, event)
    event.lecturer = None
    publish_event(event)
    assert (event.asked_at, event.reason) == (None, "")


# -- changing it


def test_all_of_a_plan_is_stored_and_logged_and_people_are_told_what_matters_to_them(publish):
    event = publish(day=DAY, title="党日", place_words="")
    silent = {name: name for name in ("content", "teaching", "cost", "contact", "guest")}
    silent |= {
        "lecturer": one(Lecturer, id=1),
        "wants_reply": True,
        "reply_until": at(DAY, "7:00"),
        "artworks_until": DAY,
        "kinds": [one(Kind, name="党课")],
        "co_holders": [unit_named("东二")],
    }
    edit(event, **silent)
    assert log_of(event)[-1] == (
        "系统修改了活动 党日{'内容': ['', 'content'], '回复截止': ['', '2026-12-05 07:00'], '外单位': ['', 'guest'], "
        "'承办': ['东一', '东一、东二'], '收作品到哪天': ['', '2026-12-05'], '教学内容': ['', 'teaching'], "
        "'类别': ['主题党日', '党课'], '联系人': ['', 'contact'], '讲师': ['', '何炳坤'], '费用来源': ['', 'cost'], "
        "'需要回复': ['否', '是']}"
    )
    told = {
        "title": "党课",
        "place": one(Place, id=1),
        "route": one(Route, id=1),
        "online": "腾讯会议",
        "audience": Audience.OPEN,
        "capacity": 9,
        "contact_phone": "13800000001",
        "invitees": [member("何炳坤")],
    }
    edit(event, **told)
    assert vars(plan_of(event)).items() >= (silent | told | {"invitees": []}).items()
    assert event.state is EventState.PUBLISHED
    assert told_of(event)[1:] == [
        "系统内容变更|2026年12月5日（周六）14:30–16:00，名称：党日 → 党课；阵地：无 → 西樵镇委党校；"
        "线路：无 → 初心如磐·红色岁月线；线上方式：无 → 腾讯会议；参加范围：东一党员 → 自愿报名（东一）。"
    ]


def test_a_change_needs_a_reason_for_another_time_and_leaves_the_event_fit_to_publish(publish):
    with pytest.raises(RuleBroken, match="请写明原因"):
        edit(publish(day=DAY), ends_at=at(DAY, "17:00"))
    with pytest.raises(RuleBroken, match="请写明原因"):
        edit(publish(starts="0:00", ends="24:00"), is_whole_day=True)
    with pytest.raises(RuleBroken, match="还没有写明邀请谁"):
        edit(publish(), audience=Audience.INVITED)
    assert refusal_of(move_event, publish(), at(DAY), at(DAY, "16:00"), "") == "改了时间，请写明原因。"
    assert refusal_of(cancel_event, publish(), "") == "请写明取消的原因。"


def test_people_who_signed_up_or_wait_keep_an_event_open(publish):
    event = publish(audience_kind=Audience.OPEN, capacity=1)
    enter(event, "罗耀祥")
    enter(event, "李丽华")
    with pytest.raises(RuleBroken, match="已有 2 人报名，不能改成“单位内的党员”"):
        edit(event, audience=Audience.UNITS, capacity=None)


def test_another_guest_in_place_of_one_is_a_change_and_is_told(publish, draw_up):
    guests = [member("何炳坤"), member("麦小苗")]
    event, draft = publish(audience_kind=Audience.INVITED, invitees=guests[:1]), plan_event(draw_up())
    edit(event, invitees=guests[1:])
    for invited in (event, event, draft):
        usual(invite_anew)(invited, guests)
    assert (event.sequence, event.version, event.invitees, told_of(draft)) == (2, 4, guests, [])
    assert told_of(event)[-1] == "系统内容变更|参加范围：受邀人员 1 人 → 受邀人员 2 人。"
    assert log_of(event)[-1].endswith("['受邀人员 1 人', '受邀人员 2 人']}")
    cancel_event(event, "停办")
    assert "不能再改" in refusal_of(usual(invite_anew), event, [])


def test_deadlines_move_by_whole_days_and_stay_within_the_event(publish):
    event = publish(day=SUNDAY, reply_until=at(SUNDAY, "9:00"), artworks_until=SUNDAY)
    for day, starts, deadline in ((DAY, "15:00", "9:00"), (SUNDAY, "7:00", "7:00"), (DAY, "19:00", "19:00")):
        move_event(event, at(day, starts), at(day, "24:00"), "场地")
        assert (event.day, event.last_day, event.reply_until, event.artworks_until) == (
            day,
            day,
            at(day, deadline),
            DAY,
        )


def test_hours_given_to_a_whole_day_are_told_and_a_whole_day_stays_one(publish):
    for starts, ends, text in (
        ("0:00", "24:00", "全天"),
        ("0:00", "11:00", "00:00–11:00"),
        ("9:00", "24:00", "09:00–00:00"),
    ):
        event = publish(day=DAY, starts="0:00", ends="24:00", is_whole_day=True)
        move_event(event, at(SUNDAY, starts), at(SUNDAY, ends), "台风")
        assert told_of(event)[-1].endswith(f"（周六）全天 → 2026年12月6日（周日）{text}。原因：台风")


# -- ending it


def test_a_day_that_is_still_open_is_so_after_a_cancellation_that_is_taken_back(publish):
    event = publish(day=DAY, ends="240:00")
    event.is_provisional = True  # as a plan has it: on one of these days
    cancel_event(event, "台风")
    restore_event(event, "台风没来")
    assert event.has_open_day
    cancel_event(event, "台风")
    move_event(event, at(DAY), at(DAY, "16:00"), "台风没来")
    assert (event.state, event.has_open_day) == (EventState.MOVED, False)


def test_what_was_cancelled_and_is_held_elsewhere_is_never_told_with_the_old_place(publish):
    for said, place_id in (("东一祠堂", None), ("樵山文化中心报告厅", 2)):
        event = publish(day=DAY, place=one(Place, id=1))
        cancel_event(event, "停电")
        restore_event(event, "换了地方", said)
        assert (told_of(event)[-1], event.place_id) == (
            f"系统恢复|活动照常举行：{event_time_text(event)}，{said}。换了地方",
            place_id,
        )


def test_what_was_cancelled_and_is_held_another_day_is_told_as_one_thing_and_counts_from_there(publish):
    event = publish(day=DAY, place_words="祠堂")
    cancel_event(event, "停电")
    move_event(event, at(SUNDAY), at(SUNDAY, "16:00"), "来电了")
    assert told_of(event)[-1] == f"系统恢复2026-12-05|活动照常举行：{event_time_text(event)}，祠堂。原因：来电了"
    cancel_event(event, "停电")
    restore_event(event, "来电了")
    for ends, state in (("17:00", EventState.MOVED), ("16:00", EventState.PUBLISHED)):
        move_event(event, at(SUNDAY), at(SUNDAY, ends), "场地")
        assert event.state is state


VERBS = {
    "publish": publish_event,
    "edit": lambda event: edit(event, "改", ends_at=event.ends_at + ONE_DAY),
    "move": lambda event: move_event(event, at(DAY, "9:00"), at(DAY, "10:00"), "改"),
    "cancel": lambda event: cancel_event(event, "改"),
    "restore": lambda event: restore_event(event, "改"),
    "hold": mark_held,
    "unrecord": mark_unrecorded,
    "discard": lambda event: discard_draft(event, by=None),
}
#: The verbs that lead to a state, and what each of `VERBS` makes of it. -: refused; =: nothing happens.
WORKFLOW = {
    "": "published draft draft - - - = gone",
    "publish": "- moved moved cancelled - held = -",
    "publish edit": "- moved moved cancelled - held = -",
    "publish cancel": "- - moved - published - = -",
    "publish hold": "- - - - - = published -",
}


def test_the_workflow_is_this_table(draw_up):
    for steps, outcomes in WORKFLOW.items():
        for verb, outcome in zip(VERBS, outcomes.split(), strict=True):
            event = plan_event(draw_up(day=DAY))
            for step in steps.split():
                VERBS[step](event)
            entries, version, changed_at = len(log_of(event)), event.version, event.changed_at
            refusal = refusal_of(VERBS[verb], event)
            is_done = len(log_of(event)) > entries
            state = event.state.value if event in db.session else "gone"
            assert (state if is_done else "-" if refusal else "=") == outcome, (steps, verb)
            is_changed = is_done and verb != "discard"
            assert (event.version - version, event.changed_at > changed_at) == (
                is_changed,
                is_changed and verb != "publish",
            )


def test_an_edit_that_fixes_the_day_says_that_it_was_open(publish, draw_up):
    event = publish(day=DAY, starts="0:00", ends="72:00", is_whole_day=True)
    event.is_provisional = True
    edit_event(event, draw_up(day=DAY), reason="", drawn_from=event.version)
    assert changes_of(event.id)[0].sentence.startswith("时间：2026年12月5日至7日（日子待定） → ")
    assert not event.has_open_day


def test_another_place_or_lecturer_of_the_same_name_is_a_change(publish):
    for name, model in (("place", Place), ("lecturer", Lecturer)):
        first, namesake = one(model, id=1), one(model, id=7)
        namesake.name = first.name
        event = publish(**{name: first})
        edit(event, **{name: namesake})
        assert "修改了活动" in log_of(event)[-1], name
