"""Names of stars whose result is not at hand. Level 0 is 未评定 or 未评上星级, by the result of its time."""

from datetime import datetime

from sqlalchemy import select

from xiqiao.appraisal.results.models import (
    UNRATED_EXPLAINED,
    AmendedStar,
    Amendment,
    AnnouncedStar,
    Result,
    ResultSet,
    SetState,
)
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.core.db import db


def star_label_at(station_id: int, level: int, at: datetime | None = None) -> str:
    """Name a star that the station had at that time, by default now."""
    if level:
        return STARS[level]
    query = select(Result).join(ResultSet).where(Result.station_id == station_id)
    query = query.where(ResultSet.made_at <= at if at else ResultSet.state == SetState.VALID)
    result = db.session.scalar(query.order_by(ResultSet.number.desc()).limit(1))
    return UNRATED_EXPLAINED if result and result.is_unrated else STARS[0]


def amended_star_text(amendment: Amendment, star: AmendedStar) -> str:
    """Describe the change of a star: 由四星更正为五星."""
    query = select(AnnouncedStar).where(AnnouncedStar.station_id == star.station_id).order_by(AnnouncedStar.id.desc())
    query = query.where(AnnouncedStar.at < amendment.published_at) if amendment.published_at else query
    announced = None if star.old_star else db.session.scalar(query.limit(1))
    old = announced.label if announced else STARS[star.old_star]
    return f"由{old}更正为{star_label_at(star.station_id, star.new_star, amendment.published_at)}"
