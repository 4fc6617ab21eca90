"""Text of a Word document, with the marks of `formatted_text` for bold words and tables."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import groupby
from operator import attrgetter
from typing import Any, NamedTuple

from xiqiao.meetings.reading.formatted_text import JOINED_ABOVE, JOINED_LEFT, LINE_BREAK, MOST_COLUMNS, TABLE, TABLE_END
from xiqiao.meetings.reading.room import NEW_PAGE, with_room, without_filling
from xiqiao.meetings.word.elements import (
    ELEMENTS,
    Omitted,
    Treatment,
    child,
    child_value,
    content_elements,
    has_descendant,
    is_switched_on,
    tag,
)
from xiqiao.meetings.word.fields import check_box_text, field_text, form_field_text
from xiqiao.meetings.word.lists import BULLET, WordLists
from xiqiao.meetings.word.styles import Formatting, WordStyles, displayed_text
from xiqiao.meetings.word.symbols import PLACEHOLDER, symbol_text

_CHARACTERS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_CHARACTER_CODE = re.compile("0*[0-9A-Fa-f]{1,5}")
#: Elements of DrawingML and VML that draw something.
_SHAPES = ("graphicData", "wsp", "graphicFrame", "shape", "rect", "roundrect", "oval", "polyline", "curve", "arc")
#: The content of a shape that is read as text or as a picture, or judged as a shape of its own.
_SHAPE_CONTENT = ("{*}txbxContent", "{*}linkedTxbx", "{*}textpath", "{*}blip", "{*}imagedata", "{*}wsp")
#: Height of a printed line of a cell, in twips.
_LINE_HEIGHT = 360


class _Piece(NamedTuple):
    """Part of a paragraph."""

    text: str
    is_bold: bool = False
    #: A line of a text box, which is no part of the sentence in which it is anchored.
    is_boxed: bool = False


@dataclass
class _Field:
    instruction: list[str] = field(default_factory=list)
    form_text: str = ""
    #: A separator precedes the stored result, even an empty one.
    has_separator: bool = False
    has_result: bool = False


def _local_name(element: Any) -> str:
    return str(element.tag).rpartition("}")[2]


def _is_rule(shape: Any) -> bool:
    """Return whether a shape is a straight line, such as that below a letterhead."""
    outline = next(shape.iter("{*}prstGeom"), None)
    if outline is not None:
        return outline.get("prst") in ("line", "straightConnector1")
    return any(name.endswith(("}hr", "}connectortype")) for name in shape.attrib) or shape.get("type") == "#_x0000_t32"


def _has_drop_cap_frame(paragraph: Any) -> bool:
    frame = child(paragraph, "w:pPr", "w:framePr")
    return frame is not None and frame.get(tag("w:dropCap")) in ("drop", "margin")


def _is_drop_cap(paragraph: Any) -> bool:
    following = paragraph.getnext() if _has_drop_cap_frame(paragraph) else None
    return following is not None and following.tag == tag("w:p") and not _has_drop_cap_frame(following)


def _has_words(paragraph: Any) -> bool:
    return any((run.text or "").strip() for run in paragraph.iter(tag("w:t")))


def _marked_text(pieces: Iterable[_Piece]) -> str:
    """Join the pieces into a text, with [粗] and [/粗] around the bold words of each line."""
    parts = []
    for is_bold, group in groupby(pieces, attrgetter("is_bold")):
        lines = "".join(piece.text for piece in group).replace("\t", " ").split("\n")
        parts.append("\n".join(f"[粗]{line}[/粗]" if is_bold and line.strip() else line for line in lines))
    return "".join(parts)


def _empty_table(cells: list[str]) -> list[str]:
    """Return the tagged lines of a table with one blank row for each of `cells`; [] without any.

    Each row has two joined cells, since an empty line would be no row.
    """
    return [TABLE, *(f"{cell}｜{JOINED_LEFT}" for cell in cells), TABLE_END] if cells else []


def _row_height(row: Any) -> int:
    """Return a table row's height in lines: its set height or the most paragraphs of a cell, whichever is greater.

    A row with a picture gives 0, since the picture is what makes it tall.
    """
    if next(row.iterdescendants("{*}blip", "{*}imagedata"), None) is not None:
        return 0
    height = child_value(row, "w:trPr", "w:trHeight")[:6]
    counts = (len(cell.findall(tag("w:p"))) for cell in row.iterdescendants(tag("w:tc")))
    return max([round(int(height) / _LINE_HEIGHT) if height.isdecimal() else 0, *counts])


def _has_page_break_or_picture(element: Any) -> bool:
    return len(element) > 0 and (
        has_descendant(element, "w:lastRenderedPageBreak", "w:sectPr", "w:drawing", "w:pict")
        or is_switched_on(child(element, "w:pPr", "w:pageBreakBefore"))
        or any(line_break.get(tag("w:type")) == "page" for line_break in element.iter(tag("w:br")))
    )


class WordText:
    """Reader of one document's text. After its `lines` are read, `omissions` has the kinds of content left out."""

    def __init__(self, document: Any) -> None:
        self.document = document
        self.omissions = set[Omitted]()
        self._styles = WordStyles(document)
        self._lists = WordLists(document, self._styles, self.omissions)
        self.counts = self._lists.counts
        #: Fields that have begun and not ended, the innermost last.
        self._fields = list[_Field]()
        #: A drop cap (首字下沉) is a paragraph of its own, and waits here for the rest of its sentence.
        self._drop_cap = list[_Piece]()
        #: Whether any words have been read. An empty frame above them is decoration, and would displace the title.
        self._has_text = False

    def lines(self, parent: Any = None, *, is_in_cell: bool = False) -> Iterator[str]:
        """Yield the text lines of the body or of the element `parent`, with tags for bold words and tables.

        Empty lines are kept only where they are space for handwriting.
        """
        return without_filling(self._all_lines(self.document.element.body if parent is None else parent, is_in_cell))

    def _all_lines(self, parent: Any, is_in_cell: bool) -> Iterator[str]:
        for element in content_elements(parent, self.omissions):
            if _has_page_break_or_picture(element):
                yield NEW_PAGE
            if element.tag == tag("w:p"):
                yield from self._paragraph(element, is_in_cell=is_in_cell)
            elif element.tag == tag("w:tbl"):
                yield from self._table(element, is_in_cell=is_in_cell)
            elif element.tag in (tag("w:tr"), tag("w:tc")):
                yield from self.lines(element, is_in_cell=is_in_cell)
            elif text := _marked_text(self._pieces([element], {}, is_in_cell=True)).strip():  # a stray run
                yield from text.split("\n")

    def _children(self, parent: Any, name: str, *, deleted_by: tuple[str, str]) -> Iterator[Any]:
        """Yield the rows of a table or the cells of a row, without those of a tracked deletion."""
        for element in content_elements(parent, self.omissions):
            if element.tag != tag(name):
                self.omissions.add(Omitted.UNKNOWN)
            elif child(element, *deleted_by) is None:
                yield element

    def _table(self, table: Any, *, is_in_cell: bool) -> Iterator[str]:
        """Yield a table as tagged lines, one for each row. A nested or one-column table gives plain lines."""
        rows = {
            row: list(self._children(row, "w:tc", deleted_by=("w:tcPr", "w:cellDel")))
            for row in self._children(table, "w:tr", deleted_by=("w:trPr", "w:del"))
        }
        if all(len(cells) <= 1 for cells in rows.values()):
            yield from self._frame({row: cells[0] for row, cells in rows.items() if cells}, is_in_cell=is_in_cell)
        elif is_in_cell:
            yield from self._nested_table(rows.values())
        else:
            yield TABLE
            yield from (self._row(row, cells) for row, cells in rows.items())
            yield TABLE_END

    def _frame(self, cells: dict[Any, Any], *, is_in_cell: bool) -> Iterator[str]:
        """Yield a table of one column as plain lines. Only its empty rows stay a table, as room for signatures."""
        empty_cells = list[str]()
        for row, cell in cells.items():
            lines = list(self.lines(cell, is_in_cell=is_in_cell))
            text = LINE_BREAK.join(lines)
            [tall_text] = with_room([text], 0 if is_in_cell else _row_height(row))
            if lines:
                yield from (*_empty_table(empty_cells), *lines)
                yield from [LINE_BREAK] * (tall_text.count(LINE_BREAK) - text.count(LINE_BREAK))
                empty_cells = []
            elif self._has_text and not (is_in_cell or has_descendant(cell, "w:drawing", "w:pict")):
                empty_cells.append(tall_text)
        yield from _empty_table(empty_cells)

    def _nested_table(self, rows: Iterable[list[Any]]) -> Iterator[str]:
        """Return a table within a cell as lines. One with empty cells keeps its rows, so a tick keeps its column."""
        texts = [[list(filter(None, self.lines(cell, is_in_cell=True))) for cell in cells] for cells in rows]
        if all(map(all, texts)):
            return (line for row in texts for lines in row for line in lines)
        return (" | ".join(map(" ".join, row)).strip() for row in texts if any(row))

    def _row(self, row: Any, cells: Iterable[Any]) -> str:
        """Return a table row as one line: cells joined by ｜, with tags for merged cells and line breaks."""
        texts = [""] * min(int(child_value(row, "w:trPr", "w:gridBefore") or 0), MOST_COLUMNS)
        for cell in cells:
            text = JOINED_ABOVE if cell.vMerge == "continue" else LINE_BREAK.join(self.lines(cell, is_in_cell=True))
            texts += [text.replace("｜", "|"), *[JOINED_LEFT] * (min(cell.grid_span, MOST_COLUMNS) - 1)]
        return "｜".join(with_room(texts, _row_height(row))) or "｜"  # an empty line would be no row

    def _paragraph(self, paragraph: Any, *, is_in_cell: bool) -> list[str]:
        """Return the lines of a paragraph, with its list number and the lines of its text boxes.

        An empty paragraph gives [""]. A drop cap gives [], and is put before the next paragraph.
        """
        if not (len(paragraph) or self._drop_cap):
            return [""]
        formatting = self._styles.of_paragraph(paragraph)
        pieces = list(self._pieces(content_elements(paragraph, self.omissions), formatting, is_in_cell=is_in_cell))
        pieces, self._drop_cap = self._drop_cap + pieces, []
        if _is_drop_cap(paragraph):
            self._drop_cap = pieces
            return []
        whole_text = _marked_text(piece for piece in pieces if not piece.is_boxed)
        text = whole_text.strip()
        if "numId" in formatting and (text or not self._is_removed(paragraph, formatting)):
            mark = self._lists.next_mark(formatting)
            # A number may stand alone, as in the column 序号, but it goes with its struck-out words.
            if text or (mark != BULLET and not _has_words(paragraph)):
                text = mark + text
        self._has_text |= bool(text)
        lines = [line.strip() for line in text.split("\n")] + [""] * whole_text[len(whole_text.rstrip()) :].count("\n")
        if not text and (_has_words(paragraph) or self._is_removed(paragraph, formatting)):
            lines = []  # words that were left out leave no room
        boxed_lines = [piece.text for piece in pieces if piece.is_boxed]
        return boxed_lines + lines if pieces and pieces[0].is_boxed else lines + boxed_lines

    def _is_removed(self, paragraph: Any, formatting: Formatting) -> bool:
        """Return whether the paragraph mark is hidden or deleted, so that its list does not count it."""
        properties = child(paragraph, "w:pPr")
        is_hidden = bool(self._styles.of_run(properties, formatting).get("vanish"))
        return is_hidden or (properties is not None and has_descendant(properties, "w:del", "w:moveFrom"))

    def _pieces(
        self, elements: Iterable[Any], formatting: Formatting, *, is_in_cell: bool, is_bold: bool = False
    ) -> Iterator[_Piece]:
        """Yield the text pieces of these children of a paragraph or run, without hidden and struck-out text.

        Struck-out text and unknown symbols are noted in `omissions`.
        """
        for element in elements:
            name = _local_name(element)
            if name == "r":
                yield from self._run(element, formatting, is_in_cell=is_in_cell)
            elif name in ("drawing", "pict"):
                self._note_result()
                yield from (_Piece(line, is_boxed=True) for line in self._drawing(element, is_in_cell=is_in_cell))
            elif text := self._characters(element, formatting):
                if text.strip() and (formatting.get("strike") or formatting.get("dstrike")):
                    self.omissions.add(Omitted.STRUCK)
                    continue
                if text == PLACEHOLDER:  # a check box may use any symbol
                    text = check_box_text(next(element.iterancestors(tag("w:sdt")), None)) or text
                if PLACEHOLDER in text:
                    self.omissions.add(Omitted.SYMBOL)
                yield _Piece(text, is_bold)

    def _run(self, run: Any, inherited: Formatting, *, is_in_cell: bool) -> Iterator[_Piece]:
        formatting = self._styles.of_run(run, inherited)
        if formatting.get("vanish"):
            self._note_result()
        elif len(run):
            elements = content_elements(run, self.omissions)
            is_bold = is_switched_on(child(run, "w:rPr", "w:b"))
            yield from self._pieces(elements, formatting, is_in_cell=is_in_cell, is_bold=is_bold)

    def _characters(self, element: Any, formatting: Formatting) -> str:
        """Return the text that one element displays, such as a text node, symbol, check box or field; else ""."""
        match name := _local_name(element):
            case "t":
                self._note_result()
                return displayed_text(element.text or "", formatting)
            case "sym" | "symEx":
                self._note_result()
                prefix = "w" if name == "sym" else "w16se"
                font, code = (element.get(tag(f"{prefix}:{attribute}"), "") for attribute in ("font", "char"))
                return symbol_text(font, int(code, 16)) if _CHARACTER_CODE.fullmatch(code) else PLACEHOLDER
            case "sdt":
                return check_box_text(element)
            case "fldSimple":
                return field_text(element.get(tag("w:instr"), ""), self.omissions)
            case "fldChar" | "instrText":
                return self._follow_field(element, formatting)
            case _ if name not in _CHARACTERS:  # a paragraph or table where none may be
                self.omissions.add(Omitted.UNKNOWN)
        return _CHARACTERS.get(name, "")

    def _note_result(self) -> None:
        """Note that the innermost open Word field, if any, has its result stored in the file."""
        if self._fields:
            self._fields[-1].has_result = True

    def _follow_field(self, element: Any, formatting: Formatting) -> str:
        """Track a Word field through its begin, instruction, separator and end elements.

        At the end of a field whose result the file has not stored, return the text that it displays. Otherwise return
        "".
        """
        step = element.get(tag("w:fldCharType"))
        if step == "begin":
            self._fields.append(_Field(form_text=form_field_text(element)))
        elif self._fields and step == "end":
            ended = self._fields.pop()
            if not ended.has_result:
                instruction = "".join(ended.instruction)
                return ended.form_text or field_text(instruction, self.omissions, may_be_empty=ended.has_separator)
            self._note_result()
        elif self._fields and step == "separate":
            self._fields[-1].has_separator = True
        elif self._fields:
            text = element.text or ""
            # A box in a symbol font has a run of its own. Other instructions may be megabytes long.
            self._fields[-1].instruction.append(displayed_text(text, formatting) if len(text.strip()) == 1 else text)
        return ""

    def _drawing(self, parent: Any, *, is_in_cell: bool) -> Iterator[str]:
        """Yield the lines of text boxes and 艺术字, and note the shapes that have neither text nor a picture."""
        for element in parent.iterchildren("*"):
            name = _local_name(element)
            treatment = ELEMENTS.get(element.tag)
            if isinstance(treatment, Omitted):
                self.omissions.add(treatment)
            elif name == "txbxContent":
                yield from self.lines(element, is_in_cell=is_in_cell)
            elif name == "textpath":
                yield from element.get("string", "").splitlines()
            elif name in _SHAPES and next(element.iterdescendants(*_SHAPE_CONTENT), None) is None:
                if not _is_rule(element):
                    self.omissions.add(Omitted.SHAPE)
            elif name == "t":  # a label within a diagram
                self.omissions.add(Omitted.SHAPE)
            elif treatment is not Treatment.NO_TEXT:
                yield from self._drawing(element, is_in_cell=is_in_cell)
