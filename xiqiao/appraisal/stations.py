"""Stations of a round: enter places, and fill in and review their applications (申报)."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import Select, false, func, or_, select
from sqlalchemy.orm import contains_eager, joinedload, selectinload

from xiqiao.accounts.roles import LOCAL, OFFICE, READERS
from xiqiao.appraisal.models import Inapplicable, Judge, Round, SelfMark, Station, StationState, StationStep
from xiqiao.appraisal.rounds.recusals import propose_recusals
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.appraisal.sheets.shared_marks import draw_figures
from xiqiao.audit.record import record
from xiqiao.core.authority import Person, holds_any, may, person_here, verdict
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.fields import too_long
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place
from xiqiao.resources.queries import places

LONGEST_OPINION = 300
#: Short names for the table of `MOVES`, in the order of the enum.
DRAFT, APPLIED, REVIEWED, RETURNED, QUALIFIED, REJECTED, WITHDRAWN, LEFT = StationState
#: States in which the unit can change its application.
OPEN = (DRAFT, RETURNED)
#: States of stations that do not take part.
OUT = (LEFT, REJECTED, WITHDRAWN)


class Move(NamedTuple):
    """Step from one state of an application to another. `act`: value of its button; `rule`: right that it needs.

    `needs_opinion`: the opinion cannot be empty. `while_scoring`: possible while judges score, and while a round
    without applications is prepared. Sheets of a station that leaves are kept, and count again if it returns.
    """

    act: str
    label: str
    kind: str
    origins: tuple[StationState, ...]
    to: StationState
    rule: str
    needs_opinion: bool = False
    while_scoring: bool = False

    def is_in_time(self, station: Station) -> bool:
        """Return whether the stage of the round allows the move."""
        round_ = station.round
        if self.act == "admit":
            return round_.takes_stations
        return round_.admits_directly if self.while_scoring else round_.switches.screens


#: An application is returned by the village, or by the town after the village has passed it.
MOVES = (
    Move("apply", "提交申报", "primary", (DRAFT, RETURNED), APPLIED, "apply_for_unit"),
    Move("review", "通过，报镇初审", "primary", (APPLIED,), REVIEWED, "review_station"),
    Move("qualify", "通过，参评", "primary", (REVIEWED,), QUALIFIED, "screen_station"),
    Move("return", "退回补正", "plain", (APPLIED,), RETURNED, "review_station", needs_opinion=True),
    Move("return", "退回补正", "plain", (REVIEWED,), RETURNED, "screen_station", needs_opinion=True),
    Move("reject", "不予参评", "danger", (REVIEWED,), REJECTED, "screen_station", needs_opinion=True),
    Move(
        "recall", "撤销决定，重新初审", "plain", (QUALIFIED, REJECTED), REVIEWED, "screen_station", needs_opinion=True
    ),
    Move("leave", "退出参评", "danger", (QUALIFIED,), LEFT, "screen_station", needs_opinion=True, while_scoring=True),
    Move("return_to", "恢复参评", "plain", OUT, QUALIFIED, "screen_station", needs_opinion=True, while_scoring=True),
    Move("admit", "直接参评", "plain", (DRAFT,), QUALIFIED, "screen_station"),
    Move("withdraw", "撤回申报", "plain", (DRAFT, APPLIED, RETURNED), WITHDRAWN, "apply_for_unit"),
    Move("again", "重新申报", "plain", (WITHDRAWN,), DRAFT, "apply_for_unit"),
)
#: States under review, with the state after the application is passed.
PASSES = {APPLIED: REVIEWED, REVIEWED: QUALIFIED}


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


def admit_places(round_: Round, places: Sequence[Place], *, by: Person, at: datetime) -> list[Station]:
    """Let places take part without an application. Raises RuleBroken."""
    stations = [enter_station(round_, place, by=by, at=at) for place in places]
    for station in stations:
        _move(station, QUALIFIED, "党建办列入", by=by, at=at)
    _prepare_admitted(round_, by=by, at=at)
    return stations


def places_to_enter(round_: Round) -> Sequence[Place]:
    """Return places in use of the round's category that are not entered yet."""
    entered_ids = select(Station.place_id).where(Station.round_id == round_.id)
    query = places().where(Place.kind == round_.category.place_kind, Place.id.not_in(entered_ids))
    return db.session.scalars(query).all()


#: Points and note for an indicator. None: not filled in yet.
SelfScore = tuple[Decimal | None, str]


def save_self_marks(
    station: Station, scores: Mapping[Indicator, SelfScore], *, drawn_from: int | None, by: Person
) -> None:
    """Save the self-scores for these indicators. Raises Outdated, RuleBroken."""
    station.check_version(drawn_from)
    refuse_settled_application(station)
    changed_scores = {
        indicator: score for indicator, score in scores.items() if score != self_score(station, indicator)
    }
    for indicator, (points, note) in changed_scores.items():
        mark = station.self_marks.setdefault(indicator.id, SelfMark(indicator_id=indicator.id))
        mark.points = points
        mark.note = note
    if changed_scores:
        station.bump()
        headings = "、".join(dict.fromkeys(indicator.heading for indicator in changed_scores))
        record("station.self_marked", by=by, about=station, heading=headings)


def self_score(station: Station, indicator: Indicator) -> SelfScore:
    mark = station.self_marks.get(indicator.id)
    return (mark.points, mark.note) if mark else (None, "")


def write_note(station: Station, note: str, *, drawn_from: int | None, by: Person) -> None:
    """Save the note of the application. Raises Outdated, RuleBroken."""
    station.check_version(drawn_from)
    refuse_settled_application(station)
    if station.note == note:
        return
    station.note = note
    station.bump()
    record("station.note_written", by=by, about=station)


def may_fill_in(station: Station) -> bool:
    """Return whether this person may change the application now."""
    return station.state in OPEN and station.round.switches.screens and bool(may("apply_for_unit", station.unit))


def refuse_settled_application(station: Station) -> None:
    """Refuse changes of an application that was handed in, since somebody may be reviewing it."""
    if station.state not in OPEN:
        raise RuleBroken(f"{station.name}现在是“{station.state.label}”，申报材料不能再改。退回补正后可以改。")
    refuse(station.round.why_not("申报材料不能再改", unless=station.round.switches.screens))


def visible_stations(person: Person) -> Select[Station]:
    """Select the stations that this person may see.

    The office and supervisors see all, units their own and those below, judges the stations of their rounds.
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


def stations_under_review(round_: Round) -> Select[Station]:
    return visible_stations_in(round_).where(Station.state.in_(PASSES))


def whole_stations(person: Person) -> Select[Station]:
    """Select the visible stations, each with everything that its page shows."""
    return visible_stations(person).options(
        joinedload(Station.round).selectinload(Round.judges),
        selectinload(Station.self_marks),
        selectinload(Station.inapplicable).joinedload(Inapplicable.indicator),
        selectinload(Station.steps),
        selectinload(Station.files),
    )


def self_totals(stations: Sequence[Station]) -> Mapping[int, Any]:
    """Return sum (`total`) and number (`filled`) of the self-scores by station id."""
    inapplicable = select(Inapplicable.station_id).where(
        Inapplicable.station_id == SelfMark.station_id, Inapplicable.indicator_id == SelfMark.indicator_id
    )
    totals = (
        select(SelfMark.station_id, func.count().label("filled"), func.sum(SelfMark.points).label("total"))
        .where(
            SelfMark.station_id.in_([station.id for station in stations]),
            SelfMark.points.is_not(None),
            ~inapplicable.exists(),
        )
        .group_by(SelfMark.station_id)
    )
    return {row.station_id: row for row in db.session.execute(totals)}


@dataclass(frozen=True)
class ApplicationHeading:
    """一级指标. `filled`, `missing`: number of indicators with and without a self-score."""

    number: int
    title: str
    indicators: list[Indicator]
    filled: int
    missing: int
    total: Decimal


def headings_of(station: Station) -> list[ApplicationHeading]:
    """Return the headings of the table with the self-scores of the station."""
    points = {key: mark.points for key, mark in station.self_marks.items() if mark.points is not None}
    groups = grouped_rows((indicator.heading, indicator) for indicator in judged_indicators(station.round))
    headings = []
    for number, (title, indicators) in enumerate(groups.items(), 1):
        applicable_ids = [indicator.id for indicator in indicators if indicator.id not in station.inapplicable]
        filled_points = [points[key] for key in applicable_ids if key in points]
        heading = ApplicationHeading(
            number=number,
            title=title,
            indicators=indicators,
            filled=len(filled_points),
            missing=len(applicable_ids) - len(filled_points),
            total=sum(filled_points, Decimal(0)),
        )
        headings.append(heading)
    return headings


def move_station(
    station: Station, to: StationState, *, opinion: str = "", vetoes: Sequence[str] = (), by: Person, at: datetime
) -> None:
    """Change the state of an application by one of the `MOVES`. Raises RuleBroken.

    `vetoes`: reasons for a veto, which are put before the opinion.
    """
    _move(station, to, opinion=opinion, vetoes=vetoes, by=by, at=at)
    if station.is_qualified:
        _prepare_admitted(station.round, by=by, at=at)


def _prepare_admitted(round_: Round, *, by: Person, at: datetime) -> None:
    """Register recusals for new stations, and draw their system data if judges already score."""
    propose_recusals(round_, by=by, at=at)
    if round_.switches.scores:
        draw_figures(round_, by=by, at=at)


def _move(
    station: Station, to: StationState, opinion: str, *, vetoes: Sequence[str] = (), by: Person, at: datetime
) -> None:
    opinion = "；".join(filter(None, [*vetoes, opinion.strip()]))
    refuse(too_long(opinion, LONGEST_OPINION, f"情形和意见合起来最多 {LONGEST_OPINION} 个字。"), "opinion")
    move = next((move for move in moves_from(station) if move.to is to), None)
    if move is None:
        raise RuleBroken(f"{station.name}现在是“{station.state.label}”，不能改为“{to.label}”。")
    refuse(station.round.why_not(f"不能改为“{to.label}”", unless=move.is_in_time(station)))
    if move.needs_opinion and not opinion:
        raise RuleBroken("请写明理由，站点会看到。", "opinion")
    old = station.state
    station.state = to
    station.bump()
    db.session.add(StationStep(station_id=station.id, state=to, opinion=opinion, by_name=by.name, at=at))
    record("station.moved", by=by, about=station, old=old.label, new=to.label, opinion=opinion)


def moves_from(station: Station) -> list[Move]:
    return [move for move in MOVES if station.state in move.origins]


def move_many(stations: Sequence[Station], *, is_pass: bool, opinion: str, by: Person, at: datetime) -> str:
    """Pass applications under review as far as this person may, or send them back. Return a message."""
    for station in stations:
        _move(station, PASSES[station.state] if is_pass else RETURNED, opinion, by=by, at=at)
        if station.state is REVIEWED and verdict("screen_station", by, station):
            _move(station, QUALIFIED, opinion, by=by, at=at)
    if any(station.is_qualified for station in stations):
        _prepare_admitted(stations[0].round, by=by, at=at)
    label = next(move.label for move in MOVES if move.to is stations[0].state)
    return f"{len(stations)} 个站点已{label}。"


def subject_of(move: Move, station: Station) -> object:
    """Return the subject of the right that the move needs: the unit or the station."""
    return station.unit if move.rule == "apply_for_unit" else station


def moves_now(station: Station) -> list[Move]:
    """Return the moves that this person may make now."""
    return [
        move for move in moves_from(station) if move.is_in_time(station) and may(move.rule, subject_of(move, station))
    ]


def is_waiting_for_me(station: Station) -> bool:
    """Return whether the application waits for a review by this person. The office need not review for a village."""
    is_for_village = station.state is StationState.APPLIED and may("screen_station", station)
    return not is_for_village and any(move.to is PASSES.get(station.state) for move in moves_now(station))
