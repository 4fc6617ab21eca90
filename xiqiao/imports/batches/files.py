"""Files of an import on disk: the upload, and the sheets that were read from it."""

import json
import os
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from flask import current_app

from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.settings import KEPT_DAYS
from xiqiao.imports.stored_forms import sheet_as_json, sheet_from_json


def folder() -> Path:
    """Return the folder for the files of all imports. It may not exist yet."""
    return Path(current_app.instance_path) / "imports"


def upload_path(batch_id: int) -> Path:
    return folder() / f"{batch_id}.xlsx"  # the suffix is the same for all file types


def sheets_path(batch_id: int) -> Path:
    return folder() / f"{batch_id}.json"


def sweep_sheets() -> None:
    """Delete stored sheets older than `KEPT_DAYS`, and remove the paragraphs below Word tables from newer batches."""
    for path in folder().glob("*.json"):
        if path.stat().st_mtime < time.time() - KEPT_DAYS * 24 * 3600:
            path.unlink(missing_ok=True)
        elif path.stem.isdecimal() and b'"texts_below": [' in path.read_bytes():  # a scoring table needs its notes
            _drop_notes(path)


def _drop_notes(path: Path) -> None:
    """Remove the paragraphs below a Word table, which may hold ID numbers."""
    try:
        sheets = json.loads(path.read_bytes())
    except ValueError:  # it was cut off by a crash, so no import can read it
        path.unlink()
        return
    for sheet in sheets:
        sheet.pop("texts_below", None)
    _rewrite(path, sheets)


def replace_sheets(batch_id: int, sheets: Sequence[RawSheet]) -> None:
    _rewrite(sheets_path(batch_id), [*map(sheet_as_json, sheets)])


def _rewrite(path: Path, sheets: list[Any]) -> None:
    """Replace the stored sheets. The file keeps its age, by which it expires."""
    old = path.stat()
    new_path = path.with_suffix(".new.json")
    new_path.write_text(json.dumps(sheets, ensure_ascii=False), "utf-8")
    os.utime(new_path, ns=(old.st_atime_ns, old.st_mtime_ns))
    new_path.replace(path)


def store_sheets(batch_id: int, sheets: Sequence[RawSheet]) -> None:
    sheets_path(batch_id).write_text(json.dumps([*map(sheet_as_json, sheets)], ensure_ascii=False), "utf-8")


def has_files(batch_id: int) -> bool:
    """Return whether the batch's upload or unpacked sheets are on disk. Old batches may have only their rows."""
    return sheets_path(batch_id).exists() or upload_path(batch_id).exists()


def stored_sheets(batch_id: int) -> list[RawSheet]:
    """Return the sheets that were read from the upload. Raises RuleBroken if they were deleted meanwhile."""
    try:
        return [sheet_from_json(sheet) for sheet in json.loads(sheets_path(batch_id).read_text("utf-8"))]
    except FileNotFoundError:
        raise RuleBroken("读过的表格已经清理，请重新上传。") from None


def delete_files(batch_id: int) -> None:
    for path in (upload_path(batch_id), sheets_path(batch_id)):
        path.unlink(missing_ok=True)
