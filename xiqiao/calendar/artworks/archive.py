"""All works of an event as one ZIP file: a list, the typed texts as Word files, and the files that were sent."""

from collections import defaultdict
from collections.abc import Sequence
from contextlib import ExitStack
from shutil import disk_usage
from tempfile import TemporaryFile
from threading import Lock
from typing import IO
from zipfile import ZipFile

from xiqiao.calendar.artworks.models import Artwork
from xiqiao.core.exceptions import RuleBroken
from xiqiao.documents.blocks import Note, Paper, paragraph
from xiqiao.documents.downloads import NOT_IN_FILE_NAMES
from xiqiao.documents.word import word_of
from xiqiao.documents.workbooks import Sheet, Value, write_workbook
from xiqiao.files.chosen import waiting_folder
from xiqiao.files.settings import SUFFIXES
from xiqiao.files.store import whole_content

_HEADERS = ("序号", "题目", "作者", "情况", "文字", "文件")
_TEXTS = "文字作品.docx"
#: Most characters of a file's name. File systems allow 255 bytes, and Windows 260 characters for the whole path.
_LONGEST_NAME = 60
#: One archive at a time, since four would take all the threads that serve pages (`server/threads.py`).
_packing = Lock()


def packed_archive(title: str, artworks: Sequence[Artwork]) -> IO[bytes]:
    """Return the archive as a file that is deleted when it is closed, and whose position is at its end.

    Raises RuleBroken while another is packed, or if it would take half of the disk's free room.
    """
    folder = waiting_folder()
    if 2 * sum(artwork.file.octets for artwork in artworks if artwork.file) > disk_usage(folder).free:
        raise RuleBroken("服务器的磁盘空间不够打包，请告诉系统管理员。作品还可以逐件打开、保存。")
    if not _packing.acquire(blocking=False):
        raise RuleBroken("系统正在打包作品，请过半分钟再下载。")
    try:
        with ExitStack() as on_failure:
            file = on_failure.enter_context(TemporaryFile(dir=folder))
            _write_archive(file, title, artworks)
            on_failure.pop_all()
        return file
    finally:
        _packing.release()


def _write_archive(target: IO[bytes], title: str, artworks: Sequence[Artwork]) -> None:
    """Write the works with one file at a time in memory. The chosen ones get a folder, which can be handed on alone.

    The numbers follow the order of sending, so that a choice does not change those that the judges have.
    """
    rows: list[list[Value]] = []
    papers_by_path = defaultdict(list)
    with ZipFile(target, "w") as archive:
        for number, artwork in enumerate(sorted(artworks, key=lambda artwork: artwork.id), 1):
            folder = "入选" if artwork.is_chosen else "已收到"
            text_path = f"{folder}/{_TEXTS}" if artwork.text else ""
            if text_path:
                lines = map(paragraph, artwork.text.splitlines())
                papers_by_path[text_path].append(
                    Paper(artwork.title, [Note(f"第{number}号　{artwork.author}"), *lines])
                )
            file_path = _add_file(archive, artwork, f"{folder}/{number:03}")
            rows.append([number, artwork.title, artwork.author, folder, text_path or None, file_path])
        for path, papers in papers_by_path.items():
            archive.writestr(path, word_of(papers))
        footer = f"说明：共 {len(rows)} 件，序号是交来的先后；有作品收回的，再下载时后面的序号会变。"
        sheet = Sheet("作品汇总表", _HEADERS, rows, title=f"{title}作品汇总表", footer=[footer])
        archive.writestr("作品汇总表.xlsx", write_workbook([sheet]))


def _add_file(archive: ZipFile, artwork: Artwork, prefix: str) -> str | None:
    """Add the work's file, if it has one, and return what the list says of it."""
    if artwork.file is None:
        return None
    content = whole_content(artwork.file.digest)
    if content is None:
        return "文件已丢失，请作者再交一份"
    name = NOT_IN_FILE_NAMES.sub(" ", f"{artwork.author} {artwork.title}")[:_LONGEST_NAME]
    path = f"{prefix} {name}.{SUFFIXES[artwork.file.mime]}"
    archive.writestr(path, content)
    return path
