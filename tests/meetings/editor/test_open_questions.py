"""What the editor says while questions of a record are open."""

from tests.meetings.editor.helpers import answered, begun

HEAD = "地点：祠堂\n主持人：温家兴\n记录人：冯月好\n应到10人，实到10人，无缺席。\n"
VOTE = "一、商量修路。\n经举手表决，赞成7票，反对1票，弃权1票，方案通过。"


def status_links(clerk):
    """Return the links in the status of the bar. Each must lead to an element of the page."""
    links = clerk.tree.xpath("//*[@id='next-step']/p//a")
    assert {link.get("href").removeprefix("#") for link in links} <= set(clerk.tree.xpath("//@id"))
    return [link.text for link in links]


def test_bar_links_to_each_question_that_is_still_open(visitor):
    feng = begun(visitor)
    assert status_links(feng) == ["还差 5 项", "地点", "主持人", "记录人", "出席情况", "表决、批评"]
    assert status_links(answered(feng)) == ["表决、批评"]
    assert status_links(feng.press("都没有")) == []


def test_bar_links_to_the_summary_and_to_a_vote_that_was_not_entered(visitor):
    feng = begun(visitor, HEAD + VOTE)
    assert status_links(feng) == ["原文写明的 4 项"]
    assert status_links(feng.press("都对").press("此外都没有")) == ["原文里有表决没有记入"]


def test_bar_links_to_missing_grades(visitor):
    feng = answered(begun(visitor, kind="民主评议党员")).press("没有表决")
    assert status_links(feng) == ["民主测评还没有登记"]


def test_vote_waits_without_a_warning_until_the_stated_attendance_is_confirmed(visitor):
    texts = ("先核对上面的到会情况", 'class="obstacle"', "不记入")
    feng = begun(visitor, HEAD + VOTE)
    assert [text in feng.page for text in texts] == [True, False, False]
    feng.press("都对")
    assert [text in feng.page for text in texts] == [False, False, True]
