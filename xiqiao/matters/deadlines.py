"""Deadlines of steps: the day from which they count, their last day, and their colour in lists."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from xiqiao.calendar.holidays import known_days
from xiqiao.calendar.working_days import Days, Deadline, add_working_days, previous_working_day, working_days_between
from xiqiao.core.clock import today
from xiqiao.core.db import Labelled
from xiqiao.matters.models import ACCEPT, ANSWER, NO_LIMIT, NOTICE, Matter, Skipping, Step
from xiqiao.matters.settings import SOON_DAYS
from xiqiao.matters.step_days import first_day, steps_of_track
from xiqiao.matters.steps import EVENTS, steps_now
from xiqiao.rulebook.queries import in_force


def counted_day(step: Step, on: date) -> date:
    """Return the day that counts for deadlines, given that the step was done on `on`.

    A 受理 that was taken back and entered again keeps its original day, so that nobody gains time that way.
    """
    return step.since if step.entry == ACCEPT and step.since else on


def next_deadline_start(matter: Matter, step: Step, on: date) -> date:
    """Return the day from which the next deadline counts, after `step` was done on `on`.

    Optional steps such as 交办 do not restart the deadline. Neither does a step that is entered after later
    steps.
    """
    if step.skipping is Skipping.FREELY and step is not steps_now(matter.steps)[-1]:
        return matter.since
    done_days = {other: other.done_on for other in steps_of_track(matter) if other.done_on and first_day(other)}
    is_between = any(done_step.position > step.position for done_step in done_days)
    return max(done_days.values() if is_between else [on, *done_days.values()])


def days_given(steps: Sequence[Step]) -> int:
    """Return the working days allowed for the next step, including the days of the optional steps just before it.

    A step that was entered again has the same position as its first copy, and counts once.
    """
    due_step = steps_now(steps)[-1]
    steps_before = [step for step in steps if step.entry not in EVENTS and step.position < due_step.position]
    last_required = max((step.position for step in steps_before if step.skipping is not Skipping.FREELY), default=0)
    days_by_position = {step.position: step.days for step in steps_before if step.position > last_required}
    return due_step.days + sum(days_by_position.values())


def deadline_of(steps: Sequence[Step], since: date, days: Days) -> Deadline | None:
    """Return the deadline of the next step, counted from `since`, or None if the step has no deadline.

    A posted notice is due on the working day after it ends, when people's opinions are entered.
    """
    current = steps_now(steps)
    if not current:
        return None
    step = current[-1]
    if step.entry == NOTICE and step.until is not None:
        return add_working_days(max(step.until, since), 1, days)
    if step.until is not None:
        return Deadline(step.until, is_provisional=False, reason="")
    if not step.days:
        return None
    extension = sum(step.more_days for step in current)
    return add_working_days(since, days_given(steps) + extension, days)


def answer_due_on(matter: Matter) -> date | None:
    """Return the deadline of a matter that still awaits its answer, or else None."""
    awaits_answer = any(step.entry == ANSWER and step.done_on is None for step in matter.steps)
    return matter.due_on if awaits_answer and matter.due_on != NO_LIMIT else None


class Lamp(Labelled):
    """Traffic light that shows how urgent a deadline is."""

    ON_TIME = "on_time", "按期"
    SOON = "soon", "快到期"
    LATE = "late", "逾期"


@dataclass(frozen=True)
class Clock:
    """Reference dates for judging deadlines. A deadline up to the day `soon` counts as near."""

    today: date
    soon: date
    days: Days

    def lamp(self, matter: Matter) -> Lamp | None:
        """Return the matter's lamp, or None if it is closed or has no deadline."""
        if not matter.is_open or matter.due_on == NO_LIMIT:
            return None
        if matter.due_on < self.today:
            return Lamp.LATE
        return Lamp.SOON if matter.due_on <= self.soon else Lamp.ON_TIME

    def time_left_text(self, matter: Matter) -> str:
        """Return the time left, such as 还有 4 个工作日. If no working day is left, return the date: 3月7日到期."""
        if matter.due_on == self.today:
            return "今天到期"
        days_left = working_days_between(self.today, matter.due_on, self.days)
        if matter.due_on < self.today:
            return f"逾期 {max(-days_left, 1)} 个工作日"
        return f"还有 {days_left} 个工作日" if days_left else f"{matter.due_on.month}月{matter.due_on.day}日到期"


def clock() -> Clock:
    days = known_days()
    return Clock(today=today(), soon=add_working_days(today(), in_force(SOON_DAYS), days).day, days=days)


def working_days_before(day: date, count: int) -> date:
    days = known_days()
    for _ in range(count):
        day = previous_working_day(day, days).day
    return day
