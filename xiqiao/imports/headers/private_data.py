"""Remove ID numbers and addresses from a sheet before it is stored."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from xiqiao.core.text import phones
from xiqiao.core.text.characters import plain_signs
from xiqiao.imports.cells.columns import HEADER_WITHIN, Header, plain_header
from xiqiao.imports.cells.readers import shown_text
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.headings import forbidden_word
from xiqiao.imports.headers.layout import UnreadLayout, unread_layout
from xiqiao.imports.headers.matcher import HeaderMatcher
from xiqiao.imports.headers.rows import find_header, texts_of_row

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

    The header of such a column is kept, so that the preview can say why the column is not read. A repeated header may
    name further such columns, which are emptied down to the next header.

    A sheet of cards (`UnreadLayout.CARDS`) loses everything but its labels, since an address may be in any cell.
    The paragraphs below a Word table are dropped for the same reason; no list reads them.
    """
    header = find_header(sheet, headers)
    has_cards = unread_layout(sheet, header, headers) is UnreadLayout.CARDS
    private_in_sheet = _private_indexes(sheet, header, headers)
    private_in_block = set[int]()

    def cleaned_cell(cell: Any, *, is_private: bool) -> Any:
        if has_cards:
            return cell if plain_header(shown_text(cell)) in headers.by_header else None
        # Keep only a word like 住址: the user may make this row the header.
        return forbidden_word(shown_text(cell)) if is_private else without_id_number(cell)

    rows = []
    for number, is_hidden, cells in sheet.rows:
        if header and header.first <= number <= header.last:
            private_indexes = private_in_block = set()
        else:
            if header and _repeats_header(cells, header, headers):
                texts = texts_of_row(sheet, number, cells)
                private_in_block = {index for index, text in texts.items() if _is_private(text, headers)}
            private_indexes = private_in_sheet | private_in_block
        cleaned_cells = [cleaned_cell(cell, is_private=index in private_indexes) for index, cell in enumerate(cells)]
        rows.append((number, is_hidden, cleaned_cells))
    return replace(sheet, rows=rows, texts_below=(), had_texts_below=sheet.had_texts_below or bool(sheet.texts_below))


def _repeats_header(cells: Sequence[Any], header: Header, headers: HeaderMatcher) -> bool:
    """Return whether a row has a known header, such as 姓名, in a required column."""
    return any(
        column.is_required and index < len(cells) and plain_header(shown_text(cells[index])) in headers.by_header
        for index, column in header.columns.items()
    )


def _is_private(text: str, headers: HeaderMatcher) -> bool:
    """Return whether a header names ID numbers or home addresses.

    A bare 地址 counts only in a list of members: elsewhere it may be the address of a place.
    """
    return bool(forbidden_word(text)) or (headers.is_of_members and "地址" in plain_header(text))


def _private_indexes(sheet: RawSheet, header: Header | None, headers: HeaderMatcher) -> set[int]:
    """Return the indexes of the columns of ID numbers and addresses. Without a header, any top row may name them."""
    indexes = {
        index
        for number, _, cells in sheet.rows[: HEADER_WITHIN + 1]
        if header is None or header.first <= number <= header.last
        for index, cell in enumerate(cells)
        if forbidden_word(shown_text(cell))
    }
    if header:  # a header may span several columns
        indexes |= {
            index
            for index, levels in header.levels.items()
            if any(map(forbidden_word, levels)) or _is_private(levels[-1], headers)
        }
    return indexes


def without_id_number(cell: Any) -> Any:
    if isinstance(cell, str) and len(cell) >= ID_DIGITS:
        phones_apart = TWO_PHONES.sub(r"\1、\2", cell)  # two phones that are run together look like an ID number
        text = ID_NUMBER.sub("", phones_apart)
        plain_text, count = ID_NUMBER.subn("", plain_signs(text))  # other dashes, or invisible characters
        return plain_text if count else text
    return LONG_NUMBER if isinstance(cell, int | float) and abs(cell) >= 10 ** (ID_DIGITS - 1) else cell
