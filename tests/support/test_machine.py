"""A run of the tests fits the limits of its container."""

from types import SimpleNamespace

import pytest

from tests.support import machine

GB = 1 << 30
V1 = "4:memory:/docker/1\n3:cpu,cpuacct:/docker/1\n0::/"
V1_PERIOD = {"cpu/cpu.cfs_period_us": 100_000}


@pytest.fixture
def host(monkeypatch, tmp_path):
    """Return a function that puts the run into cgroups with these files, on a host with 64 cores and 256 GB."""
    monkeypatch.delenv("WORKERS", raising=False)
    monkeypatch.setattr(machine.os, "sched_getaffinity", lambda _: range(64), raising=False)
    monkeypatch.setattr(machine.psutil, "virtual_memory", lambda: SimpleNamespace(total=256 * GB))
    monkeypatch.setattr(machine, "CGROUPS", tmp_path)
    monkeypatch.setattr(machine, "OWN_CGROUPS", tmp_path / "own")

    def limit(own, files):
        for name, content in {"own": own, **files}.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(f"{content}\n")

    return limit


@pytest.mark.parametrize(
    ("own", "files", "workers"),
    [
        ("0::/", {"cpu.max": "max 100000", "memory.max": "max"}, 8),
        ("0::/", {"cpu.max": "200000 100000"}, 3),
        ("0::/", {"cpu.max": "50000 100000"}, 2),
        ("0::/", {"cpu.max": "200000 100000", "memory.max": 4 * GB}, 2),
        ("0::/", {"memory.max": GB}, 1),
        ("0::/user/job", {"user/job/memory.max": "max", "user/memory.max": 6 * GB, "other/memory.max": GB}, 3),
        (V1, {"cpu/cpu.cfs_quota_us": -1, **V1_PERIOD, "memory/memory.limit_in_bytes": 2**63 - 4096}, 8),
        (V1, {"cpu/cpu.cfs_quota_us": 200_000, **V1_PERIOD}, 3),
        (V1, {"memory/memory.limit_in_bytes": 4 * GB}, 2),
        (V1, {"memory/docker/1/memory.limit_in_bytes": 4 * GB}, 2),
    ],
)
def test_worker_count_follows_the_limits_of_cgroups(host, own, files, workers):
    host(own, files)
    assert machine.worker_count() == workers


def test_worker_count_follows_the_processor_affinity_without_cgroups(host, monkeypatch):
    monkeypatch.setattr(machine.os, "sched_getaffinity", lambda _: {0})
    assert machine.worker_count() == 2


def test_worker_count_from_the_environment_overrides_the_cgroup_limits(host, monkeypatch):
    host("0::/", {"memory.max": GB})
    monkeypatch.setenv("WORKERS", "12")
    assert machine.worker_count() == 12


def test_scratch_files_go_to_shared_memory_only_if_they_fit(host, monkeypatch, tmp_path):
    def is_used(folder, free):
        monkeypatch.setattr(machine, "SHARED_MEMORY", folder)
        monkeypatch.setattr(machine.shutil, "disk_usage", lambda _: SimpleNamespace(free=free))
        return machine.scratch_parent() == folder

    assert is_used(tmp_path, 8 * GB)
    assert not is_used(tmp_path, 64 << 20)
    assert not is_used(tmp_path / "missing", 8 * GB)
    host("0::/", {"memory.max": 4 * GB})  # its files count against the container's memory
    assert not is_used(tmp_path, 8 * GB)


def refuse(*_, **__):
    raise PermissionError


def test_chown_counts_as_unavailable_if_root_cannot_write_to_the_file_afterwards(monkeypatch):
    monkeypatch.setattr(machine.os, "geteuid", lambda: 0)
    monkeypatch.setattr(machine.os, "chown", lambda *_: None)
    assert machine.may_give_files_away.__wrapped__()
    monkeypatch.setattr(machine.Path, "write_bytes", refuse)
    assert not machine.may_give_files_away.__wrapped__()


def test_switching_users_counts_as_unavailable_if_the_system_refuses_it(monkeypatch):
    monkeypatch.setattr(machine.subprocess, "run", refuse)
    assert not machine.may_change_user.__wrapped__()


def test_pytest_lists_skipped_tests_by_default(pytestconfig):
    assert "-rsfE" in pytestconfig.getini("addopts")
