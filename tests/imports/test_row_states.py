"""Words that say that a row does not hold: of people in any cell, of other things as a whole cell."""

import csv
from pathlib import Path

from xiqiao.calendar.importer import EventsImporter
from xiqiao.imports.names import is_called, remove_remarks
from xiqiao.imports.raw_sheets import RawSheet
from xiqiao.imports.row_states import ENDED, STATE, find_end_words, is_invalid_state
from xiqiao.imports.rows import Row
from xiqiao.imports.tables import read_workbook

OF = {
    "members": {"of_people": True},
    "officers": {"of_people": True, "of_members": False},
    "things": {"of_people": False},
}


def test_words_tell_whether_a_row_holds():
    """A part of a cell names people; other things need the whole cell."""
    with Path(__file__).with_name("words_of_end.csv").open(encoding="utf-8") as table:
        for row in csv.DictReader(table):
            assert bool([*find_end_words([1, row["cell"]], **OF[row["list"]])]) is (row["ends"] == "yes"), row


def test_a_plan_has_not_begun_and_is_read():
    rows = [["标题", "日期", "状态"], ["植树", "2027-3-12", "未开始"], ["读书", "2027-4-23", "已取消"]]
    sheet = RawSheet("计划", False, [(at, False, row) for at, row in enumerate(rows, 1)], [], [], False)
    assert [row.is_sound for row in read_workbook([sheet], EventsImporter.columns, {}).rows] == [True, False]


def test_columns_that_say_whether_rows_hold_are_known_by_their_headers():
    for header, word, holds in [
        ("组织关系转出时间", "2024-5", False),
        ("是否在世", "否", False),
        ("是否在世", "是", True),
        ("减少原因", "死亡", False),
        ("离开支部时间", "/", True),
        ("是否已转走", "否", True),
        ("在册情况", "在册", True),
        ("任职状态", "在任", True),
        ("任职状态", "现任", True),
        ("离任情况", "未离任", True),
        ("党籍状态", "已停止", False),
        ("审核状态", "审核通过", True),
        ("审核状态", "已审核", True),
        ("审核状态", "审核不通过", False),
        ("审核状态", "未通过", False),
        ("审核状态", "待审核", False),
    ]:
        assert STATE.search(header) or ENDED.search(header), header
        assert is_invalid_state(header, word) is not holds, (header, word)
    for header in ("婚姻状态", "转入时间", "转正时间", "退休时间", "工作单位"):
        assert not any(each.search(header) for each in (STATE, ENDED)), header


def test_brackets_are_part_of_a_name_only_where_two_differ_by_them_alone():
    def named(*people):
        rows = [Row("东一", at, {"name": name, "birth": birth}) for at, (name, birth) in enumerate(people)]
        remove_remarks(rows, lambda row: row.sheet)
        return [row.values["name"] for row in rows]

    assert named(("凤小兰（书记）", None), ("凤大海", None)) == ["凤小兰", "凤大海"]
    assert named(("陈明（大）", None), ("陈明（小）", "1980-1")) == ["陈明（大）", "陈明（小）"]
    assert named(("陈明（书记）", "1960-7"), ("陈明", "1980-1")) == ["陈明", "陈明"]
    assert not is_called("陈明（大）", "陈明（小）")
