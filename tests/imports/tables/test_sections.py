"""Lines between the rows: headings hold for the rows below them, totals and signatures are no rows."""

from tests.imports.books import raw_sheet
from tests.imports.staged import lines_read, reading, tables_of
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.imports.headers.headings import SECTIONS
from xiqiao.imports.headers.matcher import HeaderMatcher
from xiqiao.imports.headers.rows import find_header
from xiqiao.imports.tables.sections import section_headings
from xiqiao.members.importing.importer import MembersImporter


def headings(importer, text, merged=""):
    sheet, headers = raw_sheet(text, merged), HeaderMatcher(importer.columns, {})
    sections = section_headings(sheet, headers, find_header(sheet, headers))
    return [f"{number} {column.key}={word}" for number, (column, word) in sections.items()]


def test_section_heading_is_parsed_without_its_numbering_and_head_count():
    lines = "一、东一党支部（1人）|东二党支部党员名册|支部：东三\u3000书记：谭永福|（二）预备党员|1.第一小组共2人|三、已转出党员"
    assert headings(MembersImporter, f"姓名 性别|{lines}") == [
        "2 branch=东一党支部",
        "3 branch=东二党支部",
        "4 branch=东三",
        "5 standing=预备党员",
        "6 group=第一小组",
        "7 row_state=已转出党员",
    ]


def test_title_above_the_header_is_a_section_heading_only_if_more_sections_follow():
    assert headings(MembersImporter, "东三党支部|东一党支部|姓名 性别|陆金 女|东二党支部") == [
        "2 branch=东一党支部",
        "5 branch=东二党支部",
    ]
    assert headings(MembersImporter, "东一党支部|姓名 性别|陆金 女") == []
    assert headings(MembersImporter, "樵东村甲乙|姓名 性别|陆金 女|东二党支部") == ["4 branch=东二党支部"]


def test_names_totals_and_long_remarks_are_not_section_headings():
    assert headings(MembersImporter, "姓名 性别|欧阳丽华|合计：2人|共2人|" + "请核对各支部" * 20) == []
    assert headings(MembersImporter, "姓名 性别 学历|_ _ 东一|东二|东三", "A3:B3 A4:A5") == [
        "2 branch=东一",
        "3 branch=东二",
    ]
    assert headings(MembersImporter, "姓名|陆金已走|买买提艾力|一、已转出|东一党支部") == [
        "4 row_state=已转出",
        "5 branch=东一党支部",
    ]


def test_unrecognised_section_heading_is_appended_to_the_previous_branch_name():
    text = "姓名 性别|退休人员|东一党支部|第一小组|其他人员|在册党员|陆金 女|一、东二|2026年|陆银 女|以下空白"
    assert headings(MembersImporter, text) == [
        "3 branch=东一党支部",
        "4 group=第一小组",
        "5 branch=东一党支部 其他人员",
        "8 branch=东二",
        "9 branch=东二 2026年",
    ]
    assert headings(MembersImporter, "姓名 性别 支部|东一支部|一、东二|陆金 女") == [
        "2 branch=东一支部",
        "3 branch=东一支部 东二",
    ]


def test_lone_branch_name_in_an_event_list_is_a_section_heading_only_if_unambiguous():
    text = "活动 日期|东一党支部|植树 3月5日|第二季度|慰问群众|走访 4月5日|读书 5月5日"
    assert headings(EventsImporter, text, "A4:B4") == ["2 organiser=东一党支部"]
    text = "支部 活动 日期|东一党支部|_ 植树 3月5日|东二党支部|慰问群众"
    assert headings(EventsImporter, text, "A2:C2 A5:C5") == ["2 organiser=东一党支部"]
    assert headings(EventsImporter, "活动 日期|东一党支部|植树 3月5日") == ["2 organiser=东一党支部"]
    assert headings(EventsImporter, "活动 日期|东一党支部|东二党支部|植树 3月5日") == []


def test_section_heading_supplies_the_branch_or_group_of_the_rows_below_it():
    text = "姓名 性别 支部|东一党支部|第一小组|陆金 女 西一|陆银 女|东二党支部|陆铜 女"
    assert reading(MembersImporter, text) == [
        "4 name=陆金 sex=female branch=西一 group=第一小组",
        "5 name=陆银 sex=female branch=东一党支部 group=第一小组",
        "7 name=陆铜 sex=female branch=东二党支部",
        "东一：说明 A2 从这一行起，所在支部按“东一党支部”读入。",
        "东一：说明 A3 从这一行起，党小组按“第一小组”读入。",
        "东一：说明 A6 从这一行起，所在支部按“东二党支部”读入。",
    ]
    assert tables_of(MembersImporter, text).headings[SECTIONS][:6] == (
        "分段标题",
        "branch",
        False,
        "",
        "东一党支部、第一小组",
        "—",
    )
    tables = tables_of(MembersImporter, "姓名 性别|东一党支部|陆金 女", columns={SECTIONS: ""})
    assert (lines_read(tables), tables.headings[SECTIONS].key) == (["3 name=陆金 sex=female"], "")


def test_section_of_former_members_ends_at_the_next_branch_only_if_nested_in_a_branch():
    for text, expected in {
        "已转出党员名单|姓名 性别|东一党支部|陆金 女|东二党支部|陆银 女": [False, False],
        "党员名册|已转出党员|姓名 性别|陆金 女|东二党支部|陆银 女": [False, False],
        "姓名 性别|二、已转出党员|东一党支部|陆金 女|正式党员|陆银 女": [False, True],
        "姓名 性别|二、已转出党员|东一党支部|陆金 女|东二党支部|陆银 女": [False, False],
        "姓名 性别|东一党支部|已转出党员|陆金 女|东二党支部|陆银 女": [False, True],
    }.items():
        assert [row.is_sound for row in tables_of(MembersImporter, text).rows] == expected, text
