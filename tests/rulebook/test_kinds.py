"""Each kind parses what a clerk types and shows what it parsed; what it refuses, it explains."""

import pytest

from xiqiao.rulebook.kinds import YES_NO, Choice, Lines, Number, RuleTable, Steps, Wording

DAYS = Number("天", 1, 30)
KINDS = {
    "number": DAYS,
    "steps": Steps("岁", 18, 100),
    "choice": Choice({"strokes": "姓氏笔画", "pinyin": "拼音"}),
    "yesno": YES_NO,
    "words": Wording(most=6),
    "lines": Lines(longest=6, most=3),
    "table": RuleTable(
        (("日期", Wording()), ("休或班", Choice({"off": "休", "work": "班"})), ("名称", Wording())), most=3
    ),
}


@pytest.mark.parametrize(
    ("kind", "text", "value"),
    [
        ("number", "7", 7), ("number", " ７ ", 7), ("number", "7 天", 7), ("number", "30天", 30), ("number", "1", 1),
        ("steps", "31、36、41", [31, 36, 41]), ("steps", " ３１，36岁 ", [31, 36]), ("steps", "60", [60]),
        ("choice", "拼音", "pinyin"), ("choice", "strokes", "strokes"),
        ("yesno", "是", True), ("yesno", " 否 ", False),
        ("words", " 星级评定 ", "星级评定"), ("words", "六个字也可以", "六个字也可以"),
        ("table", "2026-10-01, 休, 国庆节", [["2026-10-01", "off", "国庆节"]]),
        ("table", "2026-10-01\t休\t国庆节\n\n2026-09-27，班，国庆节调休", [["2026-09-27", "work", "国庆节调休"], ["2026-10-01", "off", "国庆节"]]),
        ("table", "", []), ("table", "1 休 元旦 一天", [["1", "off", "元旦 一天"]]),
        ("lines", "机关\n\n  村（社区） \n校园", ["机关", "村（社区）", "校园"]),
    ],
)  # fmt: skip
def test_rule_value_is_unchanged_after_being_formatted_and_parsed_again(kind, text, value):
    assert KINDS[kind].parse(text) == value
    assert KINDS[kind].parse(KINDS[kind].show(value)) == value


@pytest.mark.parametrize(
    ("kind", "text", "sentence"),
    [
        ("lines", "", "至少"), ("lines", "甲\n乙\n丙\n丁", "最多 3 行"), ("lines", "机关\n机关", "两次"),
        ("lines", "机关\n七个字就太长了", "第 2 行最多 6 个字"),
        ("number", "0", "1 到 30"), ("number", "31", "1 到 30"), ("number", "", "整数"), ("number", "七", "整数"), ("number", "-1", "整数"),
        ("number", "1.5", "整数"), ("number", "9" * 12, "整数"), ("number", "٣", "整数"), ("steps", "", "整数"), ("steps", "36、31", "从小到大"), ("steps", "31、31", "从小到大"), ("steps", "31、200", "18 到 100"), ("steps", "三十", "整数"),
        ("choice", "随便", "姓氏笔画、拼音"),
        ("yesno", "也许", "是"), ("words", "   ", "不能为空"), ("words", "七个字就太长了", "6 个字"),
        ("table", "2026-10-1 休", "第 1 行应有 3 项"), ("table", "\n2026-10-1 放假 国庆节", "第 2 行的休或班"),
        ("table", "2026-10-1\t休 假\t国庆节", "只有最后一项"),
        ("table", "2026-10-1 休 甲\n2026-10-1 班 乙", "出现了两次"),
        ("table", "2026-10-1 休 甲\n2026-10-2 休 甲\n2026-10-3 休 甲\n2026-10-4 休 甲", "最多 3 行"),
    ],
)  # fmt: skip
def test_invalid_rule_value_is_refused_with_a_message(kind, text, sentence):
    with pytest.raises(ValueError, match=sentence):
        KINDS[kind].parse(text)
