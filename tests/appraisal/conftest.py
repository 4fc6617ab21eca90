import pytest

from tests.appraisal.own_tables import ANSWERS
from tests.appraisal.results.helpers import announced
from tests.appraisal.rounds import helpers as rounds
from tests.appraisal.short import UNITS
from xiqiao.core.db import db


@pytest.fixture(autouse=True)
def no_figures():
    """Clear `FIGURES`, the fake data source of indicators, after each test."""
    yield
    rounds.FIGURES.clear()


@pytest.fixture
def notice_up(in_db):
    """Bring round 1 to its 公示. Five judges gave 东一, whose clerk is 冯月好, 20 to 24 for indicator 3 (id 3)."""
    in_db(lambda: announced({"东一": ["20", "21", "22", "23", "24"], "东二": ["25"] * 5, "西一": ["10"] * 5}))


@pytest.fixture
def station(context):
    """The first of the three stations of a round in which judges score."""
    return rounds.scoring()[1][0]


@pytest.fixture
def scoring_with_figures(in_db):
    """Round 1 is being scored at stations 1 to 3. The id of each indicator is its number."""
    rounds.FIGURES["东二"] = (11, 12, ("三月党员大会",))
    in_db(rounds.scoring)


@pytest.fixture
def answers(in_db):
    """Return what an uploaded table is asked, with three stations and five judges."""
    with in_db:
        places = [str(rounds.place_of(unit).id) for unit in UNITS]
        judges = [str(rounds.judge_account(login).id) for login in rounds.JUDGES]
        db.session.commit()
    return {**ANSWERS, "places": places, "judges": judges}
