"""The board as it is read from the register: branches, groups, committees and records of those days, in few reads."""

from datetime import date

import pytest

from tests.meetings.conftest import loaded, unit_named
from tests.meetings.duties import WHOLE, YEAR, bare, begin, board, counted, enable, final, sit_on_committee
from xiqiao.appraisal.rubrics.data_sources import registered_sources
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.duty_queries import (
    PARTY_DAY,
    asked_period,
    board_of,
    completion_by_unit,
    findings_of,
    late_duties,
    year_of,
)
from xiqiao.meetings.models import MeetingState, Source
from xiqiao.meetings.periods import Period
from xiqiao.meetings.settings import FREQUENCIES
from xiqiao.meetings.unit_queries import branches_not_enabled
from xiqiao.organisation.models import Ending, UnitKind, UnitState
from xiqiao.organisation.units import create_unit
from xiqiao.rulebook.actions import change_rule


@pytest.mark.both_engines
def test_nobody_is_asked_for_what_was_due_before_the_office_began_and_a_register_of_it_counts(context):
    """Branches are imported as they stand since January; the office begins in November."""
    enable("东一")
    begin(date(YEAR, 11, 12))
    final("东一", date(YEAR, 3, 5), "party_day", source=Source.WORKBOOK)
    final("东一", date(YEAR, 4, 5), "party_day", state=MeetingState.DRAFT)
    first_day, later_on = (
        late_duties([unit_named("东一").path], day) for day in (date(YEAR, 11, 12), date(YEAR + 1, 1, 5))
    )
    assert first_day == []
    assert {duty.period.since.month for duty in later_on if duty.period.months == 1} == {11, 12}
    assert {duty.period.since.month for duty in later_on if duty.period.months == 3} == {10}, "it ended since"
    found = board()
    assert [duty.is_met for duty in counted(found, "party_day")] == [True, False, False]
    why = [duty.why_not for duty in found.duties if duty.period.since.month == 5 and duty.rule.kind_key == "party_day"]
    assert why == [f"{YEAR}年5月在开始使用本系统（{YEAR}年11月12日）以前，没有记录的不计。"]
    assert [said.why_not for _, (said,) in found.uncounted(WHOLE)] == ["还没有定稿，定稿以后才计。"]
    held = completion_by_unit(PARTY_DAY, [unit_named("东一")], WHOLE.since, WHOLE.until)
    assert held[unit_named("东一").id][:2] == (1, 3), "the yearly figures say the same"


@pytest.fixture(autouse=True)
def nothing_enabled(context):
    bare()


def test_each_group_owes_its_meeting_once_its_branch_is_enabled_and_on_its_branchs_board(context):
    create_unit(UnitKind.PARTY_GROUP, "东一党支部新小组", "东一新小组", unit_named("东一"), founded_on=date(YEAR, 2, 1))
    db.session.commit()
    assert counted(board(), "group_meeting", "东一新小组") == []
    assert branches_not_enabled(unit_named("东一新小组")) == ["东一"]
    enable("东一", on=date(YEAR, 4, 1))
    found = counted(board(), "group_meeting", "东一新小组")
    assert [duty.period.since.month for duty in found] == list(range(4, 13))
    final("东一新小组", date(YEAR, 5, 3), "group_meeting")
    for short in ("东一", "东一新小组", "樵东村", "西樵镇"):
        met = [duty.period.since.month for duty in counted(board(short), "group_meeting", "东一新小组") if duty.is_met]
        assert met == [5], short
    enable("第一小组", on=date(YEAR, 12, 1))
    assert [duty.debtor.name for duty in board("第一小组").duties if duty.is_asked] == ["东一第一小组"]


def test_functional_branches_and_villages_owe_nothing(context):
    functional = create_unit(
        UnitKind.RESIDENTIAL_BRANCH,
        "功能型小区支部",
        "小区支部",
        unit_named("樵园社区"),
        is_functional=True,
        enabled_on=date(YEAR, 1, 1),
    )
    enable("樵东村")
    assert board(functional.short_name).duties == []
    assert "樵东村" not in {duty.debtor.name for duty in board("樵东村").duties}
    functional.enabled_on = None
    assert branches_not_enabled(functional) == []
    assert branches_not_enabled(unit_named("樵东村")) == ["东一", "东二"]


@pytest.mark.both_engines
def test_a_committee_of_which_less_than_half_came_did_not_meet(context):
    """Nobody says so of records without figures, nor where all members were expected."""
    enable("东一")
    sit_on_committee("东一")
    for month, came, kinds in (
        (1, (3, 1), ("committee_meeting",)),
        (2, (3, 2), ("committee_meeting",)),
        (3, (None, None), ("committee_meeting",)),
        (4, (9, 4), ("committee_meeting", "members_meeting")),
        (5, (2, 1), ("committee_meeting",)),
        (6, (3, 1), ("committee_meeting", "party_day")),
    ):
        final("东一", date(YEAR, month, 8), *kinds, expected=came[0], present=came[1])
    for found in (board(), board(all_records=False)):
        held = counted(found, "committee_meeting")
        assert [duty.period.since.month for duty in held if duty.is_met] == [2, 3, 4, 5, 6]
    ((record, (why,)),) = board().uncounted(WHOLE)
    assert record.day.month == 1
    assert why.why_not.startswith("实到 1 人，未达到应到 3 人的半数，不计入应开会议（《中国共产党支部工作条例")
    assert [(name, finding.duty.period.label) for name, finding in findings_of(loaded(2))] == [
        ("支委会", f"{YEAR}年2月")
    ]


@pytest.mark.parametrize("short", ["东一", "樵东村", "西樵镇"])
def test_a_branch_a_village_and_the_town_cost_the_same_few_reads(context, statements, short):
    enable("东一", "东二", "西一")
    path = unit_named(short).path
    with statements() as seen:
        board_of([path], WHOLE, all_records=True)
    reads = [statement for statement in seen if statement.startswith("SELECT")]
    assert len(reads) <= 8, reads


def test_a_branch_that_ended_owes_until_it_ended(context):
    enable("东一")
    unit = unit_named("东一")
    unit.ended_on, unit.ending, unit.ending_basis = date(YEAR, 7, 15), Ending.DISSOLVED, "撤销"
    db.session.query(UnitState).filter_by(unit_id=unit.id).update({"until": date(YEAR, 7, 15)})
    db.session.commit()
    assert [duty.period.since.month for duty in counted(board(), "party_day")] == [1, 2, 3, 4, 5, 6]
    assert [duty.period.since.month for duty in counted(board(), "members_meeting")] == [1, 4]
    unit.enabled_on = None
    assert branches_not_enabled(unit_named("樵东村")) == ["东二"]
    assert unit.id not in {duty.debtor.unit_id for duty in board(shown=year_of(date(YEAR + 1, 1, 1))).duties}


def test_meetings_are_asked_for_from_the_first_enabled_unit_on_and_always_for_the_last_quarter():
    enable("东二", on=date(YEAR, 4, 1))
    for enabled_on, since, months in (
        (None, date(YEAR, 1, 1), 6),
        (date(YEAR - 1, 11, 5), date(YEAR - 1, 10, 1), 9),
        (date(2000, 1, 1), date(YEAR - 10, 4, 1), 123),
    ):
        enable("东一", on=enabled_on)
        assert asked_period(["/"], date(YEAR, 5, 9)) == Period(since, months)
    assert asked_period([unit_named("东二").path], date(YEAR, 5, 9)).months == 6


def test_held_of_owed_counts_whole_periods_with_a_line_for_each_and_a_village_sums_up_its_branches():
    enable("东一", "东二")
    final("东一", date(YEAR, 3, 31), "party_day")
    village, branch = unit_named("樵东村"), unit_named("东一")
    found = completion_by_unit(PARTY_DAY, [village, branch], date(YEAR, 1, 2), date(YEAR, 4, 29))
    assert found[branch.id] == (1, 2, ("2026年2月 东一 主题党日：没有记录", "2026年3月 东一 主题党日：2026年3月31日"))
    assert found[village.id][:2] == (1, 4)
    sit_on_committee("东一")
    figures = {
        key: source.count([branch], WHOLE.since, date(YEAR, 3, 31))[branch.id][:2]
        for key, source in registered_sources().items()
        if key.startswith("meetings.")
    }
    assert figures == {"meetings.party_day": (1, 3), "meetings.three_and_one": (0, 11)}, "as the appraisal reads them"


def test_a_rule_of_two_meetings_is_two_that_are_owed(person):
    enable("东一")
    rows, branch = [["party_day", "month", 2, "branches", "办公惯例"]], unit_named("东一")
    change_rule(
        FREQUENCIES, rows, date(YEAR, 4, 1), source="通知", reason="加开", drawn_from=0, by=person("lin"), at=now()
    )
    for month in (4, 4, 5):
        final("东一", date(YEAR, month, 9), "party_day")
    assert completion_by_unit(PARTY_DAY, [branch], WHOLE.since, date(YEAR, 6, 30))[branch.id][:2] == (3, 3 + 3 * 2)
