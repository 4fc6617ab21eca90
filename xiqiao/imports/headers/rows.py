"""Find the header of a sheet. It may have titles above it, and several levels of merged cells."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any

from openpyxl.utils import get_column_letter

from xiqiao.imports.cells.columns import HEADER_WITHIN, Header, plain_header, spaceless
from xiqiao.imports.cells.readers import shown_text
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.matcher import HeaderMatcher

#: Answer to `header_question` for a sheet without a header.
NO_HEADER_ROW = "0"
#: Most rows of a header.
LEVELS_MOST = 3
#: Remarks beside a title, which are no headers: 填报单位：镇党建办, 截至2026年10月, 2026年12月1日.
BESIDE_TITLE = re.compile(r"[^:]{2,8}:.+|截[至止].*\d.*|\D{0,4}20\d\d[年.-]\d{1,2}.*|附[件表].{0,3}")
#: Most characters of a header over several columns. A longer text above the first columns is the title of a list.
LONGEST_GROUP = 8


def header_question(sheet: str) -> str:
    """Return the question for the number of the header row. Its answer is stored under it, so do not reword it."""
    return f"“{sheet}”的表头在哪一行？"


def find_header(sheet: RawSheet, headers: HeaderMatcher) -> Header | None:
    """Return the sheet's header: the row that the user chose, or else the top rows that match most expected columns.

    Return None if no header is found.
    """
    if answer := headers.answers.get(spaceless(header_question(sheet.name))):
        return _chosen_header(sheet, headers, answer)
    header = _best_header(sheet, headers)
    if header is None:
        return None
    # If at least half of the header's cells are merged downwards, the header ends where they end.
    header_rows = range(header.first, header.last + 1)
    ends = [
        bottom
        for top, left, bottom, _ in sheet.merged
        if top in header_rows and header.last < bottom < top + LEVELS_MOST and left - 1 in header.columns
    ]
    return replace(header, last=max(ends)) if len(ends) * 2 >= len(header.columns) else header


def _chosen_header(sheet: RawSheet, headers: HeaderMatcher, answer: str) -> Header | None:
    """Return the header in the row that the user chose. Without a header row, the columns are named by letters."""
    levels: dict[int, tuple[str, ...]]
    if answer == NO_HEADER_ROW:
        width = max(len(cells) for _, _, cells in sheet.rows)
        filled_counts = {number: len(texts_of_row(sheet, number, cells)) for number, _, cells in sheet.rows}
        half_of_fullest = max(filled_counts.values()) / 2
        # The list begins with the first row that is well filled; the rows above it are titles.
        first = min((number for number, count in filled_counts.items() if count > half_of_fullest), default=1)
        last = first - 1
        levels = {index: (f"{get_column_letter(index + 1)}列",) for index in range(width)}
    else:
        first = last = int(answer)
        texts = texts_of_row(sheet, first, sheet.by_number.get(first, []))
        levels = {index: (word,) for index, word in texts.items()}
    return Header(first=first, last=last, levels=levels, columns=headers.columns_of(levels)) if levels else None


def _best_header(sheet: RawSheet, headers: HeaderMatcher) -> Header | None:
    """Return the one to three rows near the top that match most expected columns; None if too few match."""
    best = None
    best_rank = (False, 0, 0, 0, 0)
    is_best_complete = False
    rows = sheet.rows[: HEADER_WITHIN + 1]
    row_texts = [texts_of_row(sheet, number, cells) for number, _, cells in rows]
    for last in range(len(rows)):
        # The row directly below a complete header may be its lower level. Any later row may begin a second table.
        if best and is_best_complete and rows[last - 1][0] > best.last and _repeats(best, row_texts[last], headers):
            break
        for level_count in range(1, min(last + 1, LEVELS_MOST) + 1):
            first = last + 1 - level_count
            if any(_is_title(texts, row_texts[first : last + 1]) for texts in row_texts[first:last]):
                continue
            levels = _levels_by_index(row_texts[first : last + 1], has_merged_cells=bool(sheet.merged))
            columns = headers.columns_of(levels)
            is_complete = not headers.missing(columns.values())
            # Prefer all required columns, then more columns, more distinct headers, fewer levels, and a higher row.
            rank = (is_complete, len(columns), len(set(levels.values())), -level_count, -last)
            if columns and rank > best_rank:
                best = Header(first=rows[first][0], last=rows[last][0], levels=levels, columns=columns)
                best_rank = rank
                is_best_complete = is_complete
    if best is None:
        return None
    are_most_filled = len(best.levels) * 2 > max(map(len, row_texts))
    return best if is_best_complete or len(best.columns) > 1 or are_most_filled else None


def _repeats(header: Header, texts: Mapping[int, str], headers: HeaderMatcher) -> bool:
    """Return whether a row repeats the header: it has the same words apart from brackets, or the same columns.

    Equal words count from two columns on, and equal columns in other words from three.
    """
    words = {plain_header(header.levels[index][-1]) for index in header.columns}
    if len(words) > 1 and words <= {*map(plain_header, texts.values())}:
        return True
    columns = headers.columns_of({index: (word,) for index, word in texts.items()})
    return len(header.columns) > 2 and {*header.columns.values()} <= {*columns.values()}


def texts_of_row(sheet: RawSheet, number: int, cells: Sequence[Any]) -> dict[int, str]:
    """Return the texts of a row by column index. A merged cell counts for each of its columns."""
    texts = {index: text for index, cell in enumerate(cells) if plain_header(text := shown_text(cell))}
    for top, left, _, right in sheet.merged:
        if top == number and left - 1 in texts:
            texts |= dict.fromkeys(range(left - 1, right), texts[left - 1])
    return texts


def _is_title(texts: Mapping[int, str], header_rows: Iterable[Mapping[int, str]]) -> bool:
    """Return whether a row is a title: remarks, one cell merged across all columns, or one long text on the left."""
    if texts and all(BESIDE_TITLE.fullmatch(spaceless(word)) for word in texts.values()):
        return True
    if len({*texts.values()}) != 1:
        return False
    word = next(iter(texts.values()))
    indexes = [index for other_row in header_rows if other_row is not texts for index in other_row]
    is_long = len(plain_header(word)) > LONGEST_GROUP and min(texts) <= min(indexes, default=0)
    spans_header = len(texts) > 1 and all(texts.keys() >= other_row.keys() for other_row in header_rows)
    return is_long or spans_header


def _levels_by_index(header_rows: Sequence[dict[int, str]], *, has_merged_cells: bool) -> dict[int, tuple[str, ...]]:
    """Turn header rows into the distinct texts above each column, from the top, by column index.

    Without merged cells, as in a .csv, an upper text also covers the empty cells to its right.
    """
    rows = [dict(row) for row in header_rows]
    if not has_merged_cells:  # in a .csv, a header over several columns is only in the first of them
        for upper, lower in pairwise(rows):
            for index in sorted(lower):
                if index not in upper and index - 1 in upper and index - 1 in lower:
                    upper[index] = upper[index - 1]
    indexes = sorted({index for row in rows for index in row})
    return {index: tuple(dict.fromkeys(row[index] for row in rows if index in row)) for index in indexes}
