"""Our compact tables give the same results as pypinyin and strokes, so stored keys stay valid."""

import random
import sys

import pytest

from tests.support.forked import forked
from tests.support.machine import PATIENCE
from xiqiao.core.text.dictionaries import strokes_of, syllables_of


def compare_with_libraries():
    from pypinyin import Style, lazy_pinyin
    from pypinyin.constants import PHRASES_DICT, RE_HANS
    from strokes import strokes

    characters = [*map(chr, range(0x40001)), chr(sys.maxunicode)]
    assert not [character for character in characters if strokes(character) != strokes_of(character)]
    other_text = "".join(character for character in characters if not RE_HANS.match(character))
    assert len(syllables_of(other_text)) == 1
    chance = random.Random(1)
    parts = [*PHRASES_DICT, *(phrase[:-1] for phrase in PHRASES_DICT), *["·", "A b", "12", "|"] * 3000]
    mixed = ["".join(chance.sample(parts, 3)) for _ in range(3000)]
    texts = [*(f"{character}·" for character in characters if RE_HANS.match(character)), *PHRASES_DICT, *mixed, ""]
    assert not [text for text in texts if lazy_pinyin(text) != syllables_of(text)]
    assert not [text for text in mixed if lazy_pinyin(text, Style.FIRST_LETTER) != syllables_of(text, initials=True)]


@pytest.mark.long
def test_tables_agree_with_pypinyin_and_strokes(tmp_path):
    comparison = forked(compare_with_libraries, tmp_path / "output")  # the libraries' memory goes with the fork
    comparison.join(PATIENCE)
    assert comparison.exitcode == 0, (tmp_path / "output").read_text("utf-8")
