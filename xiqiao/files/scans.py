"""Pictures of single pages, made from a scanned PDF (`scan_renderer.py`) or from a photographed double page."""

import base64
import subprocess
from pathlib import Path, PurePath

from PIL import Image

from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.disk import path_of
from xiqiao.files.models import File
from xiqiao.files.settings import LONGEST_SIDE
from xiqiao.files.subprocesses import run_script
from xiqiao.files.uploads import LONGEST_STEM, Inspected, edited_image, inspect

#: Most pages of one scan. A longer one holds more than one meeting.
_MOST_PAGES = 30
#: The browser's script gives up after 60 seconds, and the pages still have to be stored.
_TIMEOUT_SECONDS = 40
_RENDERER = Path(__file__).with_name("scan_renderer.py")
#: Cuts for the halves of a double page. They overlap, since the fold is rarely in the middle.
_HALVES = {"左": (0, 0, 0.45, 0), "右": (0.45, 0, 0, 0)}

#: Pictures by their file names, in the order of reading.
Pages = dict[str, Inspected]


def scanned_pages(name: str, content: bytes) -> Pages:
    """Render each page of a PDF. Raises RuleBroken if pictures cannot replace the whole file."""
    try:
        pictures = _render(content)
    except RuleBroken as error:
        raise RuleBroken(f"{name} 没有分页，仍只印文件名：{error.sentence}") from None
    return _named_pages(name, {f"第{number}页.jpg": picture for number, picture in enumerate(pictures, 1)})


def _render(content: bytes) -> list[bytes]:
    try:
        answer = run_script(_RENDERER, str(_MOST_PAGES), str(LONGEST_SIDE), timeout=_TIMEOUT_SECONDS, message=content)
    except subprocess.TimeoutExpired:
        raise RuleBroken("用时太长。请稍后再试，或者少扫描几页。") from None
    except ValueError:  # the process crashed or hit a limit, and wrote no JSON
        raise RuleBroken("服务器上的分页程序没有运行成功。请改传照片，或者告诉系统管理员。") from None
    if "error" in answer:
        raise RuleBroken(answer["error"])
    return [base64.b64decode(page) for page in answer["pages"]]


def is_wide_picture(file: File) -> bool:
    """Return whether a stored picture may show a double page. Only its header is read."""
    with Image.open(path_of(file.digest)) as image:
        return image.width > image.height


def half_pages(name: str, content: bytes) -> Pages:
    """Cut a picture into its left and right half. Raises RuleBroken."""
    suffix = PurePath(name).suffix[:5]
    halves = {side + suffix: edited_image(content, quarters=0, cuts=cuts) for side, cuts in _HALVES.items()}
    return _named_pages(name, halves)


def _named_pages(source_name: str, pictures_by_ending: dict[str, bytes]) -> Pages:
    stem = PurePath(source_name).stem[:LONGEST_STEM]
    return {f"{stem} {ending}": inspect(picture, ending) for ending, picture in pictures_by_ending.items()}
