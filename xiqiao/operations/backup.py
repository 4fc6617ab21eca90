"""Backups of the database and the attachments.

A backup is a folder with `database.sqlite3` (by VACUUM INTO) or `database.dump` (by pg_dump), `files/`, and
`manifest.json`: the digest of each file, the rows per table and the head of the audit chain. The folder gets its final
name when everything is checked and on the disk, so an unfinished one never counts.
"""

import hashlib
import json
import os
import shutil
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from xiqiao.audit.record import record
from xiqiao.core.clock import local, now
from xiqiao.core.dates import is_ahead
from xiqiao.core.db import db
from xiqiao.file_owners import mkdir_command, owner_fault
from xiqiao.files.store import PART, gone_afterwards, sync_folder
from xiqiao.operations.copy_lock import copying, delete_unfinished
from xiqiao.operations.databases import (
    FAULTS,
    RESTORING,
    BackupFault,
    cause_of,
    drop_scratch_databases,
    dump,
    engine_name,
    link_or_copy,
    octets_of_copy,
    refuse_without_room,
    settings,
    sync_file,
)
from xiqiao.operations.schema import why_not_served
from xiqiao.operations.settings import BACKUPS_KEPT

MANIFEST = "manifest.json"
MANIFEST_KEYS = {"made_at", "engine", "contents", "counts", "head", "revision"}
#: File beside the backups with the fingerprint of their installation.
OWNER = "owner"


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
        """Return whether it was made while the clock ran ahead, so that nobody knows its age."""
        return is_ahead(self.made_at, now())

    @property
    def octets(self) -> int:
        return sum(entry["octets"] for entry in self.manifest["contents"].values())


def list_backups() -> list[Backup]:
    """Return the complete backups, newest first; those from the future last."""
    backups = [backup for backup in map(load_backup, backup_folders()) if backup is not None]
    return sorted(backups, key=lambda backup: (not backup.is_ahead, backup.made_at, backup.name), reverse=True)


def damaged_backups() -> list[str]:
    """Return the names of the folders without a readable manifest."""
    return [folder.name for folder in backup_folders() if load_backup(folder) is None]


def backup_folders() -> list[Path]:
    """Return the folders of our backups, newest first; none where another installation keeps its own."""
    if other_owner_fault():
        return []
    folders = (path for path in settings().backups.glob("*") if path.is_dir() and not path.name.startswith("."))
    return sorted(folders, reverse=True)


def load_backup(folder: Path) -> Backup | None:
    try:
        manifest = json.loads((folder / MANIFEST).read_text("utf-8"))
        is_complete = manifest.keys() >= MANIFEST_KEYS and Backup(folder, manifest).made_at.tzinfo is not None
    except (OSError, ValueError, AttributeError, TypeError):
        return None
    return Backup(folder, manifest) if is_complete else None


def folder_fault() -> str:
    """Return why no backup can go to the folder that the office has set, or "".

    That folder is never created here: while the backup disk is not mounted, it would lie on the system's disk.
    """
    if not settings().backup_folder:
        return ""
    folder = settings().backups
    note = disk_note()
    if not folder.is_dir():
        command = mkdir_command(folder)
        return f"找不到备份文件夹 {folder}。请检查备份盘是否接好、挂载；第一次使用，请先用 root 建立它：{command}"
    if is_on_our_disk(folder) and note.exists() and note.read_text("utf-8") == str(folder):
        return f"{folder} 原来在另一块磁盘上，那块盘现在没有挂载。请接好备份盘；不再用它的，请删除 {note}。"
    return other_owner_fault()


def other_owner_fault() -> str:
    """Return a sentence if another installation keeps its backups in the folder that the office has set, or ""."""
    owner = settings().backups / OWNER
    with suppress(OSError):  # there is none yet, or `backups_fault` says why it cannot be read
        if settings().backup_folder and owner.read_bytes() not in (b"", owner_mark()):
            return (
                f"{owner.parent} 里是另一个安装的备份。请在 config.toml 里把 backup_folder 改成另一个文件夹。"
                f"确实是自己的备份（换过密钥，或者移动过数据文件夹），请删除 {owner}，再执行一次。"
            )
    return ""


def owner_mark() -> bytes:
    """Return the fingerprint of this installation. A trial copy has the same key, but another folder."""
    return hashlib.sha256(f"{settings().instance} {settings().secret_key}".encode()).hexdigest().encode()


def disk_note() -> Path:
    """Return the file that names the backup folder if it is on another disk.

    Without it, the empty folder that remains while that disk is not mounted would look like a good one.
    """
    return settings().instance / "backup_disk"


def is_on_our_disk(folder: Path) -> bool:
    return folder.stat().st_dev == settings().instance.stat().st_dev


def create_backup() -> Backup:
    """Make a backup and remove the oldest ones beyond BACKUPS_KEPT. Raises BackupFault."""
    root = settings().backups
    if why_not := folder_fault():
        raise BackupFault(f"没有备份：{why_not}")
    try:
        root.mkdir(mode=0o700, parents=True, exist_ok=True)
        if settings().backup_folder:
            (root / OWNER).write_bytes(owner_mark())
        with copying(root, delete_leftovers), gone_afterwards(Path(tempfile.mkdtemp(prefix=PART, dir=root))) as part:
            backup = write_backup(part)
        if not is_on_our_disk(root):
            disk_note().write_text(str(root), "utf-8")
    except FAULTS as error:
        raise BackupFault(f"备份没有完成：{cause_of(error)}。") from error
    try:
        if why_not_served() is None:  # an older database cannot take today's entry
            record("backup.made", by=None, name=backup.name, octets=backup.octets)
            db.session.commit()
    except FAULTS as error:
        db.session.rollback()
        raise BackupFault(f"已备份到 {backup.folder}，但没能记入日志：{cause_of(error)}。") from error
    for old_backup in list_backups()[BACKUPS_KEPT:]:
        if old_backup.name != backup.name:  # a clock set back makes the new one look old
            remove_backup(old_backup.folder)
    return backup


def write_backup(part: Path) -> Backup:
    """Copy everything into the folder `part`, then give it its final name."""
    files = settings().files_folder
    copied_files = () if is_linkable(files, part) else files.glob("??/*")
    refuse_without_room(part.parent, octets_of_copy() + octets_of(copied_files), "备份")
    manifest = {"made_at": now().isoformat(), "engine": engine_name(), **dump(part)}
    copy_files(part / "files")  # after the dump, so that every row has its file
    manifest["contents"] = {path.relative_to(part).as_posix(): describe(path) for path in contents(part)}
    (part / MANIFEST).write_text(json.dumps(manifest, ensure_ascii=False, indent=1), "utf-8")
    sync_tree(part)
    folder = free_name(part.parent)
    part.rename(folder)
    sync_folder(folder.parent)
    return Backup(folder, manifest)


def is_linkable(files: Path, part: Path) -> bool:
    """Try whether attachments can be hard links in the backup, which take no room. Some mounts forbid them."""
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
    """Rename the folder, then delete it: a power cut leaves no half backup under a good name."""
    part = folder.with_name(f"{PART}{folder.name}")
    folder.rename(part)
    shutil.rmtree(part, ignore_errors=True)


def delete_leftovers(is_alone: bool) -> None:
    """Remove the unfinished files of killed backups, drills and restores."""
    database = settings().sqlite_path
    files = settings().files_folder
    delete_unfinished(settings().backups.glob(f"{PART}*"), is_alone=is_alone)
    delete_unfinished(database.parent.glob(f"{database.name}{RESTORING}"), is_alone=is_alone)
    delete_unfinished(files.glob(f"??/{PART}{'?' * 64}"), is_alone=is_alone)  # of a restore: named by digests
    delete_unfinished(files.glob(f"??/{PART}*"), is_alone=False)  # of uploads, which hold no lock
    if is_alone and not settings().is_sqlite:
        drop_scratch_databases()


def free_name(root: Path) -> Path:
    stamp = f"{local(now()):%Y-%m-%d-%H%M%S}"
    names = (stamp, *(f"{stamp}-{number}" for number in range(2, 99)))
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


def contents(folder: Path) -> Iterator[Path]:
    """Yield all files below the folder except the manifest. Symbolic links are included: `verify` refuses them."""
    paths = (path for path in folder.rglob("*") if path.is_symlink() or not path.is_dir())
    yield from sorted(path for path in paths if path != folder / MANIFEST)


def describe(path: Path) -> dict[str, Any]:
    with path.open("rb") as file:
        return {"sha256": hashlib.file_digest(file, "sha256").hexdigest(), "octets": path.stat().st_size}


def sync_tree(folder: Path) -> None:
    """Write the folder to the disk. Attachments are there already: they were synced when they were stored."""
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
        why_not = f"{settings().backups} 里没有{'' if name is None else f'名为 {name} 的'}完整备份。"
        raise BackupFault(backups_fault() or why_not)
    return backup


def backups_fault() -> str:
    """Return why backups in our folder cannot be used, or "": another installation or another user owns them."""
    if why_not := other_owner_fault():
        return why_not
    folder = settings().backups
    if folder.exists() and (damaged_backups() or not list_backups()):
        return owner_fault(folder)
    return ""
