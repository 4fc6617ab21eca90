"""Stored contents on the disk, and file operations that leave no half-written file under a final name."""

import hashlib
import os
import secrets
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import lru_cache
from pathlib import Path

from flask import current_app

#: Prefix of unfinished files and folders. The next backup deletes any that a crash left behind.
PART = ".part-"


def path_of(digest: str) -> Path:
    return Path(current_app.config["FILES_FOLDER"]) / digest[:2] / digest


def is_intact(path: Path) -> bool:
    """Return whether stored content can be read, and still has the digest that is its name."""
    try:
        with path.open("rb") as file:
            return hashlib.file_digest(file, "sha256").hexdigest() == path.name
    except OSError:
        return False


def is_content_lost(digest: str) -> bool:
    """Return whether stored content is missing or damaged. For pages: it is read again only after a change."""
    path = path_of(digest)
    try:
        status = path.stat()
    except OSError:
        return True
    return not _was_intact(path, (status.st_ino, status.st_size, status.st_mtime_ns))


@lru_cache(maxsize=1024)
def _was_intact(path: Path, _version: tuple[int, int, int]) -> bool:
    return is_intact(path)


@contextmanager
def gone_afterwards(path: Path) -> Iterator[Path]:
    """Delete the file or folder when the block ends, even after an error. To keep it, rename it in the block."""
    try:
        yield path
    finally:
        delete_path(path)


def delete_path(path: Path) -> None:
    """Delete a file or a whole folder, if it exists."""
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path, ignore_errors=True)
    else:
        path.unlink(missing_ok=True)


def sync_folder(folder: Path) -> None:
    """Flush the names in a folder to the disk, so that a rename survives a power cut."""
    if os.name == "nt":  # Windows cannot open a folder
        return
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def sync_file(path: Path) -> None:
    """Flush the content to the disk. Otherwise a power cut could leave an empty file under its final name."""
    with path.open("rb+") as file:
        os.fsync(file.fileno())


def link_or_copy(source: Path, target: Path) -> None:
    """Make a hard link, or else a copy, as on another disk. The target must be a new name.

    A link shares the content, so this is only for files that are not changed in place afterwards.
    """
    try:
        os.link(source, target)
    except OSError:
        with gone_afterwards(target.with_name(f"{PART}{target.name}")) as part:
            shutil.copy2(source, part)
            sync_file(part)
            part.rename(target)


def put_copy(source: Path) -> None:
    """Store a copy of an attachment. It replaces the stored file by a rename, since backups may link that file."""
    target = path_of(source.name)
    target.parent.mkdir(parents=True, exist_ok=True)
    # The name is random, since two processes may copy the same attachment.
    with gone_afterwards(target.with_name(f"{PART}{secrets.token_hex(32)}")) as part:
        shutil.copyfile(source, part)
        sync_file(part)
        part.replace(target)
    sync_folder(target.parent)
