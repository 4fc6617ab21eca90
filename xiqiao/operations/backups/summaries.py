"""Cache of the backups' summaries, so that a list of backups need not read their manifests.

The cache is one file in the instance, because earlier releases refuse a backup with a file that its manifest does not
list. An entry is valid while the manifest's size and times match. A lost or damaged cache is simply written again.
"""

import hashlib
import json
import secrets
from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import Any

from xiqiao.files.disk import PART, gone_afterwards
from xiqiao.operations.backups.manifest import MANIFEST, Backup, BackupSummary, is_head, read_summary
from xiqiao.operations.settings import settings

#: The file's first line is the SHA-256 of the rest, which is JSON.
SUMMARIES = "backup_summaries"


def summarised_backups(folders: Iterable[Path], *, reread: bool) -> list[Backup]:
    """Return the backups whose manifests can be read. With `reread`, the cache is corrected instead of trusted."""
    cached = _read_cache()
    entries = {}
    for folder in folders:
        with suppress(OSError):  # not cached, since a disk may fail for a moment only
            status = (folder / MANIFEST).stat()
            stamp = [status.st_size, status.st_mtime_ns, status.st_ctime_ns]
            entry = cached.get(str(folder))
            if reread or entry is None or entry["stamp"] != stamp:
                summary = read_summary(folder)
                entry = {"stamp": stamp, "summary": summary and _as_json(summary)}
            entries[str(folder)] = entry
    if entries != cached:
        _write_cache(entries)
    summaries = {folder: _from_json(entry["summary"]) for folder, entry in entries.items() if entry["summary"]}
    # An earlier release may have cached a damaged head.
    return [Backup(Path(folder), summary=summary) for folder, summary in summaries.items() if is_head(summary.head)]


def _as_json(summary: BackupSummary) -> list[Any]:
    return [summary.made_at.isoformat(), summary.head, summary.octets, summary.has_made_room, summary.lacks_links]


def _from_json(values: list[Any]) -> BackupSummary:
    made_at, head, octets, has_made_room, lacks_links = values
    return BackupSummary(datetime.fromisoformat(made_at), head, octets, has_made_room, lacks_links)


def _read_cache() -> dict[str, Any]:
    try:
        checksum, _, content = (settings().instance / SUMMARIES).read_bytes().partition(b"\n")
    except OSError:
        return {}
    return dict(json.loads(content)) if checksum == _checksum(content) else {}


def _write_cache(entries: dict[str, Any]) -> None:
    """Replace the file, if the disk takes it."""
    content = json.dumps(entries).encode()
    with suppress(OSError), gone_afterwards(settings().instance / f"{PART}{secrets.token_hex(4)}") as part:
        part.write_bytes(_checksum(content) + b"\n" + content)
        part.replace(settings().instance / SUMMARIES)


def _checksum(content: bytes) -> bytes:
    return hashlib.sha256(content).hexdigest().encode()
