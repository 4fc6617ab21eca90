"""One cell as a value: what is read, what is refused and how it is said. Nothing is guessed."""

from datetime import date
from functools import partial

import pytest
from hypothesis import given
from hypothesis import strategies as st

from xiqiao.imports import cells, date_cells, day_cells
from xiqiao.imports.described import column_of
from xiqiao.imports.names import split_people
from xiqiao.members.importer import standing_reader
from xiqiao.resources.models import Place

READ = [
    (date_cells.partial_date, "1986-7-1", "1986-07-01"),
    (date_cells.partial_date, "1986/7/1", "1986-07-01"),
    (date_cells.partial_date, "85.7", "1985-07"),
    (date_cells.partial_date, "2006.7.1转正", "2006-07-01"),
    (cells.title(60), "东二\n党员活动室", "东二党员活动室"),
    (date_cells.partial_date, 85.7, "1985-07"),
    (date_cells.partial_date, "85/7/1", "1985-07-01"),
    (date_cells.partial_date, "05.7.1", "2005-07-01"),
    (date_cells.partial_date, "1986.7.1", "1986-07-01"),
    (date_cells.partial_date, "1986年7月1日", "1986-07-01"),
    (date_cells.partial_date, "1986年7月", "1986-07"),
    (date_cells.partial_date, "1986.07", "1986-07"),
    (date_cells.partial_date, "１９８６．０７", "1986-07"),
    (date_cells.partial_date, "19860701", "1986-07-01"),
    (date_cells.partial_date, 19860701, "1986-07-01"),
    (date_cells.partial_date, "1986-07-01 00:00:00", "1986-07-01"),
    (date_cells.partial_date, {"d": "1986-07-01"}, "1986-07-01"),
    (date_cells.partial_date, 31594, "1986-07-01"),  # what Excel calls that day
    (date_cells.partial_date, 31594.0, "1986-07-01"),
    (date_cells.partial_date, 1986.07, "1986-07"),
    (date_cells.partial_date, 1986.12, "1986-12"),
    (date_cells.partial_date, 1986.7, "1986-07"),
    (date_cells.partial_date, "31594", "1986-07-01"),
    (date_cells.partial_date, "1986年7月1日 星期二", "1986-07-01"),
    (date_cells.partial_date, 0, None),  # a formula that leads to an empty cell
    (date_cells.partial_date, "1900/1/0", None),
    (cells.text(20), 0, None),
    (cells.text(20), "0", "0"),
    (cells.text(20), "40.0", "40"),
    (cells.title(20), "无", None),
    (day_cells.day_and_hours, "2026年7月1号9时", "2026-07-01 09:00"),
    (date_cells.first_day, "2021年", "2021-01"),
    (date_cells.partial_date, "2012-06-30 23:59:17", "2012-07-01"),
    (date_cells.partial_date, "2012-06-30 23:59:59", "2012-06-30"),
    (day_cells.year_in, "投资2000万元以上项目", None),
    (date_cells.partial_date, None, None),
    (date_cells.partial_date, "  ", None),
    (date_cells.partial_date, "无", None),
    (cells.person_name, "王 明", "王明"),
    (cells.person_name, "王　明", "王明"),
    (cells.person_name, " 欧阳丽华 ", "欧阳丽华"),
    (cells.person_name, "阿依古丽·买买提", "阿依古丽·买买提"),
    (cells.person_name, "阿依古丽．买买提", "阿依古丽·买买提"),
    (cells.person_name, "何秀英(大)", "何秀英（大）"),
    (cells.person_name, "𠮷田明", "𠮷田明"),
    (cells.person_name, "王\u200b明", "王明"),
    (cells.person_name, "王\n明", "王明"),
    (cells.person_name, "何秀英（女）", "何秀英"),
    (date_cells.partial_date, "198607", "1986-07"),
    (date_cells.partial_date, "Jul-05", "2005-07"),
    (date_cells.partial_date, "Dec-30", "1930-12"),
    (date_cells.partial_date, "5-Mar-29", "2029-03-05"),
    (date_cells.partial_date, "March 5, 2026", "2026-03-05"),
    (date_cells.first_day, "五年", None),
    (cells.text(20), "版本1.0", "版本1.0"),
    (cells.person_name, "Li\nMing", "Li Ming"),
    (cells.phone, "1234567/13900010042", "13900010042"),
    (day_cells.in_figures, "十二月", "12月"),
    (day_cells.is_yearless, 13.5, False),
    (day_cells.is_yearless, 3.125, False),
    (column_of(Place, "capacity").read, "约1人", 1),
    (column_of(Place, "capacity").read, 100000, 100000),
    (split_people, "陈小二 陈小三", ["陈小二", "陈小三"]),
    (split_people, "陈小二（书记） 陈小三", ["陈小二（书记）", "陈小三"]),
    (split_people, "陈小二, 陈小三", ["陈小二", "陈小三"]),
    (split_people, "欧阳 小丽华", ["欧阳 小丽华"]),
    (split_people, "陈 小二 陈小三", ["陈 小二 陈小三"]),
    (split_people, "陈二、买买提·江、", ["陈二", "买买提·江"]),
    (split_people, "陈二、女", ["陈二、女"]),
    (split_people, "陈二，由支部推荐的", ["陈二，由支部推荐的"]),
    (standing_reader("是否预备党员"), "是", "probationary"),
    (standing_reader("是否转正"), "是", "full"),
    (standing_reader("是否转正"), "否", "probationary"),
    (date_cells.partial_date, 198607, "1986-07"),
    (date_cells.partial_date, "1986年7月1日（支部大会）", "1986-07-01"),
    (date_cells.partial_date, "暂无", None),
    (date_cells.partial_date, date_cells.Of1904(30132), "1986-07-01"),
    (date_cells.partial_date, date_cells.Of1904(1986.07), "1986-07"),
    (cells.text(20), date_cells.Of1904(12), "12"),
    (cells.phone, 13800001234, "13800001234"),
    (cells.phone, 13800001234.0, "13800001234"),
    (cells.phone, "１３８００００１２３４", "13800001234"),
    (cells.phone, "138-0000-1234", "13800001234"),
    (cells.phone, "138 0000 1234", "13800001234"),
    (cells.phone, "+8613800001234", "13800001234"),
    (cells.phone, 75786800011, "075786800011"),
    (cells.phone, "无", None),
    (cells.phone, "无/无", None),
    (cells.phone, "0757/86881234", "075786881234"),
    (cells.phone, "86-13800001234", "13800001234"),
    (cells.phone, "13800001234、13900001234", "13800001234"),
    (cells.phone, "13800001234/0757-86886989", "13800001234"),
    (cells.phone, "75786800011/13900010042", "13900010042"),
    (cells.phone, "13800001234（661234）", "13800001234"),
    (cells.phone, "1380000123413900001234", "13800001234"),
    (cells.yes_no, True, "yes"),
    (cells.yes_no, "否", "no"),
    (cells.yes_no, "×", "no"),
    (cells.text(5), " 甲\n乙 ", "甲 乙"),
    (cells.text(5), 12, "12"),
    (cells.text(5), 1.5, "1.5"),
]
REFUSED = [
    (day_cells.days_and_hours, "2027年12月30日至2027年1月2日", "结束日期不晚于"),
    (day_cells.day_by_weekday, "2027年3月5日（周四）", "是星期五"),
    (day_cells.hours, 0.9999, "读不出时间"),
    (date_cells.partial_date, 1900, "读不出日期"),
    (cells.text(20), 10**15, "超过15位"),
    (day_cells.days_and_hours, "2027年3月5日至5日", "结束日期不晚于开始日期"),
    (day_cells.days_and_hours, "2027.9.10-9.8", "结束日期不晚于"),
    (partial(day_cells.with_year, year=2027), 3.3, "3月3日还是3月30日"),
    (day_cells.days_and_hours, "2026年5月8日、9日", "每次单独一行"),
    (date_cells.partial_date, 1986.1, "分不清是1月还是10月"),
    (date_cells.partial_date, "1986年", "请写成"),
    (date_cells.partial_date, "05-7-1", "请写成"),
    (date_cells.partial_date, 1986, "读不出日期"),
    (date_cells.partial_date, 0.5, "读不出日期"),
    (date_cells.partial_date, 999999, "读不出日期"),
    (date_cells.partial_date, "1986-13-1", "没有这一天"),
    (date_cells.partial_date, "1986-2-30", "没有这一天"),
    (date_cells.partial_date, "1800-1-1", "年份"),
    (date_cells.partial_date, "女", "请写成"),
    (date_cells.whole_date, "1986.07", "写到哪一天"),
    (cells.person_name, "王明3", "姓名只能是文字"),
    (cells.person_name, "13800001234", "姓名只能是文字"),
    (cells.person_name, "王" * 41, "姓名只能是文字"),
    (cells.person_name, "何秀英\n王明", "只能填一个人"),
    (cells.person_name, "待定", "姓名只能是文字"),
    (cells.phone, "abc", "只能是数字"),
    (cells.phone, {"long": True}, "两个号码连在一起"),
    (cells.phone, "138000012345", "11 位"),
    (cells.text(20), 4.40682198601011e17, "超过15位"),
    (cells.text(20), {"e": "#REF!"}, "公式出错（#REF!）"),
    (date_cells.partial_date, "2026-06-30T16:00:00.000Z", "可能差一天"),
    (cells.text(20), "1.39E+10", "没有显示全"),
    (cells.paragraphs(20), "########", "没有显示全"),
    (cells.text(5), "六个字的内容", "最多 5 个字"),
    (column_of(Place, "capacity").read, "100001人", "1 到 100000 之间"),
    (cells.yes_no, "也许", "可填"),
]


@pytest.mark.parametrize(("reader", "cell", "value"), READ)
def test_what_people_write_is_read(reader, cell, value):
    assert reader(cell) == value


@pytest.mark.parametrize(("reader", "cell", "sentence"), REFUSED)
def test_what_cannot_be_read_for_certain_is_refused_with_what_to_do(reader, cell, sentence):
    with pytest.raises(ValueError, match=sentence):
        reader(cell)


anything = st.one_of(
    st.none(),
    st.text(),
    st.integers(),
    st.floats(allow_nan=False, allow_infinity=False),
    st.booleans(),
    st.dates().map(lambda day: {"d": day.isoformat()}),
    st.sampled_from([{"e": "#N/A"}]),
)


@given(anything)
def test_a_reader_answers_a_plain_value_or_a_sentence_and_nothing_else(cell):
    for reader in (
        cells.text(50),
        cells.person_name,
        date_cells.partial_date,
        date_cells.whole_date,
        cells.phone,
        cells.yes_no,
    ):
        value, sentence = attempt(reader, cell)
        assert sentence is None or sentence.endswith("。")
        assert value is None or isinstance(value, str | int | bool)


def attempt(reader, cell):
    try:
        return reader(cell), None
    except ValueError as error:
        return None, str(error)


@given(st.dates(date(1930, 1, 1), date(2100, 1, 1)))
def test_a_day_reads_the_same_however_it_is_written(day):
    serial = (day - date_cells.SERIAL_START).days
    written = [day.isoformat(), f"{day.year}.{day.month}.{day.day}", f"{day.year}年{day.month}月{day.day}日", serial]
    assert {date_cells.partial_date(each) for each in written} == {day.isoformat()}


@pytest.mark.parametrize(
    ("read", "cell", "why"),
    [
        (cells.phone, 75786800011, "表里是 75786800011"),
        (cells.phone, "86-13800001234", "表里是 86-13800001234"),
        (cells.phone, "13800001234、13900001234", "表里有两个号码，取了前一个。"),
        (date_cells.partial_date, {"d": "2012-07-01", "was": "2012-06-30 23:59"}, "表里是 2012-06-30 23:59"),
        (date_cells.partial_date, "2012-06-30 23:59:17", "表里是 2012-06-30 23:59:17"),
        (date_cells.partial_date, "31594", "表里是 31594"),
        (date_cells.partial_date, "19867", "表里是 19867，如果是指1986年7月，请改成 1986-7"),
    ],
)
def test_a_value_that_reading_changes_says_what_stands_there(read, cell, why):
    assert read(cell).remark == why


def test_of_two_phones_below_one_header_the_mobile_is_read_and_the_other_named():
    found = cells.phone("0757-86880001\n13900010041")
    assert (found, "075786880001" in found.remark) == ("13900010041", True)
