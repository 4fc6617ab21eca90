"""Properties of the notation of voting rules."""

from fractions import Fraction

from hypothesis import given
from hypothesis import strategies as st

from xiqiao.meetings.votes.enums import Method
from xiqiao.meetings.votes.notation import Body, Majority, Quorum, Threshold, VotingRule, VotingRuleKind, parse_rule

RESOLUTION = """到会：实到会有表决权 ≥ 1/2 应到会有表决权
通过：赞成 > 1/2 应到会有表决权
书面意见：不计
线上：可以表决
方法：举手、无记名投票"""


def thresholds():
    parts = st.builds(lambda bottom, top: Fraction(min(top, bottom), bottom), st.integers(1, 100), st.integers(1, 100))
    return st.builds(lambda part, strict: Threshold(part, strict and part < 1), parts, st.booleans())


@st.composite
def rules(draw):
    """Draw a rule without contradiction."""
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
def test_voting_rule_is_unchanged_after_being_formatted_and_parsed_again(rule):
    kind = VotingRuleKind()
    assert parse_rule(kind.show(rule.lines)) == rule
    assert kind.parse(kind.show(rule.lines)) == rule.lines


@given(st.text(max_size=60) | st.lists(st.sampled_from(RESOLUTION.splitlines()), max_size=7).map("\n".join))
def test_any_text_parses_as_a_voting_rule_or_raises_a_readable_error(text):
    try:
        lines = VotingRuleKind().parse(text)
    except ValueError as error:
        sentence = str(error)
        assert sentence.endswith("。")
    else:
        assert VotingRuleKind().parse("\n".join(lines)) == lines


@given(thresholds(), st.integers(0, 2000))
def test_vote_threshold_has_no_rounding_error_for_any_number_of_voters(threshold, of):
    needed = threshold.needed(of)
    for count in (needed - 1, needed, needed + 1):
        suffices = count > threshold.part * of if threshold.is_strict else count >= threshold.part * of
        assert threshold.is_met(count, of) is suffices
