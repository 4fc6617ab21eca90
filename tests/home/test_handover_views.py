"""When a transfer leads to the page of a 交接."""

import pytest
from flask_login import login_user

from tests.accounts.test_essential_roles import disable
from tests.cast import member, unit
from tests.home.test_handovers import secretary_of
from tests.meetings.conftest import task_given
from xiqiao.core.clock import today
from xiqiao.home.handover_hooks import next_handover_url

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

    with in_db:
        if owner:
            task_given("东一", owner=owner)
        key, to = member(name).id, unit(short).id
    lin, path = visitor("lin"), f"/members/{key}/transfer"
    answer = lin.fill_in(path, to_id=str(to), since=today().isoformat(), basis="介绍信")
    assert answer.location.endswith("/handover") is is_opened


def test_the_next_handover_is_that_of_who_left_and_for_who_may_send_it(app, person):
    disable("feng")
    feng, wen, village = [member("冯月好").id], [member("温家兴").id], unit("樵东村")
    with app.test_request_context():
        login_user(person("jie"))
        assert next_handover_url(feng, None) == ""
        login_user(person("lin"))
        urls = [next_handover_url(people, place) for people in (feng, wen) for place in (None, village)]
        assert urls == ["/accounts/12/handover", "", "", "/accounts/10/handover"]
        secretary_of("温家兴", "樵东村")
        assert next_handover_url(wen, village) == ""
