"""Check permissions against hand-written tables, with a row for each permission and a column for each login.

`o` means allowed, and `.` refused. Each cell is checked with the same function that views and templates call.
"""

from collections.abc import Callable
from functools import cache
from itertools import groupby
from operator import itemgetter
from typing import Any

from xiqiao.core.authority import No, verdict


def cells(table: str) -> list[tuple[str, str, bool]]:
    """Return row label, login and whether it is allowed, for each cell."""
    header, *rows = [line.split() for line in table.strip().splitlines() if line.strip()]
    found = []
    for label, *marks in rows:
        assert len(marks) == len(header), f"{label}: {len(marks)} cells for {len(header)} people"
        assert set(marks) <= {"o", "."}, label
        found += [(label, login, mark == "o") for login, mark in zip(header, marks, strict=True)]
    return found


def check(table: str, things: dict[str, Callable[[], tuple[Any, ...]]], person: Callable[[str], Any]) -> None:
    """Check every cell. A row's label is `rule` or `rule@thing`, where `things[thing]()` returns the rule's arguments."""
    wrong, people = [], cache(person)
    for label, row in groupby(cells(table), key=itemgetter(0)):
        name, _, thing = label.partition("@")
        arguments = things[thing]() if thing else ()
        for _, login, expected in row:
            answer = verdict(name, people(login), *arguments)
            if bool(answer) is not expected:
                wrong.append(f"{label} for {login}: expected {expected}, got {answer!r}")
            if not answer:
                assert isinstance(answer, No), f"{label} refuses {login} without a reason"
                assert answer.reason.endswith("。"), answer.reason
    assert not wrong, "\n".join(wrong)


def rules_in(table: str) -> set[str]:
    return {label.partition("@")[0] for label, _, _ in cells(table)}
