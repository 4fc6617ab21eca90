"""Marks for bold words, lists and tables in plain text, and their form on papers.

    [粗]会议决定：[/粗]同意修缮方案。
    1. 先修屋顶
    • 换下旧梁
    [表格]
    项目｜金额（元）
    合计｜6168
    [/表格]

The browser writes these marks when somebody pastes minutes from Word or WPS (`static/js/writing/pasted-text.js`), so
drafts, versions and search need only plain text. Incomplete marks are shown as they were typed.

Cells are separated by ｜ or by tabs. In a cell, [换行] begins a new line, [并左] joins the cell to its left neighbour,
and [并上] joins it to the cell above.

Outside tables, room to write by hand is a line that has only [换行], or three or more empty lines below a colon.
"""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby, product, takewhile

from xiqiao.documents.blocks import Block, Cell, Entries, Gap, Grid, ListEntry, Run, Runs, Text, text_of

TABLE = "[表格]"
TABLE_END = "[/表格]"
LINE_BREAK = "[换行]"
JOINED_LEFT = "[并左]"
JOINED_ABOVE = "[并上]"
JOIN_MARKS = (JOINED_LEFT, JOINED_ABOVE)
#: Captures the words from [粗] to [/粗] within a line, provided that neither mark occurs in between.
BOLD = re.compile(r"\[粗\]((?:(?!\[/?粗\]).)+)\[/粗\]")
#: Captures the lines from [表格] to [/表格], provided that neither mark occurs in between.
#: Each mark has a line of its own; {0} stands for the spaces around it.
WHOLE_TABLE = re.compile(
    r"^{0}\[表格\]{0}\n((?:(?!{0}\[/?表格\]{0}$).*\n)*){0}\[/表格\]{0}$".format(r"[^\S\n]*"), re.MULTILINE
)
#: A line of a list begins with its indent, one of • 1. 1、 1） （1） ①, and a space.
LIST_MARK = re.compile(r"(　*)(?:•|\d{1,3}[.、．)）]|[(（]\d{1,3}[)）]|[①-⑳]) \S")
#: Most columns of a table in Word.
MOST_COLUMNS = 60
#: Least and most empty lines of room. Final papers are rendered with these and with `_ROOM`: keep them.
LEAST_ROOM = 3
MOST_ROOM = 14
#: Captures a colon at the end of a line, and the empty lines below it.
_ROOM = re.compile(
    r"([:：](?:{0}\[/粗\])?){0}((?:\n{0}(?:\[换行\]{0}(?![^\n])|(?=\n))){{{1},}})".format(r"[^\S\n]*+", LEAST_ROOM)
)


def blocks_of(text: str, *, has_room: bool = True) -> list[Block]:
    """Parse text with formatting tags such as [粗] and [表格] into paragraphs, lists and tables for printing.

    With `has_room`, blank space for handwriting is kept, as a `Gap` for each line. Other empty lines are dropped.
    """
    blocks: list[Block] = []
    for number, part in enumerate(WHOLE_TABLE.split(text)):  # every second part is a captured table
        blocks += _table(part, has_room) if number % 2 else _paragraphs(with_marked_room(part) if has_room else part)
    room = Text((Run(LINE_BREAK),))
    return [Gap(is_room=True) if has_room and block == room else block for block in blocks]


def with_marked_room(text: str) -> str:
    """Put the tag [换行] on three or more empty lines below a colon, which are space for handwriting.

    At most `MOST_ROOM` lines are kept of each run. Other empty lines stay as they are.
    """
    return _ROOM.sub(lambda room: room[1] + f"\n{LINE_BREAK}" * min(room[2].count("\n"), MOST_ROOM), text)


def plain_blocks(text: str) -> list[Block]:
    """Return each line as a paragraph, without reading any marks."""
    return [Text((Run(line.strip()),)) for line in text.split("\n") if line.strip()]


def without_marks(text: str) -> str:
    """Return the text without the tags for bold words and tables: [粗]决定：[/粗]修路 gives 决定：修路."""
    return text_of(blocks_of(text)) if "[" in text else text


def unformatted(text: str) -> str:
    """Strip the formatting tags for pattern matching. Table cells are joined by tabs, and a cell's lines by commas."""
    return "\n".join(filter(None, map(_text_of, blocks_of(text)))) if "[" in text else text


def _text_of(block: Block) -> str:
    """Return a block as plain text. In a table, tabs separate the cells and commas the lines of a cell."""
    if not isinstance(block, Grid):
        return block.text
    cells = (["，".join(cell.written_lines) if cell else "" for cell in row] for row in block.rows)
    return "\n".join(map("\t".join, cells))


def _paragraphs(text: str) -> Iterator[Block]:
    """Yield paragraphs and lists. The depth of a line counts from the least indented one of its list."""
    for is_list, group in groupby(text.split("\n"), lambda line: bool(LIST_MARK.match(line))):
        lines = list(group)
        if is_list:
            depths = [len(line) - len(line.lstrip("　")) for line in lines]
            least_depth = min(depths)
            entries = zip(lines, depths, strict=True)
            yield Entries(tuple(ListEntry(_runs(line.strip()), depth - least_depth) for line, depth in entries))
        else:
            yield from (Text(_runs(line.strip())) for line in lines if line.strip())


def _runs(text: str) -> Runs:
    """Split a line into bold and plain runs: [粗]决定：[/粗]修路 gives a bold 决定： and a plain 修路."""
    return tuple(Run(part, bool(number % 2)) for number, part in enumerate(BOLD.split(text)) if part)


def _table(text: str, has_room: bool) -> list[Block]:
    """Parse the lines between [表格] and [/表格] into a list of one `Grid`, with joined cells merged.

    Without rows, or with too many columns, the lines and both tags are returned as plain paragraphs.
    """
    lines = [line for line in text.split("\n") if line.strip()]
    rows = [[cell.strip() for cell in re.split("\t" if "\t" in line else "｜", line)] for line in lines]
    width = max(map(len, rows), default=0)
    if not 0 < width <= MOST_COLUMNS:
        return plain_blocks(f"{TABLE}\n{text}\n{TABLE_END}")
    texts = [row + [""] * (width - len(row)) for row in rows]
    cells: dict[tuple[int, int], Cell | None] = {}  # None for a place that another cell spans
    for row, column in product(range(len(texts)), range(width)):
        if (row, column) in cells:
            continue
        # A cell spans the joined cells to its right and below it.
        across = 1 + _count_marks(JOINED_LEFT, texts[row][column + 1 :])
        down = 1 + _count_marks(JOINED_ABOVE, (texts[y][column] for y in range(row + 1, len(texts))))
        _, *spanned_places = product(range(row, row + down), range(column, column + across))
        if all(texts[y][x] in JOIN_MARKS for y, x in spanned_places):
            cells |= dict.fromkeys(spanned_places)
        else:  # the span would hide a cell that is not joined
            across = down = 1
        cell_text = "" if texts[row][column] in JOIN_MARKS else texts[row][column]
        cells[row, column] = Cell(tuple(_runs(line.strip()) for line in cell_text.split(LINE_BREAK)), across, down)
    grid_rows = tuple(tuple(cells[row, column] for column in range(width)) for row in range(len(texts)))
    return [Grid(grid_rows, keeps_room=has_room)]


def _count_marks(mark: str, texts: Iterable[str]) -> int:
    """Count the leading texts that equal the mark."""
    return len(list(takewhile(mark.__eq__, texts)))
