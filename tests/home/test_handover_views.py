"""When a transfer leads to the page of a 交接."""

import pytest

from tests.meetings.conftest import task_given, unit_named
from tests.meetings.ready import member_named
from xiqiao.core.clock import today

#: Who moves where, and whether anything is to be handed on.
MOVES = {
    "the village's secretary to its other branch": ("温家兴", "东二", "", False),
    "with a task of the village's branch": ("温家兴", "东二", "温家兴", False),
    "to another village": ("温家兴", "西一", "", True),
    "the clerk of the branch": ("冯月好", "东二", "", True),
    "a member": ("麦小苗", "东二", "", False),
}


@pytest.mark.parametrize("case", MOVES)
def test_a_move_opens_the_handover_only_where_something_stays_behind(visitor, in_db, case):
    name, short, owner, is_opened = MOVES[case]

    def begin():
        if owner:
            task_given("东一", owner=owner)
        return member_named(name).id, unit_named(short).id

    key, to = in_db(begin)
    lin, path = visitor("lin"), f"/members/{key}/transfer"
    answer = lin.fill_in(path, to_id=str(to), since=today().isoformat(), basis="介绍信")
    assert answer.location.endswith("/handover") is is_opened
