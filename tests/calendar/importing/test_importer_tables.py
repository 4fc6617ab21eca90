"""Hours and days as plans write them: what is read, what is refused and how it is said."""

import io
from contextlib import suppress
from datetime import date, datetime, time
from zipfile import ZipFile

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.imports.books import book, on_disk
from tests.support.helpers import cases
from xiqiao.calendar.importing.cells import read_state, split_meetings
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.calendar.importing.times import times_of
from xiqiao.core.clock import local
from xiqiao.imports.cells.plan_dates import day_and_hours, days_and_hours, hours, year_in
from xiqiao.imports.cells.readers import paragraphs
from xiqiao.imports.formats.workbook import unpack
from xiqiao.imports.tables.reader import read_workbook

READ = [
    (hours, "０９：３０", "09:30"),
    (hours, "09:30:00", "09:30"),
    (hours, "0时5分", "00:05"),
    (hours, "下午12:30", "12:30"),
    (hours, "23:59", "23:59"),
    (hours, "9点整", "09:00"),
    (hours, "9点半", "09:30"),
    (hours, "下午2点半", "14:30"),
    (hours, "下午15:00", "15:00"),
    (hours, "中午1时", "13:00"),
    (hours, "中午11:30", "11:30"),
    (hours, "晚上7:30", "19:30"),
    (hours, "2:30 PM", "14:30"),
    (hours, "9am", "09:00"),
    (hours, "14:30—16:00", "14:30-16:00"),
    (hours, "14：30至16：00", "14:30-16:00"),
    (hours, "下午2:30-4:00", "14:30-16:00"),
    (hours, "上午9-11时", "09:00-11:00"),
    (hours, "2-4点", "14:00-16:00"),
    (hours, "上午9时-下午4时", "09:00-16:00"),
    (hours, "上午10:00—14:00", "10:00-14:00"),
    (hours, 0.395833333333333, "09:30"),  # as Excel keeps it
    (hours, {"d": "2026-12-05", "t": "15:00"}, "15:00"),
    (hours, None, None),
    (hours, "全天", None),
    (day_and_hours, "2026年12月5日（星期六）", "2026-12-05"),
    (day_and_hours, "2026年12月6日星期天下午3时", "2026-12-06 15:00"),
    (day_and_hours, "2026.12.5 15:00", "2026-12-05 15:00"),
    (day_and_hours, "2026-12-05 15:00:00", "2026-12-05 15:00"),
    (day_and_hours, "2026年12月5日14:30-16:00", "2026-12-05 14:30-16:00"),
    (day_and_hours, "20261205", "2026-12-05"),
    (day_and_hours, 46361, "2026-12-05"),
    (day_and_hours, {"d": "2026-12-05", "t": "15:00"}, "2026-12-05 15:00"),
    (days_and_hours, "2026-12-5 14:30-16:00", "2026-12-05 14:30-16:00"),
    (days_and_hours, "2027.9.10-2027.9.12", "2027-09-10/2027-09-12"),
    (days_and_hours, "2027-9-10 至 2027-9-12", "2027-09-10/2027-09-12"),
    (days_and_hours, "2027年10月1日至3日", "2027-10-01/2027-10-03"),
    (days_and_hours, "2027年9月10日（周五）—9月12日（周日）", "2027-09-10/2027-09-12"),
    (days_and_hours, "2027年12月30日至1月2日", "2027-12-30/2028-01-02"),
    (paragraphs(20), "一\r\n二\x0b", "一\n二"),
    (paragraphs(20), 12, "12"),
]
REFUSED = [
    (hours, "9", "请写成"),
    (hours, 46361.625, "请写成"),
    (hours, "9:60", "请写成"),
    (hours, "24:00", "请写成"),
    (hours, "待定", "请写成"),
    (hours, "上午15:00", "请写成"),
    (hours, "9:00-10:00-11:00", "请写成"),
    (hours, "晚上12时", "第二天"),
    (hours, "9:00-9:00", "结束时间不晚于开始时间"),
    (hours, {"e": "#N/A"}, "公式出错"),
    (day_and_hours, "12月5日", "请写成"),
    (day_and_hours, "2026年12月", "写到哪一天"),
    (day_and_hours, "2026年12月5日（星期五）", "12月5日是星期六，写的是星期五"),
    (day_and_hours, "2026年12月5日-7日", "请写成"),
    (days_and_hours, "2027年10月3日至1日", "结束日期不晚于开始日期"),
    (days_and_hours, "2027年1月", "写到哪一天"),
    (paragraphs(3), "一二三四", "最多 3 个字"),
]


@pytest.mark.parametrize(("reader", "cell", "value"), READ)
def test_usual_cell_formats_of_plans_are_parsed(reader, cell, value):
    assert reader(cell) == value


@pytest.mark.parametrize(("reader", "cell", "sentence"), REFUSED)
def test_ambiguous_cell_is_refused_with_advice(reader, cell, sentence):
    with pytest.raises(ValueError, match=sentence):
        reader(cell)


def test_year_is_read_from_a_plan_title_only_if_it_is_unambiguous():
    for title, year in {
        "西樵镇2027年党建工作活动计划表": 2027,
        "二〇二五年度台账": 2025,
        "东二2025台账": 2025,
        "一周安排（2027年3月1日—7日）": 2027,
        "2027年1月活动安排": 2027,
        "计划（2027年）": 2027,
        "2027年计划 填表日期：2026年12月1日": 2027,
        "西樵委〔2026〕12号 2027年计划": 2027,
        "2026—2027年计划": None,
        "党员名册": None,
        "440682202712": None,
    }.items():
        assert year_in(title) == year, title


@pytest.fixture
def rows_in(tmp_path):
    """Return a function that reads the rows of a workbook."""
    return lambda content: (
        read_workbook(unpack(on_disk(content, tmp_path), "计划.xlsx"), EventsImporter.columns, {}).rows
    )


def test_excel_date_with_a_hidden_year_takes_the_year_from_the_title(rows_in):
    def hide_years(page):
        for cell, pattern in (("B3", 'm"月"d"日";@'), ("B4", "m/d"), ("B5", "yyyy-mm-dd")):
            page[cell].number_format = pattern

    rows = [["标题", "日期"], *(["党课", date(2026, 3, day)] for day in (5, 6, 7))]
    for title, years in (("2027年计划", [2027, 2027, 2026]), ("计划", [2026] * 3)):
        content = book([[title], *rows], arrange=hide_years)
        read = rows_in(content)
        assert [row.values["day"] for row in read] == [f"{year}-03-0{day}" for day, year in enumerate(years, 5)]


def test_chinese_excel_date_format_is_read_as_a_date(rows_in):
    content = book([["2027年计划"], ["标题", "日期"], ["党课", date(2026, 3, 5)]])
    with ZipFile(io.BytesIO(content)) as old, ZipFile(changed := io.BytesIO(), "w") as new:
        for name in old.namelist():
            part = old.read(name)
            new.writestr(name, part.replace(b'"164" fontId', b'"58" fontId') if name == "xl/styles.xml" else part)
    read = rows_in(changed.getvalue())
    assert [row.values["day"] for row in read] == ["2027-03-05"]


def test_excel_date_formatted_as_a_month_is_read_as_the_whole_month(rows_in):
    """Typed as 2027年4月 it is kept as the first of April."""

    def show_months(page):
        for cell, pattern in (("B2", 'yyyy"年"m"月"'), ("B3", "yyyy/m"), ("B4", "mmm-yy"), ("B5", "yyyy/m/d")):
            page[cell].number_format = pattern

    days = [date(2027, 4, day) for day in (1, 1, 1, 1, 16)]
    content = book([["标题", "日期"], *(["党课", day] for day in days)], arrange=show_months)
    read = rows_in(content)
    assert [row.values["day"] for row in read] == ["2027-04-01..2027-04-30"] * 3 + ["2027-04-01", "2027-04-16"]


@given(st.text(alphabet="0123456789:时点半上下午晚-至 周六2026年月日", max_size=20))
def test_date_and_time_parsers_do_not_crash_on_any_text(cell):
    for reader in (hours, day_and_hours, days_and_hours):
        with suppress(ValueError):
            assert isinstance(reader(cell), str | None)


# -- the table of a plan


def test_native_excel_date_and_time_cells_are_read_as_event_times(rows_in):
    at_once = datetime(2026, 12, 5, 14, 59, 59, 999999)  # noqa: DTZ001  # as Excel keeps 15:00
    rows = [["党课", date(2026, 12, 5), time(14, 30), time(16)], ["义诊", "2026年12月5日（周六）"], ["红歌", at_once]]
    content = book([["标题", "日期", "开始时间", "结束时间"], *rows])
    read = rows_in(content)
    spans = [[f"{local(moment):%d %H:%M}" for moment in times_of(row.values)[:2]] for row in read]
    assert spans == [["05 14:30", "05 16:00"], ["05 00:00", "06 00:00"], ["05 15:00", "05 17:00"]]


#: Cell; its events, if it has several.
MEETINGS = """
1.支委会 2.主题党日
1、召开支委会，研究计划；2、主题党日：植树
①党课②支部党员大会
（一）支委会（二）清洁家园
一、支委会；二、主题党日
1.支委会 2.庆七一、重温入党誓词
支委会 党小组会 | 支委会 | 党小组会
支委会、主题党日（参观樵园、植树） | 支委会 | 主题党日（参观樵园、植树）
1.学习文件 2.讨论转正
党日：1.植树 2.读书
1.植树
党课、读书
第2次党员大会
3.5公里健步走
学习二十大、三中全会精神
"""


def test_imported_cell_is_split_only_if_it_contains_a_list_of_meetings():
    for cell, *titles in cases(MEETINGS):
        assert split_meetings(cell) == (titles or [cell])


def test_plan_year_defaults_to_next_year_from_october_on():
    assert [EventsImporter().likely_year(date(2026, month, 30)) for month in (9, 10)] == [2026, 2027]


def test_status_cell_saying_not_cancelled_is_not_imported_as_cancelled():
    cancelled = ["已取消", "取消", "因场地不可用取消"]
    others = ["未取消", "不取消", "没有取消", "暂不予取消", "已完成", None]
    assert [cell for cell in cancelled + others if read_state(cell)] == cancelled
