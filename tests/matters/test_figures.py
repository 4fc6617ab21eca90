"""What feeds the star rating: 微实事按时办结率 counts each matter once, 四议两公开完整率 what went through everything."""

from datetime import timedelta

import pytest

from tests.matters.telling import (
    accepted,
    answered,
    begun,
    done,
    dropped,
    edit,
    joined,
    objected,
    rejected,
    reported,
    taken_up_again,
    undone,
)
from tests.organisation.helpers import end
from tests.support.cast import unit
from tests.support.days import ago, soon
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.matters.figures import answered_in_time, complete_decisions, reports_due
from xiqiao.matters.models import NO_LIMIT, MatterState, Track
from xiqiao.matters.queries import read_whole
from xiqiao.matters.reports.joining import separate
from xiqiao.matters.workflow.actions import update_deadline

pytestmark = pytest.mark.usefixtures("context")


def test_on_time_figure_is_the_share_of_due_reports_answered_by_their_deadline():
    answered()
    late = accepted(reported())
    late.due_on = ago(1)
    done(late)
    accepted(reported("水沟堵了")).due_on = ago(2)
    accepted(reported()).due_on = today()  # there is time left
    answered(is_direct=True)
    dropped(reported())

    village, branch, other = unit("樵东村"), unit("东一"), unit("樵西村")
    figures = answered_in_time([village, branch, other], ago(30), soon(30))
    assert {key: figure[:2] for key, figure in figures.items()} == {village.id: (1, 3), branch.id: (1, 3)}
    assert sorted(counted.is_good for _, counted in reports_due(ago(30), soon(30))) == [False, False, True, True]
    assert figures[village.id].evidence[1:] == (
        f"{late.code}：期限{day(ago(1))}，{day(today())}答复（樵东村承办）",
        f"{late.year}-3：期限{day(ago(2))}，还没有答复（樵东村承办）",
    )
    assert not answered_in_time([village], soon(40), soon(50))
    before = answered_in_time([village], ago(30), ago(1))
    assert before[village.id][:2] == (0, 2)
    assert answered_in_time([village], ago(1), today())[village.id][:2] == (0, 1)


@pytest.mark.both_engines
def test_overdue_report_counts_for_a_successor_only_in_periods_that_end_after_the_merger():
    accepted(reported()).due_on = ago(5)
    villages = [unit("樵东村"), unit("樵西村")]
    end(unit("东一"), unit("西一"))
    end(*villages)
    assert [[*answered_in_time(villages, ago(30), until)] for until in (today(), soon(1))] == [
        [village.id] for village in villages
    ]


@pytest.mark.both_engines
def test_overdue_report_keeps_its_unit_of_each_day_after_two_mergers():
    accepted(reported()).due_on = ago(5)
    branches = [unit("东一"), unit("西一"), unit("东二")]
    end(branches[0], branches[1], on=ago(1))
    end(branches[1], branches[2])
    assert [[*answered_in_time(branches, ago(30), until)] for until in (ago(1), today(), soon(1))] == [
        [branch.id] for branch in branches
    ]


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


def taken(days_ago=0):
    """Return a report that was accepted that many days ago."""
    return days_later(accepted(reported()), days_ago)


#: What happens to a streetlight, and what it counts: in time, and at all.
WAYS = {
    "taken up soon, worded anew twice days later, answered soon": (
        lambda: done(accepted(undone(accepted(undone(taken(4)))))), (1, 1),
    ),
    "late, undone and taken up again, answered soon after": (lambda: done(accepted(undone(taken(20)))), (0, 1)),
    "answered late, not good, answered soon": (lambda: done(rejected(done(taken(20)))), (0, 1)),
    "answered soon, not good, answered soon": (lambda: done(rejected(answered())), (1, 1)),
    "answered soon, not good, given up": (lambda: dropped(rejected(answered())), (0, 0)),
    "answered soon, given up while waiting for an opinion": (lambda: dropped(answered()), (1, 1)),
    "given up late, taken up again, answered soon": (lambda: done(taken_up_again(dropped(taken(20)))), (0, 1)),
    "given up soon, taken up again weeks later, answered soon": (
        lambda: done(taken_up_again(days_later(dropped(taken()), 20))), (1, 1),
    ),
    "given up soon, objected to weeks later, answered the same day": (
        lambda: done(objected(days_later(dropped(taken(4)), 20))), (1, 1),
    ),
    "given up soon, objected to, answered late": (
        lambda: done(days_later(objected(dropped(taken())), 20)), (0, 1),
    ),
    "joined soon, the other not answered yet": (lambda: joined(reported(), taken()), (0, 0)),
}  # fmt: skip


@pytest.mark.parametrize("way", WAYS)
def test_late_matter_counts_as_late_however_it_ends(way):
    happens, counted = WAYS[way]
    happens()
    village = unit("樵东村")
    assert answered_in_time([village], ago(30), soon(30)).get(village.id, (0, 0))[:2] == counted


def test_evidence_for_the_on_time_rate_shows_the_last_late_step_of_each_report():
    done(accepted(days_later(reported(), 20)))
    dropped(days_later(accepted(days_later(reported(), 20)), 20))
    joined(taken(20), taken())
    evidence = answered_in_time([unit("樵东村")], ago(60), soon(30))[3].evidence
    assert [line.split(day(today()))[-1] for line in evidence] == [
        f"{name}（樵东村承办）" for name in ("受理", "不再办理", "合并办理")
    ]


def test_the_decision_of_a_cooperative_counts_for_its_village():
    matter = begun(Track.COOPERATIVE, at="东一")
    matter.state, matter.ended_on = MatterState.DONE, today()
    assert complete_decisions([unit("樵东村")], today(), today())[3].total == 1


def test_reopened_or_separated_matter_keeps_its_remaining_time():
    matter = taken(1)
    left = matter.due_on
    assert (dropped(matter).due_on, taken_up_again(matter).due_on) == (NO_LIMIT, left)
    matter = joined(read_whole(matter), taken())
    separate(matter, edit(matter))
    assert read_whole(matter).due_on == left
