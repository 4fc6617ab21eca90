"""Store files under the digest of their content, and send them."""

import hashlib
import os
import tempfile
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path
from urllib.parse import quote

from flask import Response, abort, current_app, make_response

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.http.headers import FILE_POLICY
from xiqiao.files.disk import PART, gone_afterwards, sync_folder
from xiqiao.files.models import MADE_BY_PROGRAM, File
from xiqiao.files.settings import SUFFIXES
from xiqiao.files.uploads import Inspected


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


def path_of(digest: str) -> Path:
    return Path(current_app.config["FILES_FOLDER"]) / digest[:2] / digest


def digest_of(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def store_content(content: bytes) -> str:
    """Write content to the disk under its digest, and return the digest.

    A file that has this name already is kept unread. The doctor finds damaged ones, and a restore replaces them.
    """
    digest = digest_of(content)
    target = path_of(digest)
    if target.exists():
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


def is_intact(path: Path) -> bool:
    """Return whether stored content can be read, and still has the digest that is its name."""
    try:
        return digest_of(path.read_bytes()) == path.name
    except OSError:
        return False


def file_or_404(files: Iterable[File], code: str) -> File:
    """Return the file with this code. Raises NotFound."""
    return next((file for file in files if file.code == code), None) or abort(404)


def send(file: File, *, thumbnail: bool = False) -> Response:
    """Send a file: an image inline, any other as a download. The caller checks authority.

    Content that is missing on the disk ends in a server error; the doctor lists such files.
    """
    digest = file.thumbnail_digest if thumbnail and file.thumbnail_digest else file.digest
    response = make_response(path_of(digest).read_bytes())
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
