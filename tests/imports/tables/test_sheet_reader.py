"""Rows get their values, findings and questions."""

from tests.imports.books import raw_sheet
from tests.imports.staged import finding_text, reading, tables_of
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.imports.headers.headings import SECTIONS
from xiqiao.imports.tables.rows import ERROR, NOTE, WARNING, Row, RowFinding
from xiqiao.imports.tables.texts import ROW_BY_ROW, FindingKind, question_for_all
from xiqiao.meetings.external.importer import RegisterImporter
from xiqiao.members.importing.importer import MembersImporter
from xiqiao.members.importing.posts_importer import PostsImporter
from xiqiao.organisation.importing.importer import UnitsImporter


def test_totals_signatures_and_repeated_headers_are_skipped():
    text = "姓名 性别 学历|陆金 女|东一\u3000计数 1|王\u3000计数 女|注：陆金已走|姓名 男|_ 性别|_ _ 本科|见附件|2026年3月1日"
    assert reading(MembersImporter, raw_sheet(text, "A9:B9"), columns={SECTIONS: ""}) == [
        "2 name=陆金 sex=female",
        "4 name=王计数 sex=female",
        "东一：说明 C1 学历 这一列不认识，没有读入。 unread",
        "东一：说明 A3 姓名 东一 计数 看来是合计或说明，没有读入。",
        "东一：请核对 A5 姓名 注：陆金已走 看来是合计或说明，没有读入。",
        "东一：说明 A10 姓名 2026年3月1日 看来是合计或说明，没有读入。",
    ]
    for last in [
        "合计",
        "总\u3000计",
        "合计：2人",
        "共2人",
        "制表人：冯月好",
        "填表日期",
        "书记签名：",
        "以上共计1人",
        "正式党员1人",
        "单位（盖章）",
    ]:
        assert len(tables_of(MembersImporter, f"姓名 性别|陆金 女|{last} 2").rows) == 1, last


def test_lone_cell_merged_across_columns_is_skipped_as_a_remark():
    sheet = raw_sheet(
        "单位 日期 活动|注：人已走|_ 2027-3-5|_ _ 植树|另行安排|_ 甲|_|_ _ 2027-3-6|_ _ 书记签字", "C4:D4 A5:B5 B6:C7"
    )
    assert [row.number for row in tables_of(EventsImporter, sheet).rows] == [3, 4, 6, 8]
    assert [row.number for row in tables_of(EventsImporter, sheet, has_sections=True).rows] == [3, 4, 5, 6, 8]
    assert {finding.level for finding in tables_of(EventsImporter, sheet).findings} == {NOTE}


def test_cell_gets_one_finding_if_it_is_invalid_corrected_or_empty():
    text = "性别 姓名 出生年月 手机|女 陆金 不详 75786800011|女 _ 1980 _|女 陆3"
    assert reading(MembersImporter, text) == [
        "2 sex=female name=陆金 phone=075786800011",
        "有误 C2 出生年月 不详 请写成 1986-7-1；只知道年月的写成 1986-7。",
        "请核对 D2 手机 75786800011 表里是 75786800011",
        "3 sex=female",
        "请核对 C3 出生年月 1980 这一格没有读入：只写了年份，月份请以后补上。",
        "有误 B3 姓名 没有填姓名。 missing",
        "4 sex=female",
        "有误 B4 姓名 陆3 姓名只能是文字，请核对。",
    ]
    assert reading(UnitsImporter, "全称 简称 上级|_ 东九 樵东村|东八党支部 _ 樵东村|_ _ 樵东村") == [
        "2 short_name=东九 parent=樵东村",
        "3 name=东八党支部 parent=樵东村",
        "4 parent=樵东村",
        "有误 B4 简称 没有填简称。 missing",
    ]


def test_post_import_skips_non_party_posts_and_names_them_in_a_warning():
    tables = tables_of(PostsImporter, "单位 姓名 职务|东一 陆金|东一 陆银 村主任|东一 陆铜 村主任|东一 陆铁 团支部书记")
    assert [row.is_skipped for row in tables.rows] == [True] * 3
    assert [*map(finding_text, tables.findings)] == [
        "请核对 村主任、团支部书记没有读入。这里只登记党内职务；是党内职务的，请写成书记、副书记、委员或党小组组长。 skipped",
    ]


def test_question_about_ambiguous_cells_can_be_answered_for_all_rows_or_row_by_row():
    rows = [(1, False, ["姓名", "性别", "出生年月"]), (2, False, ["陆金", "女", 1972.1])]
    sheet, question = raw_sheet("", rows=rows), "出生年月里 1972.1 这样的，是1月还是10月？"
    assert reading(MembersImporter, sheet) == [
        "2 name=陆金 sex=female",
        "有误 C2 出生年月 1972.1 1972.1 分不清是1月还是10月（Excel 去掉了末尾的0），请说明。",
        "出生年月里 1972.1 这样的，是1月还是10月？ 1月 10月 各有不同，逐个说明",
    ]
    assert reading(MembersImporter, sheet, answers={question: "10月"}) == ["2 name=陆金 sex=female birth=1972-10"]
    answers = {question: ROW_BY_ROW}
    (row,) = tables_of(MembersImporter, sheet, answers=answers).rows
    assert row.asks == {"第2行陆金的出生年月写着1972.1，是几月？": ["1月", "10月"]}
    answers |= dict.fromkeys(row.asks, "1月")
    assert reading(MembersImporter, sheet, answers=answers) == ["2 name=陆金 sex=female birth=1972-01"]


def test_import_asks_for_a_missing_value_unless_the_row_has_an_invalid_cell():
    text, question = "姓名 备注|陆金 退休|陆银 已转出|陆3 退休", question_for_all("性别")
    assert reading(MembersImporter, text) == [
        "2 name=陆金 note=退休",
        "有误 A2 性别 没有填性别。 missing",
        "表里没有性别，都是？ 男 女 各有不同，逐个说明",
        "3 name=陆银 note=已转出",
        "有误 B3 备注 已转出 备注写着“已转出”，这一行没有读入。 left_out",
        "有误 A3 性别 没有填性别。 missing",
        "表里没有性别，都是？ 男 女 各有不同，逐个说明",
        "4 note=退休",
        "有误 A4 姓名 陆3 姓名只能是文字，请核对。",
    ]
    assert tables_of(MembersImporter, text).rows[0].missing == {"sex": question}
    first, second, _ = tables_of(MembersImporter, text, answers={question: ROW_BY_ROW, "第3行陆银的性别？": "男"}).rows
    assert (first.missing, second.values["sex"]) == ({"sex": "第2行陆金的性别？"}, "male")
    answers = {question: ROW_BY_ROW, "第3行陆金的性别？": "男"}
    namesakes = tables_of(MembersImporter, "姓名 备注|陆金 退休|陆金 退休", answers=answers).rows
    assert [row.values["sex"] for row in namesakes] == [None, "male"]
    assert reading(MembersImporter, "姓名 备注|陆金 退休", answers={question: "甲"}) == [
        "2 name=陆金 note=退休",
        "有误 A2 “甲”不在可填的内容里，可填：男、女、男性、女性。",
    ]
    sheet = raw_sheet("", rows=[(1, False, ["姓名", "出生年月"]), (2, False, ["陆金", 1972.1])])
    assert question in tables_of(MembersImporter, sheet).rows[0].asks, "its error is a question too"


def test_meeting_kind_is_read_from_the_prefix_of_its_topic():
    tables = tables_of(RegisterImporter, "支部 日期 议题|东一 2025-3-5 党课：学习|东一 3月6日 党员大会精神学习")
    assert [(row.values["kinds"], [*row.asks]) for row in tables.rows] == [
        ("党课", []),
        (None, ["表里没有类别，都是？"]),
    ]


def test_imported_day_without_a_month_takes_the_month_from_elsewhere_in_the_sheet():
    text = "2026年3月活动安排|月份 标题 日期 结束日期|_ 甲 5 7日|4月份 乙 6日|5 丙 待定|2027年1月|_ 丁 7日|二月|_ 戊 8日|_ 己 6月9日"
    assert reading(EventsImporter, text) == [
        "3 title=甲 day=2026-03-05 last_day=2026-03-07",
        "4 title=乙 day=2026-04-06",
        "5 title=丙 day=2026-05-01..2026-05-31",
        "请核对 C5 日期 待定 表里只写“5月”，定了日子请改",
        "7 title=丁 day=2027-01-07",
        "9 title=戊 day=2027-02-08",
        "10 title=己 day=2027-06-09",
    ]


def test_yearless_date_gets_its_year_from_the_title_sheet_name_or_upload():
    def day(title, name, year):
        (row,) = tables_of(EventsImporter, raw_sheet(f"{title}|标题 日期|植树 5日", name=name), year=year).rows
        return row.values.get("day") or row.findings[0].kind

    assert day("2027年3月", "2026年4月", 2025) == "2027-03-05"
    assert day("计划", "2026年4月", 2025) == "2026-04-05"
    assert day("计划", "4月", 2025) == "2025-04-05"
    assert day("计划", "4月", None) == FindingKind.NO_YEAR


def test_excel_date_shown_without_a_year_keeps_its_stored_year_unless_another_is_given():
    rows = [(1, False, ["标题", "日期"]), (2, False, ["植树", {"d": "2026-03-05", "yearless": True}])]
    for year in (None, 2027):
        assert reading(EventsImporter, raw_sheet("", rows=rows), year=year) == [
            f"2 title=植树 day={year or 2026}-03-05"
        ]


def test_title_of_an_imported_row_is_the_first_available_value_that_identifies_it():
    values = {"unit": "丁", "title": "丙", "short_name": "乙", "name": "甲"}
    row = Row("东一", 7, values, [RowFinding(ERROR, "东一"), RowFinding(ERROR, "东一", cell_text="戊")])
    for key in reversed([*values]):
        assert row.title == values.pop(key)
    assert (row.title, Row("东一", 7, {}).title) == ("戊", "第7行")


def test_row_awaits_an_answer_only_if_each_of_its_errors_has_a_question():
    def row(*levels, **asks):
        return Row("东一", 2, {}, [RowFinding(level, "东一") for level in levels], asks=asks)

    rows = row(), row(WARNING, NOTE), row(ERROR, WARNING, sex=[]), row(ERROR, ERROR, sex=[])
    assert [(each.is_sound, each.is_asked) for each in rows] == [
        (True, False),
        (True, False),
        (False, True),
        (False, False),
    ]


def test_chosen_unit_returns_the_answer_for_an_unclear_name():
    assert [*map(Row("东一", 2, {}, answers={"甲": "东二"}).chosen_unit, "甲乙")] == ["东二", "乙"]
