"""An act on many events: which it takes in, how it is done in portions, and how it is undone."""

from datetime import timedelta

import pytest
from sqlalchemy import func, select

from tests.calendar.answers import activity, answer, enter, excuse, states
from tests.calendar.helpers import (
    at,
    close,
    drawn_up,
    events_of,
    invited,
    lecturer_named,
    loaded,
    published,
    put_off,
    run_jobs,
    told_of,
)
from tests.support.actions import cancel_event, move_event, plan_event
from tests.support.cast import account, one, unit
from tests.support.log import logged
from xiqiao.calendar.bulk import actions as acts
from xiqiao.calendar.bulk.actions import store_act, undo_act
from xiqiao.calendar.bulk.choice import allowed_events
from xiqiao.calendar.bulk.models import OWN_HALL, ActEventState, ActKind, ActState
from xiqiao.calendar.bulk.queries import ActCounts, counts_of, lacking_events, lacking_rows, rows_of, units_by_outcome
from xiqiao.calendar.days.holidays import KEEP_UP
from xiqiao.calendar.days.texts import event_time_text, short_day
from xiqiao.calendar.days.working_days import Shift
from xiqiao.calendar.events.actions import discard_draft
from xiqiao.calendar.events.halls import hall_of
from xiqiao.calendar.models import Event, EventState, Reply
from xiqiao.calendar.queries import changes_of
from xiqiao.calendar.replies.actions import summary_of
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.calendar.replies.seats import assign_seats
from xiqiao.calendar.replies.sign_ups import sign_ups_of
from xiqiao.core.clock import now, today
from xiqiao.core.dates import ONE_DAY, later
from xiqiao.core.db import db
from xiqiao.jobs.models import Job, JobState
from xiqiao.resources.models import Lecturer, Place

DAY = later(today().replace(day=5), months=3)
NEXT = DAY + ONE_DAY

BRANCHES = ("东一", "东二", "西一")


def all_of(act, state):
    return [(row.event_id, row.why) for row in rows_of(act, state)]


def act_on(events, kind=ActKind.MOVE, by=None, **asked):
    keys = [(event.id, event.unit_id) for event in events]
    act = store_act(kind, keys, title="台风", reason="台风", by=by, at=now(), asked={"by_days": 1, "day": None} | asked)
    db.session.commit()
    return act


def undo(act):
    undo_act(act, by=account("zhou"), at=now())
    run_jobs()


def shift(event, by, reason="另定"):
    move_event(event, event.starts_at + by, event.ends_at + by, reason)


def columns_of(events):
    """Return the rows of these events, without the columns that only count up."""
    columns = [column for column in Event.__table__.c if column.name not in ("version", "sequence", "changed_at")]
    db.session.flush()
    return db.session.execute(select(*columns).where(Event.id.in_(event.id for event in events))).all()


@pytest.fixture
def three(context):
    return [published(unit, DAY, wants_reply=True) for unit in BRANCHES]


def test_undoing_a_bulk_move_restores_all_events_exactly(repeat):
    dated = published(day=DAY, title="党课", reply_until=at(DAY, "9:00"), artworks_until=DAY)
    dated.day_off = DAY
    of_series = events_of(repeat("东二", since=DAY, until=DAY, shift=Shift.KEEP))[0]
    of_series.is_provisional = True
    events, new_day = [dated, of_series], DAY - ONE_DAY
    before, old_time = columns_of(events), event_time_text(dated)
    act = act_on([*events, dated], by=account("lin"), by_days=-1, day_off=str(new_day))
    assert {(event.day, event.day_off, event.state) for event in events} == {(new_day, new_day, EventState.MOVED)}
    assert (act.unit.short_name, act.by_name, of_series.is_own_way) == ("樵东村", "林素芬", True)
    undo_act(act, by=account("zhou"), at=now())
    assert columns_of(events) == before
    assert (dated.version, dated.sequence, dated.changed_at) == (4, 2, act.undone_at), "programs take the newer one"
    assert (act.state, counts_of(act.id)) == (ActState.UNDONE, ActCounts(undone=2))
    assert one(Job, kind=KEEP_UP), "a notice of holidays may have come meanwhile"
    assert told_of(dated)[-1] == f"周小敏恢复{new_day}|照原来的安排举行：{old_time}，东一党群服务站。"
    assert logged(about=dated)[-1] == f"周小敏把活动 党课 改回{old_time}（撤回“台风”）"
    assert logged(about=act) == ["林素芬一起办理：台风，共 2 项", "周小敏撤回：台风"]


def test_bulk_actions_that_relocate_cancel_or_restore_events_can_be_undone(context):
    event = published(day=DAY, place_words="祠堂")
    shift(event, ONE_DAY)
    before, time = columns_of([event]), event_time_text(event)
    undo(act_on([event], ActKind.PLACE, place_id=1, place_words="二楼"))
    cancellation = act_on([event], ActKind.CANCEL)
    restoration = act_on([event], ActKind.RESTORE)
    assert one(Job, kind=KEEP_UP, state=JobState.WAITING), "a notice of holidays may have come meanwhile"
    undo(restoration)
    undo(cancellation)
    assert columns_of([event]) == before
    assert told_of(event)[2:] == [
        f"系统内容变更|{time}，地点已改为西樵镇委党校，（旧地点不再显示）。原因：台风",
        "周小敏内容变更|地点改回祠堂。",
        f"系统取消|{time}的活动取消。原因：台风",
        f"系统恢复|活动照常举行：{time}，祠堂。台风",
        f"周小敏取消|{time}的活动仍然取消。原因：台风",
        f"周小敏恢复|照原来的安排举行：{time}，祠堂。",
    ]


def test_undoing_a_move_restores_the_replies_given_before_the_move(context):
    event = published(day=DAY, wants_reply=True)
    answer(event, "罗耀祥")
    excuse(event, "李丽华")
    act = act_on([event])
    excuse(event, "罗耀祥")
    undo(act)
    event = loaded(event.id)
    counted = summary_of(event, expected_people(event))
    assert [row.member.name for row in counted.attending] == ["罗耀祥"]
    assert [row.member.name for row in counted.excused] == ["李丽华"]


def test_undoing_a_move_restores_the_sign_ups_and_queue_of_the_old_day(context):
    event = activity("罗耀祥", "李丽华", day=DAY)
    act = act_on([event])
    enter(event, "李丽华")
    assert states(event)["李丽华"] == "confirmed", "who cannot come on the new day is not in the way"
    undo(act)
    assert [row.state.value for row in sign_ups_of(loaded(event.id))] == ["confirmed", "waiting"]
    enter(event, "郭美玲")
    for move_back, queue in (
        (undo, "confirmed confirmed waiting"),
        (lambda _: shift(event, -ONE_DAY), "confirmed confirmed confirmed"),
    ):
        act = act_on([event])
        event.capacity += 1
        move_back(act)
        assign_seats(now())
        assert " ".join(row.state.value for row in sign_ups_of(event)) == queue, "a place was added meanwhile"


def test_worker_finishes_a_bulk_move_and_skips_events_changed_meanwhile(three, monkeypatch):
    monkeypatch.setattr(acts, "PORTION", 1)
    act = act_on(three, by=account("lin"), day=str(DAY), day_off=str(DAY))
    assert [(event.day, event.day_off) for event in three] == [(NEXT, None), (DAY, None), (DAY, None)]
    shift(three[1], 9 * ONE_DAY)
    run_jobs()
    assert (act.state, counts_of(act.id)) == (ActState.DONE, ActCounts(done=2, left=1))
    assert all_of(act, ActEventState.LEFT) == [(three[1].id, f"已经另外改到{short_day(DAY + 9 * ONE_DAY)}。")]
    undo_act(act, by=account("zhou"), at=now())
    assert units_by_outcome(act) == (["东一"], ["东二", "西一"]), "so far"
    for _ in range(2):
        undo_act(act, by=account("lin"), at=now())
        run_jobs()
    assert [change.by_name for change in changes_of(three[2].id)] == ["周小敏", "林素芬", "系统"]
    assert act.undone_by_name == "周小敏"
    assert units_by_outcome(act) == (["东一", "西一"], ["东二"])


def test_bulk_action_and_its_undo_give_a_reason_for_each_skipped_event(context):
    hall = hall_of(unit("东一"))
    gone, draft = (plan_event(drawn_up("东二", DAY, place=place)) for place in (None, hall))
    open_day, cancelled, closed = (
        published("机关一支部", DAY),
        published(day=DAY, place=hall),
        published(place=hall),
    )
    cancellation = act_on([cancelled], ActKind.CANCEL)
    open_day.is_provisional = True
    close(hall, today())
    move = act_on([gone, draft])
    assert draft.day == NEXT, "a draft need not have its hall yet"
    discard_draft(gone := loaded(gone.id), by=None)
    for act, reason in (
        (act_on([gone]), "已经删除"),
        (act_on([open_day]), "具体日子还没有定"),
        (act_on([closed]), "只用到"),
        (act_on([open_day], ActKind.PLACE, place_id=OWN_HALL), "没有登记党群服务站"),
        (act_on([cancelled], ActKind.RESTORE), "只用到"),
        (act_on([closed], by_days="?"), "系统出错"),
    ):
        [(_, why)] = all_of(act, ActEventState.LEFT)
        assert (reason in why, counts_of(act.id), units_by_outcome(act)[0]) == (True, ActCounts(left=1), [])
    for act, reason in ((cancellation, "只用到"), (move, "已经删除")):
        undo(act)
        assert reason in all_of(act, ActEventState.KEPT)[0][1]
    assert (cancelled.state, closed.state, draft.day, changes_of(draft.id)) == (
        EventState.CANCELLED,
        EventState.PUBLISHED,
        DAY,
        [],
    )


def test_undoing_an_unfinished_bulk_move_reverts_the_events_moved_so_far(three, monkeypatch):
    monkeypatch.setattr(acts, "PORTION", 1)
    act, other = act_on(three), act_on(three, ActKind.PUBLISH)
    undo_act(act, by=account("zhou"), at=now())
    assert counts_of(other.id).waiting == 2
    run_jobs()
    assert {event.day for event in three} == {DAY}
    assert (act.state, counts_of(act.id)) == (ActState.UNDONE, ActCounts(undone=1, left=2))
    assert units_by_outcome(act) == (list(BRANCHES), []), "it is true of all that nothing moves"


def test_undo_skips_and_reports_events_that_changed_after_the_bulk_move(context):
    events = moved, off, elsewhere, edited = [
        published(unit, DAY, place_words="礼堂") for unit in ("西一", "西一", "东二", "东一")
    ]
    act = act_on(events)
    shift(moved, ONE_DAY)
    cancel_event(off, "停电")
    elsewhere.place_words, edited.content = "祠堂", "带笔记本"
    undo(act)
    assert all_of(act, ActEventState.KEPT) == [
        (moved.id, f"后来又改过，现在是{short_day(NEXT + ONE_DAY)}，礼堂，已改期。"),
        (off.id, f"后来又改过，现在是{short_day(NEXT)}，礼堂，已取消。"),
    ]
    assert all_of(act, ActEventState.UNDONE) == [
        (elsewhere.id, f"后来又改过，现在是{short_day(DAY)}，祠堂，已发布。"),
        (edited.id, ""),
    ]
    assert (edited.day, edited.content, units_by_outcome(act)) == (DAY, "带笔记本", (["东一"], ["东二", "西一"]))


def test_undo_detects_any_later_change_of_time_place_or_lecturer(context):
    for name, value in (("starts_at", at(DAY)), ("ends_at", at(NEXT, "17:00")), ("place_id", 1), ("lecturer_id", 1)):
        act = act_on([event := published(day=DAY)])
        setattr(event, name, value)
        undo(act)
        assert units_by_outcome(act) == ([], ["东一"]), name


def test_bulk_publish_uses_one_timestamp_and_skips_incomplete_drafts(context, monkeypatch):
    monkeypatch.setattr(acts, "PORTION", 1)
    bare, ready = (plan_event(drawn_up(theme=theme)) for theme in ("游红色西樵", "主题党日"))
    act = act_on([ready, bare], ActKind.PUBLISH)
    assert units_by_outcome(act) == (["东一"], ["东一"])
    run_jobs()
    assert (ready.published_at, bare.state) == (act.at, EventState.DRAFT)
    refusal = "“游红色西樵”要写明教学内容，不能只是参观休闲。请写上教学内容，或者换一个主题。"
    assert all_of(act, ActEventState.LEFT) == [(bare.id, refusal)]
    undo(act)
    assert (ready.state, told_of(ready)) == (EventState.DRAFT, [])


def test_bulk_move_unassigns_a_hall_or_lecturer_already_booked_at_the_new_time(context):
    hall, lecturer = hall_of(unit("东一")), lecturer_named("何炳坤")
    roofless, silent = (
        published(day=DAY, place=hall, lecturer=one(Lecturer, id=2)),
        published("西一", DAY - ONE_DAY, place=one(Place, id=2), lecturer=lecturer),
    )
    published("东二", DAY, title="六天的", place=hall, lecturer=lecturer, ends="136:00")
    act = act_on([roofless, silent, unbooked := published(day=DAY, place_words="")])
    assert (roofless.place_label, roofless.lecturer_id, silent.place_id, silent.lecturer) == ("", 2, 2, None)
    assert silent.place_words == "东一党群服务站"
    assert all_of(act, ActEventState.DONE) == [
        (roofless.id, f"地点待定：{hall.name}那时有“六天的”"),
        (silent.id, "讲师待定：何炳坤那时有“六天的”"),
        (unbooked.id, ""),
    ]
    assert told_of(silent)[-1].endswith("原因：台风。讲师待定，另行通知。")

    def lacking(*unit_ids, on=DAY):
        return db.session.scalars(lacking_events(unit_ids or [roofless.unit_id, silent.unit_id], on)).all()

    assert (lacking(), lacking(silent.unit_id), lacking(on=NEXT)) == ([silent, roofless], [silent], [roofless])
    for event, name, value in (
        (roofless, "place_words", "祠堂"),
        (roofless, "online", "腾讯会议"),
        (roofless, "place_id", 1),
        (silent, "lecturer_id", 3),
    ):
        setattr(event, name, value)
        assert [row.event_id == event.id for row in lacking_rows(act)] == [False], name
        db.session.rollback()
    silent.state = EventState.CANCELLED
    assert lacking() == [roofless]
    db.session.rollback()
    undo(act)
    assert (loaded(roofless.id).place_label, loaded(silent.id).lecturer) == (f"{hall.name}，东一党群服务站", lecturer)
    roofless.place, roofless.place_words = None, ""
    assert lacking() == []


def test_booking_conflict_does_not_name_a_draft_or_invitation_only_event(context):
    hall, lecturer = one(Place, name="西樵镇委党校"), lecturer_named("温家兴")
    published("东二", NEXT, place=hall, **invited("谭永福"))
    plan_event(drawn_up("东二", NEXT, starts="15:00", lecturer=lecturer))
    [(_, lacks)] = all_of(act_on([published(day=DAY, place=hall, lecturer=lecturer)]), ActEventState.DONE)
    assert lacks == "地点待定：西樵镇委党校那时有别的安排；讲师待定：温家兴那时有别的安排"


def test_bulk_move_keeps_the_hall_if_there_is_no_real_booking_conflict(context):
    hall = hall_of(unit("东一"))
    for starts, ends in (("13:00", "14:30"), ("16:00", "17:00")):
        published("东二", NEXT, place=hall, starts=starts, ends=ends)
    week = published("东二", DAY, place=hall, ends="160:00")
    event, along = (published("东一", day, place=hall) for day in (DAY, NEXT))
    act_on([event, along])
    act_on([week])
    assert (event.place, week.place) == (hall, hall)
    act_on([late := published(day=DAY, place=hall)])
    assert late.place is None, "what another act has moved there stays"


def test_reply_stays_valid_after_a_same_day_move_while_the_hours_overlap(context):
    event = published(day=DAY, starts="19:40", ends="21:00", wants_reply=True)
    answer(event, "罗耀祥")
    hours, valid = (
        event.hours,
        select(func.count(Reply.day)).join(Event).where(Event.id == event.id, Reply.is_still_valid()),
    )
    for minutes, counts in ((10, 1), (70, 0), (-160, 0), (1, 1)):
        shift(event, timedelta(minutes=minutes))
        assert db.session.scalar(valid) == event.is_answered_by(hours) == counts, minutes
    put_off(event, DAY - ONE_DAY, ends="45:00")
    assert db.session.scalar(valid) == event.is_answered_by(hours) == 0


def test_undo_skips_events_that_have_begun_since_the_bulk_move(context):
    begun = published("东一", today() - ONE_DAY)
    undo(act_on([begun], ActKind.CANCEL))
    assert begun.state is EventState.PUBLISHED
    for by_days in (1, -1):
        event = published("东二", DAY)
        act = act_on([event], by_days=by_days)
        undo_act(act, by=account("zhou"), at=min(at(DAY), event.starts_at))
        assert all_of(act, ActEventState.KEPT) == [(event.id, "已经开始或者过了日子。")]


def test_each_bulk_action_applies_only_to_events_with_a_suitable_state_and_date(context):
    for state in EventState:
        for days in (-1, 1):
            event = published(day=today() + days * ONE_DAY, title=f"{state.value}{days:+}", cost="试验")
            event.state, event.reason, event.published_at = state, "台风", None if state is EventState.DRAFT else now()
    events = select(Event.title).where(Event.cost == "试验").order_by(Event.id)
    for kind, among, titles in (
        (ActKind.MOVE, events, "draft+1 published+1 moved+1"),
        (ActKind.PLACE, events, "draft+1 published+1 moved+1"),
        (ActKind.CANCEL, events, "published+1 moved+1"),
        (ActKind.CANCEL, events.where(Event.day < today()), "published-1 moved-1"),
        (ActKind.RESTORE, events, "cancelled-1 cancelled+1"),
        (ActKind.PUBLISH, events, "draft-1 draft+1"),
    ):
        assert " ".join(db.session.scalars(allowed_events(among, kind))) == titles, kind
