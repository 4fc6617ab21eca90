"""Sums and days as people write them; what can be read in two ways is refused."""

from datetime import date
from decimal import Decimal

import pytest

from xiqiao.matters.projects.parsing import amount_of, parse_milestone
from xiqiao.matters.projects.rules import money

TODAY = date(2026, 6, 1)


@pytest.mark.parametrize(
    ("text", "yuan"),
    [
        ("12.5万", 125_000), ("12。5万", 125_000), ("１２．５ 万元", 125_000), ("1,000元", 1000), ("￥30万元整", 300_000), ("约3百万元", 3_000_000),
        ("1,234,567.89", "1234567.89"), ("0", 0), ("10000", 10_000), ("0.5亿元", 50_000_000), ("5千", 5000), ("共人民币8百块左右", 800), ("2千万", 20_000_000),
    ],
)  # fmt: skip
def test_money_amount_is_parsed_in_its_common_spellings(text, yuan):
    assert amount_of(text) == Decimal(yuan)


@pytest.mark.parametrize("text", ["9999", "12万5千", "很多", "-3万", "1,00元", "3万-5万", "12 5万", "9" * 27])
def test_invalid_or_ambiguous_money_amount_raises_value_error(text):
    with pytest.raises(ValueError, match=text[:20]):
        amount_of(text)


def test_money_amount_is_formatted_compactly_without_rounding():
    for text in ("1万元", "1000元", "123456.78元", "0元", "10050元", "123.45万元"):
        assert money(amount_of(text)) == text
    assert money(None) == ""


@pytest.mark.parametrize(
    ("line", "day"),
    [
        ("2026-6-30 完成设计", date(2026, 6, 30)),
        ("6月30日前完成设计", date(2026, 6, 30)),
        ("6.30，完成设计", date(2026, 6, 30)),
        ("2026年6月底 完成设计", date(2026, 6, 30)),
        ("6月份之前完成设计", date(2026, 6, 30)),
        ("6月完成设计", date(2026, 6, 30)),
        ("6月末以前完成设计", date(2026, 6, 30)),
        ("2027.2 完成设计", date(2027, 2, 28)),
        ("12月5日：完成设计", date(2026, 12, 5)),
        ("2026—6—30 完成设计", date(2026, 6, 30)),
        ("6。30 完成设计", date(2026, 6, 30)),
        ("6 月 15 日完成设计", date(2026, 6, 15)),
        ("6月十五日 完成设计", date(2026, 6, 15)),
    ],
)
def test_parse_milestone_reads_common_date_formats(line, day):
    assert parse_milestone(line, TODAY) == (day, "完成设计")


@pytest.mark.parametrize("day", ["2026-06-30 ", "6月底 ", "6月30日前 "])
@pytest.mark.parametrize("name", ["前期设计", "日间照料中心开工", "3个村通水", "1号楼封顶", "长" * 20])
def test_parse_milestone_keeps_the_whole_name_when_it_directly_follows_the_date(day, name):
    assert parse_milestone(f"{day}{name}", TODAY) == (date(2026, 6, 30), name)


def test_milestone_name_keeps_a_first_character_that_could_be_read_as_a_date_suffix():
    assert parse_milestone("6月30日前期设计", TODAY) == (date(2026, 6, 30), "前期设计")


@pytest.mark.parametrize(
    "line",
    [
        "完成设计", "1. 完成设计", "6月30日", "6月30日前", "2026-2-30 完成设计", "11/30/2025 完成设计", "6.30 " + "长" * 21,
        "2026年6月 1号楼封顶", "6月1号楼封顶", "6月 3 个村通水", "6月初 开工", "6月1日至7月30日 施工", "6.1 - 7.30 施工",
        "6月 上旬 完成", "6月30日 至 7月5日 施工", "6月 十五日 完工", "6月30日、7月1日 施工", "6月30日，7月1日 施工", "6月30日：",
    ],
)  # fmt: skip
def test_invalid_milestone_line_is_refused_with_an_example(line):
    with pytest.raises(ValueError, match="请写成"):
        parse_milestone(line, TODAY)
