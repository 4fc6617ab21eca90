"""Properties of the waiting list, after any sequence of sign-ups, withdrawals and changes of capacity."""

from contextlib import suppress

from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from tests.calendar.answers import activity, enter, leave
from tests.calendar.helpers import edit
from xiqiao.calendar.replies.sign_ups import sign_ups_of
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken

NAMES = ("罗耀祥", "李丽华", "黄国权", "郭美玲", "温家兴", "何炳坤")
any_step = st.one_of(
    st.tuples(st.sampled_from(["enter", "leave"]), st.sampled_from(NAMES)),
    st.tuples(st.just("capacity"), st.sampled_from([1, 2, 3, 5, None])),
)


@settings(max_examples=settings().max_examples // 2, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.lists(any_step, max_size=14))
@example([("leave", NAMES[0]), ("capacity", 3)])
def test_capacity_is_never_exceeded_and_nobody_waits_while_a_place_is_free(context, steps):
    db.session.rollback()  # all examples share one database
    event = activity(*NAMES[:4], capacity=2)
    for step, value in steps:
        if step == "capacity":
            with suppress(RuleBroken), db.session.begin_nested():
                edit(event, capacity=value)
        else:
            (enter if step == "enter" else leave)(event, value)
        sign_ups = sign_ups_of(event)
        confirmed = [row for row in sign_ups if row.state.value == "confirmed"]
        waiting = [row.number for row in sign_ups if row.state.value == "waiting"]
        promoted = [row.number for row in confirmed if row.promoted_at]
        assert event.capacity is None or len(confirmed) <= event.capacity
        assert not waiting or len(confirmed) == event.capacity
        assert not waiting or not promoted or max(promoted) < min(waiting)
