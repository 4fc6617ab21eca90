"""Tables of cases, and the settings of a test run."""

import re
import sys
from functools import cache
from pathlib import Path

#: Modules that the program loads when it starts: `conftest.py` imports this file after the program and before any test.
READ_AT_START = frozenset(sys.modules)

#: Folders and files whose tests `make test` leaves out, except for those of `SHORT_STORIES`.
LONG = (
    "tests/journeys/",
    "tests/readers/",
    "tests/soak/",
    "tests/town_year/",
    "tests/launch/test_launch.py",
    "tests/operations/releases/",
    "tests/operations/backups/",
)
#: The three main jobs from an empty installation, and the making and checking of a backup.
SHORT_STORIES = ("tests/town_year/test_year.py", "tests/operations/backups/test_actions.py")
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
