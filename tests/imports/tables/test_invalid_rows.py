"""Rows that the list marks as no longer valid are left out, and doubtful remarks are shown."""

from tests.imports.books import raw_sheet
from tests.imports.staged import finding_text, lines_read, reading, tables_of
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.imports.headers.row_states import ROW_STATE
from xiqiao.imports.tables.rows import NOTE, WARNING
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.members.importing.posts_importer import PostsImporter
from xiqiao.resources.lecturers.importer import LecturersImporter


def test_row_excluded_by_its_state_column_gets_exactly_one_finding():
    assert reading(
        MembersImporter, "姓名 性别 党籍状态|陆金 女 正\u3000常|陆银 女 已转出|陆铜 女 积极分子|陆铁 女 —"
    ) == [
        "2 name=陆金 sex=female",
        "3 name=陆银 sex=female",
        "有误 C3 已转出 党籍状态是“已转出”，这一行没有读入。 left_out",
        "4 name=陆铜 sex=female",
        "有误 C4 积极分子 党籍状态是“积极分子”，还不是党员，这一行没有读入。 candidate",
        "5 name=陆铁 sex=female",
    ]
    assert reading(LecturersImporter, "姓名 单位 课题 状态|陆金 东一 家风 积极分子") == [
        "2 name=陆金 unit=东一 topics=家风",
        "有误 D2 积极分子 状态是“积极分子”，这一行没有读入。 left_out",
    ]


def test_row_saying_that_a_member_left_is_not_imported_unless_that_column_is_ignored():
    text = "姓名 性别 配偶情况 其他（选填） 学历|陆金 女 已去世 _ 已转出|陆银 女 _ 退休，已去世|陆铜 女 _ _ _ 已除名"
    tables = tables_of(MembersImporter, text, columns={"学历": ""})
    assert lines_read(tables) == [
        "2 name=陆金 sex=female",
        "3 name=陆银 sex=female",
        "有误 D3 退休，已去世 其他写着“已去世”，这一行没有读入。 left_out",
        "4 name=陆铜 sex=female",
        "有误 F4 已除名 旁边写着“已除名”，这一行没有读入。 left_out",
        "东一：说明 C1 配偶情况 这一列不认识，没有读入。 unread",
        "东一：说明 D1 其他（选填） 这一列不认识，没有读入。 unread",
        "东一：说明 E1 学历 这一列不认识，没有读入。 unread",
    ]
    assert [heading.key for heading in tables.headings.values()] == ["name", "sex", "", ROW_STATE, ""]
    assert not tables_of(PostsImporter, "单位 姓名 职务 备注|东一 陆金 书记 已免职").rows[0].is_sound


def test_unclear_column_becomes_a_state_column_if_it_says_that_a_member_left():
    tables = tables_of(MembersImporter, raw_sheet("姓名 性别 备注 组织|陆金 女 已去世 已转出|陆银 女", "D2:D3"))
    assert [(heading.key, heading.is_doubtful) for heading in tables.headings.values()][2:] == [
        ("note", False),
        ("row_state", False),
    ]
    assert [len(row.findings) for row in tables.rows] == [2, 1]


def test_event_marked_as_not_started_is_imported_only_if_the_mark_is_in_a_state_column():
    text = (
        "标题 日期 状态 备注 完成情况|甲 2027-3-1 未开始|乙 2027-3-2 已取消|丙 2027-3-3 _ 未开始|丁 2027-3-4 _ _ 未开始"
    )
    assert [row.is_sound for row in tables_of(EventsImporter, text).rows] == [True, False, False, False]


def test_row_counts_as_struck_out_if_its_first_and_required_cells_are_struck():
    struck = [(2, 1), (2, 2), (2, 3), (3, 2), (3, 3), (4, 1), (4, 2)]
    sheet = raw_sheet("序号 支部 姓名 性别 手机|1 东一 陆金 女|2 东一 陆银 女|3 东一 陆铜 女", struck=struck)
    assert reading(MembersImporter, sheet) == [
        "2 branch=东一 name=陆金 sex=female",
        "有误 B2 划掉了，这一行没有读入。 struck",
        "3 branch=东一 name=陆银 sex=female",
        "4 branch=东一 name=陆铜 sex=female",
    ]


def test_rows_are_left_out_if_the_title_or_sheet_name_indicates_non_members():
    named = raw_sheet("姓名 性别|陆银 女", name="转出党员、积极分子")
    assert reading(MembersImporter, "入党积极分子名单|姓名 性别|陆金 女", named) == [
        "3 name=陆金 sex=female",
        "有误 A3 上面写着“入党积极分子名单”，还不是党员，这一行没有读入。 candidate",
        "2 name=陆银 sex=female",
        "有误 A2 工作表叫“转出党员、积极分子”，这一行没有读入。 left_out",
    ]
    assert tables_of(LecturersImporter, "群众讲师|姓名 单位 课题|陆金 东一 家风").rows[0].is_sound


def test_unusual_remarks_and_departure_words_give_a_warning():
    text = "姓名 性别 支部 备注 学历 配偶|陆金 女 走马 上山了 第三队 走了|陆银（桂城） 女 东一 退休 发展对象|陆铜 不详 东一 上山了"
    assert reading(MembersImporter, text) == [
        "2 name=陆金 sex=female branch=走马 note=上山了",
        "请核对 D2 备注 上山了 写着“上山了”，请核对人还在不在。 remark",
        "3 name=陆银（桂城） sex=female branch=东一 note=退休",
        "请核对 A3 姓名 桂城 写着“桂城”，请核对人还在不在。 remark",
        "请核对 E3 发展对象 写着“发展对象”，请核对人是不是党员。 remark",
        "4 name=陆铜 branch=东一 note=上山了",
        "有误 B4 性别 不详 “不详”不在可填的内容里，可填：男、女、男性、女性。",
        "东一：说明 E1 学历 这一列不认识，没有读入。 unread",
        "东一：说明 F1 配偶 这一列不认识，没有读入。 unread",
    ]
    assert reading(PostsImporter, "单位 姓名 职务 _|东一 陆金 书记 上山了") == ["2 unit=东一 name=陆金 post=secretary"]


def test_more_than_twenty_vague_remarks_give_one_summary_warning():
    def read(count):
        remarks = ["去了广州", "甲巷", *["乙巷"] * 2, *["丙巷"] * 3, *["丁巷"] * (count - 6)]
        tables = tables_of(MembersImporter, "姓名 性别 备注" + "".join(f"|陆金 女 {remark}" for remark in remarks))
        return [row.findings[0].level for row in tables.rows], [*map(finding_text, tables.findings)]

    assert read(20) == ([WARNING] * 21, [])
    assert read(21) == (
        [WARNING] + [NOTE] * 21,
        ["请核对 备注里写着“丁巷、丙巷、乙巷”等，看不出人还在不在，请抽空核对。"],
    )
