"""Create, list and remove backups of the database and the attachments.

A backup is a folder with the database (`database.sqlite3` or `database.dump`), `files/` and `manifest.json`. The
manifest holds the digest of each file, the rows per table and the head of the audit chain. The folder gets its final
name only when everything is checked and synced, so an unfinished backup is never listed.
"""

import hashlib
import json
import os
import shutil
import tempfile
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from itertools import chain, count
from pathlib import Path
from typing import Any

from xiqiao.audit.record import audit_log
from xiqiao.core.clock import local, now
from xiqiao.core.db import db
from xiqiao.core.times.clock_errors import is_ahead
from xiqiao.file_owners import own_backup_paths, owner_fault
from xiqiao.files.disk import PART, gone_afterwards, link_or_copy, sync_file, sync_folder
from xiqiao.operations.backups.copy_lock import copying, delete_unfinished
from xiqiao.operations.backups.databases import drop_scratch_databases, dump, octets_of_copy
from xiqiao.operations.backups.folder import claim_folder, folder_fault, note_other_disk, other_owner_fault
from xiqiao.operations.backups.replacing import RESTORING
from xiqiao.operations.faults import FAULTS, BackupFault, as_backup_fault, cause_of, refuse_without_room
from xiqiao.operations.schema import why_not_served
from xiqiao.operations.settings import BACKUPS_KEPT, settings

#: Hexadecimal digits of SHA-256, and so the length of an attachment's name.
DIGEST_LENGTH = 64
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
    def octets(self) -> int:
        return sum(entry["octets"] for entry in self.manifest["contents"].values())


def list_backups() -> list[Backup]:
    """Return the complete backups, newest first. Backups dated in the future come last."""
    backups = [backup for backup in map(load_backup, backup_folders()) if backup is not None]
    return sorted(backups, key=lambda backup: (not backup.is_ahead, backup.made_at, backup.name), reverse=True)


def damaged_backups() -> list[str]:
    """Return the names of the folders without a readable manifest."""
    return [folder.name for folder in backup_folders() if load_backup(folder) is None]


def backup_folders() -> list[Path]:
    """Return the folders of the backups by descending name, or none if they belong to another installation."""
    if other_owner_fault():
        return []
    folders = (path for path in settings().backups.glob("*") if path.is_dir() and not path.name.startswith("."))
    # The root folder of a disk has a `lost+found`, which belongs to the file system.
    return sorted((folder for folder in folders if folder.name != "lost+found"), reverse=True)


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


def create_backup() -> Backup:
    """Make a backup, log it, commit, and remove the oldest ones beyond BACKUPS_KEPT.

    Raises BackupFault if it cannot be made or logged.
    """
    root = settings().backups
    if why_not := folder_fault():
        raise BackupFault(f"没有备份：{why_not}")
    with as_backup_fault("备份"):
        root.mkdir(mode=0o700, parents=True, exist_ok=True)
        claim_folder()
        with copying(root, delete_leftovers), gone_afterwards(Path(tempfile.mkdtemp(prefix=PART, dir=root))) as part:
            backup = write_backup(part)
        note_other_disk()
    try:
        if why_not_served() is None:  # before an upgrade the log may have another schema
            audit_log("backup.made", by=None, name=backup.name, octets=backup.octets)
            db.session.commit()
    except FAULTS as error:
        db.session.rollback()
        raise BackupFault(f"已备份到 {backup.folder}，但没能记入日志：{cause_of(error)}。") from error
    for old_backup in list_backups()[BACKUPS_KEPT:]:
        if old_backup.name != backup.name:  # a clock set back makes the new one look old
            remove_backup(old_backup.folder)
    return backup


def write_backup(part: Path) -> Backup:
    """Copy everything into the folder `part`, then give it its final name. Raises BackupFault."""
    no_data = BackupFault("没有备份：数据库不见了，或者是空的。原来有数据的，请从备份恢复。")
    if settings().is_sqlite and not settings().sqlite_path.exists():  # opening it would create it
        raise no_data
    files = settings().files_folder
    copied_files = () if is_linkable(files, part) else files.glob("??/*")
    refuse_without_room(part.parent, octets_of_copy() + octets_of(copied_files), "备份")
    manifest = {"made_at": now().isoformat(), "engine": db.engine.name, **dump(part)}
    if manifest["head"] is None:
        raise no_data
    copy_files(part / "files")  # after the dump, so that every row has its file
    manifest["contents"] = {path.relative_to(part).as_posix(): manifest_entry(path) for path in files_below(part)}
    (part / MANIFEST).write_text(json.dumps(manifest, ensure_ascii=False, indent=1), "utf-8")
    sync_tree(part)
    folder = free_name(part.parent)
    part.rename(folder)
    sync_folder(folder.parent)
    return Backup(folder, manifest)


def is_linkable(files: Path, part: Path) -> bool:
    """Return whether the backup can hard-link the attachments, which takes no space. Some mounts forbid it."""
    example = next(files.glob("??/*"), None)
    if example is None:
        return True
    with gone_afterwards(part / "link") as link:
        try:
            os.link(example, link)
        except OSError:
            return False
    return True


def octets_of(paths: Iterable[Path]) -> int:
    return sum(path.stat().st_size for path in paths)


def remove_backup(folder: Path) -> None:
    """Rename the folder before deleting it, so that a power cut leaves no partial backup under a valid name."""
    part = folder.with_name(f"{PART}{folder.name}")
    folder.rename(part)
    shutil.rmtree(part, ignore_errors=True)


def delete_leftovers(is_alone: bool) -> None:
    """Remove the unfinished files of killed backups, drills, restores and uploads.

    Unless this process `is_alone` (`copy_lock`), only old ones are removed.
    """
    database = settings().sqlite_path
    files = settings().files_folder
    delete_unfinished(settings().backups.glob(f"{PART}*"), is_alone=is_alone)
    delete_unfinished(database.parent.glob(f"{database.name}{RESTORING}"), is_alone=is_alone)
    # A restore names its unfinished files by their digests. Uploads hold no lock, so only their old files are deleted.
    delete_unfinished(files.glob(f"??/{PART}{'?' * DIGEST_LENGTH}"), is_alone=is_alone)
    delete_unfinished(files.glob(f"??/{PART}*"), is_alone=False)
    if is_alone and not settings().is_sqlite:
        drop_scratch_databases()


def free_name(root: Path) -> Path:
    """Return the path for a new backup: the local time, and a number if a backup has that name already."""
    stamp = f"{local(now()):%Y-%m-%d-%H%M%S}"
    names = chain([stamp], (f"{stamp}-{number}" for number in count(2)))
    return next(root / name for name in names if not (root / name).exists())


def copy_files(target: Path) -> None:
    """Link the attachments, or copy them to another disk. They never change, so a link is a copy."""
    source = settings().files_folder
    target.mkdir()
    for path in source.glob("??/*"):
        if not path.name.startswith(PART):
            copy = target / path.relative_to(source)
            copy.parent.mkdir(exist_ok=True)
            link_or_copy(path, copy)


def files_below(folder: Path) -> list[Path]:
    """Return all files below the folder except the manifest. Symbolic links are included: `verify` refuses them."""
    paths = (path for path in folder.rglob("*") if path.is_symlink() or not path.is_dir())
    return sorted(path for path in paths if path != folder / MANIFEST)


def manifest_entry(path: Path) -> dict[str, Any]:
    with path.open("rb") as file:
        return {"sha256": hashlib.file_digest(file, "sha256").hexdigest(), "octets": path.stat().st_size}


def sync_tree(folder: Path) -> None:
    """Sync the folders, the database and the manifest. Attachments were synced when they were stored or copied."""
    for path in sorted(folder.rglob("*"), reverse=True):
        if path.is_dir():
            sync_folder(path)
        elif path.parent == folder:
            sync_file(path)
    sync_folder(folder)


def find_backup(name: str | None) -> Backup:
    """Return the backup with this name, or the newest one. Raises BackupFault."""
    backup = next((backup for backup in list_backups() if name in (None, backup.name)), None)
    if backup is None:
        name_text = "" if name is None else f"名为 {name} 的"
        raise BackupFault(backups_fault() or f"{settings().backups} 里没有{name_text}完整备份。")
    return backup


def backups_fault() -> str:
    """Return a sentence if the backups belong to another installation or system user; else "".

    Owners of files are only looked at if they may be why backups cannot be read.
    """
    if why_not := other_owner_fault():
        return why_not
    folder = settings().backups
    if folder.exists() and (damaged_backups() or not list_backups()):
        return owner_fault(settings().instance, own_backup_paths(folder))
    return ""
