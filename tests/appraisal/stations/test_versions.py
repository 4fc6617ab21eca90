"""A reviewer's press covers only the applications that her page showed."""

import pytest

from tests.appraisal.applications import applying, fill, whole
from tests.appraisal.rounds.helpers import loaded, loaded_station, office
from xiqiao.appraisal.stations.actions import move_station
from xiqiao.appraisal.stations.transitions import APPLIED, DRAFT, REVIEWED, WITHDRAWN

MOVE = "/stations/1/moves"
MOVE_MANY = "/rounds/1/stations/moves"


def rewrite_application():
    for state in (WITHDRAWN, DRAFT):
        move_station(whole(1), state, **office("feng"))
    fill(whole(1), loaded(1), {"3": "30"})
    move_station(whole(1), APPLIED, **office("feng"))


def states():
    return [loaded_station(station_id).state for station_id in (1, 2)]


def test_rewritten_application_is_shown_before_it_can_be_approved(visitor, in_db):
    in_db(lambda: applying("东一", "东二", state=APPLIED))
    reviewer = visitor("liang")
    old_page = reviewer.open("/stations/1")
    in_db(rewrite_application)
    page = reviewer.submit(old_page, MOVE, status=422, act="review", opinion="材料齐全")
    assert "打开页面之后改过" in page
    assert "已填的合计 30 分" in page
    assert page.form(MOVE)["fields"]["opinion"] == "材料齐全"
    assert in_db(states) == [APPLIED, APPLIED]
    reviewer.submit(page, MOVE, status=303, act="review")
    assert in_db(states) == [REVIEWED, APPLIED]


@pytest.mark.parametrize(("login", "ticks"), [("liang", {}), ("lin", {"chosen": ["1", "2"]})], ids=["all", "ticked"])
def test_review_of_many_is_refused_only_if_it_includes_a_rewritten_application(visitor, in_db, login, ticks):
    in_db(lambda: applying("东一", "东二", state=APPLIED))
    reviewer = visitor(login)
    old_page = reviewer.open("/rounds/1")
    in_db(rewrite_application)
    page = reviewer.submit(old_page, MOVE_MANY, status=422, act="pass", **ticks)
    assert "东一服务站的申报在您打开页面之后有变动" in page
    assert in_db(states) == [APPLIED, APPLIED]
    reviewer.submit(old_page, MOVE_MANY, status=303, act="pass", chosen="2", everything=None)


def test_clerk_can_submit_after_her_own_change_in_another_tab(visitor, in_db):
    in_db(lambda: applying("东一", "东二"))
    clerk = visitor("feng")
    old_page = clerk.open("/stations/1")
    in_db(lambda: fill(whole(1), loaded(1), {"3": "30"}))
    clerk.submit(old_page, MOVE, status=303, act="apply")
    assert in_db(states) == [APPLIED, DRAFT]


@pytest.mark.parametrize(("page", "action", "act"), [("/stations/1", MOVE, "review"), ("/rounds/1", MOVE_MANY, "pass")])
def test_review_without_its_fingerprint_is_refused_and_keeps_the_opinion(visitor, in_db, page, action, act):
    in_db(lambda: applying("东一", "东二", state=APPLIED))
    refusal = visitor("liang").fill_in(page, action, status=422, act=act, opinion="材料齐全", seen=None)
    assert "打开页面之后" in refusal
    assert "材料齐全" in refusal
    assert in_db(states) == [APPLIED, APPLIED]
