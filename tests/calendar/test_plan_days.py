"""Days as plans and notices write them."""

import pytest

from xiqiao.calendar.plan_days import OWN_WORDS, part_of_year, planned_apart, planned_days
from xiqiao.core.characters import plain_signs
from xiqiao.imports.day_cells import FEASTS, is_yearless, with_year

PLANNED = [
    ("3月", ["2027-03-01..2027-03-31"]),
    ("2月份", ["2027-02-01..2027-02-28"]),
    ("1月上旬", ["2027-01-01..2027-01-10"]),
    ("12月底前", ["2027-12-21..2027-12-31"]),
    ("第三季度", ["2027-07-01..2027-09-30"]),
    ("年底前", ["2027-12-01..2027-12-31"]),
    ("1-3月", ["2027-01-01..2027-03-31"]),
    ("6月下旬至7月上旬", ["2027-06-21..2027-07-10"]),
    ("3月起", ["2027-03-01..2027-03-31"]),
    ("4月第一周", ["2027-04-01..2027-04-07"]),
    ("4月第1周", ["2027-04-01..2027-04-07"]),
    ("4月最后一周", ["2027-04-24..2027-04-30"]),
    ("4月第二个周末", ["2027-04-10..2027-04-11"]),
    ("国庆期间", ["2027-10-01..2027-10-07"]),
    ("暑假期间", ["2027-07-01..2027-08-31"]),
    ("“七一”前后", ["2027-06-28..2027-07-04"]),
    ("“七一”建党节前夕", ["2027-06-24..2027-06-30"]),
    ("春节前", ["2027-01-30..2027-02-05"]),
    ("元旦、春节期间", ["2027-01-01..2027-02-12"]),
    ("3月12日前后", ["2027-03-09..2027-03-15"]),
    ("4月1日至15日之间", ["2027-04-01..2027-04-15"]),
    ("4月1日至15日", ["2027-04-01/2027-04-15"]),
    ("3月5日", ["2027-03-05"]),
    ("重阳节", ["2027-10-08"]),
    ("4月第二个周六", ["2027-04-10"]),
    ("4月第一周星期五", ["2027-04-02"]),
    ("3月、6月", ["2027-03-01..2027-03-31", "2027-06-01..2027-06-30"]),
    ("3、6月各一次", ["2027-03-01..2027-03-31", "2027-06-01..2027-06-30"]),
    ("3月5日、12日", ["2027-03-05", "2027-03-12"]),
    ("3月5日（周五）和4月2日（周五）", ["2027-03-05", "2027-04-02"]),
    ("每季度", ["2027-01-01..2027-03-31", "2027-04-01..2027-06-30", "2027-07-01..2027-09-30", "2027-10-01..2027-12-31"]),
    ("每月第一个周五", [f"2027-{month:02d}-{day:02d}" for month, day in enumerate((1, 5, 5, 2, 7, 4, 2, 6, 3, 1, 5, 3), 1)]),
    ("每月25日", [f"2027-{month:02d}-25" for month in range(1, 13)]),
    ("每月20日前", [f"2027-{month:02d}-20" for month in range(1, 13)]),
    ("5月中旬（3天）", ["2027-05-11..2027-05-20"]),
    ("7月份，为期一周左右", ["2027-07-01..2027-07-31"]),
    ("每月中旬（半天）", [f"2027-{month:02d}-11..2027-{month:02d}-20" for month in range(1, 13)]),
    ("5月12日至14日（三天）", ["2027-05-12/2027-05-14"]),
]  # fmt: skip


@pytest.mark.parametrize(("written", "days"), PLANNED)
def test_an_open_day_takes_the_time_in_which_it_can_be(written, days):
    parts = planned_apart(written)
    assert all(is_yearless(part) for part in parts), "so that the title says it"
    assert [planned_days(with_year(part, 2027)).partition(OWN_WORDS)[0] for part in parts] == days


@pytest.mark.parametrize(
    ("written", "days"),
    [
        ("5月前", "2027-05-01..2027-05-31"),
        ("10月中旬（重阳节）", "2027-10-11..2027-10-20"),
        ("元旦、春节前", "2026-12-25..2027-02-05"),
        ("2月份（春节前）", "2027-02-01..2027-02-05"),
        ("9月文化周期间", "2027-09-01..2027-09-30"),
        ("5月12日（3天）", "2027-05-12"),
    ],
)
def test_words_that_say_more_than_was_read_stay(written, days):
    found = planned_days(with_year(written, 2027))
    assert found.split(OWN_WORDS) == [days, plain_signs(written)]


@pytest.mark.parametrize("cell", ["2027-4", "2027.4", "2027年4月份", 2027.4, {"d": "2027-04-01", "dayless": True}])
def test_a_month_is_open_however_the_workbook_keeps_it(cell):
    assert planned_days(cell) == "2027-04-01..2027-04-30"


@pytest.mark.parametrize(
    ("written", "way"),
    [
        ("全年", "写月份"),
        ("7月至3月", "写月份"),
        ("2月第五周", "写月份"),
        ("3月5日（周四）", "是星期五"),
        ("每周五", "系列活动"),
        ("春节、七一前", "分成几行"),
    ],
)
def test_what_is_no_day_says_where_it_belongs(written, way):
    with pytest.raises(ValueError, match=way):
        planned_days(with_year(written, 2027))


def test_each_feast_that_the_reader_knows_has_its_day():
    for name in FEASTS.split("|"):
        assert part_of_year(f"2027年{name}"), name
