"""Subprocesses that read or write people's files."""

import subprocess
from collections.abc import Sequence


def output_of(command: Sequence[str], timeout: float, message: bytes | None = None) -> bytes:
    """Run one of our own scripts, with `message` as its input. Raises TimeoutExpired.

    It gets a process group of its own, since Ctrl-C reaches every process in the group of the terminal.
    """
    return subprocess.run(  # noqa: S603  # no part of the command comes from a user
        command,
        input=message,
        capture_output=True,
        timeout=timeout,
        check=False,
        start_new_session=True,  # ignored on Windows, which has the following flag instead
        creationflags=getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0),
    ).stdout
