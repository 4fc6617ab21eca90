"""The units by which a matter is found: its own, the responsible one, and the one that holds it or did the work."""

from io import BytesIO

import pytest
from openpyxl import load_workbook

from tests.matters.telling import accepted, done, dropped, planned, rated, reported
from tests.support.cast import unit
from tests.support.visitor import links_on


def found(reader, query):
    return sorted(
        link for link in links_on(reader.open(f"/matters?state=all&{query}"), "/matters/") if link[9:].isdigit()
    )


@pytest.mark.both_engines
def test_ended_matter_names_the_unit_that_did_the_work(visitor, in_db):
    with in_db:
        rated(done(accepted(reported(), unit("东二"))))
        dropped(planned(to="樵西村"))
        done(accepted(reported(), unit("东二")))  # the village has to call the reporter
        names = [unit(name).name for name in ("东二", "樵西村", "樵东村")]
    office = visitor("lin")
    assert [found(office, f"holder={name}") for name in ("东二", "樵西村")] == [["/matters/1"], ["/matters/2"]]
    rows = load_workbook(BytesIO(office.client.get("/matters/list.xlsx?state=all").data)).active.values
    assert {row[5]: bool(row[6]) for row in rows if row[5] in names} == dict(
        zip(names, (False, False, True), strict=True)
    )


@pytest.mark.both_engines
def test_search_finds_a_matter_by_each_of_its_units_among_the_readable_ones(visitor, in_db):
    with in_db:
        accepted(reported(), unit("西樵镇"))
        dropped(planned(to="樵西村"))
        accepted(reported(is_direct=True), by="lin")
        accepted(reported(at="西一"), by="jie")
    office = visitor("lin")
    expected = {"东一": "13", "樵东村": "13", "樵西村": "24", "西樵镇": "123", "东二": ""}
    for words, keys in expected.items():
        assert found(office, f"words={words}") == [f"/matters/{key}" for key in keys], words
    assert found(visitor("wen"), "words=东一") == ["/matters/1"]
