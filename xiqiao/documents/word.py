"""Word files as offices write them: A4 with the margins, fonts and line pitch of GB/T 9704 (fonts are only named).

`word_of` renders the blocks of `documents/blocks.py`.
"""

import gc
import io
import re
import weakref
from collections.abc import Iterable, Sequence
from copy import deepcopy
from functools import cache, lru_cache
from tempfile import SpooledTemporaryFile
from typing import IO, Any, NamedTuple, override

from docx import Document
from docx.enum.section import WD_ORIENT
from docx.enum.table import WD_TABLE_ALIGNMENT
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.image.image import Image
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.oxml.shape import CT_Inline
from docx.oxml.xmlchemy import BaseOxmlElement
from docx.shared import Length, Mm, Pt
from docx.table import Table, _Cell, _Row
from docx.text.paragraph import Paragraph

from xiqiao.core.text.characters import for_documents
from xiqiao.documents import blocks

#: Fonts.
TITLE = "方正小标宋简体"
TEXT = "仿宋_GB2312"
HEAD = "黑体"
KAI = "楷体_GB2312"
SONG = "宋体"
#: 22 lines of 28 characters fill the type area of 225 × 156 mm (GB/T 9704-2012 §5.2.3). So a line is 28.95 pt, and a
#: character of 16 pt stands a quarter of a point closer to the next, else there is room for 27 only. Both are set
#: for the text, since office programs interpret the grid of a page in different ways.
LINE = Pt(28.95)
CLOSER = Pt(-0.25)
ON_A_LINE = 28
LEFT = WD_ALIGN_PARAGRAPH.LEFT
CENTER = WD_ALIGN_PARAGRAPH.CENTER
RIGHT = WD_ALIGN_PARAGRAPH.RIGHT
JUSTIFY = WD_ALIGN_PARAGRAPH.JUSTIFY
#: Gap between a figure and 年, 月 or 日, which Word widens.
BESIDE_FIGURE = re.compile(r"(?<=\d)(?=[年月日])|(?<=[年月])(?=\d)")
#: Sizes in points: 三号, 四号, 小四.
THIRD = 16
FOURTH = 14
SMALL_FOURTH = 12
#: Width of A4 between the margins in millimetres; in landscape it is 225.
WIDTH = 156
#: The largest photograph of six on a sheet, in millimetres.
PICTURE_WIDTH = 74
PICTURE_HEIGHT = 60
#: Largest width and height of a photographed page, in millimetres.
PAGE_PICTURE = (150, 190)
#: Size of the text in a pasted table of up to four columns. With more columns it is smaller, down to `SMALLEST`.
GRID_SIZE = 14
SMALLEST = 9
#: Height of an empty row of a pasted table, with room for a handwritten name.
_EMPTY_ROW = Mm(10)
#: Parent of a paragraph or run that does not belong to a document.
NO_PARENT: Any = None
#: Total size of files from which their pictures are worth a full garbage collection, which stops the process briefly.
_LARGE_BYTES = 3_000_000
#: Sizes of the files that this process has read or written since that collection.
_uncollected_sizes: list[int] = []


class PageLayout(NamedTuple):
    """Sizes of a page in millimetres, named as the attributes of a section in python-docx."""

    page_width: int
    page_height: int
    top_margin: int
    bottom_margin: int
    left_margin: int
    right_margin: int
    footer_distance: float


#: The standard. The dash of a page number is 7 mm below the text.
LETTER = PageLayout(210, 297, 37, 35, 28, 26, 24.4)
#: Smaller margins than the standard, so that the signatures of a short record are on the same page.
RECORD = PageLayout(210, 297, 25, 25, 28, 26, 14.0)
#: As much height as in a browser, so that room to sign seldom costs a page.
_RECORD_WITH_ROOM = PageLayout(210, 297, 19, 19, 28, 26, 8.0)
LANDSCAPE = PageLayout(297, 210, 26, 28, 35, 37, 18.0)
#: Several copies on one sheet, which is cut.
SLIPS = PageLayout(210, 297, 12, 12, 28, 26, 14.0)


def word_of(papers: Sequence[blocks.Paper]) -> bytes:
    """Return one file for one or more papers. Each begins a page of its own; copies of one paper share a page.

    The `mark` of the first paper is printed on all pages.
    """
    content = _rendered(papers).content()
    free_pictures(content)
    return content


def free_pictures(content: bytes) -> None:
    """Note a Word file that python-docx has just read or written, and free its parts once enough have gathered.

    Its parts form cycles that no public method breaks, and a server collects seldom (`launch/collector.py`).
    """
    _uncollected_sizes.append(len(content))
    if sum(_uncollected_sizes) > _LARGE_BYTES:
        _uncollected_sizes.clear()
        gc.collect()


def _rendered(papers: Sequence[blocks.Paper]) -> WordFile:
    layout = _layout_for(papers)
    file = WordFile(layout)
    if layout is not SLIPS:
        file.add_page_numbers()
    if papers[0].mark:
        file.add_header(papers[0].mark)
    for number, paper in enumerate(papers):
        for copy in range(paper.copies):
            file.render(paper, is_next=number > 0 and not copy, is_copy=copy > 0)
    return file


def _layout_for(papers: Sequence[blocks.Paper]) -> PageLayout:
    """Return the layout for all pages of a file. It follows the first paper, unless sheets are cut."""
    if any(paper.copies > 1 for paper in papers):
        return SLIPS
    if papers[0].is_wide:
        return LANDSCAPE
    if papers[0].is_letter:
        return LETTER
    return _RECORD_WITH_ROOM if papers[0].has_room else RECORD


class _SpooledPicture(Part):
    """Picture that waits in a temporary file until the document is saved.

    python-docx would keep all pictures in memory, and hash each of them again whenever another is added.
    """

    def __init__(self, number: int, image: Image, spool: IO[bytes]) -> None:
        super().__init__(PackURI(f"/word/media/image{number}.{image.ext}"), image.content_type)
        self._spool = spool
        self._start = spool.seek(0, io.SEEK_END)
        self._length = spool.write(image.blob)

    @property
    @override
    def blob(self) -> bytes:
        self._spool.seek(self._start)
        return self._spool.read(self._length)


class WordFile:
    """Word file that is written from top to bottom."""

    def __init__(self, layout: PageLayout = LETTER) -> None:
        self.document = Document(io.BytesIO(_empty_file()))
        self.layout = layout
        #: Whether the paper that is being rendered is somebody's own text.
        self._is_own_text = False
        self._spool = SpooledTemporaryFile(_LARGE_BYTES)  # noqa: SIM115  # closed with this object
        weakref.finalize(self, self._spool.close)
        #: Relationship ids of the pictures by their SHA-1, so that equal ones are stored once.
        self._picture_ids = dict[str, str]()
        section = self.document.sections[0]
        section.orientation = WD_ORIENT.LANDSCAPE if layout is LANDSCAPE else WD_ORIENT.PORTRAIT
        for name, size in layout._asdict().items():
            setattr(section, name, Mm(size))
        if layout is _RECORD_WITH_ROOM:
            section.header_distance = section.footer_distance

    @property
    def _size(self) -> int:
        return FOURTH if self._is_own_text else THIRD

    def _indent(self, count: float) -> Length:
        """Return the width of that many characters of the text."""
        return Pt(count * FOURTH) if self._is_own_text else characters(count)

    def render(self, paper: blocks.Paper, *, is_next: bool = False, is_copy: bool = False) -> None:
        """Render the title and all blocks.

        With `is_next` the paper begins a new page. With `is_copy` it is kept in one piece, below a line to cut.
        """
        body = self.document.element.body
        kept_from = len(body) - 1  # the title: the last element is the section
        self._is_own_text = paper.is_own_text
        first_signed = len(paper.blocks) - paper.signed_count
        first_kept = len(paper.free_and_kept_blocks[0]) if paper.is_own_text else first_signed
        title = self.line(paper.title, font=TITLE, size=20 if paper.is_own_text else 22, alignment=CENTER)
        title.paragraph_format.page_break_before = is_next
        if is_copy:
            title.paragraph_format.space_before = Pt(20)
            border = new_element('<w:pBdr><w:top w:val="dashed" w:sz="4" w:space="12"/></w:pBdr>')
            title._p.get_or_add_pPr().insert_element_before(border, "w:spacing")
        if paper.is_cover:
            title.runs[0].font.size = Pt(42)
            title.paragraph_format.line_spacing = Pt(56)
            title.paragraph_format.space_before = title.paragraph_format.space_after = Pt(170)
        elif paper.is_letter:
            self.line("")
        else:
            title.paragraph_format.space_after = Pt(10)
        for number, block in enumerate(paper.blocks):
            if number == first_kept and not is_copy:
                before = paper.blocks[number - 1]
                fills_page = isinstance(before, blocks.Pictures) and before.are_pages
                kept_from = len(body) - (1 if paper.is_own_text or fills_page else 2)  # this block, or the one before
            self.add(block)
        if paper.signed_count or is_copy:
            _keep_together(body[kept_from:-1], are_tables_whole=first_kept < first_signed)

    def add(self, block: blocks.Block) -> None:
        match block:
            case blocks.Heading():
                self.body(block.words, HEAD if block.level == 1 else KAI).paragraph_format.keep_with_next = True
            case blocks.Text():
                self._text(block)
            case blocks.Entries():
                for entry in block.rows:
                    paragraph = self.body("")
                    paragraph.paragraph_format.left_indent = self._indent(2 * entry.depth)
                    add_runs(paragraph, entry.runs, self._size)
            case blocks.Note():
                self._note(block)
            case blocks.Facts():
                self._facts(block)
            case blocks.Table():
                self._table(block)
            case blocks.Grid():
                self.grid(block)
            case blocks.Signed():
                self._signed(block)
            case blocks.Signatures():
                self._signatures(block)
            case blocks.Pictures(are_pages=True):
                for picture in block.rows:
                    paragraph = self.document.add_paragraph()
                    paragraph.paragraph_format.line_spacing = 1  # a fixed height of lines would crop the picture
                    self._add_picture(paragraph, picture, *PAGE_PICTURE)
            case blocks.Pictures():
                self._pictures(block)
            case blocks.Gap(is_room=True):
                self.line("").paragraph_format.line_spacing = Pt(FOURTH * 1.6)
            case _:  # `Gap`
                self.line("")

    def _note(self, note: blocks.Note) -> None:
        size = SMALL_FOURTH if note.is_small else FOURTH
        line = Pt(size * 1.6) if self.layout is SLIPS else LINE
        if note.is_tight:
            size = SMALLEST
            line = Pt(size * 1.4)
        paragraph = write(self.document.add_paragraph(), note.words, font=TEXT, size=size, alignment=LEFT, line=line)
        if note.is_tight:
            paragraph.paragraph_format.space_before = Pt(2)

    def line(
        self, text: str, font: str = TEXT, size: int | None = None, alignment: WD_ALIGN_PARAGRAPH = JUSTIFY
    ) -> Paragraph:
        """Add a paragraph without an indent, by default in the size of the text."""
        size = size or self._size
        line = Pt(size * 1.6) if self._is_own_text else LINE
        return write(self.document.add_paragraph(), text, font=font, size=size, alignment=alignment, line=line)

    def body(self, text: str, font: str = TEXT) -> Paragraph:
        """Add a paragraph whose first line is indented by two characters.

        Widow control is off, so that each page is filled to its last line.
        """
        paragraph = self.line(text, font)
        paragraph.paragraph_format.first_line_indent = self._indent(2)
        paragraph.paragraph_format.widow_control = False
        return paragraph

    def _text(self, text: blocks.Text) -> None:
        paragraph = self.line("") if text.is_flush else self.body("")
        if text.lead:
            _run(paragraph, text.lead, font=HEAD, size=self._size)
        add_runs(paragraph, text.runs, self._size)
        if text.is_hanging:
            paragraph.paragraph_format.left_indent = self._indent(2 + len(text.lead))
            paragraph.paragraph_format.first_line_indent = self._indent(-len(text.lead))

    def _signed(self, signed: blocks.Signed) -> None:
        """Add author and date at the right, as GB/T 9704-2012 §7.3.5.2 asks.

        The date begins two characters right of the author, and the longer of them ends two characters from the edge.
        Indents are measured from the left; a figure is a quarter of a character wider on each side, as Word renders it.

        The width of text from a template is not known; it is aligned at the right.
        """
        is_template = "{{" in signed.author  # a placeholder, which is filled in later
        day_width = width_of(signed.day) + 0.25 * len(BESIDE_FIGURE.findall(signed.day))
        start = ON_A_LINE - 2 - max(width_of(signed.author), day_width + 2)
        for text, indent in ((signed.author, start), (signed.day, start + 2)):
            style = self.line(text, alignment=RIGHT if is_template else LEFT).paragraph_format
            style.keep_with_next = text is signed.author
            if is_template:
                style.right_indent = characters(2)
            else:
                style.left_indent = characters(max(0, indent))

    def _signatures(self, signatures: blocks.Signatures) -> None:
        """Add lines for signatures, all on one page."""
        self.line("")
        lines = ["\t".join(f"{role}（签字）：" for role in pair) for pair in signatures.pairs]
        if signatures.has_seal:
            lines[-1] += "\t（盖章）"
        at_right = "\t" if signatures.is_day_shared else ""
        lines.append(at_right + "\t".join(["　　　　　年　　月　　日"] * signatures.date_count))
        for number, line in enumerate(lines, 1):
            style = self.line(line, alignment=LEFT).paragraph_format
            style.tab_stops.add_tab_stop(Mm(WIDTH / 2 + 2))
            style.keep_with_next = number < len(lines)

    def _pictures(self, pictures: blocks.Pictures) -> None:
        table = self.document.add_table(rows=0, cols=2)
        for _ in pictures.rows[::2]:
            _add_row(table, is_centred=False)
        for number, picture in enumerate(pictures.rows):
            cell = table.cell(number // 2, number % 2)
            self._add_picture(cell.paragraphs[0], picture, PICTURE_WIDTH, PICTURE_HEIGHT)
            write(cell.add_paragraph(), picture.words, font=TEXT, size=SMALL_FOURTH, alignment=CENTER)
        _keep_rows(table.rows[:-1])

    def _add_picture(self, paragraph: Paragraph, picture: blocks.Picture, width: int, height: int) -> None:
        """Add a centred picture of at most this size in millimetres."""
        image = Image.from_blob(picture.read())
        part = self.document.part
        if image.sha1 not in self._picture_ids:
            spooled = _SpooledPicture(len(self._picture_ids) + 1, image, self._spool)
            self._picture_ids[image.sha1] = part.relate_to(spooled, RELATIONSHIP_TYPE.IMAGE)
        size = min(image.scaled_dimensions(width=Mm(width)), image.scaled_dimensions(height=Mm(height)))
        inline = CT_Inline.new_pic_inline(part.next_id, self._picture_ids[image.sha1], image.filename, *size)
        paragraph.alignment = CENTER
        paragraph.add_run()._r.add_drawing(inline)

    def _facts(self, facts: blocks.Facts) -> None:
        table = self._ruled([facts.width, WIDTH - facts.width])
        for index, (label, value) in enumerate(facts.pairs):
            row = _add_row(table, is_long=index in facts.long_rows)
            _fill(row.cells[0], label, font=HEAD, size=FOURTH)
            _fill(row.cells[1], value, font=TEXT, size=FOURTH, alignment=LEFT)

    def _table(self, block: blocks.Table) -> None:
        """Add a table. Its head is repeated on each page, and a short table is not divided."""
        self._space_before_table()
        table = self._ruled(block.widths)
        head = _add_row(table)
        head._tr.get_or_add_trPr().append(new_element("<w:tblHeader/>"))
        for cell, word in zip(head.cells, block.heads, strict=True):
            _fill(cell, word, font=HEAD, size=block.size)
        for index, texts in enumerate(block.rows):
            row = _add_row(table, is_long=index in block.long_rows)
            if block.height:
                row.height = Mm(block.height)
            for number, (cell, text) in enumerate(zip(row.cells, texts, strict=True)):
                _fill(cell, text, font=TEXT, size=block.size, alignment=LEFT if number in block.left else CENTER)
        _keep_rows(table.rows[:1] if block.is_long else table.rows[:-1])

    def grid(self, grid: blocks.Grid, width: int = WIDTH) -> None:
        """Add a table that people pasted, with its joined cells. Columns are as wide as their text needs."""
        self._space_before_table()
        size = max(SMALLEST, GRID_SIZE - max(0, len(grid.rows[0]) - 4))
        if self._is_own_text:
            size = min(size, SMALL_FOURTH)
            table = self._ruled([round(width * share / 100) for share in grid.shares])
        else:
            table = self._ruled(_widths(grid, width))
        for index, row in enumerate(grid.rows):
            table_row = _add_row(table, is_long=index in grid.long_rows)
            if index in grid.empty_rows:
                table_row.height = _EMPTY_ROW
            for cell, pasted in zip(table_row.cells, row, strict=True):
                for number, line in enumerate(pasted.lines if pasted else ()):
                    paragraph = cell.paragraphs[0] if number == 0 else cell.add_paragraph()
                    write(paragraph, "", font=TEXT, size=size, alignment=LEFT, line=Pt(size * 1.6))
                    add_runs(paragraph, line, size)
        for row_number, row in enumerate(grid.rows):
            for column, pasted in enumerate(row):
                if pasted and (pasted.across > 1 or pasted.down > 1):
                    last = table.cell(row_number + pasted.down - 1, column + pasted.across - 1)
                    table.cell(row_number, column).merge(last)
        if not grid.is_long:
            _keep_rows(table.rows[:-1])

    def _space_before_table(self) -> None:
        """Leave space before a table, since Word joins two tables that touch."""
        last = next(self.document.element.body.iterchildren(qn("w:p"), qn("w:tbl"), reversed=True), None)
        if last is not None and last.tag == qn("w:tbl"):
            self.line("")
        elif last is not None:
            Paragraph(last, NO_PARENT).paragraph_format.space_after = Pt(6)

    def _ruled(self, widths: Sequence[int]) -> Table:
        """Add an empty table with borders. Widths are in millimetres."""
        table: Table = self.document.add_table(rows=0, cols=len(widths))
        table._tbl.tblStyle_val = "TableGrid"  # `table.style` would search all styles for each table
        table.alignment = WD_TABLE_ALIGNMENT.CENTER
        table.autofit = False
        for column, width in zip(table.columns, widths, strict=True):
            column.width = Mm(width)
        return table

    def add_page_numbers(self) -> None:
        """Add page numbers such as — 1 — in 四号宋体: at the right of odd pages, at the left of even ones."""
        self.document.settings.odd_and_even_pages_header_footer = True
        section = self.document.sections[0]
        for footer, alignment in ((section.footer, RIGHT), (section.even_page_footer, LEFT)):
            paragraph = footer.paragraphs[0]
            write(paragraph, "— ", font=SONG, size=FOURTH, alignment=alignment)
            number = new_element('<w:fldSimple w:instr="PAGE"><w:r><w:t>1</w:t></w:r></w:fldSimple>')
            number[0].insert(0, _run_style(SONG, FOURTH))
            paragraph._p.append(number)
            _run(paragraph, " —", font=SONG, size=FOURTH)
            indent = paragraph.paragraph_format
            indent.left_indent = indent.right_indent = Pt(FOURTH)

    def add_header(self, text: str) -> None:
        """Add a small header to each page, such as for a draft."""
        section = self.document.sections[0]
        for header in (section.header, section.even_page_header):
            write(header.paragraphs[0], text, SONG, size=9, alignment=RIGHT)

    def content(self) -> bytes:
        file = io.BytesIO()
        self.document.save(file)
        return file.getvalue()


@cache
def _empty_file() -> bytes:
    """Return an empty Word file, without the styles and parts of python-docx that no paper needs.

    Reading and writing them takes longer than the content of most papers.
    """
    document = Document()
    unused = ("/stylesWithEffects", "/thumbnail")
    for part in (document.part, document.part.package):
        for key in [key for key, relation in part.rels.items() if relation.reltype.endswith(unused)]:
            del part.rels[key]
    styles = document.styles.element
    # What people type into an empty cell would get a Japanese font, and be checked as English.
    (defaults,) = styles.xpath("w:docDefaults/w:rPrDefault/w:rPr")
    defaults.replace(defaults.rFonts, _run_style(TEXT, FOURTH)[0])
    defaults.find(qn("w:lang")).set(qn("w:eastAsia"), "zh-CN")
    for style in styles.findall(qn("w:style")):
        if style.get(qn("w:type")) == "table" and style.get(qn("w:styleId")) not in ("TableNormal", "TableGrid"):
            styles.remove(style)
    file = io.BytesIO()
    document.save(file)
    return file.getvalue()


def new_element(xml: str) -> BaseOxmlElement:
    """Make an element of WordprocessingML. A copy takes less time than parsing."""
    return deepcopy(_parsed(xml))


@lru_cache
def _parsed(xml: str) -> BaseOxmlElement:
    tag, content = re.split(r"(?=[\s/>])", xml, maxsplit=1)
    element: BaseOxmlElement = parse_xml(f"{tag} {nsdecls('w')}{content}")
    return element


def characters(count: float) -> Length:
    """Return the width of that many characters of the text, for an indent."""
    return Length(round(count * (Pt(THIRD) + CLOSER)))


def width_of(text: str) -> float:
    """Return the width of a text in characters. Figures and Latin letters take half of one."""
    return sum(0.5 if character.isascii() else 1 for character in text)


def write(
    paragraph: Paragraph,
    text: str,
    font: str,
    size: int,
    *,
    alignment: WD_ALIGN_PARAGRAPH = JUSTIFY,
    line: Length = LINE,
) -> Paragraph:
    """Add a text to a paragraph, and set its alignment and line pitch."""
    paragraph._p._remove_pPr()  # headers and footers have a style of their own
    spacing = f'<w:spacing w:after="0" w:line="{line.twips}" w:lineRule="exact"/>'
    paragraph._p.insert(0, new_element(f'<w:pPr>{spacing}<w:jc w:val="{alignment.xml_value}"/></w:pPr>'))
    _run(paragraph, text, font=font, size=size)
    return paragraph


def add_runs(paragraph: Paragraph, runs: blocks.Runs, size: int) -> None:
    for run in runs:
        _run(paragraph, run.text, font=TEXT, size=size, is_bold=run.is_bold)


def _run(paragraph: Paragraph, text: str, font: str, size: int, *, is_bold: bool = False) -> None:
    paragraph.add_run(for_documents(text))._r.insert(0, _run_style(font, size, is_bold=is_bold))


def _run_style(font: str, size: int, *, is_bold: bool = False) -> BaseOxmlElement:
    """Return the style of a run. Word takes the font of Chinese characters from `eastAsia` alone."""
    fonts = f'<w:rFonts w:ascii="{font}" w:hAnsi="{font}" w:eastAsia="{font}"/>{"<w:b/>" * is_bold}'
    closer = f'<w:spacing w:val="{round(CLOSER.pt * 20)}"/>' if size == THIRD else ""
    return new_element(f'<w:rPr>{fonts}{closer}<w:sz w:val="{size * 2}"/></w:rPr>')


def _fill(cell: _Cell, text: str, font: str, size: int, *, alignment: WD_ALIGN_PARAGRAPH = CENTER) -> None:
    for number, line in enumerate(text.split("\n")):
        paragraph = cell.paragraphs[0] if number == 0 else cell.add_paragraph()
        write(paragraph, line, font=font, size=size, alignment=alignment, line=Pt(size * 1.6))


def _widths(grid: blocks.Grid, width: int) -> list[int]:
    """Return the widths of columns in millimetres, by their longest lines."""
    shares = []
    for index, column in enumerate(zip(*grid.rows, strict=True)):
        lines = [line for cell in column if cell and cell.across == 1 for line in cell.lines]
        longest = max((width_of(blocks.text_of_runs(line)) for line in lines), default=0)
        # In characters, so that no column vanishes or takes all the room.
        shares.append(min(max(longest, 3, grid.room_widths.get(index, 0)), 20))
    return [int(width * share / sum(shares)) for share in shares]


def _keep_rows(rows: Iterable[_Row]) -> None:
    """Keep each row on one page with the next."""
    _keep_with_next(paragraph for row in rows for paragraph in row._tr.iter(qn("w:p")))


def _keep_together(elements: Iterable[BaseOxmlElement], *, are_tables_whole: bool) -> None:
    """Keep these paragraphs and tables on one page.

    Unless the tables are kept whole, only their last two rows are included. A row that may be divided never is.
    """
    paragraphs: list[BaseOxmlElement] = []
    for element in elements:
        if element.tag == qn("w:tbl"):
            rows = element.findall(qn("w:tr"))[0 if are_tables_whole else -2 :]
            short_rows = (row for row in rows if row.find(f"{qn('w:trPr')}/{qn('w:cantSplit')}") is not None)
            paragraphs += [paragraph for row in short_rows for paragraph in row.iter(qn("w:p"))]
        else:
            paragraphs.append(element)
    _keep_with_next(paragraphs[:-1])


def _keep_with_next(paragraphs: Iterable[BaseOxmlElement]) -> None:
    for paragraph in paragraphs:
        Paragraph(paragraph, NO_PARENT).paragraph_format.keep_with_next = True


def _add_row(table: Table, *, is_centred: bool = True, is_long: bool = False) -> _Row:
    """Add a row. A short one is never divided between pages, and `is_centred` centres its text vertically."""
    properties = "" if is_long else "<w:trPr><w:cantSplit/></w:trPr>"
    align = '<w:vAlign w:val="center"/>' if is_centred and not is_long else ""
    widths = [column.get(qn("w:w")) for column in table._tbl.tblGrid.gridCol_lst]
    cells = (f'<w:tc><w:tcPr><w:tcW w:type="dxa" w:w="{width}"/>{align}</w:tcPr><w:p/></w:tc>' for width in widths)
    row = new_element(f"<w:tr>{properties}{''.join(cells)}</w:tr>")
    table._tbl.append(row)
    return _Row(row, table)
