"""A judge who left, and whose sheets still count."""

import re

import pytest

from tests.accounts.access import give
from tests.appraisal.results.helpers import upheld
from tests.appraisal.rounds.helpers import (
    all_submitted,
    appointed,
    dismissed,
    loaded,
    moved_to,
    office,
    scoring,
    submitted,
)
from tests.home.handing_over import held
from xiqiao.appraisal.results.progress import grid_of, progress_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sign_offs.actions import confirm_sign_off, last_sign_off
from xiqiao.appraisal.sign_offs.signed_lists import sign_list
from xiqiao.core.clock import today
from xiqiao.core.roles import Role


def test_substitute_judge_skips_stations_that_the_dismissed_judge_has_scored(lin, in_db):
    with in_db:
        round_, stations = scoring()
        submitted(round_, stations[0], "judge-b")
        dismissed(round_, "judge-b")
        dismissed(round_, "judge-c")
        appointed(round_, "judge-f")
        grid = grid_of(round_, progress_of(round_))
        assert [judge.name[-1] for judge in grid.judges] == list("abdef")
        assert [row.cells[1].is_handed_in for row in grid.rows] == [True, False, False]
    (link,) = re.findall(r'href="([^"]*replaced=\d+)"', lin.open("/rounds/1").html)
    lin.fill_in(link, "/rounds/1/panel/absences/new")
    with in_db:
        owed = {judge.name: [station.id for station in owed] for judge, owed in progress_of(loaded(1)).owed}
        assert (owed["评委f"], owed["评委a"]) == ([2, 3], [1, 2, 3])


@pytest.mark.parametrize(
    ("scored", "left", "substitutes"),
    [("bc", "bc", "fg"), ("e", "e", ""), ("be", "b", "")],
    ids=["two were replaced", "the newest left", "the newest scored there too"],
)
def test_no_substitute_is_proposed_unless_it_is_clear(lin, in_db, scored, left, substitutes):
    with in_db:
        round_, stations = scoring()
        for letter in scored:
            submitted(round_, stations[0], f"judge-{letter}")
        for letter in left:
            dismissed(round_, f"judge-{letter}")
        for letter in substitutes:
            appointed(round_, f"judge-{letter}")
    link = re.findall(r'href="([^"]*replaced=\d+)"', lin.open("/rounds/1").html)[0]
    assert lin.open(link).form("/rounds/1/panel/absences/new")["fields"]["judge_id"] == ""


def test_ending_the_role_of_a_seated_judge_says_that_the_seat_stays(visitor, in_db):
    with in_db:
        scoring()
        seated, unseated = held(Role.JUDGE, "judge-b").id, give("mai", Role.JUDGE, "西樵镇").id
    aan = visitor("aan")
    for key, has_seat in ((seated, True), (unseated, False)):
        page = aan.open(f"/grants/{key}/end")
        assert ("照常能评分" in page, "即失效" in page) == (has_seat, not has_seat)


def test_station_page_warns_the_office_that_a_dismissed_judge_cannot_take_a_second_look(lin, visitor, in_db):
    with in_db:
        round_, stations = scoring()
        all_submitted(round_, stations, {"东二": ["20"] * 5, "西一": ["10"] * 5})
        dismissed(round_, "judge-b")
        moved_to(round_, Stage.DELIBERATING)
        sign_list(round_, today(), "纪要1号", **office())
        confirm_sign_off(round_, last_sign_off(round_, Stage.NOTICE).id, **office("wu"))
        moved_to(round_, Stage.NOTICE)
        upheld(1)
    assert "评委b已退出评审组，不能重看，原来的分照常计入" in lin.open("/stations/1/star")
    assert "评委b" not in visitor("feng").open("/stations/1/star")
