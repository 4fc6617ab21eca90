"""First and last row of a sheet's header."""

from tests.imports.books import raw_sheet
from xiqiao.imports.headers.matcher import HeaderMatcher
from xiqiao.imports.headers.rows import NO_HEADER_ROW, find_header, header_question
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.organisation.importing.importer import UnitsImporter


def header_of(text, merged="", answer="", importer=MembersImporter):
    """Return the first and the last row of the header, and its texts."""
    header = find_header(raw_sheet(text, merged), HeaderMatcher(importer.columns, {header_question("东一"): answer}))
    return header and f"{header.first}-{header.last} " + "|".join(map(header.text, header.levels))


def test_header_detection_picks_the_first_row_that_matches_the_columns_best():
    assert header_of("手机 备注 支部|甲|甲|姓名 性别") == "4-4 姓名|性别"
    assert header_of("姓名 性别|甲 乙|甲 乙|名字 性别") == "1-1 姓名|性别"
    assert header_of("姓名 性别|甲 乙|甲 乙|名字 性别 手机") == "4-4 名字|性别|手机"
    assert header_of("姓名 性别|甲 乙|姓名 性别 手机") == "1-1 姓名|性别", "a second table"
    assert header_of("简称|甲|简称 上级", importer=UnitsImporter) == "3-3 简称|上级"
    assert header_of("姓名 手机|甲 乙|姓名 手机 性别") == "3-3 姓名|手机|性别"
    assert header_of("_|姓名 性别 党籍 党籍|_ _ 甲 乙") == "2-3 姓名|性别|党籍 甲|党籍 乙"


def test_header_is_searched_for_only_in_the_first_fifteen_rows():
    assert header_of("名册|" * 14 + "姓名 性别 党籍|_ _ 入党") == "15-16 姓名|性别|党籍 入党"
    assert header_of("名册|" * 16 + "姓名 性别") is None


def test_row_with_one_known_word_is_a_header_only_if_the_row_is_full():
    assert header_of("姓名 甲|一 二 三") == "1-1 姓名|甲"
    assert header_of("姓名|_|一 二", "A1:A2") is None
    assert header_of("手机 备注|一 二 三 四 五") == "1-1 手机|备注"
    assert header_of("简称|一 二 三", importer=UnitsImporter) == "1-1 简称"


def test_header_height_follows_its_vertically_merged_cells():
    for merged, last in {"A1:A2": 2, "A1:A2 B1:B3": 3, "A1:A4": 1, "C1:C2": 1, "A1:A1 B1:B1": 1, "A2:A3": 1}.items():
        assert header_of("姓名 性别 学历", merged) == f"1-{last} 姓名|性别|学历", merged
    assert header_of("姓名 性别 手机", "A1:A2") == "1-1 姓名|性别|手机"


def test_title_row_is_not_part_of_the_header():
    assert header_of("入党|姓名 性别 时间", "A1:C1") == "2-2 姓名|性别|时间"
    assert header_of("填报单位：东一 截至2026年|姓名 姓名 性别") == "2-2 姓名|姓名|性别"
    assert header_of("姓名 性别 入党 单位：东一|_ _ 时间 备注").startswith("1-2")
    assert header_of("东一支部党员花名册|甲 乙 姓名 性别 甲", "A1:B1") == "2-2 甲|乙|姓名|性别|甲"
    assert header_of("党员本人基本情况|甲 乙 姓名 性别 甲", "A1:B1").startswith("1-2")
    assert header_of("_ _ 加入中国共产党组织|姓名 性别 时间") == "1-2 姓名|性别|加入中国共产党组织 时间"
    assert header_of("_ _ 入党|姓名 性别 时间 介绍人", "C1:D1") == "1-2 姓名|性别|入党 时间|入党 介绍人"


def test_upper_header_extends_over_empty_cells_only_if_the_sheet_has_no_merges():
    text = "姓名 性别 入党 _ _ 备注 _|_ _ 介绍人 时间 地点 _ 其他"
    assert header_of(text) == "1-2 姓名|性别|入党 介绍人|入党 时间|入党 地点|备注|其他"
    assert "入党 时间" not in header_of(text, "A1:A2")


def test_user_can_choose_the_header_row_or_declare_that_there_is_none():
    text = "名册|_|姓名 性别|陆金 女 _ 甲 乙|陆银 女 丙"
    assert header_of(text, answer="4") == "4-4 陆金|女|甲|乙"
    assert header_of(text, answer="2") is None
    assert header_of(text, answer=NO_HEADER_ROW) == "4-3 A列|B列|C列|D列|E列"
