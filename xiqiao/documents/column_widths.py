"""Widths of a sheet's columns that keep its print on A4 legible. All widths are in Excel's unit, about one digit."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

#: Width that fills a landscape page at 7 pt, even where LibreOffice replaces Calibri by a wider font.
LEGIBLE_WIDTH = 174
#: Room that a column needs besides its text.
PADDING = 2
#: Widths at which headers wrap: four, three and two Chinese characters.
_NARROW_HEADERS = (8, 6, 4)
#: Width at which long text is still easy to read, and the least to which it is narrowed, that of a date.
_EASY_TEXT = 24
_NARROWEST_TEXT = 10


class ColumnLayout(NamedTuple):
    widths: Sequence[int]
    pages_across: int


def fit_columns(headers: Sequence[int], texts: Sequence[int], *, widest: int, repeated: int) -> ColumnLayout:
    """Return column widths that fit on one printed page if possible, and the number of pages that they span.

    `headers` and `texts` give the width of each column's header and of its widest value. No column gets wider than
    `widest`. The first `repeated` columns are printed on every page.
    """

    def widths_at(header_limit: int, text_limit: int) -> list[int]:
        return [
            min(max(min(header, header_limit), min(text, text_limit)) + PADDING, widest)
            for header, text in zip(headers, texts, strict=True)
        ]

    for limits in _limits(widest):
        if sum(widths := widths_at(*limits)) <= LEGIBLE_WIDTH:
            return ColumnLayout(widths, pages_across=1)
    layouts = [
        ColumnLayout(widths, _count_pages(widths[repeated:], room=LEGIBLE_WIDTH - sum(widths[:repeated])))
        for widths in (widths_at(header_limit, _EASY_TEXT) for header_limit in _NARROW_HEADERS)
    ]
    return min(layouts, key=lambda layout: layout.pages_across)


def _limits(widest: int) -> Iterator[tuple[int, int]]:
    """Yield ever smaller pairs of (header width, text width). Headers shrink first, since they take only one row."""
    yield from ((limit, widest) for limit in range(widest, _NARROW_HEADERS[0], -2))
    for header_limit in _NARROW_HEADERS:
        yield from ((header_limit, limit) for limit in range(max(widest, _EASY_TEXT), _EASY_TEXT - 1, -2))
    yield from ((_NARROW_HEADERS[-1], limit) for limit in range(_EASY_TEXT, _NARROWEST_TEXT - 1, -2))


def _count_pages(widths: Sequence[int], room: int) -> int:
    pages = 1
    used = 0
    for width in widths:
        if used + width > room:
            pages += 1
            used = 0
        used += width
    return pages
