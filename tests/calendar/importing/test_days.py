"""Days as plans and notices write them."""

from datetime import date

import pytest

from tests.support.helpers import cases
from xiqiao.calendar.importing.days import OWN_WORDS, part_of_year, planned_days, split_days
from xiqiao.imports.cells.plan_dates import FEASTS, is_yearless, with_year

#: Cell of a plan for 2027; its days.
PLANNED = """
3月 | 03-01..03-31
2月份 | 02-01..02-28
1月上旬 | 01-01..01-10
12月底前 | 12-21..12-31
第三季度 | 07-01..09-30
年底前 | 12-01..12-31
1-3月 | 01-01..03-31
6月下旬至7月上旬 | 06-21..07-10
12月中旬至年底 | 12-11..12-31
第二季度至5月 | 04-01..05-31
3月起 | 03-01..03-31
4月第一周 | 04-01..04-07
4月第1周 | 04-01..04-07
4月最后一周 | 04-24..04-30
4月第二个周末 | 04-10..04-11
国庆期间 | 10-01..10-07
暑假期间 | 07-01..08-31
“七一”前后 | 06-28..07-04
“七一”建党节前夕 | 06-24..06-30
春节前 | 01-30..02-05
元旦、春节期间 | 01-01..02-12
3月12日前后 | 03-09..03-15
4月1日至15日之间 | 04-01..04-15
4月1日至15日 | 04-01/04-15
3月5日 | 03-05
重阳节 | 10-08
4月第二个周六 | 04-10
4月第一周星期五 | 04-02
3月、6月 | 03-01..03-31 | 06-01..06-30
3、6月各一次 | 03-01..03-31 | 06-01..06-30
3月5日、12日 | 03-05 | 03-12
3月5日（周五）和4月2日（周五） | 03-05 | 04-02
5月中旬（3天） | 05-11..05-20
7月份，为期一周左右 | 07-01..07-31
5月12日至14日（三天） | 05-12/05-14
三八、五一 | 03-08..05-01
3月初 | 03-01..03-10
3月上半月 | 03-01..03-15
2月下半月 | 02-16..02-28
3月末 | 03-21..03-31
下半年 | 07-01..12-31
年初 | 01-01..01-31
寒假 | 01-01..02-28
4季度 | 10-01..12-31
4月首周 | 04-01..04-07
4月第五周 | 04-29..04-30
4月第一个星期天 | 04-04
7月至七一 | 07-01
3月5日至7日前后 | 03-05/03-07
4月第二个周六上午9:00 | 04-10 09:00
3月、6月中旬 | 03-11..03-20 | 06-11..06-20
3月5日、4月2日、9日 | 03-05 | 04-02 | 04-09
"""
#: Cell; its days, the words that are kept, and the remark.
REMARKS = """
3月 | 2027-03-01..2027-03-31 | | 定了日子请改
5月内 | 2027-05-01..2027-05-31 | | 定了日子请改
3月12日前后 | 2027-03-09..2027-03-15 | | 定了日子请改
4月1日至15日之间 | 2027-04-01..2027-04-15 | | 定了日子请改
重阳节 | 2027-10-08 | | 请核对
重阳节当天 | 2027-10-08 | 重阳节当天 | 请核对
5月前 | 2027-05-01..2027-05-31 | 5月前 | 定了日子请改
10月中旬(重阳节) | 2027-10-11..2027-10-20 | 10月中旬(重阳节) | 定了日子请改
10月(重阳节) | 2027-10-01..2027-10-31 | 10月(重阳节) | 定了日子请改
元旦、春节前 | 2026-12-25..2027-02-05 | 元旦、春节前 | 定了日子请改
春节、元旦前后 | 2026-12-29..2027-02-09 | 春节、元旦前后 | 定了日子请改
2月份(春节前) | 2027-02-01..2027-02-05 | 2月份(春节前) | 定了日子请改
6月(七一前后) | 2027-06-28..2027-06-30 | 6月(七一前后) | 定了日子请改
5月12日(3天) | 2027-05-12 | 5月12日(3天) | 请核对
5月12日之内 | 2027-05-12 | 5月12日之内 | 请核对
"""
REFUSALS = """
全年 | 写月份
7月至3月 | 写月份
7月至完成 | 写月份
2月第五周 | 写月份
3月5日（周四） | 是星期五
每周五 | 系列活动
清明、六一前 | 分成几行
"""
FEAST_DAYS = (
    "元旦01-01 春节02-06 元宵02-20 学雷锋03-05 三八03-08 妇女03-08 植树03-12 清明04-05 五一05-01 劳动05-01 五四05-04 青年05-04 "
    "六一06-01 儿童06-01 端午06-09 七一07-01 建党07-01 八一08-01 建军08-01 教师09-10 中秋09-15 国庆10-01 重阳10-08 宪法12-04 "
    "寒假01-01 暑假07-01 暑期07-01"
)


def days_of(cell):
    return [
        planned_days(with_year(part, 2027)).partition(OWN_WORDS)[0].replace("2027-", "") for part in split_days(cell)
    ]


def test_vague_date_is_parsed_as_a_range_of_possible_days():
    for cell, *days in cases(PLANNED):
        assert all(map(is_yearless, split_days(cell))), "so that the title says it"
        assert days_of(cell) == days, cell
    assert days_of("3月5日\n4月2日") == ["03-05", "04-02"]
    assert [split_days(cell) for cell in ("5日、6日", "3月5日、待定")] == [["5日、6日"], ["3月5日、待定"]]


def test_vague_date_gets_a_remark_and_keeps_its_extra_words():
    for cell, days, words, advice in cases(REMARKS):
        found = planned_days(with_year(cell, 2027))
        assert (*found.partition(OWN_WORDS)[::2], found.remark) == (days, words, f"表里只写“{cell}”，{advice}")


@pytest.mark.parametrize("cell", ["2027-4", "2027.4", "2027年4月份", 2027.4, {"d": "2027-04-01", "dayless": True}])
def test_month_cell_is_read_as_the_whole_month_in_any_format(cell):
    assert planned_days(cell) == "2027-04-01..2027-04-30"


def test_text_that_is_not_a_date_is_refused_with_advice():
    for cell, way in cases(REFUSALS):
        with pytest.raises(ValueError, match=way):
            days_of(cell)
    with pytest.raises(ValueError, match="写月份"):
        planned_days("2127年春节前")


def test_each_known_festival_name_resolves_to_its_date():
    found = {f"{name}{part_of_year(f'2027年{name}')[0]:%m-%d}" for name in FEASTS.split("|")}
    assert found == set(FEAST_DAYS.split())


def test_part_of_year_parser_accepts_before_may_but_not_from_may():
    assert part_of_year("2027年5月前") == part_of_year("2027年 5月之前") == (date(2027, 5, 1), date(2027, 5, 31))
    assert part_of_year("2027年5月起") is None
