"""Open the database at a start, and explain its errors to the administrator."""

import time
from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy.engine import make_url
from sqlalchemy.exc import DatabaseError, OperationalError

from xiqiao.config import BadSettings, Settings
from xiqiao.core.db import db
from xiqiao.core.exceptions import Busy
from xiqiao.file_owners import owner_error
from xiqiao.operations.errors import is_full

#: Longest wait for the database. After a power cut PostgreSQL first replays its log.
WAIT_SECONDS = 60
NOT_OPENED = "The database cannot be opened or written. Check its server, address and password, or its disk."
_LOCK_HELD = (
    "别的程序一直在写数据库：本系统可能已经启动过一次。请稍后再试。",
    "Another program keeps writing to the database. The intranet may be running already.",
)


def wait_for_database(settings: Settings) -> None:
    """Wait until the database answers. Raises BadSettings after `WAIT_SECONDS`.

    The first error is printed at once, since waiting does not help if the address is wrong.
    """
    deadline = time.monotonic() + WAIT_SECONDS
    is_reason_printed = False
    while True:
        try:
            with db.engine.connect():
                return
        except DatabaseError as error:
            why_not = why_not_opened(settings, error)
            if time.monotonic() > deadline:
                raise BadSettings(why_not, NOT_OPENED) from error
        if not is_reason_printed:
            print(f"{why_not}\n再等 {WAIT_SECONDS} 秒…… Waiting for the database.", flush=True)
            is_reason_printed = True
        time.sleep(1)


@contextmanager
def explain_database_errors(settings: Settings) -> Iterator[None]:
    """Raise BadSettings for a database that cannot be opened or written. Errors of the program keep their traceback."""
    try:
        yield
    except PermissionError as error:
        why_not = owner_error(settings.instance) or f"没有权限：{error.filename}。"
        raise BadSettings(why_not, f"Permission denied: {error.filename}") from error
    except Busy as error:
        raise BadSettings(*_LOCK_HELD) from error
    except DatabaseError as error:
        # PostgreSQL's code for lock_not_available, or SQLite's message about a writer outside our queue.
        if getattr(error.orig, "sqlstate", "") == "55P03" or str(error.orig) == "database is locked":
            raise BadSettings(*_LOCK_HELD) from error
        # SQLite raises the base class itself for a damaged file. Other subclasses indicate a bug.
        if isinstance(error, OperationalError) or type(error) is DatabaseError:
            raise BadSettings(why_not_opened(settings, error), NOT_OPENED) from error
        raise


def why_not_opened(settings: Settings, error: DatabaseError) -> str:
    """Return a Chinese sentence with the error of the database, and advice."""
    reason = " ".join(str(error.orig).split()).rstrip("?.")
    if not settings.is_sqlite:
        url = make_url(settings.sqlalchemy_url)
        return (
            f"连不上 PostgreSQL（{url.host or '本机'}，数据库 {url.database}）：{reason}。"
            "请检查它是否已经启动，地址和密码是否正确（config.toml 的 database_url，或环境变量 DATABASE_URL）。"
        )
    if "disk is full" in reason or is_full(settings.instance):
        return f"磁盘已满，数据库 {settings.sqlite_path} 写不进去。请先清理磁盘。"
    advice = owner_error(settings.instance) or "请检查磁盘和权限；文件坏了的，请从备份恢复。"
    return f"不能打开数据库 {settings.sqlite_path}（{reason}）。{advice}"
