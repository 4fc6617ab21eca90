"""A table that release 1.21.0 stored keeps its buttons, and a new round does not inherit their errors."""

from decimal import Decimal

import pytest
from flask_migrate import downgrade, upgrade

from tests.appraisal.rounds.helpers import loaded, rubric_made
from tests.appraisal.short import chosen, people_and_places
from xiqiao.appraisal.rubrics.draft_lines import DraftLine, lines_of
from xiqiao.appraisal.rubrics.indicators import IndicatorKind as K
from xiqiao.appraisal.rubrics.indicators import Scale, Tier
from xiqiao.appraisal.rubrics.models import whole_rubrics
from xiqiao.core.db import db
from xiqiao.operations.schema import MIGRATIONS

TWO_DEDUCTIONS = "没有开会的扣2分；没有评议的扣3分"


def line(title, kind, text, limits=frozenset(), **measures):
    return DraftLine(title, "考评", title, kind, Scale(Decimal(20), limits=limits, **measures), text=text)


LINES = (
    line("误读", K.DEDUCT, TWO_DEDUCTIONS, per=Decimal(1)),
    line("更早", K.DEDUCT, TWO_DEDUCTIONS, limits=None, per=Decimal(1)),
    line("自选", K.DEDUCT, TWO_DEDUCTIONS, per=Decimal(2)),
    line("读对", K.DEDUCT, "每处扣5分", per=Decimal(5)),
    line("等次", K.TIER, "", limits=frozenset({"tiers"}), tiers=(Tier("好", 20), Tier("一般", 10))),
)
STORED = ["每处扣 1", "每处扣 1", "每处扣 2", "每处扣 5", "好 4 分、一般 2 分"]


def markings(rubric):
    return [line.marking_text for line in lines_of(rubric)]


@pytest.fixture
def ticks(in_db):
    with in_db:
        people_and_places()
        digest = rubric_made(*LINES).digest
    for migrate, revision in ((downgrade, "0137"), (upgrade, "head")):
        with in_db:
            migrate(str(MIGRATIONS), revision)
    with in_db:
        rubric = db.session.scalars(whole_rubrics()).one()
        assert (rubric.digest, markings(rubric)) == (digest, STORED)
    return in_db(chosen)


@pytest.mark.both_engines
def test_new_round_reads_misread_lines_anew_and_names_them(lin, in_db, ticks):
    path = "/rounds/short/rubrics/1"
    page = lin.open(path)
    assert "“误读”原来是“每处扣 1”，现在是“打 0 到 20 分”" in page
    assert (page.words.count("原来是"), "待确认的指标（1）" in page) == (3, True)
    assert "按钮：不扣 / −5 / −10 / −15 / 扣完" in page
    lin.submit(page, path, status=303, answer_5="2", **ticks)
    assert in_db(lambda: markings(loaded(1).rubric)) == [*["打 0 到 20 分"] * 2, *STORED[2:4], "好 20 分、一般 10 分"]
    assert "原来是" not in lin.open("/rounds/short/rubrics/2")


def test_prepared_round_that_takes_the_table_scores_doubtful_lines_freely(lin, in_db, ticks):
    lin.fill_in("/rounds/short/examples/station", act="prepare", **ticks)
    response = lin.fill_in("/rounds/1/edit", rubric_id="1")
    assert "“等次”原来是“好 4 分、一般 2 分”，现在是“打 0 到 20 分”" in lin.open(response.location)
    assert in_db(lambda: markings(loaded(1).rubric)) == [*["打 0 到 20 分"] * 2, *STORED[2:4], "打 0 到 20 分"]
