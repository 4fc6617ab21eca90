"""Photographs that the browser uploads one by one before their form, so that a weak network loses one at most.

They wait in a folder for a day. The form refers to each by a receipt: a random code, a space and the file name.
"""

import os
import re
import secrets
from contextlib import suppress
from datetime import datetime, timedelta
from pathlib import Path

from flask import Response, current_app, jsonify, make_response, request

from xiqiao.core.clock import now
from xiqiao.files.secrecy import secrecy_warning
from xiqiao.files.uploads import Inspected, Received, clean_file_name, inspect_uploads, sniff

RETENTION = timedelta(days=1)
#: Most photographs with a receipt, from all people together. Other pictures that wait in the folder do not count.
MOST_KEPT = 500
#: A code is the result of `token_urlsafe(16)`.
CODE = re.compile(r"[\w-]{22}")


def waiting_folder() -> Path:
    """Return the folder of the waiting photographs, and make it if it is missing."""
    path = Path(current_app.config["FILES_FOLDER"]) / "chosen"
    path.mkdir(parents=True, exist_ok=True)
    return path


def keep_chosen(field: str) -> Response:
    """Store the photograph of this field for a day, and delete older ones. Respond with its receipt or a refusal."""
    received = inspect_uploads(request.files.getlist(field), limit=1, only_images=True)
    if not received:
        return make_response({"refusal": "请先选照片。"}, 422)
    upload = received[0]
    if upload.inspected is None:
        return make_response({"refusal": upload.error}, 422)
    sweep_chosen(now())
    folder = waiting_folder()
    if sum(1 for path in folder.iterdir() if CODE.fullmatch(path.name)) >= MOST_KEPT:
        return make_response({"refusal": "现在收不下照片，请过一会儿再试。"}, 422)
    code = secrets.token_urlsafe(16)
    write_waiting(folder / f"{code}.small", upload.inspected.thumbnail or b"")
    write_waiting(folder / code, upload.inspected.content)
    return jsonify(words=f"{code} {upload.name}")


def inspect_chosen(field: str, *, limit: int) -> list[Received]:
    """Check the photographs of a form: first those that were sent before it, then those that it contains.

    Receipts beyond `limit` are ignored; a contained file beyond it is returned as refused. Like `inspect_uploads`,
    this ends the current transaction.
    """
    waiting = [_load_waiting(receipt) for receipt in receipts_in(field)[:limit]]
    return waiting + inspect_uploads(request.files.getlist(field), limit=limit - len(waiting), only_images=True)


def receipts_in(field: str) -> list[str]:
    """Return the receipts of the photographs that were sent before the form."""
    return request.form.getlist(f"{field}-sent")


def _load_waiting(receipt: str) -> Received:
    """Return the photograph of a receipt. It was checked when it arrived; one that is gone counts as refused."""
    code, _, file_name = receipt.partition(" ")
    name = clean_file_name(file_name)
    path = waiting_folder() / code
    thumbnail_path = waiting_folder() / f"{code}.small"
    if not (CODE.fullmatch(code) and path.exists() and thumbnail_path.exists()):
        return Received(name, inspected=None, error="时间太久，没有留住。")
    content = path.read_bytes()
    mime = sniff(content)
    warning = secrecy_warning(name, content, mime)
    inspected = Inspected(content, mime, thumbnail=thumbnail_path.read_bytes(), warning=warning)
    return Received(name, inspected)


def write_waiting(path: Path, content: bytes) -> None:
    """Write a file of the waiting folder, dated by the clock that the sweep reads: a file system may have another."""
    path.write_bytes(content)
    written_at = now().timestamp()
    os.utime(path, (written_at, written_at))


def sweep_chosen(at: datetime) -> None:
    """Delete the photographs that are older than a day, whether or not their form has arrived."""
    for path in waiting_folder().iterdir():
        with suppress(FileNotFoundError):  # another upload may sweep at the same time
            if path.stat().st_mtime < (at - RETENTION).timestamp():
                path.unlink()
