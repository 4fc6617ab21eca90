"""Tokens and terms: what is found is what stands in the text, and nothing else."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.meetings.searching import marked
from xiqiao.meetings.search_excerpts import excerpts
from xiqiao.meetings.search_terms import LONGEST_TERM, rows_of, terms_of, tokens

#: Few characters, so that texts and terms meet often; among them signs, other widths, cases and what becomes two.

MIXED = st.text("党费员aB1Ａ㎡，。 \n_", max_size=60)


def finds(rows: list[str], term) -> bool:
    """What both engines do with a phrase: its tokens stand one after the other, the last perhaps only begun."""
    size = len(term.tokens)
    for row in rows:
        found = row.split()
        for place in range(len(found) - size + 1):
            *before, last = found[place : place + size]
            if (*before, last) == term.tokens or (term.is_prefix and (*before, last[:1]) == term.tokens):
                return True
    return False


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("收党费", "收党 党费 费"),
        ("收党。费用", "收党 党 费用 用"),
        ("ＡＥＤ培训2次", "aed 培训 训 2 次"),
        ("党", "党"),
        ("，。 \n", ""),
        ("㎡", "m2"),
        ("二〇二六年", "二〇 〇二 二六 六年 年"),
        ("café", "caf é"),
        ("𠮷祥😀", "𠮷祥 祥"),
        ("a" * 70, "a" * 61),
    ],
)
def test_tokens(text, expected):
    assert " ".join(tokens(text)) == expected


@pytest.mark.parametrize(
    ("words", "expected", "is_prefix"),
    [("党费", ["党费"], False), ("党", ["党"], True), ("党员大会", ["党员", "员大", "大会"], False),
     ("AED aed", ["aed"], False), ("1", ["1"], False), ("AED培训", ["aed", "培训"], False), ("培训AED", ["培训", "训", "aed"], False),
     ("10月", ["10", "月"], True)],
)  # fmt: skip
def test_a_term_is_a_phrase_of_tokens(words, expected, is_prefix):
    (term,) = terms_of(words)
    assert (list(term.tokens), term.is_prefix) == (expected, is_prefix)


@given(MIXED, st.text("党费aB1", min_size=1, max_size=6))
def test_what_is_found_is_marked_and_what_is_not_found_is_not(text, words):
    (term,) = terms_of(words)
    assert bool(excerpts(text, [term])) is finds(rows_of(text), term)


@given(st.integers(1, 900), st.integers(1, LONGEST_TERM), st.integers(0, 5))
def test_a_phrase_is_whole_in_one_row_however_long_the_text_and_however_often_a_word_returns(before, size, odd):
    phrase = "".join(chr(0x4E00 + odd + place) for place in range(size))
    rows = rows_of("党费。" * before + phrase + "。党费" * 300)
    assert finds(rows, terms_of(phrase)[0])
    for row in rows:
        found = row.split()
        assert max(map(found.count, set(found))) <= 255


def test_a_row_ends_after_4000_tokens_and_the_next_repeats_the_longest_term():
    assert [len(row.split()) for row in rows_of(" ".join(map(str, range(4001))))] == [4000, 61]


@pytest.mark.parametrize(
    ("text", "words", "expected"),
    [
        (f"{'前' * 24}党费{'后' * 48}", "党费 没有", [f"{'前' * 24}[党费]{'后' * 48}"]),
        (f"{'前' * 25}党费{'后' * 49}党费", "党费", [f"…{'前' * 24}[党费]{'后' * 48}…"]),
        ("9㎡，ＡＥＤ-培训，aeds培训，xaed，Aed", "aed培训 aed", ["9㎡，[ＡＥＤ-培训]，aeds培训，xaed，[Aed]"]),
        (f"甲{'中' * 72}乙，乙", "乙 甲", [f"[甲]{'中' * 72}[乙]，[乙]"]),
        (f"甲乙丙{'后' * 48}", "甲乙丙 乙", [f"[甲乙丙]{'后' * 48}"]),
        (
            ("中" * 73).join("甲乙丙丁"),
            "丁 丙 乙 甲",
            [f"[甲]{'中' * 48}…", *(f"…{'中' * 24}[{hit}]{'中' * 48}…" for hit in "乙丙")],
        ),
    ],
    ids=["whole", "cut", "as it was written", "touching", "one inside the other", "at most three"],
)
def test_an_excerpt_shows_the_first_hit_of_each_term_in_its_surroundings(text, words, expected):
    assert [marked(pieces) for pieces in excerpts(text, terms_of(words))] == expected
