"""Units that a past year leaves out."""

from datetime import date

import pytest

from tests.meetings.duties.helpers import bare, enable, final
from tests.members.people import enrol
from tests.support.cast import unit
from tests.support.days import stop_clock
from xiqiao.core.clock import at_hour
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.unit_queries import later_unit_ids
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind

EVE = date(2026, 12, 31)
NEW_YEAR = date(2027, 1, 1)


@pytest.fixture(autouse=True)
def next_year(in_db, monkeypatch):
    in_db(bare)
    stop_clock(monkeypatch, at_hour(date(2027, 3, 10), 10))


def branch(name, founded_on=None, enabled_on=NEW_YEAR):
    """Enter a branch, fill in its 成立日期 afterwards, and return its id."""
    created = create_unit(UnitKind.ENTERPRISE_BRANCH, f"{name}党支部", name, unit("樵东村"), enabled_on=enabled_on)
    created.founded_on = founded_on
    return created.id


@pytest.mark.both_engines
def test_only_later_units_without_members_and_records_are_left_out(context):
    enable("东一", on=EVE)
    later_ids = {branch("无日期"), branch("后成立", NEW_YEAR, None), branch("记录作废")}
    branch("早成立", EVE)
    branch("早启用", NEW_YEAR, EVE)
    branch("未启用", None, None)
    branch("有党员", NEW_YEAR)
    branch("有记录", NEW_YEAR)
    enrol("何早", short="有党员", since=str(EVE))
    enrol("何晚", short="无日期", since=str(NEW_YEAR))
    final("有记录", EVE)
    final("记录作废", EVE, state=MeetingState.VOID)
    final("无日期", NEW_YEAR)
    assert later_unit_ids(2026) == later_ids


def test_undated_branch_stays_in_a_year_before_the_town_was_enabled(context):
    branch("无日期")
    dated_id = branch("后成立", NEW_YEAR)
    assert later_unit_ids(2026) == {dated_id}


def test_present_year_leaves_out_no_unit(context):
    enable("东一")
    branch("明年启用", enabled_on=date(2028, 1, 1))
    assert not later_unit_ids(2027)


def test_late_record_brings_a_branch_back_into_the_cached_board(in_db, visitor):
    with in_db:
        enable("东一", "东二", "西一")
        key = branch("织造厂")
    office = visitor("zhou")
    assert "启用以前" not in office.open(f"/meetings/books/{key}?year=2026")
    before = office.open("/duties/1?year=2026").words
    in_db(lambda: final("织造厂", EVE))
    assert "启用以前" in office.open(f"/meetings/books/{key}?year=2026")
    assert office.open("/duties/1?year=2026").words != before
