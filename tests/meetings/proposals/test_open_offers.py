"""A record is not printed for signing, submitted or finalised while its event offers another theme or photograph."""

from datetime import date
from io import BytesIO

import pytest

from tests.calendar.helpers import loaded as loaded_event
from tests.calendar.helpers import published
from tests.files.samples import photograph
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.party_day import PAGE, TO_SIGN, Day
from tests.meetings.helpers import loaded
from tests.meetings.village import BRANCHES, SIGN, begin_jointly, build_village, joint_minutes

FINISH = "登记签字并定稿"


@pytest.fixture
def day(visitor, in_db):
    """A draft with one photograph, which lacks only the answer on votes and criticism."""
    day = Day(visitor, in_db)
    day.add_photographs("red")
    day.tick_all()
    day.begin()
    day.confirm(photographs=[1])
    return day


def state(in_db, key=1):
    return in_db(lambda: loaded(key).state.value)


def delete_photograph(day):
    day.clerk.fill_in(f"{day.path}/photographs/edit", **{"p1-is_removed": "y"})


def test_later_theme_stops_every_button_until_it_is_taken(day, in_db):
    feng = Clerk(day.clerk, PAGE)
    day.change_topic("慰问")
    assert "主题还没有确认" in feng.press("都没有，打印送签").page
    assert FINISH not in feng.open(TO_SIGN).page
    day.clerk.post("/meetings/1/confirmation/request")
    assert FINISH not in feng.open("/meetings/1/confirmation/paper").offers()
    assert state(in_db) == "draft"
    feng.open(PAGE).press("都对").open(TO_SIGN).press(FINISH)
    assert (state(in_db), day.topic()) == ("final", "学雷锋；慰问")


def test_open_sheet_is_not_finalised_until_the_offers_are_declined_with_one_press(day, in_db):
    feng = Clerk(day.clerk, PAGE).press("都没有，打印送签")
    delete_photograph(day)
    day.change_topic("慰问")
    assert "还没有确认" in feng.press(FINISH).page
    assert state(in_db) == "draft"
    feng.open(PAGE).press("记录不改", "next-step", photographs="1").open(TO_SIGN).press(FINISH)
    assert (state(in_db), day.topic(), day.photographs()) == ("final", "学雷锋；春耕", ["red.jpg"])


def test_first_summary_has_no_button_to_decline(visitor, in_db):
    day = Day(visitor, in_db)
    day.begin()
    assert "记录不改" not in Clerk(day.clerk, PAGE).offers()


def joint_event(in_db):
    in_db(build_village)
    return in_db(lambda: published(BRANCHES[0], date(2026, 12, 5), starts="19:30", ends="21:00").id)


def test_open_joint_sheets_are_not_finalised_after_a_new_theme(visitor, in_db):
    event_id = joint_event(in_db)
    clerk = begin_jointly(visitor, joint_minutes(), colours=[]).press(SIGN)
    in_db(lambda: setattr(loaded_event(event_id), "own_topic", "护河"))
    assert ("主题还没有确认" in clerk.press(FINISH).page, state(in_db)) == (True, "draft")
    clerk.open("/meetings/1/together").press(SIGN).press(FINISH)
    assert (state(in_db, 3), in_db(lambda: loaded(3).sitting.minutes.subjects[-2:])) == ("final", "护河")


def test_photograph_that_one_joint_record_took_is_answered_for_the_others(visitor, in_db):
    path = f"/calendar/events/{joint_event(in_db)}/photographs"
    visitor("su").post(path, status=303, photograph=(BytesIO(photograph("red")), "1.jpg"))
    clerk = begin_jointly(visitor, joint_minutes(), colours=[]).open(PAGE)
    clerk.press("都对", "next-step", photographs="1")
    clerk.open("/meetings/1/together").press(SIGN, shares_photographs=[]).press(FINISH)
    assert in_db(lambda: [(loaded(key).state.value, len(loaded(key).files)) for key in (1, 2)]) == [
        ("final", 1),
        ("final", 0),
    ]
