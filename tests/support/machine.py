"""Limits of the machine or container in which the tests run: processors, memory and rights."""

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from functools import cache
from math import ceil, inf
from pathlib import Path

import psutil

#: Seconds to wait for anything that must happen. On a busy machine a server's first start alone takes a minute.
PATIENCE = 300
#: Bytes that one worker needs, with its browser and its share of PostgreSQL.
WORKER_MEMORY = 1_800_000_000
#: More workers would gain little: each imports all tests, and they share the 100 connections of one PostgreSQL.
MOST_WORKERS = 8
#: Free bytes that `SHARED_MEMORY` needs to hold a run's files. Docker gives it 64 MB.
SCRATCH_ROOM = 2_000_000_000
SHARED_MEMORY = Path("/dev/shm")
CGROUPS = Path("/sys/fs/cgroup")
OWN_CGROUPS = Path("/proc/self/cgroup")
NOBODY = 65534


def worker_count(spare: int = 1) -> int:
    """Return WORKERS, or `spare` more than the processors if memory allows: browsers wait a third of their time."""
    if wanted := os.environ.get("WORKERS"):
        return int(wanted)
    return max(1, min(processors() + spare, usable_memory() // WORKER_MEMORY, MOST_WORKERS))


def processors() -> int:
    """Return how many processors this process may use. `os.cpu_count` counts those of a container's host."""
    allowed = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    quotas = (_limit(folder, "cpu.max") for folder in _cgroups(""))
    v1_quotas = (_limit(folder, "cpu.cfs_quota_us", "cpu.cfs_period_us") for folder in _cgroups("cpu"))
    return ceil(min(allowed, inf, *quotas, *v1_quotas))


def usable_memory() -> int:
    limits = (_limit(folder, "memory.max") for folder in _cgroups(""))
    v1_limits = (_limit(folder, "memory.limit_in_bytes") for folder in _cgroups("memory"))
    return int(min(psutil.virtual_memory().total, inf, *limits, *v1_limits))


def _cgroups(controller: str) -> Iterator[Path]:
    """Yield the folders of this process's cgroup and of those above it. Version 2 has the controller ""."""
    for line in OWN_CGROUPS.read_text().splitlines() if OWN_CGROUPS.exists() else ():
        _, controllers, path = line.split(":", 2)
        if controller in controllers.split(","):
            own = Path(path.lstrip("/"))
            # In a container the path is often the host's, and only the top folder exists.
            yield from (CGROUPS / controller / folder for folder in (own, *own.parents))


def _limit(folder: Path, *names: str) -> float:
    """Return the number in these files, divided by its period if one follows; infinity if there is no limit."""
    try:
        amount, *period = (int(word) for name in names for word in (folder / name).read_text().split())
    except OSError, ValueError:  # no such file, or "max"
        return inf
    return amount / (period[0] if period else 1) if amount > 0 else inf


def scratch_parent() -> Path | None:
    """Return /dev/shm if memory suffices for the run's files and workers. None means the usual temporary folder."""
    has_room = os.access(SHARED_MEMORY, os.W_OK) and shutil.disk_usage(SHARED_MEMORY).free >= SCRATCH_ROOM
    has_memory = usable_memory() >= worker_count() * WORKER_MEMORY + SCRATCH_ROOM
    return SHARED_MEMORY if has_room and has_memory else None


@cache
def may_give_files_away() -> bool:
    """Return whether this process can change a file's owner and still open it. In some containers root cannot."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "probe"
        file.touch(0o600)
        try:
            os.chown(file, NOBODY, NOBODY)
            file.write_bytes(b"")
        except OSError:
            return False
    return os.geteuid() == 0


@cache
def may_change_user() -> bool:
    """Return whether this process can start a program as another user."""
    try:
        subprocess.run(["true"], user=NOBODY, group=NOBODY, extra_groups=[], check=True)
    except OSError:
        return False
    return True
