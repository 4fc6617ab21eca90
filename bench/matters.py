"""Matters by the thousand: 1,000 at scale 1, a hundred times as many at scale 10; one of twenty is open."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from functools import cache
from typing import Any

from sqlalchemy import func, select

from bench.bulk import add
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.matters.models import NO_LIMIT, Matter, MatterOrigin, MatterState, Report, Step, Track
from xiqiao.matters.steps import steps_of
from xiqiao.organisation.models import Unit, first_level_of
from xiqiao.organisation.queries import branches

#: Of a year ago, when none of the demonstration's began: numbers are counted by year.
YEARS_AGO, OPEN_ONE_IN = 1, 20
TEXTS = ("村口的路灯不亮，晚上看不见路。", "排水沟堵了，下雨就淹到门口。", "井盖松了，小孩跑过去很危险。")
_steps_of = cache(steps_of)


def fill_matters(scale: int) -> None:
    """Insert the reports of years as rows, since actions would take too long."""
    count = 1_000 if scale == 1 else 10_000 * scale
    first = (db.session.scalar(select(func.max(Matter.id))) or 0) + 1
    units = list(db.session.scalars(branches()))
    villages = {unit.path: unit.id for unit in db.session.scalars(select(Unit))}
    numbers = range(first, first + count)
    add(Matter, (matter(number, units, villages) for number in numbers))
    add(Step, (step for number in numbers for step in steps(number)))
    add(
        Report,
        (
            {"matter_id": number, "name": "群众", "phone": "", "nonce": "0" * 32, "reported_at": now()}
            for number in numbers
        ),
    )


def begun(number: int) -> date:
    return today() - timedelta(days=number % 700)


def is_open(number: int) -> bool:
    return number % OPEN_ONE_IN == 0


def matter(number: int, units: Sequence[Unit], villages: dict[str, int]) -> dict[str, Any]:
    unit, text = units[number % len(units)], TEXTS[number % len(TEXTS)]
    waits = is_open(number)
    return {
        "id": number,
        "track": Track.SMALL,
        "year": today().year - YEARS_AGO,
        "serial": number,
        "unit_id": unit.id,
        "title": text.split("，")[0],
        "text": text,
        "place": "村口",
        "theme": "环境",
        "listed_as": "",
        "notice_days": 5,
        "origin": MatterOrigin.STATION,
        "is_direct": False,
        "state": MatterState.OPEN if waits else MatterState.DONE,
        "stage": "受理" if waits else "",
        "holder_id": villages.get(first_level_of(unit.path), unit.id),
        "since": begun(number),
        "due_on": begun(number) + timedelta(days=9) if waits else NO_LIMIT,
        "begun_on": begun(number),
        "ended_on": None if waits else begun(number) + timedelta(days=8),
        "steps_ended_on": None if waits else begun(number) + timedelta(days=8),
        "version": 1,
    }


def steps(number: int) -> Iterator[dict[str, Any]]:
    begun_on = begun(number)
    done_on, entered_at = (None, None) if is_open(number) else (begun_on, now())
    for step in _steps_of(Track.SMALL, None, today()):
        yield {
            "matter_id": number,
            "position": step.position,
            "name": step.name,
            "level": step.level,
            "entry": step.entry,
            "skipping": step.skipping,
            "days": step.days,
            "more_days": 0,
            "due_on": begun_on + timedelta(days=9),
            "done_on": done_on,
            "entered_at": entered_at,
            "by_name": "文书",
            "unit_name": "村里",
            "is_skipped": False,
            "text": "办好了。",
            "sentence": "",
            "remark": "",
        }
