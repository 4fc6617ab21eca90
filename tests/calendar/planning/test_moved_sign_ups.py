"""A move that voids sign-ups says so before the press and in the notice, and the list keeps the names."""

from datetime import timedelta

import pytest

from tests.calendar.answers import activity, enter, leave
from tests.calendar.helpers import events_of, loaded, put_off, run_jobs, told_of
from tests.calendar.planning.helpers import SOON
from tests.support.actions import cancel_event
from tests.support.cast import unit
from xiqiao.calendar.announcements.pictures import notice_picture
from xiqiao.calendar.announcements.texts import event_text, notice_paper
from xiqiao.calendar.models import Audience
from xiqiao.calendar.replies.sign_ups import voided_sign_ups
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.core.display.formatting import brief_day

LATER = SOON + timedelta(days=7)
WARNING = "改到别的日子或完全错开的时段，3 人报的名就不算了，要来的得再报一次。"
AGAIN = f"改期以前按{brief_day(SOON)}报的名不算了，要来请再报一次"
RESTORED = f"原来按{brief_day(SOON)}报的名仍然有效"


@pytest.fixture
def trip(context):
    """Two people have a place, one waits, and one has withdrawn."""
    event = activity("罗耀祥", "李丽华", "黄国权", "郭美玲", capacity=2, day=SOON, kinds=("activity",))
    leave(event, "郭美玲")
    db.session.commit()
    return event


def url_of(event):
    return f"/calendar/events/{event.id}"


def move_forms(event):
    return f"{url_of(event)}/move", f"{url_of(event)}/edit", f"/calendar/acts/new/move?chosen={event.id}"


def asked_again(event):
    return [row.member.name for row in voided_sign_ups(event)]


def test_every_form_that_moves_an_event_warns_only_if_somebody_has_signed_up(visitor, trip):
    feng = visitor("feng")
    assert [WARNING in feng.open(path) for path in move_forms(trip)] == [True] * 3
    empty = activity(day=SOON)
    assert ["再报一次" in feng.open(path) for path in move_forms(empty)] == [False] * 3
    assert "再报一次" not in feng.open(f"/calendar/acts/new/place?chosen={trip.id}")


def test_form_of_a_series_warns_of_the_sign_ups_for_its_coming_events(visitor, repeat):
    series = repeat("东一", since=later(today(), months=1), on=today(), audience_kind=Audience.OPEN)
    path = f"/calendar/series/{series.id}/change"
    db.session.commit()
    assert "再报一次" not in visitor("feng").open(path)
    for name in ("罗耀祥", "李丽华", "黄国权"):
        enter(loaded(events_of(series)[0].id), name)
    db.session.commit()
    assert WARNING in visitor("feng").open(path)


def test_move_asks_to_sign_up_again_and_the_list_keeps_the_names_in_order(visitor, trip):
    feng, url = visitor("feng"), url_of(trip)
    assert AGAIN in feng.open(feng.fill_in(f"{url}/move", day=LATER, reason="台风").location)
    moved = loaded(trip.id)
    assert AGAIN in str(notice_paper(moved))
    assert AGAIN in notice_picture(moved, "")["requests"][0]
    page = feng.open(f"{url}/replies")
    assert page.words.endswith("改期以前报过名，还没有再报的 罗耀祥 李丽华 黄国权（原是候补）")
    assert "还没有人报名" not in page
    visitor("jie").open(f"{url}/replies", status=403)


def test_guest_branch_sees_only_its_own_members_among_the_voided_sign_ups(visitor, context):
    event = activity("罗耀祥", "谭永福", capacity=5, unit="西一", audience=["西樵镇"], co_holders=[unit("东一")])
    put_off(event, LATER)
    db.session.commit()
    page = visitor("feng").open(f"{url_of(event)}/replies")
    assert ("罗耀祥" in page, "谭永福" in page) == (True, False)


def test_new_hours_void_sign_ups_only_if_they_do_not_overlap_the_old_ones(visitor, trip):
    feng, url = visitor("feng"), url_of(trip)
    notice = feng.open(feng.fill_in(f"{url}/edit", starts="19:00", ends="20:00", reason="停电").location)
    assert f"按{brief_day(SOON)}14:30报的名不算了，要来请再报一次" in notice
    notice = feng.open(feng.fill_in(f"{url}/edit", starts="15:00", ends="17:00", reason="来电了").location)
    assert "再报" not in notice
    assert "还没有再报" not in feng.open(f"{url}/replies")


def test_member_is_asked_again_until_she_answers_for_the_present_time(trip):
    put_off(trip, LATER)
    for name in ("李丽华", "罗耀祥", "何炳坤"):
        enter(trip, name)
    leave(trip, "罗耀祥")
    assert (asked_again(trip), "仍然有效" in event_text(trip)) == (["黄国权"], False)
    put_off(trip, LATER + timedelta(days=1))
    assert asked_again(trip) == ["黄国权", "李丽华", "何炳坤"]
    put_off(trip, SOON)
    assert asked_again(trip) == ["何炳坤"]
    assert f"有关要求：{RESTORED}；改期以前按{brief_day(LATER)}报的名不算了" in event_text(trip)
    cancel_event(trip, "台风")
    assert "再报" not in event_text(trip)
    put_off(trip, LATER)
    assert told_of(trip)[-1].endswith("要来请再报一次。")


def test_move_of_several_events_and_its_undo_name_the_day_whose_sign_ups_are_void(visitor, trip):
    feng, key = visitor("feng"), trip.id
    empty = activity(day=SOON, kinds=("activity",))
    act_url = feng.fill_in(f"/calendar/acts/new/move?chosen={empty.id}", day=LATER).location
    assert "再报" not in feng.open(act_url)
    act_url = feng.fill_in(f"/calendar/acts/new/move?chosen={key}", day=LATER).location
    assert AGAIN in feng.open(act_url)
    enter(loaded(key), "何炳坤")
    db.session.commit()
    assert "仍然有效" not in feng.open(act_url)
    feng.post(f"{act_url}/taking-back")
    run_jobs()
    page = feng.open(act_url)
    assert (AGAIN in page, f"按{brief_day(LATER)}报的名不算了" in page, RESTORED in page) == (False, True, True)
