"""Subprocesses that read or write people's files."""

import json
import logging
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

from xiqiao.core.exceptions import RuleBroken

_log = logging.getLogger(__name__)
#: Last line of the traceback of a script that could not import a library. Python then exits with 1.
_IMPORT_ERROR = re.compile(rb"^(?:ModuleNotFound|Import)Error: .*", re.MULTILINE)


def run_script(script: Path, *arguments: str, timeout: float, message: bytes | None = None) -> Any:
    """Run one of our scripts with the server's packages and `message` as its input, and return the JSON that it prints.

    Raises TimeoutExpired, ValueError if it ends without an answer, and RuleBroken if a library is missing.
    The script gets a process group of its own, since Ctrl-C reaches every process in the group of the terminal.
    """
    # Both flags keep the script's folder out of the path. -I also hides PYTHONPATH and `pip install --user`.
    flag = "-I" if sys.flags.isolated else "-P"
    process = subprocess.run(  # noqa: S603  # no part of the command comes from a user
        [sys.executable, flag, str(script), *arguments],
        input=message,
        capture_output=True,
        timeout=timeout,
        check=False,
        start_new_session=True,  # ignored on Windows, which has the following flag instead
        creationflags=getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0),
    )
    if process.returncode == 1 and (error := _IMPORT_ERROR.search(process.stderr)):
        _log.error("A subprocess lacks a library. %s", error[0].decode(errors="replace"))
        raise RuleBroken("服务器缺少处理这种文件的程序，不是文件的问题。请告诉系统管理员。")
    return json.loads(process.stdout)
