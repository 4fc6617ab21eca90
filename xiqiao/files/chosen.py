"""Photographs that the browser sends before their form, one by one, so that a weak network loses one at most.

They wait in a folder for a day. The form refers to each by a receipt: a random code and the name of the file.
"""

import re
import secrets
from datetime import datetime, timedelta
from pathlib import Path

from flask import Response, current_app, jsonify, make_response, request

from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.files.uploads import MARKED, SECRECY, Inspected, Received, clean_file_name, inspect_uploads, sniff

RETENTION = timedelta(days=1)
#: Most photographs in the folder, from all people together. Each has two files, the photograph and its thumbnail.
MOST_KEPT = 500
CODE = re.compile(r"[\w-]{22}")


def folder() -> Path:
    path = Path(current_app.config["FILES_FOLDER"]) / "chosen"
    path.mkdir(parents=True, exist_ok=True)
    return path


def keep_chosen(field: str) -> Response:
    """Store a photograph in the folder. Return its receipt, or a refusal."""
    received = inspect_uploads(request.files.getlist(field), limit=1, only_images=True)
    if not received or received[0].inspected is None:
        return make_response(jsonify(refusal=received[0].fault if received else "请先选照片。"), 422)
    sweep_chosen(now())
    target = folder()
    if sum(1 for _ in target.iterdir()) >= 2 * MOST_KEPT:
        raise RuleBroken("现在收不下照片，请过一会儿再试。")
    code = secrets.token_urlsafe(16)
    (target / f"{code}.small").write_bytes(received[0].inspected.thumbnail or b"")
    (target / code).write_bytes(received[0].inspected.content)
    return jsonify(words=f"{code} {received[0].name}")


def inspect_chosen(field: str, *, limit: int) -> list[Received]:
    """Check all photographs of a form: those that were sent before it, and those that it contains."""
    sent_before = [_sent_before(receipt) for receipt in named_in(field)[:limit]]
    return sent_before + inspect_uploads(request.files.getlist(field), limit=limit - len(sent_before), only_images=True)


def named_in(field: str) -> list[str]:
    """Return the receipts of the photographs that were sent before the form."""
    return request.form.getlist(f"{field}-sent")


def _sent_before(receipt: str) -> Received:
    code, _, file_name = receipt.partition(" ")
    name = clean_file_name(file_name)
    path = folder() / code
    if not CODE.fullmatch(code) or not path.exists():
        return Received(name, inspected=None, fault="时间太久，没有留住。")
    content = path.read_bytes()
    inspected = Inspected(
        content,
        mime=sniff(content),
        thumbnail=path.with_name(f"{code}.small").read_bytes(),
        warning=MARKED if SECRECY.search(name) else None,
    )
    return Received(name, inspected)


def sweep_chosen(at: datetime) -> None:
    """Delete the photographs whose form has not arrived within a day."""
    for path in folder().iterdir():
        if path.stat().st_mtime < (at - RETENTION).timestamp():
            path.unlink(missing_ok=True)
