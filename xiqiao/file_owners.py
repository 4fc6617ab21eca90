"""Owners of the data and backup folders: give files back to them, and advise about wrong ones.

Files that a command of root leaves there cannot be opened by the service, which runs as another system user.
"""

import os
import shlex
from contextlib import suppress
from pathlib import Path

ROOT_UID = 0
#: Entries that this program makes in a backup folder: backups, unfinished ones, and the mark of the installation.
BACKUP_ENTRIES = ("20??-??-??-??????", "20??-??-??-??????-[0-9]", ".part-*", "owner")


def owner_to_keep(instance: Path) -> os.stat_result | None:
    """Return the `stat` of the instance, for its user and group, if root runs the instance of another user."""
    is_root = os.name != "nt" and os.geteuid() == ROOT_UID
    if not is_root or not instance.exists():
        return None
    owner = instance.stat()
    return None if owner.st_uid == ROOT_UID else owner


def return_to_owner(top: Path, owner: os.stat_result) -> None:
    """Give this path and everything below it to the owner, as far as it belongs to root."""
    if top.exists():
        for path in (top, *top.rglob("*")):
            if path.lstat().st_uid == ROOT_UID:
                os.lchown(path, owner.st_uid, owner.st_gid)


def own_backup_paths(folder: Path) -> set[Path]:
    """Return the backup folder, or only this program's entries in it if it is shared with other things."""
    entries = {entry for pattern in BACKUP_ENTRIES for entry in folder.glob(pattern) if not entry.is_symlink()}
    return {folder} if entries == set(folder.glob("*")) else entries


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


def owner_error(folder: Path, paths: set[Path] | None = None) -> str:
    """Return a sentence about a file that another user owns, with the remedy; "" if there is none.

    It looks two levels deep into `paths`, by default into the folder. Root is taken to act for the owner of the folder.
    """
    if os.name == "nt":
        return ""
    with suppress(OSError):  # the folder itself cannot be read
        expected_owner = folder.stat().st_uid if os.geteuid() == ROOT_UID else os.geteuid()
        tops = [folder] if paths is None else sorted(paths)
        for path in (path for top in tops for path in (top, *sorted(top.glob("*")), *sorted(top.glob("*/*")))):
            if (owner := path.lstat().st_uid) != expected_owner:
                return (
                    f"{path} 属于用户 {user_name(owner)}，本系统以用户 {user_name(expected_owner)} 运行，打不开它。"
                    f"请用 root 执行：chown -R {user_name(expected_owner)}: {shlex.join(map(str, tops))}"
                )
    return ""
