"""A stand-in for the answer of `shutil.disk_usage`."""

from collections import namedtuple

Disk = namedtuple("Disk", "total used free")
