"""Blocks of an official paper, from which its page, print and Word file are rendered.

A feature describes its papers in these blocks. `templates/papers/_blocks.html` and `documents/word.py` decide
how they look.

On any other page with a 打印 button, put folds that hold content inside `data-printed-open`.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import batched, takewhile
from typing import NamedTuple

#: Most rows of a table that are kept on one page.
SHORT_TABLE = 5
#: Most characters of a paragraph that are kept on one page.
SHORT_TEXT = 300
#: Most lines of a row that is kept on one page, about a quarter of it. Word cuts off a kept row that outgrows the page.
_SHORT_ROW = 8
_SHORT_ROW_WITH_ROOM = 18
#: Most lines of all rows of a table that is kept on one page.
_SHORT_ROWS = 10
#: Characters of 12 pt across a page, and the most that one column of a pasted table asks for.
_PAGE_CHARACTERS = 36
_WIDEST_COLUMN = 21
#: Width of a page between its margins, and of a point, in millimetres.
_PAGE_WIDTH = 156
_POINT = 0.353


class Run(NamedTuple):
    """Text in one style."""

    text: str
    is_bold: bool = False


Runs = tuple[Run, ...]


def text_of_runs(runs: Runs) -> str:
    return "".join(run.text for run in runs)


def _line_count(text: str, per_line: int) -> int:
    """Estimate the lines of a text in a cell that holds this many characters on each."""
    return sum((len(line) - 1) // per_line + 1 if line else 1 for line in text.split("\n"))


def _characters_in(width: int, size: int) -> int:
    """Return how many characters of this size in points fit a cell of this width in millimetres."""
    return max(1, int(width / (size * _POINT)) - 1)


class Block:
    """Block of a paper. Templates dispatch on its `kind`."""

    words = ""

    @property
    def kind(self) -> str:
        return type(self).__name__.lower()

    @property
    def text(self) -> str:
        return self.words

    @property
    def is_long(self) -> bool:
        """Return whether the block may be divided between two pages."""
        return len(getattr(self, "rows", ())) > SHORT_TABLE


@dataclass(frozen=True)
class Heading(Block):
    """Heading, of which `level` 1 is the largest. It is never the last line of a page."""

    words: str
    level: int = 1


@dataclass(frozen=True)
class Text(Block):
    """Paragraph, with an optional `lead` in another font, such as 决议：.

    `is_flush` drops the indent, as for the addressee. `is_hanging` aligns further lines after the lead, as minutes
    list people (出席：…).
    """

    runs: Runs
    lead: str = ""
    is_flush: bool = False
    is_hanging: bool = False

    @property
    def text(self) -> str:
        return self.lead + text_of_runs(self.runs)

    @property
    def is_long(self) -> bool:
        return len(self.text) > SHORT_TEXT


class ListEntry(NamedTuple):
    """Item of a list, including its typed marker. The outermost items have `depth` 0."""

    runs: Runs
    depth: int = 0


@dataclass(frozen=True)
class Entries(Block):
    """List whose items may be nested."""

    rows: tuple[ListEntry, ...]

    @property
    def text(self) -> str:
        return "\n".join("　" * entry.depth + text_of_runs(entry.runs) for entry in self.rows)


@dataclass(frozen=True)
class Note(Block):
    """A line about the paper itself, such as how it is filled in or who entered it."""

    words: str
    is_small: bool = False
    #: Still smaller, with closely set lines.
    is_tight: bool = False


@dataclass(frozen=True)
class Facts(Block):
    """Labels with their values. `width` is that of the labels in millimetres."""

    pairs: Sequence[tuple[str, str]]
    width: int = 34

    @property
    def text(self) -> str:
        return "\n".join(f"{label}：{value}" for label, value in self.pairs)

    @cached_property
    def _heights(self) -> list[int]:
        per_line = _characters_in(_PAGE_WIDTH - self.width, 14)
        return [_line_count(value, per_line) for _, value in self.pairs]

    @cached_property
    def long_rows(self) -> set[int]:
        """Return the indexes of the rows that may be divided between two pages."""
        return {index for index, height in enumerate(self._heights) if height > _SHORT_ROW}

    @property
    def is_long(self) -> bool:
        return bool(self.long_rows) or sum(self._heights) > _SHORT_ROWS


@dataclass(frozen=True)
class Table(Block):
    """Table with a header row. Text is centred, except in the columns whose indexes are in `left`.

    `widths` are in millimetres, and the font `size` is in points. Rows that people fill in by hand have a `height`
    in millimetres.
    """

    heads: Sequence[str]
    rows: Sequence[Sequence[str]]
    widths: Sequence[int]
    left: Sequence[int] = ()
    size: int = 14
    height: int = 0

    @property
    def text(self) -> str:
        return "\n".join("\t".join(row) for row in (self.heads, *self.rows))

    @property
    def shares(self) -> list[int]:
        """Return the widths in per cent."""
        return [round(100 * width / sum(self.widths)) for width in self.widths]

    @cached_property
    def _characters(self) -> list[int]:
        return [_characters_in(width, self.size) for width in self.widths]

    @cached_property
    def long_rows(self) -> set[int]:
        """Return the indexes of the rows that may be divided between two pages."""
        return {
            index
            for index, row in enumerate(self.rows)
            for text, per_line in zip(row, self._characters, strict=False)
            # The first test only saves time: most cells of a long list have one line.
            if (text[per_line:] or "\n" in text) and _line_count(text, per_line) > _SHORT_ROW
        }

    @property
    def is_long(self) -> bool:
        if len(self.rows) > SHORT_TABLE or self.long_rows:
            return True
        heights = (max(map(_line_count, row, self._characters, strict=False), default=1) for row in self.rows)
        return sum(heights) > _SHORT_ROWS


class Cell(NamedTuple):
    """Cell of a pasted table, which spans `across` columns and `down` rows."""

    lines: tuple[Runs, ...]
    across: int = 1
    down: int = 1

    @property
    def text(self) -> str:
        return " ".join(self.written_lines)

    @property
    def written_lines(self) -> list[str]:
        return [text_of_runs(line) for line in self.lines if line]

    @property
    def has_room(self) -> bool:
        """Return whether the cell has several empty lines, on which people write by hand."""
        return self.lines.count(()) > 2


@dataclass(frozen=True)
class Grid(Block):
    """Pasted table. A position that a merged cell covers is None."""

    rows: tuple[tuple[Cell | None, ...], ...]
    #: Whether the empty lines of a cell are room to write by hand.
    keeps_room: bool = field(default=False, repr=False, compare=False)

    @property
    def text(self) -> str:
        return "\n".join("\t".join(cell.text if cell else "" for cell in row) for row in self.rows)

    @cached_property
    def _characters(self) -> list[int]:
        """Return the width of each column in characters, with one for its padding.

        Where the page is too narrow, only the widest columns give way, so that labels stay on one line.
        """
        needs = []
        for index, column in enumerate(zip(*self.rows, strict=True)):
            lines = (line for cell in column if cell and cell.across == 1 for line in cell.lines)
            least = max(2, self.room_widths.get(index, 0))
            needs.append(max([least, *(len(text_of_runs(line)) for line in lines)]) + 1)
        limits = range(_WIDEST_COLUMN, 3, -1)
        limit = next((most for most in limits if sum(min(need, most) for need in needs) <= _PAGE_CHARACTERS), 3)
        return [min(need, limit) for need in needs]

    @property
    def shares(self) -> list[float]:
        """Return the widths of the columns in per cent, for a table that fills the page."""
        return [round(100 * count / sum(self._characters), 1) for count in self._characters]

    @cached_property
    def empty_rows(self) -> set[int]:
        """Return the indexes of the rows without text, which people fill in by hand."""
        return {index for index, row in enumerate(self.rows) if not any(cell and any(cell.lines) for cell in row)}

    @cached_property
    def room_rows(self) -> set[int]:
        """Return the indexes of the rows that have a cell with room."""
        rows = enumerate(self.rows if self.keeps_room else ())
        return {index for index, row in rows if any(cell and cell.has_room for cell in row)}

    @cached_property
    def room_widths(self) -> dict[int, int]:
        """Return the characters that columns ask for, by index, because they have room beside a label."""
        return {
            column + offset: _WIDEST_COLUMN // cell.across
            for index in sorted(self.room_rows - self.empty_rows)
            for column, cell in enumerate(self.rows[index])
            if cell and cell.has_room and cell.across < len(self.rows[index])
            for offset in range(cell.across)
        }

    @property
    def has_room(self) -> bool:
        """Return whether people write in the table by hand, so that it fills the width of the page."""
        return bool(self.empty_rows or self.room_rows)

    def _height(self, cell: Cell, column: int) -> int:
        per_line = _PAGE_CHARACTERS * sum(self._characters[column : column + cell.across]) // sum(self._characters) - 1
        return _line_count("\n".join(map(text_of_runs, cell.lines)), max(1, per_line))

    @cached_property
    def _heights(self) -> list[int]:
        """Return the lines of each row. A cell that spans rows counts in each, since any of them may grow."""
        heights = [1] * len(self.rows)
        for first, row in enumerate(self.rows):
            for column, cell in enumerate(row):
                if cell:
                    height = self._height(cell, column)
                    spanned = slice(first, first + cell.down)
                    heights[spanned] = [max(other, height) for other in heights[spanned]]
        return heights

    @cached_property
    def long_rows(self) -> set[int]:
        """Return the indexes of the rows that may be divided between two pages."""
        limits = dict.fromkeys(self.room_rows, _SHORT_ROW_WITH_ROOM)
        return {index for index, height in enumerate(self._heights) if height > limits.get(index, _SHORT_ROW)}

    @property
    def is_long(self) -> bool:
        return len(self.rows) > SHORT_TABLE or bool(self.long_rows) or sum(self._heights) > _SHORT_ROWS


@dataclass(frozen=True)
class Signed(Block):
    """署名 and 成文日期."""

    author: str
    day: str


@dataclass(frozen=True)
class Signatures(Block):
    """Lines on which people sign, with the date and optionally a place for the seal."""

    roles: Sequence[str]
    has_seal: bool = False

    @property
    def pairs(self) -> list[Sequence[str]]:
        """Return the roles by lines, two on each."""
        return list(batched(self.roles, 2, strict=False))

    @property
    def is_day_shared(self) -> bool:
        """Return whether there is one date for all signatures: if they take several lines."""
        return len(self.pairs) > 1

    @property
    def date_count(self) -> int:
        """Return the number of dates: one for all, or one below each name."""
        return 1 if self.is_day_shared else len(self.pairs[0])


class Picture(NamedTuple):
    """Photograph with its caption. `url` returns its URL for browsers, and `read` the JPEG for a Word file."""

    words: str
    url: Callable[[], str]
    read: Callable[[], bytes]


@dataclass(frozen=True)
class Pictures(Block):
    """Photographs with their captions, two on a line and six on a sheet; or photographed pages, each large."""

    rows: tuple[Picture, ...]
    are_pages: bool = False

    @property
    def is_long(self) -> bool:
        return self.are_pages or super().is_long


@dataclass(frozen=True)
class Gap(Block):
    """Empty line. One that `is_room` to write by hand has the same height on all papers."""

    is_room: bool = field(default=False, repr=False)


@dataclass(frozen=True)
class Paper:
    """Document that begins on a page of its own. Several papers make one print or one file.

    `mark` is printed on each page of a draft. A letter has the type area and sizes of GB/T 9704, and a wide paper is
    in landscape. Several `copies` share one sheet, which is cut.
    """

    title: str
    blocks: Sequence[Block]
    mark: str = ""
    is_letter: bool = False
    is_wide: bool = False
    copies: int = 1
    #: The cover of a book has a large title in the middle of its page.
    is_cover: bool = False
    #: Minutes in the recorder's own words look as she typed them: 四号, indented, with tables across the page.
    is_own_text: bool = False

    @property
    def has_room(self) -> bool:
        """Return whether the text leaves room to write by hand."""
        return any(block.room_rows if isinstance(block, Grid) else block == Gap(is_room=True) for block in self.blocks)

    @property
    def signed_count(self) -> int:
        """Return how many blocks at the end are signatures and small print, which must not be alone on a page."""
        if not self.blocks or not isinstance(self.blocks[-1], Signatures | Signed):
            return 0
        small = takewhile(lambda block: isinstance(block, Signatures | Signed | Note | Gap), reversed(self.blocks))
        return len(list(small))

    @property
    def free_and_kept_blocks(self) -> tuple[Sequence[Block], Sequence[Block]]:
        """Return the blocks that may be divided, and those kept on one page: signatures with a short block before."""
        kept_from = len(self.blocks) - self.signed_count
        if self.is_own_text and (facts_at := self._small_print_index()) is not None:
            kept_from = facts_at
            if kept_from > 0 and isinstance(before := self.blocks[kept_from - 1], Text) and not before.is_long:
                kept_from -= 1  # a table would leave a gap on the page before
        elif self.signed_count and kept_from > 0 and not self.blocks[kept_from - 1].is_long:
            kept_from -= 1
        return self.blocks[:kept_from], self.blocks[kept_from:]

    @property
    def has_loose_ending(self) -> bool:
        """Return whether the kept blocks may begin a page without the end of the block before them.

        Below an own text they hold the stored facts. After a tall row, Chromium would move that whole row along.
        """
        free_blocks, _ = self.free_and_kept_blocks
        last = free_blocks[-1] if free_blocks else None
        if self.is_own_text or not isinstance(last, Facts | Table | Grid):
            return self.is_own_text
        return len(last.pairs if isinstance(last, Facts) else last.rows) - 1 in last.long_rows

    def _small_print_index(self) -> int | None:
        """Return where the small print begins, unless its tables are too long for one page with the signatures."""
        notes = (index for index, block in enumerate(self.blocks) if isinstance(block, Note) and block.is_tight)
        first = next(notes, None)
        row_count = sum(len(block.rows) + 1 for block in self.blocks[first:] if isinstance(block, Table))
        return first if row_count <= 2 * _SHORT_ROWS else None


def paragraph(text: str, lead: str = "", *, is_hanging: bool = False) -> Text:
    return Text((Run(text),), lead, is_hanging=is_hanging)


def text_of(blocks: Iterable[Block]) -> str:
    """Return the text of the blocks, one paragraph a line."""
    return "\n".join(block.text for block in blocks if block.text)
