"""Rows of a rubric file whose words belong to no line, such as a closing 说明. The preview asks about each."""

import re
from collections.abc import Iterator

from xiqiao.appraisal.rubric_files.table_reading import SECTION, SIGNATURE, TOTAL, TableReading
from xiqiao.appraisal.rubric_files.unread_words import WORD
from xiqiao.appraisal.rubrics.draft_lines import TableRemark
from xiqiao.imports.cells.columns import plain_header, spaceless
from xiqiao.imports.cells.readers import shown_text
from xiqiao.imports.formats.raw_sheets import RawSheet

#: Cell that says nothing.
BLANK = re.compile(
    r"([^:,;。]{1,12}:_*)*([\d_]*年[\d_]*月[\d_]*日?)?"  # blanks to fill in: 考评人： 日期： 年 月 日
    rf"|[^:,;。]{{0,8}}({TOTAL.pattern})[\d.:()分]*"  # 组织建设小计
    r"|附[件表].{0,3}"
)


def unread_rows(sheet: RawSheet, reading: TableReading, title: str) -> Iterator[TableRemark]:
    """Yield the rows with words that are neither in the lines, nor in the header, nor in the table's `title`."""
    texts_by_number = {number: [*dict.fromkeys(filter(None, map(shown_text, row)))] for number, _, row in sheet.rows}
    texts_by_number |= {number: [text] for number, text in enumerate(sheet.texts_below, max(texts_by_number) + 1)}
    header_rows = [
        texts for number, texts in texts_by_number.items() if number < reading.lines[0].row and len(texts) > 1
    ]
    headers = {plain_header(text) for texts in header_rows for text in texts}
    read_words = spaceless(title + "".join(line.heading + line.subheading + line.text for line in reading.lines))
    read_numbers = {*reading.continuing_rows, *(line.row for line in reading.lines)}
    for number, texts in texts_by_number.items():
        cells = [spaceless(text).split(spaceless(title) or None, 1)[-1] for text in texts if WORD.search(text)]
        unread = [cell for cell in cells if cell not in read_words and plain_header(cell) not in headers]
        if number not in read_numbers and not all(map(BLANK.fullmatch, unread)):
            yield TableRemark(number, " ".join(texts), is_kept=_is_for_judges(cells[0]))


def _is_for_judges(text: str) -> bool:
    """Return whether to propose a row for the criteria: it begins neither like a signature nor like a section."""
    label, colon, _ = text.partition(":")
    return label.endswith(("。", ";")) or not (SIGNATURE.search(label + colon) or SECTION.match(label))
