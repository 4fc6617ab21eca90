"""Tiers, answers and points as people write them."""

from contextlib import suppress
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from xiqiao.appraisal.rubrics.indicators import (
    SurveyAnswer,
    Tier,
    answers_from,
    answers_text,
    points_from,
    tiers_from,
    tiers_text,
)

WORDS = st.text("好较一般差甲乙丙丁ABCD", min_size=1, max_size=10)
POINTS = st.integers(0, 99_999).map(lambda cents: Decimal(cents) / 100)


@pytest.mark.parametrize(
    ("text", "points"),
    [
        ("5", "5"),
        ("5.0", "5"),
        ("０.５分", "0.5"),
        ("0.25", "0.25"),
        ("3。5", "3.5"),
        ("12 分", "12"),
        ("1000", "1000"),
    ],
)
def test_points_are_read_in_any_spelling(text, points):
    assert str(points_from(text)) == points


@pytest.mark.parametrize("text", ["", "-1", "1e3", "0.125", "约5", "1001", "５０００", "NaN", "1,5", "1.5.0"])
def test_what_is_no_number_of_points_is_refused(text):
    with pytest.raises(ValueError, match="。"):
        points_from(text)


@pytest.mark.parametrize("text", ["A=100、B=66", "A：100，B：66", "A 100%；B 66%", "A100/B66", "A=100\nB=66"])
def test_tiers_are_read_in_any_spelling(text):
    assert tiers_from(text) == (Tier("A", 100), Tier("B", 66))


@pytest.mark.parametrize(
    ("text", "word"),
    [("A=100", "至少要有两档"), ("A=101、B=0", "0 到 100"), ("A=1.5、B=0", "整数"), ("A=1、A=2", "读不出来"),
     *((text, "读不出来") for text in ("好坏", "100、66", "A=0.625、B=0", "A=-5、B=0", "A=100 B=66、C=0")),
     ("好" * 11 + "=1、B=0", "读不出来"),
     ("、".join(f"{n}x=1" for n in range(11)), "最多 10 项")],
)  # fmt: skip
def test_tiers_that_cannot_be_are_refused_in_words(text, word):
    with pytest.raises(ValueError, match=word):
        tiers_from(text)


@given(st.lists(st.builds(Tier, WORDS, st.integers(0, 100)), min_size=2, max_size=10, unique_by=lambda t: t.label))
def test_tiers_that_are_written_are_read_again(tiers):
    assert tiers_from(tiers_text(tiers)) == tuple(tiers)


@given(st.lists(st.builds(SurveyAnswer, WORDS, POINTS), min_size=1, max_size=10, unique_by=lambda a: a.label))
def test_answers_that_are_written_are_read_again(answers):
    assert answers_from(answers_text(answers)) == tuple(answers)


@given(st.text(max_size=60), st.sampled_from([points_from, tiers_from, answers_from]))
def test_no_text_does_harm(text, reader):
    with suppress(ValueError):
        reader(text)
