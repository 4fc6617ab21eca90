"""By which control a mark is entered, and which reasons are proposed."""

from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.appraisal.rounds import TIERS
from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.indicators import IndicatorKind as K
from xiqiao.appraisal.rubrics.indicators import Scale, SurveyAnswer
from xiqiao.appraisal.rubrics.versions import new_indicator
from xiqiao.appraisal.sheets.cards import IndicatorCard, choices_of
from xiqiao.appraisal.sheets.marks import MarkEntry
from xiqiao.appraisal.sheets.reasons import suggested_reasons
from xiqiao.appraisal.sheets.shared_marks import survey_doubt


def item(kind, scale, **more):
    return new_indicator(1, DraftLine("1", "一", "二", kind, scale, **more))


@pytest.mark.parametrize(
    ("kind", "scale", "entries"),
    [
        (K.YESNO, Scale(Decimal(5)), ["是", "否"]),
        (K.TIER, Scale(Decimal(2), tiers=TIERS), ["A", "B", "C", "D"]),
        (K.COUNT, Scale(Decimal(4), per=Decimal("0.8")), ["0", "1", "2", "3", "4", "5"]),
        (K.COUNT, Scale(Decimal(1), per=Decimal("0.3")), ["0", "1", "2", "3", "4"]),
        (K.COUNT, Scale(Decimal(10), per=Decimal(1)), [*map(str, range(11))]),
        (K.COUNT, Scale(Decimal(11), per=Decimal(1)), []),
        (K.MANUAL, Scale(Decimal(2), step=Decimal("0.5")), ["2", "1.5", "1", "0.5", "0"]),
        (K.MANUAL, Scale(Decimal("2.5"), step=Decimal(1)), ["2.5", "2", "1", "0"]),
        (K.MANUAL, Scale(Decimal(30), step=Decimal("0.5")), []),
        (K.DEDUCT, Scale(Decimal(5), per=Decimal(2)), ["0", "2", "4", "5"]),
        (K.DEDUCT, Scale(Decimal(8), per=Decimal(2), cap=Decimal(5)), ["0", "2", "4", "5"]),
        (K.DEDUCT, Scale(Decimal(3), per=Decimal(2), cap=Decimal(5)), ["0", "2", "3"]),
        (K.DEDUCT, Scale(Decimal(3), per=Decimal(2), cap=Decimal(0)), ["0", "2", "3"]),
        (
            K.MANUAL,
            Scale(Decimal(5), step=Decimal("0.5"), only=(Decimal(0), Decimal("3.3"), Decimal(5))),
            ["5", "3.3", "0"],
        ),
        (K.MANUAL, Scale(Decimal(4), step=Decimal(1), only=(Decimal(0), Decimal(3), Decimal(8))), ["4", "3", "0"]),
    ],
)
def test_few_answers_are_buttons(kind, scale, entries):
    assert [choice.entry for choice in choices_of(item(kind, scale))] == entries


FIGURES = st.decimals("0.01", 20, places=2)


@given(
    st.sampled_from([K.DEDUCT, K.COUNT, K.MANUAL]),
    FIGURES,
    FIGURES,
    st.none() | FIGURES,
    st.lists(FIGURES, max_size=4).map(sorted).map(tuple),
)
def test_every_button_is_a_mark_that_is_taken_whatever_the_table_says(kind, most, each, cap, only):
    scale = Scale(most, step=each, per=each, cap=cap, only=only)
    for choice in choices_of(item(kind, scale)):
        assert 0 <= choice.points <= most


def test_more_times_than_there_are_buttons_are_typed():
    counted = item(K.COUNT, Scale(Decimal(4), per=Decimal(2)))
    assert IndicatorCard(counted, MarkEntry("2")).control == "choices"
    assert IndicatorCard(counted, MarkEntry("7")).control == "count"


def test_what_was_typed_as_another_figure_is_the_same_answer_and_stays_as_it_was_typed():
    deducted = item(K.DEDUCT, Scale(Decimal(3), per=Decimal("0.5")))
    assert IndicatorCard(deducted, MarkEntry("1.50")).control == "choices"
    assert IndicatorCard(deducted, MarkEntry("1.25")).control == "deduct"
    choices = IndicatorCard(deducted, MarkEntry("1.50")).choices
    assert [f"{each.entry} {each.label} {each.points}" for each in choices][::3] == [
        "0 不扣 3",
        "1.50 −1.5 1.5",
        "3 扣完 0",
    ]


def test_people_are_missing_where_there_was_an_answer_for_everybody():
    all_three = tuple(
        SurveyAnswer(label, Decimal(each)) for label, each in (("满意", 2), ("基本满意", 1), ("不满意", 0))
    )
    for answers, entry, doubt in (
        (all_three, "5,3,1", "一共访问 10 人，填写的只有 9 人，填错了的请更正。"),
        (all_three, "5,3,2", ""),
        (all_three[:2], "5,0", ""),  # five were not content, as far as this survey can say
    ):
        scale = Scale(Decimal(20), answers=answers, people=10)
        assert survey_doubt(item(K.SURVEY, scale), entry) == doubt


HALF = Scale(Decimal(5), per=Decimal("0.5"))


@pytest.mark.parametrize(
    ("text", "reasons"),
    [
        ("议事、学习、接待、便民四项功能,一室多用可;每缺一项扣 1", ["缺议事", "缺学习", "缺接待", "缺便民"]),
        ("抽 4 次记录:应到实到、缺席原因、决议、表决齐全;每缺一要素扣 0.5", ["缺应到实到", "缺决议", "缺表决"]),
        ("门牌规范醒目、党徽使用规范;缺失 0 分", []),
        ("议事、学习、接待", []),
        ("设有门牌、等级牌、意见箱的，每缺一项扣1分", ["缺门牌", "缺等级牌", "缺意见箱"]),
        ("门牌、党员先锋岗位、党员志愿服务队;缺一项扣 1", ["缺门牌", "缺党员先锋岗位"]),
    ],
)
def test_reasons_are_proposed_from_the_list_of_the_table(text, reasons):
    assert suggested_reasons(item(K.DEDUCT, HALF, text=text)) == reasons
