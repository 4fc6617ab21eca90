"""A move or merger of units changes no earlier year's figures."""

import re
from dataclasses import replace
from datetime import date

import pytest

from tests.meetings.duties.helpers import final
from tests.meetings.helpers import at, kinds_of
from tests.meetings.papers.helpers import sheets_in
from tests.members.people import enrol, probationer
from tests.organisation.helpers import branch, change, end, move
from tests.support.cast import account, unit
from tests.support.days import stop_clock
from tests.support.visitor import links_on
from xiqiao.core.clock import now, today
from xiqiao.core.dates import year_span
from xiqiao.meetings.external.actions import record_brief
from xiqiao.meetings.records.creation import Outline
from xiqiao.meetings.yearbook.figures import YearFigures
from xiqiao.members.register.roll_queries import roll
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.data_sources import registered_sources
from xiqiao.organisation.models import UnitForm, UnitKind

YEAR = today().year - 1
VILLAGES = {"上村": ("上一", "上二"), "下村": ("下一",), "中村": ("中一",)}
BRANCHES = [name for names in VILLAGES.values() for name in names]


def last_year():
    """Three villages whose branches have two 党小组, members and records. Returns the ids of all units by name."""
    for village, names in VILLAGES.items():
        create_unit(UnitKind.VILLAGE, f"{village}党总支", village, unit("西樵镇"))
        for name in names:
            create_unit(UnitKind.COOPERATIVE_BRANCH, f"{name}支部", name, unit(village), enabled_on=date(YEAR, 1, 1))
            enrol(f"{name}老", short=name)
            probationer(f"{name}新", f"{YEAR}-09-01", short=name)
            final(name, date(YEAR, 5, 8), "members_meeting", "party_day", expected=5, present=4)
            for group in (f"{name}甲", f"{name}乙"):
                create_unit(UnitKind.PARTY_GROUP, f"{group}党小组", group, unit(name))
                final(group, date(YEAR, 6, 8), "group_meeting", "life_meeting")
    return {name: unit(name).id for name in ("西樵镇", *VILLAGES, *BRANCHES)}


@pytest.mark.both_engines
def test_moves_and_mergers_in_january_leave_last_years_figures(in_db, visitor):
    def figures():
        with in_db:
            units = [*map(unit, ids)]
            data = {key: source.count(units, *year_span(YEAR)) for key, source in registered_sources().items()}
        books = [lin.client.get(f"/meetings/books/{key}/figures.xlsx?year={YEAR}") for key in ids.values()]
        return data, [sheets_in(book, YEAR) for book in books]

    ids, lin = in_db(last_year), visitor("lin")
    before = figures()
    with in_db:
        move(unit("上一"), "下村", since=date(YEAR + 1, 1, 1))
        end(unit("上二"), unit("下一"), on=date(YEAR + 1, 1, 10))
        end(unit("中村"), unit("下村"), on=date(YEAR + 1, 1, 20))
    assert before[0]["meetings.party_day"][ids["上村"]][0] == 2
    assert figures() == before
    page = lin.open(f"/meetings/books/{ids['上村']}?year={YEAR}")
    assert (
        bool(re.search(r"上一 \D*(\d+ 次 )?1 2", page.words)),
        links_on(page, f"/meetings/books/{ids['上一']}"),
    ) == (True, [])
    assert in_db(lambda: YearFigures(unit("下村"), YEAR + 1, today()).total.counts["members"]) == 8


def test_correcting_a_wrong_parent_moves_earlier_years_too(in_db, visitor):
    ids, lin = in_db(last_year), visitor("lin")
    path, values = f"/units/{ids['上一']}/move", {"parent_id": ids["下村"], "basis": "导错了"}
    assert "请填写日期" in lin.fill_in(path, status=422, **values)
    lin.fill_in(path, is_correction="y", **values)
    with in_db:
        totals = [YearFigures(unit(name), YEAR, today()).total for name in ("上村", "下村")]
        assert [(total.counts["members"], total.three_and_one_held) for total in totals] == [(2, 3), (4, 6)]
        assert len(roll(unit("下村"), date(YEAR, 12, 31))) == 4


def test_correction_cannot_put_a_unit_below_one_that_was_below_it(in_db, lin):
    with in_db:
        upper = branch("甲", "西樵镇", UnitKind.ORGAN_BRANCH, form=UnitForm.GENERAL_BRANCH)
        lower = branch("乙", "甲", UnitKind.ORGAN_BRANCH)
        move(lower, "西樵镇")
        change(lower, form=UnitForm.COMMITTEE, since=today(), basis="批复")
        path, values = f"/units/{upper.id}/move", {"parent_id": lower.id, "basis": "导反了"}
    response = lin.fill_in(path, status=None, is_correction="y", **values)
    lin.open(f"/meetings/books/1?year={YEAR}")
    assert "乙以前在甲下面" in response
    lin.fill_in(path, since=today(), **values)


def test_merger_leaves_last_years_book_and_lists_of_both_branches(in_db, visitor, monkeypatch):
    def papers():
        pages = ("book", "rectification", "archive-list")
        return [lin.open(f"/meetings/books/{key}/{page}?year={YEAR}").words for key in ids for page in pages]

    with in_db:
        ids = [branch(name, "樵东村", UnitKind.COOPERATIVE_BRANCH, enabled_on=date(YEAR, 1, 1)).id for name in "甲乙"]
        for name in "甲乙":
            enrol(f"{name}老", short=name)
            for group in (f"{name}东", f"{name}西"):
                create_unit(UnitKind.PARTY_GROUP, f"{group}党小组", group, unit(name))
            outline = Outline("夜学", kinds_of("group_meeting"), [unit(f"{name}东")], at(date(YEAR, 6, 8)))
            record_brief(
                replace(outline, expected=5, present=4, kept_at="柜"), is_another=True, by=account("lin"), at=now()
            )
    stop_clock(monkeypatch, now())
    lin = visitor("lin")
    before = papers()
    in_db(lambda: end(unit("甲"), unit("乙"), on=date(YEAR + 1, 1, 10)))
    assert ["夜学" in words for words in before] == [True, False, True] * 2
    assert papers() == before
