"""The words in which pages and papers give the content of a record."""

from tests.meetings.ready import finalised
from xiqiao.meetings.documents.template_filling import example_record
from xiqiao.meetings.models import MINUTES, Confirmation
from xiqiao.meetings.pasted_headings import headings_in
from xiqiao.meetings.records import Record, attendance_text
from xiqiao.meetings.snapshot import FORMATTED, UNEXCUSED, content_in
from xiqiao.meetings.votes.models import Outcome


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
    assert attendance_text(9, 0) == "应到 9 人，实到 0 人"
    brief = Record(content | times | {"source": "简录", "ends_at": None})
    assert brief.time_text == "2026年5月9日（周六）23:00起"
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


def test_people_are_listed_by_how_they_took_part():
    content = example_record("党课").content
    first, second, third, fourth, *_ = content["roll"]
    first |= {"presence": "线上参加", "arrived": "19:50", "left": "20:30"}
    second["is_expected"] = False
    third |= {"was_there": False, "is_expected": False}
    fourth |= {"was_there": False, "absence": UNEXCUSED, "made_up_on": "2026-01-20", "made_up_how": "送学"}
    record = Record(content)
    assert (record.present, record.others_present) == (
        ["样例甲（线上参加，19:50到，20:30离开）", "欧阳样例（预备党员）"],
        ["样例乙"],
    )
    assert record.absent == [("样例丁", f"{UNEXCUSED}；2026年1月20日补课：送学", True), ("样例戊", "因病，住院", False)]
    assert record.figures_text == "应到 6 人，实到 5 人；应到会有表决权 5 人，实到会有表决权 4 人"


def test_votes_and_tasks_stand_with_their_item_and_those_without_one_last():
    record = example_record("党课")
    assert [(len(topic.votes), len(topic.tasks)) for topic in record.topics] == [(1, 2), (1, 0), (1, 0), (0, 1)]
    assert record.subjects == ["1. 听取党群服务站修缮方案", "2. 补选支部委员", "3. 单独表决的事"]
    assert record.task_text(record.content["tasks"][1]) == "站务公开不及时：每月公开一次站务（样例丙，2026年3月1日前）"
    assert record.confirmation == "主持人确认：样例甲，2026年1月16日 09:12"
    record.content["votes"][1]["outcome"] = Outcome.FAILED.label
    record = Record(record.content | {"kinds": []})
    assert (record.votes[1]["result"], record.sheet_kinds) == ("当选 1 人", [("", "样例党课")])
    assert record.file_name("纪要") == "纪要 样例党课 样例一支部 2026-01-15"


def test_a_single_topic_has_no_number_and_pasted_minutes_name_each_vote_once():
    content = example_record("党课").content | {"tasks": []}
    item, vote = content["agenda"][0], content["votes"][0]
    assert Record(content | {"agenda": [item], "votes": []}).subjects == [item["title"]]
    item |= {"title": MINUTES, "text": "一、讨论何大转正"}
    record = Record(content | {"agenda": [item], "votes": [vote, vote | {"person_name": "何大"}]})
    assert record.subjects == ["讨论何大转正", vote["subject"]]


def test_who_has_only_a_grade_has_empty_tallies_beside_those_of_others():
    record = example_record("党课")
    record.content["assessments"][0] |= {"excellent": 0, "qualified": 0}
    assert (record.has_tallies, [row["basic"] for row in record.assessments]) == (True, ["", 0, 0, 0])
