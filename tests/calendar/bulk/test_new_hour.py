"""A common 改期 that also sets a new hour, and the reason that its form proposes."""

from datetime import timedelta

import pytest

from tests.calendar.answers import activity, answer
from tests.calendar.helpers import at, loaded, published, put_off, run_jobs, week_without_holiday, whole_days
from tests.support.cast import account, one
from xiqiao.calendar.bulk import actions
from xiqiao.calendar.bulk.models import Act, ActKind
from xiqiao.calendar.days.texts import month_day, short_day
from xiqiao.calendar.replies.sign_ups import count_taken
from xiqiao.core.clock import now

DAY = week_without_holiday(40)
LATER = DAY + timedelta(3)
MEETING = {"kinds": ("activity",), "wants_reply": True}


def two_meetings(**second):
    return [published("东一", DAY, **MEETING).id, published("东二", **{"day": DAY, **MEETING, **second}).id]


def send(clerk, event_ids, kind="move", status=303, **values):
    return clerk.fill_in(f"/calendar/acts/new/{kind}?chosen={','.join(map(str, event_ids))}", status=status, **values)


def times(event_ids):
    return [(event.starts_at, event.ends_at) for event in map(loaded, event_ids)]


def hours(starts, ends, day=DAY):
    return at(day, starts), at(day, ends)


@pytest.mark.parametrize(
    ("day", "starts", "ends", "asks_again", "after_undo"),
    [
        (LATER, "09:00", "10:30", True, "原来回复过的不用再回复。"),
        (LATER, "15:00", "16:30", True, "原来回复过的不用再回复。"),
        (DAY, "13:00", "14:30", True, "按改过的钟点回复过的，请再回复一次；别的不用再回复。"),
        (DAY, "16:00", "17:30", True, "按改过的钟点回复过的，请再回复一次；别的不用再回复。"),
        (DAY, "15:59", "17:29", False, "原来回复过的不用再回复。"),
    ],
)
def test_new_hour_asks_again_only_without_overlap_and_is_undone(visitor, day, starts, ends, asks_again, after_undo):
    event_ids, liang = two_meetings(), visitor("liang")
    answer(loaded(event_ids[0]), "何炳坤")
    replies_url = f"/calendar/events/{event_ids[0]}/replies"
    act_url = send(liang, event_ids, day=day, starts=starts).location
    page = liang.open(act_url)
    assert times(event_ids) == [hours(starts, ends, day)] * 2
    assert f"原因：统一安排\n改到：{short_day(day)} {starts}–{ends}\n" in page
    assert (f"{month_day(DAY)}改到" in one(Act).title, f" {starts}–{ends}，" in one(Act).title) == (day == DAY, True)
    assert ("请重新回复" in page, "<b>1</b> 参加" in liang.open(replies_url)) == (asks_again, not asks_again)
    page = liang.open(liang.post(f"{act_url}/taking-back").location)
    assert times(event_ids) == [hours("14:30", "16:00")] * 2
    assert f"{after_undo}\n单位" in page
    assert "<b>1</b> 参加" in liang.open(replies_url)


@pytest.mark.parametrize(("starts", "is_kept"), [("15:00", True), ("9:00", False)])
def test_message_says_once_whether_sign_ups_still_count(visitor, starts, is_kept):
    event_id, liang = activity("李丽华", day=DAY, kinds=("activity",)).id, visitor("liang")
    act_url = send(liang, [event_id], day=DAY, starts=starts).location
    page = liang.open(act_url)
    assert (count_taken(event_id), "不算了" in page, "仍然有效" in page) == (is_kept, not is_kept, False)
    page = liang.open(liang.post(f"{act_url}/taking-back").location)
    assert (count_taken(event_id), "不算了" in page, "报过名的，请再报一次" in page) == (1, False, not is_kept)
    assert "回复" not in page.words


@pytest.mark.parametrize("starts", ["", None, "14:30"])  # None: the form of release 1.13.0
def test_move_without_a_new_hour_keeps_the_hours(visitor, starts):
    event_ids, liang = two_meetings(**({} if starts else {"starts": "9:00"})), visitor("liang")
    before = times(event_ids)
    assert "日子没有变" in send(liang, event_ids, status=422, day=DAY, starts=starts)
    send(liang, event_ids, day=LATER, starts=starts)
    assert times(event_ids) == [(start + timedelta(3), end + timedelta(3)) for start, end in before]


def test_events_on_several_days_get_the_hour_on_their_own_days(visitor):
    event_ids = two_meetings(day=LATER)
    send(visitor("liang"), event_ids, day=DAY + timedelta(1), starts="22:30")
    assert times(event_ids) == [hours("22:30", "24:00", day + timedelta(1)) for day in (DAY, LATER)]
    assert "推迟 1 天 22:30–24:00" in one(Act).title
    send(visitor("liang"), event_ids, day=DAY + timedelta(1), starts="0:00")
    assert times(event_ids) == [hours("0:00", "1:30", day + timedelta(1)) for day in (DAY, LATER)]


def test_new_hour_is_refused_for_different_hours_whole_days_and_an_end_after_midnight(visitor):
    liang = visitor("liang")
    for event_ids, starts, refusal in (
        (two_meetings(starts="9:00", ends="10:30"), "8:00", "起止钟点相同"),  # they may share a hall
        ([published(day=DAY, **MEETING, **whole_days()).id], "8:00", "起止钟点相同"),
        ([published(day=DAY, **MEETING, ends="40:00").id], "8:00", "起止钟点相同"),
        (two_meetings(), "22:31", "延到第二天"),
    ):
        before = times(event_ids)
        assert refusal in send(liang, event_ids, status=422, day=LATER, starts=starts)
        assert times(event_ids) == before


def test_event_whose_hours_change_while_it_waits_for_its_portion_is_left(visitor, monkeypatch):
    monkeypatch.setattr(actions, "PORTION", 1)
    event_ids, liang = two_meetings(), visitor("liang")
    act_url = send(liang, event_ids, day=LATER, starts="9:00").location
    put_off(loaded(event_ids[1]), DAY, "8:00", "20:00")
    run_jobs()
    assert times(event_ids) == [hours("9:00", "10:30", LATER), hours("8:00", "20:00")]
    assert "已经另外改到" in liang.open(act_url)


def test_move_that_release_1_13_has_queued_is_finished_and_undone(visitor, monkeypatch):
    monkeypatch.setattr(actions, "PORTION", 1)
    event_ids, liang = two_meetings(starts="9:00"), visitor("liang")
    told = {
        "what": "活动",
        "title": "",
        "hours": "",
        "where": "",
        "day": str(DAY),
        "wants_reply": True,
        "is_known": True,
    }
    asked = {"day": str(DAY), "told": told, "signed": "樵东村", "where": "", "by_days": 3, "day_off": None}
    act_id = actions.store_act(
        ActKind.MOVE,
        [(key, loaded(key).unit_id) for key in event_ids],
        title="台风，改期",
        reason="台风",
        by=account("liang"),
        at=now(),
        asked={**asked, "place_id": 0, "place_words": ""},
    ).id
    run_jobs()
    assert times(event_ids) == [hours("14:30", "16:00", LATER), hours("9:00", "16:00", LATER)]
    assert f"改到：{short_day(LATER)}，钟点不变\n地点：东一党群服务站\n请重新回复" in liang.open(
        f"/calendar/acts/{act_id}"
    )
    liang.post(f"/calendar/acts/{act_id}/taking-back")
    run_jobs()
    assert times(event_ids) == [hours("14:30", "16:00"), hours("9:00", "16:00")]
    assert "原来回复过的不用再回复" in liang.open(f"/calendar/acts/{act_id}")


@pytest.mark.parametrize("kind", ["move", "cancel"])
def test_reason_that_nobody_chose_is_true_of_every_act(visitor, kind):
    liang = visitor("liang")
    for values, reason in (({}, "统一安排"), ({"why": None}, "统一安排"), ({"why": "台风"}, "台风")):
        event_id = published(day=DAY, **MEETING).id
        send(liang, [event_id], kind, day=LATER, **values)
        assert loaded(event_id).reason == reason
