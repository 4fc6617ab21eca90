"""Dates as people type them, and days of which perhaps only the month is known."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from xiqiao.core.clock import now
from xiqiao.core.dates import PartialDate, later, parse_day
from xiqiao.core.times.clock_errors import is_ahead

SUNDAY = date(2026, 12, 20)


@pytest.mark.parametrize(
    ("text", "expected"),
    {
        "2026-7-1": "2026-07-01", "2026.7.1": "2026-07-01", "2026/7/1": "2026-07-01", "２０２６年７月１日": "2026-07-01",
        "20260701": "2026-07-01", "26.7.1": "2026-07-01", "47年7月1日": "1947-07-01", "46.7.1": "2046-07-01", "二〇二六年七月一日": "2026-07-01",
        "12月18日": "2026-12-18", "12月18号": "2026-12-18", "12.18": "2026-12-18", "12-18": "2026-12-18",
        "1218": "2026-12-18", "十二月十八日": "2026-12-18", "12月18日（周五）": "2026-12-18", "12月18日星期五": "2026-12-18",
        "前天": "2026-12-18", "大前天": "2026-12-17", "昨日": "2026-12-19", "今日": "2026-12-20", "后天": "2026-12-22", "下下周二": "2026-12-29",
        "明年十月二十日": "2027-10-20", "十二月十八日周五": "2026-12-18", "本月5号": "2026-12-05", "1912.1.1以前": "1912-01-01",
        "1900-01-01": "1900-01-01", "2200-12-31": "2200-12-31",
        "18日": "2026-12-18", "今天": "2026-12-20", "昨天": "2026-12-19", "大后天": "2026-12-23", "明天": "2026-12-21",
        "周五": "2026-12-18", "上周五": "2026-12-11", "上个星期五": "2026-12-11", "上上周日": "2026-12-06",
        "下周一": "2026-12-21", "本周日": "2026-12-20", "礼拜天": "2026-12-20", "去年12月18日": "2025-12-18",
        "上个月5号": "2026-11-05", "12月25日前": "2026-12-25", "月底之前": "2026-12-31", "月底": "2026-12-31", "下月底": "2027-01-31", "2月底": "2027-02-28",
        "年底": "2026-12-31", "明年底": "2027-12-31", "三十一日": "2026-12-31", "1月5日": "2027-01-05",
        " 12 月 18 日 ": "2026-12-18", "12。18": "2026-12-18", "12——28": "2026-12-28", "12、28": "2026-12-28",
        "二零二六年十二月二十八日": "2026-12-28", "2026-12-28 00:00:00": "2026-12-28", "2026.12.28。": "2026-12-28",
    }.items(),
)  # fmt: skip
def test_parse_day_reads_common_date_formats(text, expected):
    assert parse_day(text, SUNDAY).isoformat() == expected


@pytest.mark.parametrize(
    ("text", "day", "expected"),
    [
        ("5月5日", "2026-12-20", "2026-05-05"), ("3月21日", "2026-12-20", "2026-03-21"), ("12月28日", "2027-01-04", "2026-12-28"),
        ("12月20日", "2026-12-20", "2026-12-20"), ("周五", "2026-12-16", "2026-12-11"), ("周五", "2026-12-18", "2026-12-18"),
        ("3月20日", "2026-12-20", "2026-03-20"), ("1月1日", "2026-12-31", "2026-01-01"),
        ("上周五", "2026-12-16", "2026-12-11"), ("本周五", "2026-12-16", "2026-12-18"), ("2026-12-25", "2026-12-20", "2026-12-25"),
    ],
)  # fmt: skip
def test_past_date_without_a_year_resolves_to_its_latest_occurrence(text, day, expected):
    assert parse_day(text, date.fromisoformat(day), is_past=True).isoformat() == expected


def test_timestamp_counts_as_future_only_if_more_than_five_minutes_ahead():
    at = now()
    assert [is_ahead(at + timedelta(seconds=seconds), at) for seconds in (-301, 300, 301)] == [False, False, True]


def test_adding_months_clamps_to_the_end_of_the_month():
    for start, months, end in [
        ("2024-02-29", 12, "2025-02-28"),
        ("2026-08-31", 6, "2027-02-28"),
        ("2026-03-31", -1, "2026-02-28"),
    ]:
        assert later(date.fromisoformat(start), months=months) == date.fromisoformat(end), start
    assert later(SUNDAY, years=2, months=1) == date(2029, 1, 20)


@pytest.mark.parametrize(
    ("text", "day", "expected"),
    [
        ("9月22日", "2026-12-20", "2026-09-22"),  # not quite ninety days ago
        ("9月21日", "2026-12-20", "2027-09-21"),
        ("12月5日", "2027-04-01", "2027-12-05"),  # the nearest was in the last year
        ("去年12月5日", "2026-12-20", "2025-12-05"),
    ],
)
def test_planned_date_without_a_year_prefers_the_future(text, day, expected):
    assert parse_day(text, date.fromisoformat(day), is_planned=True).isoformat() == expected


def test_relative_dates_are_resolved_from_today():
    for text, day, expected in [
        ("年底", "2026-06-12", "2026-12-31"),
        ("今年年底前", "2026-06-12", "2026-12-31"),
        ("周五", "2026-12-16", "2026-12-18"),
        ("2月29日", "2028-01-05", "2028-02-29"),
        ("2027年2月底", "2028-01-05", "2027-02-28"),
        ("2028年2月底", "2028-01-05", "2028-02-29"),
    ]:
        assert parse_day(text, date.fromisoformat(day)).isoformat() == expected, text


def test_invalid_date_is_refused_with_a_message():
    for sentence, texts in {
        "。$": ("", "尽快", "2026", "2026-7", "12月", "18", "2026-13-41", "0月1日", "周八", "1899-12-31", "2201-1-1", "今天" + " " * 59),
        "没有这一天，请核对年月日。": ("2027-2-29", "2月30日", "2028年6月31日", "2月29日"),
        "2026年12月18日是周五，请核对。": ("12月18日（周四）",),
    }.items():  # fmt: skip
        for text in texts:
            with pytest.raises(ValueError, match=sentence):
                parse_day(text, SUNDAY)


def test_field_for_past_dates_refuses_an_upcoming_day_typed_without_a_year():
    for text in ("12月30日", "1230", "25日"):
        with pytest.raises(ValueError, match="日还没有到；如果是以前的，请写全年月日。"):
            parse_day(text, SUNDAY, is_past=True)


@given(st.text("上下本这个周星期礼拜月底年号日〇一二十百-./()0123456789 ", max_size=12))
def test_parse_day_parses_or_refuses_any_text_without_crashing(text):
    sentence = "。"
    try:
        parse_day(text, SUNDAY)
    except ValueError as error:
        sentence = str(error)
    assert sentence.endswith("。")


@pytest.mark.parametrize(
    ("text", "iso"),
    {
        "1986-7-1": "1986-07-01", "1986.07.01": "1986-07-01", "1986/7/1": "1986-07-01", "1986年7月1日": "1986-07-01",
        "１９８６年７月": "1986-07", "1986.07": "1986-07", "1986-7": "1986-07", " 1986年7月1 ": "1986-07-01", "2000-2-29": "2000-02-29",
        "1990。7": "1990-07", "198607": "1986-07", "19860701": "1986-07-01", "一九八六年十二月二十一日": "1986-12-21",
        "1986——7——1": "1986-07-01", "二○○六年七月": "2006-07", "1986/7/1 0:00": "1986-07-01", "1986.7.": "1986-07", "19860700": "1986-07",
        "190010": "1900-10", "2200-12": "2200-12",
    }.items(),
)  # fmt: skip
def test_partial_date_reads_common_month_and_day_formats(text, iso):
    parsed = PartialDate.parse(text)
    assert (parsed.iso, parsed.is_rough) == (iso, len(iso) == 7)


@pytest.mark.parametrize(
    "text",
    ["", "1986-13", "1986-2-30", "1986-0-1", "7/1/1986", "1899-01-01", "2201-01", "约1986年", "-", "198613"],
)
def test_invalid_partial_date_is_refused_with_a_message(text):
    with pytest.raises(ValueError, match="。"):
        PartialDate.parse(text)


def test_partial_date_without_a_day_is_approximate_and_starts_on_the_1st():
    month = PartialDate.parse("1976.07")
    assert (month.first, month.is_rough, str(month)) == (date(1976, 7, 1), True, "1976年7月")
    day = PartialDate.of(date(1976, 7, 2))
    assert (day.first, day.is_rough, str(day)) == (date(1976, 7, 2), False, "1976年7月2日")


def test_partial_date_with_only_a_year_asks_for_the_month():
    for text in ("1986", "1986年", "一九八六年"):
        with pytest.raises(ValueError, match="只写了年份，请写成 1986-7 这样的年月。"):
            PartialDate.parse(text)


@pytest.mark.parametrize(
    ("text", "today", "since", "expected"),
    [
        ("周五", "2027-01-03", "2027-01-03", "2027-01-08"), ("周日", "2027-01-03", "2027-01-03", "2027-01-03"),
        ("星期五前", "2027-01-04", "2027-01-04", "2027-01-08"), ("5号", "2026-12-28", "2026-12-28", "2027-01-05"),
        ("二十八日", "2026-12-28", "2026-12-28", "2026-12-28"), ("31号", "2027-02-01", "2027-02-01", "2027-03-31"),
        ("5号（周二）", "2026-12-28", "2026-12-28", "2027-01-05"),
        # From a coming start.
        ("周五", "2027-01-03", "2027-03-01", "2027-03-05"), ("5号", "2027-01-03", "2027-03-10", "2027-04-05"),
        # From a meeting of this week or month, and from one long ago.
        ("周五", "2027-01-03", "2026-12-30", "2027-01-01"), ("5号", "2026-12-28", "2026-12-01", "2026-12-05"),
        ("周五", "2027-01-03", "2026-12-25", "2027-01-08"), ("5号", "2026-12-28", "2026-11-05", "2027-01-05"),
        # Other spellings name their own week or month.
        ("本周五", "2027-01-03", "2027-01-03", "2027-01-01"), ("下周一", "2027-01-03", "2027-01-03", "2027-01-04"),
        ("本月5号", "2026-12-28", "2026-12-28", "2026-12-05"), ("月底", "2026-12-28", "2026-12-28", "2026-12-31"),
        ("昨天", "2027-01-03", "2027-01-03", "2027-01-02"),
    ],
)  # fmt: skip
def test_deadline_without_week_or_month_is_the_next_such_day(text, today, since, expected):
    assert parse_day(text, date.fromisoformat(today), since=date.fromisoformat(since)).isoformat() == expected


@pytest.mark.parametrize(
    ("text", "message"), [("32号", "没有这一天"), ("0号", "没有这一天"), ("5号（周五）", "是周二")]
)
def test_impossible_deadline_is_refused(text, message):
    with pytest.raises(ValueError, match=message):
        parse_day(text, SUNDAY, since=SUNDAY)
