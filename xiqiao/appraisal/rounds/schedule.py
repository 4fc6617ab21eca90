"""Schedule of a round: the stages that its page lists, and their planned last days."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.queries import last_objection_day
from xiqiao.appraisal.policy import PUBLISHED
from xiqiao.appraisal.rounds.stages import ORDER, Stage
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import Days, Deadline, add_working_days
from xiqiao.core import clock


@dataclass(frozen=True)
class RoundStep:
    """Stage of a round with its planned last day, which is None for past and unplanned stages."""

    stage: Stage
    until: Deadline | None = None
    is_late: bool = False


def steps_of(round_: Round) -> list[RoundStep]:
    """Return the stages that the page of the round shows, with their planned last days."""
    steps = map(RoundStep, ORDER) if round_.stage is Stage.STOPPED else _planned_steps(round_)
    return [step for step in steps if _is_stage_shown(round_, step.stage)]


def _is_stage_shown(round_: Round, stage: Stage) -> bool:
    """Return whether the page lists the stage.

    筹备 is only listed while the round is in it. A short round has no 申报 and 审核, and lists 公示 and 定级
    only once it is published.
    """
    if stage is round_.reached:
        return True
    if round_.is_short:
        return stage in (Stage.SCORING, Stage.DELIBERATING) or (stage in PUBLISHED and round_.reached in PUBLISHED)
    return stage is not Stage.PREPARING


def _planned_steps(round_: Round) -> Iterator[RoundStep]:
    return time_line(
        round_.stage,
        since=clock.local_day(round_.stage_since),
        lengths=round_.days,
        calendar=known_days(),
        today=clock.today(),
        published_end=last_objection_day(round_.id) if round_.stage is Stage.NOTICE else None,
    )


def planned_end(round_: Round) -> date | None:
    """Return the planned last day of the present stage, if there is one. The round must not be stopped."""
    step = next(step for step in _planned_steps(round_) if step.stage is round_.stage)
    return step.until.day if step.until else None


def time_line(
    stage: Stage,
    *,
    since: date,
    lengths: Mapping[Stage, int],
    calendar: Days,
    today: date,
    published_end: date | None = None,
) -> Iterator[RoundStep]:
    """Yield all stages with their planned last days, given that the current `stage` began on `since`.

    The `lengths` are in working days. A `published_end` replaces the computed end of the current stage, because a
    published date must not move when holidays change.
    """
    position = ORDER.index(stage)
    yield from map(RoundStep, ORDER[:position])
    start: date | None = since
    for planned_stage in ORDER[position:]:
        is_current = planned_stage is stage
        length = lengths.get(planned_stage)
        until = add_working_days(start, length, calendar) if start and length else None
        if is_current and published_end:
            until = Deadline(published_end, is_provisional=False, reason="")
        yield RoundStep(planned_stage, until, is_late=is_current and until is not None and until.day < today)
        # After a late stage the next one begins today at the earliest. After an unplanned one nothing is planned.
        start = max(until.day, today) if until else None
