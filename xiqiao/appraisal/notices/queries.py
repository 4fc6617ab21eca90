"""Queries for what a round has published: documents, stars, amendments, and the periods that they open.

The notice (公示) opens an objection period for all stations. Each amendment opens another for the stations that it
names. A short round has no notice; its period begins when its list is signed.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import BindParameter, CompoundSelect, bindparam, select
from sqlalchemy.orm import joinedload, selectinload

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.notices.star_labels import star_label_at
from xiqiao.appraisal.results.announcements import announced_stars
from xiqiao.appraisal.results.models import (
    AmendedStar,
    Amendment,
    AnnouncedStar,
    Decision,
    Publication,
    PublicationKind,
)
from xiqiao.appraisal.results.review import decisions_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.settings import STAGE_DAYS
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import Deadline, add_working_days
from xiqiao.core import clock
from xiqiao.core.db import db
from xiqiao.core.storage.statements import built_once
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.rulebook.queries import in_force


def latest_publication(
    round_id: int, kind: PublicationKind, station_id: int | None = None, step: Stage | None = None
) -> Publication | None:
    """Return the newest document of this kind, optionally of one stage. Only a derivation needs `station_id`."""
    query = select(Publication).filter_by(round_id=round_id, kind=kind, station_id=station_id)
    query = query.where(Publication.step == step) if step else query
    return db.session.scalars(query.options(joinedload(Publication.file)).order_by(Publication.id.desc())).first()


def publications_of(round_: Round, step: Stage, kinds: Iterable[PublicationKind]) -> Sequence[Publication]:
    """Return the documents of one step in their order. Each amendment adds new ones."""
    query = select(Publication).filter_by(round_id=round_.id, step=step).where(Publication.kind.in_(kinds))
    return db.session.scalars(query.options(joinedload(Publication.file)).order_by(Publication.id)).all()


def published_notice(round_id: int) -> Publication | None:
    """Return the page of the 公示; None before it is published."""
    return latest_publication(round_id, PublicationKind.NOTICE, step=Stage.NOTICE)


def stars_in_notice(notice: Publication) -> dict[int, int]:
    """Return the stars that the notice published, by station id.

    The decisions are selected by id rather than by time, because the server's clock may have been adjusted.
    """
    query = select(Decision.station_id, Decision.decided_star).join(Station).order_by(Decision.number)
    query = query.where(Station.round_id == notice.round_id, Decision.id <= (notice.last_decision_id or 0))
    return dict(db.session.execute(query).all())


def amendments_of(round_id: int) -> Sequence[Amendment]:
    """Return the amendments, oldest first, with the related rows that pages show."""
    query = select(Amendment).where(Amendment.round_id == round_id).order_by(Amendment.id)
    files = joinedload(Amendment.page), joinedload(Amendment.document), joinedload(Amendment.copy)
    stars = selectinload(Amendment.stars).joinedload(AmendedStar.station)
    return db.session.scalars(
        query.options(joinedload(Amendment.round), joinedload(Amendment.sign_off), stars, *files)
    ).all()


def published_amendments(round_id: int) -> Sequence[Amendment]:
    return [amendment for amendment in amendments_of(round_id) if amendment.published_at]


@dataclass(frozen=True)
class UnpublishedStar:
    """Station whose decided star is not the published one."""

    station: Station
    published: AnnouncedStar
    decision: Decision

    @property
    def decided_label(self) -> str:
        return star_label_at(self.station.id, self.decision.decided_star)


def unpublished_stars(round_: Round) -> Sequence[UnpublishedStar]:
    """Return the stations whose decided star differs from the published one. Outside the 公示 there are none."""
    if round_.stage is not Stage.NOTICE:
        return []
    published = announced_stars(round_.id)
    decisions = decisions_of(round_.id)
    station_ids = [key for key, announced in published.items() if announced.star != decisions[key].decided_star]
    query = select(Station).where(Station.id.in_(station_ids)).order_by(tree_order(Station.unit_path), Station.name)
    return [
        UnpublishedStar(station, published=published[station.id], decision=decisions[station.id])
        for station in db.session.scalars(query)
    ]


def notice_periods(round_id: int, station_id: int) -> Iterator[tuple[date, date]]:
    """Yield first and last day of the notice, and of each published amendment that names this station."""
    notice = published_notice(round_id)
    if notice is None or notice.until is None:
        return
    yield clock.local_day(notice.at), notice.until
    for amendment in published_amendments(round_id):
        is_named = any(star.station_id == station_id for star in amendment.stars)
        if amendment.published_at and amendment.until and is_named:
            yield clock.local_day(amendment.published_at), amendment.until


def last_objection_day(round_id: int) -> date | None:
    """Return the last day of the notice or of its amendments; None if there is no notice."""
    return max(filter(None, db.session.scalars(_last_days(), {"round": round_id})), default=None)


@built_once
def _last_days() -> CompoundSelect[date | None]:
    round_id: BindParameter[int] = bindparam("round")
    notice = select(Publication.until).filter_by(round_id=round_id, kind=PublicationKind.NOTICE, step=Stage.NOTICE)
    amendments = select(Amendment.until).where(Amendment.round_id == round_id, Amendment.published_at.is_not(None))
    return notice.union_all(amendments)


def published_notice_end(round_id: int) -> date | None:
    """Return the last day of the notice itself, which amendments do not move; None if there is no notice."""
    notice = published_notice(round_id)
    return notice.until if notice else None


def notice_days(round_: Round, day: date) -> int:
    """Return how many working days the notice of this round lasts."""
    return round_.days.get(Stage.NOTICE) or in_force(STAGE_DAYS[Stage.NOTICE], day)


def end_of_notice(round_: Round, day: date) -> Deadline:
    """Return the last day of a 公示 that is published on the given day."""
    return add_working_days(day, notice_days(round_, day), known_days())


def is_open_to_objections(round_: Round) -> bool:
    """Return whether objections are received: during the notice, or after the signing of a short round."""
    return round_.switches.takes_objections or round_.is_signed


def objection_periods(round_: Round, station: Station) -> Sequence[tuple[date, date]]:
    """Return the periods for objections to this station, each as first and last day.

    A short round has one period, as long as its 公示 would be, from the latest signing of its list.
    """
    if round_.signed_on and round_.is_signed:
        return [(round_.signed_on, end_of_notice(round_, round_.signed_on).day)]
    return list(notice_periods(round_.id, station.id))


def last_day_to_object(station: Station) -> date | None:
    """Return the last day for objections to this station; None if no period is open today."""
    if not is_open_to_objections(station.round):
        return None
    periods = objection_periods(station.round, station)
    return max((until for first, until in periods if first <= clock.today() <= until), default=None)
