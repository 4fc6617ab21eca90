"""Match imported rows to places, and compare them with the stored stations and past stars."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.appraisal.models import PastStar, Round, Station
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rubrics.models import PLACE_KINDS
from xiqiao.appraisal.station_moves import OPEN, OUT
from xiqiao.audit.changes import changed_values
from xiqiao.core.characters import folded
from xiqiao.core.db import db
from xiqiao.imports.importers import Action, RowOutcome, conflict
from xiqiao.imports.rows import Row
from xiqiao.organisation.list_importer import Register
from xiqiao.resources.models import Place
from xiqiao.resources.place_names import PlaceFinder


class PlaceRegister(Register):
    """Base of the registers whose rows name a place, and optionally its unit."""

    def __init__(self, today: date, places: Iterable[Place]) -> None:
        super().__init__(today)
        self.places = PlaceFinder(places, self.units)
        #: Keys of the earlier rows, to detect duplicates: (round id, place id) or (year, place id).
        self.listed_keys = set[tuple[int, int]]()

    def outcome(self, row: Row) -> RowOutcome:
        unit = None
        if row.values.get("unit"):
            match = self.units.of_row(row)
            unit = match.unit
            if unit is None:
                return conflict(row, match.why_not(), match.asks)
        places = self.places.find_similar(str(row.values["name"]), unit)
        if not places:
            return conflict(row, "阵地里没有这个站点，请先登记。")
        if len(places) > 1:
            return conflict(row, f"有 {len(places)} 处阵地叫这个名字，请填所属单位。")
        return self.outcome_of(places[0], row)

    def outcome_of(self, place: Place, row: Row) -> RowOutcome:
        raise NotImplementedError


class StationRegister(PlaceRegister):
    """Register of the rounds that are open for applications, and of their stations."""

    def __init__(self, today: date) -> None:
        places = db.session.scalars(select(Place).options(joinedload(Place.unit)))
        super().__init__(today, (place for place in places if place.is_in_use(today)))
        self.rounds = db.session.scalars(select(Round).where(Round.stage == Stage.APPLYING)).all()
        stations = db.session.scalars(select(Station))
        self.stations = {(station.round_id, station.place_id): station for station in stations}

    def outcome_of(self, place: Place, row: Row) -> RowOutcome:
        title = row.values.get("round")
        rounds = self._rounds_for(place, title)
        if not rounds:
            quoted_title = f"“{title}”" if title else ""
            return conflict(row, f"现在没有评{place.kind.label}的{quoted_title}一轮在申报。")
        if len(rounds) > 1:
            return conflict(row, "正在申报的不止一轮，请写明是哪一轮。")
        round_ = rounds[0]
        key = round_.id, place.id
        if key in self.listed_keys:
            return conflict(row, "同一张表里已有这个站点。")
        self.listed_keys.add(key)
        total = row.values.get("self_total")
        if key in self.stations:
            return _compare_entered(row, self.stations[key], total)
        changes = {"评定": ("", round_.title)}
        if total is not None:
            changes["自评总分"] = ("", str(total))
        plan = {"round_id": round_.id, "place_id": place.id, "self_total": total}
        return RowOutcome(Action.NEW, place.name, row, changes=changes, plan=plan)

    def _rounds_for(self, place: Place, title: Any) -> list[Round]:
        """Return the open rounds for this kind of place, narrowed to the title if the row gives one."""
        rounds = [round_ for round_ in self.rounds if round_.category.place_kind is place.kind]
        return [round_ for round_ in rounds if not title or folded(round_.title) == folded(str(title))]


def _compare_entered(row: Row, station: Station, total: Any) -> RowOutcome:
    """Compare a row with a station that is already in the round. An import never changes such a station."""
    if station.state in (*OPEN, *OUT):
        return conflict(row, f"已经在这一轮里（{station.state.label}），要参评的请在申报页面办理。")
    old_total = None if station.self_total is None else points_text(station.self_total)
    if total not in (None, old_total):
        return conflict(
            row, f"已经申报（{station.state.label}），自评总分是 {old_total or '空'}，名单写 {total}，请核对。"
        )
    return RowOutcome(Action.SAME, station.name, row, target_id=station.id, changes={"申报": ("", station.state.label)})


class PastStarRegister(PlaceRegister):
    """Register of the imported stars of the given years."""

    def __init__(self, today: date, *, years: set[int], default_year: int) -> None:
        places = select(Place).where(Place.kind.in_(PLACE_KINDS.values())).options(joinedload(Place.unit))
        super().__init__(today, db.session.scalars(places))
        self.default_year = default_year
        stored_stars = db.session.scalars(select(PastStar).where(PastStar.year.in_(years)))
        self.past_stars = {(past_star.year, past_star.place_id): past_star for past_star in stored_stars}
        stations = select(Round.year, Station.place_id).join(Station.round).where(Round.stage != Stage.STOPPED)
        self.appraised_here = {(year, place_id) for year, place_id in db.session.execute(stations)}

    def outcome_of(self, place: Place, row: Row) -> RowOutcome:
        year = int(row.values.get("year") or self.default_year)
        if year > self.today.year:
            return conflict(row, f"{year}年还没有到，请核对年度。")
        if (year, place.id) in self.listed_keys:
            return conflict(row, "同一张表里已有这个站点。")
        if (year, place.id) in self.appraised_here:
            return conflict(row, "这一年的评定在本系统里，星级以评定结果为准。")
        self.listed_keys.add((year, place.id))
        return self._compare(row, place, year=year, star=int(row.values["star"] or 0))

    def _compare(self, row: Row, place: Place, year: int, star: int) -> RowOutcome:
        """Compare a row with the stored star of the place in that year."""
        label = f"{year}年"
        source = row.values.get("source")
        old = self.past_stars.get((year, place.id))
        if old is None:
            plan = {"place_id": place.id, "year": year, "star": star, "source": source}
            return RowOutcome(Action.NEW, place.name, row, changes={label: ("", STARS[star])}, plan=plan)
        old_values = {"star": old.star, "source": old.source}
        new_values = {"star": star, "source": source or old.source}
        changes = changed_values(
            {label: STARS[old.star], "依据": old.source}, {label: STARS[star], "依据": new_values["source"]}
        )
        if not changes:
            return RowOutcome(Action.SAME, place.name, row, target_id=old.id)
        return RowOutcome(
            Action.UPDATE,
            place.name,
            row,
            target_id=old.id,
            changes=changes,
            plan={"old": old_values, "new": new_values},
        )
