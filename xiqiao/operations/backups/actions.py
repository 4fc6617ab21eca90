"""Create, list and remove backups of the database and the attachments.

A backup is a folder with the database (`database.sqlite3` or `database.dump`), `files/` and `manifest.json`. It is
complete by itself, but shares unchanged attachments with the others through hard links. The folder gets its final name
only when everything is checked and synced, so an unfinished backup is never listed.
"""

import shutil
import tempfile
from collections.abc import Iterator, Sequence
from itertools import chain, count
from pathlib import Path
from typing import Any

from sqlalchemy import inspect

from xiqiao.audit.record import audit_log
from xiqiao.core.clock import local, now
from xiqiao.core.db import db
from xiqiao.file_owners import own_backup_paths, owner_error
from xiqiao.files.disk import PART, gone_afterwards, sync_file, sync_folder
from xiqiao.operations.backups.attachments import (
    AttachmentSource,
    add_attachment,
    find_sources,
    has_links,
    registered_digests,
    stored_digests,
)
from xiqiao.operations.backups.copy_lock import copying, delete_unfinished
from xiqiao.operations.backups.databases import drop_scratch_databases, dump, live_connection
from xiqiao.operations.backups.folder import claim_folder, folder_error, note_other_disk, other_owner_error
from xiqiao.operations.backups.manifest import Backup, manifest_entry, write_manifest
from xiqiao.operations.backups.replacing import RESTORING
from xiqiao.operations.backups.room import backups_to_remove, octets_needed
from xiqiao.operations.backups.second_copies import separate_attachments
from xiqiao.operations.backups.summaries import summarised_backups
from xiqiao.operations.errors import ERRORS, BackupError, as_backup_error, cause_of, refuse_without_room
from xiqiao.operations.schema import why_not_served
from xiqiao.operations.settings import BACKUPS_KEPT, settings

#: Hexadecimal digits of SHA-256, and so the length of an attachment's name.
DIGEST_LENGTH = 64
NO_DATA = "没有备份：数据库不见了，或者是空的。原来有数据的，请从备份恢复。"


def list_backups(*, reread: bool = False) -> list[Backup]:
    """Return the complete backups, newest first. Backups dated in the future come last.

    Their summaries come from a cache. Pass `reread` before you delete, restore or approve a backup: it reads each
    manifest, and so also notices one that the disk has damaged without changing its size or time.
    """
    backups = summarised_backups(backup_folders(), reread=reread)
    return sorted(backups, key=lambda backup: (not backup.is_ahead, backup.made_at, backup.name), reverse=True)


def damaged_backups(backups: Sequence[Backup] | None = None) -> list[str]:
    """Return the names of the folders without a readable manifest. `backups` is the result of `list_backups`."""
    listed = {backup.folder for backup in (list_backups() if backups is None else backups)}
    return [folder.name for folder in backup_folders() if folder not in listed]


def backup_folders() -> list[Path]:
    """Return the folders of the backups by descending name, or none if they belong to another installation."""
    if other_owner_error():
        return []
    folders = (path for path in settings().backups.glob("*") if path.is_dir() and not path.name.startswith("."))
    # The root folder of a disk has a `lost+found`, which belongs to the file system.
    return sorted((folder for folder in folders if folder.name != "lost+found"), reverse=True)


def create_backup(*, keeps_others: bool = False) -> Backup:
    """Make a backup, log it, commit, and remove the oldest ones beyond BACKUPS_KEPT.

    With `keeps_others` none is removed, not even to make room. Raises BackupError if it cannot be made or logged.
    """
    root = settings().backups
    if why_not := folder_error():
        raise BackupError(f"没有备份：{why_not}")
    with as_backup_error("备份"):
        root.mkdir(mode=0o700, parents=True, exist_ok=True)
        with copying(root, delete_leftovers):
            backup = _copy_everything(root, keeps_others=keeps_others)
        note_other_disk()
    try:
        if why_not_served() is None:  # before an upgrade the log may have another schema
            audit_log("backup.made", by=None, name=backup.name, octets=backup.octets)
            db.session.commit()
    except ERRORS as error:
        db.session.rollback()
        raise BackupError(f"已备份到 {backup.folder}，但没能记入日志：{cause_of(error)}。") from error
    if keeps_others:
        return backup
    for old_backup in list_backups(reread=True)[BACKUPS_KEPT:]:
        if old_backup.name != backup.name:  # a clock set back makes the new one look old
            remove_backup(old_backup.folder)
    return backup


def _copy_everything(root: Path, *, keeps_others: bool) -> Backup:
    sources = find_sources(wanted_digests(), list_backups())
    # Room comes first, since a full disk does not even take a folder.
    if keeps_others:
        refuse_without_room(root, octets_needed(sources), "备份")
    has_made_room = not keeps_others and make_room(sources)
    claim_folder()
    with gone_afterwards(Path(tempfile.mkdtemp(prefix=PART, dir=root))) as part:
        backup = write_backup(part, sources, has_made_room=has_made_room)
    # Links of earlier releases wait for the night, since an upgrade stops the service.
    separate_attachments(source.path.name for source in sources if source.path.is_relative_to(settings().files_folder))
    return backup


def wanted_digests() -> set[str]:
    """Return the attachments on the disk, and those that only the database still knows. Raises BackupError."""
    if settings().is_sqlite and not settings().sqlite_path.exists():  # opening it would create it
        raise BackupError(NO_DATA)
    with live_connection() as connection:
        if not inspect(connection).has_table("file"):
            raise BackupError(NO_DATA)
        return registered_digests(connection) | stored_digests(settings().files_folder)


def make_room(sources: Sequence[AttachmentSource]) -> bool:
    """Remove old backups if the new one needs their room, and return whether any went. Raises BackupError."""
    octets = octets_needed(sources)
    old_backups = backups_to_remove(list_backups(), octets, sources)
    for old_backup in old_backups:
        remove_backup(old_backup.folder)
    refuse_without_room(settings().backups, octets, "备份")
    return bool(old_backups)


def write_backup(part: Path, sources: Sequence[AttachmentSource], *, has_made_room: bool) -> Backup:
    """Copy everything into the folder `part`, then give it its final name. Raises BackupError."""
    facts = {"made_at": now().isoformat(), "engine": db.engine.name, **dump(part)}
    if facts["head"] is None:
        raise BackupError(NO_DATA)
    database_entries = {path.name: manifest_entry(path) for path in part.iterdir()}
    for source in sources:
        add_attachment(source.path, part / "files")
    copy_files(part / "files")  # those stored meanwhile; after the dump, so that every row has its file
    facts |= {"has_made_room": has_made_room, "lacks_links": not has_links(part)}
    summary = write_manifest(part, facts, chain(database_entries.items(), _attachment_entries(part)))
    sync_tree(part)
    folder = free_name(part.parent)
    part.rename(folder)
    sync_folder(folder.parent)
    return Backup(folder, summary=summary)


def _attachment_entries(part: Path) -> Iterator[tuple[str, dict[str, Any]]]:
    for folder in sorted(part.glob("files/??")):
        for path in sorted(folder.iterdir()):
            yield f"files/{folder.name}/{path.name}", {"sha256": path.name, "octets": path.stat().st_size}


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
    # Unfinished copies have names as long as a digest. Uploads hold no lock, so only their old files are deleted.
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
    """Add the whole attachments that the folder lacks."""
    target.mkdir(exist_ok=True)
    for source in find_sources(stored_digests(settings().files_folder) - stored_digests(target), backups=()):
        add_attachment(source.path, target)


def sync_tree(folder: Path) -> None:
    """Sync the folders, the database and the manifest. Attachments were synced when they were stored or copied."""
    for path in sorted([*folder.glob("*"), *folder.glob("files/*")], reverse=True):
        if path.is_dir():
            sync_folder(path)
        elif path.parent == folder:
            sync_file(path)
    sync_folder(folder)


def find_backup(name: str | None) -> Backup:
    """Return the backup with this name, or the newest one. Raises BackupError."""
    backup = next((backup for backup in list_backups(reread=True) if name in (None, backup.name)), None)
    if backup is None:
        name_text = "" if name is None else f"名为 {name} 的"
        raise BackupError(backups_error() or f"{settings().backups} 里没有{name_text}完整备份。")
    return backup


def backups_error() -> str:
    """Return a sentence if the backups belong to another installation or system user; else "".

    Owners of files are only looked at if they may be why backups cannot be read.
    """
    if why_not := other_owner_error():
        return why_not
    folder = settings().backups
    if folder.exists() and (damaged_backups() or not list_backups()):
        return owner_error(settings().instance, own_backup_paths(folder))
    return ""
