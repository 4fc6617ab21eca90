"""Word templates as an office makes them, and as somebody makes them to do harm."""

import io
import zipfile
from collections.abc import Callable
from functools import cache

from docx import Document
from docx.oxml.ns import qn

from tests.imports.books import RELS, archive, saved
from xiqiao.files.settings import DOCX


@cache
def _empty() -> bytes:
    """Return a Word file without the styles and fonts of python-docx. It is read in a fifth of the time."""
    document = Document()
    styles = document.styles.element
    for style in [style_element for style_element in styles if not style_element.get(qn("w:default"))]:
        styles.remove(style)
    for links in (document.part.rels, document.part.package.rels):
        for key in [key for key, link in links.items() if link.reltype.rpartition("/")[2] in UNUSED]:
            del links[key]
    return saved(document)


UNUSED = ("stylesWithEffects", "thumbnail", "theme", "customXml", "webSettings", "fontTable", "numbering")


def word(*paragraphs: str | list[str], rows=(), header="") -> bytes:
    """Return a Word file with these paragraphs and a table of these rows.

    A paragraph may be a list of runs, as Word splits them.
    """
    document = Document(io.BytesIO(_empty()))
    for paragraph_text in paragraphs:
        runs = [paragraph_text] if isinstance(paragraph_text, str) else paragraph_text
        paragraph = document.add_paragraph()
        for number, text in enumerate(runs):
            paragraph.add_run(text).bold = bool(number % 2)
    if rows:
        table = document.add_table(rows=0, cols=len(rows[0]))
        for row in rows:
            for cell, text in zip(table.add_row().cells, row, strict=True):
                cell.text = text
    if header:
        document.sections[0].header.paragraphs[0].text = header
    return saved(document)


def with_part(name: str, change: Callable[[bytes], bytes]) -> bytes:
    """Return a sound template in which one part is changed, or added."""
    with zipfile.ZipFile(io.BytesIO(word("西樵镇"))) as template:
        parts = {part: template.read(part) for part in template.namelist()}
    return archive(parts | {name: change(parts.get(name))})


def replaced(old: str, new: str, part: str = "word/document.xml") -> bytes:
    return with_part(part, lambda content: content.replace(old.encode(), new.encode(), 1))


def added(name: str, content: bytes = b"x") -> bytes:
    return with_part(name, lambda _: content)


def related(kind: str, target: str, mode: str = ' TargetMode="External"', schema: str = RELS) -> bytes:
    link = f'<Relationship Id="rId900" Type="{schema}/{kind}" Target="{target}"{mode}/>'
    return replaced("</Relationships>", f"{link}</Relationships>", "word/_rels/document.xml.rels")


SIMPLE_FIELD = '<w:p><w:fldSimple w:instr="{}"/></w:p>'
FIELD = '<w:p><w:r><w:instrText xml:space="preserve">{}</w:instrText></w:r></w:p>'


def with_fields(field: str, *codes: str) -> bytes:
    return replaced("<w:body>", "<w:body>" + "".join(map(field.format, codes)))


@cache
def hostile() -> dict[str, tuple[bytes, str]]:
    """Return hostile files by their error, each with a word of the sentence that refuses it."""
    template = word("西樵镇")
    packed_at = template.index(b"word/document.xml") + len(b"word/document.xml")
    return {
        "nothing": (b"", "空的"),
        "no Word file": (b"%PDF-1.7 x", "Word"),
        "an old .doc": (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"x" * 600, "旧版"),
        "cut off": (template[:900], "损坏"),
        "a damaged byte": (template[:packed_at] + b"\xff" + template[packed_at + 1 :], "损坏"),
        "macros": (added("word/vbaProject.bin"), "宏"),
        "a .docm": (replaced(DOCX, "application/vnd.ms-word.document.macroEnabled", "[Content_Types].xml"), "宏"),
        "macros by a relationship": (
            related("vbaProject", "x.bin", "", "http://schemas.microsoft.com/office/2006/relationships"),
            "宏",
        ),
        "a remote template": (related("attachedTemplate", "http://192.0.2.1/x.dotm"), "外部文件"),
        "a picture from elsewhere": (related("image", "http://192.0.2.1/x.png"), "外部文件"),
        "a file share behind a link": (related("hyperlink", "file://192.0.2.1/x"), "外部文件"),
        "an OLE object": (related("oleObject", "embeddings/x.bin", ""), "嵌有"),
        "a link after half a keyword": (with_fields(SIMPLE_FIELD, "HYPER", "LINK x"), "外部文件"),
        "an embedded file": (added("word/embeddings/x.bin"), "嵌有"),
        "a page of HTML": (related("aFChunk", "x.html", ""), "嵌有"),
        "a document type": (replaced("<w:document", '<!DOCTYPE w [<!ENTITY a "aaaa">]><w:document'), "DTD"),
        "a field that runs a program": (with_fields(FIELD, "DDEAUTO c:\\x"), "域代码"),
        "such a field in two parts": (with_fields(FIELD, " INCLUDE", "PICTURE x"), "域代码"),
        "a simple field": (with_fields(SIMPLE_FIELD, "INCLUDETEXT x"), "域代码"),
        "a field code that holds what people type": (with_fields(FIELD, "{", "{ 地点 }}"), "域代码"),
        "a bomb": (added("word/media/x.bmp", bytes(60_000_000)), "过大"),
        "a part too long": (added("word/x.xml", b"<x>" + b" " * 16_000_000 + b"</x>"), "过大"),
        "a member twice": (added("WORD/document.xml", b"<x/>"), "重名"),
        "no XML": (added("word/x.xml", b"<x>"), "损坏"),
    }
