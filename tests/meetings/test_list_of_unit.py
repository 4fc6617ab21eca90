"""The list of records that a unit's page links to: that unit's and those below it, whatever others are called."""

import io
import re
from datetime import date
from functools import partial

import pytest
from openpyxl import load_workbook

from tests.meetings.duties.helpers import final, unit_id
from tests.support.cast import person, unit
from tests.support.log import logged
from tests.support.visitor import links_on
from xiqiao.core.clock import today
from xiqiao.core.paging import paginate
from xiqiao.meetings import views
from xiqiao.organisation.actions import move_unit


@pytest.fixture(autouse=True)
def records(in_db):
    """The full names of 东一 and 东二 contain 樵东村, and still do after 东二 has moved to another village."""
    with in_db:
        for number, name in enumerate(("樵东村", "东一", "东二", "西一"), 1):
            final(name, date(2026, 3, number), title=f"第{number}次会")
        move_unit(unit("东二"), unit("樵西村"), since=today(), basis="区划调整", by=person("lin"))


def numbers_in(text):
    return "".join(sorted(set(re.findall(r"第(\d)次会", text))))


def test_link_keeps_its_unit_on_each_page_in_the_filter_and_in_the_download(lin, in_db, monkeypatch):
    (url,) = links_on(lin.open(f"/units/{unit_id(in_db, '樵东村')}"), "/meetings?")
    fields = lin.open(url).form("/meetings")["fields"]
    assert numbers_in(lin.client.get("/meetings", query_string=fields | {"year": "2026"}).text) == "12"
    monkeypatch.setattr(views, "paginate", partial(paginate, size=1))
    first_page = lin.open(url)
    (next_url,) = (link for link in links_on(first_page, "/meetings?") if "number=2" in link)
    assert [numbers_in(page.html) for page in (first_page, lin.open(next_url))] == ["2", "1"]
    (download,) = (link for link in links_on(first_page) if ".xlsx" in link)
    assert numbers_in(str(list(load_workbook(io.BytesIO(lin.client.get(download).data)).active.values))) == "12"
    (entry,) = in_db(lambda: logged("access."))
    assert re.findall(r"\w*=\w+", entry) == ["单位=樵东村"]


def test_typed_name_overrides_the_unit_of_the_link(lin, in_db):
    village_id = unit_id(in_db, "樵东村")
    for query, numbers in (
        ("unit=樵东村", "123"),
        (f"unit=西一&unit_id={village_id}", "4"),
        (f"unit=&unit_id={village_id}", "1234"),
        ("unit=樵东村&unit_id=99999", "123"),
        ("unit=樵东村&unit_id=x", "123"),
    ):
        assert numbers_in(lin.open(f"/meetings?{query}").html) == numbers, query
