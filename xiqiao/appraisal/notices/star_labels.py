"""Names of stars whose result is not at hand. Level 0 is 未评定 or 未评上星级, by the result of its time."""

from datetime import datetime

from sqlalchemy import func, select

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.models import AmendedStar, Amendment, Publication, Result, ResultSet, SetState
from xiqiao.appraisal.rounds.rules import STARS, UNRATED
from xiqiao.core.db import db

_EXPLAINED = f"{UNRATED}（评委不足）"


def star_label_at(station_id: int, level: int, at: datetime | None = None) -> str:
    """Name a star that the station had at that time, by default now."""
    if level:
        return STARS[level]
    query = select(Result).join(ResultSet).where(Result.station_id == station_id)
    query = query.where(ResultSet.made_at <= at if at else ResultSet.state == SetState.VALID)
    result = db.session.scalar(query.order_by(ResultSet.number.desc()).limit(1))
    return _EXPLAINED if result and result.is_unrated else STARS[0]


def published_star_label(round_id: int, station_id: int, level: int, before: datetime | None = None) -> str:
    """Name a star of the round's last publication, or of the last one before that time."""
    query = select(func.max(Publication.at)).where(Publication.round_id == round_id)
    published_at = None if level else db.session.scalar(query.where(Publication.at < before) if before else query)
    return star_label_at(station_id, level, published_at)


def amended_star_text(amendment: Amendment, star: AmendedStar) -> str:
    """Describe the change of a star: 由四星更正为五星."""
    old = published_star_label(amendment.round_id, star.station_id, star.old_star, before=amendment.published_at)
    return f"由{old}更正为{star_label_at(star.station_id, star.new_star, amendment.published_at)}"


def unrated_labels(round_: Round) -> dict[int, str]:
    """Map the ids of the unrated stations to their label, by the published results if there are any."""
    published = select(func.max(Publication.set_id)).where(Publication.round_id == round_.id).scalar_subquery()
    valid = select(ResultSet.id).filter_by(round_id=round_.id, state=SetState.VALID).scalar_subquery()
    unscored = select(Result).where(Result.set_id == func.coalesce(published, valid), Result.published.is_(None))
    return {result.station_id: _EXPLAINED for result in db.session.scalars(unscored) if result.is_unrated}
