"""Errors of backups and restores, such as a full disk, as sentences for the administrator."""

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from sqlalchemy.exc import DBAPIError

from xiqiao.core.exceptions import Busy
from xiqiao.operations.settings import settings

MEGABYTE = 1 << 20
#: Bytes that must stay free during a copy, so that people can still save.
RESERVE = 16 * MEGABYTE
#: Errors of the system and the database that copying may raise.
ERRORS = (OSError, subprocess.SubprocessError, DBAPIError, Busy)


class BackupError(Exception):
    """A backup cannot be made or used. The message is a Chinese sentence for the administrator."""


def refuse_without_room(folder: Path, octets: int, purpose: str, advice: str = "") -> None:
    """Raise BackupError if the disk of this folder lacks the room."""
    free = shutil.disk_usage(folder).free
    if octets + RESERVE > free:
        raise BackupError(
            f"磁盘空间不够：{purpose}需要 {(octets + RESERVE) / MEGABYTE:.0f} MB，"
            f"{folder} 所在的磁盘只剩 {free / MEGABYTE:.0f} MB。"
            f"备份请留着；请换一块大的盘，或者移走与本系统无关的文件。{advice}"
        )


def is_full(folder: Path) -> bool:
    """Return whether the disk is full. SQLite may report that only as `disk I/O error`."""
    return shutil.disk_usage(folder).free < MEGABYTE


def cause_of(error: Exception) -> str:
    """Return the message of the system or the database, without the SQL."""
    if isinstance(error, Busy):
        return "别的程序一直在写数据库，请稍后再试"
    if isinstance(error, DBAPIError) and is_full(settings().instance):
        return f"{settings().instance} 所在的磁盘已满，请先清理，但备份要留着"
    return str(error.orig if isinstance(error, DBAPIError) else error)


@contextmanager
def as_backup_error(work: str) -> Iterator[None]:
    """Turn errors of the system and the database into a BackupError, which says that this work was not finished."""
    try:
        yield
    except ERRORS as error:
        raise BackupError(f"{work}没有完成：{cause_of(error)}。") from error
