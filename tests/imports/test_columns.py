"""Which column is which, by headers as offices write them; what is not sure is asked, and never guessed."""

import pytest

from xiqiao.accounts.importer import AccountsImporter
from xiqiao.appraisal.importers import StationsImporter
from xiqiao.calendar.importer import EventsImporter
from xiqiao.imports.headings import SECTIONS
from xiqiao.imports.raw_sheets import RawSheet
from xiqiao.imports.tables import read_workbook
from xiqiao.matters.importer import ProjectsImporter
from xiqiao.meetings.register_import import RegisterImporter
from xiqiao.members.import_posts import PostsImporter
from xiqiao.members.importer import MembersImporter
from xiqiao.organisation.importer import UnitsImporter
from xiqiao.resources.import_lecturers import LecturersImporter
from xiqiao.resources.import_lessons import LessonsImporter
from xiqiao.resources.importer import PlacesImporter

LU = "陆阿金"


def read(importer, rows, *merged, said=None):
    """`merged`: (top, left, bottom, right)."""
    numbered = [(number, False, list(row)) for number, row in enumerate(rows, 1) if any(row)]
    sheet = RawSheet("东一", False, numbered, list(merged), frozenset(), False)
    return read_workbook([sheet], importer.columns, said or {})


def is_asked(tables):
    return {heading.word: heading.likely_key for heading in tables.headings.values() if heading.is_doubtful}


ROSTER_WITH_ALL = """序号 姓名 性别 民族 籍贯 出生年月 公民身份证号码 学历 入党时间 转正时间 参加工作时间 工作单位及职务 联系电话 家庭住址
所在党支部 党内职务 组织关系转入时间 是否流动党员 党费基数 进入支部类型 人员类别 入党时所在支部 入党介绍人 转为正式党员时所在支部 党龄 婚姻状况 是否村（社区）干部 所在村小组"""


def test_of_an_ordinary_roster_nothing_is_asked():
    tables = read(MembersImporter, [ROSTER_WITH_ALL.split(), [1, LU, "女"]])
    assert is_asked(tables) == {}
    assert [heading.letter for heading in tables.headings.values() if heading.key == "name"] == ["B"]
    assert {heading.word: heading.key for heading in tables.headings.values() if heading.key} == {
        "姓名": "name",
        "性别": "sex",
        "出生年月": "birth",
        "入党时间": "joined",
        "转正时间": "confirmed",
        "联系电话": "phone",
        "所在党支部": "branch",
        "人员类别": "standing",
    }


def test_an_empty_column_is_not_proposed_for_a_missing_one():
    assert is_asked(read(MembersImporter, [["甲栏", "性别", "入党日期", "乙栏"], [LU, "女", "2005.7"]])) == {
        "甲栏": "name"
    }


FACTS = {"name": LU, "sex": "female", "joined": "2005-07", "confirmed": "2006-07"}


@pytest.mark.parametrize(
    ("rows", "merged"),
    [
        (
            [
                ["姓名", "性别", "入党", None, "转正"],
                [None, None, "时间", "介绍人", "时间"],
                [LU, "女", "2005.7", "甲", "2006.7"],
            ],
            [(1, 3, 1, 4), (1, 1, 2, 1), (1, 2, 2, 2)],
        ),
        (  # three levels
            [
                ["姓名", "性别", "党籍", None, "联系方式"],
                [None, None, "时间", None, None],
                [None, None, "入党", "转正", None],
                [LU, "女", "2005.7", "2006.7", None],
            ],
            [(1, 3, 1, 4), (2, 3, 2, 4), (1, 1, 3, 1), (1, 2, 3, 2), (1, 5, 3, 5)],
        ),
        (  # as text, where no cells are merged
            [["基本信息", None, "党籍信息", None], ["姓名", "性别", "入党", "转正"], [LU, "女", "2005.7", "2006.7"]],
            [],
        ),
        (  # remarks below the header
            [
                ["姓名", "性别", "入党日期", "转正日期"],
                [None, None, "（年月日）", "（年月日）"],
                [LU, "女", "2005.7", "2006.7"],
            ],
            [],
        ),
        (  # once more on the second page
            [
                ["姓名", "性别", "党籍", None],
                [None, None, "入党", "转正"],
                [LU, "女", "2005.7", "2006.7"],
                ["姓名", "性别", "党籍", None],
                [None, None, "入党", "转正"],
            ],
            [(1, 3, 1, 4), (4, 3, 4, 4)],
        ),
    ],
)
def test_headers_on_several_levels_are_joined(rows, merged):
    (row,) = read(MembersImporter, rows, *merged).rows
    assert {key: value for key, value in row.values.items() if value} == FACTS


@pytest.mark.parametrize(
    ("importer", "head", "row", "values"),
    [
        (
            PostsImporter,
            ["党组织名称", "姓名", "现任党内职务", "任职时间"],
            ["东一", LU, "书记", "2026-3-1"],
            {"unit": "东一", "post": "secretary"},
        ),
        (
            PlacesImporter,
            ["阵地名称", "阵地类型", "所属党组织名称", "详细地址"],
            ["东一站", "服务站", "东一", "榕树旁"],
            {"kind": "服务站", "unit": "东一", "address": "榕树旁"},
        ),
        (
            PlacesImporter,
            ["阵地名称", "类型", "所属村居"],
            ["东一党群服务站", "站", "东一"],
            {"kind": "站"},
        ),
        (StationsImporter, ["站点名称", "所属村居", "自评得分"], ["东一站", "樵东村", 90], {"unit": "樵东村"}),
        (AccountsImporter, ["姓名", "所在单位", "手机号码"], [LU, "东一", 13900000001], {"unit": "东一"}),
        (
            RegisterImporter,
            ["所属党支部", "会议时间", "会议种类"],
            ["东一", "2025年9月5日（周五）上午9:00", "党课"],
            {"unit": "东一", "day": "2025-09-05", "kinds": "党课"},
        ),
        (
            UnitsImporter,
            ["简称", "组织类型", "上级党组织"],
            ["东三", "经济社", "樵东村"],
            {"kind": "cooperative_branch"},
        ),
        (
            PlacesImporter,
            ["名称", "所属单位", "是否需要预约", "联系人姓名"],
            ["东一讲堂", "东一", "是", LU],
            {"access": "booking", "contact": LU},
        ),
        (PlacesImporter, ["名称", "所属单位", "是否对外开放"], ["东一讲堂", "东一", "是"], {"access": "open"}),
        (
            LecturersImporter,
            ["姓名", "单位", "职务/职称", "授课专题"],
            [LU, "东一", "书记", "家风"],
            {"topics": "家风"},
        ),
        (
            LessonsImporter,
            ["微党课名称", "主讲人", "视频链接"],
            ["荔枝树下", LU, "v.qq.com/1"],
            {"title": "荔枝树下", "address": "http://v.qq.com/1"},
        ),
    ],
)
def test_every_list_knows_its_headers_by_the_words_around_them(importer, head, row, values):
    (found,) = read(importer, [head, row]).rows
    assert found.is_sound
    assert values.items() <= found.values.items()


def test_instructions_name_a_choice_once():
    assert "男或女" in [column.instructions for column in MembersImporter.columns]


def test_a_leap_day_without_its_year_is_a_day():
    assert next(column for column in EventsImporter.columns if column.key == "day").can_read("2月29日")


def test_a_second_row_of_the_header_is_nobody():
    rows = [
        ["党组织", "书记", "副书记", "当选时间"],
        [None, "姓名", "姓名", None],
        ["东一", "甲一", "甲二", "2026.3.15"],
    ]
    assert [row.title for row in read(PostsImporter, rows).rows] == ["甲一", "甲二"]


@pytest.mark.parametrize(
    ("header", "likely"),
    [
        ("组织", "branch"),
        ("支部（村）情况", "branch"),
        ("发展为预备党员的日子", "joined"),
        ("何时转正", "confirmed"),
        ("预备期满", "confirmed"),
    ],
)
def test_what_may_decide_a_vote_is_asked(header, likely):
    tables = read(MembersImporter, [["姓名", "性别", header], [LU, "女", "东二"]])
    assert is_asked(tables) == {header: likely}
    (row,) = read(MembersImporter, [["姓名", "性别", header], [LU, "女", None]], said={header: likely}).rows
    assert row.values[likely] is None


def test_a_column_about_somebody_else_is_not_read():
    rows = [["姓名", "性别", "配偶", None], [None, None, "出生年月", "备注"], [LU, "女", "1979-1", "教师"]]
    (row,) = read(MembersImporter, rows, (1, 3, 1, 4)).rows
    assert row.values == {"name": LU, "sex": "female"}


def test_the_answer_about_a_column_or_the_headings_counts():
    assert is_asked(read(MembersImporter, [["姓名", "性别", "组织", "单位"], [LU, "女", "甲", "乙"]])) == {
        "组织": "branch"
    }
    rows = [["姓名", "性别", "组织"], ["东二党支部"], [LU, "女", "甲"]]
    tables = read(MembersImporter, rows, said={"组织": "", SECTIONS: ""})
    assert ([row.values for row in tables.rows], is_asked(tables)) == ([{"name": LU, "sex": "female"}], {})
    assert tables.headings[SECTIONS].key == ""
    assert not read(EventsImporter, [["活动", "时间"], ["植树", "2027-3-5"]], said={"时间": ""}).rows


#: Rows as text, merged cells, and the values of the sound rows.
SHEETS = [
    (MembersImporter, "姓名 性别 配偶情况|陆金 女 已去世", [], "陆金 female"),
    (MembersImporter, "姓名 性别 备注|陆金 女 其父留党察看", [], "陆金 female 其父留党察看"),
    (MembersImporter, "姓名 性别|陆金 女|二、已转出党员|陆银 女", [], "陆金 female"),
    (MembersImporter, "姓名 性别|陆金 女|二、已转正党员|陆银 女", [], "陆金 female|陆银 female"),
    (MembersImporter, "姓名 性别|陆金 女|二、已转入党员|陆银 女", [], "陆金 female|陆银 female"),
    (MembersImporter, "迁出党员名单|姓名 性别|陆金 女", [], ""),
    (MembersImporter, "离世党员名单|姓名 性别|陆金 女", [], ""),
    (MembersImporter, "党员名册（不含迁出党员）|姓名 性别|陆金 女", [], "陆金 female"),
    (MembersImporter, "姓名 性别 备注|_ _ 选填|陆金 女", [(1, 1, 2, 1), (1, 2, 2, 2)], "陆金 female"),
    (MembersImporter, "姓名 性别|东一党支部|陆金 女|其他人员", [], "陆金 female 东一党支部"),
    (MembersImporter, "姓名 性别 党籍 党籍|姓名 性别 入党时间 转正时间|陆金 女 2005-7 2006-7", [], "陆金 female 2005-07 2006-07"),
    (MembersImporter, "姓名 性别 支部|东一党支部|陆金 女", [], "陆金 female 东一党支部"),
    (MembersImporter, "东二党支部|东一党支部|姓名 性别|第一小组|陆金 女", [], "陆金 female 东一党支部 第一小组"),
    (PostsImporter, "单位 姓名 职务|东一 陆金 书\u3000记", [], "东一 陆金 secretary"),
    (PostsImporter, "单位 姓名 职务 依据|东一 陆金、陆银 书记、委员 甲、乙", [], "东一 陆金 secretary 甲、乙|东一 陆银 committee_member 甲、乙"),
    (PostsImporter, "单位 姓名 职务 依据|东一 陆金、陆银 书记 甲\n乙", [], "东一 陆金 secretary 甲 乙|东一 陆银 secretary 甲 乙"),
    (LecturersImporter, "姓名 单位 课题1 课题2|陆金 东一 家风 党史", [], "陆金 东一 家风\n党史"),
    (MembersImporter, "姓名 性别 电话 手机号|陆金 女 86880001 13900000001", [], "陆金 female 13900000001"),
    (EventsImporter, "2027年|月份 日期 活动|3 5 植树", [], "2027-03-05 植树"),
    (UnitsImporter, "村居 党支部|新涌村 东坊支部、西头支部", [], "新涌村 东坊支部|新涌村 西头支部"),
    (ProjectsImporter, "单位：万元|项目名称 责任单位 资金|路灯 东一 5", [], "路灯 东一 50000.00"),
]  # fmt: skip


def test_a_sheet_is_read_as_people_mean_it():
    for importer, text, merged, expected in SHEETS:
        rows = [[cell.strip("_") or None for cell in line.split(" ")] for line in text.split("|")]
        sound = [row for row in read(importer, rows, *merged).rows if row.is_sound]
        assert "|".join(" ".join(filter(None, row.values.values())).strip() for row in sound) == expected


# -- headings between the rows


def values(tables, *keys):
    return [tuple(row.values.get(key) for key in keys) for row in tables.rows if row.is_sound]


def test_a_unit_that_stands_alone_in_a_row_holds_for_the_rows_below_it():
    head, (lu, ho) = ["序号", "姓名", "性别"], ([1, LU, "女"], [2, "何阿水", "男"])
    expected = [(LU, "东一党支部", None), ("何阿水", "东二党支部", None)]
    for first, second in (
        ("东一党支部", "东二党支部"),
        ("一、东一党支部（1人）", "二、东二党支部（1人）："),
        ("东一党支部党员名册", "东二党支部党员名册"),
    ):
        for rows in ([head, [first], lu, [second], ho], [["樵东村"], [first], head, lu, [second], head, ho]):
            assert values(read(MembersImporter, rows), "name", "branch", "group") == expected, rows
    grouped = read(MembersImporter, [head, ["东一党支部"], ["第一党小组"], lu, ["东二党支部"], ho])
    assert values(grouped, "name", "branch", "group") == [(LU, "东一党支部", "第一党小组"), expected[1]]


def test_a_row_that_names_its_unit_itself_keeps_it():
    rows = [["姓名", "性别", "所在支部"], ["东一党支部"], [LU, "女", "西一"], ["何阿水", "男", None]]
    assert values(read(MembersImporter, rows), "branch") == [("西一",), ("东一党支部",)]
