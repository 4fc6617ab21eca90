"""CPU time and memory of a server with all its processes."""

import time

import psutil


def until_at_rest(pid: int) -> None:
    """Wait until the worker is idle."""
    time.sleep(5)
    before = -1.0
    while (used := cpu_of(pid)) - before > 0.2:
        before = used
        time.sleep(2)


def cpu_of(pid: int) -> float:
    return sum(sum(each.cpu_times()[:4]) for each in family(pid))


def family(pid: int) -> list[psutil.Process]:
    launcher = psutil.Process(pid)
    return [launcher, *launcher.children(recursive=True)]


def memory(pid: int) -> float:
    """PSS: what several processes share counts once. Where the system does not tell it, what is each one's own."""
    used = [process.memory_full_info() for process in family(pid)]
    return sum(getattr(each, "pss", each.uss) for each in used) / 1e6
