"""Read a .csv or pasted text as a sheet, in any usual encoding and with any usual separator."""

import csv
import io
import re
from itertools import islice
from pathlib import PurePath

from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.formats.decoding import decoded
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.formats.unpacking import COLUMNS_MOST, ROWS_MOST, text_cell
from xiqiao.imports.settings import LARGEST_TEXT, LARGEST_TEXT_MEGABYTES

#: Separators of .csv files. Excel and WPS choose one by the settings of the machine.
SEPARATORS = (",", "\t", ";")
#: Separators that people type by hand. They occur in texts too.
TYPED_SEPARATORS = ("，", "|")
QUOTED = re.compile(r'"[^"]*"')
#: Byte order marks of UTF-16.
UTF16 = (b"\xff\xfe", b"\xfe\xff")
#: Excel saves 1972.10 as 1972.1. Such a text is turned back into a number, so that its reader asks for the month.
MONTH_AS_NUMBER = re.compile(r"(19|20)\d\d\.1", re.ASCII)


def is_plain_text(content: bytes) -> bool:
    """Return whether the content can be text: no archive, no PDF, and no zero bytes outside UTF-16."""
    return content[:2] in UTF16 or (content[:2] not in (b"", b"PK", b"%P") and b"\x00" not in content[:4000])


def text_sheet(content: bytes, name: str) -> RawSheet:
    """Parse a .csv or other delimited text as one sheet named after the file, guessing encoding and separator.

    Raises RuleBroken with advice if the file is too large, cannot be decoded, or has an unclosed quotation mark.
    """
    if len(content) > LARGEST_TEXT:
        raise RuleBroken(f"文件超过 {LARGEST_TEXT_MEGABYTES} MB，请只保留表格再传。", "file")
    if (text := decoded(content)) is None:
        raise RuleBroken("文件的文字编码读不出来，请用 Excel 或 WPS 打开，检查没有乱码后另存为 .xlsx 再传。", "file")
    rows = []
    position = 0
    is_too_wide = False
    try:
        lines = csv.reader(io.StringIO(text, newline=""), delimiter=_separator(text))
        for number, cells in enumerate(islice(lines, ROWS_MOST), 1):
            for cell in cells:
                # A cell with several lines must stand in the text within quotes. If it does not, an unclosed quotation
                # mark has swallowed the next rows, and `index` raises ValueError.
                if "\n" in cell.strip():
                    quoted_cell = '"{}"'.format(cell.replace('"', '""'))
                    position = text.index(quoted_cell, position)
            texts = [cell.strip() for cell in cells[:COLUMNS_MOST]]
            is_too_wide |= any(map(str.strip, cells[COLUMNS_MOST:]))
            if any(texts):
                values = [float(word) if MONTH_AS_NUMBER.fullmatch(word) else text_cell(word) for word in texts]
                rows.append((number, False, values))
        is_cut = any(cell.strip() for cells in lines for cell in cells)
    except (csv.Error, ValueError) as error:
        raise RuleBroken("文件里有没有配对的引号，读不下去。请用 Excel 或 WPS 另存为 .xlsx 再传。", "file") from error
    sheet_name = PurePath(name).stem[:31] or "表"
    return RawSheet(
        sheet_name, is_hidden=False, rows=rows, merged=[], hidden_columns=[], is_cut=is_cut, is_too_wide=is_too_wide
    )


def _separator(text: str) -> str:
    """Return the separator that most of the first lines contain, or of several such, the most frequent one.

    A typed separator counts only if most lines lack the usual one and all have it. In a single column of texts with
    commas, the header has none.
    """
    top = QUOTED.sub("", text[:4000] + text[4000:].partition("\n")[0])  # half a line could tip the count
    lines = [line for line in top.splitlines() if line.strip()]

    def usage(separator: str) -> tuple[int, int]:
        return sum(separator in line for line in lines), top.count(separator)

    usual = max(SEPARATORS, key=usage)
    typed = max(TYPED_SEPARATORS, key=usage)
    return typed if usage(usual)[0] < len(lines) / 2 and usage(typed)[0] == len(lines) else usual
