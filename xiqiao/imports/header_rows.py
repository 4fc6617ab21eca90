"""Find the header of a sheet. Titles stand above it, and merged cells may give it several levels."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any

from openpyxl.utils import get_column_letter

from xiqiao.imports.cells import shown_text
from xiqiao.imports.columns import HEADER_WITHIN, Header, Headers, plain_header, spaceless
from xiqiao.imports.workbook import RawSheet

#: Most rows of a header of merged cells.
LEVELS_MOST = 3
#: Remarks beside a title, which are no headers: 填报单位：镇党建办, 截至2026年10月, 2026年12月1日.
BESIDE_TITLE = re.compile(r"[^:]{2,8}:.+|截[至止].*\d.*|\D{0,4}20\d\d[年.-]\d{1,2}.*|附[件表].{0,3}")
#: Most characters of a header over several columns. A longer text above the first columns is the title of a list.
LONGEST_GROUP = 8


def header_question(sheet: str) -> str:
    """Return the question for the header's row; the answer is its number, or "0" if there is none.

    The question is the stored key of its answer, and must not be reworded.
    """
    return f"“{sheet}”的表头在哪一行？"


def find_header(sheet: RawSheet, headers: Headers) -> Header | None:
    """Return the header of a sheet: as the person chose it, else the rows that name most columns.

    Return None if there is no table.
    """
    if answer := headers.answers.get(spaceless(header_question(sheet.name))):
        return _chosen_header(sheet, headers, answer)
    header = _best_header(sheet, headers)
    if header is None:
        return None
    # The header also has the rows below it with which its cells are merged.
    header_rows = range(header.first, header.last + 1)
    ends = [
        bottom
        for top, left, bottom, _ in sheet.merged
        if top in header_rows and header.last < bottom < top + LEVELS_MOST and left - 1 in header.columns
    ]
    return replace(header, last=max(ends)) if len(ends) * 2 >= len(header.columns) else header


def _chosen_header(sheet: RawSheet, headers: Headers, answer: str) -> Header | None:
    """Return the header in the row that a person chose. With "0" there is none, and letters name the columns."""
    words: dict[int, tuple[str, ...]]
    if answer == "0":
        width = max(len(cells) for _, _, cells in sheet.rows)
        filled_counts = {number: len(_line(sheet, number, cells)) for number, _, cells in sheet.rows}
        half_of_fullest = max(filled_counts.values()) / 2
        first = min((number for number, count in filled_counts.items() if count > half_of_fullest), default=1)
        last = first - 1
        words = {index: (f"{get_column_letter(index + 1)}列",) for index in range(width)}
    else:
        first = int(answer)
        last = first
        line = _line(sheet, first, sheet.by_number.get(first, []))
        words = {index: (word,) for index, word in line.items()}
    return Header(first=first, last=last, words=words, columns=headers.columns_of(words)) if words else None


def _best_header(sheet: RawSheet, headers: Headers) -> Header | None:
    """Return the rows at the top of the sheet that name most columns; None if they name too few."""
    best = None
    best_rank = (False, 0, 0, 0, 0)
    rows = sheet.rows[: HEADER_WITHIN + 1]
    lines = [_line(sheet, number, cells) for number, _, cells in rows]
    for last in range(len(rows)):
        for levels in range(1, min(last + 1, LEVELS_MOST) + 1):
            first = last + 1 - levels
            if any(_is_title(line, lines[first : last + 1]) for line in lines[first:last]):
                continue
            words = _words(lines[first : last + 1], is_text=not sheet.merged)
            columns = headers.columns_of(words)
            is_complete = not headers.missing(columns.values())
            rank = (is_complete, len(columns), len(set(words.values())), -levels, -last)
            if columns and rank > best_rank:
                best = Header(first=rows[first][0], last=rows[last][0], words=words, columns=columns)
                best_rank = rank
    if best is None:
        return None
    is_complete = best_rank[0]
    are_most_filled = len(best.words) * 2 > max(map(len, lines))
    return best if is_complete or len(best.columns) > 1 or are_most_filled else None


def _line(sheet: RawSheet, number: int, cells: Sequence[Any]) -> dict[int, str]:
    """Return the words of a row by column. A merged cell counts for each of its columns."""
    words = {index: word for index, cell in enumerate(cells) if plain_header(word := shown_text(cell))}
    for top, left, _, right in sheet.merged:
        if top == number and left - 1 in words:
            words |= dict.fromkeys(range(left - 1, right), words[left - 1])
    return words


def _is_title(line: Mapping[int, str], lines: Iterable[Mapping[int, str]]) -> bool:
    """Return whether a row is a title: one cell merged across all columns, or remarks beside a title."""
    if line and all(BESIDE_TITLE.fullmatch(spaceless(word)) for word in line.values()):
        return True
    if len({*line.values()}) != 1:
        return False
    word = next(iter(line.values()))
    indexes = [index for other_line in lines if other_line is not line for index in other_line]
    is_long = len(plain_header(word)) > LONGEST_GROUP and min(line) <= min(indexes, default=0)
    return is_long or (len(line) > 1 and all(line.keys() >= other_line.keys() for other_line in lines))


def _words(lines: Sequence[dict[int, str]], *, is_text: bool) -> dict[int, tuple[str, ...]]:
    """Return the headers at each index, from the top. `is_text`: the sheet was saved as text."""
    lines = [dict(line) for line in lines]
    if is_text:  # text has no merged cells, so that a header over several columns stands only above the first one
        for upper, lower in pairwise(lines):
            for index in sorted(lower):
                if index not in upper and index - 1 in upper and index - 1 in lower:
                    upper[index] = upper[index - 1]
    indexes = sorted({index for line in lines for index in line})
    return {index: tuple(dict.fromkeys(line[index] for line in lines if index in line)) for index in indexes}
