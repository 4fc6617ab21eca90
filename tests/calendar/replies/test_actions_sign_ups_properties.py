"""Properties of the seats, after any sequence of sign-ups, withdrawals, moves, changes of capacity and undos."""

from contextlib import suppress

from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from tests.calendar.answers import activity, enter, leave
from tests.calendar.helpers import edit, loaded, put_off
from xiqiao.calendar.replies.sign_ups import count_taken, sign_ups_of
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.storage.undo import remembered, undo_remembered

NAMES = ("罗耀祥", "李丽华", "黄国权", "郭美玲", "温家兴", "何炳坤")
MORNING, AFTERNOON, BOTH = ("9:00", "11:00"), ("14:30", "16:00"), ("9:00", "16:30")
any_step = st.one_of(
    st.tuples(st.sampled_from(["enter", "enter", "leave"]), st.sampled_from(NAMES)),
    st.tuples(st.just("capacity"), st.sampled_from([1, 2, 3, 5, None])),
    st.tuples(st.just("move"), st.sampled_from([MORNING, AFTERNOON, BOTH])),
    st.just(("undo", None)),
)


def take(step, value, event, acts):
    if step in ("enter", "leave"):
        (enter if step == "enter" else leave)(event, value)
    elif step != "undo":
        with remembered("test", now()) as act:
            put_off(event, event.day, *value) if step == "move" else edit(event, capacity=value)
        acts.append(act)
    elif acts:
        undo_remembered(acts.pop())


@settings(max_examples=settings().max_examples // 2, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.lists(any_step, max_size=10))
@example([("leave", NAMES[0]), ("capacity", 3), ("enter", NAMES[4]), ("undo", None)])
@example([("move", MORNING), ("enter", NAMES[4]), ("enter", NAMES[2]), ("move", BOTH), ("undo", None)])
def test_capacity_is_never_exceeded_and_nobody_waits_while_a_place_is_free(context, steps):
    key, acts = activity(*NAMES[:4], capacity=2).id, []
    db.session.commit()
    for step, value in steps:
        with suppress(RuleBroken):
            take(step, value, loaded(key), acts)
            db.session.commit()
        db.session.rollback()
        event = loaded(key)
        confirmed, waiting = (
            [row.number for row in sign_ups_of(event) if row.state.value == state] for state in ("confirmed", "waiting")
        )
        assert len(confirmed) == count_taken(key) <= (event.capacity or len(NAMES))
        assert not waiting or (len(confirmed) == event.capacity and max(confirmed) < min(waiting))
