"""Columns of which the user is asked what they are."""

from tests.imports.books import raw_sheet
from tests.imports.staged import tables_of
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.imports.headers.rows import NO_HEADER_ROW, header_question
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.members.importing.posts_importer import PostsImporter


def doubts(importer, text, **options):
    headings = tables_of(importer, text, **options).headings.values()
    return {heading.word: heading.likely_key or heading.question for heading in headings if heading.is_doubtful}


def test_column_heading_records_its_position_sample_values_and_possible_meanings():
    tables = tables_of(MembersImporter, "名册|姓名 性别 组织|陆金 女 甲|陆银 _ 乙|陆铜 男 丙")
    assert tables.headings["性别"] == ("性别", "sex", False, "", "女、男", "B", "", (), "东一", 2)
    assert tables.rows[0].values["branch"] == "", "so that the sheet does not name the branch meanwhile"
    assert tables.headings["组织"] == (
        "组织",
        "",
        True,
        "branch",
        "甲、乙",
        "C",
        "",
        ["birth", "branch", "group", "standing", "joined", "confirmed", "phone", "note", "arrived", "higher"],
        "东一",
        2,
    )


def test_import_asks_about_headers_that_might_mean_the_branch_or_a_party_date():
    assert doubts(
        MembersImporter, "姓名 性别 支部（村）情况 单位 发展为预备党员的日子 预备期满|陆金 女 甲 乙 丙 丁"
    ) == {"支部（村）情况": "branch", "发展为预备党员的日子": "joined", "预备期满": "confirmed"}
    assert doubts(MembersImporter, "姓名 性别 支部 组织|陆金 女 甲 乙") == {}
    assert doubts(MembersImporter, "姓名 性别 组织 单位|陆金 女 甲 乙", columns={"组织": ""}) == {"单位": "branch"}
    sheet = raw_sheet("姓名 性别 转正 _ 配偶|_ _ 时间 支部 生日|陆金 女 甲 乙 丙", "C1:D1")
    assert doubts(MembersImporter, sheet) == {"转正 支部": "branch"}


def test_import_suggests_unrecognised_columns_when_a_required_column_is_missing():
    text = "序号 住址 状态 空栏 组织 甲栏 性别 乙栏|1 _ 正常 _ 东一 陆金 女 丙|2 三巷"
    assert doubts(MembersImporter, text) == {"组织": "branch", "甲栏": "哪一列是姓名？", "乙栏": "哪一列是姓名？"}
    assert doubts(MembersImporter, text, columns={"乙栏": ""}) == {"组织": "branch", "甲栏": "name"}
    assert doubts(PostsImporter, "职务 手机 甲栏 乙栏|书记 1 陆金 丙") == {
        "甲栏": "哪一列是单位？",
        "乙栏": "哪一列是单位？",
    }
    assert doubts(EventsImporter, "日期 本月工作 甲栏|3月5日 植树 丙") == {"本月工作": "title"}
    assert doubts(EventsImporter, "日期 备注 甲栏|3月5日 丙 植树") == {"甲栏": "title"}


def test_import_suggests_no_column_for_a_field_that_it_can_fill_in_another_way():
    assert doubts(PostsImporter, "姓名 职务 主持人 甲栏|陆金 书记 陆银 丙") == {"甲栏": "unit"}
    assert doubts(PostsImporter, "单位：东一|姓名 职务 甲栏|陆金 书记 丙") == {}
    assert doubts(PostsImporter, "姓名 职务 甲栏|东一党支部|陆金 书记 丙") == {}
    assert doubts(MembersImporter, "姓名 手机 主持人|陆金 1 丙") == {}
    assert doubts(MembersImporter, "性别 手机 主持人|女 1 丙") == {"主持人": "name"}


def test_list_without_a_header_uses_column_letters_as_headings():
    tables = tables_of(MembersImporter, "_ _ _ 陆金 女", columns={header_question("东一"): NO_HEADER_ROW})
    assert [(heading.word, heading.row) for heading in tables.headings.values()] == [("D列", 0), ("E列", 0)]
