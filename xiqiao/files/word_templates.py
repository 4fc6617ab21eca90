"""Check the Word templates that people upload, and fill them in a process of its own (`filler.py`)."""

import base64
import io
import json
import re
import subprocess
import zipfile
from pathlib import Path
from typing import Any
from xml.parsers import expat

from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.settings import DOCX
from xiqiao.files.subprocesses import run_script
from xiqiao.files.uploads import office_type, refuse_bomb, refuse_size, sniff

#: Most bytes of the uploaded file.
LARGEST = 5 * 1024 * 1024
#: Most bytes of all parts together, unpacked.
UNPACKED_MOST = 40 * 1024 * 1024
#: Most bytes of an XML part.
PART_MOST = 15 * 1024 * 1024
FILLER = Path(__file__).with_name("filler.py")
FILLER_TIMEOUT_SECONDS = 20
#: Words of Word's field codes (域代码). To be safe they are found anywhere, so also in a bookmark such as OLE_LINK1.
UNSAFE_FIELD_CODE = re.compile(
    r"DDE|MACROBUTTON"  # run programs
    r"|INCLUDETEXT|INCLUDEPICTURE|DATABASE|IMPORT"  # fetch other files
    r"|(?<!HYPER)LINK"  # fetches a file, whereas a HYPERLINK waits for a click
    r"|QUOTE"  # can spell any of these by the numbers of its letters
)
EMBEDDED = "模板里嵌有其他文件或控件，已拒绝。请删去后另存为普通的 .docx 再传。"
MACROS = "模板含有宏（.docm），已拒绝。请另存为不含宏的 .docx 再传。"
#: Types of relationships to parts that hold other files or programs.
EMBEDDING_RELATIONSHIPS = {
    "oleObject",
    "package",
    "control",
    "activeXControl",
    "activeXControlBinary",
    "aFChunk",
    "vbaProject",
    "keyMapCustomizations",
    "wordVbaData",
}
#: Names of the parts whose text is printed.
PRINTED_PART = re.compile(r"word/(document|header|footer)\d*\.xml$")
#: Fields by name. The value is None for a text, and for a list a dict with the fields of its rows.
Fields = dict[str, Any]


def refuse_unsafe_template(content: bytes) -> None:
    """Raise RuleBroken unless the template is a plain Word file of limited size that refers to no other file."""
    refuse_size(content, LARGEST)
    if sniff(content) != DOCX:
        raise RuleBroken("模板要用 Word 文件（.docx）。", "file")
    if office_type(content) != DOCX:
        raise RuleBroken("网页版 Word 存的文件不能做模板。请在电脑上的 Word 或 WPS 里另存一份再传。", "file")
    refuse_bomb(content, UNPACKED_MOST)
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        members = archive.infolist()
        if len({member.filename.lower() for member in members}) < len(members):
            raise RuleBroken("文件里有重名的内容，可能有问题，已拒绝。请另存一份再传。", "file")
        for member in members:
            _refuse_member(archive, member)


def refuse_without_fields(content: bytes) -> None:
    """Raise RuleBroken if the template has no fields, or full-width braces (｛｛单位｝｝) that would be printed."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        parts = [archive.read(name).decode(errors="replace") for name in archive.namelist() if PRINTED_PART.match(name)]
    text = re.sub(r"<[^<>]*>", "", "".join(parts))
    if "｛｛" in text or "｛%" in text:
        raise RuleBroken("字段的大括号要用半角，例如 {{ 单位 }}。请改好再传。", "file")
    if "{{" not in text and "{%" not in text:
        raise RuleBroken("文件里没有字段，每份记录印出来都一样。请写上字段，例如 {{ 单位 }}。", "file")


def _refuse_member(archive: zipfile.ZipFile, member: zipfile.ZipInfo) -> None:
    """Raise RuleBroken if this part of the archive is embedded, too large, broken, or has an unsafe field code."""
    name = member.filename.lower()
    if "/embeddings/" in name or "/activex/" in name:
        raise RuleBroken(EMBEDDED, "file")
    if not name.endswith((".xml", ".rels")):
        return
    if member.file_size > PART_MOST:
        raise RuleBroken("文件解压后过大，可能有问题，已拒绝。请另存一份再传。", "file")
    part = WordPart()
    try:
        with archive.open(member) as file:
            part.parser.ParseFile(file)
    except RuleBroken:
        raise
    except Exception as error:  # zipfile, zlib and expat each have errors of their own
        raise RuleBroken("文件已损坏，打不开。请重新保存后再传。", "file") from error
    codes = "".join(part.codes).upper()
    # Search also without the separators, since nested fields can put a word together.
    if UNSAFE_FIELD_CODE.search(codes) or UNSAFE_FIELD_CODE.search(codes.replace("\0", "")):
        raise RuleBroken("域代码可能引用外部文件，已拒绝。请删去链接和交叉引用再传。", "file")
    if "{" in codes:  # text that people type would become a command
        raise RuleBroken("域代码里不能写字段。请把字段写在普通文字里。", "file")


class WordPart:
    """Parser for one XML part of a Word file. It collects field codes, and refuses DTDs, macros and links."""

    def __init__(self) -> None:
        self.codes: list[str] = []
        self._is_in_field_code = False
        self.parser = expat.ParserCreate(namespace_separator=" ")
        self.parser.StartDoctypeDeclHandler = _refuse_doctype
        self.parser.StartElementHandler = self._start
        self.parser.EndElementHandler = self._end
        self.parser.CharacterDataHandler = self._text

    def _start(self, tag: str, attributes: dict[str, str]) -> None:
        name = tag.rpartition(" ")[2]
        self._is_in_field_code = name == "instrText"
        if name in ("fldSimple", "fldChar"):  # NUL separates fields, or HYPER in one would hide LINK in the next
            self.codes.append("\0" + " ".join(value for key, value in attributes.items() if key.endswith("instr")))
        elif name == "Relationship":
            _refuse_relationship(attributes)
        elif name in ("Override", "Default") and "macro" in attributes.get("ContentType", "").lower():
            raise RuleBroken(MACROS, "file")
        elif name in ("altChunk", "OLEObject", "control"):
            raise RuleBroken(EMBEDDED, "file")

    def _end(self, _tag: str) -> None:
        self._is_in_field_code = False

    def _text(self, text: str) -> None:
        if self._is_in_field_code:
            self.codes.append(text)


def _refuse_doctype(*_: Any) -> None:
    raise RuleBroken("文件里有不应有的内容（DTD），已拒绝。请在 Word 或 WPS 里另存一份再传。", "file")


def _refuse_relationship(attributes: dict[str, str]) -> None:
    """Refuse embedded files, macros, and links that Word opens by itself. Links to click are harmless."""
    kind = attributes.get("Type", "").rpartition("/")[2]
    target = attributes.get("Target", "")
    if kind in EMBEDDING_RELATIONSHIPS:
        raise RuleBroken(MACROS if "vba" in kind.lower() else EMBEDDED, "file")
    is_link = kind == "hyperlink" and target.lower().startswith(("http://", "https://", "mailto:"))
    is_external = attributes.get("TargetMode", "").lower() == "external"
    if kind == "attachedTemplate" or (is_external and not is_link):
        kind_text = kind[:40] or "未写明"
        raise RuleBroken(
            f"模板引用了外部文件（{kind_text}），已拒绝。请在 Word 或 WPS 里断开链接、改用“Normal”模板后另存再传。",
            "file",
        )


def fill(template: bytes, fields: Fields, values: dict[str, Any], mark: str = "") -> bytes:
    """Fill a template, and return the Word file. A `mark`, such as that of a draft, becomes its first paragraph.

    Raises RuleBroken if the template uses anything but the listed fields, or takes too long.
    """
    request = {"template": base64.b64encode(template).decode(), "fields": fields, "values": values, "mark": mark}
    try:
        answer = run_filler(request)
    except subprocess.TimeoutExpired:
        raise RuleBroken("模板太复杂，填写时间过长。请简化后再传。", "file") from None
    except ValueError:  # the process hit a limit and wrote no JSON
        raise RuleBroken("模板太复杂，填写时超出限制。请简化后再传。", "file") from None
    if "error" in answer:
        raise RuleBroken(answer["error"], "file")
    return base64.b64decode(answer["content"])


def run_filler(request: dict[str, Any]) -> Any:
    """Run the filler as a process of its own, with limits of time and memory, and return its answer."""
    return run_script(FILLER, timeout=FILLER_TIMEOUT_SECONDS, message=json.dumps(request).encode())
