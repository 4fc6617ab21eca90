"""A backup as its `manifest.json` describes it: digests of its files, rows per table, head of the audit chain."""

import hashlib
import json
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from xiqiao.core.clock import now
from xiqiao.core.times.clock_errors import is_ahead

MANIFEST = "manifest.json"
MANIFEST_KEYS = {"made_at", "engine", "contents", "counts", "head", "revision"}


@dataclass(frozen=True)
class Backup:
    folder: Path
    manifest: dict[str, Any]

    @property
    def name(self) -> str:
        return self.folder.name

    @property
    def made_at(self) -> datetime:
        return datetime.fromisoformat(self.manifest["made_at"])

    @property
    def is_ahead(self) -> bool:
        """Return whether the backup is dated in the future, because the clock was wrong. Its age is unknown."""
        return is_ahead(self.made_at, now())

    @property
    def files(self) -> Path:
        return self.folder / "files"

    @property
    def has_made_room(self) -> bool:
        """Return whether older backups were removed before their time, so that this one would fit."""
        return bool(self.manifest.get("has_made_room"))

    @property
    def lacks_links(self) -> bool:
        """Return whether the backup was made on a disk without hard links. Earlier releases did not note it."""
        return bool(self.manifest.get("lacks_links"))

    @property
    def octets(self) -> int:
        return sum(entry["octets"] for entry in self.manifest["contents"].values())


def load_backup(folder: Path) -> Backup | None:
    """Return the backup in this folder; None unless its manifest has all keys, a head and a time with a zone.

    The files are not compared with the manifest here: `restore.verify` does that.
    """
    try:
        manifest = json.loads((folder / MANIFEST).read_text("utf-8"))
        backup = Backup(folder, manifest)
        return backup if manifest.keys() >= MANIFEST_KEYS and manifest["head"] and backup.made_at.tzinfo else None
    except (OSError, ValueError, AttributeError, TypeError):  # missing, no JSON, or JSON of another shape
        return None


def manifest_entry(path: Path) -> dict[str, Any]:
    with path.open("rb") as file:
        return {"sha256": hashlib.file_digest(file, "sha256").hexdigest(), "octets": path.stat().st_size}
