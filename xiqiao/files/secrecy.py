"""Search uploads for the markings of classified documents (密级), which must not be on this network (保密法)."""

import io
import re
import zipfile

from xiqiao.files.settings import DOCX, PPTX, XLSX
from xiqiao.files.word_parts import main_part

#: 秘密 is also an ordinary word (保守秘密), so it counts only in the positions of a marking.
SECRECY = re.compile(
    r"[绝机]\s*密(?![码切])"  # 绝密 and 机密, but not 手机密码 or 杜绝密切
    r"|(?m:^\s*秘\s*密\s*$)"  # 秘密 alone on a line
    r"|秘\s*密\s*(?:[★☆*级件（(）)】\]\d]|\.[A-Za-z]|文件|$)"  # 秘密★10年, 【秘密】, 秘密.pdf, 秘密文件, or at the end
    r"|内部秘密"
    r"|密级[:：]"  # the heading of a marking
)
#: Warning about a file with such a marking in its name or on its first page.
MARKED = "文件名或首页出现密级字样。本系统严禁存储、处理、传输涉密信息；如确属涉密，请立即删除并报告保密员。"
#: Characters of a document that are searched for such a marking.
FIRST_PAGE_CHARACTERS = 3_000
#: Largest PDF page whose text is read, in bytes. Larger pages are drawings, and take up to a minute.
PAGE_MOST = 1_000_000
#: Bytes of XML that are read to find the first page of an office document.
FIRST_PAGE_XML = 400_000
#: Page headers of a Word file. A section has up to three, so those of the first sections are read.
_HEADER_PART = re.compile(r"word/header[0-9]*\.xml")
_MOST_HEADERS = 12


def secrecy_warning(name: str, content: bytes, mime: str) -> str | None:
    """Return the warning if the file's name or its first page has a marking. The text in pictures is not read."""
    return MARKED if SECRECY.search(name) or SECRECY.search(first_page(content, mime)) else None


def first_page(content: bytes, mime: str) -> str:
    """Return the beginning of a document's text, with the page headers of a Word file; "" if it cannot be read."""
    try:
        if mime == "application/pdf":
            from pypdf import PdfReader  # here, since it would slow down each start

            page = PdfReader(io.BytesIO(content)).pages[0]
            page_content = page.get_contents()
            is_drawing = page_content is not None and len(page_content.get_data()) > PAGE_MOST
            return "" if is_drawing else page.extract_text()[:FIRST_PAGE_CHARACTERS]
        members = {XLSX: "xl/sharedStrings.xml", PPTX: "ppt/slides/slide1.xml"}
        member = main_part(content) if mime == DOCX else members.get(mime)
        if member is None:
            return ""
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            headers = [name for name in archive.namelist() if _HEADER_PART.fullmatch(name)][:_MOST_HEADERS]
            return "\n".join(_part_text(archive, name) for name in (*headers, member))
    except Exception:  # the text is only for a warning, so a file whose text cannot be read is accepted
        return ""


def _part_text(archive: zipfile.ZipFile, name: str) -> str:
    with archive.open(name) as part:
        xml = part.read(FIRST_PAGE_XML).decode(errors="ignore")
    xml_in_lines = re.sub("</w:p>|</a:p>|</si>", "\n", xml)  # a line for each paragraph or cell
    return re.sub(r"<[^<>]*>", "", xml_in_lines)[:FIRST_PAGE_CHARACTERS]
