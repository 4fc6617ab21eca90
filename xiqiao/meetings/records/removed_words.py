"""Words that a correction has removed from a text, and whether they still stand in another one."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator

from xiqiao.meetings.reading.formatted_text import without_marks


def _clauses(text: str) -> list[str]:
    return re.findall(r"\w+", without_marks(text))


def removed_words(old: str, new: str) -> Iterator[str]:
    """Yield each run of two or more letters that the new text has lost: 吸毒的, if 吸毒的陈伯家 became 陈伯家.

    Equal clauses cancel each other, wherever they stand. In the other clauses, a letter counts as kept if it still
    stands beside one of its old neighbours. `difflib` would take seconds for long minutes.
    """
    old_clauses, new_clauses = Counter(_clauses(old)), Counter(_clauses(new))
    added = " ".join(new_clauses - old_clauses)
    for clause in old_clauses - new_clauses:
        kept_pairs = {index for index in range(len(clause) - 1) if clause[index : index + 2] in added}
        lost = "".join(" " if {index - 1, index} & kept_pairs else letter for index, letter in enumerate(clause))
        yield from (words for words in lost.split() if len(words) > 1)


def words_left_in(texts: Iterable[str], removed: Iterable[str]) -> list[str]:
    """Return the removed words that still occur in the texts. Skip a word that is part of a longer match."""
    clauses = " ".join(clause for text in texts for clause in _clauses(text))
    left = [words for words in dict.fromkeys(removed) if words in clauses]
    return [words for words in left if not any(words in other for other in left if other != words)]
