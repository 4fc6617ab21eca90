"""Pair the rows of a roster with the members of that name and month of birth in their own branches."""

from collections.abc import Iterable

from xiqiao.core.text.characters import unspaced
from xiqiao.core.text.lists import grouped_rows
from xiqiao.imports.tables.rows import Row
from xiqiao.members.importing.people import KnownMember
from xiqiao.members.models import PRESENT


def contradicts(row: Row, member: KnownMember) -> bool:
    """Return whether the row has another birthday or date of 入党. A year or month agrees with each of its days."""
    dates = ((row.text("birth"), member.birth), (row.text("joined"), member.joined))
    return any(stored and not (stored.iso.startswith(text) or text.startswith(stored.iso)) for text, stored in dates)


def has_same_note(row: Row, name: str) -> bool:
    """Return whether the row has exactly this name, with any note in brackets: 李明（大）."""
    return unspaced(row.text("name")) == unspaced(name)


class Pairing:
    """Best match of each row among the namesakes in its branch, whatever the order of the rows.

    Agreeing dates count first, then that the member is still there, and then the note after the name.
    """

    def __init__(self, candidates: Iterable[tuple[Row, list[KnownMember]]]) -> None:
        self._members: dict[int, list[KnownMember]] = {}
        self._rows: dict[int, Row] = {}
        #: Ids of the rows that contradict a member whom another row of the very same name fits better.
        self._outranked_ids: set[int] = set()
        pairs = [(row, member) for row, members in candidates for member in members]
        rows = {id(row): row for row, _ in pairs}
        ranked = grouped_rows(((_rank(row, member), id(row)), member) for row, member in pairs)
        for (_, row_id), members in sorted(ranked.items(), key=lambda item: item[0][0]):
            if row_id not in self._members:
                self._pair(rows[row_id], members)

    def _pair(self, row: Row, members: list[KnownMember]) -> None:
        free = [member for member in members if member.id not in self._rows]
        taken = [member for member in members if member.id in self._rows]
        disputed = [member for member in taken if has_same_note(row, self._rows[member.id].text("name"))]
        if len(free) == 1:
            self._rows[free[0].id] = row
        # A repeated row may mean the member too. The first one that can be imported counts.
        if fitting := free or [member for member in disputed if not contradicts(row, member)]:
            self._members[id(row)] = fitting
        elif disputed:
            self._outranked_ids.add(id(row))

    def members_of(self, row: Row) -> list[KnownMember]:
        """Return the member whom the row means; several if they fit equally well."""
        return self._members.get(id(row), [])

    def is_outranked(self, row: Row) -> bool:
        return id(row) in self._outranked_ids


def _rank(row: Row, member: KnownMember) -> tuple[bool, bool, bool]:
    return contradicts(row, member), member.standing not in PRESENT, not has_same_note(row, member.name)
