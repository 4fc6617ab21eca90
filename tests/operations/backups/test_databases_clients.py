"""Which pg_dump and pg_restore serve: those of the server's own version, and never one whose backups do not come back."""

from pathlib import Path
from types import SimpleNamespace

import pytest

from xiqiao.operations.backups import databases
from xiqiao.operations.backups.databases import client_path
from xiqiao.operations.errors import BackupError


def server(version: int) -> object:
    return SimpleNamespace(execute=lambda _: SimpleNamespace(scalar_one=lambda: str(version * 10000 + 4)))


@pytest.fixture
def install(monkeypatch, tmp_path: Path):
    """`install(18)` puts it into the path; `install(15, own=True)` where the system keeps each version."""
    monkeypatch.setattr(databases, "CLIENT_FOLDERS", (f"{tmp_path}/{{}}/bin",))
    monkeypatch.setenv("PATH", str(tmp_path / "path"))

    def put(version: int, *, is_servers: bool = False) -> str:
        program = tmp_path / (f"{version}/bin" if is_servers else "path") / "pg_restore"
        program.parent.mkdir(parents=True, exist_ok=True)
        program.write_text(f"#!/bin/sh\necho 'pg_restore (PostgreSQL) {version}.3 (Debian {version}.3-1)'\n")
        program.chmod(0o700)
        return str(program)

    return put


@pytest.mark.parametrize(("client_version", "server_version"), [(15, 15), (16, 15), (16, 13), (18, 18), (18, 17)])
def test_compatible_pg_dump_is_used(install, client_version, server_version):
    program = install(client_version)
    assert client_path("pg_restore", server(server_version)) == program


@pytest.mark.parametrize(("client_version", "server_version"), [(17, 15), (18, 16), (15, 16), (16, 18)])
def test_incompatible_pg_restore_is_refused_until_a_matching_one_is_installed(install, client_version, server_version):
    install(client_version)
    with pytest.raises(BackupError, match=f"apt-get install postgresql-client-{server_version}"):
        client_path("pg_restore", server(server_version))
    path = install(server_version, is_servers=True)
    assert client_path("pg_restore", server(server_version)) == path


def test_missing_pg_dump_error_says_what_to_install(install):
    with pytest.raises(BackupError, match="没有找到 pg_restore。请安装 PostgreSQL 15 的客户端"):
        client_path("pg_restore", server(15))
