"""What feeds the star rating: 微实事按时办结率 counts each matter once, 四议两公开完整率 what went through everything."""

from datetime import timedelta

import pytest

from tests.matters.telling import accepted, ago, answered, done, dropped, edit, rated, reported, unit
from tests.matters.test_taking_back import taken_back
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.matters.actions import update_deadline
from xiqiao.matters.closing import object_to_dropping, reopen
from xiqiao.matters.figures import answered_in_time
from xiqiao.matters.joining import join, separate
from xiqiao.matters.models import NO_LIMIT, Satisfaction
from xiqiao.matters.queries import read_whole

pytestmark = pytest.mark.usefixtures("context")
MONTH = timedelta(days=30)


def test_answers_are_counted_by_their_last_day_and_never_told_in_words():
    answered()
    for text, days, is_answered in (("路灯不亮", 1, True), ("水沟堵了", 2, False)):
        matter = accepted(reported(text=text))
        matter.due_on = ago(days)
        if is_answered:
            done(matter)
    accepted(reported()).due_on = today()  # there is time left
    answered(is_direct=True)
    dropped(reported())

    village, branch, other = unit("樵东村"), unit("东一"), unit("樵西村")
    figures = answered_in_time([village, branch, other], today() - MONTH, today() + MONTH)
    assert {key: figure[:2] for key, figure in figures.items()} == {village.id: (1, 3), branch.id: (1, 3)}
    told = "".join(figures[village.id][2])
    assert told.count("还没有答复") == 1
    assert "水沟" not in told
    before = answered_in_time([village], today() - MONTH, ago(1))
    assert before[village.id][:2] == (0, 2)
    assert answered_in_time([village], ago(1), today())[village.id][:2] == (0, 1)


def count(at="樵东村"):
    """Return the numbers of matters answered in time, and of all, within two months."""
    village = unit(at)
    return answered_in_time([village], today() - MONTH, today() + MONTH).get(village.id, (0, 0))[:2]


def days_later(matter, days):
    """Move all that was done in a matter that many days into the past."""
    past = timedelta(days=days)
    for step in matter.steps:
        for name in ("done_on", "due_on", "entered_at"):
            if getattr(step, name):
                setattr(step, name, getattr(step, name) - past)
    matter.since, matter.begun_on = matter.since - past, matter.begun_on - past
    if matter.is_open:
        update_deadline(matter)
    elif matter.ended_on:
        matter.ended_on -= past
    db.session.flush()
    return read_whole(matter)


def rejected(matter):
    return rated(matter, Satisfaction.DISSATISFIED, None)


def joined(matter, into):
    join(matter, into, edit(matter))
    return read_whole(matter)


def objected(matter):
    object_to_dropping(matter, matter, "还是要办", edit(matter, None))
    return read_whole(matter)


def taken_up_again(matter):
    reopen(matter, "还是要办", edit(matter))
    return read_whole(matter)


#: What happens to a streetlight, and what it counts: in time, and at all.
WAYS = {
    "taken up late, answered soon": (lambda: done(accepted(days_later(reported(), 9))), (0, 1)),
    "taken up soon, worded anew twice days later, answered soon": (
        lambda: done(accepted(taken_back(accepted(taken_back(days_later(accepted(reported()), 4)))))), (1, 1),
    ),
    "late, taken back and taken up again, answered soon after": (
        lambda: done(accepted(taken_back(days_later(accepted(reported()), 20)))), (0, 1),
    ),
    "answered late, not good, answered soon": (
        lambda: done(rejected(done(days_later(accepted(reported()), 20)))), (0, 1),
    ),
    "answered soon, not good, answered soon": (lambda: done(rejected(answered())), (1, 1)),
    "answered soon, not good, given up": (lambda: dropped(rejected(answered())), (0, 0)),
    "answered soon, given up while waiting for an opinion": (lambda: dropped(answered()), (1, 1)),
    "given up soon": (lambda: dropped(accepted(reported())), (0, 0)),
    "given up late": (lambda: dropped(days_later(accepted(reported()), 20)), (0, 1)),
    "given up late, taken up again, answered soon": (
        lambda: done(taken_up_again(dropped(days_later(accepted(reported()), 20)))), (0, 1),
    ),
    "given up soon, taken up again weeks later, answered soon": (
        lambda: done(taken_up_again(days_later(dropped(accepted(reported())), 20))), (1, 1),
    ),
    "given up soon, objected to, not answered yet": (lambda: objected(dropped(accepted(reported()))), (0, 0)),
    "given up soon, objected to weeks later, answered the same day": (
        lambda: done(objected(days_later(dropped(days_later(accepted(reported()), 4)), 20))), (1, 1),
    ),
    "given up soon, objected to, answered late": (
        lambda: done(days_later(objected(dropped(accepted(reported()))), 20)), (0, 1),
    ),
    "joined to a newer one late": (
        lambda: joined(days_later(accepted(reported()), 20), accepted(reported())), (0, 1),
    ),
    "joined soon, the other not answered yet": (
        lambda: joined(reported(), accepted(reported())), (0, 0),
    ),
}  # fmt: skip


@pytest.mark.parametrize("way", WAYS)
def test_no_end_makes_a_late_answer_good(way):
    happens, counted = WAYS[way]
    happens()
    assert count() == counted


def test_what_goes_on_has_the_time_that_was_left():
    matter = days_later(accepted(reported()), 1)
    left = matter.due_on
    assert (dropped(matter).due_on, taken_up_again(matter).due_on) == (NO_LIMIT, left)
    matter = joined(read_whole(matter), accepted(reported()))
    separate(matter, edit(matter))
    assert read_whole(matter).due_on == left
