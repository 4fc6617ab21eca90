"""Search on both engines finds exactly what stands there."""

import csv
from datetime import timedelta
from pathlib import Path

import pytest

from tests.meetings.conftest import started
from tests.meetings.searching import found, items_found, settled, written
from xiqiao.calendar.queries import kinds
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


def test_unit_kind_year_and_state_narrow_what_is_found(context, person):
    lecture = started("东一", kinds=("party_lecture",), title="党课", day=today() - timedelta(days=3))
    written(lecture, "学习")
    elsewhere = settled(started("东二", day=today() - timedelta(days=400)))
    written(elsewhere, "学习")
    who = person("lin")
    key = next(kind.id for kind in kinds() if kind.key == "party_lecture")

    def units(**filters) -> list[int]:
        return [hit.meeting.id for hit in found(who, "学习", **filters).rows]

    assert units() == [lecture.id, elsewhere.id]
    assert units(kind_id=key) == [lecture.id]
    assert units(year=elsewhere.day.year) == [elsewhere.id]
    assert units(state="final") == [elsewhere.id]
    assert units(state="archived") == []
    assert units(unit="东二") == [elsewhere.id]
