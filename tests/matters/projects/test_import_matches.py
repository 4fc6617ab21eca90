"""A row of a project list is matched by its name, its responsible unit and its year."""

from datetime import date, timedelta
from itertools import product

import pytest
import time_machine
from sqlalchemy import select

from tests.imports.books import book
from tests.imports.staged import read_now, reasons, staged_rows, taken_in
from tests.matters.telling import begun, chosen, dropped
from tests.support.batches import actions, confirmed
from tests.support.cast import person
from xiqiao.core.clock import now, start_of_day
from xiqiao.core.db import db
from xiqiao.imports.batches.preview import count_groups
from xiqiao.imports.batches.rereading import read_with_answers
from xiqiao.imports.importers import DOUBT, Action
from xiqiao.matters.models import Matter, Track
from xiqiao.matters.projects.rules import projects_of_year

pytestmark = pytest.mark.usefixtures("context")


def take_in(rows, year=2026):
    return taken_in(book(f"项目名称 责任单位 完成时限 进度|{rows}", "清单"), "清单.xlsx", "projects", date(year, 1, 1))


def test_namesake_of_another_unit_arrives_with_a_warning():
    rows = "路灯 樵东村|路灯 樵西村|路灯 樵西村"
    assert count_groups(confirmed(take_in(rows))) == {"new": 1, "look": 1, "uncompared": 1}
    assert count_groups(take_in(rows)) == {"uncompared": 3}
    (row,) = staged_rows(take_in("路灯 樵乐社区 待定"))
    assert row.action is Action.NEW
    for words in "樵东村（编号 2026-1", "樵西村（编号 2026-2", "读不出日期":
        assert words in row.changed[DOUBT][1]


@pytest.mark.parametrize(("answer", "count"), [("接着办原来的，不导入", 2), ("是新项目，导入", 3)])
def test_namesake_of_a_later_year_is_asked_about(answer, count):
    confirmed(take_in("饭堂 樵东村 2026年12月"))
    stored = select(Matter.id, Matter.version).order_by(Matter.id)
    before = db.session.execute(stored).one()
    rows = "饭堂 樵东村 2027年12月|步道 樵东村"
    batch = take_in(rows, 2027)
    (question,) = batch.questions
    read_with_answers(batch, {}, {question: answer}, at=now())
    assert "look" not in count_groups(confirmed(read_now(batch))), "the answer is not questioned again"
    after = db.session.execute(stored).all()
    assert (after[0], len(after)) == (before, count)
    assert Action.NEW not in actions(take_in(rows, 2027))


def test_same_list_is_not_asked_about_its_own_projects_of_an_earlier_start():
    rows = "步道 樵东村 2025年3月至2027年6月|路灯 樵东村 11月至3月|饭堂 樵东村 2025年12月 已完成"
    confirmed(take_in(rows))
    assert count_groups(take_in(rows)) == {"uncompared": 2, "unread": 1}, "饭堂 is on the list of 2025"
    assert count_groups(take_in("步道 樵东村 2027年3月至9月")) == {"asked": 1}, "a row of a later year"
    rows = "步道 樵东村 2026年12月至2027年9月"
    batch = take_in(rows, 2027)
    (question,) = batch.questions
    read_with_answers(batch, {}, {question: "是新项目，导入"}, at=now())
    confirmed(read_now(batch))
    assert count_groups(take_in(rows, 2027)) == {"uncompared": 1}


def test_year_of_a_row_decides_whether_it_is_known():
    confirmed(take_in("饭堂 樵东村 2026年6月 已完成|步道 樵东村 2026年3月至2027年6月|路灯 樵东村 2027年3月至9月"))
    for row, year, group in [
        ("饭堂 樵东村 2026年9月", 2026, "uncompared"),
        ("饭堂 樵东村 2026年6月 已完成", 2027, "asked"),
        ("饭堂 樵东村", 2027, "asked"),
        ("步道 樵东村 2026年3月至2027年6月", 2027, "asked"),
        ("步道 樵东村 6月底", 2027, "asked"),
        ("步道 樵东村", 2027, "asked"),
        ("步道 樵东村 2027年6月", 2027, "asked"),
        ("路灯 樵东村", 2026, "look"),
        ("路灯 樵东村", 2027, "uncompared"),
    ]:
        assert count_groups(take_in(row, year)) == {group: 1}, (row, year)


def test_row_that_names_a_candidate_is_refused_with_the_next_step():
    begun(Track.PROJECT, at="东一", title="路灯", listed_as="")
    chosen("步道")
    dropped(begun(Track.PROJECT, title="饭堂", listed_as=""))
    batch = take_in("路灯 樵东村|步道 樵东村|路灯 樵西村|饭堂 樵东村", 2027)
    assert actions(batch) == [Action.CONFLICT, Action.CONFLICT, Action.NEW, Action.NEW]
    assert "列入清单并定责" in reasons(batch)


ROWS_AROUND_NEW_YEAR = "|".join(
    f"项目{number} 樵东村 {period} {progress}".strip()
    for number, (period, progress) in enumerate(
        product(("2025年11月", "2026年12月", "2027年3月", "2026年3月至2027年6月", "2028年3月至9月"), ("", "已完成"))
    )
)


def doubted_as_missing(batch):
    return {row.title for row in staged_rows(batch) if "不列在" in row.changed.get(DOUBT, ("", ""))[1]}


@pytest.mark.parametrize("day", [date(2026, 12, 28), date(2027, 1, 15), date(2027, 6, 15)])
@pytest.mark.parametrize("year", [2026, 2027])
def test_exactly_the_projects_that_the_list_of_the_year_lacks_are_to_be_checked(day, year):
    with time_machine.travel(start_of_day(day) + timedelta(hours=10)):
        batch = take_in(ROWS_AROUND_NEW_YEAR, year)
        doubted, groups = doubted_as_missing(batch), count_groups(batch)
        confirmed(batch)
        listed = {snapshot.project.title for snapshot in projects_of_year(person("lin"), year)[0]}
        assert doubted == {f"项目{number}" for number in range(10)} - listed
        assert groups == {"look": len(doubted), "new": len(listed)}
        assert doubted_as_missing(take_in(ROWS_AROUND_NEW_YEAR, year)) <= doubted


@pytest.mark.parametrize(
    ("known", "group", "advice"),
    [
        ("2026年12月", "unread", "不列在2027年的清单上。要列上的，请打开它，点“调整计划”。"),
        ("2026年6月 已完成", "unread", "它已经结束，不列在2027年的清单上。"),
        ("2026年3月至2027年6月", "uncompared", ""),
    ],
)
def test_continued_project_is_to_be_checked_if_its_plan_does_not_reach_the_year(known, group, advice):
    confirmed(take_in(f"微心愿 樵东村 {known}"))
    batch = take_in("微心愿 樵东村 2027年12月", 2027)
    read_with_answers(batch, {}, dict.fromkeys(batch.questions, "接着办原来的，不导入"), at=now())
    (row,) = staged_rows(read_now(batch))
    assert count_groups(batch) == {group: 1}
    assert advice in row.changed.get(DOUBT, ("", ""))[1]
