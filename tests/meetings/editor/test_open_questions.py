"""What the editor says while questions of a record are open."""

import lxml.html

from tests.meetings.editor.helpers import answered, begun

HEAD = "地点：祠堂\n主持人：温家兴\n记录人：冯月好\n应到10人，实到10人，无缺席。\n"
VOTE = "一、商量修路。\n经举手表决，赞成7票，反对1票，弃权1票，方案通过。"


def open_questions(visitor):
    """Return the links beside the buttons that submit the record. Each must lead to an element of the page."""
    page = lxml.html.fromstring(visitor("feng").open("/meetings/1/minutes").html)
    links = page.xpath("//*[@id='open-questions']/a")
    ids = [link.get("href").removeprefix("#") for link in links] + page.xpath("//*[@id='finish']//@aria-describedby")
    assert set(ids) <= set(page.xpath("//@id"))
    return [link.text for link in links]


def test_end_of_the_editor_links_to_each_question_that_is_still_open(visitor):
    feng = begun(visitor)
    assert open_questions(visitor) == ["地点", "主持人", "记录人", "出席情况", "批评意见", "表决"]
    answered(feng)
    assert open_questions(visitor) == ["批评意见", "表决"]
    feng.press("都没有")
    assert open_questions(visitor) == []


def test_end_of_the_editor_has_one_link_for_the_questions_that_the_text_answers(visitor):
    begun(visitor, HEAD + VOTE)
    assert open_questions(visitor) == ["原文写明的 4 项", "批评意见", "表决"]


def test_vote_waits_without_a_warning_until_the_stated_attendance_is_confirmed(visitor):
    texts = ("先核对上面的到会情况", 'class="obstacle"', "不记入")
    feng = begun(visitor, HEAD + VOTE)
    assert [text in feng.page for text in texts] == [True, False, False]
    feng.press("都对")
    assert [text in feng.page for text in texts] == [False, False, True]
