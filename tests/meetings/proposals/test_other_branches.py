"""In a joint record, a sentence in which one branch votes belongs to that branch alone."""

from tests.meetings.helpers import loaded, started
from tests.meetings.proposals.labelled import objections
from xiqiao.meetings.models import MINUTES
from xiqiao.meetings.proposals.actions import Proposals


def test_vote_is_offered_only_to_the_branch_that_begins_its_sentence(as_recorder):
    minutes = started("东一", "东二", headings=[MINUTES]).sitting.minutes
    for text, first, second in [
        ("东一党支部举手表决，赞成3票，反对0票。\n东二党支部举手表决，赞成1票，反对0票。", [3], [1]),
        ("1. 东二支部：赞成1票，反对0票", [], [1]),
        ("东二党支部审议支部工作报告，举手表决，赞成1票。", [], [1]),
        ("审议东二党支部提出的修路方案，举手表决，赞成1票。", [1], [1]),
        ("东二党支部提出修路方案，举手表决，赞成1票。", [1], [1]),
        ("东二支部党员谭永福发言，大家举手表决，赞成1票。", [1], [1]),
        ("东二支部的修路方案经举手表决，赞成1票。", [1], [1]),
        ("东二支部和东一支部举手表决，赞成1票。", [1], [1]),
    ]:
        minutes.text = text
        for key, figures in ((1, first), (2, second)):
            proposals = Proposals(loaded(key))
            assert [proposals.vote_for_form(card.key).in_favour for card in proposals.open] == figures, text
            assert [bool(each.proposal) for each in objections(loaded(key))] == [True] * len(figures), text
