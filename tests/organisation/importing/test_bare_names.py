"""A row of a list of units that holds only a name is a unit, and no parent of the rows below it."""

import pytest

from tests.batches import confirmed
from tests.cast import unit
from tests.imports.books import book
from tests.imports.staged import taken_in

pytestmark = pytest.mark.usefixtures("context")


def test_units_below_a_bare_name_stay_below_the_town():
    rows = [
        ["党组织名称", "成立日期"],
        ["岩门村党总支", "2020-3-1"],
        ["坪上村党总支", None],
        ["大湾村党支部", "2021-3-1"],
    ]
    confirmed(taken_in(book(rows), "单位.xlsx", "units"))
    assert unit("大湾村").parent_id == unit("坪上村").parent_id == unit("岩门村").parent_id
