"""A backup disk of a chosen size, with or without hard links, and attachments to put on it."""

import errno
import os
import shutil
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random

from tests.operations.helpers import Disk
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.models import File
from xiqiao.files.store import store_content
from xiqiao.operations.errors import RESERVE


@dataclass
class BackupDisk:
    folder: Path
    size: int = 1 << 40
    has_links: bool = True

    def used(self) -> int:
        return sum({path.lstat().st_ino: path.lstat().st_blocks * 512 for path in self.folder.rglob("*")}.values())

    def fill(self) -> None:
        """Shrink the disk until only the reserve is free."""
        self.size = self.used() + RESERVE


def mounted_disk(app, folder: Path, monkeypatch) -> BackupDisk:
    """Make the folder the application's backup folder, and make it behave like a separate disk."""
    disk = BackupDisk(folder)
    folder.mkdir()
    app.config["SETTINGS"] = replace(app.config["SETTINGS"], backup_folder=str(folder))
    real_link, real_usage = os.link, shutil.disk_usage

    def link(source, target):
        if source.is_relative_to(folder) != target.is_relative_to(folder):
            raise OSError(errno.EXDEV, "Invalid cross-device link")
        if target.is_relative_to(folder) and not disk.has_links:
            raise OSError(errno.EPERM, "Operation not permitted")
        real_link(source, target)

    def disk_usage(path):
        return Disk(disk.size, disk.used(), disk.size - disk.used()) if path == folder else real_usage(path)

    monkeypatch.setattr(os, "link", link)
    monkeypatch.setattr(shutil, "disk_usage", disk_usage)
    return disk


def stored_file(seed: int, octets: int = 100_000) -> File:
    digest = store_content(Random(seed).randbytes(octets))
    file = File(
        digest=digest, name="张三的检讨.pdf", mime="application/pdf", octets=octets, stored_by_id=1, stored_at=now()
    )
    db.session.add(file)
    db.session.commit()
    return file


def damage(files: Path, digest: str) -> None:
    """Change one byte in place, so that all links to the file are damaged too."""
    with (files / digest[:2] / digest).open("rb+") as file:
        first = file.read(1)[0]
        file.seek(0)
        file.write(bytes([first ^ 1]))
