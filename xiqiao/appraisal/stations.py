"""Stations of a round: enter them, change their state, and select those that a person may see."""

from collections.abc import Sequence
from datetime import datetime

from flask import request
from sqlalchemy import Select, false, or_, select
from sqlalchemy.orm import contains_eager, joinedload, selectinload

from xiqiao.accounts.roles import LOCAL, OFFICE, READERS
from xiqiao.appraisal.models import Inapplicable, Judge, Round, Station, StationState, StationStep
from xiqiao.appraisal.rounds.recusals import propose_recusals
from xiqiao.appraisal.sheets.shared_marks import draw_figures
from xiqiao.appraisal.station_moves import MOVES, PASSES, is_waiting_for_me, moves_from
from xiqiao.audit.record import record
from xiqiao.core.authority import Person, holds_any, may, person_here, require, verdict
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.fields import too_long
from xiqiao.core.paging import ticked_rows
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place
from xiqiao.resources.queries import places

LONGEST_OPINION = 300
MOST_TICKED = 500


def enter_station(round_: Round, place: Place, *, by: Person, at: datetime) -> Station:
    """Enter a place in the round, with its present name and unit. Raises RuleBroken."""
    refuse(round_.why_not("现在不接受申报", unless=round_.takes_stations))
    if db.session.scalars(select(Station.id).where(Station.round == round_, Station.place == place)).first():
        raise RuleBroken(f"{place.name}已经在这一轮里了。")
    station = Station(
        round=round_,
        place=place,
        unit=place.unit,
        unit_path=place.unit.path,
        name=place.name,
        unit_name=place.unit.name,
        state=StationState.DRAFT,
        version=1,
        self_marks={},
        inapplicable={},
        files=[],
    )
    db.session.add(station)
    db.session.flush()
    record("station.entered", by=by, about=station, round=round_.title)
    return station


def admit_places(round_: Round, chosen_places: Sequence[Place], *, by: Person, at: datetime) -> list[Station]:
    """Let places take part without an application. Raises RuleBroken."""
    stations = [enter_station(round_, place, by=by, at=at) for place in chosen_places]
    for station in stations:
        _move(station, StationState.QUALIFIED, opinion="党建办列入", by=by, at=at)
    _prepare_admitted(round_, by=by, at=at)
    return stations


def move_station(
    station: Station, to: StationState, *, opinion: str = "", vetoes: Sequence[str] = (), by: Person, at: datetime
) -> None:
    """Change the state of an application by one of the `MOVES`. Any `vetoes` are stored before the opinion."""
    _move(station, to, opinion=opinion, vetoes=vetoes, by=by, at=at)
    if station.is_qualified:
        _prepare_admitted(station.round, by=by, at=at)


def _prepare_admitted(round_: Round, *, by: Person, at: datetime) -> None:
    """Register the recusals at newly admitted stations, and fetch their system data if scoring has begun."""
    propose_recusals(round_, by=by, at=at)
    if round_.switches.scores:
        draw_figures(round_, by=by, at=at)


def _move(
    station: Station, to: StationState, *, opinion: str, vetoes: Sequence[str] = (), by: Person, at: datetime
) -> None:
    opinion = "；".join(filter(None, [*vetoes, opinion.strip()]))
    refuse(too_long(opinion, LONGEST_OPINION, f"情形和意见合起来最多 {LONGEST_OPINION} 个字。"), "opinion")
    move = next((move for move in moves_from(station) if move.to is to), None)
    if move is None:
        raise RuleBroken(f"{station.name}现在是“{station.state.label}”，不能改为“{to.label}”。")
    refuse(station.round.why_not(f"不能改为“{to.label}”", unless=move.is_allowed_in(station.round)))
    if move.needs_opinion and not opinion:
        raise RuleBroken("请写明理由，站点会看到。", "opinion")
    old_state = station.state
    station.state = to
    station.bump()
    db.session.add(StationStep(station_id=station.id, state=to, opinion=opinion, by_name=by.name, at=at))
    record("station.moved", by=by, about=station, old=old_state.label, new=to.label, opinion=opinion)


def move_many(stations: Sequence[Station], *, is_pass: bool, opinion: str, by: Person, at: datetime) -> str:
    """Approve or return applications under review, and return the message for the page.

    An approval by the office counts for both the village and the town.
    """
    for station in stations:
        next_state = PASSES[station.state] if is_pass else StationState.RETURNED
        _move(station, next_state, opinion=opinion, by=by, at=at)
        if station.state is StationState.REVIEWED and verdict("screen_station", by, station):
            _move(station, StationState.QUALIFIED, opinion=opinion, by=by, at=at)
    if any(station.is_qualified for station in stations):
        _prepare_admitted(stations[0].round, by=by, at=at)
    label = next(move.label for move in MOVES if move.to is stations[0].state)
    return f"{len(stations)} 个站点已{label}。"


def ticked_applications(round_: Round) -> list[Station]:
    """Return the ticked applications under review, after checking that this person may review each of them.

    The button 全部通过 ticks nothing and sends a count in the field `everything`. Then all applications that await
    this person are returned, unless their number has changed since the page was shown.
    """
    under_review = visible_stations_in(round_).where(Station.state.in_(PASSES))
    stations = ticked_rows(under_review, Station.id, MOST_TICKED)
    if expected_count := request.form.get("everything"):
        stations = [station for station in stations if is_waiting_for_me(station)]
        if str(len(stations)) != expected_count:
            raise RuleBroken("等您审核的申报有变动，请看过再办。")
    if not stations:
        raise RuleBroken("没有勾选站点。")
    for station in stations:
        require("screen_station" if station.state is StationState.REVIEWED else "review_station", station)
    return stations


def places_to_enter(round_: Round) -> Sequence[Place]:
    """Return places in use of the round's category that are not entered yet."""
    entered_ids = select(Station.place_id).where(Station.round_id == round_.id)
    query = places().where(Place.kind == round_.category.place_kind, Place.id.not_in(entered_ids))
    return db.session.scalars(query).all()


def visible_stations(person: Person) -> Select[Station]:
    """Select the stations that this person may see.

    The office and supervisors see all stations. Units see their own and those of their subunits. Judges see the
    stations that take part in their rounds.
    """
    query = select(Station).join(Station.unit).order_by(Unit.path, Station.id)
    query = query.options(contains_eager(Station.unit), joinedload(Station.round))
    if holds_any(person, (*OFFICE, *READERS)):
        return query
    conditions = [Unit.path.startswith(path, autoescape=True) for path in person.reach(*LOCAL)]
    if person.holds("judge"):
        rounds = select(Judge.round_id).where(Judge.account_id == person.id, Judge.left_at.is_(None))
        conditions.append(Station.round_id.in_(rounds) & (Station.state == StationState.QUALIFIED))
    return query.where(or_(false(), *conditions))


def visible_stations_in(round_: Round) -> Select[Station]:
    return visible_stations(person_here()).where(Station.round_id == round_.id)


def own_stations(round_: Round) -> list[Station]:
    """Return the stations of this person's units. The list is empty for people who may read all results."""
    if may("read_results", round_) or not person_here().reach(*LOCAL):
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
