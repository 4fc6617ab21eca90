"""Rules of voting as a clerk types them: read and shown again they are the same, and what is wrong is said."""

import re
from datetime import date
from fractions import Fraction

import pytest

from tests.meetings.votes.helpers import RULES, field_refusal, polled
from tests.members.people import enrol, probationer
from xiqiao.meetings.votes.actions import take_vote
from xiqiao.meetings.votes.notation import ShareKind, Threshold, VotingRuleKind, parse_rule
from xiqiao.meetings.votes.rules import decisions_at, usual_decisions
from xiqiao.meetings.votes.settings import DECISIONS

RULE = """到会：实到会有表决权 ≥ 1/2 应到会有表决权
通过：赞成 > 1/2 应到会有表决权
书面意见：计入
线上：可以表决
方法：举手、无记名投票"""


def test_default_voting_rules_match_the_regulations_that_they_cite():
    """See docs/rules.md#votes."""
    keys_by_rule = {
        "到会：实到会有表决权 ≥ 1/2 应到会有表决权；通过：赞成 > 1/2 应到会有表决权；线上：可以表决；方法：举手、无记名投票": "resolution",
        "到会：实到会有表决权 > 1/2 应到会有表决权；通过：赞成 > 1/2 应到会有表决权；书面意见：计入；线上：不可以表决；方法：无记名投票": "admission confirmation extension dismissal",
        "到会：实到会委员 ≥ 1/2 应到会委员；通过：赞成 > 1/2 应到会委员；线上：可以表决；方法：口头、举手、无记名投票": "committee village_proposal",
        "到会：实到会有选举权 ≥ 4/5 应到会有选举权；通过：赞成 > 1/2 实到会有选举权；线上：不可以表决；方法：无记名投票": "election",
        "到会：实到会委员 ≥ 4/5 应到会委员；通过：赞成 > 1/2 实到会委员；线上：不可以表决；方法：无记名投票": "officers",
        "到会：不作要求；通过：赞成 > 1/2 应到；线上：可以表决；方法：口头、举手、无记名投票": "village_consultation",
        "到会：实到会党员 ≥ 2/3 应到会党员；通过：赞成 > 1/2 实到会有表决权；通过：赞成 > 1/2 应到会有表决权；线上：可以表决；方法：举手、无记名投票": "village_members",
        "到会：实到 > 1/2 应到；通过：赞成 > 1/2 实到；线上：不可以表决；方法：举手、无记名投票": "villagers",
        "到会：实到 ≥ 2/3 应到；通过：赞成 > 1/2 实到；线上：不可以表决；方法：举手、无记名投票": "households representatives cooperative_households",
        "到会：实到 ≥ 2/3 应到；通过：赞成 ≥ 2/3 应到；线上：可以表决；方法：举手、无记名投票": "collective",
    }
    summaries = {key: summary for summary, keys in keys_by_rule.items() for key in keys.split()}
    assert {key: rule.summary for key, rule in RULES.items()} == summaries
    for decision in DECISIONS:
        (first,) = decision.first
        assert decision.kind.parse(decision.kind.show(first.value)) == first.value
        assert re.search("《|工作法", first.source)


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        (
            " 方法 ： 举手,口头 举手\n\n线上:不可以表决\n书面意见：计入\n通过：赞成至少２/4到会委员\n到会：到会委员超过1/3应到会委员",
            "到会：实到会委员 > 1/3 应到会委员\n通过：赞成 ≥ 1/2 实到会委员\n书面意见：计入\n线上：不可以表决\n方法：举手、口头",
        ),
        (
            "到会：实到会党员>=3/3应到会党员\n通过：赞成>1/2实到会有选举权\n书面意见：不计\n线上：可以表决\n方法：记名投票",
            "到会：实到会党员 ≥ 1/1 应到会党员\n通过：赞成 > 1/2 实到会有选举权\n书面意见：不计\n线上：可以表决\n方法：记名投票",
        ),
    ],
)
def test_voting_rule_is_stored_with_normalised_order_and_spelling(typed, stored):
    assert VotingRuleKind().parse(typed) == stored.splitlines()


@pytest.mark.parametrize(
    ("old", "new", "sentence"),
    [
        ("线上：可以表决", "", "缺少“线上：”"),
        ("方法", "线上：不可以表决\n方法", "“线上：”只能有一行"),
        ("方法", "散会\n方法", "看不懂“散会”"),
        ("≥ 1/2", "都来", "看不懂"),
        ("≥ 1/2", "≥ 1/0", "看不懂"),
        ("≥ 1/2", "≥ 3/2", "看不懂"),
        ("≥ 1/2", "≥ 0/2", "看不懂"),
        ("≥ 1/2", "> 1/1", "看不懂"),
        ("实到会有表决权", "实到会委员", "看不懂"),
        ("有表决权 ≥ 1/2 应到会有表决权", "委员 ≥ 1/2 应到会委员", "不是同一次会"),
        (
            "有表决权 ≥ 1/2 应到会有表决权\n通过：赞成 > 1/2 应到会有表决权",
            "党员 ≥ 1/2 应到会党员\n通过：赞成 > 1/2 应到",
            "不是同一次会",
        ),
        ("赞成", "反对", "看不懂"),
        ("有表决权", "党员", "预备党员没有表决权"),
        ("方法", "通过：赞成 > 1/2 实到会有选举权\n方法", "同一种人"),
        ("举手", "鼓掌", "看不懂“方法：鼓掌"),
        ("有表决权", "有选举权", "选举不能用书面意见"),
    ],
)
def test_invalid_voting_rule_is_refused_with_advice(old, new, sentence):
    with pytest.raises(ValueError, match=sentence):
        parse_rule(RULE.replace(old, new))


def test_share_in_a_voting_rule_must_be_a_proper_fraction():
    assert ShareKind().parse(" ２/６") == "1/3"
    for text in ("0.3", "1/0", "0/3", "3/3"):
        with pytest.raises(ValueError, match="分数"):
            ShareKind().parse(text)
    assert [Threshold(Fraction(7, of), True).words for of in (7, 10, 11)] == ["全体", "十分之七", "7/11"]


def test_preview_of_a_voting_rule_is_shown_only_if_its_text_is_valid(visitor):
    lin, path = visitor("lin"), "/rules/voting.resolution"
    page, typed = lin.open(f"{path}/change"), {"source": "镇党委会议", "reason": "从严", "valid_from": "2026-1-1"}
    assert "看不懂“散会”" in lin.submit(page, f"{path}/preview", status=422, value="散会", **typed)
    assert "书面意见：计入" in lin.submit(page, f"{path}/preview", status=200, value=RULE, **typed)


@pytest.mark.parametrize(
    ("short", "kind", "usual", "count"),
    [
        ("东一", "members_meeting", "党员大会决议 接收预备党员 预备党员转正 支部选举", 13),
        ("东一", "committee_meeting", "支部委员会决定", 9),
        ("东一", "group_meeting", "党小组会表决", 7),
        ("第一小组", "party_day", "党小组会表决", 7),
        ("东一", "training", "会议表决", 7),
        ("东一", "talk", "", 6),
    ],
)
def test_offered_decisions_depend_on_the_kind_of_meeting(start, short, kind, usual, count):
    meeting = start(short, kinds=(kind,))
    assert ([rule.label for rule in usual_decisions(meeting)], len(decisions_at(meeting))) == (usual.split(), count)


def test_vote_before_the_probation_ends_is_refused_unless_it_is_a_dismissal(start):
    meeting = start("第一小组", day=date(2026, 6, 1))
    due, early = probationer("麦小禾", "2025-06-01").id, probationer("麦小穗", "2025-06-02").id
    for member_id, decision, words in (
        (early, "extension", "is_early: 麦小穗的预备期到2026年6月2日才满。"),
        (due, "extension", "党小组会不能决定"),
        (enrol("麦小谷", joined="", confirmed="").id, "confirmation", "党小组会不能决定"),
        (early, "dismissal", "党小组会不能决定"),
    ):
        assert words in field_refusal(take_vote, meeting, **polled(decision, member_id=member_id), by=None)
