"""Tokens and terms: what is found is what stands in the text, and nothing else."""

import pytest

from tests.meetings.searching import marked
from xiqiao.meetings.search.excerpts import excerpts
from xiqiao.meetings.search.terms import terms_of, token_rows, tokens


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
def test_text_is_tokenised_into_bigrams_and_normalised_words(text, expected):
    assert " ".join(tokens(text)) == expected


@pytest.mark.parametrize(
    ("words", "expected", "is_prefix"),
    [("党费", ["党费"], False), ("党", ["党"], True), ("党员大会", ["党员", "员大", "大会"], False),
     ("AED aed", ["aed"], False), ("1", ["1"], False), ("AED培训", ["aed", "培训"], False), ("培训AED", ["培训", "训", "aed"], False),
     ("10月", ["10", "月"], True)],
)  # fmt: skip
def test_search_term_is_parsed_into_a_sequence_of_tokens(words, expected, is_prefix):
    (term,) = terms_of(words)
    assert (list(term.tokens), term.is_prefix) == (expected, is_prefix)


def test_long_text_is_split_into_overlapping_index_rows():
    for text, lengths in ((" ".join(map(str, range(4001))), [4000, 61]), ("党。" * 501, [250, 250, 121]), ("。", [])):
        assert [len(row.split()) for row in token_rows(text)] == lengths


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
def test_excerpt_shows_the_first_hit_of_each_term_with_surrounding_text(text, words, expected):
    assert [marked(pieces) for pieces in excerpts(text, terms_of(words))] == expected
