"""A table that release 1.21.0 stored keeps its buttons, and a new round does not inherit their errors."""

from decimal import Decimal

import pytest
from flask_migrate import downgrade, upgrade

from tests.appraisal.rounds.helpers import loaded, planned, rubric_made
from tests.appraisal.short import THRESHOLDS, chosen, people_and_places
from xiqiao.appraisal.rubrics.draft_lines import DraftLine, lines_of
from xiqiao.appraisal.rubrics.indicators import IndicatorKind as K
from xiqiao.appraisal.rubrics.indicators import Scale, SurveyAnswer, Tier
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
    path = "/rounds/short/rubrics/1?round=1"
    page = lin.open(path)
    assert "“等次”原来是“好 4 分、一般 2 分”，现在是“待确认”" in page
    lin.submit(page, path, status=303, **THRESHOLDS)
    assert in_db(lambda: markings(loaded(1).rubric)) == [*["打 0 到 20 分"] * 2, *STORED[2:4], "打 0 到 20 分"]


@pytest.mark.parametrize("is_reworded", [False, True])
def test_ranges_that_were_cut_to_their_top_figure_are_scored_freely_in_a_new_round(lin, in_db, is_reworded):
    """The lines are those that release 1.22.0 stored."""
    by_tiers = frozenset({"tiers"})
    only = {"step": Decimal(1), "only": (Decimal(7), Decimal(20))}
    answers = {"people": 20, "answers": (SurveyAnswer("满意0.8-", Decimal(1)),)}
    lines = (
        line("有名称", K.TIER, "看现场", by_tiers, tiers=(Tier("优秀18-", 100), Tier("差0-", 60))),
        line("没名称", K.MANUAL, "档次：好13-=20分、差0-=7分", frozenset({"only"}), **only),
        line("问卷", K.SURVEY, "", frozenset({"answers", "people"}), **answers),
        line("比例", K.TIER, "", by_tiers, tiers=(Tier("90%以上", 100), Tier("90%以下", 0))),
        line("百分数", K.TIER, "", by_tiers, tiers=(Tier("A", 100), Tier("B", 66))),
    )
    with in_db:
        rubric = rubric_made(*lines)
        digest, stored = rubric.digest, markings(rubric)
        planned(rubric=rubric).wording = {1: ("有名称", "看现场")} if is_reworded else {}
        db.session.commit()
    path = "/rounds/short/rubrics/1"
    page = lin.open(path)
    assert ("“没名称”原来是“只打 7、20 分”，现在是“打 0 到 20 分”" in page, page.words.count("原来是")) == (True, 3)
    lin.submit(page, path, status=303, act="prepare")
    with in_db:
        old, new = (db.session.scalars(whole_rubrics().filter_by(id=loaded(key).rubric_id)).one() for key in (1, 2))
        assert (old.digest, markings(old)) == (digest, stored)
        assert markings(new) == [*["打 0 到 20 分"] * 3, *stored[3:]]
        assert [item.text for item in new.indicators[:3]] == [
            "看现场\n优秀18-20 分、差0-12 分",
            "档次：好13-20分、差0-7分",
            "问 20 人，每人：满意0.8-1 分",
        ]
