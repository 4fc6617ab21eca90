"""Forms that ask less: the next 简录, the tallies of a 民主测评, and the offers for 主题 and 题目."""

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from xiqiao.meetings.proposals.subjects import subject_questions


def test_next_brief_record_keeps_branch_and_place_but_not_day_or_figures(visitor):
    clerk = Clerk(visitor("feng"), "/meetings/briefs/new?unit=4").tick("主题党日")
    clerk.press("保存并登记下一次", day="昨天", present="8", kept_at="支部档案柜")
    assert ("已登记" in clerk.page, "东一" in clerk.page) == (True, True)
    assert [clerk.value(name) for name in ("kept_at", "day", "present")] == ["支部档案柜", "", ""]


def test_tallies_are_folded_until_one_is_stored(recorder_of):
    def is_open():
        clerk = Clerk(feng, "/meetings/1/assessments")
        return bool(clerk.tree.xpath("//details[@open]//input[@name='excellent_2']"))

    feng = recorder_of(kinds=("member_review",))
    assert not is_open()
    feng.fill_in("/meetings/1/assessments", excellent_2=1)
    assert is_open()


def test_topic_and_lecture_title_share_no_offer(visitor, in_db):
    text = "一、重温入党誓词\n二、上党课《廉洁过节》\n三、清理河涌"
    Clerk(visitor("feng"), "/meetings/new").tick("主题党日", "党课").press("开始记录", text=text, day="昨天")
    with in_db:
        topic, title = ([offer.value for offer in question.offers] for question in subject_questions(loaded(1)))
    assert (title, "清理河涌" in topic) == (["《廉洁过节》"], True)
    assert len({*topic, *title}) == len([*topic, *title]) <= 6
