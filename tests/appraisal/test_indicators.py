"""指标: what is entered for each kind, and the points that follow."""

from decimal import Decimal
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from xiqiao.appraisal.rubrics.entry_points import normal_entry, points_of, points_of_rate
from xiqiao.appraisal.rubrics.indicators import (
    IndicatorKind,
    Scale,
    SurveyAnswer,
    Tier,
    points_text,
    scale_as_plain,
    scale_from,
)

TIERS = (Tier("A", 100), Tier("B", 66), Tier("C", 33), Tier("D", 0))
SURVEY = Scale(
    Decimal(6), answers=(SurveyAnswer("满意", Decimal("0.6")), SurveyAnswer("基本满意", Decimal("0.3"))), people=10
)
DEDUCT = Scale(Decimal(3), per=Decimal("0.5"))
COUNT = Scale(Decimal(4), per=Decimal("0.5"))
MANUAL = Scale(Decimal(4), step=Decimal("0.5"))
K = IndicatorKind


@pytest.mark.parametrize(
    ("kind", "scale", "entry", "points"),
    [
        (K.YESNO, Scale(Decimal(2)), "是", "2"),
        (K.YESNO, Scale(Decimal(2)), "否", "0"),
        (K.TIER, Scale(Decimal(6), tiers=TIERS), "A", "6"),
        (K.TIER, Scale(Decimal(6), tiers=TIERS), "B", "3.96"),
        (K.TIER, Scale(Decimal("2.5"), tiers=TIERS), "C", "0.83"),
        (K.TIER, Scale(Decimal(6), tiers=TIERS), "Ｄ", "0"),
        (K.DEDUCT, DEDUCT, "0", "3"),
        (K.DEDUCT, DEDUCT, "1.5", "1.5"),
        (K.DEDUCT, DEDUCT, "−0.5", "2.5"),
        (K.DEDUCT, DEDUCT, "扣 1 分", "2"),
        (K.DEDUCT, DEDUCT, "3", "0"),
        (K.DEDUCT, DEDUCT, "8", "0"),
        (K.DEDUCT, Scale(Decimal(5), per=Decimal(2)), "5", "0"),
        (K.DEDUCT, Scale(Decimal(8), per=Decimal(2), cap=Decimal(5)), "5", "3"),
        (K.COUNT, COUNT, "0", "0"),
        (K.COUNT, COUNT, "3", "1.5"),
        (K.COUNT, COUNT, "９", "4"),
        (K.MANUAL, MANUAL, "0", "0"),
        (K.MANUAL, MANUAL, "4.00", "4"),
        (K.MANUAL, MANUAL, "3.5分", "3.5"),
        (K.MANUAL, Scale(Decimal("2.5"), step=Decimal(1)), "2.5", "2.5"),
        (K.SURVEY, SURVEY, "10,0", "6"),
        (K.SURVEY, SURVEY, "7， 2", "4.8"),
        (K.SURVEY, SURVEY, "0、0", "0"),
        (K.SURVEY, Scale(Decimal(5), answers=SURVEY.answers), "10,0", "5"),
        (K.AUTO, MANUAL, "2.5", "2.5"),
        (K.BONUS, Scale(Decimal(5), per=Decimal(2)), "3", "5"),
        (K.MALUS, Scale(Decimal(5), per=Decimal("0.5")), "3", "1.5"),
    ],
)
def test_points_follow_from_what_was_entered(kind, scale, entry, points):
    assert points_of(kind, scale, entry) == Decimal(points)


def test_points_taken_off_may_be_written_as_on_the_printed_sheet():
    assert {normal_entry(typed, K.DEDUCT) for typed in ("0.5", "-0.5", "－０．５", "——0.5", "扣0.5", "扣0。5分")} == {
        "0.5"
    }
    assert normal_entry("-0.5", K.MANUAL) == "-0.5"


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        ("０８， 1", "8,1"),
        ("3。5", "3.5"),
        ("３．５", "3.5"),
        ("0001、0000", "1,0"),
        ("00.50", "0.50"),
        ("100", "100"),
        ("10.05", "10.05"),
        ("A01", "A01"),
    ],
)
def test_an_entry_has_one_spelling(typed, stored):
    assert normal_entry(typed) == stored


@pytest.mark.parametrize(
    ("kind", "scale", "entry", "word"),
    [
        (K.YESNO, Scale(Decimal(2)), "", "是或否"),
        (K.TIER, Scale(Decimal(6), tiers=TIERS), "E", "A、B、C、D"),
        (K.DEDUCT, DEDUCT, "0.3", "扣分按 0.5 分一档。"),
        (K.DEDUCT, Scale(Decimal(5), per=Decimal(2)), "3", "扣分按 2 分一档，扣完填 5。"),
        (K.DEDUCT, Scale(Decimal(30), per=Decimal(2)), "999", "扣分最多 30 分。"),
        (K.DEDUCT, Scale(Decimal(8), per=Decimal(2), cap=Decimal(5)), "3", "扣分按 2 分一档，扣满填 5。"),
        (K.DEDUCT, Scale(Decimal(8), per=Decimal(2), cap=Decimal(5)), "6", "最多扣 5 分。"),
        (K.DEDUCT, DEDUCT, "--", "数字"),
        (K.MANUAL, MANUAL, "-1", "数字"),
        (K.COUNT, COUNT, "1.5", "整数"),
        (K.COUNT, COUNT, "99999", "整数"),
        (K.MANUAL, MANUAL, "4.5", "满分 4 分"),
        (K.MANUAL, MANUAL, "3.7", "0.5 分一档"),
        (K.MANUAL, Scale(Decimal("2.5"), step=Decimal(1)), "1.5", "得分按 1 分一档，满分填 2.5。"),
        (K.MANUAL, MANUAL, "1e1", "数字"),
        (K.MANUAL, Scale(Decimal(4), only=(Decimal(0), Decimal(4))), "2", "得分只能是 0、4。"),
        (K.MANUAL, MANUAL, "NaN", "数字"),
        (K.MANUAL, MANUAL, "٣", "数字"),
        (K.SURVEY, SURVEY, "7", "依次填写满意、基本满意"),
        (K.SURVEY, SURVEY, "9,2", "一共访问 10 人，填写的人数加起来是 11。"),
        (K.SURVEY, SURVEY, "7,x", "整数"),
        (K.SURVEY, SURVEY, "8,", "“基本满意”没有填人数，没有就填 0"),
        (K.SURVEY, SURVEY, "7" * 41, "太长"),
        (K.VETO, Scale(Decimal(0)), "是", "不在评分表上"),
    ],
)
def test_what_is_no_entry_is_refused_in_words(kind, scale, entry, word):
    with pytest.raises(ValueError, match=word):
        points_of(kind, scale, entry)


@given(st.sampled_from([(K.DEDUCT, DEDUCT), (K.COUNT, COUNT), (K.MANUAL, MANUAL), (K.SURVEY, SURVEY)]), st.text())
def test_any_text_is_a_mark_within_the_scale_or_a_sentence(indicator, text):
    kind, scale = indicator
    points = None
    sentence = ""
    try:
        points = points_of(kind, scale, text)
    except ValueError as error:
        sentence = str(error)
    assert sentence.endswith("。") if points is None else (0 <= points <= scale.most and points == round(points, 2))


@given(st.integers(0, 12), st.integers(1, 12))
def test_a_rate_is_rounded_once_and_stays_within_the_points(done, due):
    points = points_of_rate(MANUAL, Fraction(done, due))
    assert abs(Fraction(points) - min(Fraction(1), Fraction(done, due)) * 4) <= Fraction(1, 200)


def test_a_scale_passes_through_a_ledger_unchanged():
    for scale in (SURVEY, DEDUCT, COUNT, MANUAL, Scale(Decimal("2.5"), tiers=TIERS, source="meetings.completed")):
        assert scale_from(scale_as_plain(scale)) == scale


@pytest.mark.parametrize(("points", "text"), [("5", "5"), ("5.00", "5"), ("0.50", "0.5"), ("100", "100"), ("0", "0")])
def test_points_are_written_as_people_write_them(points, text):
    assert points_text(Decimal(points)) == text
