"""Second copies of attachments: the live file and those of the backups must not be damaged together.

A new backup links what it can, so it never fails or removes another for lack of this room. Then each live file that a
backup links is replaced by a copy of itself.
"""

import shutil
from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path

from xiqiao.files.disk import path_of, put_copy
from xiqiao.operations.backups.attachments import add_attachment, find_sources, is_whole, listed_digests, place_in
from xiqiao.operations.backups.databases import octets_of_copy
from xiqiao.operations.backups.manifest import Backup
from xiqiao.operations.settings import LEAST_FREE_BYTES, settings


def shared_attachments(digests: Iterable[str]) -> list[Path]:
    """Return those of the live files that have another hard link."""
    return [path for path in map(path_of, digests) if path.is_file() and path.stat().st_nlink > 1]


def separate_attachments(digests: Iterable[str]) -> None:
    """Give the shared files their own content, as far as that leaves the reserve and room for the next backup."""
    paths = shared_attachments(digests)
    reserve = LEAST_FREE_BYTES + octets_of_copy() if paths else 0
    for path in paths:
        with suppress(OSError):  # the doctor reports what stays shared
            if shutil.disk_usage(settings().instance).free - path.stat().st_size >= reserve:
                put_copy(path)


def repair_backups(backups: Sequence[Backup]) -> None:
    """Replace the missing and damaged attachments of these backups, the newest first, by whole ones."""
    for backup in backups:
        # Without links each backup has its own copies, and reading all of them would take too long.
        if backup.lacks_links and backup != backups[0]:
            continue
        digests = listed_digests(Backup(backup.folder))  # a new object, which drops its manifest again
        damaged = [digest for digest in digests if not is_whole(place_in(backup.files, digest))]
        for source in find_sources(damaged, backups) if damaged else ():
            place_in(backup.files, source.path.name).unlink(missing_ok=True)
            add_attachment(source.path, backup.files)
