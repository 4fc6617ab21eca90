"""An act on many events: done some at a time, and taken back as one."""

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.actions import cancel_event, edit_event, move_event, plan_event
from tests.calendar.answers import answer, enter, excuse, member, states
from tests.calendar.conftest import at, events_of, loaded, unit_named
from tests.cast import one
from xiqiao.calendar import acts
from xiqiao.calendar.act_models import ActEventState, ActKind, ActState
from xiqiao.calendar.act_queries import ActCounts, counts_of, lacking_events, lacking_rows, rows_of, units_by_outcome
from xiqiao.calendar.act_words import OWN_HALL
from xiqiao.calendar.acts import store_act, take_back
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.event_actions import discard_draft
from xiqiao.calendar.event_plan import plan_of, texts_of
from xiqiao.calendar.models import Answer, Audience, EventState
from xiqiao.calendar.participants import expected_people
from xiqiao.calendar.queries import changes_of, hall_of
from xiqiao.calendar.replies import summary_of
from xiqiao.calendar.sign_ups import sign_ups_of
from xiqiao.core.clock import now, today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.jobs.worker import run_next_job
from xiqiao.resources.models import Lecturer

DAY = later(today().replace(day=5), months=3)
BRANCHES = ("东一", "东二", "西一")


def all_of(act, state):
    return [(row.event_id, row.why) for row in rows_of(act, state)]


def act_on(events, kind=ActKind.MOVE, *, day=None, **asked):
    asked = {"by_days": 1, "day": day} | asked
    new_act = store_act(
        kind,
        [(event.id, event.unit_id) for event in events],
        title="台风",
        reason="台风",
        by=None,
        at=now(),
        asked=asked,
    )
    db.session.commit()
    return new_act


def undo(act, person):
    take_back(act, by=person("zhou"), at=now())
    db.session.commit()
    while run_next_job():
        pass


@pytest.fixture
def three(publish):
    return [publish(unit, DAY, wants_reply=True) for unit in BRANCHES]


def test_all_are_moved_and_back_again_as_if_nothing_had_happened(three, person):
    old_values, versions = [texts_of(event) for event in three], [event.version + 2 for event in three]
    uids, sequences = [event.uid for event in three], [event.sequence for event in three]
    three[0].day_off = DAY
    act = act_on(three, day_off=str(DAY + timedelta(days=1)))
    assert {(event.day, event.state) for event in three} == {(DAY + timedelta(days=1), EventState.MOVED)}
    assert act.unit.short_name == "西樵镇"
    undo(act, person)
    restored = [loaded(event.id) for event in three]
    assert [texts_of(event) for event in restored] == old_values
    assert [event.day_off for event in restored] == [DAY, None, None]
    assert {(event.state, event.reason) for event in restored} == {(EventState.PUBLISHED, "")}
    assert ([event.uid for event in restored], [event.version for event in restored]) == (uids, versions)
    assert [event.sequence for event in restored] == [number + 2 for number in sequences], "programs take the newer one"
    assert (act.state, counts_of(act.id)) == (ActState.UNDONE, ActCounts(undone=3))


def test_answers_for_the_old_day_count_again_and_those_for_the_other_do_not(three, person):
    event = three[0]
    answer(event, "罗耀祥")
    excuse(event, "李丽华")
    act = act_on(three)
    assert len(summary_of(event, expected_people(event)).attending) == 0, "asked again"
    excuse(event, "罗耀祥")
    undo(act, person)
    event = loaded(event.id)
    counted = summary_of(event, expected_people(event))
    assert [row.member.name for row in counted.attending] == ["罗耀祥"]
    assert [row.member.name for row in counted.excused] == ["李丽华"]


def test_a_place_is_for_one_day_and_the_queue_of_the_old_day_is_as_it_was(publish, person):
    event = publish("东一", DAY, audience_kind=Audience.OPEN, capacity=1)
    enter(event, "罗耀祥")
    enter(event, "李丽华")
    act = act_on([event])
    enter(event, "李丽华")
    assert states(event)["李丽华"] == "confirmed", "who cannot come on the new day is not in the way"
    undo(act, person)
    assert [row.state.value for row in sign_ups_of(loaded(event.id))] == ["confirmed", "waiting"]


def test_dates_of_a_series_belong_to_it_again(repeat, person):
    series = repeat("樵东村", units=["东一", "东二"], on=today())
    first = [event for event in events_of(series) if event.nominal == DAY]
    days = {event.day for event in first}
    act = act_on(first)
    assert {loaded(event.id).is_own_way for event in first} == {True}
    undo(act, person)
    assert {(loaded(event.id).is_own_way, loaded(event.id).day) for event in first} == {(False, day) for day in days}


def test_the_worker_goes_on_and_what_changed_meanwhile_stays(three, person, monkeypatch):
    monkeypatch.setattr(acts, "PORTION", 1)
    act = act_on(three, day=DAY.isoformat())
    assert [loaded(event.id).day for event in three] == [DAY + timedelta(days=1), DAY, DAY]
    event = loaded(three[1].id)
    later_day = timedelta(days=9)
    move_event(event, event.starts_at + later_day, event.ends_at + later_day, "书记出差")
    db.session.commit()
    while run_next_job():
        pass
    assert (act.state, counts_of(act.id)) == (ActState.DONE, ActCounts(done=2, left=1))
    assert all_of(act, ActEventState.LEFT) == [(three[1].id, f"已经另外改到{short_day(DAY + timedelta(days=9))}。")]
    assert loaded(three[2].id).day == DAY + timedelta(days=1)
    undo(act, person)
    take_back(act, by=person("lin"), at=now())
    assert (changes_of(three[2].id)[0].by_name, act.undone_by_name) == ("周小敏", "周小敏")
    assert units_by_outcome(act) == (["东一", "西一"], ["东二"])


def test_what_cannot_follow_is_left_with_the_reason(publish, draw_up, person):
    hall = hall_of(unit_named("东一"))
    gone, draft = (plan_event(draw_up("东二", DAY)) for _ in range(2))
    open_day, cancelled = publish("机关一支部", DAY), publish("东一", DAY, place=hall)
    cancellation, move = act_on([cancelled], ActKind.CANCEL), act_on([gone, draft])
    open_day.is_provisional, hall.closed_on, hall.closing_reason = True, today(), "危房"
    discard_draft(gone := loaded(gone.id), by=None)
    for act, reason in (
        (act_on([gone]), "已经删除"),
        (act_on([open_day]), "具体日子还没有定"),
        (act_on([open_day], ActKind.PLACE, place_id=OWN_HALL), "没有登记党群服务站"),
        (act_on([cancelled], ActKind.RESTORE), "只用到"),
    ):
        [(_, why)] = all_of(act, ActEventState.LEFT)
        assert (reason in why, counts_of(act.id), units_by_outcome(act)[0]) == (True, ActCounts(left=1), [])
    for act, reason in ((cancellation, "只用到"), (move, "已经删除")):
        undo(act, person)
        assert reason in all_of(act, ActEventState.KEPT)[0][1]
    assert (cancelled.state, draft.day, changes_of(draft.id)) == (EventState.CANCELLED, DAY, [])


def test_stopped_halfway_what_was_done_is_taken_back_and_the_rest_never_moves(three, person, monkeypatch):
    monkeypatch.setattr(acts, "PORTION", 1)
    act, other = act_on(three), act_on(three, ActKind.PUBLISH)
    take_back(act, by=person("zhou"), at=now())
    assert counts_of(other.id).waiting == 2
    assert {loaded(event.id).day for event in three} == {DAY}
    assert (act.state, counts_of(act.id)) == (ActState.UNDONE, ActCounts(undone=1, left=2))
    assert units_by_outcome(act) == (list(BRANCHES), []), "it is true of all that nothing moves"


def test_what_somebody_changed_since_stays_and_is_named(three, person):
    act = act_on(three)
    moved, off, edited = (loaded(event.id) for event in three)
    move_event(moved, moved.starts_at + timedelta(days=2), moved.ends_at + timedelta(days=2), "另定")
    cancel_event(off, "停电")
    plan = replace(plan_of(edited), content="带笔记本")
    edit_event(edited, plan, reason="", drawn_from=edited.version)
    db.session.commit()
    undo(act, person)
    assert all_of(act, ActEventState.KEPT) == [
        (moved.id, f"后来又改过，现在是{short_day(DAY + timedelta(days=3))}，东一党群服务站，已改期。"),
        (off.id, f"后来又改过，现在是{short_day(DAY + timedelta(days=1))}，东一党群服务站，已取消。"),
    ]
    restored = loaded(edited.id)
    assert (restored.day, restored.content) == (DAY, "带笔记本")


def test_cancelled_together_and_restored_together_with_the_old_reason_of_a_move(three, person):
    event = three[0]
    move_event(event, event.starts_at + timedelta(days=1), event.ends_at + timedelta(days=1), "停电")
    act = act_on(three, ActKind.CANCEL)
    assert {event.state for event in three} == {EventState.CANCELLED}
    undo(act, person)
    found = [(loaded(event.id).state, loaded(event.id).reason) for event in three]
    assert found == [(EventState.MOVED, "停电"), *[(EventState.PUBLISHED, "")] * 2]


def test_drafts_are_published_but_for_what_lacks_something(draw_up, person):
    ready, bare = (
        plan_event(draw_up(unit, DAY, theme=theme)) for unit, theme in (("东一", "主题党日"), ("东二", "游红色西樵"))
    )
    act = act_on([ready, bare], ActKind.PUBLISH)
    assert (ready.state, bare.state) == (EventState.PUBLISHED, EventState.DRAFT)
    assert all_of(act, ActEventState.LEFT) == [(bare.id, "“游红色西樵”要写明教学内容，不能只是参观休闲。")]
    undo(act, person)
    assert loaded(ready.id).state is EventState.DRAFT


def test_a_hall_that_is_taken_then_is_open_until_the_branch_finds_another(publish, person):
    event = publish("东一", DAY)
    hall = hall_of(event.unit)
    event.place, event.place_words = hall, ""
    publish("东二", DAY + timedelta(days=1), title="党课（讲师待定）", place=hall)
    act = act_on([event])
    assert (loaded(event.id).place, act.state) == (None, ActState.DONE)
    assert all_of(act, ActEventState.DONE) == [(event.id, f"地点待定：{hall.name}那时有“党课（讲师待定）”")]
    for place_words, count in (("祠堂", 0), ("", 1)):
        loaded(event.id).place_words = place_words
        assert len(lacking_rows(act)) == count
    undo(act, person)
    assert loaded(event.id).place == hall


def test_an_event_is_not_moved_to_a_day_on_which_its_hall_is_closed(publish):
    hall = hall_of(unit_named("东一"))
    event = publish("东一", DAY, place=hall)
    hall.closed_on = DAY
    hall.closing_reason = "装修"
    [(_, why)] = all_of(act_on([event]), ActEventState.LEFT)
    assert ("只用到" in why, loaded(event.id).day) == (True, DAY)


def test_a_draft_or_a_meeting_of_invited_people_that_takes_the_hall_is_not_named(publish, draw_up):
    event = publish("东一", DAY)
    event.place = hall = hall_of(event.unit)
    event.lecturer = lecturer = db.session.scalars(select(Lecturer).order_by(Lecturer.id)).first()
    next_day = DAY + timedelta(days=1)
    publish("东二", next_day, title="谈话", place=hall, audience_kind=Audience.INVITED, invitees=[member("谭永福")])
    plan_event(draw_up("东二", next_day, title="党课", lecturer=lecturer))
    [(_, lacks)] = all_of(act_on([event]), ActEventState.DONE)
    assert set(lacks.split("；")) == {
        f"地点待定：{hall.name}那时有别的安排",
        f"讲师待定：{lecturer.name}那时有别的安排",
    }


def test_a_lecturer_who_is_taken_then_is_asked_for_on_the_desk_unless_both_events_move(publish, person):
    lecturer = one(Lecturer, name="何炳坤")
    first, second, _ = (publish("东一", DAY + timedelta(days=days), lecturer=lecturer) for days in range(3))
    act = act_on([first, second])
    assert (first.lecturer, second.lecturer) == (lecturer, None)

    def lacking(unit_id=first.unit_id, on=second.day):
        return db.session.scalars(lacking_events([unit_id], on)).all()

    assert (lacking(), lacking(unit_id=0), lacking(on=second.day + timedelta(days=1))) == ([second], [], [])
    second.state = EventState.CANCELLED
    assert lacking() == []
    second.state = EventState.MOVED
    undo(act, person)
    assert loaded(second.id).lecturer == lecturer


def test_a_hall_is_kept_beside_bookings_that_only_touch_its_hours(publish):
    hall, lecturer = hall_of(unit_named("东一")), one(Lecturer, name="何炳坤")
    for starts, ends in (("13:00", "14:30"), ("16:00", "17:00")):
        publish("东二", DAY + timedelta(days=1), place=hall, starts=starts, ends=ends)
    publish("东二", DAY, title="三周展览", place=hall, ends_at=at(DAY + timedelta(days=21)))
    act_on([publish("西一", DAY, lecturer=lecturer)])
    act_on([event := publish("东一", DAY, place=hall, lecturer=lecturer)])
    assert (event.place, event.lecturer) == (hall, None)
    assert changes_of(event.id)[0].sentence.endswith("原因：台风。讲师待定，另行通知。")


def test_an_answer_of_the_same_day_counts_as_long_as_the_hours_overlap(publish):
    event = publish("东一", DAY, starts="19:40", ends="21:00", wants_reply=True)
    answer(event, "罗耀祥", Answer.ATTEND)
    for minutes, counts in ((10, 1), (70, 0), (-160, 0), (1, 1)):
        shift = timedelta(minutes=minutes)
        move_event(event, event.starts_at + shift, event.ends_at + shift, "让一让")
        assert len(summary_of(event, expected_people(event)).attending) == counts, minutes


def test_what_had_begun_before_the_act_comes_back_and_what_began_since_stays(publish, person):
    begun, ahead = publish("东一", today() - timedelta(days=1)), publish("东二", today() + timedelta(days=1))
    act = act_on([begun], ActKind.CANCEL)
    undo(act, person)
    assert loaded(begun.id).state is EventState.PUBLISHED
    act = act_on([ahead], ActKind.CANCEL)
    take_back(act, by=person("zhou"), at=ahead.starts_at)
    assert all_of(act, ActEventState.KEPT) == [(ahead.id, "已经开始或者过了日子。")]


def test_a_place_that_was_changed_since_stays_and_is_named(three, person):
    act, event = act_on(three), loaded(three[0].id)
    edit_event(event, replace(plan_of(event), place_words="祠堂"), reason="", drawn_from=event.version)
    db.session.commit()
    undo(act, person)
    restored = loaded(event.id)
    assert (restored.day, restored.place_label) == (DAY, "祠堂")
    assert all_of(act, ActEventState.UNDONE)[0] == (event.id, f"后来又改过，现在是{short_day(DAY)}，祠堂，已发布。")
    assert units_by_outcome(act) == (["东二", "西一"], ["东一"])
