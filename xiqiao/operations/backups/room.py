"""Room on the backup disk: what a new backup needs, and which old ones may go for it."""

import os
import shutil
from collections import Counter
from collections.abc import Collection, Sequence
from contextlib import suppress
from pathlib import Path

from xiqiao.operations.backups.attachments import AttachmentSource
from xiqiao.operations.backups.checks import database_error, is_restorable
from xiqiao.operations.backups.databases import octets_of_copy
from xiqiao.operations.backups.manifest import Backup
from xiqiao.operations.errors import RESERVE, BackupError
from xiqiao.operations.settings import BACKUPS_KEPT, FEWEST_BACKUPS, settings

#: Size of a block where the system does not tell it, as on Windows: the usual one of exFAT, which has the largest.
ASSUMED_BLOCK = 128 << 10
#: Bytes of an attachment's entries in the manifest and in its folder, at most.
ENTRY_OCTETS = 512
#: Unit of `st_blocks`.
SECTOR = 512


def octets_needed(sources: Sequence[AttachmentSource]) -> int:
    """Return the bytes that a new backup takes. Each copy and each folder takes whole blocks."""
    block = os.statvfs(settings().backups).f_frsize if hasattr(os, "statvfs") else ASSUMED_BLOCK
    blocks = sum(source.path.stat().st_size // block + 1 for source in sources if not source.is_linkable)
    blocks += len({source.path.parent.name for source in sources})
    return octets_of_copy() + blocks * block + len(sources) * ENTRY_OCTETS


def backups_to_remove(backups: Sequence[Backup], octets: int, sources: Sequence[AttachmentSource]) -> list[Backup]:
    """Return the fewest old backups whose removal leaves room for `octets`; none if all of them would not do.

    `backups` are the newest first. An attachment frees its room only with its last link.
    """
    lacking = octets + RESERVE - shutil.disk_usage(settings().backups).free
    if lacking <= 0:
        return []
    removable = _removable(backups, needed={source.path.parent.parent for source in sources})
    removed_links: Counter[int] = Counter()
    for count, backup in enumerate(removable, 1):
        lacking -= sum(_octets_freed(path, removed_links) for path in backup.folder.rglob("*"))
        if lacking <= 0:
            return removable[:count]
    return []


def _removable(backups: Sequence[Backup], needed: Collection[Path]) -> list[Backup]:
    """Return the backups that may make room, the oldest first.

    The last `FEWEST_BACKUPS` that restore stay, and so do those whose attachments are `needed`. Before these are found,
    only a backup with a damaged database may go: any other may have failed for a passing reason.
    """
    removable = []
    restorable_count = 0
    for backup in backups:
        reread = Backup(backup.folder)  # reads its manifest whatever the cache says, and is dropped before the next
        with suppress(OSError, BackupError):  # a backup that cannot be read stays
            if reread.manifest and (restorable_count >= FEWEST_BACKUPS or database_error(reread)):
                removable.append(backup)
            elif is_restorable(reread):
                restorable_count += 1
    return [backup for backup in reversed(removable) if backup.files not in needed]


def _octets_freed(path: Path, removed_links: Counter[int]) -> int:
    """Count the path as removed, and return the bytes that this frees."""
    status = path.lstat()
    if status.st_nlink > 1 and not path.is_dir():
        removed_links[status.st_ino] += 1
        if removed_links[status.st_ino] < status.st_nlink:
            return 0
    return status.st_blocks * SECTOR if hasattr(status, "st_blocks") else status.st_size


def shortage_text(backups: Sequence[Backup]) -> str:
    """Return a sentence if a full disk is why fewer than `BACKUPS_KEPT` are kept; else ""."""
    if len(backups) >= BACKUPS_KEPT or not any(backup.has_made_room for backup in backups):
        return ""
    return f"备份盘放不下，最早的备份提前删掉了：只留着 {len(backups)} 份，应留 {BACKUPS_KEPT} 份。"
