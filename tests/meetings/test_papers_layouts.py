"""The sheet of each kind of meeting: its head, its items in the order of the meeting, and nothing lost on the way."""

from copy import deepcopy
from datetime import date

import pytest

from xiqiao.core.paper import Facts, Table, text_of
from xiqiao.core.word import WordFile
from xiqiao.meetings.documents.assessment_papers import assessment_paper, grades_paper
from xiqiao.meetings.documents.platform_fields import whole_text
from xiqiao.meetings.documents.record_papers import ADMISSION_LAYOUT, LAYOUTS, STANDARD, record_papers
from xiqiao.meetings.documents.summary_paper import minutes_paper
from xiqiao.meetings.documents.template_fields import example_record
from xiqiao.meetings.documents.topic_blocks import meeting_blocks
from xiqiao.meetings.documents.vote_papers import ballot, ballot_papers, resolution_paper, vote_paper
from xiqiao.meetings.models import MINUTES
from xiqiao.meetings.records import Record
from xiqiao.meetings.votes.models import TALLIES

EVERY = {"": STANDARD, "admission": ADMISSION_LAYOUT, **LAYOUTS}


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


TABLE = "[表格]\n甲｜乙\n[/表格]"
PASTED = {"title": MINUTES, "text": "时间：昨晚\n地点：祠堂\n一、会议时间\n二、修水渠\n大家发言。会议决定先修东段。"}
LECTURE = {"title": MINUTES, "presenter": "", "text": "样例丁讲党课，题目是“廉洁”。"}
TASK = {"item_id": 1, "text": "会议决定由样例丁量路", "problem": "", "owner": "样例丁", "due_on": None}
TASKED = {"item": {"title": MINUTES, "text": f"{TASK['text']}。"}, "tasks": [TASK]}
BALLOT = {"in_favour": 6, "against": 2, "abstained": 1, "invalid": 3, "issued": 13, "returned": 12}
ADMITTED = BALLOT | {"decision_key": "voting.admission", "person_name": "梁某", "introducers": "李某", "written": 1}
LOST = [{"name": "何某", "in_favour": 1, "against": 2, "abstained": 3, "outcome": "未通过"}]
ELECTION = {"candidates": LOST, "sentence": "当选 0 人，未通过。"}
GRADE = dict.fromkeys(TALLIES, 0) | {"name": "样例甲", "grade": "优秀"}
GRADED = {"roll": an_example("")["roll"][:1], "assessments": [GRADE]}
BRIEF = {"agenda": [], "votes": [], "tasks": [], "roll": [], "source": "简录", "kept_at": "柜里"}
#: By paper: changes of the example, words that it then has, and perhaps words that it has not.
WORDINGS = {
    lambda record: record_papers(record)[0]: [
        ({"item": {"text": "[粗]旧[/粗]"}, "layout": 3}, "\n[粗]旧[/粗]\n"),
        ({"kinds": [{"key": "x", "name": "学习、讨论会"}]}, "次数：2026年第3次", "一并召开"),
        ({"item": PASTED}, "议题：修水渠", "昨晚"),
        ({"item": PASTED}, "地点：祠堂", "1. 补选"),
        ({"item": {"decision": TABLE, "is_unfinished": True}}, "决议：\n甲\t乙"),
        ({"item": {"is_unfinished": True}}, "日前）\n（未完，下次会议继续。）\n2. 补选"),
        ({"item": LECTURE, "key": "party_lecture", "agenda": an_example("")["agenda"][:1]}, "题目：廉洁\n授课人：样例丁"),
        ({"key": "talk"}, "谈话人：样例甲\n谈话对象：样例乙、样例丙、样例丁、欧阳样例、样例己、样例庚\n", "人数："),
        (TASKED, "量路。", "落实："),
        ({"vote": BALLOT}, "反对 2 票，弃权 1 票。发出选票 13 张，收回 12 张，有效 9 张，废票 3 张。监票人：样例乙。"),
        ({"vote": {"in_favour": 0}}, "通过。监票人"),
        ({"vote": {"in_favour": 0, "against": 4}}, "反对 4 票"),
        ({"vote": ELECTION}, "当选 0 人。\n姓名\t赞成\t反对\t弃权\t结果\n何某\t1\t2\t3\t未当选"),
        ({"vote": ADMITTED, "key": "members_meeting"}, "入党介绍人：李某\n"),
        ({"checked": {"by": "何某", "at": "2026-01-16T09:00+08:00"}}, "已与纸质记录核对：何某"),
        (BRIEF, "内容在柜里。"),
        (BRIEF, "来源：简录；纸质存放：柜里"),
    ],
    lambda record: record_papers(record)[-1]: [({"files": [{"words": "", "sha256": ""}]}, "会议照片")],
    minutes_paper: [
        ({}, "应到 6 人，实到 5 人。现将会议议定事项纪要如下：\n一、听取", "缺席："),
        ({"absent": {"absence": "未请假"}}, "缺席：样例戊（未请假，住院）", "请假："),
        ({"place": "", "online": "腾讯会议"}, "样例甲通过线上方式主持"),
        ({"place": ""}, "样例甲主持"),
        ({"item": PASTED}, "先修东段", "大家发言"),
        ({"item": PASTED | {"text": "会议决定：\n1. 修渠。\n2. 装灯。\n三、散会"}}, "1. 修渠。\n2. 装灯。", "散会"),
        ({"item": PASTED | {"text": "决议：\n一、修渠\n二、装灯\n散会"}}, "一、修渠\n二、装灯", "散会"),
        ({"item": PASTED | {"text": "1.会议研究决定：一是修渠。二是装灯。决议草案未定。"}}, "二是装灯。", "草案"),
        ({"item": {"text": "一、屋顶", "is_unfinished": True}}, "（未完，下次会议继续。）\n补选"),
        ({"item": PASTED | {"text": "支部大会决定修渠。经研究，决定装灯。"}}, "支部大会决定修渠。\n经研究，决定装灯。"),
        ({"item": {"decision": TABLE}}, "会议决定：\n甲\t乙"),
        (TASKED, "量路\n", "量路。"),
        (BRIEF, "主持召开样例。", "召开样例。应到", "纪要如下"),
    ],
    lambda record: vote_paper(record, record.votes[0]): [
        ({"vote": BALLOT}, "表决权：5 人\n实到会有表决权：4 人\n发出选票：13 张\n收回选票：12 张"),
        ({"vote": BALLOT}, "有效 9 张，废票 3 张\n赞成：6 票\n反对、弃权：反对 2 票，弃权 1 票"),
        ({"vote": ELECTION}, "选举权：4 人\n结果：当选 0 人。\n监票人：样例乙\n计票人：样例丙\n姓名", "表决结果"),
    ],
    lambda record: resolution_paper(record, record.votes[0]): [
        ({"vote": ADMITTED}, "5 名，实到会 4 名。以举手方式表决，赞成 6 票，反对 2 票，弃权 1 票；会前书面意见赞成 1 份。赞成共 7 票"),
    ],
    lambda record: ballot_papers(record)[-1]: [
        ({}, "补选支部委员，应选 1 名"),
        ({"vote": ADMITTED}, "表决事项：党群服务站修缮方案", "另选他人"),
    ],
    grades_paper: [(GRADED, "姓名\t评定等次\n1\t样例甲\t优秀\n正式党员 1 人", "未评定", "预备")],
    assessment_paper: [({}, "5\t样例戊", "6\t"), (GRADED, "样例甲", "预备")],
}  # fmt: skip


def varied(key="", item=(), vote=(), absent=(), **more) -> Record:
    """The example with changes of its first item, its first vote, its absent member and the rest."""
    content = an_example(key) | deepcopy(more)
    for rows, changes in ((content["agenda"], item), (content["votes"], vote), (content["roll"][4:], absent)):
        if changes:
            rows[0].update(changes)
    return Record(content)


@pytest.mark.parametrize(("draw", "case"), [(draw, case) for draw, cases in WORDINGS.items() for case in cases])
def test_each_paper_says_what_the_record_holds(draw, case):
    changes, said, *unsaid = case
    paper = draw(varied(**changes))
    text = f"{paper.title}\n{text_of(paper.blocks)}"
    assert said in text
    assert [words for words in unsaid if words in text] == []


def test_one_name_is_voted_on_only_for_a_membership():
    asked = (("甲", "接收"), ("甲", "选举预备人选"), ("甲乙", "接收"))
    titles = [ballot("东一", date(2026, 7, 1), [*names], subject).title for names, subject in asked]
    assert titles == ["表　决　票", "选　　票", "选　　票"]


def test_two_tables_never_touch_since_word_would_make_one_of_them():
    file = WordFile()
    file.add(Facts([("甲", "乙")]))
    file.add(Table(("甲",), [["乙"]], (30,)))
    tags = [element.tag.rpartition("}")[2] for element in file.document.element.body]
    assert tags == ["tbl", "p", "tbl", "sectPr"]
