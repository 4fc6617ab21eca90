"""Properties of votes and elections under every shipped rule."""

import re
from dataclasses import replace
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.meetings.votes.helpers import RULES
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.votes.enums import Outcome
from xiqiao.meetings.votes.voting import CandidateResult, Figures, decide, elect, refuse_figures

CLOSE = Fraction(1, 10)


@st.composite
def possible_votes(draw):
    """Draw a rule, and figures that it accepts."""
    rule = RULES[draw(st.sampled_from(sorted(set(RULES) - {"election", "officers"})))]
    entitled = draw(st.integers(1, 60))
    present = draw(st.integers(0, entitled))
    in_favour = draw(st.integers(0, present))
    against = draw(st.integers(0, present - in_favour))
    written = draw(st.integers(0, entitled - present)) if rule.counts_written else 0
    probationary = draw(st.integers(0, 5))
    return rule, Figures(
        entitled,
        present,
        in_favour,
        against,
        present - in_favour - against,
        written=written,
        issued=present,
        returned=present,
        members=entitled + probationary,
        members_present=present + draw(st.integers(0, probationary)),
    )


@given(possible_votes())
def test_consistent_vote_counts_are_never_refused(case):
    rule, figures = case
    for method in rule.methods:
        refuse_figures(rule, figures, method)


@given(possible_votes())
def test_extra_vote_in_favour_never_makes_a_passed_motion_fail(case):
    rule, figures = case
    if figures.present == figures.in_favour:
        return
    better = replace(figures, in_favour=figures.in_favour + 1)
    if decide(rule, figures, close=CLOSE).outcome is Outcome.PASSED:
        assert decide(rule, better, close=CLOSE).outcome is Outcome.PASSED


@given(possible_votes(), st.booleans())
def test_motion_passes_only_with_a_quorum_and_the_required_votes(case, is_deferred):
    rule, figures = case
    verdict = decide(rule, figures, is_deferred=is_deferred, close=CLOSE)
    votes = figures.in_favour + figures.written
    if verdict.outcome is Outcome.PASSED:
        assert verdict.quorum
        assert votes >= verdict.needed
    if verdict.outcome is Outcome.FAILED:
        assert not verdict.quorum or votes < verdict.needed
    assert (verdict.outcome is Outcome.DEFERRED) is is_deferred


@given(possible_votes(), st.booleans())
def test_verdict_sentence_matches_the_outcome(case, is_deferred):
    rule, figures = case
    verdict = decide(rule, figures, is_deferred=is_deferred, close=CLOSE)
    ends = {
        Outcome.PASSED: "，通过。",
        Outcome.FAILED: "，未通过。",
        Outcome.DEFERRED: "，会议决定暂缓作出决定，下次再表决。",
    }
    assert verdict.sentence.endswith(ends[verdict.outcome])
    assert ("表决无效" in verdict.sentence) is not verdict.quorum
    assert ("未超过" in verdict.sentence or "未达到" in verdict.sentence) is (
        not verdict.quorum or figures.in_favour + figures.written < verdict.needed
    )


@given(possible_votes(), st.sampled_from(["in_favour", "against", "abstained"]), st.integers(1, 5))
def test_more_votes_than_people_are_always_refused(case, which, more):
    rule, figures = case
    for method in rule.methods:
        with pytest.raises(RuleBroken) as refused:
            refuse_figures(rule, replace(figures, **{which: getattr(figures, which) + more}), method)
        assert re.search(r"赞成 \d+ \+ 反对 \d+ \+ 弃权 \d+ = \d+ 票，多于", refused.value.sentence)


@given(st.integers(1, 40), st.integers(0, 8), st.lists(st.integers(0, 40), min_size=1, max_size=6), st.integers(1, 4))
def test_election_fills_at_most_its_seats_in_order_of_votes(present, absent, votes, seats):
    stood = [CandidateResult(f"候选人{number}", min(count, present)) for number, count in enumerate(votes)]
    election = elect(
        RULES["election"], Figures(present + absent, present, issued=present, returned=present), seats, stood
    )
    elected = [
        candidate.in_favour
        for candidate, result in zip(stood, election.results, strict=True)
        if result.outcome is Outcome.PASSED
    ]
    others = [
        candidate.in_favour
        for candidate, result in zip(stood, election.results, strict=True)
        if result.outcome is not Outcome.PASSED
    ]
    assert len(elected) <= seats
    assert all(2 * count > present for count in elected)
    assert not elected or not others or min(elected) > max(others) or len(elected) == seats
    assert (election.outcome is Outcome.PASSED) is (len(elected) == seats)
    assert election.quorum is (5 * present >= 4 * (present + absent))
    assert election.quorum or not elected
