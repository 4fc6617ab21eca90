"""Announced stars. A decided star counts outside its round only once a signed list, 公示, 更正公告 or 定级 has it."""

from datetime import datetime

from sqlalchemy import select

from xiqiao.appraisal.models import Station
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.models import AnnouncedStar, ResultSet
from xiqiao.core.db import db


def announced_stars(round_id: int) -> dict[int, AnnouncedStar]:
    """Return the last announced star of each station id, even if the signature was withdrawn since."""
    query = select(AnnouncedStar).join(Station).where(Station.round_id == round_id).order_by(AnnouncedStar.id)
    return {announced.station_id: announced for announced in db.session.scalars(query)}


def announce_stars(results: ResultSet, at: datetime) -> None:
    """Store each star of the list that is announced for the first time, or differs from the last announced one."""
    previous = announced_stars(results.round_id)
    for line in lines_of(results):
        old = previous.get(line.result.station_id)
        if old is None or (old.star, old.is_unrated) != (line.star, line.is_unrated):
            db.session.add(
                AnnouncedStar(station_id=line.result.station_id, star=line.star, is_unrated=line.is_unrated, at=at)
            )
