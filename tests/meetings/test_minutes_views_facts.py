"""基本情况 save themselves while one types; what reads the roll anew waits for the button."""

from datetime import timedelta

import pytest

from tests.meetings.conftest import kinds_of, loaded

DRAFT_IS_SAVED = 'data-behaviour="draft-saved"'


@pytest.fixture
def facts(begin, visitor):
    """The recorder, the address of the facts of a record of 东一, and the page on which it is written."""
    feng, path = visitor("feng"), f"/meetings/{begin('东一')}/facts"
    return feng, path, written(feng, path)


def written(person, path):
    """The old address of the facts leads there."""
    return person.open(person.open(path, status=303).location.partition("#")[0])


@pytest.fixture
def stored(in_db, facts):
    """`stored("place")`: what stands in the sitting now."""
    key = int(facts[1].split("/")[2])
    return lambda name: in_db(lambda: getattr(loaded(key).sitting, name))


@pytest.mark.parametrize(
    ("typed", "words"),
    [({}, "已保存"), ({"day": "2026-1"}, "日期还没有"), ({"day": "2026-1-1", "kinds": None}, "日期、类别还没有")],
)
def test_the_place_saves_itself_while_another_date_or_kind_waits_for_the_button(facts, stored, typed, words):
    feng, path, page = facts
    before = stored("day")
    answer = feng.submit(page, path, htmx=True, status=200, place="祠堂", **typed)
    assert (words in answer, DRAFT_IS_SAVED in answer) == (True, not typed)
    assert (stored("place"), stored("day")) == ("祠堂", before)


def test_a_record_that_is_called_as_its_kind_is_called_as_the_other_kind_then(begin, visitor, in_db):
    feng, members = visitor("feng"), in_db(lambda: str(kinds_of("members_meeting")[0].id))
    for title, after in (("支委会", "支部党员大会"), ("商量修路", "商量修路")):
        path = f"/meetings/{begin('东一', kinds=('committee_meeting',), title=title)}/facts"
        feng.submit(written(feng, path), path, status=303, kinds=members)
        assert written(feng, path).form(path)["fields"]["title"] == after


def a_week_before(stored):
    """A week before the one that stands there."""
    return (stored("day") - timedelta(days=7)).isoformat()


def test_who_comes_second_sees_both_versions_and_the_button_saves_all_that_was_typed(visitor, facts, stored):
    feng, path, mine = facts
    wen = visitor("wen")
    wen.submit(written(wen, path), path, htmx=True, status=200, place="新祠堂")
    both = feng.submit(mine, path, htmx=True, status=409, place="旧祠堂")
    assert "新祠堂" in both
    assert "旧祠堂" in both
    assert stored("place") == "新祠堂"
    [decided] = both.html.split('name="version-decided" value="')[1:]
    earlier = a_week_before(stored)
    feng.submit(mine, path, htmx=True, place="旧祠堂", day=earlier, **{"version-decided": decided.split('"')[0]})
    assert (stored("place"), stored("day").isoformat()) == ("旧祠堂", earlier)
