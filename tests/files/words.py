"""Word templates as an office makes them, and as somebody makes them to do harm."""

import io
import re
import zipfile
from functools import cache

from docx import Document
from docx.oxml.ns import qn

from xiqiao.files.settings import DOCX

RELATIONSHIPS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"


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
    content = io.BytesIO()
    document.save(content)
    return content.getvalue()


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
    content = io.BytesIO()
    document.save(content)
    return content.getvalue()


def changed(content: bytes, add=(), **replaced: tuple[str, str]) -> bytes:
    """Return the archive with members added, and (pattern, text) replaced in `document`, `types` or `rels`."""
    names = {"word/document.xml": "document", "[Content_Types].xml": "types", "word/_rels/document.xml.rels": "rels"}
    file = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(content)) as old, zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as new:
        for member in old.infolist():
            data = old.read(member)
            if (change := replaced.get(names.get(member.filename, ""))) is not None:
                data = re.sub(change[0], lambda _: change[1], data.decode(), count=1).encode()  # used at once
            new.writestr(member.filename, data)
        for name, data in add:
            new.writestr(name, data)
    return file.getvalue()


def related(kind: str, target: str, mode: str = ' TargetMode="External"') -> tuple[str, str]:
    """Return the replacement that adds a relationship to a document."""
    return (
        "</Relationships>",
        f'<Relationship Id="rId900" Type="{RELATIONSHIPS}/{kind}" Target="{target}"{mode}/></Relationships>',
    )


FIELD = '<w:p><w:r><w:instrText xml:space="preserve">{}</w:instrText></w:r></w:p>'


@cache
def hostile() -> dict[str, tuple[bytes, str]]:
    """Return hostile files by their fault, each with a word of the sentence that refuses it."""
    template = word("西樵镇")
    packed_at = template.index(b"word/document.xml") + len(b"word/document.xml")
    return {
        "nothing": (b"", "空的"),
        "no Word file": (b"%PDF-1.7 x", "Word"),
        "an old .doc": (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"x" * 600, "旧版"),
        "cut off": (template[:900], "损坏"),
        "a damaged byte": (template[:packed_at] + b"\xff" + template[packed_at + 1 :], "损坏"),
        "macros": (changed(template, add=[("word/vbaProject.bin", b"x")]), "宏"),
        "a .docm": (
            changed(
                template,
                types=(re.escape(f"{DOCX}.main+xml"), "application/vnd.ms-word.document.macroEnabled.main+xml"),
            ),
            "宏",
        ),
        "macros by a relationship": (
            changed(
                template,
                rels=(
                    "</Relationships>",
                    '<Relationship Id="rId9" Type="http://schemas.microsoft.com/office/2006/relationships/vbaProject" Target="x.bin"/></Relationships>',
                ),
            ),
            "宏",
        ),
        "a remote template": (
            changed(template, rels=related("attachedTemplate", "http://192.0.2.1/x.dotm")),
            "外部文件",
        ),
        "a picture from elsewhere": (changed(template, rels=related("image", "http://192.0.2.1/x.png")), "外部文件"),
        "a file share behind a link": (changed(template, rels=related("hyperlink", "file://192.0.2.1/x")), "外部文件"),
        "an OLE object": (changed(template, rels=related("oleObject", "embeddings/x.bin", "")), "嵌有"),
        "a link after half a keyword": (
            changed(
                template, document=("<w:body>", '<w:body><w:fldSimple w:instr="HYPER"/><w:fldSimple w:instr="LINK x"/>')
            ),
            "外部文件",
        ),
        "an embedded file": (changed(template, add=[("word/embeddings/x.bin", b"x")]), "嵌有"),
        "a page of HTML": (changed(template, rels=related("aFChunk", "x.html", "")), "嵌有"),
        "a document type": (
            changed(template, document=(r"<w:document", '<!DOCTYPE w [<!ENTITY a "aaaa">]><w:document')),
            "DTD",
        ),
        "a field that runs a program": (
            changed(template, document=("<w:body>", "<w:body>" + FIELD.format("DDEAUTO c:\\x"))),
            "域代码",
        ),
        "such a field in two parts": (
            changed(template, document=("<w:body>", "<w:body>" + FIELD.format(" INCLUDE") + FIELD.format("PICTURE x"))),
            "域代码",
        ),
        "a simple field": (
            changed(template, document=("<w:body>", '<w:body><w:p><w:fldSimple w:instr="INCLUDETEXT x"/></w:p>')),
            "域代码",
        ),
        "a field code that holds what people type": (
            changed(template, document=("<w:body>", "<w:body>" + FIELD.format("{") + FIELD.format("{ 地点 }}"))),
            "域代码",
        ),
        "a bomb": (changed(template, add=[("word/media/x.bmp", b"\0" * 60_000_000)]), "过大"),
        "a part too long": (changed(template, add=[("word/x.xml", b"<x>" + b" " * 16_000_000 + b"</x>")]), "过大"),
        "a member twice": (changed(template, add=[("WORD/document.xml", b"<x/>")]), "重名"),
        "no XML": (changed(template, add=[("word/x.xml", b"<x>")]), "损坏"),
    }
