"""Validation and defaults for the turn and the day of a step. A step entered late must fit between its neighbours."""

from datetime import date

from sqlalchemy import ColumnElement, and_, or_

from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.matters.models import ACCEPT, HAND, NOTHING, NOTICE, Matter, Step
from xiqiao.matters.steps import EVENTS, is_milestone, steps_now, steps_of_track, steps_to_do, undone_name
from xiqiao.matters.workflow.vote_records import refuse_after_invalid_vote
from xiqiao.meetings.settings import OLDEST_MEETING


def day_error(on: date, today: date) -> str:
    """Return the reason why no step can be entered for that day, or ""."""
    if on > today:
        return "日期不能在今天以后。"
    return "只能补录十年以内的事。" if today - on > OLDEST_MEETING else ""


def ordering_day(step: Step) -> date | None:
    """Return the day by which steps are ordered: the day of posting for a notice, else the day of completion.

    Skipped and automatic steps have no such day, nor do open ones other than a posted notice.
    """
    if step.is_skipped or step.entry == NOTHING:
        return None
    return (step.since if step.entry == NOTICE else None) or step.done_on


def raised_on(matter: Matter) -> date:
    """Return the day on which the matter began, or the day of its earliest step if that is earlier."""
    days = map(ordering_day, steps_of_track(matter.steps))
    return min([matter.begun_on, *filter(None, days)])


def is_raised_by(last_day: date) -> ColumnElement[bool]:
    """Return the SQL condition that `raised_on` is not after that day. A test checks that the two agree."""
    has_day = and_(Step.entry.not_in([NOTHING, *sorted(EVENTS)]), ~Step.is_skipped)
    is_early = or_(Step.done_on <= last_day, and_(Step.entry == NOTICE, Step.since <= last_day))
    return or_(Matter.begun_on <= last_day, Matter.steps.any(and_(has_day, is_early)))


def neighbours(matter: Matter, step: Step) -> tuple[Step | None, Step | None]:
    """Return the last step done before this one, and the first done after it, by their days."""
    # 受理 and 交办 may have been entered after the work.
    steps = [other for other in steps_of_track(matter.steps) if other.entry not in (ACCEPT, HAND)]
    dated_steps = [neighbour for neighbour in steps if neighbour is not step and ordering_day(neighbour)]
    steps_before = [before for before in dated_steps if before.position <= step.position and before.done_on]
    steps_after = [after for after in dated_steps if after.position > step.position]
    previous = max(steps_before, key=lambda before: (before.done_on or date.min, before.position), default=None)
    following = min(steps_after, key=lambda after: ordering_day(after) or date.max, default=None)
    return previous, following


def refuse_turn(matter: Matter, step: Step) -> None:
    """Raise RuleBroken if the step is out of order, or follows a vote that no longer counts."""
    if step not in steps_to_do(matter.steps):
        current = steps_now(matter.steps)[-1]
        raise RuleBroken(f"现在要办的是“{current.name}”，“{step.name}”不能在这时候办。")
    refuse_after_invalid_vote(step, matter.steps)


def refuse_day(matter: Matter, step: Step, on: date, today: date) -> None:
    """Raise RuleBroken if the step is out of order, or its day does not fit between its neighbours.

    Milestones may be done in any order, and before the day on which the plan was entered.
    """
    refuse_turn(matter, step)
    refuse(day_error(on, today), "on")
    if not is_milestone(step):
        refuse(order_error(matter, step, on), "on")


def order_error(matter: Matter, step: Step, on: date) -> str:
    """Return the reason why the day is before the proposal or the previous step, or after the following one, or ""."""
    previous, following = neighbours(matter, step)
    # A matter is often typed in after its first step, with today as its day. So that step may be earlier than the
    # matter, but only while the deadline still counts from the matter's first day.
    is_start_fixed = matter.begun_on < matter.since
    if previous is None and is_start_fixed and on < matter.begun_on:
        return f"日期早于提出日期{day(matter.begun_on)}。提出日期写错的，登记“不再办理”，重新登记。"
    if previous and previous.done_on and on < previous.done_on:
        return f"日期早于上一步“{previous.name}”的{day(previous.done_on)}。"
    following_day = ordering_day(following) if following else None
    if following and following_day and on > following_day:
        return f"日期晚于下一步“{following.name}”的{day(following_day)}。"
    return ""


def undone_copy(matter: Matter, step: Step) -> Step | None:
    """Return the crossed-out copy of a step that was undone and not done again."""
    old_name = undone_name(step.name)
    copies = [copy for copy in matter.steps if copy.done_on and copy.name in (step.name, old_name)]
    last = max(copies, key=lambda copy: copy.id, default=None)
    return last if last and last.name == old_name else None


def proposed_day(matter: Matter, step: Step, today: date) -> date:
    """Return the default day of a step: its old day if it was undone, else today.

    The day is moved if it does not fit between the neighbouring steps.
    """
    old_step = undone_copy(matter, step)
    on = (old_step.done_on if old_step else None) or today
    previous, following = neighbours(matter, step)
    if previous and previous.done_on:
        on = max(on, previous.done_on)
    return min(on, (ordering_day(following) if following else None) or on)
