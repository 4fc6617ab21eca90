"""One event from draft to end: what it needs, what its changes say, and what cannot be."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.actions import (
    cancel_event,
    edit_event,
    mark_held,
    mark_unrecorded,
    move_event,
    plan_event,
    publish_event,
    restore_event,
)
from tests.calendar.conftest import at, loaded
from tests.cast import member
from xiqiao.audit.models import Entry
from xiqiao.calendar.date_format import event_time_text
from xiqiao.calendar.event_actions import discard_draft, invite_anew, revocable_ids
from xiqiao.calendar.event_plan import audience_text, layer_of, plan_of, refuse_plan, whose_of
from xiqiao.calendar.models import Audience, Change, EventState, Kind, Layer, Whose
from xiqiao.calendar.queries import changes_of
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.resources.models import Lecturer, Place

DAY = date(2026, 12, 5)


def acts_of(event):
    return list(db.session.scalars(select(Entry.act).where(Entry.ref_kind == "event", Entry.ref_id == event.id)))


# -- planning


@pytest.mark.parametrize(
    ("more", "sentence"),
    [
        ({"starts": "16:00", "ends": "14:30"}, "结束时间应在开始时间之后"),
        ({"starts": "14:30", "ends": "14:30"}, "结束时间应在开始时间之后"),
        ({"ends_at": at(DAY + timedelta(days=184), "14:31")}, "最长半年"),
        ({"kinds": ()}, "至少选一个类别"),
        ({"audience": ()}, "请选择参加的单位"),
        ({"capacity": 30}, "只有自愿报名的活动可以限名额"),
        ({"reply_until": at(DAY, "15:00"), "day": DAY}, "回复截止应在活动开始以前"),
        ({"artworks_until": DAY + timedelta(days=1)}, "收作品最晚到活动最后一天"),
        ({"ends": "24:00", "artworks_until": DAY + timedelta(days=1)}, "收作品最晚到活动最后一天"),
    ],
)
def test_what_no_event_can_be_is_refused_with_a_sentence(draw_up, more, sentence):
    with pytest.raises(RuleBroken, match=sentence):
        plan_event(draw_up(**{"day": DAY, **more}))
    event = plan_event(draw_up(day=DAY, ends_at=at(DAY + timedelta(days=184))))
    with pytest.raises(RuleBroken, match=sentence):
        edit_event(event, draw_up(**{"day": DAY, **more}), reason="", drawn_from=event.version)


def test_a_theme_is_used_in_its_years_only(draw_up):
    plan = draw_up(day=DAY)
    plan.theme.until_year = 2025
    with pytest.raises(RuleBroken, match="在2026年没有启用"):
        plan_event(plan)


def test_a_unit_takes_part_until_its_last_day(draw_up):
    plan = draw_up(day=DAY, audience=["东二"])
    plan.audience_units[0].ended_on = DAY
    refuse_plan(plan)
    with pytest.raises(RuleBroken, match="东二已经撤销"):
        refuse_plan(replace(plan, starts_at=at(DAY, "24:00"), ends_at=at(DAY, "25:00")))


def test_an_end_at_midnight_belongs_to_the_day_before(draw_up):
    last_day = DAY + timedelta(days=1)
    event = plan_event(draw_up(day=DAY, ends="48:00", artworks_until=last_day))
    assert (event.day, event.last_day) == (DAY, last_day)


@pytest.mark.parametrize(
    ("keys", "whose"),
    [
        (("members_meeting",), Whose.MEMBERS),
        (("committee_meeting",), Whose.COMMITTEE),
        (("committee_meeting", "party_lecture"), Whose.MEMBERS),
        (("group_meeting",), Whose.GROUP),
        (("activity", "committee_meeting"), Whose.ANYBODY),
    ],
)
def test_several_kinds_at_once_are_for_the_widest_circle(context, keys, whose):
    assert whose_of(list(db.session.scalars(select(Kind).where(Kind.key.in_(keys))))) is whose


@pytest.mark.parametrize(
    ("unit", "audience", "layer"),
    [
        ("东一", ["东一"], Layer.BRANCH),
        ("机关一支部", ["机关一支部"], Layer.BRANCH),
        ("樵东村", ["樵东村"], Layer.VILLAGE),
        ("樵东村", ["东一", "东二"], Layer.BRANCH),
        ("西樵镇", ["西樵镇"], Layer.TOWN),
        ("西樵镇", ["樵东村", "樵西村"], Layer.VILLAGE),
    ],
)
def test_the_layer_is_that_of_the_largest_unit_it_is_for(draw_up, unit, audience, layer):
    assert layer_of(draw_up(unit, audience=audience)) is layer


# -- making it known


def test_publishing_says_when_and_where(publish):
    event = publish(day=DAY)
    (change,) = changes_of(event.id)
    assert change.what is Change.PUBLISHED
    assert change.sentence == "2026年12月5日（周六）14:30–16:00，东一党群服务站。"
    assert [event.state_at(moment) for moment in (event.starts_at, event.ends_at)] == [event.state, EventState.HELD]
    assert [event.is_coming(moment) for moment in (at(DAY, "14:29"), event.starts_at)] == [True, False]
    assert not revocable_ids([event], event.published_at + timedelta(minutes=30))


@pytest.mark.parametrize(
    ("more", "sentence"),
    [
        ({"theme": "游红色西樵"}, "要写明教学内容"),
        ({"theme": "游红色西樵", "teaching": "  "}, "要写明教学内容"),
        ({"audience": (), "audience_kind": Audience.INVITED}, "还没有写明邀请谁"),
    ],
)
def test_what_is_not_ready_is_not_published(draw_up, more, sentence):
    event = plan_event(draw_up(**more))
    with pytest.raises(RuleBroken, match=sentence):
        publish_event(event)


# -- changing it


def test_another_time_of_a_published_event_needs_a_reason_and_is_told_old_and_new(publish, draw_up):
    event = publish(day=DAY)
    later = draw_up(day=DAY, starts="15:00", ends="16:30")
    with pytest.raises(RuleBroken, match="请写明原因"), db.session.begin_nested():
        edit_event(event, later, reason="", drawn_from=event.version)
    db.session.expire_all()
    event = loaded(event.id)
    edit_event(event, later, reason="下午有培训", drawn_from=event.version)
    assert (event.state, event.reason, event.sequence) == (EventState.MOVED, "下午有培训", 1)
    assert changes_of(event.id)[0].sentence == (
        "时间：2026年12月5日（周六）14:30–16:00 → 2026年12月5日（周六）15:00–16:30。原因：下午有培训"
    )


def test_what_does_not_matter_to_those_who_come_is_changed_without_a_word(publish, draw_up):
    event = publish(day=DAY)
    edit_event(event, draw_up(day=DAY, content="先学后议。"), reason="", drawn_from=event.version)
    assert (event.state, event.sequence, len(changes_of(event.id))) == (EventState.PUBLISHED, 0, 1)
    assert acts_of(event)[-1] == "event.edited"


def test_another_place_is_told_and_the_event_is_not_called_moved(publish, draw_up):
    event = publish(day=DAY)
    edit_event(event, draw_up(day=DAY, place_words="村委会二楼"), reason="", drawn_from=event.version)
    assert (event.state, event.sequence) == (EventState.PUBLISHED, 1)
    assert changes_of(event.id)[0].sentence == f"{event_time_text(event)}，地点：东一党群服务站 → 村委会二楼。"


def test_another_guest_in_place_of_one_is_a_change_and_is_told(publish):
    event = publish(audience_kind=Audience.INVITED, invitees=[member("何炳坤")])
    edit_event(event, replace(plan_of(event), invitees=[member("麦小苗")]), reason="", drawn_from=event.version)
    assert (event.sequence, acts_of(event)[-1]) == (1, "event.edited")
    for _ in range(2):
        invite_anew(event, [member("何炳坤")], by=None, at=now())
    assert (event.sequence, event.invitees) == (2, [member("何炳坤")])
    cancel_event(event, "停办")
    with pytest.raises(RuleBroken, match="不能再改"):
        invite_anew(event, [], by=None, at=now())


def test_deadlines_move_by_whole_days_and_stay_within_the_event(publish):
    event, eve = publish(day=DAY, reply_until=at(DAY, "0:00"), artworks_until=DAY), DAY - timedelta(days=1)
    move_event(event, at(eve, "15:00"), at(eve, "16:00"), "场地")
    assert (event.reply_until, event.artworks_until) == (at(eve, "0:00"), eve)
    event.reply_until = event.starts_at
    move_event(event, at(DAY, "19:00"), at(DAY, "20:00"), "场地")
    assert event.reply_until == event.starts_at


def test_hours_given_to_a_whole_day_are_told_and_a_whole_day_stays_one(publish):
    event, later = publish(day=DAY, starts="0:00", ends="24:00", is_whole_day=True), DAY + timedelta(days=1)
    move_event(event, at(later, "0:00"), at(later, "24:00"), "台风")
    assert event_time_text(event) == "2026年12月6日（周日）全天"
    move_event(event, at(later, "9:00"), at(later, "11:00"), "场地")
    assert (
        changes_of(event.id)[0].sentence
        == "时间：2026年12月6日（周日）全天 → 2026年12月6日（周日）09:00–11:00。原因：场地"
    )


# -- ending it


def test_a_day_that_is_still_open_is_so_after_a_cancellation_that_is_taken_back(publish):
    event = publish(day=DAY, ends_at=at(DAY + timedelta(days=9)))
    event.is_provisional = True  # as a plan has it: on one of these days
    cancel_event(event, "台风")
    restore_event(event, "台风没来")
    assert event.has_open_day


def test_what_was_cancelled_and_is_held_elsewhere_is_never_told_with_the_old_place(publish):
    for said, where in (("东一祠堂", "东一祠堂"), ("樵山文化中心报告厅", "樵山文化中心报告厅"), ("", "祠堂")):
        event = publish(day=DAY, place_words="祠堂")
        cancel_event(event, "停电")
        restore_event(event, "换了地方", said)
        db.session.flush()
        assert changes_of(event.id)[0].sentence == f"活动照常举行：{event_time_text(event)}，{where}。换了地方", said
        assert bool(event.place) is (said == "樵山文化中心报告厅"), "a place on the list is taken"


def test_what_was_cancelled_and_is_held_another_day_is_told_as_one_thing(publish):
    event = publish(day=DAY, place_words="祠堂")
    cancel_event(event, "停电")
    move_event(event, at(DAY, "9:00"), at(DAY, "10:00"), "来电了")
    db.session.flush()
    change = changes_of(event.id)[0]
    assert change.what is Change.RESTORED, "or the cancellation would still be news"
    assert change.sentence == f"活动照常举行：{event_time_text(event)}，祠堂。原因：来电了"


VERBS = {
    "publish": lambda event, plan: publish_event(event),
    "edit": lambda event, plan: edit_event(event, plan, reason="改", drawn_from=event.version),
    "move": lambda event, plan: move_event(event, at(DAY, "9:00"), at(DAY, "10:00"), "改"),
    "cancel": lambda event, plan: cancel_event(event, "改"),
    "restore": lambda event, plan: restore_event(event, "改"),
    "mark_held": lambda event, plan: mark_held(event),
    "mark_unrecorded": lambda event, plan: mark_unrecorded(event),
    "discard": lambda event, plan: discard_draft(event, by=None),
}
#: What each verb makes of each state; None: refused.
WORKFLOW = {
    ("draft", "publish"): "published", ("draft", "edit"): "draft", ("draft", "move"): "draft",
    ("draft", "discard"): "gone",
    ("published", "edit"): "moved", ("published", "move"): "moved", ("published", "cancel"): "cancelled",
    ("published", "mark_held"): "held",
    ("moved", "edit"): "moved", ("moved", "move"): "moved", ("moved", "cancel"): "cancelled",
    ("moved", "mark_held"): "held",
    ("cancelled", "restore"): "published", ("cancelled", "move"): "moved",
    ("held", "mark_held"): "held", ("held", "mark_unrecorded"): "published",
    **{(state, "mark_unrecorded"): state for state in ("draft", "published", "moved", "cancelled")},
}  # fmt: skip


@pytest.mark.parametrize("verb", VERBS)
@pytest.mark.parametrize("state", [state.value for state in EventState])
def test_the_workflow_is_this_table(draw_up, state, verb):
    event = plan_event(draw_up(day=DAY))
    if state != "draft":
        publish_event(event)
    if state == "moved":
        move_event(event, at(DAY, "8:00"), at(DAY, "9:30"), "提前")
    elif state == "cancelled":
        cancel_event(event, "台风")
    elif state == "held":
        mark_held(event)
    db.session.flush()
    wanted = WORKFLOW.get((state, verb))
    old_values, version, changed_at = len(acts_of(event)), event.version, event.changed_at
    if wanted is None:
        with pytest.raises(RuleBroken):
            VERBS[verb](event, draw_up(day=DAY, starts="10:00", ends="11:00"))
        assert len(acts_of(event)) == old_values
        return
    VERBS[verb](event, draw_up(day=DAY, starts="10:00", ends="11:00"))
    db.session.flush()
    is_again = verb.startswith("mark_") and state == wanted
    assert len(acts_of(event)) == old_values + (not is_again)
    is_changed = not is_again and verb != "discard"
    assert (event.version - version, event.changed_at > changed_at) == (is_changed, is_changed and verb != "publish")
    assert ("gone" if event not in db.session else event.state.value) == wanted


# -- words and warnings


def test_the_audience_in_words(draw_up):
    for text, plan in {
        "东一党员": draw_up("东一"),
        "全镇党员": draw_up("西樵镇"),
        "东一、东二党员": draw_up("樵东村", audience=["东一", "东二"]),
        "东一支委会委员": draw_up("东一", kinds=("committee_meeting",)),
        "自愿报名（全镇）": draw_up("西樵镇", audience_kind=Audience.OPEN),
    }.items():
        assert audience_text(plan_event(plan)) == text


def test_an_edit_that_fixes_the_day_says_that_it_was_open(publish, draw_up):
    event = publish(day=DAY, starts="0:00", ends="72:00", is_whole_day=True)
    event.is_provisional = True
    edit_event(event, draw_up(day=DAY), reason="", drawn_from=event.version)
    assert changes_of(event.id)[0].sentence.startswith("时间：2026年12月5日至7日（日子待定） → ")
    assert not event.has_open_day


def test_another_place_or_lecturer_of_the_same_name_is_a_change(publish):
    for name, model in (("place", Place), ("lecturer", Lecturer)):
        first, namesake = db.session.scalars(select(model).order_by(model.id).limit(2)).unique()
        namesake.name = first.name
        event = publish(**{name: first})
        edit_event(event, replace(plan_of(event), **{name: namesake}), reason="", drawn_from=event.version)
        assert "event.edited" in acts_of(event), name
