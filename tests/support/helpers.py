"""Tables of cases, and the settings of a test run."""

import re
import sys
from functools import cache
from pathlib import Path

#: Modules that the program loads when it starts: `conftest.py` imports this file after the program and before any test.
READ_AT_START = frozenset(sys.modules)

LONG = (
    "tests/journeys/",
    "tests/readers/",
    "tests/soak/",
    "tests/launch/test_launch.py",
    "tests/operations/releases/",
    "tests/operations/backups/test_upgrade",
    "tests/operations/backups/test_restored_",
    "tests/town_year/test_backlog.py",
    "tests/town_year/test_january.py",
    "tests/town_year/test_village.py",
)
#: Names whose use shows that the tests of a file start other processes.
STARTS_PROCESSES = re.compile(r"\b(subprocess|forked|killed_while|office_suite|programs_started)\b")
#: Thresholds of the garbage collector. With Python's defaults, collecting takes a twentieth of a run. The last two
#: stay low, because only a full collection frees the application of a finished test.
SELDOM = (100_000, 2, 2)


def cases(table: str) -> list[list[str]]:
    """Split a text into test cases: one on each line, with | between its cells."""
    return [[cell.strip() for cell in line.split("|")] for line in table.strip().splitlines()]


@cache
def starts_processes(file: Path) -> bool:
    return bool(STARTS_PROCESSES.search(file.read_text("utf-8")))
