"""The office pastes the notice as it is published: which days are read out of it, what is doubted, what is refused."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from tests.calendar.notice_texts import NOTICES
from tests.support.helpers import cases
from xiqiao.calendar.days.holiday_notice import read_notice
from xiqiao.calendar.days.holidays import HOLIDAYS, INCOMPLETE_NOTICE, KIND_LABELS, HolidayYear


def read(text):
    """Return the days of a text for 2027, and its doubts other than missing festivals. ⏎ is a line break."""
    reading = read_notice(text.replace("⏎", "\n"), 2027)
    days = "，".join(f"{day} {KIND_LABELS[kind]} {name}" for day, (kind, name) in reading.days.items())
    return days.replace("2027-", ""), [doubt for doubt in reading.doubts if "不在放假日里" not in doubt]


@pytest.mark.parametrize("year", [2024, 2025, 2026])
def test_real_holiday_notice_parses_to_the_bundled_days(year):
    assert HolidayYear(year).parse(NOTICES[year]) == HOLIDAYS.of(year).first[0].value


@pytest.mark.parametrize("year", sorted(NOTICES))
def test_real_notices_give_warnings_only_for_their_advisory_sentences(year):
    found = read_notice(NOTICES[year], year).doubts
    advice = {2024: ["鼓励各单位结合带薪年休假"], 2025: ["根据2024年11月修订", "据此对放假调休原则"]}.get(year, [])
    assert len(found) == len(advice)
    assert all(words in sentence for words, sentence in zip(advice, found, strict=True))


def test_holiday_notice_warnings_list_missing_festivals_and_ignored_sentences():
    text = "请安排好值班休息。10月25日印发。2027-1-2 放假 元旦。元旦：1月1日放假。2月6日上班。4月5日、5月1日、6月9日、9月15日放假"
    assert HolidayYear(2027).doubts(text) == [
        "春节（2027年2月6日）不在放假日里。",
        "国庆节（2027年10月1日）不在放假日里。",
        INCOMPLETE_NOTICE.format(2027),
        "以下内容不是放假日，没有读入：请安排好值班休息；10月25日印发；2027-1-2放假元旦。",
    ]
    assert HolidayYear(2019).doubts(NOTICES[2019]) == HolidayYear(2019).doubts("尚未公布")[1:] == []


DAYS = """
一、元旦：1月1日放假。 | 01-01 休 元旦
元旦节:1月1日(周五)放假1天,不调休. | 01-01 休 元旦
元旦：１月１日（周五）放假１天，不调休。 | 01-01 休 元旦
元旦 12月31日至1月2日放假调休，共3天。 | 2026-12-31 休 元旦，01-01 休 元旦，01-02 休 元旦
元旦：2026年12月31日至2027年1月1日放假 | 2026-12-31 休 元旦，01-01 休 元旦
2026年12月30日至31日放假。共2天 | 2026-12-30 休 放假，2026-12-31 休 放假
2026年12月31日至1月1日放假 | 2026-12-31 休 元旦，01-01 休 元旦
冬至：12月22日放假 | 12-22 休 冬至
元旦：共3天。1月1日放假 | 01-01 休 元旦
1、元旦：1月1日—2日放假；其中，1月3日（星期天）上班 | 01-01 休 元旦，01-02 休 元旦，01-03 班 元旦调休
五一劳动节：4月30日、5月1日和3日放假 | 04-30 休 劳动节，05-01 休 劳动节，05-03 休 劳动节
清明：4月4日（农历廿八，周日）放假 | 04-04 休 清明节
春节：1月30日（周六）补班 | 01-30 班 春节调休
春节：2月20日、⏎21日上⏎班 | 02-20 班 春节调休，02-21 班 春节调休
端午节：⏎6月9日（周三）放⏎假1天，不调休 | 06-09 休 端午节
中秋节、国庆节：9月15日至16日放假 | 09-15 休 中秋节，09-16 休 国庆节
国庆节：9月15日、10月1日放假 | 09-15 休 国庆节，10-01 休 国庆节
2027-1-1\t休\t元旦⏎2027-1-3\t班\t元旦调休 | 01-01 休 元旦，01-03 班 元旦调休
2027年1月1日，休，元旦⏎2027/1/3 周日 班 元旦调休 | 01-01 休 元旦，01-03 班 元旦调休
尚未公布⏎2027-1-1 休 元旦⏎五一：5月1日放假 | 01-01 休 元旦，05-01 休 劳动节
国庆节放假通知⏎10月1日至2日放假调休。10月9日（周六）上班。 | 10-01 休 国庆节，10-02 休 国庆节，10-09 班 国庆节调休
关于国庆节放假的通知：⏎10月2日放假，10月9日上班。 | 10-02 休 国庆节，10-09 班 国庆节调休
各村、各单位：⏎10月1日至2日放假 | 10-01 休 国庆节，10-02 休 国庆节
放假时间：10月1日放假。⏎调休上班：10月9日上班。 | 10-01 休 国庆节，10-09 班 国庆节调休
10月9日上班，10月1日至2日放假。 | 10-09 班 放假调休，10-01 休 国庆节，10-02 休 国庆节
国庆节：10月2日放假。调休安排：10月9日上班。 | 10-02 休 国庆节，10-09 班 国庆节调休
劳动节：5月1日放假。⏎10月1日放假。10月9日上班。 | 05-01 休 劳动节，10-01 休 国庆节，10-09 班 国庆节调休
元旦：1月1日放假。春节：1月31日上班。 | 01-01 休 元旦，01-31 班 春节调休
"""
DOUBTS = """
元旦：1月1日至3日放假，共4天。 | 元旦写的是共4天，数下来是3天。
春节：2月1日至21日放假2天。 | 春节写的是共2天，数下来是21天。
元旦：1月1日（星期天）放假。 | 2027年1月1日是周五，写的是周天。
2027-1-1 周四 休 元旦 | 2027年1月1日是周五，写的是周四。
元旦：1月8日上班。 | 2027年1月8日（元旦调休）是周五，本来就要上班。
元旦：1月2日放假。春节：1月2日放假。 | 2027年1月2日写了两次，按“元旦”记。
元旦：1月1日放假。2月3日起正常上班。 | 这句没有全读懂，请自己核对：“2月3日起正常上班”
1月1日放假，1月2日照常公休。 | 这句没有全读懂，请自己核对：“1月1日放假,1月2日照常公休”
"""
REFUSALS = """
现将2026年的安排通知如下 | 这是2026年的放假安排，不是2027年的
2028年部分节假日安排 | 这是2028年的放假安排
元旦：2月30日放假 | 2027年2月30日不是一天
2026-11-30 休 冬休 | 2026年11月30日不在2027年
2027-13-1 休 元旦 | 不是一天
2025-12-31 休 元旦 | 不在2027年
2028-1-1 休 元旦 | 不在2027年
元旦：1月1日放假。1月1日上班。 | 既写了放假又写了上班
春节：2月7日至6日放假 | 从后往前
春节：2月1日至22日放假 | 太长
春节：7日放假 | 没有写月份
今年没有消息。 | 没有读出放假日
"""


def test_holiday_sentence_or_list_line_is_parsed_into_named_days():
    for text, days in cases(DAYS):
        assert read(text) == (days, []), text
    assert read("元旦：1月2日放假。春节：1月2日放假。")[0] == "01-02 休 元旦", "the first name stays"


def test_inconsistent_holiday_notice_is_parsed_with_a_warning():
    for text, sentence in cases(DOUBTS):
        days, doubts = read(text)
        assert days, text
        assert doubts == [sentence]


def test_impossible_holiday_notice_is_refused_with_a_message():
    for text, sentence in cases(REFUSALS):
        with pytest.raises(ValueError, match=sentence):
            HolidayYear(2027).parse(text)


pieces = st.sampled_from(
    [
        "元旦",
        "：",
        "1月",
        "31日",
        "至",
        "、",
        "（周六）",
        "放假",
        "调休",
        "上班",
        "，",
        "。",
        "共3天",
        "2027年",
        "\n",
        " 休 ",
        "2027-1-1",
        "(",
        ")",
        "其中",
    ]
)


@given(st.one_of(st.text(max_size=80), st.lists(pieces, max_size=25).map("".join)))
@example("九九年")
@example("9999999年1月1日放假")
@example("٣月٣日放假")
@example("2027-1-1 休 " + "节" * 60)
def test_holiday_notice_parser_accepts_any_text_or_raises_a_readable_error(text):
    try:
        said, found = "", read_notice(text, 2027).days
    except ValueError as error:
        said, found = str(error), {}
    assert said == "" or said.endswith("。")
    assert all(0 < len(name) <= 20 for _, name in found.values())


def test_holiday_notice_with_too_many_dates_is_refused():
    with pytest.raises(ValueError, match="日子太多了"):
        read_notice("元旦：1月" + "1日、" * 2000 + "2日放假。", 2026)
