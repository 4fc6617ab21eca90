"""Queries for the stations that a person may see, and for the places that can still be entered."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import Select, select
from sqlalchemy.orm import joinedload, selectinload

from xiqiao.appraisal.models import Inapplicable, Round, Station
from xiqiao.appraisal.policy import visible_stations
from xiqiao.appraisal.stations.transitions import NEXT_IF_APPROVED
from xiqiao.core.authority import Person, may, require_user
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.roles import LOCAL
from xiqiao.core.storage.statements import built_once
from xiqiao.resources.models import Place, PlaceKind
from xiqiao.resources.queries import places


def places_to_enter(round_: Round) -> Sequence[Place]:
    """Return places in use of the round's category that are not entered yet."""
    return db.session.scalars(_places_not_entered(round_.id, round_.category.place_kind, today())).all()


@built_once
def _places_not_entered(round_id: int, kind: PlaceKind, on: date) -> Select[Place]:
    entered_ids = select(Station.place_id).where(Station.round_id == round_id)
    return places(on).where(Place.kind == kind, Place.id.not_in(entered_ids))


def visible_stations_in(round_: Round) -> Select[Station]:
    """Select the stations of the round that the signed-in person may see."""
    return visible_stations(require_user()).where(Station.round_id == round_.id)


def stations_under_review(round_: Round) -> Select[Station]:
    """Select those of `visible_stations_in` that await the review of the village or of the town."""
    return visible_stations_in(round_).where(Station.state.in_(NEXT_IF_APPROVED))


def own_stations(round_: Round) -> list[Station]:
    """Return the participating stations of the signed-in person's units, if they may read how the stars came about.

    The list is empty for people who may read all results.
    """
    if may("read_results", round_) or not require_user().reach(*LOCAL):
        return []
    stations = db.session.scalars(visible_stations_in(round_)).unique()
    return [station for station in stations if station.is_qualified and may("read_derivation", station)]


def whole_stations(person: Person) -> Select[Station]:
    """Select the visible stations, each with everything that its page shows."""
    return visible_stations(person).options(
        joinedload(Station.round).selectinload(Round.judges),
        selectinload(Station.self_marks),
        selectinload(Station.inapplicable).joinedload(Inapplicable.indicator),
        selectinload(Station.steps),
        selectinload(Station.files),
    )
