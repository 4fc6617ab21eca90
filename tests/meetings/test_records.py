"""The words in which pages and papers give the content of a record."""

from datetime import date

from tests.meetings.ready import finalised
from xiqiao.meetings.models import Confirmation, Task
from xiqiao.meetings.pasted_headings import headings_in
from xiqiao.meetings.records import Record
from xiqiao.meetings.snapshot import FORMATTED, content_in


def test_times_places_signatures_and_tasks_are_described_without_repeating_anything(context):
    times = {"starts_at": "2026-05-09T23:00", "ends_at": "2026-05-10T00:30"}
    content = content_in(finalised("东一", how=Confirmation.PAPER).versions[0])
    record = Record(content | times | {"online": "微信", "layout": FORMATTED})
    assert (record.time_text, record.place_text) == (
        "2026年5月9日（周六）23:00至5月10日00:30",
        "东一党群服务站；线上：微信",
    )
    assert record.confirmation.endswith("日），系统登记")
    unmarked = [content["roll"][0] | {"presence": "", "is_expected": due} for due in (True, False)]
    assert "还有 1 人没有登记" in Record(content | {"roll": unmarked}).figures_text
    record.observers = ["王 明、镇党委（挂职）", "李华（镇党委）副书记", "何站长："]
    assert record.guests == [("王 明", "镇党委（挂职）"), ("李华", "镇党委 副书记"), ("何站长", "")]
    for heading in ("学习《不忘初心，牢记使命》", "预算12,000元", "第一议题：学习党章", "19:30的党课"):
        assert headings_in(f"一、{heading}，大家同意。") == [heading]
    assert headings_in("一、会议时间:19:30") == []
    assert record.blocks("[粗]好[/粗]")[0].text == "好"
    assert [row.depth for row in record.blocks("　1. 甲\n　　• 乙")[0].rows] == [0, 1]
    for text, state, given, followed in (
        ("量路", "已办结", "量路（何大，2026年6月1日前）", "量路（何大）：已办结"),
        ("何大6月1日前量路", "", "何大6月1日前量路", "何大6月1日前量路"),
    ):
        task = {"text": text, "owner": "何大", "due_on": "2026-06-01", "problem": "", "state": state}
        assert (record.task_text(task), record.followed_text(task)) == (given, followed)
    task = Task(owner_name="何三", owners_before=[("2026-06-01", "何大"), ("2026-07-01", "何二")])
    assert task.first_owner == "何大"
    assert [task.owner_on(date(2026, *day)) for day in ((5, 31), (6, 1))] == ["何大", "何二"]
