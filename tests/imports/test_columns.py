"""Which column is which, by headers as offices write them; what is not sure is asked, and never guessed."""

import pytest

from xiqiao.accounts.importer import AccountsImporter
from xiqiao.appraisal.importers import StationsImporter
from xiqiao.imports.tables import read_workbook
from xiqiao.imports.workbook import RawSheet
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


ROSTER_WITH_ALL = [
    "序号",
    "姓名",
    "性别",
    "民族",
    "籍贯",
    "出生年月",
    "公民身份证号码",
    "学历",
    "入党时间",
    "转正时间",
    "参加工作时间",
    "工作单位及职务",
    "联系电话",
    "家庭住址",
    "所在党支部",
    "党内职务",
    "组织关系转入时间",
    "是否流动党员",
    "党费基数",
    "进入支部类型",
    "人员类别",
    "入党时所在支部",
    "入党介绍人",
    "转为正式党员时所在支部",
    "党龄",
    "婚姻状况",
    "是否村（社区）干部",
    "所在村小组",
]


def test_of_an_ordinary_roster_nothing_is_asked():
    tables = read(MembersImporter, [ROSTER_WITH_ALL, [1, LU, "女"]])
    assert is_asked(tables) == {}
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
