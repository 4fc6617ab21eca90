"""Tasks that are written with labels or in a table, and the owners of a sentence. All people are invented."""

from datetime import date
from operator import add

import pytest

from xiqiao.meetings.reading.marks import plain_text
from xiqiao.meetings.reading.tasks import read_dated_sentences, read_tasks
from xiqiao.meetings.reading.text import Minutes, RollName

NAMES = "孙建平 邹海涛 许秋萍 姚桂英 陈明 张伟（1960-03生） 张伟（1985-07生）"
PEOPLE = [RollName(key, name) for key, name in enumerate(NAMES.split())]
STUDY = "学习少|每月学习一次|孙建平|03-31"
VISITS = "走访少|每季度走访|邹海涛|06-30"
HEADER = "序号,存在问题,整改措施,责任人,整改时限"
TABLE = f"{HEADER}\n1,学习少,每月学习一次,孙建平,3月31日前\n2,走访少,每季度走访,邹海涛,2027.6.30"


def minutes(text):
    return Minutes(plain_text(text), PEOPLE, date(2027, 1, 20))


def fixes_in(text):
    """Return each offer as problem|task|owners|day."""
    tasks = {task.words: task for task in (*read_dated_sentences(minutes(text)), *read_tasks(minutes(text)))}
    return [
        f"{task.problem}|{task.text}|{'、'.join(task.owners)}|{str(task.due_on or '').removeprefix('2027-')}"
        for task in tasks.values()
    ]


def word_table(*rows):
    return "\n".join(["[表格]", *(row.replace(",", "｜") for row in rows), "[/表格]"])


@pytest.mark.parametrize(
    "between", ["。", "，", "；", ";", ",", " ", "　　", "\t", "\n", "。\n", "\n\n", "｜", " | ", "/", "、"]
)
@pytest.mark.parametrize("label", ["{}：", "{}:", "{}： ", "【{}】", "{}：\n", "{}\t", "{}——"])
def test_labels_are_read_whatever_separates_them(label, between):
    labels = [label.format(name) for name in ("问题", "整改措施", "责任人", "整改时限")]
    fixes = ["学习少", "每月学习一次", "孙建平", "3月31日"], ["走访少", "每季度走访", "邹海涛", "6月底前"]
    lines = (f"{number}." + between.join(map(add, labels, fix, strict=True)) for number, fix in enumerate(fixes, 1))
    assert fixes_in("三、整改清单\n" + "\n".join(lines) + "\n四、书记总结") == [STUDY, VISITS]


@pytest.mark.parametrize("between", ["\t", "|", " | ", "｜", " ", "　　", "，"])
def test_table_is_read_by_its_headers(between):
    assert fixes_in(TABLE.replace(",", between) + "\n会议到此结束，散会。") == [STUDY, VISITS]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "1.问题：学习不够深入。整改措施：每月集中学习一次。责任人：孙建平。整改时限：2027年3月31日。",
            ["学习不够深入|每月集中学习一次|孙建平|03-31"],
        ),
        (
            "（1）存在问题：台账不全，整改措施：补齐会议台账，责任人：邹海涛，完成时限：2月底",
            ["台账不全|补齐会议台账|邹海涛|02-28"],
        ),
        (
            "问题一：学习少。\n整改措施：办夜校。\n责任人：孙建平\n问题二：走访少。\n整改措施：多走访。\n责任人：孙建平",
            ["学习少|办夜校|孙建平|", "走访少|多走访|孙建平|"],
        ),
        (
            "问题1：党费收缴拖拉。整改措施：按月提醒。责任领导：孙建平。责任人：邹海涛、许秋萍。整改时限：3月底前。",
            ["党费收缴拖拉|按月提醒|邹海涛、许秋萍|03-31"],
        ),
        (
            "问题：会风松散。整改措施：严格请假制度。责任人：孙建平。整改时限：立行立改，长期坚持。",
            ["会风松散|严格请假制度（立行立改，长期坚持）|孙建平|"],
        ),
        (
            "问题：学习少。整改措施：每月5日前学习一次。责任人：陈明。整改时限：12月底前完成并长期坚持。",
            ["学习少|每月5日前学习一次（长期坚持）|陈明|12-31"],
        ),
        (
            "（一）问题：采购不规范。责任人：邹海涛；责任部门：支委会；整改时限：4月底前。整改措施：修订采购办法。",
            ["采购不规范|修订采购办法|邹海涛|04-30"],
        ),
        (
            "问题：到会率低。原因分析：姚桂英常年在外。整改措施：开通线上参会。责任人：邹海涛。",
            ["到会率低|开通线上参会|邹海涛|"],
        ),
        (
            "问题：到会率低，整改措施：开通线上参会，原因分析：姚桂英常年在外，责任人：邹海涛",
            ["到会率低|开通线上参会|邹海涛|"],
        ),
        ("除夕18:00在食堂安排年夜饭。责任人：陈明。", ["|除夕18:00在食堂安排年夜饭|陈明|"]),
        ("会议内容\t1、换灯泡。责任人：陈明，月底前。", ["|换灯泡|陈明|01-31"]),
        (
            "存在问题：\n1.学习少。\n2.走访少。\n整改措施：\n1.办夜校。责任人：陈明。\n2.多走访。责任人：孙建平。",
            ["|办夜校|陈明|", "|多走访|孙建平|"],
        ),
        (
            "问题：学习少。整改措施：由陈明负责办夜校；由孙建平负责发读本。",
            ["|整改措施：由陈明负责办夜校|陈明|", "|由孙建平负责发读本|孙建平|"],
        ),
        ("整改措施：每月走访一次，由陈明负责。", ["|每月走访一次，由陈明负责|陈明|"]),
        ("整改措施：每月学习一次。由陈明负责，3月底前完成。", ["|每月学习一次。由陈明负责，3月底前完成|陈明|03-31"]),
        ("问题：学习少，整改措施：请邹海涛办夜校，3月底前", ["学习少|请邹海涛办夜校，3月底前|邹海涛|03-31"]),
        ("问题：学习少。整改措施：每月学习一次（责任人：孙建平，整改时限：3月31日）", [STUDY]),
        ("问题：学习少。措施：每月学习一次。（责任人：孙建平；完成时间：3月31日）", [STUDY]),
        ("问题：学习少。整改措施：每月学习一次。责 任 人：孙建平同志。时限：3月31日。", [STUDY]),
        ("问题：学习少。整改措施：办夜校。责任人：陈　明 许秋萍", ["学习少|办夜校|陈明、许秋萍|"]),
        (
            "问题：学习少。整改措施：（1）办夜校；（2）发读本。责任人：书记孙建平。",
            ["学习少|（1）办夜校；（2）发读本|孙建平|"],
        ),
        (
            "问题：办事拖拉。整改措施：取消不必要的证明。责任人：孙建平。",
            ["办事拖拉|取消不必要的证明|孙建平|"],
        ),
        ("问题：去年已完成的项目没有公示。整改措施：补公示。责任人：陈明", ["去年已完成的项目没有公示|补公示|陈明|"]),
        (word_table(HEADER, "1,学习少,每月学习一次,孙建平,3月31日"), [STUDY]),
        (
            word_table("责任人（单位）,完成[换行]时限,查摆出的问题,整改措施", "孙建平,3月31日,学习少,每月学习一次"),
            [STUDY],
        ),
        (
            word_table(HEADER, "1,学习少,1.办夜校[换行]2.发读本,孙建平[换行]邹海涛,长期坚持"),
            ["学习少|1.办夜校，2.发读本（长期坚持）|孙建平、邹海涛|"],
        ),
        (
            word_table(HEADER, "1,学习少,每月学习一次,孙建平,3月31日", "2,[并上],办夜校,陈明,"),
            [STUDY, "|办夜校|陈明|"],
        ),
        (word_table("问题,学习少", "整改措施,每月学习一次", "责任人,孙建平", "整改时限,3月31日"), [STUDY]),
        (
            word_table(
                "问题,学习少,[并左],[并左]", "整改措施,每月学习一次,[并左],[并左]", "责任人,孙建平,整改时限,3月31日"
            ),
            [STUDY],
        ),
    ],
)
def test_fix_is_read_by_its_labels(text, expected):
    assert fixes_in(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "问题：学习少。整改措施：办夜校。责任人：孙建平、欧阳晴。",
        "问题：学习少。整改措施：办夜校。责任人：孙建平，欧阳晴。",
        "问题：学习少。整改措施：办夜校。责任人：孙建平 欧阳晴",
        "问题：学习少。整改措施：办夜校。责任人：孙建平等。",
        "问题：学习少 整改措施：办夜校 责任人：孙建平/欧阳晴 整改时限：3月底",
        "问题：学习少。整改措施：办夜校，由孙建平、欧阳晴负责。",
        "问题：学习少。整改措施：办夜校。责任人：全体支委。整改时限：3月底前。",
        "问题：学习少。整改措施：办夜校。责任人：张伟。整改时限：3月底前。",
        "问题：学习少。整改措施：办夜校。责任领导：孙建平。整改时限：3月底前。",
        "问题：学习少。整改措施：办夜校。责任人：孙建平。整改时限：6月底。整改情况：已完成。",
        "问题：学习少。整改措施：办夜校。责任人：孙建平。整改时限：2026年6月底。",
        "问题：学习少。整改措施：办不办夜校下次再议。责任人：孙建平。",
        "问题：姚桂英常迟到，责任人：孙建平，整改时限：3月底前",
        "问题：姚桂英常迟到，整改措施：个别提醒，3月底前完成",
        "支部负责人：孙建平\n一、学习文件。",
        "序号\t存在问题\t整改措施\t责任人\t整改时限\n学习少\t每月学习一次\t孙建平\t3月31日前",
        "序号\t存在问题\t责任人\t整改时限\n1\t姚桂英常迟到\t孙建平\t3月31日前",
    ],
)
def test_unclear_or_finished_fix_is_not_offered(text):
    assert fixes_in(text) == []


@pytest.mark.parametrize(
    ("text", "owners"),
    [
        ("由许秋萍负责送姚桂英去医院复查，3月25日前完成。", "许秋萍"),
        ("许秋萍负责送姚桂英去复查，3月25日前完成。", "许秋萍"),
        ("由许秋萍负责安排姚桂英住院。", "许秋萍"),
        ("请许秋萍陪姚桂英去医院，3月25日前办好。", "许秋萍"),
        ("由许秋萍负责采购，邹海涛负责记账，3月25日前完成。", "许秋萍 邹海涛"),
        ("由许秋萍负责采购，请邹海涛记账。", "许秋萍 邹海涛"),
        ("姚桂英腿脚不便，3月25日前请许秋萍上门。", "许秋萍"),
        ("姚桂英腿脚不便，请许秋萍上门，3月25日前办好。", "许秋萍"),
        ("姚桂英腿脚不便，许秋萍上门看望，3月25日前办好。", "许秋萍"),
        ("许秋萍陪姚桂英去区人民医院复查血压，3月25日前办好。", "许秋萍"),
        ("许秋萍3月25日前看望姚桂英。", "许秋萍"),
        ("请姚桂英同志的儿子回来，由许秋萍负责联系。", "许秋萍"),
        ("姚桂英腿脚不便，3月25日前许秋萍上门。", ""),
        ("3月25日前看望姚桂英。", ""),
    ],
)
def test_owners_are_those_whom_a_clause_gives_the_task(text, owners):
    readings = [*read_tasks(minutes(text)), *read_dated_sentences(minutes(text))]
    assert {reading.owners for reading in readings} == {tuple(owners.split())}


@pytest.mark.parametrize(
    ("text", "is_fix"),
    [
        ("整改措施：办夜校。责任人：陈明", True),
        (TABLE.replace(",", "\t"), True),
        ("问题：路灯不亮。措施：换灯泡。责任人：陈明", False),
        ("整改消防隐患。责任人：陈明", False),
    ],
)
def test_only_labels_make_a_task_a_fix(text, is_fix):
    assert {task.is_fix for task in read_tasks(minutes(text))} == {is_fix}
