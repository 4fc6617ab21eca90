"""One cell as a value: what is read, what is refused and how it is said. Nothing is guessed."""

from functools import partial

from hypothesis import given

from tests.imports.books import anything
from tests.imports.staged import attempt
from xiqiao.imports.cells.dates import Of1904, birth, date_or_year, first_day, partial_date, whole_date
from xiqiao.imports.cells.model_columns import column_of
from xiqiao.imports.cells.names import split_people
from xiqiao.imports.cells.plan_dates import (
    day_and_hours,
    day_by_weekday,
    days_and_hours,
    hours,
    in_figures,
    is_yearless,
    with_year,
    year_in,
)
from xiqiao.imports.cells.readers import choice, paragraphs, person_name, phone, shown_text, text, title, yes_no
from xiqiao.members.importing.importer import standing_reader
from xiqiao.resources.models import Place

capacity = column_of(Place, "capacity").read
in_2027 = partial(with_year, year=2027)

#: A reader, a value, and the cells that it reads so.
READ = [
    (capacity, 1, "约1人"),
    (capacity, 100000, 100000),
    (capacity, 60, "60.0", "60人左右"),
    (capacity, None, ""),
    (choice({"（甲） 乙": 1}), 1, "(甲)乙"),
    (date_or_year, "1986", "1986 年", 1986),
    (day_and_hours, "2026-07-01 09:00", "2026年7月1号9时", {"d": "2026-07-01", "t": "09:00"}),
    (day_and_hours, "2026-07-05", "2026年7月5日（星期天）下午", "2026-7-5 全天", 20260705),
    (day_and_hours, None, "周三"),
    (day_by_weekday, "2026-07-05", "2026年7月5日 周日", 20260705),
    (days_and_hours, "2027-12-30/2028-01-02", "2027年12月30日（周一） 至 1月2日", "2027.12.30-2028.1.2"),
    (days_and_hours, "2027-09-10/2027-09-12", "2027.9.10-9.12", "2027年9月10日至12日"),
    (first_day, "2021-01", "2021年", "2021-2026"),
    (first_day, None, "五年"),
    (first_day, "2024-07", "2024.7 - 2027.7", "2024年7月至今", 2024.7),
    (hours, "14:30", {"d": "2026-07-01", "t": "14:30"}, 0.604166, "2:30 PM"),
    (hours, "14:00-16:00", "下午2-4点", "下午2时至4时", "14:00~16:00"),
    (hours, None, "全天", "无"),
    (in_2027, "2027年3月4日", 3.4, 3.04),
    (in_2027, "2027年3月1日", 3.01),
    (in_2027, "2027年3月", " 三月份"),
    (in_2027, {"d": "2027-03-05", "t": "09:00"}, {"d": "2026-03-05", "t": "09:00"}),
    (in_figures, "12月", "十二月"),
    (in_figures, "10月", "十月"),
    (is_yearless, False, 13.5, 3.125, {"d": "2026-07-01"}, 0.5),
    (is_yearless, True, 12.31, 1.15, " 三月"),
    (paragraphs(5), "甲\n乙", "甲\n乙"),
    (paragraphs(5), "12", 12.0),
    (
        partial_date,
        "1986-07-01",
        "1986/7/1",
        "19860701",
        19860701,
        "1986-07-01 00:00:00",
        {"d": "1986-07-01"},
        "1986年7月1日 星期二",
        "1986年7月1日（支部大会）",
        Of1904(30132),
        31594,
        "1986-7-1 9:30",
    ),
    (partial_date, "1985-07", "85.7", 85.7),
    (partial_date, "2006-07-01", "2006.7.1转正"),
    (partial_date, "1985-07-01", "85/7/1"),
    (partial_date, "2005-07-01", "05.7.1"),
    (
        partial_date,
        "1986-07",
        "1986年7月",
        "1986.07",
        "１９８６．０７",
        1986.07,
        1986.7,
        "198607",
        198607,
        Of1904(1986.07),
    ),
    (partial_date, "1986-12", 1986.12),
    (partial_date, None, 0, "1900/1/0", None, "  ", "无", "暂无"),
    (partial_date, "2012-07-01", "2012-06-30 23:59:17"),
    (partial_date, "2012-06-30", "2012-06-30 23:59:59"),
    (partial_date, "2005-07", "Jul-05"),
    (partial_date, "1930-12", "Dec-30"),
    (partial_date, "2029-03-05", "5-Mar-29"),
    (partial_date, "2026-03-05", "March 5, 2026"),
    (partial_date, "1900-03-01", 61),
    (partial_date, "2119-01-11", 80000),
    (partial_date, "1962-08", "1962年8月（64岁）"),
    (person_name, "王明", "王 明", "王　明", "王\u200b明", "王\n明", "王明*", "王明 外出务工"),
    (person_name, "欧阳丽华", " 欧阳丽华 "),
    (person_name, "阿依古丽·买买提", "阿依古丽·买买提", "阿依古丽．买买提"),
    (person_name, "何秀英（大）", "何秀英(大)"),
    (person_name, "𠮷田明", "𠮷田明"),
    (person_name, "何秀英", "何秀英（女）"),
    (person_name, "Li Ming", "Li\nMing"),
    (person_name, "王小明", "王小\n明"),
    (person_name, "王" * 40, "王" * 40),
    (person_name, None, ""),
    (phone, "13900010042", "1234567/13900010042", "75786800011/13900010042", "0757-8688001/13900010042/13800001234"),
    (
        phone,
        "13800001234",
        13800001234,
        "１３８００００１２３４",
        "138 0000 1234",
        "+8613800001234",
        "86-13800001234",
        "13800001234、13900001234",
        "13800001234/0757-86886989",
        "13800001234（661234）",
        "1380000123413900001234",
    ),
    (phone, "075786800011", 75786800011),
    (phone, None, "无", "无/无"),
    (phone, "075786881234", "0757/86881234"),
    (phone, "1234567", "1234567/86880001"),
    (phone, "400123456789012", "400123456789012"),
    (shown_text, "#REF!", {"e": "#REF!"}),
    (shown_text, "（很长的数字）", {"long": True}),
    (shown_text, "###", " ### "),
    (split_people, ["陈小二", "陈小三"], "陈小二 陈小三", "陈小二, 陈小三"),
    (split_people, ["陈小二（书记）", "陈小三"], "陈小二（书记） 陈小三"),
    (split_people, ["欧阳 小丽华"], "欧阳 小丽华"),
    (split_people, ["陈 小二 陈小三"], "陈 小二 陈小三"),
    (split_people, ["陈二", "买买提·江"], "陈二、买买提·江、"),
    (split_people, ["陈二、女"], "陈二、女"),
    (split_people, ["陈二，由支部推荐的"], "陈二，由支部推荐的"),
    (split_people, ["陈小二（甲、乙）", "陈小三"], "陈小二（甲、乙）；陈小三"),
    (split_people, ["陈二 买买提艾力"], "陈二 买买提艾力"),
    (split_people, ["陈二", "欧阳丽华"], "陈二 欧阳丽华"),
    (split_people, ["陈二、买买提艾力江"], "陈二、买买提艾力江"),
    (standing_reader("是否转正"), "full", "是"),
    (standing_reader("是否转正"), "probationary", "否"),
    (standing_reader("是否预备党员"), "probationary", "是"),
    (text(20), None, 0),
    (text(20), "0", "0"),
    (text(20), "40", "40.0"),
    (text(20), "版本1.0", "版本1.0"),
    (text(20), "12", Of1904(12)),
    (text(20), "999999999999999", 10**15 - 1),
    (text(5), "甲 乙", " 甲\n乙 "),
    (text(5), "12", 12),
    (text(5), "1.5", 1.5),
    (text(5), "五个字内容", "五个字内容"),
    (text(5), "否", False),
    (text(5), None, " "),
    (title(20), None, "无"),
    (title(20), "A 座 1", "A 座 1"),
    (title(60), "东二党员活动室", "东二\n党员活动室"),
    (year_in, None, "投资2000万元以上项目", "2026年总结和2027年计划", "〔2026〕12号"),
    (year_in, 2027, "二〇二七年计划", "２０２７年计划 2027"),
    (yes_no, "yes", True),
    (yes_no, "no", "否", "×"),
    (yes_no, None, " "),
]
#: A reader, words of its sentence, and the cells that it refuses so.
REFUSED = [
    (birth, "只写了年份", "1986年"),
    (capacity, "1 到 100000 之间", "100001人", 0),
    (day_and_hours, "3月5日是星期五，写的是星期四", "2027年3月5日（周四）9:00"),
    (day_by_weekday, "是星期五", "2027年3月5日（周四）"),
    (days_and_hours, "结束日期不晚于", "2027年12月30日至2027年1月2日", "2027.9.10-9.8"),
    (days_and_hours, "结束日期不晚于开始日期", "2027年3月5日至5日"),
    (days_and_hours, "每次单独一行", "2026年5月8日、9日"),
    (hours, "读不出时间", 0.9999, "9:00-10:00-11:00", 9, 1.5),
    (hours, "结束时间不晚于", "9:00-9:00"),
    (paragraphs(20), "没有显示全", "########"),
    (in_2027, "3月3日还是3月30日", 3.3),
    (partial_date, "读不出日期", 1900, 1986, 0.5, 999999, 2200, 60, 80001),
    (partial_date, "分不清是1月还是10月", 1986.1),
    (partial_date, "请写成", "1986年", "05-7-1", "女", True),
    (partial_date, "没有这一天", "1986-13-1", "1986-2-30"),
    (partial_date, "年份", "1800-1-1"),
    (partial_date, "可能差一天", "2026-06-30T16:00:00.000Z"),
    (person_name, "姓名只能是文字", "王明3", "13800001234", "王" * 41, "待定"),
    (person_name, "只能填一个人", "何秀英\n王明"),
    (phone, "只能是数字", "abc", "123456", "4001234567890123"),
    (phone, "两个号码连在一起", {"long": True}),
    (phone, "11 位", "138000012345"),
    (phone, "这里是 10 位", "1380000123"),
    (text(20), "超过15位", 10**15, 4.40682198601011e17, -(10**15)),
    (text(20), "公式出错（#REF!）", {"e": "#REF!"}),
    (text(20), "没有显示全", "1.39E+10"),
    (text(5), "最多 5 个字", "六个字的内容"),
    (whole_date, "写到哪一天", "1986.07"),
    (yes_no, "可填", "也许"),
]


def test_cell_readers_parse_common_spellings():
    for reader, value, *cells in READ:
        for cell in cells:
            assert reader(cell) == value, cell


def test_cell_readers_refuse_ambiguous_input_with_advice():
    for reader, words, *cells in REFUSED:
        for cell in cells:
            assert words in str(attempt(reader, cell)[1]), cell


@given(anything)
def test_cell_readers_return_a_plain_value_or_an_error_message(cell):
    for reader in (
        text(50),
        person_name,
        partial_date,
        whole_date,
        phone,
        yes_no,
    ):
        value, sentence = attempt(reader, cell)
        assert sentence is None or sentence.endswith("。")
        assert value is None or isinstance(value, str | int | bool)


def test_corrected_cell_value_has_a_remark_about_the_original():
    for reader, cell, remark in [
        (phone, 75786800011, "表里是 75786800011"),
        (phone, "86-13800001234", "表里是 86-13800001234"),
        (phone, "138-0000-1234", ""),
        (phone, "13800001234、13900001234", "表里有两个号码，取了前一个。"),
        (partial_date, {"d": "2012-07-01", "was": "2012-06-30 23:59"}, "表里是 2012-06-30 23:59"),
        (partial_date, "2012-06-30 23:59:17", "表里是 2012-06-30 23:59:17"),
        (partial_date, "31594", "表里是 31594"),
        (partial_date, "19867", "表里是 19867，如果是指1986年7月，请改成 1986-7"),
        (day_and_hours, "2026-7-5 下午", "表里只写“下午”，定了几点请补上"),
    ]:
        assert getattr(reader(cell), "remark", "") == remark
