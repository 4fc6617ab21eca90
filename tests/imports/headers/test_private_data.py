"""No ID number and no address is left in a sheet when it is stored."""

from tests.imports.books import raw_sheet, table
from xiqiao.imports.headers.matcher import HeaderMatcher
from xiqiao.imports.headers.private_data import LONG_NUMBER, without_private_data
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.resources.places.importer import PlacesImporter


def stored(sheet, importer=MembersImporter):
    return [cells for _, _, cells in without_private_data(sheet, HeaderMatcher(importer.columns, {})).rows]


def test_imported_home_address_is_not_stored_whatever_its_column_is_called():
    for header in ["家庭住址", "住\u3000址", "通讯地址", "现居住地", "居住地", "常住地址", "家庭详细地址", "户口地址"]:
        for others in ("姓名 性别", "甲 乙"):
            assert "三巷" not in str(stored(raw_sheet(f"{others} {header}|陆金 女 现住址：三巷5号"))), (others, header)
    assert stored(raw_sheet("甲 乙|" * 15 + "甲 证件号|陆金 12"))[-2:] == [["甲", "证件号"], ["陆金", None]]


def test_private_column_keeps_its_header_and_may_span_several_columns():
    assert stored(raw_sheet("姓名 性别 家庭住址 _|陆金 女 甲巷 九号", "C1:D1")) == table(
        "姓名 性别 家庭住址 _|陆金 女 _ _"
    )
    sheet = raw_sheet("姓名 性别 家庭住址 _|_ _ 村 门牌|陆金 女 甲巷 九号")
    assert stored(sheet) == table("姓名 性别 家庭住址 _|_ _ 村 门牌|陆金 女 _ _")


def test_private_columns_are_erased_and_other_columns_are_kept():
    sheet = raw_sheet("不收住址 _ 甲巷|_|_|姓名（与身份证一致） 性别 地址|陆金 身份证丢失 九号")
    assert stored(sheet) == [
        ["不收住址", None, None],
        ["姓名（与身份证一致）", "性别", "地址"],
        ["陆金", "身份证丢失", None],
    ]
    assert stored(raw_sheet("名称 单位 地址|书屋 东一 九号"), PlacesImporter)[1] == ["书屋", "东一", "九号"]
    assert "九号" not in str(stored(raw_sheet("姓名 性别 其他|_ _ 地址 备注|陆金 女 九号")))


def test_private_columns_are_detected_again_after_a_repeated_header():
    first = "姓名 性别 家庭住址 电话|陆金 女 甲巷 1"
    sheet = raw_sheet(f"{first}|姓名 性别 电话 家庭住址|陆银 男 2 乙巷|{first}")
    assert stored(sheet)[1::2] == table("陆金 女 _ 1|陆银 男 _ _|陆金 女 _ 1")
    for header in ("姓名 性别 家庭住址", "姓名 _ 地址"):
        sheet = raw_sheet(f"姓名 性别 备注|陆金 女 外出|{header}|陆银 男 乙巷")
        assert stored(sheet)[1::2] == table("陆金 女 外出|陆银 男 _")


def test_sheet_in_card_layout_is_stored_with_labels_but_no_values():
    sheet = raw_sheet("姓名 陆金|性别 女|出生年月 1980-5|入党日期 2005-7|转正日期 2006-7|家庭住址 九号")
    assert stored(sheet) == table("姓名 _|性别 _|出生年月 _|入党日期 _|转正日期 _|_ _")


def test_id_numbers_are_removed_from_any_cell():
    for cell, kept in {
        "440682800501123": "",
        "44068280050112": "44068280050112",
        "代表，44068219800501123X，440682 19900102 1234": "代表，，",
        "4406 8219 8005 0112 3X，440682-1980-05-01-123X": "，",
        "2018 2019 2020 2021年优秀党员": "2018 2019 2020 2021年优秀党员",
        "（440682—19800501—1234）": "()",
        "1380000123413900001234": "13800001234、13900001234",
        10**14: LONG_NUMBER,
        -1e17: LONG_NUMBER,
        10**14 - 1: 10**14 - 1,
    }.items():
        assert stored(raw_sheet("", rows=[(1, False, [cell])])) == [[kept]]
