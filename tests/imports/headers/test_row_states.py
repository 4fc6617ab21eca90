"""Words that say that a row does not hold: of people in any cell, of other things as a whole cell."""

import csv
from pathlib import Path

from tests.imports.books import table
from xiqiao.imports.cells.names import is_within, may_be_same_person, remove_remarks
from xiqiao.imports.headers.row_states import ENDED, STATE, find_end_words, is_invalid_state
from xiqiao.imports.tables.rows import Row

OF = {
    "members": {"of_people": True, "of_members": True},
    "officers": {"of_people": True, "of_members": False},
    "things": {"of_people": False, "of_members": False},
}


def test_words_that_exclude_an_imported_row_are_detected_in_the_example_cells():
    """A part of a cell names people; other things need the whole cell."""
    with Path(__file__).parents[1].joinpath("words_of_end.csv").open(encoding="utf-8") as table:
        for row in csv.DictReader(table):
            assert bool([*find_end_words([1, row["cell"]], **OF[row["list"]])]) is (row["ends"] == "yes"), row


def test_state_column_values_are_classified_as_valid_or_invalid():
    valid = "是否在世 是|离开支部时间 /|是否已转走 否|在册情况 在册|任职状态 在任 现任|离任情况 未离任|审核状态 审核通过 已审核"
    invalid = "组织关系转出时间 2024-5|是否在世 否|减少原因 死亡|党籍状态 已停止|审核状态 审核不通过 未通过 待审核"
    for cases in (valid, invalid):
        for header, *words in table(cases):
            assert STATE.search(header) or ENDED.search(header), header
            assert {is_invalid_state(header, word) for word in words} == {cases is invalid}, header
    for header in ("婚姻状态", "转入时间", "转正时间", "退休时间", "工作单位"):
        assert not any(each.search(header) for each in (STATE, ENDED)), header


def test_bracketed_remark_stays_in_a_name_only_to_tell_namesakes_apart():
    for people, names in {
        "东一 凤小兰（书记） _|东一 凤大海 _": "凤小兰 凤大海",
        "东一 陈明（大） _|东一 陈明（小） 1980-01": "陈明（大） 陈明（小）",
        "东一 陈明（大） 1980-01-05|东一 陈明 1980-01": "陈明（大） 陈明",
        "东一 陈明（书记） 1980-02|东一 陈明 1980-01": "陈明 陈明",
        "东一 陈明（大） _|东一 陈明（大） _": "陈明 陈明",
        "东一 陈明（大） _|东二 陈明（小） _": "陈明 陈明",
    }.items():
        rows = [Row(unit, 2, {"name": name, "birth": birth}) for unit, name, birth in table(people)]
        remove_remarks(rows, lambda row: row.sheet)
        assert [row.title for row in rows] == names.split(), people


def test_names_with_different_bracketed_remarks_are_treated_as_different_people():
    names = ["陈 明", "陈明(大)", "陈明（小）", "陈亮"]
    assert [may_be_same_person("陈明（大）", name) for name in names] == [True, True, False, False]


def test_abbreviation_matches_a_name_that_contains_its_characters_in_order():
    words = ["联纺", "中共联达党支部", "纺联", "联合", "党支部"]
    assert [is_within(word, "南海联达纺织有限公司") for word in words] == [True, True, False, False, False]


def test_words_that_exclude_an_imported_row_are_returned_with_their_columns():
    cells = ["陆金", "其父去世，本人 已转出", "留党察看", "已免职", "其夫（已退出）", "（已取消）", "植树（延期）"]
    assert [*find_end_words(cells, **OF["members"])] == [(1, "本人已转出"), (2, "留党察看")]
    assert [*find_end_words(cells, **OF["officers"])] == [(1, "本人已转出"), (3, "已免职")]
    assert [*find_end_words(cells, **OF["things"])] == [(5, "(已取消)"), (6, "植树(延期)")]
