"""Rates, 已开 and 按期 of a random year equal a plain count of its records."""

import io
from datetime import date
from random import Random

import pytest
from openpyxl import load_workbook

from tests.meetings.duties.helpers import WHOLE, YEAR, bare, begin, enable, final, unit_id
from tests.support.cast import unit
from xiqiao.meetings.duties.queries import PARTY_DAY, completion_by_unit
from xiqiao.meetings.models import MeetingState

BRANCHES = ("东一", "东二")


def sheet_row(response, sheet, name):
    _, heads, *rows = load_workbook(io.BytesIO(response.data))[sheet].values
    return dict(zip(heads, next(row for row in rows if name in row[:2]), strict=True))


@pytest.mark.both_engines
@pytest.mark.parametrize("first_month", [1, 8])
def test_rate_page_book_and_workbook_agree_with_a_count_of_the_records(visitor, in_db, first_month):
    random = Random(first_month)
    states = [MeetingState.FINAL] * 4 + [MeetingState.DRAFT, MeetingState.VOID]
    records = [(random.choice(BRANCHES), random.randint(1, 12), random.choice(states)) for _ in range(30)]
    with in_db:
        bare()
        enable(*BRANCHES)
        begin(date(YEAR, first_month, 6))
        for name, month, state in records:
            final(name, date(YEAR, month, 2), "party_day", state=state)
    lin = visitor("lin")
    town_book = lin.client.get(f"/meetings/books/1/figures.xlsx?year={YEAR}")
    village = [0, 0]
    for name in BRANCHES:
        months = [month for branch, month, state in records if branch == name and state is MeetingState.FINAL]
        owed, held, met = 13 - first_month, len(months), len({month for month in months if month >= first_month})
        with in_db:
            (rate,) = completion_by_unit(PARTY_DAY, [unit(name)], WHOLE.since, WHOLE.until).values()
        assert rate[:2] == (met, owed)
        url = f"/meetings/books/{unit_id(in_db, name)}"
        assert f" {owed} {held} {met} 组织生活会" in lin.open(f"{url}?year={YEAR}").words
        row = sheet_row(lin.client.get(f"{url}/book.xlsx?year={YEAR}"), "应开会议", "主题党日")
        assert (row["应开"], row["已开"], [*row.items()][-1]) == (owed, held, ("按期", met))
        row = sheet_row(town_book, "应开和已开", name)
        assert [row[f"主题党日\n{word}"] for word in ("应开", "已开", "按期")] == [owed, held, met]
        village = [village[0] + met, village[1] + owed]
    assert f" {village[0]}/{village[1]} " in lin.open(f"/meetings/books/1?year={YEAR}").words


def test_backlog_makes_no_rate_and_no_page_calls_it_complete(visitor, in_db):
    with in_db:
        bare()
        enable("东一", on=date(YEAR - 1, 10, 1))
        begin(date(YEAR, 1, 6))
        meeting_id = final("东一", date(YEAR - 1, 10, 9), "party_day", "party_lecture").id
        assert completion_by_unit(PARTY_DAY, [unit("东一")], WHOLE.before.since, WHOLE.before.until) == {}
    lin = visitor("lin")
    assert "已计入" not in lin.open(f"/meetings/{meeting_id}")
    for key in (1, unit_id(in_db, "樵东村"), unit_id(in_db, "东一")):
        assert "已开齐" not in lin.open(f"/meetings/books/{key}?year={YEAR - 1}")
        words = lin.open(f"/duties/{key}?year={YEAR - 1}&quarter=4").words
        assert ("看不出还差哪些会" in words, "没有待办" in words) == (True, False), key
    row = sheet_row(lin.client.get(f"/meetings/books/{key}/book.xlsx?year={YEAR - 1}"), "应开会议", "主题党日")
    assert [*row.values()][2:] == [None, 1, "不详，只知道已录入的", None]
