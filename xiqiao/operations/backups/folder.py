"""The configured backup folder: mark it as ours, and check that it exists, is mounted and is still ours."""

from contextlib import suppress
from pathlib import Path

from xiqiao.core.text.fingerprints import text_digest
from xiqiao.file_owners import mkdir_command
from xiqiao.operations.settings import settings

#: File beside the backups with the fingerprint of their installation.
OWNER_FILE = "owner"


def folder_error() -> str:
    """Return why no backup can be written to the configured folder, or "" if one can.

    A missing folder is never created: while the backup disk is not mounted, it would end up on the system disk.
    """
    if not settings().backup_folder:
        return ""
    folder = settings().backups
    note = disk_note()
    if not folder.is_dir():
        command = mkdir_command(folder)
        return f"找不到备份文件夹 {folder}。请检查备份盘是否接好、挂载；第一次使用，请先用 root 建立它：{command}"
    # The note names this folder as one on another disk, but now it is on ours.
    if is_on_our_disk(folder) and note.exists() and note.read_text("utf-8") == str(folder):
        return f"{folder} 原来在另一块磁盘上，那块盘现在没有挂载。请接好备份盘；不再用它的，请删除 {note}。"
    return other_owner_error()


def other_owner_error() -> str:
    """Return a sentence if another installation keeps its backups in the configured folder; else ""."""
    owner = settings().backups / OWNER_FILE
    with suppress(OSError):  # the file is missing, or unreadable, which `backups_error` reports
        # An empty file is a mark whose writing was interrupted.
        if settings().backup_folder and owner.read_bytes() not in (b"", owner_mark()):
            return (
                f"{owner.parent} 里是另一个安装的备份。请在 config.toml 里把 backup_folder 改成另一个文件夹。"
                f"确实是自己的备份（换过密钥，或者移动过数据文件夹），请删除 {owner}，再执行一次。"
            )
    return ""


def owner_mark() -> bytes:
    """Return the fingerprint of this installation. It includes the folder, since a trial copy has the same key."""
    return text_digest(f"{settings().instance} {settings().secret_key}").encode()


def disk_note() -> Path:
    """Return the path of the file which records that the backup folder is on another disk.

    Without this note, the empty mount point of an unmounted disk would pass for the backup folder.
    """
    return settings().instance / "backup_disk"


def is_on_our_disk(folder: Path) -> bool:
    """Return whether the folder is on the same disk as the data."""
    return folder.stat().st_dev == settings().instance.stat().st_dev


def claim_folder() -> None:
    """Mark the configured folder as belonging to this installation."""
    if settings().backup_folder:
        (settings().backups / OWNER_FILE).write_bytes(owner_mark())


def note_other_disk() -> None:
    """Write the `disk_note` if the backups are on another disk than the data."""
    if not is_on_our_disk(settings().backups):
        disk_note().write_text(str(settings().backups), "utf-8")
