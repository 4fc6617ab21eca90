"""Name and 考核期 of a round can be corrected until its list is signed."""

from datetime import date

import pytest

from tests.appraisal.corrections.helpers import ADVANCE, ROUND, SIGNING
from tests.appraisal.rounds.helpers import all_submitted, loaded, planned, scoring
from tests.appraisal.short import all_handed_in, scores, short_round
from tests.support.log import logged
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.shared_marks import system_figures
from xiqiao.appraisal.sheets.queries import shared_marks
from xiqiao.organisation.data_sources import DataSource

NAME = "/rounds/1/name"


def year_and_period():
    round_ = loaded(1)
    return round_.year, round_.since, round_.until


@pytest.fixture
def marked_without_data(in_db, monkeypatch):
    """Judges gave full points for the line of 系统数据, which has data only in 2020."""

    def count(units, since, until):
        return {unit.id: (3, 12, ()) for unit in units if since.year == 2020}

    in_db(lambda: all_submitted(*scoring()))
    source = DataSource("test.rate", "三会一课完成率", count)
    monkeypatch.setattr(system_figures, "registered_sources", lambda: {"test.rate": source})


def test_year_and_blank_period_follow_the_corrected_name(lin, in_db):
    in_db(short_round)
    assert NAME in lin.open(ROUND)
    lin.fill_in(NAME, title="2020年星级评定")
    assert in_db(year_and_period) == (2020, date(2020, 1, 1), date(2020, 12, 31))
    assert len(in_db(lambda: logged("round.renamed"))) == 1


def test_used_name_reversed_period_and_stale_page_are_refused(lin, in_db):
    in_db(short_round)
    page = lin.open(NAME)
    lin.fill_in(NAME, title="第一季度")
    lin.submit(page, NAME, status=409, title="第二季度")
    assert "已经有叫这个名字" in lin.fill_in(NAME, status=422, title=in_db(lambda: planned().title))
    assert "结束早于开始" in lin.fill_in(NAME, status=422, since="2020-3-1", until="2020-2-1")
    assert in_db(lambda: loaded(1).title) == "第一季度"


def test_form_names_the_marks_that_a_period_replaces_and_changing_back_restores_them(lin, in_db, marked_without_data):
    before = in_db(year_and_period)
    question = lin.fill_in(NAME, status=422, title="2020年星级评定", since="", until="")
    assert "东一服务站、东二服务站、西一服务站“三会一课”：无数据 变为 3/12，计 5 分，评委打的分不再计入" in question
    assert in_db(year_and_period) == before
    lin.submit(question, NAME, status=303)
    assert in_db(lambda: shared_marks(1)[5].points) == 5
    lin.submit(lin.fill_in(NAME, status=422, title=f"{before[0]}年星级评定"), NAME, status=303)
    lin.fill_in(ROUND, ADVANCE)
    assert [score for score, _ in in_db(scores)] == ["93.50"] * 3


def test_after_the_close_a_round_with_system_data_keeps_its_period_and_scores(lin, in_db, marked_without_data):
    lin.fill_in(ROUND, ADVANCE)
    _, *period = in_db(year_and_period)
    old_scores = in_db(scores)
    lin.post(NAME, status=303, title="2020年星级评定", since="2020-1-1", version=in_db(lambda: loaded(1).version))
    assert in_db(year_and_period) == (2020, *period)
    assert in_db(scores) == old_scores
    assert "2020年星级评定" in in_db(lambda: valid_set(loaded(1)).ledger)


def test_signed_round_cannot_be_renamed(lin, in_db):
    in_db(all_handed_in)
    lin.fill_in(ROUND, ADVANCE)
    page = lin.open(NAME)
    lin.fill_in(ROUND, SIGNING)
    assert NAME not in lin.open(ROUND)
    assert "不再更正" in lin.submit(page, NAME, status=422, title="第一季度")
