"""Spans of days that overlap, touch or last."""

from datetime import date

from xiqiao.core.times.spans import within, without


def days(first, last=None):
    """Return a span of days in January; without `last` it is open."""
    return date(2026, 1, first), last and date(2026, 1, last)


def test_date_span_intersection_merges_adjacent_and_overlapping_spans():
    parts = [days(11), days(1, 10)]
    assert within(days(5, 20), parts) == [days(5, 20)]
    assert within(days(20), [*parts, days(5)]) == [days(20)], "others that overlap each other count once"


def test_date_span_subtraction_returns_the_remaining_days():
    for span, others, expected in [
        (days(5, 20), [], [days(5, 20)]),
        (days(5, 20), [days(6, 19)], [days(5, 5), days(20, 20)]),
        (days(5, 20), [days(20)], [days(5, 19)]),
        (days(5, 20), [days(1, 10)], [days(11, 20)]),
        (days(5, 20), [days(5, 10), days(11, 20)], []),
        (days(5), [days(11, 15)], [days(5, 10), days(16)]),
        (days(5), [days(11)], [days(5, 10)]),
    ]:
        assert without(span, others) == expected, others
