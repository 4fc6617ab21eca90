"""Store files under the digest of their content, and send them."""

import hashlib
import os
import tempfile
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path
from urllib.parse import quote

from flask import Response, abort, make_response

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.http.headers import FILE_POLICY
from xiqiao.files.disk import PART, gone_afterwards, is_intact, path_of, sync_folder
from xiqiao.files.models import MADE_BY_PROGRAM, File
from xiqiao.files.settings import SUFFIXES
from xiqiao.files.uploads import Inspected

LOST = "这个文件已丢失或损坏，打不开。请告诉系统管理员；手里还有原件的，可以重新上传。"
#: Shown in place of a lost picture. Small pictures are cropped, so the words stand in the middle.
LOST_PICTURE = Path(__file__).with_name("lost.png")


def store_file(inspected: Inspected, name: str, *, by: Person, at: datetime) -> File:
    """Store a file, with an entry in the log.

    The content is written before the row. If a crash prevents the row, `xiqiao doctor` lists the file.
    """
    file = store_unlogged(inspected, name, by=by, at=at)
    audit_log("file.stored", by=by, about=file.reference, digest=file.digest, octets=file.octets)
    return file


def store_unlogged(inspected: Inspected, name: str, *, by: Person | None, at: datetime) -> File:
    """Store a file for an action that writes its own entry in the log."""
    file = File(
        digest=store_content(inspected.content),
        thumbnail_digest=store_content(inspected.thumbnail) if inspected.thumbnail else None,
        name=name,
        mime=inspected.mime,
        octets=len(inspected.content),
        stored_by_id=by.id if by else MADE_BY_PROGRAM,
        stored_at=at,
    )
    db.session.add(file)
    db.session.flush()
    return file


def digest_of(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def store_content(content: bytes) -> str:
    """Write content to the disk under its digest, and return the digest.

    A damaged file of this name is replaced, so that uploading the original again repairs it.
    """
    digest = digest_of(content)
    target = path_of(digest)
    if is_intact(target):
        return digest
    target.parent.mkdir(parents=True, exist_ok=True)
    descriptor, name = tempfile.mkstemp(dir=target.parent, prefix=PART)
    with gone_afterwards(Path(name)) as part:
        with os.fdopen(descriptor, "wb") as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        part.replace(target)
    sync_folder(target.parent)
    return digest


def repair_content(inspected: Inspected) -> bool:
    """Write an upload that is a duplicate, in case the stored one is lost. Return whether it was."""
    was_lost = not is_intact(path_of(digest_of(inspected.content)))
    store_content(inspected.content)
    if inspected.thumbnail:
        store_content(inspected.thumbnail)
    return was_lost


def whole_content(digest: str) -> bytes | None:
    """Return stored content; None if it is missing or damaged."""
    try:
        content = path_of(digest).read_bytes()
    except OSError:
        return None
    return content if digest_of(content) == digest else None


def read_content(digest: str) -> bytes:
    """Return stored content. Raises RuleBroken if it is lost."""
    content = whole_content(digest)
    if content is None:
        raise RuleBroken(LOST)
    return content


def file_or_404(files: Iterable[File], code: str) -> File:
    """Return the file with this code. Raises NotFound."""
    return next((file for file in files if file.code == code), None) or abort(404)


def send(file: File, *, thumbnail: bool = False) -> Response:
    """Send a file: an image inline, any other as a download. The caller checks authority.

    A lost image is replaced by a picture that says so, and any other lost file raises RuleBroken.
    """
    if file.is_image and file.is_lost:  # a whole thumbnail would hide the loss
        abort(Response(LOST_PICTURE.read_bytes(), 410, mimetype="image/png"))
    small_content = whole_content(file.thumbnail_digest) if thumbnail and file.thumbnail_digest else None
    response = make_response(small_content or read_content(file.digest))
    response.mimetype = file.mime
    disposition = "inline" if file.is_image else "attachment"
    suffix = f".{SUFFIXES[file.mime]}"
    # A computer opens a download by its suffix, so that must be the suffix of the checked type.
    has_suffix = file.name.lower().replace(".jpeg", ".jpg").endswith(suffix)
    name = file.name if has_suffix else file.name + suffix
    ascii_name = f"file-{file.digest[:8]}{suffix}"  # an id would reveal how many files there are
    response.headers["Content-Disposition"] = (
        f"{disposition}; filename={ascii_name}; filename*=UTF-8''{quote(name, safe='')}"
    )
    response.headers["Content-Security-Policy"] = FILE_POLICY
    return response
