"""The holidays of a year from a workbook: preview, confirm, roll back; the same rule with the same history."""

from datetime import date

import pytest

from tests.batches import confirmed, outcomes, rolled_back
from tests.calendar.test_holidays import enter
from tests.imports.books import book
from tests.imports.staged import taken_in
from xiqiao.calendar.holidays import HOLIDAYS, known_days
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.importers import Action
from xiqiao.rulebook.queries import in_force, setting_in_force

HEAD = ["日期", "类型", "节日", "依据"]
YEAR_2027 = [
    ["2027-1-1", "放假", "元旦", "国办发明电〔2026〕1号"],
    ["2027.1.2", "休", "元旦", None],
    [date(2027, 1, 31), "上班", "春节调休", None],
]


@pytest.fixture
def take_in(context):
    def make(rows, year=2027, head=HEAD):
        return taken_in(book([head, *rows]), "放假.xlsx", "days", date(year, 1, 1))

    return make


def test_a_workbook_is_previewed_and_then_makes_its_year_official(take_in):
    batch = take_in(YEAR_2027)
    assert outcomes(batch) == [
        ("2027-01-01 休 元旦", Action.NEW),
        ("2027-01-02 休 元旦", Action.NEW),
        ("2027-01-31 班 春节调休", Action.NEW),
    ]
    assert 2027 not in known_days().official
    confirmed(batch)
    notice = setting_in_force(HOLIDAYS.of(2027))
    assert notice.valid_from == date(2027, 1, 1)
    assert ([kind for _, kind, _ in notice.value], notice.source) == (["off", "off", "work"], "国办发明电〔2026〕1号")
    assert known_days().arranged[date(2027, 1, 31)].is_work


def test_a_second_workbook_changes_and_adds_and_takes_nothing_away(take_in):
    confirmed(take_in(YEAR_2027))
    batch = take_in([["2027-1-2", "班", "元旦调休", None], ["2027-1-3", "休", "元旦", None], YEAR_2027[0]])
    assert outcomes(batch) == [
        ("2027-01-02 班 元旦调休", Action.UPDATE),
        ("2027-01-03 休 元旦", Action.NEW),
        ("2027-01-01 休 元旦", Action.SAME),
    ]
    confirmed(batch)
    assert [row[0] for row in in_force(HOLIDAYS.of(2027))] == ["2027-01-01", "2027-01-02", "2027-01-03", "2027-01-31"]
    assert in_force(HOLIDAYS.of(2027))[1] == ["2027-01-02", "work", "元旦调休"]
    assert outcomes(take_in([["2027-1-1", "休", None, None]]))[0][1] is Action.SAME, "an empty cell keeps the name"


@pytest.mark.parametrize(
    ("row", "action"),
    [
        (["2026-10-1", "休", "国庆节", None], Action.CONFLICT),
        (["2028-1-1", "休", "元旦", None], Action.CONFLICT),
        (["2027-1-1", "班", "元旦", None], Action.CONFLICT),
        (["2026-12-31", "休", "元旦", None], Action.NEW),
        (["2027-1", "休", "元旦", None], Action.ERROR),
        (["2027-1-4", "上街", "元旦", None], Action.ERROR),
        (["2027-1-4", "休", None, None], Action.NEW),
    ],
)
def test_a_row_that_cannot_be_is_left_out_with_its_reason(take_in, row, action):
    batch = take_in([YEAR_2027[0], row])
    assert outcomes(batch)[1][1] is action


def test_rolling_back_restores_the_year_as_it_was_with_its_source(take_in):
    enter(2027, "元旦：1月1日放假。", source="国办通知", is_whole=False)
    batch = take_in(YEAR_2027)
    confirmed(batch)
    rolled_back(batch)
    assert in_force(HOLIDAYS.of(2027)) == [["2027-01-01", "off", "元旦"]]
    assert setting_in_force(HOLIDAYS.of(2027)).source == "国办通知"


def test_what_was_changed_since_is_not_rolled_back(take_in):
    batch = take_in(YEAR_2027)
    confirmed(batch)
    enter(2027, "元旦：1月1日放假。")
    with pytest.raises(RuleBroken, match="不能整批撤回"):
        rolled_back(batch)
