"""年度复核 of many stations in one form, and the state of the stars on 全镇概览."""

from datetime import timedelta

import pytest

from tests.appraisal.results.helpers import DECIDED, change, concluded, settled
from tests.appraisal.rounds.helpers import loaded_station
from tests.rulebook.rules import set_rule
from tests.support.days import stop_clock
from tests.support.log import logged
from xiqiao.appraisal.models import ChangeKind
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.appraisal.settings import TARGETS
from xiqiao.appraisal.stars.queries import present_records
from xiqiao.core.clock import now, today

RECHECKS = "/stars/rechecks"
BASIS = "镇党建办实地复核"


@pytest.fixture
def office(in_db, visitor, monkeypatch):
    """The office, 400 days after three stations got their stars."""
    in_db(concluded)
    stop_clock(monkeypatch, now() + timedelta(days=21 + 400))
    return visitor("lin")


def changes():
    """Return the kinds of the changes in force by station id, for the stations that have any."""
    records = [record for record in present_records() if record.changes_in_force]
    return {record.station.id: [entry.kind for entry in record.changes_in_force] for record in records}


def offered(page):
    return [box["value"] for box in page.document.all("input") if box.get("name") == "chosen"]


def rectify(station_id, days):
    change(loaded_station(station_id), ChangeKind.RECTIFY, deadline=DECIDED + timedelta(days=days))


def test_each_ticked_station_gets_its_own_entry_and_is_withdrawn_singly(office, in_db):
    assert RECHECKS in office.open("/stars").html
    page = office.open(RECHECKS)
    assert "一个一个撤销" in page
    assert "请勾选" in office.submit(page, RECHECKS, status=422, reason=BASIS)
    day = today() - timedelta(days=2)
    for _ in range(2):  # pressed twice
        office.submit(page, RECHECKS, status=303, chosen=["1", "3"], since=str(day), reason=BASIS, form_key="0" * 16)
    assert in_db(changes) == {1: [ChangeKind.RECHECK], 3: [ChangeKind.RECHECK]}
    facts = in_db(lambda: [(entry.since, entry.reason) for record in present_records() for entry in record.changes])
    assert facts == [(day, BASIS)] * 2
    assert [BASIS in entry for entry in in_db(lambda: logged("star.changed"))] == [True, True]
    assert offered(office.open(RECHECKS)) == ["2"]
    in_db(lambda: change(loaded_station(1), ChangeKind.WITHDRAWAL, after=400))
    assert offered(office.open(RECHECKS)) == ["1", "2"]


def test_stations_under_rectification_or_with_a_waiting_change_are_left_out(office, in_db):
    in_db(lambda: rectify(1, days=500))
    in_db(lambda: change(loaded_station(2), ChangeKind.REMOVAL))
    assert offered(office.open(RECHECKS)) == ["3"]
    office.post(RECHECKS, status=422, chosen=["1"], version_1="2", since=str(today()), reason=BASIS)
    assert in_db(changes) == {1: [ChangeKind.RECTIFY]}


def test_stale_page_stores_nothing_even_if_the_changed_station_is_still_due(office, in_db):
    page = office.open(RECHECKS)
    in_db(lambda: settled(loaded_station(1), ChangeKind.DOWNGRADE, star=3))
    refused = office.submit(page, RECHECKS, status=422, chosen=["1", "2"], reason=BASIS)
    assert "打开页面之后改过" in refused
    assert in_db(changes) == {1: [ChangeKind.DOWNGRADE]}
    assert [box["value"] for box in refused.document.all("input") if "checked" in box] == ["2"]


def test_day_that_one_station_refuses_stores_nothing_and_names_it(office, in_db):
    in_db(lambda: change(loaded_station(2), ChangeKind.SPOT_CHECK, after=399))
    day = today() - timedelta(days=5)
    page = office.fill_in(RECHECKS, status=422, chosen=["1", "2", "3"], since=str(day), reason=BASIS)
    assert "东二服务站：日期早于上一次登记" in page
    assert in_db(changes) == {2: [ChangeKind.SPOT_CHECK]}


def test_form_is_not_offered_before_a_check_is_due(in_db, lin):
    in_db(concluded)
    assert RECHECKS not in lin.open("/stars").html
    assert offered(lin.open(RECHECKS)) == []


def test_overview_counts_overdue_rectifications_without_naming_a_station(office, in_db, visitor):
    leader = visitor("chen")
    assert "整改已逾期" not in leader.open("/town")
    for station_id, days in ((1, 390), (2, 399), (3, 400)):
        in_db(lambda station_id=station_id, days=days: rectify(station_id, days))
    page = leader.open("/town")
    assert "2 个站点的星级整改已逾期 已逾期 10 天 查看星级" in page.words
    assert "1 个站点的星级整改到期" in page.words, "today is its last day"
    assert "东一服务站" not in page
    assert "整改已逾期 2 个" in leader.open("/stars").words


def test_overview_follows_the_targets_of_the_present_stars(office, in_db, visitor):
    leader = visitor("chen")
    assert "星级党群服务站 3 / 目标 100" in leader.open("/town").words
    in_db(lambda: settled(loaded_station(1), ChangeKind.REMOVAL))
    in_db(lambda: set_rule(TARGETS[Category.PARK], 0))
    for path in ("/town", "/stars"):
        words = leader.open(path).words
        assert "星级党群服务站 2 / 目标 100 示范党群服务中心 0 / 目标 10" in words, path
        assert "党建主题园区 0" not in words, path
