"""Pictures and text of a Word file. The text has the marks of `formatted_text` for bold words and tables."""

import io
import re
import zipfile
from collections import Counter
from collections.abc import Iterator
from functools import cached_property, partial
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
#: Most XML tags of a file, not counting closing ones. A formatted table of 300 rows and 6 columns has about 40,000.
MOST_TAGS = 300_000
_ATTRIBUTES_PER_TAG = 3
_TOO_MANY_TAGS = (
    f"这份 Word 文件的段落、表格和格式标记超过 {MOST_TAGS // 10_000} 万个，没有读取。"
    "请在 Word 或 WPS 里复制这一次会议的记录，粘贴到这里。"
)
#: Bytes that may precede the first tag of an XML file: byte order marks and white space, also in UTF-16.
_XML_PADDING = b"\xef\xbb\xbf\xfe\xff\x00 \t\r\n"
_PIECE_OCTETS = 2**18
#: Most characters of the number or bullet of a list.
_LONGEST_MARK = 40
#: Elements that Word does not show: it stores a text box twice, and keeps what was deleted in tracked changes.
_UNSEEN_TAGS = (qn("w:del"), qn("w:moveFrom"), "{*}Fallback")
#: Children of a run that python-docx turns into text.
_TEXT_TAGS = tuple(map(qn, ("w:t", "w:br", "w:cr", "w:noBreakHyphen", "w:ptab", "w:tab")))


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
        if _has_too_many_tags(content):
            raise RuleBroken(_TOO_MANY_TAGS, "file")
        if _is_too_long(content):
            raise RuleBroken(TOO_LONG, "file")
        document = Document(io.BytesIO(content))
        return WordContent("\n".join(WordText(document).lines()), list(_pictures(document)))
    except RuleBroken:
        raise
    except Exception as error:  # the parsers raise all kinds of errors for a damaged file
        raise RuleBroken("这份 Word 文件打不开，请在 Word 或 WPS 里复制全文，粘贴到这里。", "file") from error


def _has_too_many_tags(content: bytes) -> bool:
    """Count tags and attributes without parsing, and stop at the limit. Styles and headers are parsed too."""
    tags = attributes = 0
    for piece in _xml_pieces(content):
        tags += piece.count(b"<") - piece.count(b"</")
        attributes += piece.count(b"=")
        if tags > MOST_TAGS or attributes > _ATTRIBUTES_PER_TAG * MOST_TAGS:
            return True
    return False


def _xml_pieces(content: bytes) -> Iterator[bytes]:
    """Yield the XML of all parts in pieces. A part is known by its beginning, since its name may be any."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        for member in archive.infolist():
            with archive.open(member) as part:
                piece = part.read(_PIECE_OCTETS)
                if piece.lstrip(_XML_PADDING)[:1] in (b"<", b""):
                    yield piece
                    yield from iter(partial(part.read, _PIECE_OCTETS), b"")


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
    elements = _shown(document.element.body, "{*}blip", "{*}imagedata")
    keys = (
        key
        for element in elements
        for key in (element.get(qn("r:embed")) or element.get(qn("r:link")), element.get(qn("r:id")))
    )
    for key in dict.fromkeys(filter(None, keys)):
        part = document.part.related_parts.get(key)
        yield WordPicture(f".{part.partname.ext}", part.blob) if part else WordPicture("", b"")


def _shown(parent: Any, *tags: str) -> Iterator[Any]:
    """Yield the descendants with these tags that Word shows."""
    return (element for element in parent.iter(*tags) if next(element.iterancestors(*_UNSEEN_TAGS), None) is None)


def _child(parent: Any, *tags: str) -> Any:
    """Follow a path of tags; None if one is missing. This takes a fraction of the time of python-docx's XPath."""
    for tag in tags:
        if parent is None:
            break
        parent = next(parent.iterchildren(qn(tag)), None)
    return parent


def _value(parent: Any, *tags: str) -> str:
    element = _child(parent, *tags)
    return "" if element is None else str(element.get(qn("w:val"), ""))


def _is_bold(run: Any) -> bool:
    bold = _child(run, "w:rPr", "w:b")
    return bold is not None and bold.get(qn("w:val")) not in ("0", "false")


class WordText:
    """Reader of one document. It counts the paragraphs of lists, since Word does not store their numbers."""

    def __init__(self, document: Any) -> None:
        self.document = document
        self.counts = Counter[tuple[str, int]]()

    def lines(self, parent: Any = None, *, is_in_cell: bool = False) -> Iterator[str]:
        for child in self.document.element.body if parent is None else parent:
            if child.tag == qn("w:p"):
                yield from filter(None, map(str.strip, self._paragraph(child).split("\n")))
            elif child.tag == qn("w:tbl") and not is_in_cell and any(len(row.tc_lst) > 1 for row in child.tr_lst):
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
        parts = []
        for is_bold, runs in groupby(_shown(paragraph, qn("w:r")), _is_bold):
            words = "".join(str(child) for run in runs for child in run.iterchildren(*_TEXT_TAGS)).replace("\t", " ")
            parts.append(f"[粗]{words}[/粗]" if is_bold and words.strip() and "\n" not in words else words)
        text = "".join(parts)
        return self._list_mark(paragraph) + text if text.strip() else ""

    @cached_property
    def _levels_by_list(self) -> dict[str, dict[str, dict[str, str]]]:
        """Map the id of each list to the settings of its levels. Word keeps a list after its text is deleted."""
        numbering = self.document.part.numbering_part.element
        definitions = {
            definition.get(qn("w:abstractNumId")): {
                level.get(qn("w:ilvl")): {
                    name: _value(level, f"w:{name}")[:_LONGEST_MARK] for name in ("numFmt", "lvlText", "start")
                }
                for level in definition.iterchildren(qn("w:lvl"))
            }
            for definition in numbering.iterchildren(qn("w:abstractNum"))
        }
        lists = numbering.iterchildren(qn("w:num"))
        return {entry.get(qn("w:numId")): definitions.get(_value(entry, "w:abstractNumId"), {}) for entry in lists}

    def _list_mark(self, paragraph: Any) -> str:
        """Return the number or bullet that Word shows before a paragraph; "" outside lists."""
        list_id = _value(paragraph, "w:pPr", "w:numPr", "w:numId")
        if not list_id.isdecimal() or list_id == "0":
            return ""
        depth = min(int(_value(paragraph, "w:pPr", "w:numPr", "w:ilvl") or 0), LEVELS - 1)
        self.counts[list_id, depth] += 1
        for deeper in range(depth + 1, LEVELS):
            del self.counts[list_id, deeper]
        levels = self._levels_by_list.get(list_id, {})

        def setting(level: int, name: str) -> str:
            return levels.get(str(level), {}).get(name, "")

        if setting(depth, "numFmt") == "bullet":
            return "• "
        mark = setting(depth, "lvlText")
        is_chinese = False
        for level in range(depth + 1):
            number = max(self.counts[list_id, level], 1) + int(setting(level, "start") or 1) - 1
            is_chinese = "Counting" in setting(level, "numFmt")
            mark = mark.replace(f"%{level + 1}", numeral(number) if is_chinese else str(number))
        return mark if is_chinese else f"{mark} "
