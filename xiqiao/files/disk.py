"""File operations that leave no half-written file under a final name, even after a crash or a power cut."""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

#: Prefix of unfinished files and folders. The next backup deletes any that a crash left behind.
PART = ".part-"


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
