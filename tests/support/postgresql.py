"""A PostgreSQL server for one run of the tests, started from the programs that are installed here."""

import os
import pwd
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy.engine import URL

from tests.support.machine import PATIENCE, may_change_user, may_give_files_away

MISSING = "没有 PostgreSQL，这部分测试没有运行。安装：apt-get install postgresql"
NO_RIGHT = "PostgreSQL must run as another user than root, which needs CAP_CHOWN, DAC_OVERRIDE, SETUID and SETGID"

#: The data ends with the run, so little needs to reach the disk. The program itself still asks for synchronous commits.
OPTIONS = (
    "synchronous_commit=off",
    "full_page_writes=off",
    "autovacuum=off",
    "listen_addresses=",
    "dynamic_shared_memory_type=mmap",  # in its own folder, which is removed even if the server was killed
)


def programs() -> Path | None:
    """Return the folder of the server's programs. Debian keeps one for each version, outside the path."""
    found = shutil.which("initdb")
    if found:
        return Path(found).parent
    return max(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda path: int(path.parent.name), default=None)


def start(folder: Path) -> str:
    """Start a server and return its URL. Its data and socket go into this folder, which must not exist yet."""
    if programs() is None or (owner() and not (may_give_files_away() and may_change_user())):
        (pytest.fail if os.environ.get("CI") == "true" else pytest.skip)(NO_RIGHT if programs() else MISSING)
    folder.mkdir(0o700)
    if account := owner():
        folder.parent.chmod(0o711)
        shutil.chown(folder, account, account)
    # As on a server that was set up without a locale, only our own databases are in UTF8.
    call("initdb", folder, "--username=postgres", "--auth=trust", "--encoding=SQL_ASCII", "--locale=C", "--no-sync")
    options = " ".join(f"-c {option}" for option in (*OPTIONS, f"unix_socket_directories={folder}"))
    call("pg_ctl", folder, "start", "--wait", f"--log={folder / 'log'}", f"--options={options}")
    url = URL.create("postgresql", "postgres", database="postgres", query={"host": str(folder)})
    return url.render_as_string()


def call(program: str, folder: Path, *arguments: str) -> None:
    directory, account = programs(), owner()
    assert directory is not None
    rights: dict[str, Any] = {"user": account, "group": account, "extra_groups": []} if account else {}
    command = [directory / program, f"--pgdata={folder}", *arguments]
    environment = os.environ | {"LD_PRELOAD": ""}  # under libfaketime, its lock timeouts never fire
    subprocess.run(
        command, check=True, stdout=subprocess.DEVNULL, cwd=folder, env=environment, timeout=PATIENCE, **rights
    )


def owner() -> str | None:
    """Return the user for the server if the tests run as root, since PostgreSQL refuses to run as root. Else None."""
    if os.geteuid() != 0:
        return None
    return "postgres" if any(each.pw_name == "postgres" for each in pwd.getpwall()) else "nobody"
