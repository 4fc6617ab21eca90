"""Released figures that 全镇概览 no longer shows. Only names.txt leads here."""

from sqlalchemy import extract, func, select

from xiqiao.core.db import db
from xiqiao.meetings.duties.periods import Period
from xiqiao.meetings.models import SETTLED, Meeting


def records_by_month(month: Period) -> list[tuple[int, int]]:
    """Return the number of each month of that year up to this one, with its count of final records."""
    new_year = month.since.replace(month=1)
    held_in = extract("month", Meeting.day)
    is_final = Meeting.state.in_(SETTLED)
    records = (
        select(held_in, func.count()).where(Meeting.day.between(new_year, month.until), is_final).group_by(held_in)
    )
    counts = {int(number): count for number, count in db.session.execute(records)}
    return [(number, counts.get(number, 0)) for number in range(1, month.since.month + 1)]
