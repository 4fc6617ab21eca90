"""The sheet of each kind of meeting: its head, its items in the order of the meeting, and nothing lost on the way."""

import pytest

from tests.meetings.conftest import committed
from tests.meetings.ready import a_vote, ready
from tests.meetings.test_papers import words_of
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.paper import Facts, Table, text_of
from xiqiao.core.word import WordFile, word_of
from xiqiao.meetings.documents.record_papers import ADMISSION_LAYOUT, LAYOUTS, STANDARD, record_papers
from xiqiao.meetings.documents.summary_paper import minutes_paper
from xiqiao.meetings.documents.template_fields import example_record
from xiqiao.meetings.documents.topic_blocks import meeting_blocks
from xiqiao.meetings.models import MINUTES, AgendaItem
from xiqiao.meetings.records import Record, record_of
from xiqiao.meetings.upper_platform import whole_text
from xiqiao.meetings.votes.models import Candidate, Method, Outcome

EVERY = {"": STANDARD, "admission": ADMISSION_LAYOUT, **LAYOUTS}


def kept(*titles: str, kind: str, criticism=(), **more):
    """A record of this kind with an item for each title, some of them criticism."""
    meeting = ready("东一", kinds=(kind,), **more)
    meeting.sitting.items[0].title = titles[0]
    for position, title in enumerate(titles[1:], 2):
        db.session.add(
            AgendaItem(
                sitting_id=meeting.sitting_id,
                position=position,
                title=title,
                text=f"{title}的内容",
                changed_at=now(),
                changed_by_name="冯月好",
            )
        )
    meeting = committed(meeting)
    for item in meeting.sitting.items:
        item.is_criticism, item.presenter = item.title in criticism, ""
    return meeting


def paper_of(meeting, *, reads_criticism=True):
    (paper,) = record_papers(record_of(meeting, reads_criticism=reads_criticism))
    return paper


def words_on(meeting, *, reads_criticism=True) -> str:
    return words_of(word_of([paper_of(meeting, reads_criticism=reads_criticism)]))


def an_example(key: str) -> dict:
    """The content of a record that has everything, of this kind."""
    content = {**example_record("样例").content, "kinds": [{"key": key, "name": "样例"}]}
    if key == "admission":
        content["kinds"] = [{"key": "members_meeting", "name": "支部党员大会"}]
        content["votes"] = [{**vote, "decision_key": "voting.admission"} for vote in content["votes"]]
    return content


@pytest.mark.parametrize("key", EVERY)
def test_every_paper_of_every_kind_tells_of_each_item_vote_and_task_in_the_same_order(key):
    """Record, 纪要, the text for the upper platform and the branch's book."""
    content = an_example(key)
    content["agenda"][0]["text"] += "\n[表格]\n项目｜金额\n合计｜6168\n[/表格]"
    record = Record(content)
    papers = {
        "record": text_of(record_papers(record)[0].blocks),
        "minutes": text_of(minutes_paper(record).blocks),
        "platform": whole_text(record),
        "book": text_of(meeting_blocks(record.passed_on)),
    }
    first, second = content["agenda"]
    for name, said in papers.items():
        told = (
            first["title"],
            "合计\t6168",
            first["decision"],
            content["votes"][0]["sentence"],
            content["tasks"][0]["text"],
            content["tasks"][1]["text"],
            second["title"],
            second["decision"],
            content["votes"][1]["sentence"],
        )
        assert [each for each in told if each not in said] == [], name
        places = [said.rindex(each) for each in told]
        assert places == sorted(places), name


def test_what_was_frozen_before_there_were_signs_is_printed_as_it_was_written():
    content = {**an_example(""), "layout": 3}
    content["agenda"][0]["text"] = "[粗]旧[/粗]\n[表格]\n甲\t乙\n[/表格]"
    words = text_of(record_papers(Record(content))[0].blocks)
    assert "[粗]旧[/粗]\n[表格]\n甲\t乙\n[/表格]\n" in words


def test_an_election_names_who_was_elected_and_is_signed_by_those_who_counted(context):
    meeting = kept("选举支部委员会", kind="committee_election")
    elected = Candidate(
        position=1, name="李丽华", in_favour=2, against=0, abstained=0, outcome=Outcome.PASSED, sentence=""
    )
    lost = Candidate(
        position=2, name="何炳坤", in_favour=0, against=2, abstained=0, outcome=Outcome.FAILED, sentence=""
    )
    vote = a_vote(
        method=Method.SECRET_BALLOT,
        issued=3,
        returned=3,
        invalid=1,
        scrutineer="罗耀祥",
        sentence="应选 1 人，当选 1 人（李丽华），通过。",
        candidates=[elected, lost],
    )
    meeting.votes.append(vote)
    db.session.flush()
    words = words_on(meeting)
    assert "发出选票 3 张，收回 3 张，有效 2 张，废票 1 张。监票人：罗耀祥。" in words
    assert "监票人（签字）" in words
    assert vote.against_and_abstained(elected) == (0, 0), "every valid ballot was for her"
    assert words.count("未当选") == 1
    assert words.replace("未当选", "").count("当选") == 2
    assert "通过" not in words


def test_a_kind_with_a_comma_in_its_name_is_not_held_together_with_itself():
    content = {**an_example(""), "kinds": [{"key": "office1", "name": "学习、讨论会"}]}
    facts = record_papers(Record(content))[0].blocks[0].text
    assert "一并召开" not in facts
    assert "次数：2026年第3次" in facts


def test_two_tables_never_touch_since_word_would_make_one_of_them():
    file = WordFile()
    file.add(Facts([("甲", "乙")]))
    file.add(Table(("甲",), [["乙"]], (30,)))
    tags = [element.tag.rpartition("}")[2] for element in file.document.element.body]
    assert tags == ["tbl", "p", "tbl", "sectPr"]


def test_pasted_minutes_give_their_headings_and_decisions_and_lose_their_head():
    content = an_example("")
    content["agenda"][0] |= {
        "title": MINUTES,
        "text": "时间：昨晚\n一、会议时间\n二、修水渠\n大家发言。会议决定先修东段。",
    }
    record = Record(content)
    assert record.subjects[0] == "修水渠"
    assert "昨晚" not in text_of(meeting_blocks(record))
    decided = text_of(minutes_paper(record).blocks)
    assert ("先修东段" in decided, "大家发言" in decided) == (True, False)
