"""The page of a roster lists everybody whom it marks as gone or lacks, until each change is entered."""

import pytest

from tests.imports.staged import uploaded
from tests.organisation.growth import bring, roster
from tests.support.cast import unit
from tests.support.visitor import links_on
from xiqiao.core.clock import today

NAMES = ["卞守义", "芮小川", "甄大川", "荀一山", "鄢立本", "蒯文斌", "阚德旺", "逯金海"]


@pytest.mark.both_engines
def test_roster_preview_stops_listing_a_member_once_the_departure_is_saved(lin, in_db):
    everybody = roster("|".join(f"{name} 岩门村党支部" for name in NAMES))
    bring(lin, everybody)
    marked = "|".join(f"{name} 岩门村党支部 已转出" for name in NAMES[1:-1])
    path = uploaded(lin, roster(f"卞守义 岩门村党支部 正常|{marked}"))
    page = lin.open(path)
    for words in ("7 人要登记变动", "芮小川 岩门村，表里写着“已转出”", "逯金海 岩门村，不在表里"):
        assert words in page.words
    links = links_on(page, "/members/")
    assert len(links) == 7
    changes = (
        ("/died", {}),
        ("/transfer", {"to_id": 0, "destination": "外地"}),
        ("/transfer", {"to_id": in_db(lambda: unit("东一").id)}),
    )
    for link, (ending, values) in zip(links, changes, strict=False):
        (form,) = (url for url in links_on(lin.open(link)) if f"{ending}?" in url)
        assert lin.fill_in(form, since=str(today()), basis="名册", **values).location == path
    assert links_on(lin.open(path), "/members/") == links[3:]
    assert "请从名册里删去" in lin.open(uploaded(lin, everybody))


def test_roster_preview_shows_departure_links_even_if_a_row_is_invalid(lin):
    bring(lin, roster("卞守义 岩门村党支部|芮小川 岩门村党支部"))
    page = lin.open(
        uploaded(lin, roster("卞守义 岩门村党支部 正常|卞守义 岩门村党支部 正常|芮小川 岩门村党支部 已去世"))
    )
    assert ("1 人要改" in page, len(links_on(page, "/members/"))) == (True, 1)
