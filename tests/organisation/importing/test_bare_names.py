"""A row of a list of units that holds only a name is a unit, and no parent of the rows below it."""

import pytest

from tests.imports.books import book
from tests.imports.staged import read_now, staged_rows, taken_in
from tests.support.batches import confirmed, outcomes
from tests.support.cast import unit
from xiqiao.core.clock import now
from xiqiao.imports.batches.preview import rows_to_choose
from xiqiao.imports.batches.rereading import include_rows, leave_rows_out
from xiqiao.imports.importers import Action

pytestmark = pytest.mark.usefixtures("context")


def test_row_with_only_a_name_does_not_become_the_parent_of_later_units():
    rows = [
        ["党组织名称", "成立日期"],
        ["岩门村党总支", "2020-3-1"],
        ["坪上村党总支", None],
        ["大湾村党支部", "2021-3-1"],
    ]
    confirmed(taken_in(book(rows), "单位.xlsx", "units"))
    assert unit("大湾村").parent_id == unit("坪上村").parent_id == unit("岩门村").parent_id


def test_imported_unit_row_with_only_a_name_can_be_excluded_and_included_again():
    batch = taken_in(
        book([["党组织名称", "成立日期"], ["各村党组织", None], ["大湾村党支部", "2021-3-1"]]), "单位.xlsx", "units"
    )
    leave_rows_out(batch, rows_to_choose(batch)[:1], at=now())
    batch = read_now(batch)
    assert outcomes(batch) == [("各村党组织", Action.ERROR), ("大湾村党支部", Action.NEW)]
    include_rows(batch, staged_rows(batch)[:1], at=now())
    assert [row.title for row in rows_to_choose(read_now(batch))] == ["各村党组织", "大湾村党支部"]
