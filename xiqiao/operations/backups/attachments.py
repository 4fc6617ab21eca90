"""Attachments of backups: find a whole copy of each, and name the records of those that have none.

An attachment is named by its digest, so any file that fits its name will do, wherever it lies. The queries also run on
the schemas of earlier releases.
"""

import errno
import os
import re
import secrets
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

from sqlalchemy import Connection, column, inspect, select, table, union

from xiqiao.files.disk import PART, gone_afterwards, link_or_copy
from xiqiao.operations.backups.manifest import Backup
from xiqiao.operations.backups.readings import is_found_intact
from xiqiao.operations.errors import BackupError
from xiqiao.operations.settings import settings

DIGEST = re.compile("[0-9a-f]{64}")
FILE = table("file", column("id"), column("digest"), column("thumbnail_digest"))
#: For each table that refers to files: the kind of its record, and the column with the record's number.
RECORDS = {
    "amendment": ("评定轮次", "round_id"),
    "artwork": ("活动", "event_id"),
    "book_submission": ("报送的记录本", "id"),
    "document_template": ("文件模板", "id"),
    "drill_sample_to_file": ("试评样例", "sample_id"),
    "event_photograph": ("活动", "event_id"),
    "event_to_file": ("活动", "event_id"),
    "lesson": ("慕课", "id"),
    "matter_to_file": ("办事事项", "matter_id"),
    "meeting_file": ("会议记录", "meeting_id"),
    "official_document": ("会议定稿件", "id"),
    "place_to_file": ("阵地", "place_id"),
    "publication": ("评定轮次", "round_id"),
    "sheet_photograph": ("评分表", "sheet_id"),
    "station_to_file": ("参评站点", "station_id"),
    "unit": ("单位", "id"),
}
#: Kind for files that no record refers to any more.
NO_RECORD = "已从记录里去掉的附件"


@dataclass(frozen=True, slots=True)
class AttachmentSource:
    """Whole copy of an attachment, from which a new backup takes it."""

    path: Path
    #: Whether the backup can link it, which takes no room.
    is_linkable: bool


def place_in(files: Path, digest: str) -> Path:
    """Return the path of an attachment in a folder `files`, of the instance or of a backup."""
    return files / digest[:2] / digest


def is_whole(path: Path) -> bool:
    """Return whether the file fits its digest. A symbolic link does not count: its target may be gone tomorrow."""
    return is_found_intact(path) and not path.is_symlink()


def first_whole(digest: str, folders: Iterable[Path]) -> Path | None:
    return next(filter(is_whole, (place_in(files, digest) for files in folders)), None)


def stored_digests(files: Path) -> set[str]:
    """Return the digests in a folder `files`, without unfinished and stray files."""
    return set(filter(DIGEST.fullmatch, stored_names(files)))


def stored_names(files: Path) -> set[str]:
    """Return the names of all files in a folder `files`. One `glob` for all of them would keep every path in memory."""
    return {path.name for folder in files.glob("??") for path in folder.glob("*")}


def listed_digests(backup: Backup) -> set[str]:
    """Return the digests of the attachments in the manifest, which cannot point outside its folder."""
    return set(filter(DIGEST.fullmatch, (name.rpartition("/")[2] for name in backup.manifest["contents"])))


def registered_digests(connection: Connection) -> set[str]:
    """Return the digests of all attachments and thumbnails that this database refers to."""
    rows = connection.execute(select(FILE.c.digest, FILE.c.thumbnail_digest))
    return {digest for row in rows for digest in row if digest}


def attached_digests(connection: Connection) -> set[str]:
    """Return the digests of the attachments that a record has now. A removed one keeps its row, but has no record."""
    file_ids = union(*(select(table(name, column(key)).c[key]) for name, key in _columns_with_files(connection)))
    return set(connection.scalars(select(FILE.c.digest).where(FILE.c.id.in_(file_ids))))


def find_sources(digests: Iterable[str], backups: Sequence[Backup]) -> list[AttachmentSource]:
    """Return a whole copy of each attachment that has one, if possible one that a new backup can link."""
    root = settings().backups
    live = settings().files_folder
    earlier = [backup.files for backup in backups]
    linkable = list(earlier) if has_links(root) else []
    if is_linkable(live, root):  # last, since `separate_attachments` must copy each live file that is linked
        linkable.append(live)
    others = [files for files in (live, *earlier) if files not in linkable]
    paths = (first_whole(digest, [*linkable, *others]) for digest in digests)
    return [AttachmentSource(path, path.parent.parent in linkable) for path in paths if path]


def add_attachment(source: Path, files: Path) -> None:
    """Link or copy a whole attachment into a backup. Raises BackupError if the disk does not keep the copy."""
    target = place_in(files, source.name)
    target.parent.mkdir(parents=True, exist_ok=True)
    link_or_copy(source, target)
    if not target.samefile(source) and not is_found_intact(target, reread=True):
        raise BackupError("没有备份：附件写到备份盘上就变了。请换一块备份盘。")


def is_linkable(files: Path, part: Path) -> bool:
    """Return whether the attachments can be hard-linked into the folder `part`. Some mounts forbid it."""
    example = next((path for path in files.glob("??/*") if path.is_file()), None)
    return example is None or _can_link(example, part)


def has_links(folder: Path) -> bool:
    """Return whether the disk of this folder has hard links. exFAT and FAT32 have none."""
    with gone_afterwards(_probe_in(folder)) as probe:
        try:
            probe.touch()
        except OSError as error:
            if error.errno != errno.ENOSPC:
                raise
            return True  # the commoner case; the disk is asked again once it has room
        return _can_link(probe, folder)


def _can_link(path: Path, folder: Path) -> bool:
    with gone_afterwards(_probe_in(folder)) as link:
        try:
            os.link(path, link)
        except OSError as error:
            return error.errno == errno.ENOSPC  # a disk without links gives another reason
    return True


def _probe_in(folder: Path) -> Path:
    return folder / f"{PART}{secrets.token_hex(4)}-probe"


def records_text(connection: Connection, digests: Collection[str]) -> str:
    """Name the records with these attachments by kind and number, such as "会议记录 3、12；活动 7".

    Titles and file names are left out, since the administrator may not read them.
    """
    file_ids = {
        row.id for row in connection.execute(select(FILE)) if row.digest in digests or row.thumbnail_digest in digests
    }
    numbers: dict[str, set[int]] = defaultdict(set)
    unclaimed_ids = set(file_ids)
    for name, file_column in _columns_with_files(connection):
        kind, number_column = RECORDS.get(name, ("附件", file_column))
        columns = table(name, column(file_column), column(number_column)).c
        rows = select(columns[file_column], columns[number_column].label("number"))
        for file_id, number in connection.execute(rows):
            if file_id in file_ids:
                numbers[kind].add(number)
                unclaimed_ids.discard(file_id)
    if unclaimed_ids:
        numbers[NO_RECORD] = unclaimed_ids
    texts = [f"{kind} {'、'.join(map(str, sorted(numbers[kind])))}" for kind in sorted(numbers)]
    return "；".join(texts) or "不属于任何记录"


def _columns_with_files(connection: Connection) -> list[tuple[str, str]]:
    """Return table and column of each foreign key to a file."""
    return [
        (name, key["constrained_columns"][0])
        for (_, name), keys in inspect(connection).get_multi_foreign_keys().items()
        for key in keys
        if key["referred_table"] == FILE.name
    ]
