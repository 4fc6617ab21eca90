"""Fixes in pasted or uploaded minutes, from their offer to the 整改清单, and the owners of closed words."""

from io import BytesIO

import pytest
from docx import Document

from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.helpers import answered, begun
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.meetings.ready import ready
from tests.members.people import enrol
from tests.support.actions import confirm, give_task, reopen
from tests.support.cast import account, unit
from tests.support.days import ago
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.models import Task
from xiqiao.meetings.records.display import Record
from xiqiao.meetings.records.snapshot import snapshot_of
from xiqiao.meetings.tasks.actions import withdraw_task

ROWS = [
    ["学习少", "每月学习一次", "李丽华", "3月31日"],
    ["会风松散", "严肃会场纪律", "李丽华", "长期坚持"],
]
LABELS = ["存在问题", "整改措施", "责任人", "整改时限"]
HEAD = "时间：2026年12月26日\n缺席：无\n一、整改清单\n"
LABELLED = HEAD + "\n".join("，".join(map("：".join, zip(LABELS, row, strict=True))) for row in ROWS)
FIXES = [("学习少", "每月学习一次", "李丽华", "2027-03-31"), ("会风松散", "严肃会场纪律（长期坚持）", "李丽华", "None")]


def word_table():
    document = Document()
    for line in HEAD.splitlines():
        document.add_paragraph(line)
    table = document.add_table(0, len(LABELS))
    for row in (LABELS, *ROWS):
        for cell, text in zip(table.add_row().cells, row, strict=True):
            cell.text = text
    document.save(content := BytesIO())
    return BytesIO(content.getvalue()), "记录.docx"


def fixes():
    return [(task.problem, task.text, task.owner_name, str(task.due_on)) for task in loaded(1).tasks]


def offered(clerk):
    return [offer for offer in clerk.offers() if offer.startswith("交给")]


@pytest.mark.parametrize("is_uploaded", [False, True])
def test_fixes_are_saved_as_offered_and_the_village_reads_no_problem(visitor, in_db, is_uploaded):
    source = {"text": "", "file": word_table()} if is_uploaded else {"text": LABELLED}
    feng = begun(visitor, kind="组织生活会", **source).open("/meetings/1/minutes")
    for _ in ROWS:
        feng.press("交给李丽华").press("交办").open("/meetings/1/minutes")
    assert (in_db(fixes), offered(feng)) == (FIXES, [])
    answered(feng).press("没有表决").open("/meetings/1/confirmation/paper").press("登记签字并定稿")
    read = visitor("liang").open("/meetings/1/documents/rectification").words
    assert ("每月学习一次" in read, "学习少" in read, "松散" in read) == (True, False, False)


def test_joint_record_offers_only_the_fixes_of_its_own_members(visitor, in_db):
    in_db(lambda: enrol("欧阳晴", short="东二"))
    text = "\n".join(
        f"问题：{problem}。整改措施：{measure}。责任人：{owners}。整改时限：长期。"
        for problem, measure, owners in [
            ("学习少", "办夜校", "李丽华"),
            ("走访少", "多走访", "欧阳晴"),
            ("台账乱", "补台账", "李丽华、欧阳晴"),
        ]
    )
    wen = Clerk(visitor("wen"), f"/meetings/new?unit={in_db(lambda: unit('东一').id)}").tick("组织生活会", "东二")
    wen.press("开始记录", text=text, day="昨天")
    assert [offered(wen.open(f"/meetings/{key}/minutes")) for key in (1, 2)] == [["交给李丽华…"], ["交给欧阳晴…"]]


def test_fix_without_a_problem_stays_on_the_list_and_is_printed_once(visitor, in_db):
    begun(visitor, "整改措施：每月走访一次，由李丽华负责。", kind="组织生活会").press("交给李丽华").press("交办")
    assert in_db(fixes) == [("未写明", "每月走访一次，由李丽华负责", "李丽华", "None")]
    with in_db:
        record = Record(snapshot_of(loaded(1)))
        assert [*map(record.task_text, record.content["tasks"])] == ["每月走访一次，由李丽华负责"]


def test_fixes_of_an_open_text_join_the_list_with_one_press(visitor, in_db):
    feng = begun(visitor, f"{LABELLED}\n整改措施：办夜校。责任人：罗耀祥。")
    for _ in range(3):
        feng.press("记入")
    assert in_db(fixes) == [*FIXES, ("未写明", "办夜校", "罗耀祥", "None")]
    assert "任务" not in "".join(feng.open("/meetings/1/check").differences)


@pytest.mark.parametrize(
    ("text", "offers"),
    [
        ("关树根腿脚不便，3月底前请李丽华上门。", ["交给李丽华…"]),
        ("李丽华3月底前看望关树根。", ["交给李丽华…"]),
        ("3月底前看望关树根。", ["交给…"]),
        ("问题：关树根常迟到，由李丽华负责提醒，3月底前完成。", []),
    ],
)
def test_closed_sentence_offers_neither_the_visited_member_nor_a_labelled_problem(visitor, text, offers):
    assert offered(begun(visitor, text, kind="组织生活会")) == offers


def test_closed_words_of_a_task_take_its_old_owners_along(visitor, in_db):
    with in_db:
        meeting = ready("东一")
        give_task(meeting, None, Task(text="送去戒毒", owner_name="罗耀祥、姚桂英"))
        confirm(loaded(1))
        later = ready("东一", day=ago(1))
        later.sitting.items[0].text = "还在办。"
        confirm(later)
        reopen(loaded(1), "更正")
        [task] = loaded(1).tasks
        with pytest.raises(RuleBroken, match=r"办结.*改写任务.*回答“是”"):
            withdraw_task(task, by=account("feng"))
        task.text, task.owner_name = "看望家属", "罗耀祥"
        book = f"/meetings/books/{unit('东一').id}/book?year=2026"
    Clerk(visitor("feng"), "/meetings/1/confirmation/paper").press("是，只给").press("登记签字并定稿")
    pages = ["/meetings/1/versions", "/meetings/1/versions/1", "/meetings/2", "/meetings/2/documents/record", book]
    assert [path for path in pages if "姚桂英" in visitor("liang").open(path)] == []
    assert "姚桂英" not in words_of(visitor("liang").client.get("/meetings/1/versions/1/record.docx").data)
    assert all("姚桂英" in visitor("feng").open(path) for path in pages[:3])


def test_signed_task_with_a_monthly_day_prints_as_it_did(context):
    record = Record(snapshot_of(ready("东一")))
    task = {"text": "每月5日前公开，1月5日前第一次", "owner": "何大", "due_on": "2027-01-05", "problem": "公开晚"}
    assert record.task_text(task) == "公开晚：每月5日前公开，1月5日前第一次（何大，2027年1月5日前）"
