"""Every voting rule at its edge, and figures that cannot be."""

import re
from dataclasses import replace
from fractions import Fraction

import pytest

from tests.meetings.voting_rows import BOTH_BASES, ELECTIONS, ROWS
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.votes.models import Method, Outcome
from xiqiao.meetings.votes.notation import parse_rule
from xiqiao.meetings.votes.settings import DECISIONS
from xiqiao.meetings.votes.voting import (
    CandidateResult,
    Figures,
    decide,
    elect,
    refuse_election,
    refuse_figures,
    refuse_tally_sheet,
)

RULES = {each.key.removeprefix("voting."): parse_rule("\n".join(each.first[0].value)) for each in DECISIONS}
CLOSE = Fraction(1, 10)
BALLOT, HANDS = Method.SECRET_BALLOT, Method.HANDS


def numbers(text):
    return tuple(map(int, re.findall(r"\d+", text)))


def figures_of(came, votes, **more):
    """Possible figures: `figures_of("22/31", "15-4-3+2")`; of a ballot as many sheets as people."""
    (present, entitled), (in_favour, against, abstained, *written) = numbers(came), numbers(votes)
    opinions = dict(zip(("written", "written_against", "written_abstained"), written, strict=False))
    return Figures(entitled, present, in_favour, against, abstained, **opinions, **more)


def with_sheets(figures):
    return replace(figures, issued=figures.present, returned=figures.present)


@pytest.mark.parametrize(("decision", "came", "votes", "outcome", "words", "source"), ROWS)
def test_each_decision_is_taken_by_its_rule_at_its_edge(decision, came, votes, outcome, words, source):
    rule, figures = RULES[decision], figures_of(came, votes)
    refuse_figures(rule, with_sheets(figures), rule.methods[-1])
    verdict = decide(rule, figures, close=CLOSE)
    assert (verdict.outcome.label, words in verdict.sentence) == (outcome, True), f"{verdict.sentence} {source}"


@pytest.mark.parametrize(("came", "votes", "outcome", "words"), BOTH_BASES)
def test_where_two_bases_are_asked_the_stricter_decides(came, votes, outcome, words):
    of_all, voters = came.split()
    members_present, members = numbers(of_all)
    figures = figures_of(voters, votes, members=members, members_present=members_present)
    verdict = decide(RULES["village_members"], figures, close=CLOSE)
    assert (verdict.outcome.label, words in verdict.sentence) == (outcome, True), verdict.sentence


def candidates_of(text):
    return [
        CandidateResult(*[int(each) if each.isdigit() else each for each in one.split()]) for one in text.split("、")
    ]


@pytest.mark.parametrize(("came", "sheets", "seats", "stood", "elected", "outcome", "words"), ELECTIONS)
def test_an_election_counts_each_candidate_alone(came, sheets, seats, stood, elected, outcome, words):
    (present, entitled), (returned, invalid) = numbers(came), numbers(sheets)
    figures = Figures(entitled, present, invalid=invalid, issued=present, returned=returned)
    refuse_election(RULES["election"], figures, BALLOT, seats, candidates_of(stood))
    found = elect(RULES["election"], figures, seats, candidates_of(stood))
    marks = {Outcome.PASSED: "", Outcome.DEFERRED: "?"}
    named = " ".join(each.name + marks[each.outcome] for each in found.results if each.outcome in marks)
    assert (named, found.outcome.label, words in found.sentence) == (elected, outcome, True), found.sentence


#: 8 valid sheets, one seat: what is written down of 甲, and whether it can be; 基层组织选举工作条例: a sheet without a
#: mark is 弃权, so the three figures make up the valid sheets.
SUMS = [
    ((4, 1, 0), "甲：赞成 4 + 反对 1 + 弃权 0 = 5 票，少于有效票 8 张；没有画的算弃权。"),
    ((4, 0), "= 4 票，少于有效票 8 张"),
    ((6, None, 1), "= 7 票，少于"),
    ((4, 1, 3), ""),
    ((8, 0, 0), ""),
    ((5, 3), ""),
    ((4,), ""),
]


@pytest.mark.parametrize(("typed", "words"), SUMS)
def test_the_votes_of_a_candidate_make_up_the_valid_sheets(typed, words):
    rule, stood = RULES["election"], [CandidateResult("甲", *typed)]
    figures = Figures(9, 9, issued=9, returned=9, invalid=1)
    refuse_election(rule, figures, BALLOT, 1, stood)
    if words:
        with pytest.raises(RuleBroken, match=re.escape(words)):
            refuse_tally_sheet(rule, figures, BALLOT, stood)
    else:
        refuse_tally_sheet(rule, figures, BALLOT, stood)
    remarks = "".join(elect(rule, figures, 1, stood).remarks)
    assert ("只写了赞成票，合计没有核对（有效票 8 张）" in remarks) is (typed == (4,))
    assert ("票数合计少于有效票，请核对" in remarks) is bool(words), "a record from before this was asked says it too"


def test_as_many_candidates_as_seats_are_pointed_out_and_not_refused():
    election = RULES["election"], Figures(20, 20), 1, [CandidateResult("李某", 20)]
    found = elect(*election, teller="李某")
    assert found.results[0].sentence == "赞成 20 票，超过实到 20 人的半数（需 11 票），当选。"
    assert [remark[:9] for remark in found.remarks] == ["候选人 1 人，应", "计票人李某是候选人"]
    assert elect(*election, is_deferred=True).results[0].outcome is Outcome.DEFERRED


OFFICERS = replace(RULES["officers"], is_of_officers=True)


@pytest.mark.parametrize(
    ("came", "votes", "elected", "words"),
    [
        ("4/5", 3, True, "应到委员 5 人，实到 4 人，达到五分之四；应选 1 人，当选 1 人（甲），通过。"),
        ("4/5", 2, False, "还缺 1 人，未通过"),
        ("3/5", 3, False, "未达到五分之四（需 4 人）；到会人数不够，选举无效"),
    ],
)
def test_a_committee_elects_its_secretary_from_one_candidate(came, votes, elected, words):
    present, entitled = numbers(came)
    figures = Figures(entitled, present, issued=present, returned=present)
    stood = [CandidateResult("甲", votes, present - votes)]
    refuse_election(OFFICERS, figures, BALLOT, 1, stood)
    found = elect(OFFICERS, figures, 1, stood)
    assert (found.outcome is Outcome.PASSED, words in found.sentence) == (elected, True), found.sentence
    assert found.remarks == (), "等额选举 is usual here"


REFUSED = [
    ("resolution", HANDS, {"in_favour": 15, "against": 3, "abstained": 5}, "赞成 15 + 反对 3 + 弃权 5 = 23 票，多于实到有表决权的 22 人。"),
    ("resolution", HANDS, {"in_favour": 15, "against": 3, "abstained": 2}, "赞成 15 + 反对 3 + 弃权 2 = 20 票，实到有表决权的 22 人里还有 2 人没有算进去；没有表示的算弃权。"),
    ("resolution", HANDS, {"in_favour": -1, "against": 23}, "不能是负数"),
    ("resolution", HANDS, {"entitled": 0, "present": 0}, "应到有表决权的人数是 0"),
    ("resolution", HANDS, {"entitled": 20, "in_favour": 22}, "实到 22 人，多于应到有表决权的 20 人。"),
    ("resolution", HANDS, {"in_favour": 22, "written": 1}, "不计书面意见"),
    ("resolution", HANDS, {"in_favour": 22, "written_against": 1}, "不计书面意见"),
    ("admission", BALLOT, {"in_favour": 22, "written": 8, "written_against": 1, "written_abstained": 1},
     "实到 22 + 书面意见 10 = 32，多于应到有表决权的 31 人"),
    ("admission", BALLOT, {"in_favour": 20, "against": 1}, "赞成 20 + 反对 1 + 弃权 0 = 21 票，实到有表决权的 22 人里还有 1 人没有算进去：弃权的填在“弃权”里"),
    ("admission", BALLOT, {"in_favour": 22, "returned": 22}, "要填发出和收回的票数"),
    ("admission", BALLOT, {"in_favour": 22, "issued": 22}, "要填发出和收回的票数"),
    ("admission", BALLOT, {"in_favour": 22, "issued": 23, "returned": 22}, "发出 23 张，多于实到有表决权的 22 人。"),
    ("admission", BALLOT, {"in_favour": 22, "issued": 21, "returned": 22}, "收回 22 张，多于发出的 21 张"),
    ("admission", BALLOT, {"in_favour": 0, "issued": 22, "returned": 3, "invalid": 4}, "废票 4 张，多于收回的 3 张。"),
    ("admission", BALLOT, {"in_favour": 20, "against": 1, "issued": 22, "returned": 22, "invalid": 2}, "赞成 20 + 反对 1 + 弃权 0 = 21 票，多于有效票 20 张。"),
    ("admission", BALLOT, {"in_favour": 18, "against": 1, "issued": 22, "returned": 22, "invalid": 2}, "= 19 票，少于有效票 20 张。"),
    ("admission", BALLOT, {"in_favour": 21, "invalid": 1}, "投票表决要填"),
    ("resolution", HANDS, {}, "还有 22 人没有算进去"),
    ("villagers", HANDS, {"in_favour": 23}, "多于实到的 22 人。"),
]  # fmt: skip


@pytest.mark.parametrize(("decision", "method", "more", "words"), REFUSED)
def test_impossible_figures_are_refused_with_the_equation(decision, method, more, words):
    with pytest.raises(RuleBroken) as refused:
        refuse_figures(RULES[decision], replace(Figures(31, 22), **more), method)
    assert words in refused.value.sentence


@pytest.mark.parametrize(
    ("seats", "stood", "more", "words"),
    [
        (1, "甲 20 1 2", {}, "甲：赞成 20 + 反对 1 + 弃权 2 = 23 票，多于有效票 22 张。"),
        (1, "甲 20、乙 3", {}, "赞成票合计 23，多于有效票 22 张 × 应选 1 人 = 22。"),
        (1, "甲 20", {"invalid": 23}, "废票 23 张，多于收回的 22 张。"),
        (1, "甲 20", {"invalid": 3}, "多于有效票 19 张。"),
        (0, "甲 20", {}, "应选几人"),
        (2, "甲 20、甲 1", {}, "“甲”写了两次"),
        (1, "甲 20", {"written": 1}, "委托和书面的票都不算"),
        (1, "甲 20", {"issued": 30}, "发出 30 张，多于实到有选举权的 22 人。"),
        (1, "甲 23", {"issued": None, "returned": None}, "多于实到有选举权的 22 人"),
        (1, "甲 20", {"returned": None}, "要填发出和收回的票数"),
    ],
)
def test_an_impossible_election_is_refused_with_the_equation(seats, stood, more, words):
    figures = replace(Figures(25, 22, issued=22, returned=22), **more)
    with pytest.raises(RuleBroken) as refused:
        refuse_election(RULES["election"], figures, BALLOT, seats, candidates_of(stood))
    assert words in refused.value.sentence


@pytest.mark.parametrize(
    ("votes", "is_close"),
    [("11-11-0", True), ("12-10-0", True), ("13-9-0", False), ("3-2-17", True), ("4-2-16", False), ("22-0-0", False),
     ("1-0-21", False), ("0-22-0", False), ("10-12-0", True), ("2-1-19", False), ("1-1-20", True), ("2-2-18", True)],
)  # fmt: skip
def test_sides_nearly_equal_suggest_to_put_it_off_without_choosing(votes, is_close):
    verdict = decide(RULES["resolution"], figures_of("22/22", votes), close=CLOSE)
    assert verdict.is_close is is_close
    assert any("暂缓" in remark for remark in verdict.remarks) is is_close
    assert verdict.outcome is (Outcome.PASSED if numbers(votes)[0] > 11 else Outcome.FAILED)
    deferred = decide(RULES["resolution"], figures_of("22/22", votes), is_deferred=True, close=CLOSE)
    assert (deferred.outcome, deferred.remarks) == (Outcome.DEFERRED, ())


def test_a_vote_that_was_not_held_for_lack_of_people_needs_no_figures():
    refuse_figures(RULES["resolution"], Figures(31, 15), HANDS)
