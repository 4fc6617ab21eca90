"""Nightly update of open matters."""

from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import selectinload

from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.matters.actions import Edit, finish_step, update_deadline
from xiqiao.matters.holders import return_direct_to_town
from xiqiao.matters.models import NO_LIMIT, RATING, Matter, MatterState
from xiqiao.matters.queries import ROW
from xiqiao.matters.steps import next_step


def update_open_matters(at: datetime) -> None:
    """Do the nightly update of open matters.

    It applies newly announced holidays to deadlines, closes reports that nobody has rated in time, and returns direct
    reports to the town where necessary.
    """
    query = select(Matter).where(Matter.state == MatterState.OPEN, Matter.due_on != NO_LIMIT)
    for matter in db.session.scalars(query.options(*ROW, selectinload(Matter.steps))).all():
        return_direct_to_town(matter)
        step = next_step(matter.steps)
        if step is not None and step.entry == RATING and matter.due_on < local(at).date():
            edit = Edit(by=None, at=at, drawn_from=matter.version)
            finish_step(matter, step, text="期满没有评价", is_skipped=True, edit=edit)
        else:
            update_deadline(matter)
