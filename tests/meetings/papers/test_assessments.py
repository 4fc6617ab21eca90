"""Papers of 民主评议: the blank 测评表, and the summary of tallies and grades."""

from tests.meetings.papers.helpers import read, varied
from xiqiao.meetings.papers.assessments import assessment_form_of_record, grades_paper
from xiqiao.meetings.votes.models import TALLIES


def graded(name, grade, tallies=(0,) * 5):
    return dict(zip(TALLIES, tallies, strict=True), name=name, grade=grade)


def test_assessment_papers_list_members_in_roll_order_and_leave_probationers_ungraded():
    """Two members are called 样例甲, and 何某 has left the roll."""
    assessments = [graded("何某", ""), graded("样例甲", "优秀", range(5)), graded("样例丙", "", range(5, 10))]
    record = varied(assessments=[*assessments, graded("样例甲", "合格", (1, 0, 0, 0, 0))])
    record.content["roll"][1]["name"] = "样例甲"
    assert (
        read(assessment_form_of_record(record, "草稿"), grades_paper(record, "草稿"))
        == """\
# 民主评议党员测评表 (no mark, letter: False, copies: 1)
样例镇样例村第一党支部委员会　　2026年1月
序号\t姓名\t优秀\t合格\t基本合格\t不合格
1\t样例甲\t\t\t\t
2\t样例甲\t\t\t\t
3\t样例丙\t\t\t\t
4\t样例丁\t\t\t\t
5\t样例戊\t\t\t\t
预备党员不评定等次：欧阳样例。
在同意的一格内画“○”，每人只选一格，多选的无效。本表不署名。
# 民主评议党员汇总表 (草稿, letter: False, copies: 1)
单位：样例镇样例村第一党支部委员会
年度：2026年度
会议：样例样例，2026年1月15日（周四）19:30–20:45
序号\t姓名\t优秀\t合格\t基本合格\t不合格\t废票\t评定等次
1\t样例甲\t0\t1\t2\t3\t4\t优秀
2\t样例甲\t1\t0\t0\t0\t0\t合格
3\t样例丙\t5\t6\t7\t8\t9\t未评定
4\t样例丁\t\t\t\t\t\t没有测评
5\t样例戊\t\t\t\t\t\t没有测评
6\t何某\t\t\t\t\t\t未评定
7\t欧阳样例\t\t\t\t\t\t预备党员，不评定等次
\t合计\t6\t7\t9\t11\t13\t
正式党员 6 人：优秀 1 人，合格 1 人，基本合格 0 人，不合格 0 人，未评定 4 人。预备党员 1 人，不评定等次。
Signatures(roles=('监票人', '计票人', '党支部书记'), has_seal=True)"""
    )


def test_assessment_papers_omit_empty_columns_and_sentences():
    record = varied(assessments=[graded("样例甲", "不合格")])
    del record.content["roll"][1:]
    assert "预备" not in read(assessment_form_of_record(record))
    assert [block.text for block in grades_paper(record).blocks[1:3]] == [
        "序号\t姓名\t评定等次\n1\t样例甲\t不合格",
        "正式党员 1 人：优秀 0 人，合格 0 人，基本合格 0 人，不合格 1 人。",
    ]
