"""The recorder, and no pattern, says what a vote on a person decided."""

import pytest

from tests.meetings.editor.helpers import answered, begun
from tests.meetings.proposals.labelled import pasted
from tests.members.people import probationer
from tests.support.cast import person, unit
from xiqiao.calendar.models import Whose
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance.models import Presence
from xiqiao.meetings.proposals.actions import Proposals
from xiqiao.meetings.proposals.results import contradicted_results
from xiqiao.meetings.proposals.votes import fits_withheld_figures
from xiqiao.meetings.reading.marks import sentences_in
from xiqiao.meetings.votes.results import fill_in_result
from xiqiao.meetings.votes.rules import ADMISSION, COMMITTEE, CONFIRMATION, ON_PROBATION, RESOLUTION

VOTERS = ["岑国强", "伍桂芳", "谭锦荣", "苏志坚", "叶淑仪", "钟海燕", "莫伟雄", "蔡玉兰", "欧建辉", "阮秀云"]
PROBATIONARY = ["冼子轩", "邝晓琳"]
TALLY = "无记名投票结果：同意7票，不同意1票"
ADMITTING = "讨论接收容俊杰同志为预备党员。"


def proposals_of(text, kind="members_meeting"):
    is_committee = kind == "committee_meeting"
    roll = VOTERS[:5] if is_committee else VOTERS + PROBATIONARY
    truth = {"day": "2026-12-20", "kinds": [kind], "left_out": []}
    meeting = pasted({"text": text, "roll": roll, "probationary": PROBATIONARY, "truth": truth}, unit("东一"))
    meeting.whose = Whose.COMMITTEE if is_committee else Whose.MEMBERS
    for line in meeting.attendance:
        line.presence = Presence.ABSENT if line.name in VOTERS[-2:] else Presence.PRESENT
    return Proposals(meeting)


def test_card_quotes_the_passage_and_unfolds_all_decisions_on_a_probationer(context):
    for name, text in (
        ("冼子轩", f"研究冼子轩同志按期转正事宜。{TALLY}，大会决定暂缓转正"),
        ("邝晓琳", f"讨论邝晓琳同志转正。{TALLY}，同意不予转正"),
        ("邝晓琳", f"讨论邝晓琳同志转正。谭锦荣建议延长预备期半年。大家发了言。{TALLY}"),
        ("邝晓琳", f"邝晓琳长期不交党费，支委会提议取消其预备党员资格。{TALLY}"),
        ("冼子轩", "讨论冼子轩同志转正。无记名投票，8票赞成延长预备期一年"),
        ("冼子轩", f"讨论冼子轩同志转正。{TALLY}，同意如期转正"),
    ):
        (card,) = proposals_of(f"{text}。").open
        kinds = [(kind.key, kind.person) for kind in card.kinds if kind.is_usual and kind.key in ON_PROBATION]
        assert (kinds, card.context, card.why_not) == ([(key, name) for key in ON_PROBATION], text, ""), text
        assert "正式党员" not in card.details


def test_vote_is_on_the_only_probationer_of_its_passage(context):
    for topic, name, why_not in (
        ("一、预备党员转正\n冼子轩宣读申请。钟海燕发言，同意转正。", "冼子轩", ""),
        ("一、讨论冼子轩和邝晓琳转正\n", "", "没有写明是谁"),
        ("一、邝晓琳领学党章\n二、讨论冼子轩转正\n", "冼子轩", ""),
    ):
        (card,) = proposals_of(topic + TALLY).open
        assert ({kind.person for kind in card.kinds if kind.is_usual}, card.why_not) == ({name}, why_not), topic


def test_ordinary_vote_does_not_unfold_the_decisions_on_a_probationer_who_is_named_elsewhere(context):
    vote = "审议水闸维修方案。举手表决，同意8票。"
    for text in (f"一、邝晓琳领学党章\n二、{vote}", f"一、{vote}\n二、邝晓琳领学党章", f"记录人：邝晓琳\n{vote}"):
        (card,) = proposals_of(text).open
        kinds = [(kind.person, kind.is_usual) for kind in card.kinds if kind.key in ON_PROBATION]
        assert (kinds, card.context) == ([("邝晓琳", False)] * 3, ""), text


def test_card_of_an_applicant_quotes_a_refusal_beside_the_ordinary_decision(context):
    for text in (f"支委会建议暂不接收。大家发了言。{TALLY}，通过", f"{TALLY}。监票人钟海燕。大会决定不予接收"):
        (card,) = proposals_of(f"{ADMITTING}{text}。").open
        assert [kind.key for kind in card.kinds if kind.is_usual] == [ADMISSION, RESOLUTION]
        assert card.context == ADMITTING + text


def test_refusal_of_an_applicant_takes_one_tap(visitor):
    feng = answered(begun(visitor, f"{ADMITTING}无记名投票，赞成9票，大会决定暂缓接收。"))
    page = feng.press("记为党员大会决议（暂缓、不接收等）").page
    assert ("已记为党员大会决议" in page, "关于容俊杰入党问题的意见" in page) == (True, True)


@pytest.mark.parametrize("topic", [ADMITTING, "讨论邝晓琳同志转正。"])
def test_vote_on_a_person_is_not_stored_without_a_choice(context, topic):
    proposals = proposals_of(topic + TALLY)
    with pytest.raises(RuleBroken, match="哪一项"):
        proposals.take(proposals.open[0].key, by=person("feng"), at=now())


def test_advice_of_a_committee_has_a_subject_without_an_outcome(context):
    probationer("邝晓琳", "2024-09-01", short="东一")
    (card,) = proposals_of("研究邝晓琳同志转正。口头表决，5名委员都同意，再考察半年。", "committee_meeting").open
    assert (card.decision_key, card.vote_subject) == (COMMITTEE, "关于邝晓琳转正问题的意见")


def test_written_opinion_is_quoted_only_with_its_own_topic(context):
    for text in (
        f"一、{ADMITTING}\n阮秀云开会前送来书面意见，赞成。{TALLY}。\n二、讨论邝晓琳同志转正\n"
        f"欧建辉也交来书面意见，不赞成。{TALLY}。\n三、审议水闸维修\n举手表决，同意8票。",
        f"1.接收容俊杰为预备党员\n{TALLY}。阮秀云会前送来书面意见，赞成。\n2.邝晓琳转正\n"
        f"{TALLY}。欧建辉也交来书面意见，不赞成。\n3.水闸维修\n举手表决，同意8票。",
    ):
        quotes = [card.why_not + card.context for card in proposals_of(text).open]
        assert [[name for name in VOTERS if name in quote] for quote in quotes] == [["阮秀云"], ["欧建辉"], []], text


def typed(proposals, key, decision_key, **figures):
    """Return the vote of a passage as if these figures had been typed into its form."""
    vote = proposals.vote_for_form(key, decision_key)
    for name, figure in figures.items():
        setattr(vote, name, figure)
    return vote


def test_chair_reads_a_failed_vote_beside_its_own_sentences(context):
    tally = "无记名投票，赞成5票，反对3票"
    text = f"一、{ADMITTING}{tally}。阮秀云交来书面意见，赞成。\n二、讨论邝晓琳同志转正。{tally}。大会同意转正。"
    proposals = proposals_of(text)
    key = proposals.open[1].key
    vote = typed(proposals, key, CONFIRMATION, in_favour=5, against=3)
    fill_in_result(proposals.meeting, vote)
    contradictions = contradicted_results([vote], sentences_in(text), {vote: proposals.mentions[key].fact})
    assert [sentence for sentence, _ in contradictions] == [f"{tally}。大会同意转正"]


def test_typed_figures_are_compared_with_those_of_the_passage(context):
    opinion = "同意6票，不同意2票。阮秀云交来书面意见，赞成"
    for passage, in_favour, against, written, fits in (
        (opinion, 6, 2, 1, True),
        (opinion, 7, 1, 1, False),
        ("赞成7票（含书面1票），反对2票", 6, 2, 1, True),
        ("赞成6票，反对0票。另有书面赞成1票", 7, 0, 1, False),
        ("赞成6票，反对0票。另有书面赞成1票", 6, 1, 1, False),
        ("赞成7票，谭锦荣反对", 7, 1, 0, True),
        ("赞成7票，谭锦荣反对", 8, 0, 0, False),
        ("赞成8票（其中1人电话表态）", 7, 0, 0, True),
        ("赞成7票，反对1票，经复点，反对的实为2人，赞成的6人", 6, 2, 0, True),
    ):
        proposals = proposals_of(f"{ADMITTING}无记名投票，{passage}。")
        key = proposals.open[0].key
        vote = typed(proposals, key, ADMISSION, in_favour=in_favour, against=against, written=written)
        assert fits_withheld_figures(vote, proposals.mentions[key].fact.withheld) is fits, (passage, in_favour)
