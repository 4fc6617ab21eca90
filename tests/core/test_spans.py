"""Spans of days that overlap, touch or last."""

from datetime import date

from xiqiao.core.spans import within, without

FIRST, LAST = date(2026, 1, 1), date(2026, 3, 31)


def test_parts_that_touch_are_one():
    parts = [(date(2026, 2, 1), None), (date(2025, 1, 1), date(2026, 1, 31))]
    assert within((FIRST, LAST), parts) == [(FIRST, LAST)]
    assert within((LAST, None), [*parts, (FIRST, None)]) == [(LAST, None)], "others that overlap each other count once"


def test_what_others_take_is_left_out():
    for until, other_spans, expected in [
        (LAST, [], [(FIRST, LAST)]),
        (LAST, [(date(2026, 1, 2), date(2026, 3, 30))], [(FIRST, FIRST), (LAST, LAST)]),
        (LAST, [(LAST, None)], [(FIRST, date(2026, 3, 30))]),
        (LAST, [(date(2025, 1, 1), date(2026, 1, 31))], [(date(2026, 2, 1), LAST)]),
        (None, [(date(2026, 2, 1), date(2026, 2, 28))], [(FIRST, date(2026, 1, 31)), (date(2026, 3, 1), None)]),
        (None, [(date(2026, 2, 1), None)], [(FIRST, date(2026, 1, 31))]),
        (LAST, [(FIRST, date(2026, 1, 31)), (date(2026, 2, 1), LAST)], []),
    ]:
        assert without((FIRST, until), other_spans) == expected, other_spans
