"""会议频次 as a clerk types it: understood line by line, shown as it is understood again, refused with a sentence."""

import pytest

from xiqiao.meetings.duties.kind_table import MOST_LINES, DutyTable
from xiqiao.meetings.settings import FREQUENCIES, LEAST_PRESENT
from xiqiao.rulebook.queries import in_force

NAMES = {"members_meeting": "支部党员大会", "group_meeting": "党小组会", "party_lecture": "党课"}
TABLE = DutyTable(lambda: NAMES)


@pytest.mark.parametrize(
    ("typed", "rows"),
    [
        ("支部党员大会,每季度,1,所有支部,《支部工作条例》第十一条",
         [["members_meeting", "quarter", 1, "branches", "《支部工作条例》第十一条"]]),
        ("党课 每年 1 所有支部 甲", [["party_lecture", "year", 1, "branches", "甲"]]),
        ("党课\t每年\t2 次\t有支委会的支部\t通知", [["party_lecture", "year", 2, "with_committee", "通知"]]),
        (" 党小组会 ， 每月 ， １ ， 有党小组的支部（每个党小组） ， 条例 ",
         [["group_meeting", "month", 1, "groups", "条例"]]),
        ("党小组会，每月，1，有党小组的支部（每个党小组），甲，乙", [["group_meeting", "month", 1, "groups", "甲，乙"]]),
        ("\n党课，每月，1，所有支部，甲\n\n党小组会，每月，1，所有支部，乙\n",
         [["party_lecture", "month", 1, "branches", "甲"], ["group_meeting", "month", 1, "branches", "乙"]]),
        ("", []),
    ],
)  # fmt: skip
def test_frequency_table_parses_typed_lines(typed, rows):
    assert TABLE.parse(typed) == rows


@pytest.mark.parametrize(
    ("typed", "sentence"),
    [
        ("\n党课，每季度，1，所有支部", "第 2 行应有 5 项"),
        ("茶话会，每月，1，所有支部，甲", "第 1 行：类别“茶话会”不对，可填：支部党员大会"),
        ("党课，每周，1，所有支部，甲", "第 1 行：频次“每周”不对，请从这些选项中选一个：每月、每季度、每半年、每年"),
        ("党课，每月，0，所有支部，甲", "第 1 行：最少次数“0”不对，应在 1 到 60 之间"),
        ("党课，每月，1，所有支部，", "第 1 行：依据“”不对，不能为空"),
        ("党课，每月，1，所有支部，甲\n" * MOST_LINES, "第 2 行：这个类别前面已经有一行"),
        ("党课，每月，1，所有支部，甲\n" * (MOST_LINES + 1), f"最多 {MOST_LINES} 行，现有 {MOST_LINES + 1} 行"),
    ],
)
def test_frequency_table_error_names_the_invalid_line(typed, sentence):
    with pytest.raises(ValueError, match=sentence):
        TABLE.parse(typed)


def test_frequency_table_hint_names_the_columns_and_their_choices():
    assert "类别、频次、最少次数、对象、依据。频次" in TABLE.hint()
    assert LEAST_PRESENT.kind.hint().endswith("依据。")


def test_default_frequencies_follow_the_regulations_and_cite_their_sources(context):
    shown = FREQUENCIES.kind.show(in_force(FREQUENCIES))
    assert "支部党员大会，每季度，1 次，所有支部，《中国共产党支部工作条例（试行）》（2018年）第十一条" in shown
    assert FREQUENCIES.kind.parse(shown) == in_force(FREQUENCIES)
    assert " ".join("".join(line.split("，")[:4]).replace(" ", "") for line in shown.splitlines()[1:]) == (
        "支委会每月1次有支委会的支部 党小组会每月1次有党小组的支部（每个党小组） 党课每季度1次所有支部 主题党日每月1次所有支部 "
        "组织生活会每年1次所有支部 民主评议党员每年1次所有支部 谈心谈话每年1次所有支部"
    )
