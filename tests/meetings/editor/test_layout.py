"""The order of the rows beside the text, and the card of a vote."""

import pytest

from tests.meetings.editor.clerk import words_of
from tests.meetings.editor.helpers import answered, begun
from tests.members.people import probationer

VOTE = "一、商量修路。\n经举手表决，赞成7票，反对1票，弃权1票，方案通过。"


def rows(clerk):
    return [words_of(heading) for heading in clerk.tree.xpath("//*[@id='rows']//h2")]


def test_editor_lists_open_questions_above_the_buttons_and_answered_ones_below(visitor):
    feng = begun(visitor)
    assert rows(feng) == ["地点", "主持人", "记录人", "议题（选填）", "出席情况", "表决、批评", "定稿", "时间"]
    answered(feng)
    assert rows(feng) == ["表决、批评", "议题（选填）", "定稿", "时间", "地点", "主持人", "记录人", "出席情况"]


def test_vote_card_shows_the_result_only_after_the_vote_is_entered(visitor):
    feng = answered(begun(visitor, VOTE))
    (card,) = feng.tree.find_class("vote")
    for hidden in card.find_class("visually-hidden"):
        hidden.drop_tree()
    assert (words_of(card).count("赞成"), "通过" in words_of(card), feng.red_buttons) == (1, False, [])
    (entered,) = feng.press("记为党员大会决议", subject="修路").tree.find_class("entered")
    assert entered.get("id") == card.get("id")
    assert "✓ 通过 已记为党员大会决议" in words_of(entered)


@pytest.mark.parametrize("name", ["", "刘新苗"])
def test_decisions_on_probation_are_unfolded_only_if_the_passage_names_a_probationer(visitor, in_db, name):
    in_db(lambda: probationer("刘新苗", "2024-09-01", short="东一"))
    clerk = begun(visitor, VOTE.replace("\n", f"\n{name}宣读了申请。\n"))
    in_sight = [
        words_of(button)[2:].partition("：")[0] for button in clerk.tree.xpath("//*[@class='kinds']/*[@href or @name]")
    ]
    on_probation = [f"{label}（{name}）" for label in ("预备党员转正", "延长预备期", "取消预备党员资格") if name]
    assert in_sight == ["党员大会决议", "接收预备党员", *on_probation]


def test_dismissed_vote_proposal_can_still_be_entered_in_the_record(visitor):
    feng = answered(begun(visitor, VOTE)).press("不记入")
    assert not feng.tree.find_class("vote")
    assert feng.press("记为党员大会决议", subject="修路").tree.find_class("entered")
