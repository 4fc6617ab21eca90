"""The order of the rows beside the text, and the card of a vote."""

import pytest

from tests.meetings.editor.clerk import words_of
from tests.meetings.editor.helpers import answered, begun
from tests.members.people import probationer

VOTE = "一、商量修路。\n经举手表决，赞成7票，反对1票，弃权1票，方案通过。"


def rows(clerk):
    return [words_of(heading) for heading in clerk.tree.xpath("//*[@id='rows']//h2")]


def test_rows_keep_one_order_whether_answered_or_not(visitor):
    order = [
        "时间",
        "地点",
        "主持人",
        "记录人",
        "出席情况",
        "议题（选填）",
        "表决、批评",
        "任务",
        "照片",
        "附件",
        "正文",
    ]
    feng = begun(visitor, "地点：祠堂\n主持人：温家兴\n记录人：冯月好")
    assert (rows(feng), feng.offers()[-1]) == (order, "都对，记入这 3 项")
    assert rows(feng.press("都对")) == order
    assert rows(feng.press("0 人")) == order


def test_bar_is_red_only_for_the_summary_and_for_finishing(visitor):
    feng = begun(visitor, "地点：祠堂\n主持人：温家兴\n记录人：冯月好")
    assert feng.red_buttons == ["都对，记入这 3 项"]
    assert (feng.press("都对").red_buttons, feng.offers()[-1]) == ([], "下一步：出席情况")
    assert (feng.press("0 人").red_buttons, feng.offers()[-1]) == ([], "都没有，提交主持人确认")
    assert (feng.press("都没有").red_buttons, feng.offers()[-1]) == (["提交主持人确认"], "提交主持人确认")


def test_vote_card_shows_the_result_only_after_the_vote_is_entered(visitor):
    feng = answered(begun(visitor, VOTE))
    (card,) = feng.tree.find_class("vote")
    for hidden in card.find_class("visually-hidden"):
        hidden.drop_tree()
    assert (words_of(card).count("赞成"), "通过" in words_of(card), feng.red_buttons) == (1, False, [])
    (entered,) = feng.press("记为党员大会决议", subject="修路").tree.find_class("entered")
    assert entered.get("id") == card.get("id")
    assert "通过 赞成 7，反对 1，弃权 1 已记为党员大会决议" in words_of(entered)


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
