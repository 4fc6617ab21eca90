"""A list that lags behind a renaming asks, and a list that renames says what that means."""

import pytest

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.organisation.helpers import BASIS, branch, change
from tests.support.cast import one, unit
from tests.support.days import ago
from xiqiao.core.db import db
from xiqiao.organisation.listed_units import ListedUnits
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.queries import all_units
from xiqiao.resources.models import Place

NEW_NAME = "中共西樵镇樵西村榕园支部委员会"


@pytest.fixture
def renamed(in_db):
    in_db(lambda: change(branch("大涡"), name=NEW_NAME, short_name="榕园", since=ago(2), basis=BASIS))


@pytest.mark.parametrize(
    "rows", ["站点名称 所属单位|河畔党群服务站 大涡党支部", "站点名称 村 所属单位|河畔党群服务站 樵西村 大涡"]
)
def test_former_name_proposes_its_unit_and_establishes_none(lin, in_db, renamed, rows):
    path = uploaded(lin, book(rows), "places")
    page = lin.open(path)
    assert f'<option value="{NEW_NAME}">' in page.html
    assert f"是不是{NEW_NAME}？" in page.words
    assert "要一起设立吗" not in page
    answered_page(lin, path, unit_0=NEW_NAME)
    confirmed_page(lin, path)
    assert in_db(lambda: one(Place, name="河畔党群服务站").unit_id == unit("榕园").id)


def test_former_name_of_a_parent_proposes_its_unit(lin, renamed):
    path = uploaded(lin, book("简称 上级|第一党小组 大涡"), "units")
    assert f"是不是{NEW_NAME}？" in lin.open(path).words
    assert "1 个新增" in answered_page(lin, path, unit_0=NEW_NAME).words


def test_former_name_can_be_given_to_a_new_unit(lin, in_db, renamed):
    path = uploaded(lin, book("站点名称 所属单位|河畔党群服务站 大涡党支部"), "places")
    assert "要一起设立吗" in answered_page(lin, path, unit_0="大涡党支部")
    answered_page(lin, path)
    confirmed_page(lin, path)
    assert in_db(lambda: one(Place, name="河畔党群服务站").unit_id == unit("大涡").id)


def test_list_of_units_warns_of_a_former_name_and_of_a_changed_one(lin, renamed):
    def preview(row):
        return lin.open(uploaded(lin, book(f"简称 全称 上级|{row}"), "units"))

    assert f"{NEW_NAME}以前叫这个名字" in preview("大涡 大涡党支部 樵西村")
    assert "以前叫" not in preview("大涡 大涡党支部 樵东村")
    assert "往年的手册" in preview("榕园 中共西樵镇樵西社区榕园支部委员会 樵西村")
    assert "往年的手册" not in preview(f"榕园 {NEW_NAME} 樵西村")


@pytest.mark.parametrize(
    ("header", "value", "is_warned"),
    [("组织形式", "党总支", True), ("功能型", "是", True), ("对外电话", "86880009", False)],
)
def test_list_of_units_warns_of_a_change_that_reaches_into_past_years(lin, in_db, header, value, is_warned):
    in_db(lambda: branch("大涡", "樵园社区", UnitKind.RESIDENTIAL_BRANCH))
    page = lin.open(uploaded(lin, book(f"简称 上级 {header}|大涡 樵园社区 {value}"), "units"))
    assert ("1 个请核对" if is_warned else "1 个有变") in page.words
    assert ("往年的手册" in page, "都读好了" in page) == (is_warned, not is_warned)


def test_former_name_of_a_unit_in_another_village_is_not_proposed(lin, renamed):
    page = lin.open(uploaded(lin, book("樵东村党群服务站点名单|站点名称 所属单位|河畔党群服务站 大涡党支部"), "places"))
    assert "要一起设立吗" in page
    assert f"是不是{NEW_NAME}" not in page


def test_present_name_is_no_former_name(in_db, renamed):
    with in_db:
        units = ListedUnits(db.session.scalars(all_units())).with_former_names()
        assert (units.find_renamed("大涡"), units.find_renamed("西一")) == ((unit("榕园"),), ())
