"""Words of an old text that a new one lacks. Only letters and digits count, and added ones change nothing."""

import re
from collections.abc import Collection, Iterator, Sequence
from difflib import SequenceMatcher
from itertools import accumulate

from xiqiao.meetings.reading.formatted_text import without_marks

#: A longer run of changed clauses is lost as a whole. Comparing its letters would take seconds.
_LONGEST_COMPARED = 2000


def is_kept(old: str, new: str, apart_from: Collection[int] = ()) -> bool:
    """Return whether the new text has all letters of the old one in their order, apart from these `lost_places`."""
    remaining = iter(without_marks(new))
    letters = "".join(_clauses(old))
    return all(letter in remaining for place, letter in enumerate(letters) if place not in apart_from)


def lost_places(old: str, new: str) -> list[int]:
    """Return the indexes, among the letters of the old text, of those that the new one lacks. They are stored."""
    if is_kept(old, new):
        return []
    old_clauses, new_clauses = _clauses(old), _clauses(new)
    starts = [0, *accumulate(map(len, old_clauses))]
    places: list[int] = []
    for old_run, new_run in _changes(old_clauses, new_clauses):
        letters, replacement = "".join(old_clauses[old_run]), "".join(new_clauses[new_run])
        own_places = range(starts[old_run.start], starts[old_run.stop])
        if max(len(letters), len(replacement)) > _LONGEST_COMPARED:
            places += own_places
        else:
            places += (place for run, _ in _changes(letters, replacement) for place in own_places[run])
    return places


def _clauses(text: str) -> list[str]:
    return re.findall(r"[^\W_]+", without_marks(text))


def _changes(old: Sequence[str], new: Sequence[str]) -> Iterator[tuple[slice, slice]]:
    """Yield each run that differs, in the old sequence and in the new one."""
    for tag, old_start, old_stop, new_start, new_stop in SequenceMatcher(a=old, b=new).get_opcodes():
        if tag != "equal":
            yield slice(old_start, old_stop), slice(new_start, new_stop)
