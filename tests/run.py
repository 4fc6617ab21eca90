"""Run pytest in as many workers as fit. The make targets choose their tests through its options."""

import signal
import subprocess
import sys

from tests.support.machine import worker_count

#: Each begins with another part of the tests (see `pytest_collection_modifyitems`), and helps the others in the end.
PROCESSES = str(worker_count(spare=0 if "not long" in sys.argv else 1))
ARGUMENTS = ("-n", PROCESSES, "--dist", "worksteal", "--durations", "10")


def run_pytest() -> int:
    # Unbuffered, so that a log, too, shows how far it is.
    command = [sys.executable, "-u", "-m", "pytest", *ARGUMENTS, *sys.argv[1:]]
    return subprocess.run(command, check=False).returncode


def main() -> int:
    # An exception makes `subprocess.run` kill pytest, whose end clears PostgreSQL and the files (`engines.py`).
    signal.signal(signal.SIGTERM, lambda number, _frame: sys.exit(128 + number))
    return run_pytest()


if __name__ == "__main__":
    sys.exit(main())
