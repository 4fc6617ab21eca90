"""The columns of a table, and cells that belong together."""

from tests.imports.books import HEAD, raw_sheet
from tests.imports.staged import lines_read, reading, tables_of
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.matters.projects.importer import ProjectsImporter
from xiqiao.meetings.external.importer import RegisterImporter
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.members.importing.posts_importer import PostsImporter


def test_unknown_hidden_private_and_doubtful_columns_are_reported():
    text = "序号 姓名 性别 身份证号 学历 空栏 组织 状态 月份 _ _|1 陆金 女 4406 本科 _ 甲 正常 3 乙 丙|2 陆银 女 _ _ _ _ _ _ 丁"
    tables = tables_of(MembersImporter, raw_sheet(text, hidden_columns=[3, 5], is_hidden=True))
    assert lines_read(tables) == [
        "2 name=陆金 sex=female",
        "请核对 J2 乙 写着“乙”，请核对人还在不在。 remark",
        "请核对 K2 丙 写着“丙”，请核对人还在不在。 remark",
        "3 name=陆银 sex=female",
        "请核对 J3 丁 写着“丁”，请核对人还在不在。 remark",
        "东一：请核对 J1 这一列没有表头，没有读入。要读的，请写上表头再传。 out_of_reach",
        "东一：说明 C1 性别 这一列是隐藏的，也读入了。",
        "东一：说明 D1 身份证号 本系统不收身份证号和住址，这一列没有读入。 private",
        "东一：说明 E1 学历 这一列不认识，没有读入。 unread",
        "东一：请核对 G1 组织 这一列请说明它是什么。",
        "东一：说明 I1 月份 这一列不认识，没有读入。 unread",
        "东一：请核对 这张工作表是隐藏的，也读入了，请核对是否该导入。",
    ]
    assert [*tables.headings] == ["姓名", "性别", "学历", "组织", "状态", "月份"]


def test_a_sheet_that_lacks_columns_gets_one_finding():
    assert reading(PostsImporter, "名单|单位 手机 住址|东一 1 甲") == [
        "东一：请核对 第 2 行是表头，缺“姓名”“职务”，这张表没有读入。 out_of_reach"
    ]
    assert reading(RegisterImporter, "支部 议题 1月|东一 甲 乙") == [
        "东一：请核对 第 1 行是表头，缺“日期”“类别”，这张表没有读入。 out_of_reach"
    ]


def test_sheet_name_supplies_the_unit_only_if_no_title_or_column_could_name_it():
    for text, units in {
        "姓名 职务|陆金 书记": ["东一"],
        "单位：东二|姓名 职务|陆金 书记": ["东二"],
        "姓名 职务 甲栏|陆金 书记 丙": [],
        "姓名 职务 甲栏 乙栏|陆金 书记 丙 丁": [],
    }.items():
        assert [row.values["unit"] for row in tables_of(PostsImporter, text).rows] == units, text
    assert tables_of(PostsImporter, "班子 2026年|名单|东二党支部|姓名 职务|东三党支部|陆金 书记").titles == {
        "东一": "班子 2026年 名单"
    }


def test_currency_unit_of_a_header_overrides_that_of_the_title():
    (row,) = tables_of(ProjectsImporter, "单位：万元|项目名称 责任单位 资金 支出（元）|路灯 东一 5 6").rows
    assert (row.values["planned"].strip(), row.values["spent"].strip()) == ("50000.00", "6.00")


def test_cells_of_columns_that_share_a_header_are_joined():
    assert reading(
        MembersImporter,
        "姓名 性别 备注 备注2 备注3 电话 电话|陆金 女 退休 退休 务农 86880001 13900000001|陆银 女 _ 务农",
    ) == [
        "2 name=陆金 sex=female note=退休 务农 phone=13900000001",
        "请核对 F2 手机 86880001/13900000001 表里有86880001、13900000001，只读了这一个。",
        "3 name=陆银 sex=female note=务农",
        "东一：说明 D1 备注2 和左边的一列同一个表头，一起读入。",
        "东一：说明 E1 备注3 和左边的一列同一个表头，一起读入。",
        "东一：说明 G1 电话 和左边的一列同一个表头，一起读入。",
    ]
    assert (
        reading(EventsImporter, raw_sheet("活动 日期 _|植树 3月 5日", "B1:C1"), year=2027)[0]
        == "2 title=植树 day=2027-03-05"
    )
    assert (
        reading(EventsImporter, raw_sheet("活动 起止时间 _|植树 3月5日 7日", "B1:C1"), year=2027)[0]
        == "2 title=植树 day=2027-03-05/2027-03-07"
    )
    assert (
        reading(ProjectsImporter, "项目名称 责任单位 进度 甲栏 进度 乙栏|路灯 东一 进行中 丙 已完工 丁")[0]
        == "2 name=路灯 unit=东一 progress=已完工"
    )
    assert reading(MembersImporter, "姓名 性别 电话 文书 电话|陆金 女 _ 陆银 86880001")[0] == "2 name=陆金 sex=female"


def test_merged_cell_applies_to_each_of_its_rows():
    sheet = raw_sheet(
        "支部 姓名 性别 状态 学历|东一 陆金 女 正常 本科|_ 陆银 女|_ 陆铜 女|_ 陆铁 女", "A2:A3 D2:D9 E2:E3 A4:A5"
    )
    tables = tables_of(MembersImporter, sheet)
    assert lines_read(tables) == [
        "2 branch=东一 name=陆金 sex=female",
        "3 branch=东一 name=陆银 sex=female",
        "4 name=陆铜 sex=female",
        "5 name=陆铁 sex=female",
        "东一：说明 E1 学历 这一列不认识，没有读入。 unread",
        "东一：说明 A2 所在支部 东一 合并的单元格，2到3行都按“东一”读入。",
        "东一：说明 D2 正常 合并的单元格，2到9行都按“正常”读入。",
    ]
    assert [row.continued for row in tables.rows] == [set(), {"branch"}, set(), set()]


def test_empty_unit_cell_is_filled_from_above_only_if_the_sheet_has_no_merges():
    text = "姓名 性别 支部 人员类别 备注|陆金 女 东一 正式党员 退休|陆银 女|陆铜 女"
    assert reading(MembersImporter, text) == [
        "2 name=陆金 sex=female branch=东一 standing=full note=退休",
        "3 name=陆银 sex=female branch=东一",
        "4 name=陆铜 sex=female branch=东一",
        "东一：说明 C1 所在支部 支部 空着的格按上面一行的所在支部读入。",
    ]
    assert tables_of(MembersImporter, raw_sheet(text, "F1:G1")).rows[1].values["branch"] is None
    assert tables_of(EventsImporter, "活动 日期 单位|甲 1月 东一|乙 2月|丙 3月").rows[1].values["organiser"] is None
    assert tables_of(ProjectsImporter, "项目名称 责任单位|甲 东一|乙|丙").rows[2].is_sound


def test_date_numbers_use_the_1904_epoch_if_the_workbook_does():
    rows = [(1, False, HEAD), (2, False, ["陆金", "女", 30132, "30133", {"d": "2006-07-01"}, "NULL"])]
    assert reading(MembersImporter, raw_sheet("", rows=rows, is_of_1904=True)) == [
        "2 name=陆金 sex=female birth=1986-07-01 joined=1986-07-02 confirmed=2006-07-01"
    ]


def test_dash_counts_as_an_empty_cell():
    assert reading(ProjectsImporter, "项目名称 责任单位 完成时限|路灯 东一 —") == ["2 name=路灯 unit=东一"]
