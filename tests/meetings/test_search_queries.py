"""Search on both engines finds exactly what stands there."""

import csv
from datetime import timedelta
from pathlib import Path

import pytest

from tests.meetings.conftest import started
from tests.meetings.searching import found, items_found, written
from xiqiao.core.clock import today
from xiqiao.meetings.search import HITS_PER_PAGE

pytestmark = pytest.mark.both_engines


def rows_of_file(name):
    lines = Path(__file__).with_name(name).read_text("utf-8").splitlines()
    return list(csv.DictReader(line for line in lines if not line.startswith("#")))


CORPUS = rows_of_file("search-corpus.csv")


def test_every_query_finds_exactly_the_texts_it_should(context, person):
    items = written(started("东一", title="测试"), *(row["text"] for row in CORPUS))
    number = {item.id: row["id"] for item, row in zip(items, CORPUS, strict=True)}
    for row in rows_of_file("search-queries.csv"):
        numbers = [number[key] for key in items_found(person("lin"), row["query"])]
        assert numbers == row["expected_ids"].split(), row["why"]


def test_the_newest_comes_first_and_pages_follow(context, person):
    old = started("东一", day=today() - timedelta(days=90))
    new = started("东一", day=today() - timedelta(days=2))
    (first,) = written(new, "修路")
    others = written(old, *["修路"] * (HITS_PER_PAGE + 3))
    page = found(person("feng"), "修路")
    assert (page.rows[0].anchor, len(page.rows), page.has_more) == (f"said-{first.id}", HITS_PER_PAGE, True)
    assert items_found(person("feng"), "修路") == [first.id, *(item.id for item in others)]
