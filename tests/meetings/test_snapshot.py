"""What was finalised can be proved: one spelling, its digest, a table that refuses changes, and readable differences."""

import json
from copy import deepcopy
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from tests.actions import confirm, reopen
from tests.meetings.conftest import loaded
from tests.meetings.ready import finalised, newest, ready
from tests.meetings.test_papers import words_of
from xiqiao.audit.models import canonical
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.documents.template_filling import example_record
from xiqiao.meetings.models import Confirmation, MeetingState, MeetingVersion
from xiqiao.meetings.records import Record
from xiqiao.meetings.redaction import WITHHELD, without_criticism
from xiqiao.meetings.snapshot import content_in, content_of, is_unchanged
from xiqiao.meetings.version_differences import differences
from xiqiao.operations.doctor import examine

NESTED = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(),
    lambda inner: st.lists(inner) | st.dictionaries(st.text(), inner),
    max_leaves=8,
)


@given(st.dictionaries(st.text(), NESTED, max_size=5))
def test_the_same_content_has_one_spelling_whatever_the_order_of_its_keys(content):
    turned = dict(reversed(list(content.items())))
    assert canonical(turned) == canonical(content)
    assert json.loads(canonical(content)) == content


def test_the_database_itself_refuses_to_change_or_remove_a_version(context):
    meeting = finalised("东一")
    reopen(meeting, "更正")
    db.session.commit()
    for statement in [
        "UPDATE meeting_version SET content = '{}'",
        "UPDATE meeting_version SET sha256 = 'x'",
        "UPDATE meeting_version SET confirmed_by_name = '某某'",
        "DELETE FROM meeting_version",
        "UPDATE meeting_version SET reopened_at = NULL, reopened_by_name = NULL, reopen_reason = NULL",
    ]:
        with pytest.raises(DBAPIError, match="versions of records"):
            db.session.execute(text(statement))
        db.session.rollback()
        assert db.session.query(MeetingVersion).count() == 1, statement


def finding():
    return next(each for each in examine() if each.subject == "会议定稿")


def test_doctor_verifies_every_version(context):
    meeting = finalised("东一")
    assert (finding().level, finding().sentence) == ("good", "共 1 份，都与校验码一致。")
    on = "" if db.engine.dialect.name == "sqlite" else " ON meeting_version"
    db.session.execute(text(f"DROP TRIGGER meeting_version_no_update{on}"))
    db.session.execute(text("UPDATE meeting_version SET content = '{}'"))
    db.session.commit()
    assert finding().level == "bad"
    assert f"记录 {meeting.id} 第 1 版" in finding().sentence
    guards = next(each for each in examine() if each.subject == "日志保护")
    assert guards.level == "bad"
    assert "meeting_version_no_update" in guards.sentence


def test_two_versions_differ_in_the_words_of_the_page():
    old, new = (example_record("党课").content for _ in range(2))
    new |= {"ends_at": None, "checked": {"by": "何某", "at": "2026-01-20T10:00+08:00"}, "files": [], "observers": []}
    new["chair"]["name"], new["figures"]["present"], new["tasks"][0]["id"] = "何某", 3, 9
    new["agenda"][0] |= {
        "points": "样例丁：先修屋顶，再换灯。\n样例戊：不。",
        "presenter": "样例丙\n何某",
        "is_unfinished": True,
    }
    new["roll"][4] |= {"is_entitled": False, "left": "20:00", "made_up_on": "2026-01-20", "made_up_how": "送学"}
    new["votes"][1]["candidates"][0]["against"] = new["votes"][0]["against"] = new["assessments"][0]["basic"] = 1
    changes = differences(old, new)
    assert " ".join(change.label for change in changes if change.label[:2] != "任务") == (
        "结束时间 主持人 列席 实到 到会情况：样例戊 议题1：汇报人 议题1：发言 议题1：未完 表决1：反对 "
        "表决“补选支部委员”：样例乙 民主测评样例甲：基本合格 与纸质记录核对 附件"
    )
    assert ("实到", "5", "3") in changes
    assert {
        ("表决“补选支部委员”：样例乙", "赞成 4，反对 1，弃权 0，通过"),
        ("到会情况：样例戊", "缺席，因病，住院，20:00离开，2026-01-20补课：送学，正式党员，计入应到，无表决权"),
        ("与纸质记录核对", "何某，2026年1月20日 10:00"),
        ("议题1：汇报人", "何某"),
        ("议题1：发言", "样例戊：不。"),
        ("议题1：未完", "是"),
        ("任务1：责任人", ""),
        ("任务1：责任人", "样例丁"),
    } <= {(change.label, change.new) for change in changes}


def test_order_of_items_earlier_tasks_and_captions_are_differences_too():
    old, new = json.loads(OF_0035), json.loads(OF_0035)
    new["agenda"].reverse()
    new["agenda"][0]["followed"].append({"text": "修门", "owner": "甲", "state": ""})
    old["files"], new["files"] = ([{"name": "合影", "sha256": "", "words": words}] for words in (None, "宣誓"))
    new |= {"kinds": [], "recorder": {"name": "甲"}, "number": 9, "online": "微信"}
    for vote in new["votes"]:
        vote |= {"introducers": "", "written_against": 0}  # later layouts have them
    assert (
        " ".join(change.label for change in differences(old, new)) == "第几次 线上方式 类别 记录人 议程 以前的任务 附件"
    )


#: What 定稿 stored at schema 0035, with its SHA-256: two votes, an election, tasks, and what looks like a sign of today.
OF_0035 = Path(__file__).with_name("frozen-layout-3.json").read_text("utf-8")
DIGEST_OF_0035 = "5a52467d75a280044aab93b886ab75dbac060fd20f6f86a8ba55844815d7a536"


def frozen_at_0035():
    """The record of a version that was frozen then, whatever its rows say now."""
    meeting = ready("东一")
    meeting.state, meeting.finalised_at = MeetingState.FINAL, now()
    meeting.versions.append(
        MeetingVersion(
            number=1,
            content=OF_0035,
            sha256=DIGEST_OF_0035,
            confirmation=Confirmation.CHAIR,
            confirmed_by_name="系统",
            frozen_at=now(),
        )
    )
    db.session.commit()
    return meeting


def test_a_record_that_was_frozen_at_schema_0035_opens_and_prints_as_it_was(visitor, in_db):
    key = in_db(lambda: frozen_at_0035().id)
    assert in_db(lambda: is_unchanged(newest(loaded(key))))
    content, feng = json.loads(OF_0035), visitor("feng")
    assert Record(content).is_kept_here, "its labels are still understood"
    told = [*content["observers"], "[粗]旧[/粗]的写法不是记号。", "1. 先清沟"]
    told += [item[name] for item in content["agenda"] for name in ("title", "decision")]
    told += [words for vote in content["votes"] for words in (vote["subject"], vote["sentence"].rpartition("，")[0])]
    told += [
        "加书面赞成 1 份",
        "何炳坤：再考察半年。",
        *(task["text"] for task in content["tasks"]),
        "量路（何大）：未完成",
    ]
    for path in (f"/meetings/{key}/versions/1", f"/meetings/{key}/documents/print"):
        page = feng.open(path)
        assert [each for each in told if each not in page] == [], path
    word = words_of(feng.client.get(f"/meetings/{key}/versions/1/record.docx").data)
    assert [each for each in told if each not in word.replace("\n", "")] == []
    assert "校验码相符" in feng.open(f"/meetings/{key}/versions")


def test_nothing_of_a_criticism_is_left_for_those_outside_the_branch(context):
    meeting = ready("东一", kinds=("life_meeting",))
    item = meeting.sitting.items[-1]
    item.is_criticism, item.points, item.text, item.decision = True, "张三：太急。", "批评意见", "虚心接受"
    confirm(meeting)
    content = content_in(newest(meeting))
    shown = canonical(without_criticism(content))
    assert "太急" in canonical(content)
    assert not [words for words in ("太急", "批评意见", "虚心接受") if words in shown]
    assert WITHHELD in shown
    changed = deepcopy(content)
    changed["agenda"][-1]["points"] = "张三：太慢。"
    assert differences(without_criticism(content), without_criticism(changed)) == []


def test_a_thousand_lines_that_all_changed_a_little_are_compared(context):
    meeting = ready("东一")
    old, new = content_of(meeting), content_of(meeting)
    lines = [f"第{number:04}位同志发言，同意修缮方案" for number in range(1000)]
    old["agenda"][0]["text"] = "\n".join(["开会", *lines, "散会"])
    new["agenda"][0]["text"] = "\n".join(["开会", *(f"{line}。" for line in lines), "散会"])
    (change,) = differences(old, new)
    assert (change.old.split(), change.new.replace("。", "").split()) == (lines, lines)
