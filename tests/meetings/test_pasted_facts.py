"""Day, kinds and headings of a record, read from pasted minutes."""

from datetime import date

import pytest

from tests.meetings.conftest import kinds_of
from xiqiao.meetings.pasted_facts import kind_ids_in, meeting_day_in
from xiqiao.meetings.pasted_headings import headings_in


@pytest.mark.parametrize(
    ("text", "since", "day"),
    [
        ("", None, "2026-12-18"),
        ("学习", None, "None"),
        ("12月2日", None, "2026-12-02"),
        ("", date(2024, 1, 1), "None"),
        ("1月5日", date(2024, 1, 1), "2024-01-05"),
        ("12月20日", date(2024, 1, 1), "2024-12-20"),
        ("1月5日", date(2024, 12, 1), "2025-01-05"),
    ],
)
def test_a_day_without_a_year_is_near_its_period_or_today(text, since, day):
    assert str(meeting_day_in(text, since, date(2026, 12, 18))) == day


def test_kinds_are_read_from_the_heading_alone(context):
    kinds = kinds_of("party_lecture", "party_day")
    assert kind_ids_in("\n主题党日暨党课记录\n传达支委会记录") == [kind.id for kind in kinds]
    assert kind_ids_in("党课上说\n记录") == []


def test_numbered_headings_name_the_items_unless_they_are_formal():
    text = (
        "一、会议时间：晚上\n二、[粗]修水渠[/粗] ，先量\n　【议题3】其他村的经验\n四、：\n见五、\n十一、其他\n议题六："
        + "长" * 101
    )
    assert headings_in(text) == ["修水渠", "其他村的经验", "长" * 99 + "…"]
