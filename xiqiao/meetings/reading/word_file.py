"""Pictures and text of a Word file. The text has the marks of `formatted_text` for bold words and tables."""

import io
import re
import zipfile
from collections import Counter
from collections.abc import Iterator
from itertools import groupby
from typing import Any, NamedTuple

from docx import Document
from docx.oxml.ns import qn

from xiqiao.core.display.formatting import numeral
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.reading.formatted_text import JOINED_ABOVE, JOINED_LEFT, LINE_BREAK, MOST_COLUMNS, TABLE, TABLE_END

#: Levels of a list in Word.
LEVELS = 9
#: Most characters of minutes.
LONGEST_TEXT = 100_000
TOO_LONG = f"这份 Word 文件超过 {LONGEST_TEXT} 个字，没有读取。请只保留这一次会议的记录。"
NO_TEXT = "这份 Word 文件里没有文字；里面是照片的，请直接上传照片。"
RUN_TEXT = re.compile("<w:t(?: [^<>]*)?>([^<]*)")
#: XPath of parts that Word does not show: it stores a text box twice, and keeps what was deleted in tracked changes.
UNSEEN = 'ancestor::w:del or ancestor::w:moveFrom or ancestor::*[local-name()="Fallback"]'


class WordPicture(NamedTuple):
    """Picture of a document. One that is only linked has no content."""

    suffix: str
    content: bytes


class WordContent(NamedTuple):
    text: str
    pictures: list[WordPicture]


def read_word_file(content: bytes) -> WordContent:
    """Return text and pictures of a .docx that passed the checks of an upload. Raises RuleBroken."""
    try:
        if _is_too_long(content):
            raise RuleBroken(TOO_LONG, "file")
        document = Document(io.BytesIO(content))
        return WordContent("\n".join(WordText(document).lines()), list(_pictures(document)))
    except RuleBroken:
        raise
    except Exception as error:  # the parsers raise all kinds of errors for a damaged file
        raise RuleBroken("这份 Word 文件打不开，请在 Word 或 WPS 里复制全文，粘贴到这里。", "file") from error


def _is_too_long(content: bytes) -> bool:
    """Count the characters without parsing the document, and stop at the limit. A run across two pieces is missed."""
    length = 0
    with zipfile.ZipFile(io.BytesIO(content)) as archive, archive.open("word/document.xml") as part:
        xml = io.TextIOWrapper(part, "utf-8", errors="ignore")
        while length <= LONGEST_TEXT and (piece := xml.read(5 * LONGEST_TEXT)):
            length += sum(map(len, RUN_TEXT.findall(piece)))
    return length > LONGEST_TEXT


def _pictures(document: Any) -> Iterator[WordPicture]:
    """Yield the pictures of the body in their order, each once."""
    elements = f'.//*[local-name()="blip" or local-name()="imagedata"][not({UNSEEN})]'
    for key in dict.fromkeys(
        document.element.body.xpath(f"{elements}/@r:embed | {elements}/@r:id | {elements}[not(@r:embed)]/@r:link")
    ):
        part = document.part.related_parts.get(key)
        yield WordPicture(f".{part.partname.ext}", part.blob) if part else WordPicture("", b"")


class WordText:
    """Reader of one document. It counts the paragraphs of lists, since Word does not store their numbers."""

    def __init__(self, document: Any) -> None:
        self.document = document
        self.counts = Counter[tuple[str, int]]()

    def lines(self, parent: Any = None, *, is_in_cell: bool = False) -> Iterator[str]:
        for child in self.document.element.body if parent is None else parent:
            if child.tag == qn("w:p"):
                yield from filter(None, map(str.strip, self._paragraph(child).split("\n")))
            elif child.tag == qn("w:tbl") and not is_in_cell and child.xpath("w:tr/w:tc[2]"):
                yield from (TABLE, *map(self._row, child.tr_lst), TABLE_END)
            else:  # a frame of one column, a table in a cell, or a content control
                yield from self.lines(child, is_in_cell=is_in_cell)

    def _row(self, row: Any) -> str:
        cells = list[str]()
        for cell in row.tc_lst:
            text = JOINED_ABOVE if cell.vMerge == "continue" else LINE_BREAK.join(self.lines(cell, is_in_cell=True))
            cells += [text.replace("｜", "|"), *[JOINED_LEFT] * (min(cell.grid_span, MOST_COLUMNS) - 1)]
        return "｜".join(cells)

    def _paragraph(self, paragraph: Any) -> str:
        runs = paragraph.xpath(f".//w:r[not({UNSEEN})]")
        parts = []
        for is_bold, group in groupby(
            runs, lambda run: bool(run.xpath('w:rPr/w:b[not(@w:val="0" or @w:val="false")]'))
        ):
            words = "".join(run.text for run in group).replace("\t", " ")
            parts.append(f"[粗]{words}[/粗]" if is_bold and words.strip() and "\n" not in words else words)
        text = "".join(parts)
        return self._list_mark(paragraph) + text if text.strip() else ""

    def _list_mark(self, paragraph: Any) -> str:
        """Return the number or bullet that Word shows before a paragraph; "" outside lists."""
        list_id = "".join(paragraph.xpath("w:pPr/w:numPr/w:numId/@w:val"))
        if not list_id.isdecimal() or list_id == "0":
            return ""
        depth = int("".join(paragraph.xpath("w:pPr/w:numPr/w:ilvl/@w:val")) or 0)
        self.counts[list_id, depth] += 1
        for deeper in range(depth + 1, LEVELS):
            del self.counts[list_id, deeper]
        numbering = self.document.part.numbering_part.element
        levels = f'w:abstractNum[@w:abstractNumId=../w:num[@w:numId="{list_id}"]/w:abstractNumId/@w:val]/w:lvl'

        def setting(level: int, name: str) -> str:
            return "".join(numbering.xpath(f'{levels}[@w:ilvl="{level}"]/w:{name}/@w:val'))

        if setting(depth, "numFmt") == "bullet":
            return "• "
        mark = setting(depth, "lvlText")
        is_chinese = False
        for level in range(depth + 1):
            number = max(self.counts[list_id, level], 1) + int(setting(level, "start") or 1) - 1
            is_chinese = "Counting" in setting(level, "numFmt")
            mark = mark.replace(f"%{level + 1}", numeral(number) if is_chinese else str(number))
        return mark if is_chinese else f"{mark} "
