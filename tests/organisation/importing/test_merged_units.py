"""A roster that still lists a merged branch is told where it has gone."""

import pytest

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.organisation.helpers import branch, end
from tests.support.cast import member, unit
from tests.support.days import ago
from xiqiao.core.db import db
from xiqiao.organisation.importing.merged_units import MergedUnits
from xiqiao.organisation.listed_units import ListedUnits
from xiqiao.organisation.queries import all_units

ROSTER = [
    ["姓名", "性别", "出生年月", "入党时间", "转正时间", "所在支部"],
    ["谭永福", "男", "1970-03-03", "2001-07-01", "2002-07-01", "樵东村东二经济社党支部"],
    ["苏雪梅", "女", "1982-10-10", "2006-07-01", "2007-07-01", "樵东村东二经济社党支部"],
    ["田启明", "男", "1960-03-01", "1985-07-01", "1986-07-01", "樵东村东二经济社党支部"],
]
SUCCESSOR = "中共西樵镇樵东村东一经济社支部委员会"


@pytest.fixture
def lagging_roster(visitor, in_db):
    in_db(lambda: end(unit("东二"), unit("东一"), on=ago(2)))
    lin = visitor("lin")
    return lin, uploaded(lin, book(ROSTER, "Sheet1"))


def test_preview_names_the_successor_and_sends_the_rows_to_it(lagging_roster, in_db):
    lin, path = lagging_roster
    page = lin.open(path)
    assert "已经并入东一，2026年12月25日是它的最后一天" in page
    assert f"在“就是已有的单位”里选{SUCCESSOR}" in page
    assert f'<option value="{SUCCESSOR}">' in page.html
    assert "改用表里的名称" not in page, "the successor would be renamed"
    answered_page(lin, path, unit_0=SUCCESSOR)
    confirmed_page(lin, path)
    assert in_db(lambda: {member(name).branch.name for name, *_ in ROSTER[1:]}) == {SUCCESSOR}


def test_successor_is_not_offered_the_name_of_the_merged_branch(lagging_roster):
    lin, path = lagging_roster
    assert "系统里仍叫" not in answered_page(lin, path, unit_0=SUCCESSOR)
    confirmed_page(lin, path)
    assert "系统里仍叫" not in lin.open(uploaded(lin, book(ROSTER, "Sheet1"))), "the next roster"


def test_other_branch_than_the_successor_is_still_listed_with_its_name(lagging_roster, in_db):
    lin, path = lagging_roster
    other_name = in_db(lambda: unit("西一").name)
    assert f"系统里仍叫“{other_name}”" in answered_page(lin, path, unit_0=other_name)


def test_merged_branch_can_be_established_again(lagging_roster, in_db):
    lin, path = lagging_roster
    assert "不能按“东一”设立" in answered_page(lin, path, parent_0="东一")
    assert "已经并入" not in answered_page(lin, path)
    answered_page(lin, path)
    confirmed_page(lin, path)
    with in_db:
        new_branch = member("田启明").branch
        assert ("东二" in new_branch.name, new_branch.ended_on) == (True, None)


def successor_of(name, higher_name=""):
    merger = MergedUnits(ListedUnits(db.session.scalars(all_units()))).find(name, higher_name=higher_name)
    return merger and merger.successor.short_name


def test_later_mergers_are_followed_and_dissolved_units_have_no_successor(context):
    first, second, third = (branch(name) for name in ("西七", "西八", "西九"))
    end(first, second)
    end(second, third)
    assert [successor_of(name) for name in ("西七", "西八", "西九", "西十")] == ["西九", "西九", None, None]
    end(third)
    assert [successor_of(name) for name in ("西七", "西九")] == [None, None]
    end(branch("西七"), unit("西一"))
    assert successor_of("西七") == "西一"


def test_namesake_in_another_village_is_not_taken_for_the_merged_branch(context):
    end(branch("第三支部", "樵东村"), unit("东一"))
    assert [successor_of("第三支部", village) for village in ("樵东村", "樵西村")] == ["东一", None]
    end(branch("第三支部", "樵西村"), unit("西一"))
    assert [successor_of("第三支部", village) for village in ("", "樵西村")] == [None, "西一"]
