"""Memory of the attachments that tonight's job has found intact, so that its steps need not read them again.

Hard links share their content, so one reading covers an attachment in every backup that links it.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path

from xiqiao.files.disk import is_intact

_intact_files: ContextVar[set[int] | None] = ContextVar("intact_files", default=None)


@contextmanager
def reading_each_file_once() -> Iterator[None]:
    """Let `is_found_intact` remember its readings until the block ends."""
    token = _intact_files.set(set())
    try:
        yield
    finally:
        _intact_files.reset(token)


def is_found_intact(path: Path, *, reread: bool = False) -> bool:
    """Return whether the attachment has the digest that is its name, by an earlier reading if it is unchanged since."""
    intact_files = _intact_files.get()
    if intact_files is None:
        return is_intact(path)
    try:
        status = path.stat()
    except OSError:
        return False
    # The hash takes a fifth of the tuple's memory. The change time is left out, since a new link changes it.
    identity = hash((path.name, status.st_dev, status.st_ino, status.st_size, status.st_mtime_ns))
    if identity in intact_files and not reread:
        return True
    if not is_intact(path):
        return False
    if status.st_ino:  # some file systems do not number their files
        intact_files.add(identity)
    return True
