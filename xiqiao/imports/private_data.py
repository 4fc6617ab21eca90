"""Remove ID numbers and addresses from a sheet before it is stored."""

import re
from dataclasses import replace
from typing import Any

from xiqiao.core import phones
from xiqiao.core.characters import plain_signs
from xiqiao.imports.cells import shown_text
from xiqiao.imports.columns import HEADER_WITHIN, Header, plain_header
from xiqiao.imports.header_matcher import HeaderMatcher
from xiqiao.imports.header_rows import find_header
from xiqiao.imports.headings import forbidden_word
from xiqiao.imports.layout import UnreadLayout, unread_layout
from xiqiao.imports.raw_sheets import RawSheet

#: Least number of digits of an ID number.
ID_DIGITS = 15
#: ID number in one piece, with spaces (440682 19800501 1234), or in another grouping that `phones` knows.
ID_NUMBER = re.compile(
    r"\d{15,}[XxＸｘ]?|(?<!\d)\d{6}[\s-]*\d{4}[\s-]*\d{4}[\s-]*\d{3}[\dXxＸｘ]|" + phones.ID_NUMBER.pattern
)
#: Stored instead of a numeric cell that may be an ID number. `cells.text_of` refuses it with a sentence.
LONG_NUMBER = {"long": True}
TWO_PHONES = re.compile(r"(?<!\d)(1[3-9]\d{9})(1[3-9]\d{9})(?!\d)")


def without_private_data(sheet: RawSheet, headers: HeaderMatcher) -> RawSheet:
    """Empty the columns of ID numbers and addresses, and remove ID numbers from all other cells.

    The header of such a column is kept, so that the preview can say why the column is not read.
    """
    header = find_header(sheet, headers)
    has_cards = unread_layout(sheet, header, headers) is UnreadLayout.CARDS
    forbidden_indexes = _forbidden_indexes(sheet, header)
    if header and headers.is_of_members:  # in other lists, a bare 地址 may be that of a place or a video
        forbidden_indexes |= {index for index, levels in header.levels.items() if "地址" in plain_header(levels[-1])}

    def cleaned_cell(number: int, index: int, cell: Any) -> Any:
        if has_cards:  # an address may be in any cell, so only the labels are kept
            return cell if plain_header(shown_text(cell)) in headers.by_header else None
        is_in_header = header is not None and header.first <= number <= header.last
        if index in forbidden_indexes and not is_in_header:
            return forbidden_word(shown_text(cell))  # keep only a word like 住址: the user may make this row the header
        return _without_id_number(cell)

    rows = [
        (number, is_hidden, [cleaned_cell(number, index, cell) for index, cell in enumerate(cells)])
        for number, is_hidden, cells in sheet.rows
    ]
    return replace(sheet, rows=rows)


def _forbidden_indexes(sheet: RawSheet, header: Header | None) -> set[int]:
    """Return the columns that are never read. Without a header, any of the first rows may name them."""
    indexes = {
        index
        for number, _, cells in sheet.rows[: HEADER_WITHIN + 1]
        if header is None or header.first <= number <= header.last
        for index, cell in enumerate(cells)
        if forbidden_word(shown_text(cell))
    }
    if header:  # a header may span several columns
        indexes |= {index for index, levels in header.levels.items() if any(map(forbidden_word, levels))}
    return indexes


def _without_id_number(cell: Any) -> Any:
    if isinstance(cell, str) and len(cell) >= ID_DIGITS:
        phones_apart = TWO_PHONES.sub(r"\1、\2", cell)  # two phones that are run together look like an ID number
        text = ID_NUMBER.sub("", phones_apart)
        plain_text, count = ID_NUMBER.subn("", plain_signs(text))  # other dashes, or invisible characters
        return plain_text if count else text
    return LONG_NUMBER if isinstance(cell, int | float) and abs(cell) >= 10 ** (ID_DIGITS - 1) else cell
