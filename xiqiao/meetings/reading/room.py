"""Blank space for handwriting ("room") in a Word file: which empty lines and tall rows are kept, and how they shrink.

These patterns only propose. Their result is written into the text, where the recorder can change it.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from math import ceil
from typing import NamedTuple

from xiqiao.documents.blocks import Block, Gap, Grid, Text, text_of_runs
from xiqiao.documents.word import width_of
from xiqiao.meetings.reading.formatted_text import JOIN_MARKS, LEAST_ROOM, LINE_BREAK, MOST_ROOM, blocks_of
from xiqiao.meetings.reading.repeated_lines import ROW_LABEL

#: Stands among the lines where a page begins or a picture stands, which empty lines may only make way for.
NEW_PAGE = "\f"
_SIGNATURE = re.compile("签[名字到]")
#: A label below which many people sign. A single signature fits beside its label.
_FOR_MEMBERS = re.compile("(?!.*(?:主持|记录人|书记)).*(?:签[名字到]|人员|党员).{0,20}[:：]$")
_MARKS = re.compile(r"\[(?:/?粗|/?表格|换行|并左|并上)\]|[\s｜]")
_BREAKS = re.compile(rf"((?:{re.escape(LINE_BREAK)}){{{LEAST_ROOM},}})(?=([^｜])?)")
#: Most characters of the labels of a row, and most empty lines that are no mere filling of a page.
_LONGEST_LABELS = 40
_LONGEST_GAP = 8
#: Characters of a printed line.
_LINE_LENGTH = 31
#: Least room to sign in the table form, about 3 cm.
_LEAST_IN_TABLE_FORM = 4
#: More lines than these never fit one page.
_MOST_LINES_OF_A_PAGE = 72
#: Points of a line of room.
_ROOM_LINE = 22.4


class _Page(NamedTuple):
    """Space for the text on one page, as measured for 18 members. Heights are points, and widths characters."""

    height: int
    line: float
    line_width: int
    cell_line: float
    row_borders: int
    table_width: int


#: The page of the Word file and that of a browser, for her own form and for the table form.
_OWN_PAGES = (_Page(577, 22.4, _LINE_LENGTH, 19.2, 2, 37), _Page(552, 22, 39, 17, 6, 39))
_TABLE_PAGES = (_Page(268, 29, 28, 22.4, 2, 31), _Page(310, 22, 41, 17, 6, 39))


def _words(text: str) -> str:
    """Remove formatting tags, cell separators and white space: "[粗]签 名：[/粗]" gives "签名："."""
    return _MARKS.sub("", text)


def without_filling(lines: Iterable[str]) -> Iterator[str]:
    """Yield the lines without `NEW_PAGE` and empty ones, except three or more below a colon: space for handwriting.

    A gap that is very long, at a page break or at the end probably only fills the page. It stays only below a label for
    many signatures.
    """
    label = ""
    count = 0
    is_filling = False
    for line in lines:
        if line == NEW_PAGE:
            is_filling = True
        elif line:
            yield from _room_below(label, count, is_filling=is_filling or count > _LONGEST_GAP)
            yield line
            label, count, is_filling = line, 0, False
        else:
            count += 1
    yield from _room_below(label, count, is_filling=True)


def with_last_room(text: str) -> str:
    """Strip the empty lines at the end of a text, or keep them as [换行] tags if they are space for handwriting.

    "签名：" and three line breaks give "签名：" and three lines of [换行]. After "散会。" they are stripped.
    """
    written = text.rstrip()
    count = text.count("\n", len(written))
    room = _room_below(written.rpartition("\n")[2], count, is_filling=count > _LONGEST_GAP)
    return written + f"\n{LINE_BREAK}" * len(room)


def _room_below(label: str, count: int, *, is_filling: bool) -> list[str]:
    """Return the empty lines to keep for handwriting, out of `count` below the line `label`; at most `MOST_ROOM`.

    None stay if they are too few or the label ends in no colon. If they probably only fill the page (`is_filling`),
    they stay only below a label for many signatures.
    """
    if count < LEAST_ROOM or not (words := _words(label)).endswith((":", "：")):
        return []
    return [] if is_filling and not _asks_members(words) else [""] * min(count, MOST_ROOM)


def _asks_members(words: str) -> bool:
    """Return whether the words end in a label for many signatures: 党员签名：, but not 主持人签名：."""
    last_clause = re.split("[。；;:：]", words[-_LONGEST_LABELS:-1])[-1] + words[-1:]
    return bool(_FOR_MEMBERS.match(last_clause))


def with_room(cells: Sequence[str], height: int) -> list[str]:
    """Return the cells of a table row, with those to fill in by hand padded by [换行] tags to `height` lines.

    ["签名", ""] at a height of 5 gets four tags in its second cell. A low row stays as it is.
    """
    texts = list(cells)
    for index in _cells_to_fill_in(cells) if height > LEAST_ROOM else ():
        lines = cells[index].split(LINE_BREAK)
        count = height - sum(_line_count(_words(line)) for line in lines)
        if count >= LEAST_ROOM:
            texts[index] = _limited_breaks(cells[index] + LINE_BREAK * min(count, MOST_ROOM), MOST_ROOM)
    return texts


def _cells_to_fill_in(cells: Sequence[str]) -> list[int]:
    """Return the indexes of a row's cells to fill in by hand: the blanks beside labels, or else the last cell.

    ["签名", ""] gives [1]. A row that is filled in already, such as ["地点", "祠堂"], gives [].
    """
    words = {index: _words(text) for index, text in enumerate(cells) if text not in JOIN_MARKS}
    if not words:
        return []
    last = max(words)
    text = "".join(words.values())
    if len(text) > _LONGEST_LABELS or "。" in text:
        return [last] if _asks_members(words[last] or text + "：" * (text[-1] not in ":：")) else []
    has_values = any(words[left] and words[right] for left, right in pairwise(words))
    is_blank = not has_values and words[last][-1:] in ("", ":", "：")
    blanks = [right for left, right in pairwise(words) if words[left] and not words[right]]
    return (blanks or [last]) if is_blank or _SIGNATURE.search(text) else []


def fitted(lines: Sequence[str], *, is_table_form: bool) -> str:
    """Join the lines into a text, and shrink its blank space for handwriting if it then prints on one page.

    Space for signatures shrinks last. The aim is one page in both Word and a browser, if possible with a line to spare,
    and else in a browser alone. If not even the least space fits, all of it stays.
    """
    least = _LEAST_IN_TABLE_FORM if is_table_form else LEAST_ROOM
    limits = [(MOST_ROOM, other) for other in (*range(MOST_ROOM, LEAST_ROOM, -2), 0)]
    limits += [(signing, 0) for signing in range(MOST_ROOM - 1, least - 1, -1)]
    is_short = sum(map(bool, lines)) <= _MOST_LINES_OF_A_PAGE
    texts = list(dict.fromkeys(_joined(lines, *limit) for limit in (limits if is_short else limits[:1])))
    if len(texts) == 1:
        return texts[0]
    word, browser = _TABLE_PAGES if is_table_form else _OWN_PAGES
    printed = {text: _printed_blocks(text, is_table_form=is_table_form) for text in texts}
    fitting_texts = (
        text
        for pages, spare in (((word, browser), _ROOM_LINE), ((word, browser), 0), ((browser,), 0))
        for text, blocks in printed.items()
        if all(sum(_height(block, page) for block in blocks) + spare <= page.height for page in pages)
    )
    return next(fitting_texts, texts[0])


def _joined(lines: Iterable[str], most_to_sign: int, most_other: int) -> str:
    """Join the lines, cutting blank space to `most_to_sign` lines at a label for signatures, else to `most_other`."""
    kept_lines = []
    most = most_other
    count = 0
    for line in lines:
        if words := _words(line):
            most = most_to_sign if _SIGNATURE.search(words) else most_other
        count = count + 1 if line in ("", LINE_BREAK) else 0
        if count <= most:
            kept_lines.append(_limited_breaks(line, most))
    text = "\n".join(kept_lines)
    return text + LINE_BREAK if text.endswith("\n") else text  # a form would strip empty lines at the end


def _limited_breaks(line: str, most: int) -> str:
    """Cut each run of three or more [换行] tags to at most `most`. Words after a run keep a line of their own."""
    return _BREAKS.sub(lambda run: LINE_BREAK * min(run[1].count(LINE_BREAK), most or bool(run[2])), line)


def _line_count(text: str, width: float = _LINE_LENGTH) -> int:
    """Estimate how many printed lines of `width` characters the text takes; at least 1."""
    return max(1, ceil(width_of(text) / max(1, width)))


def _printed_blocks(text: str, *, is_table_form: bool) -> list[Block]:
    """Return the blocks of a text, without the lines that the table form will probably omit as repeated."""
    return [
        block
        for block in blocks_of(text)
        if not (is_table_form and isinstance(block, Text) and ROW_LABEL.match(block.text))
    ]


def _height(block: Block, page: _Page) -> float:
    """Estimate the printed height of a block."""
    if isinstance(block, Grid):
        return sum(_row_height(block, index, page) for index in range(len(block.rows)))
    if isinstance(block, Gap):
        return _ROOM_LINE
    return page.line * sum(_line_count(f"　　{line}", page.line_width) for line in block.text.split("\n"))


def _row_height(grid: Grid, index: int, page: _Page) -> float:
    counts = [1.5 if index in grid.empty_rows else 1]
    shares = grid.shares
    for column, cell in enumerate(grid.rows[index]):
        if cell:
            width = page.table_width * sum(shares[column : column + cell.across]) / 100 - 1
            counts.append(sum(_line_count(text_of_runs(line), width) for line in cell.lines) / cell.down)
    return page.cell_line * max(counts) + page.row_borders
