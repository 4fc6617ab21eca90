"""Stars that expire soon, whether a round or an imported list gave them."""

from datetime import date
from typing import NamedTuple

from sqlalchemy import and_, or_, select

from xiqiao.appraisal.models import PastStar, Round, Station, StationState
from xiqiao.appraisal.rounds.stages import BEFORE_SCORING, FINISHED
from xiqiao.appraisal.settings import EXPIRY_NOTICE_MONTHS
from xiqiao.appraisal.stars.lists import last_stars
from xiqiao.appraisal.stars.queries import STAR_TABLES
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.core.storage.cache import cached


class Expiry(NamedTuple):
    is_in_running_round: bool
    valid_until: date


@cached(*STAR_TABLES, PastStar)
def expiries(today: date) -> dict[int, Expiry]:
    """Return the expiries of the coming months by place id, also those of unpublished stars."""
    horizon = later(today, months=EXPIRY_NOTICE_MONTHS)
    stars = [last for last in last_stars(today) if last.star and today <= last.valid_until <= horizon]
    running_ids = _place_ids_in_running_rounds() if stars else ()
    return {last.place_id: Expiry(last.place_id in running_ids, last.valid_until) for last in stars}


def _place_ids_in_running_rounds() -> set[int]:
    is_out = Station.state.in_([StationState.REJECTED, StationState.WITHDRAWN, StationState.LEFT])
    takes_part = or_(Station.state == StationState.QUALIFIED, and_(Round.stage.in_(BEFORE_SCORING), ~is_out))
    query = select(Station.place_id).join(Station.round).where(takes_part)
    return set(db.session.scalars(query.where(Round.stage.not_in(FINISHED), Round.signed_on.is_(None))))
