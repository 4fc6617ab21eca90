"""Responses with generated files."""

import re
from pathlib import PurePath
from urllib.parse import quote

from flask import Response

from xiqiao.files.settings import DOCX, XLSX

#: Characters that Windows refuses in the name of a file.
NOT_IN_FILE_NAMES = re.compile(r'[\\/:*?"<>|\x00-\x1f]')


def as_download(content: bytes, name: str, mime: str = "") -> Response:
    """Return a response with a generated file, which the browser saves and does not cache.

    Any file but a .docx or an .xlsx needs its `mime` type: without one it is sent as a workbook.
    """
    response = Response(content, mimetype=mime or (DOCX if name.endswith(".docx") else XLSX))
    name = NOT_IN_FILE_NAMES.sub(" ", name)
    # Old programs ignore `filename*`, and need a name without Chinese characters.
    ascii_name = name if name.isascii() else f"file{PurePath(name).suffix}"
    response.headers["Content-Disposition"] = (
        f"attachment; filename=\"{ascii_name}\"; filename*=UTF-8''{quote(name, safe='')}"
    )
    response.headers["Cache-Control"] = "no-store"
    return response
