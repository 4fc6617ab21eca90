"""Rules of voting as a clerk types them: read and shown again they are the same, and what is wrong is said."""

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from xiqiao.meetings.votes.models import Method
from xiqiao.meetings.votes.notation import (
    Body,
    Majority,
    Quorum,
    ShareKind,
    Threshold,
    VotingRule,
    VotingRuleKind,
    parse_rule,
)
from xiqiao.meetings.votes.settings import DECISIONS

RESOLUTION = """到会：实到会有表决权 ≥ 1/2 应到会有表决权
通过：赞成 > 1/2 应到会有表决权
书面意见：不计
线上：可以表决
方法：举手、无记名投票"""


def changed(line, text=RESOLUTION):
    """The resolution's rule with the line of this title put in place of its own; `方法：` without content drops it."""
    title = line.partition("：")[0]
    kept = [line if each.startswith(f"{title}：") else each for each in text.splitlines()]
    return "\n".join(kept)


def thresholds():
    parts = st.builds(lambda bottom, top: Fraction(min(top, bottom), bottom), st.integers(1, 100), st.integers(1, 100))
    return st.builds(lambda part, strict: Threshold(part, strict and part < 1), parts, st.booleans())


@st.composite
def rules(draw):
    """Any rule without contradiction."""
    body = draw(st.sampled_from([body for body in Body if body is not Body.MEMBERS]))
    asked = [body, Body.MEMBERS] if body in (Body.VOTERS, Body.ELECTORS) else [body]
    return VotingRule(
        draw(st.none() | st.builds(Quorum, thresholds(), st.sampled_from(asked))),
        tuple(draw(st.lists(st.builds(Majority, thresholds(), st.just(body), st.booleans()), min_size=1, max_size=3))),
        draw(st.booleans()) and body is not Body.ELECTORS,
        draw(st.booleans()),
        tuple(draw(st.lists(st.sampled_from(list(Method)), min_size=1, unique=True))),
    )


@given(rules())
def test_a_rule_that_is_shown_is_read_as_the_same_rule(rule):
    kind = VotingRuleKind()
    assert parse_rule(kind.show(rule.lines)) == rule
    assert kind.parse(kind.show(rule.lines)) == rule.lines


@given(st.text(max_size=60) | st.lists(st.sampled_from(RESOLUTION.splitlines()), max_size=7).map("\n".join))
def test_any_text_is_either_a_rule_or_refused_with_a_sentence(text):
    try:
        lines = VotingRuleKind().parse(text)
    except ValueError as error:
        sentence = str(error)
        assert sentence.endswith("。")
    else:
        assert VotingRuleKind().parse("\n".join(lines)) == lines


@pytest.mark.parametrize("decision", DECISIONS, ids=lambda each: each.key)
def test_the_rules_that_come_along_have_a_source_and_are_shown_as_they_are_stored(decision):
    (first,) = decision.first
    assert decision.kind.parse(decision.kind.show(first.value)) == first.value
    assert "《" in first.source or "工作法" in first.source
    assert len(first.source) <= 200


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("", "缺少“到会：”"),
        (RESOLUTION.replace("线上：可以表决\n", ""), "缺少“线上：”"),
        (RESOLUTION + "\n线上：不可以表决", "“线上：”只能有一行"),
        (RESOLUTION + "\n散会", "看不懂“散会”"),
        (RESOLUTION + "\n人数：多", "看不懂"),
        (changed("到会：大家都来"), "看不懂"),
        (changed("到会：实到会有表决权 ≥ 1/0 应到会有表决权"), "看不懂"),
        (changed("到会：实到会有表决权 ≥ 3/2 应到会有表决权"), "看不懂"),
        (changed("到会：实到会有表决权 ≥ 0/2 应到会有表决权"), "看不懂"),
        (changed("到会：实到会有表决权 > 1/1 应到会有表决权"), "看不懂"),
        (changed("到会：实到会委员 ≥ 1/2 应到会有表决权"), "看不懂"),
        (changed("到会：应到会有表决权 ≥ 1/2 实到会有表决权"), "看不懂"),
        (changed("到会：实到会委员 ≥ 1/2 应到会委员"), "不是同一次会"),
        (changed("通过：反对 > 1/2 应到会有表决权"), "看不懂"),
        (changed("通过：赞成 > 1/2 村里人"), "看不懂"),
        (changed("通过：赞成 > 1/2 应到会党员"), "预备党员没有表决权"),
        (RESOLUTION + "\n通过：赞成 > 1/2 实到会有选举权", "同一种人"),
        (changed("书面意见：看情况"), "看不懂"),
        (changed("线上：行"), "看不懂"),
        (changed("方法：鼓掌"), "看不懂“方法：鼓掌”"),
        (changed("方法："), "看不懂"),
        ("到会：不作要求\n通过：赞成 > 1/2 实到会有选举权\n书面意见：计入\n线上：不可以表决\n方法：无记名投票", "选举不能用书面意见"),
    ],
)  # fmt: skip
def test_what_is_no_rule_is_refused_with_what_to_write(text, sentence):
    with pytest.raises(ValueError, match=sentence):
        parse_rule(text)


@given(thresholds(), st.integers(0, 2000))
def test_a_threshold_is_exact_for_any_number(threshold, of):
    needed = threshold.needed(of)
    for count in (needed - 1, needed, needed + 1):
        suffices = count > threshold.part * of if threshold.is_strict else count >= threshold.part * of
        assert threshold.is_met(count, of) is suffices


def test_a_share_is_a_proper_fraction_and_is_said_in_words_up_to_tenths():
    assert ShareKind().parse(" ２/６") == "1/3"
    for text in ("0.3", "1/0", "0/3", "3/3"):
        with pytest.raises(ValueError, match="分数"):
            ShareKind().parse(text)
    assert [Threshold(Fraction(7, of), True).words for of in (10, 12)] == ["十分之七", "7/12"]


def test_the_office_changes_a_rule_and_is_told_what_is_no_rule(visitor):
    lin = visitor("lin")
    page = lin.open("/rules/voting.resolution/change")
    preview, lines = (
        "/rules/voting.resolution/preview",
        page.form("/rules/voting.resolution/preview")["fields"]["value"],
    )
    wanted = {"source": "镇党委会议", "reason": "从严", "valid_from": "2026-1-1"}
    refused = lin.submit(page, preview, status=422, value=lines.replace("线上：可以表决", "线上：看情况"), **wanted)
    assert "看不懂“线上：看情况”" in refused
    shown = lin.submit(page, preview, status=200, value=lines.replace("≥", "超过"), **wanted)
    assert "到会：实到会有表决权 &gt; 1/2 应到会有表决权" in shown
