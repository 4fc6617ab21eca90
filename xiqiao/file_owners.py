"""System user who owns the data folder. Files that root leaves there cannot be opened by the service."""

import os
import shlex
from contextlib import suppress
from pathlib import Path

#: Entries that this program makes in a backup folder: backups, unfinished ones, and the mark of the installation.
BACKUP_ENTRIES = ("20??-??-??-??????", "20??-??-??-??????-[0-9]", ".part-*", "owner")


def owner_to_keep(instance: Path) -> os.stat_result | None:
    """Return the owner of the instance, if this process runs as root and the instance belongs to somebody else."""
    if os.name == "nt" or os.geteuid() or not instance.exists():
        return None
    return instance.stat() if instance.stat().st_uid else None


def return_to_owner(folder: Path, owner: os.stat_result) -> None:
    """Give root's files in the instance or the backup folder to the owner, as `owner_to_keep` returned it.

    A backup folder may be shared. If it holds other things, they and the folder itself are left alone.
    """
    if not folder.exists():
        return
    entries = {entry for pattern in BACKUP_ENTRIES for entry in folder.glob(pattern) if not entry.is_symlink()}
    if os.path.samestat(folder.stat(), owner) or entries == set(folder.glob("*")):
        entries = {folder}
    for entry in entries:
        for path in (entry, *entry.rglob("*")):
            if not path.lstat().st_uid:
                os.lchown(path, owner.st_uid, owner.st_gid)


def user_name(number: int) -> str:
    """Return the name of a system user, or the number if the user no longer exists."""
    import pwd  # not on Windows

    try:
        return pwd.getpwuid(number).pw_name
    except KeyError:
        return str(number)


def mkdir_command(folder: Path) -> str:
    """Return the command with which root makes a folder for this user."""
    if os.name == "nt":
        return f'mkdir "{folder}"'
    return f"install -d -o {user_name(os.geteuid())} -m 700 {shlex.quote(str(folder))}"


def owner_fault(instance: Path) -> str:
    """Return a sentence about a file of the instance that another user owns, with the remedy; "" if there is none."""
    if os.name == "nt":
        return ""
    with suppress(OSError):  # the folder itself cannot be read
        expected_owner = os.geteuid() or instance.stat().st_uid
        for path in (instance, *sorted(instance.glob("*")), *sorted(instance.glob("*/*"))):
            if (owner := path.lstat().st_uid) != expected_owner:
                return (
                    f"{path} 属于用户 {user_name(owner)}，本系统以用户 {user_name(expected_owner)} 运行，打不开它。"
                    f"请用 root 执行：chown -R {user_name(expected_owner)}: {shlex.quote(str(instance))}"
                )
    return ""
