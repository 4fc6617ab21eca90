"""Differences between a round and the register that the office has to take over.

A station's unit decides who reads its results, who is recused and whose 系统数据 count. A village can edit its own
places, so a changed unit never reaches the round by itself.
"""

from collections.abc import Sequence
from datetime import date, datetime

from sqlalchemy import and_, bindparam, func, or_, select
from sqlalchemy.orm import contains_eager, joinedload

from xiqiao.appraisal.corrections.grounds import review_grounds
from xiqiao.appraisal.corrections.names import (
    copy_names,
    is_correctable,
    present_names,
    renew_results,
    stations_with_places,
)
from xiqiao.appraisal.models import Round, Station, StationState
from xiqiao.appraisal.shared_marks.system_figures import change_lines, changed_figures, draw_anew
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text.fingerprints import text_fingerprint
from xiqiao.organisation.models import Unit, first_level_of
from xiqiao.resources.models import Place

_NAME_ENDING = func.substr(Station.name, func.length(Station.name) - func.length(Place.name) + 1)
_IS_CLOSED = and_(Station.state == StationState.QUALIFIED, Place.closed_on.is_not(None))
#: Stations that may differ from their places. Mostly there are none, and the page of the round loads nothing more.
_SUSPECTS = (
    select(Station)
    .join(Station.place)
    .join(Place.unit)
    .where(Station.round_id == bindparam("round"))
    .where(or_(Station.unit_path != Unit.path, Place.name != _NAME_ENDING, _IS_CLOSED))
    .options(contains_eager(Station.place).contains_eager(Place.unit), joinedload(Station.unit))
    .order_by(Station.id)
)


class RoundDifferences:
    """Stations and judges of a round that are no longer as the register has them.

    A signed list keeps its names, so only its stations' units are compared. A published round has no differences.
    """

    def __init__(self, round_: Round) -> None:
        self._round = round_
        self._stations: Sequence[Station] = []
        self.sentences: list[str] = []
        #: What taking the differences over does to 系统数据 and to the judges' marks.
        self.figure_changes: list[str] = []
        if is_correctable(round_) or round_.is_signed:
            self._stations = db.session.scalars(_SUSPECTS, {"round": round_.id}).all()
            self.sentences = [*self._station_sentences(), *([] if round_.is_signed else self._judge_sentences())]
        if units := {station: station.place.unit for station in self._stations if _has_moved(station)}:
            self.figure_changes = change_lines(changed_figures(round_, now(), units=units))

    def _station_sentences(self) -> list[str]:
        names = present_names(self._round, self._stations) if self._stations else {}
        sentences = []
        for station in self._stations:
            if station.name != names[station.place_id] and not self._round.is_signed:
                sentences.append(f"{station.name}已改名为{names[station.place_id]}。")
            if station.unit_id != station.place.unit_id:
                sentences.append(f"{station.name}的所属单位已由{station.unit_name}改为{station.place.unit.name}。")
            elif _has_moved(station):
                sentences.append(f"{station.name}所属的{station.unit_name}换了上级。")
        return sentences

    def _judge_sentences(self) -> list[str]:
        renamed = [judge for judge in self._round.judges if judge.name != judge.account.name]
        return [f"评委{judge.name}已改名为{judge.account.name}。" for judge in renamed]

    @property
    def fingerprint(self) -> str:
        """Return a digest by which the button shows that the office saw just these differences."""
        paths = [station.place.unit.path for station in self._stations if _has_moved(station)]
        return text_fingerprint("\n".join([*self.sentences, *paths, *self.figure_changes]))

    def closed_stations(self, today: date) -> list[Station]:
        """Return the stations that judges still score although their places are no longer in use (停用)."""
        closed = [station for station in self._stations if station.place.closed_on and station.place.closed_on <= today]
        return [station for station in closed if station.is_qualified and self._round.admits_directly]


def _has_moved(station: Station) -> bool:
    return station.unit_path != station.place.unit.path


def take_over(round_: Round, *, fingerprint: str, by: Person, at: datetime) -> int:
    """Take over the differences that the page showed, and return how many recusals now need a decision.

    Readers follow the new unit at once, 系统数据 only while judges score. Raises RuleBroken.
    """
    if not is_correctable(round_):
        raise RuleBroken("名单已经签字、公示或者终止，站点和评委不再更正。")
    differences = RoundDifferences(round_)
    if fingerprint != differences.fingerprint:
        raise RuleBroken("打开这一页以后，站点、评委或者系统数据又有变动，请看过再办。")
    if not differences.sentences:
        return 0
    moved = [station for station in stations_with_places(round_) if _has_moved(station)]
    in_other_village = [
        station for station in moved if first_level_of(station.unit_path) != first_level_of(station.place.unit.path)
    ]
    for station in moved:
        station.unit = station.place.unit
        station.unit_path = station.place.unit.path
        station.bump_version()
    renamed = copy_names(round_)
    audit_log("round.corrected", by=by, about=round_.reference, what="".join(differences.sentences))
    if round_.switches.scores:
        draw_anew(round_, by=by, at=at, only=moved)
    count = review_grounds(round_, moved=in_other_village, at=at)
    renew_results(round_, [*moved, *renamed], by=by, at=at)
    return count
