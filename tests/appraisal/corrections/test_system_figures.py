"""Scoring does not close on outdated 系统数据 unseen, and the figures follow a corrected unit while judges score."""

import re

import pytest

from tests.appraisal.corrections.helpers import ADVANCE, ROUND, TAKE_OVER, edit_place
from tests.appraisal.rounds.helpers import FIGURES, all_submitted, indicator, loaded, loaded_station, office, scoring
from tests.appraisal.short import scores
from tests.organisation.helpers import change
from tests.support.cast import unit
from tests.support.log import logged
from xiqiao.appraisal.results.progress import incomplete_sheets
from xiqiao.appraisal.shared_marks.actions import correct_mark
from xiqiao.appraisal.sheets.queries import shared_marks, submitted_sheets


@pytest.fixture(autouse=True)
def all_sheets_in(in_db):
    """东一 and 东二 have 10 of the 20 points of 系统数据. 西一 has no data, and judges gave it 20."""
    FIGURES.update({"东一": (6, 12, ()), "东二": (6, 12, ())})
    in_db(lambda: all_submitted(*scoring()))


def points():
    return [score for score, _ in scores()]


@pytest.mark.parametrize(
    ("choice", "expected"), [("new", ["93.50", "85.50", "93.50"]), ("old", ["83.50", "85.50", "93.50"])]
)
def test_office_can_choose_old_or_new_system_figures_when_it_closes_scoring(lin, in_db, choice, expected):
    with in_db:
        correct_mark(loaded_station(2), indicator(loaded(1), "5"), "12", reason="纸质记录", version=1, **office())
    old_page = lin.open(ROUND)
    FIGURES.update({"东一": (12, 12, ()), "东二": (0, 12, ()), "西一": (3, 12, ())})
    changes = "东一服务站“三会一课”：6/12 变为 12/12，10 分变为 20 分。"
    assert changes in lin.submit(old_page, ADVANCE, status=409)
    page = lin.open(ROUND)
    assert changes in page
    lin.submit(page, ADVANCE, status=303, figures=choice)
    assert in_db(points) == expected
    assert len(in_db(lambda: logged("round.figures_kept"))) == (choice == "old")


def test_scoring_cannot_be_closed_if_system_figures_changed_after_the_page_was_loaded(lin):
    FIGURES["东一"] = (7, 12, ())
    page = lin.open(ROUND)
    FIGURES["东二"] = (7, 12, ())
    assert "又有变动，请看过再办" in lin.submit(page, ADVANCE, status=409)


def test_office_is_not_asked_about_system_figures_if_only_their_sources_changed(lin):
    FIGURES["东一"] = (6, 12, ("三月党员大会",))
    assert "figures" not in lin.open(ROUND).form(ADVANCE)["fields"]


def test_closing_keeps_the_marks_of_judges_and_a_figure_whose_data_are_gone(lin, in_db):
    del FIGURES["东一"]
    FIGURES["西一"] = (0, 1, ())
    page = lin.open(ROUND)
    assert "figures" not in page.form(ADVANCE)["fields"]
    assert re.search("结束以后.*还能改.*不能再改.*结束评分并计算星级", page.words)
    lin.submit(page, ADVANCE, status=303)
    assert in_db(points) == ["83.50", "83.50", "93.50"]


@pytest.mark.both_engines
def test_round_page_names_figures_that_count_too_much_and_the_sheets_to_complete(lin, in_db, visitor):
    FIGURES["东一"] = (7, 13, ())
    assert "不该算的部分" not in lin.open(ROUND)
    FIGURES["东二"] = (0, 2, ())
    assert re.search("东二服务站的系统数据里有现在不该算的部分[^。]*。 重新提取系统数据", lin.open(ROUND).words)
    assert "不该算的部分" not in visitor("feng").open(ROUND)
    del FIGURES["东一"]
    count = in_db(lambda: len(submitted_sheets(1)))
    page = lin.open(ROUND)
    assert ("东一服务站、东二服务站的系统数据" in page, f"有 {count} 张要退回补评" in page) == (True, True)
    lin.fill_in("/rounds/1/collecting", "/rounds/1/collecting/figures")
    assert "不该算的部分" not in lin.open(ROUND)
    assert in_db(lambda: len(incomplete_sheets(loaded(1)))) == count


def test_rows_above_the_closing_button_use_the_wording_of_a_subdistrict(lin, in_db):
    in_db(lambda: change(unit("西樵镇"), short_name="白沙街道"))
    assert "街道领导和纪检看得到" in lin.open(ROUND)


def test_drawing_again_replaces_marks_only_from_a_page_that_named_them(lin, in_db):
    path = "/rounds/1/collecting"
    del FIGURES["东一"]
    old_page = lin.open(path)
    assert "东一服务站“三会一课”：6/12 变为 无数据，原来的 10 分不再计入，改由评委打分" in old_page
    FIGURES["西一"] = (3, 12, ())
    lin.submit(old_page, f"{path}/figures", status=409)
    lin.post(f"{path}/figures", status=409)
    page = lin.open(path)
    assert "西一服务站“三会一课”：无数据 变为 3/12，计 5 分，评委打的分不再计入" in page
    lin.submit(page, f"{path}/figures", status=303)
    assert in_db(lambda: [shared_marks(key)[5].points for key in (1, 2, 3)]) == [None, 10, 5]
    assert "在东一服务站的评分表没有评“三会一课”" in lin.open(ROUND)


def test_accepting_a_new_unit_replaces_marks_only_from_a_page_that_named_them(lin, in_db):
    edit_place(lin, in_db, in_db(lambda: loaded_station(3).place_id), "东二")
    del FIGURES["东二"]
    old_page = lin.open(ROUND)
    assert "不再计入" not in old_page
    FIGURES["东二"] = (6, 12, ())
    lin.submit(old_page, TAKE_OVER, status=409)
    page = lin.open(ROUND)
    assert "西一服务站“三会一课”：无数据 变为 6/12，计 10 分，评委打的分不再计入" in page
    lin.submit(page, TAKE_OVER, status=303)
    assert in_db(lambda: shared_marks(3)[5].points) == 10


@pytest.mark.parametrize(("is_closed", "expected"), [(False, "9/12"), (True, "6/12")])
def test_accepting_the_new_unit_of_a_station_updates_its_figures_only_during_scoring(lin, in_db, is_closed, expected):
    if is_closed:
        lin.fill_in(ROUND, ADVANCE)
    FIGURES["东二"] = (9, 12, ())
    edit_place(lin, in_db, in_db(lambda: loaded_station(1).place_id), "东二")
    assert in_db(lambda: shared_marks(1)[5].entry) == "6/12"
    lin.fill_in(ROUND, TAKE_OVER)
    assert in_db(lambda: [shared_marks(key)[5].entry for key in (1, 2)]) == [expected, "6/12"]
