"""Odd input to the review of a round is refused with a sentence, or stored and harmless."""

import pytest

from tests.appraisal.results.helpers import closed

ADJUST = "/rounds/1/review/adjustments/new"
BONUS = {"station_id": 1, "indicator_id": "0", "points": "1", "reason": "创新", "minute": "3号"}


@pytest.fixture(autouse=True)
def results(in_db):
    in_db(closed)


def test_unicode_line_separator_in_a_reason_does_not_break_the_result_workbook(lin):
    """U+2028 is invisible, but ends a line for `str.splitlines`."""
    lin.post(ADJUST, status=303, **BONUS | {"reason": "创新\u2028做法"})
    lin.open("/rounds/1/results/summary.xlsx")
    assert "创新" in lin.open("/stations/1/star")


def test_invalid_bonus_points_and_oversized_result_ids_are_refused(lin):
    lin.open(f"/rounds/1/results/{2**63}", status=404)
    for points in ("sNaN", "NaN", "Infinity", "0", "1e1", "0.001", "101"):
        lin.post(ADJUST, status=422, **BONUS | {"points": points})


def test_minute_number_of_only_invisible_characters_is_refused(lin):
    for minute in ("\u200b", "\0"):
        assert "请写明评审会会议纪要编号" in lin.fill_in("/rounds/1", "/rounds/1/signing", minute=minute, status=422)
