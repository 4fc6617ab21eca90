"""Conversion of the marks in formatted text into bold words and tables of a filled Word template."""

import io
from copy import deepcopy

from docx import Document
from docx.oxml.ns import qn
from docx.oxml.xmlchemy import BaseOxmlElement
from docx.shared import Twips
from docx.text.paragraph import Paragraph
from docx.text.run import Run as WordRun

from xiqiao.documents.blocks import Grid
from xiqiao.documents.word import NO_PARENT, WIDTH, WordFile, new_element
from xiqiao.meetings.reading.formatted_text import BOLD, LINE_BREAK, TABLE, TABLE_END, blocks_of

#: Millimetres for a table inside a cell: its least width, and the margins of the cell.
LEAST_NESTED_WIDTH = 40
CELL_MARGINS = 4


def apply_marks(content: bytes, *, has_room: bool = False) -> bytes:
    """Replace the marks in a Word file, such as a filled template, by bold words, tables and empty lines."""
    document = Document(io.BytesIO(content))
    body = document.element.body
    for element in list(body.iter(qn("w:p"))):
        if _text(element).endswith(TABLE):
            _replace_table(element, has_room=has_room)
    for element in list(body.iter(qn("w:r"))):
        if has_room and (run := WordRun(element, NO_PARENT)).text.startswith(LINE_BREAK):
            run.text = run.text.removeprefix(LINE_BREAK)
        _replace_bold(element)
    output = io.BytesIO()
    document.save(output)
    return output.getvalue()


def _text(element: BaseOxmlElement) -> str:
    """Return the text of a paragraph. Tabs at its ends stay, because they separate cells."""
    return Paragraph(element, NO_PARENT).text.strip(" ")


def _replace_table(first: BaseOxmlElement, *, has_room: bool) -> None:
    """Replace the paragraphs from `first` to the end mark by a table. Marks that make no table stay as they are.

    A label before the start mark, such as 决议：, stays above the table. The last paragraph stays too, empty, because
    Word needs one after a table in a cell.
    """
    paragraphs = [first]
    while _text(paragraphs[-1]).strip() != TABLE_END:
        next_element = paragraphs[-1].getnext()
        if next_element is None or next_element.tag != qn("w:p"):
            return
        paragraphs.append(next_element)
    grid = blocks_of("\n".join([TABLE, *map(_text, paragraphs[1:])]), has_room=has_room)[0]
    if not isinstance(grid, Grid):
        return
    scratch_file = WordFile()  # renders the table as built-in forms do; it is then moved into the document
    scratch_file.grid(grid, _width_of(first.getparent()))
    table = scratch_file.document.tables[0]._tbl
    # The schema wants the borders before these two properties.
    later_property = next(table.tblPr.iterchildren(qn("w:tblLayout"), qn("w:tblLook")))
    later_property.addprevious(_borders())
    first.addnext(table)
    if _text(first).strip() != TABLE:
        for label_run in Paragraph(paragraphs.pop(0), NO_PARENT).runs:
            if TABLE in label_run.text:
                label_run.text = label_run.text.replace(TABLE, "")
    for element in paragraphs[:-1]:
        element.getparent().remove(element)
    for run in paragraphs[-1].findall(qn("w:r")):
        paragraphs[-1].remove(run)


def _width_of(parent: BaseOxmlElement) -> int:
    """Return the width for a table in millimetres: that of the text, or of the cell around it."""
    width = parent.find(f"{qn('w:tcPr')}/{qn('w:tcW')}")
    if width is None or width.get(qn("w:type")) != "dxa":  # no cell, or its width is not given in twips
        return WIDTH
    cell_width = int(Twips(int(width.get(qn("w:w")))).mm)
    return min(WIDTH, max(LEAST_NESTED_WIDTH, cell_width - CELL_MARGINS))


def _borders() -> BaseOxmlElement:
    """Return borders for a table, as the styles of the file may have none."""
    sides = ("top", "left", "bottom", "right", "insideH", "insideV")
    lines = (f'<w:{side} w:val="single" w:sz="4" w:space="0" w:color="auto"/>' for side in sides)
    return new_element(f"<w:tblBorders>{''.join(lines)}</w:tblBorders>")


def _replace_bold(element: BaseOxmlElement) -> None:
    """Replace a run with marks by several runs, of which every second one is bold."""
    parts = BOLD.split(WordRun(element, NO_PARENT).text)
    if len(parts) == 1:
        return
    for number, part in enumerate(parts):
        run_element = deepcopy(element)
        element.addprevious(run_element)
        run = WordRun(run_element, NO_PARENT)
        run.text = part
        if number % 2:
            run.bold = True
    element.getparent().remove(element)
