"""Import two lists: applications for a round (申报名单), and stars of past years (往年星级)."""

import re
from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import Select, delete, select
from sqlalchemy.orm import joinedload

from xiqiao.appraisal.models import PastStar, Round, Station, StationState
from xiqiao.appraisal.rounds.rules import LEVELS, ONE_TO_FIVE, STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import decimal_of, points_text
from xiqiao.appraisal.rubrics.models import FULL_WEIGHT, PLACE_KINDS
from xiqiao.appraisal.stations import OPEN, OUT, enter_station, move_station
from xiqiao.audit.record import changed_values
from xiqiao.core.authority import Person
from xiqiao.core.characters import folded, plain_signs
from xiqiao.core.db import db
from xiqiao.imports import cells
from xiqiao.imports.columns import Column
from xiqiao.imports.importers import Action, Confirmed, RowOutcome, conflict
from xiqiao.imports.rows import Row
from xiqiao.organisation.list_importer import ModelImporter, Register
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place
from xiqiao.resources.place_names import PlaceFinder

#: Level by its numeral: 一 to 五, and 零, 无 and 两.
NUMERALS = {word[0]: level for level, word in enumerate(STARS) if level} | {"零": 0, "无": 0, "两": 2}
#: Spellings for places without a star.
NO_STAR = (
    "不评星",
    "未评",
    "未评星",
    "未定星",
    "不定星",
    "未定级",
    "不定级",
    "不予评定",
    "不予评星",
    "未达标",
    STARS[0],
)
STAR_HEADERS = ("评定星级", "等级", "定级", "评定等级", "结果", "级别", "拟定星级", "拟评星级", "最终星级", "评定结果")
#: End of a heading with the star of the stations below it: 五星级党群服务站.
STATIONS_SUFFIX = "(党群服务|站点|名单|单位|[站点])*"
#: Pattern of a row with a star alone, above the stations that have it.
STAR_HEADING = f"^[0-5{''.join(NUMERALS)}]颗?星级?{STATIONS_SUFFIX}$"


def read_total(cell: Any) -> cells.Value:
    """Read the total of a self-score: 92, 92.5, 92.5分."""
    text = folded(cells.text_of(cell)).removesuffix("分")
    if not text:
        return None
    points = decimal_of(text)
    if points > FULL_WEIGHT:
        raise ValueError(f"自评总分最多 {points_text(Decimal(FULL_WEIGHT))} 分。")
    return points_text(points)


class _Places(Register):
    """Places by unit and name. `seen`: keys of the stations in earlier rows, since none may occur twice."""

    def __init__(self, today: date, places: Iterable[Place]) -> None:
        super().__init__(today)
        self.places = PlaceFinder(places, self.units)
        self.seen = set[tuple[int, int]]()

    def outcome(self, row: Row) -> RowOutcome:
        unit = None
        if row.values.get("unit"):
            units = self.units.of_row(row)
            unit = units.unit
            if unit is None:
                return conflict(row, units.why_not(), units.asks)
        places = self.places.find_similar(str(row.values["name"]), unit)
        if not places:
            return conflict(row, "阵地里没有这个站点，请先登记。")
        if len(places) > 1:
            return conflict(row, f"有 {len(places)} 处阵地叫这个名字，请填所属单位。")
        return self.outcome_of(places[0], row)

    def outcome_of(self, place: Place, row: Row) -> RowOutcome:
        raise NotImplementedError


class _Stations(_Places):
    """Places in use, rounds that take applications, and their stations."""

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
        if key in self.seen:
            return conflict(row, "同一张表里已有这个站点。")
        self.seen.add(key)
        total = row.values.get("self_total")
        if key in self.stations:
            return _compare_entered(row, self.stations[key], total)
        changes = {"评定": ("", round_.title)}
        if total is not None:
            changes["自评总分"] = ("", str(total))
        plan = {"round_id": round_.id, "place_id": place.id, "self_total": total}
        return RowOutcome(Action.NEW, place.name, row, changes=changes, plan=plan)

    def _rounds_for(self, place: Place, title: Any) -> list[Round]:
        """Return the rounds for this kind of place; with a title, only those that have it."""
        rounds = [round_ for round_ in self.rounds if round_.category.place_kind is place.kind]
        return [round_ for round_ in rounds if not title or folded(round_.title) == folded(str(title))]


def _compare_entered(row: Row, station: Station, total: Any) -> RowOutcome:
    """Compare a row with a station of the round, which an import never changes."""
    if station.state in (*OPEN, *OUT):
        return conflict(row, f"已经在这一轮里（{station.state.label}），要参评的请在申报页面办理。")
    old_total = None if station.self_total is None else points_text(station.self_total)
    if total not in (None, old_total):
        return conflict(
            row, f"已经申报（{station.state.label}），自评总分是 {old_total or '空'}，名单写 {total}，请核对。"
        )
    return RowOutcome(Action.SAME, station.name, row, target_id=station.id, changes={"申报": ("", station.state.label)})


class StationsImporter(ModelImporter):
    model = Station
    other_models = (Unit, Place, Round)
    kind = "stations"
    title = "申报名单"
    rule = "import_stations"
    register = _Stations
    page_endpoint = "round.index"
    explanation = "报名参加一轮评定的站点。站点要先登记在阵地里；导入后等村（社区）审核。"
    columns = (
        Column("name", "名称", cells.text(60), ("站点名称", "站点", "阵地名称", "申报站点", "服务站名称"),
               is_required=True, example="东一经济社党群服务站"),
        Column("unit", "所属单位", cells.text(100), ("单位", "所属党组织", "所属村", "所属村（社区）"),
               hint="有同名站点时要填，单位的简称或全称", example="东一"),
        Column("self_total", "自评总分", read_total, ("自评得分", "自评分", "自评", "站点自评"),
               is_telling=True, doubtful_headers="自评|自查", example="92.5"),
        Column("round", "评定", cells.text(60), ("评定名称", "轮次"),
               hint="哪一轮；不填是正在申报的、评这类阵地的那一轮", example=""),
    )  # fmt: skip

    def current_records(self, day: date, by: Person) -> Iterable[Any]:
        """Yield the stations that have applied in rounds that take applications."""
        entered = select(Station).join(Station.round).where(Round.stage == Stage.APPLYING)
        applied = entered.where(Station.state.not_in([*OPEN, *OUT])).order_by(Station.id)
        with_place = joinedload(Station.place).joinedload(Place.unit)
        for station in db.session.scalars(applied.options(with_place, joinedload(Station.round))):
            place = station.place
            total = station.self_total
            yield {
                "name": place.name,
                "unit": place.unit,
                "self_total": None if total is None else points_text(total),
                "round": station.round.title,
            }

    def instances(self) -> Select[Any]:
        return select(Station).options(joinedload(Station.round))

    def enter(self, plan: dict[str, Any], confirmed: Confirmed) -> Station:
        place = select(Place).where(Place.id == plan["place_id"]).options(joinedload(Place.unit))
        round_ = db.session.get_one(Round, plan["round_id"])
        station = enter_station(round_, db.session.scalars(place).one(), by=confirmed.by, at=confirmed.at)
        station.self_total = None if plan["self_total"] is None else Decimal(plan["self_total"])
        move_station(station, StationState.APPLIED, opinion=confirmed.basis, by=confirmed.by, at=confirmed.at)
        return station

    def why_not_undo(self, traces: Sequence[dict[str, Any]]) -> list[str]:
        """Return what hinders the undo. Lists of earlier versions also handed in drafts (`old`)."""
        drafts = [f"{trace['title']}：请在申报页面退回。" for trace in traces if "old" in trace]
        return [*super().why_not_undo(traces), *drafts]

    def remove(self, thing: Station) -> None:
        db.session.execute(delete(Station).where(Station.id == thing.id))  # its steps go with it


def read_year(cell: Any) -> cells.Value:
    """Read a year: 2025, 2025年, 2025年度, 2025.0."""
    text = re.sub(r"\s|年度?$|\.0$", "", plain_signs(cells.text_of(cell)))
    if text and not re.fullmatch(r"20\d\d", text):
        raise ValueError("请写成 2025。")
    return int(text) if text else None


def read_star(cell: Any) -> cells.Value:
    """Read a star: 五星, 5星级, 5, ★★★★★; 0 for 不评星, 未评, 无."""
    text = re.sub(rf"\s|\(.*\)$|{STATIONS_SUFFIX}$", "", plain_signs(cells.text_of(cell)))
    if not text:
        return None
    if re.fullmatch(rf"[★☆⭐]{{1,{LEVELS[0]}}}", text) and text.strip("☆"):  # ☆☆☆ may mean three or none
        return len(text.replace("☆", ""))
    if text in NO_STAR:
        return 0
    match = re.fullmatch(rf"([0-{LEVELS[0]}{''.join(NUMERALS)}])(?:颗?星级?)?", text)
    if match is None:
        raise ValueError(f"请填{ONE_TO_FIVE}；没有评上的填“无”。")
    return NUMERALS[match[1]] if match[1] in NUMERALS else int(match[1])


def star_texts(text: str) -> Sequence[str]:
    """Return the text of a cell in a list, or an empty list if the station took no part that year."""
    return [] if re.sub(r"\s", "", text) in ("未参评", "未参加", "未申报", *cells.DASHES) else [text]


class _PastStars(_Places):
    """Places that can be appraised, with their stored stars of these years. `year`: for rows without a year."""

    def __init__(self, year: int, years: set[int], today: date) -> None:
        places = select(Place).where(Place.kind.in_(PLACE_KINDS.values())).options(joinedload(Place.unit))
        super().__init__(today, db.session.scalars(places))
        self.year = year
        past = db.session.scalars(select(PastStar).where(PastStar.year.in_(years)))
        self.past_stars = {(past_star.year, past_star.place_id): past_star for past_star in past}
        stations = select(Round.year, Station.place_id).join(Station.round).where(Round.stage != Stage.STOPPED)
        self.held_in_program = {(year, place) for year, place in db.session.execute(stations)}

    def outcome_of(self, place: Place, row: Row) -> RowOutcome:
        year = int(row.values.get("year") or self.year)
        if year > self.today.year:
            return conflict(row, f"{year}年还没有到，请核对年度。")
        if (year, place.id) in self.seen:
            return conflict(row, "同一张表里已有这个站点。")
        if (year, place.id) in self.held_in_program:
            return conflict(row, "这一年的评定在本系统里，星级以评定结果为准。")
        self.seen.add((year, place.id))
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


class StarHistoryImporter(ModelImporter):
    model = PastStar
    other_models = (Unit, Place)
    old_order = ("star", "source")
    kind = "star_history"
    title = "往年星级"
    rule = "keep_rounds"
    page_endpoint = "star_history.index"
    day_label = "哪一年的结果"
    explanation = "往年评定的结果，一年一张表，或一年一列。站点要已经在阵地里；只作历史，不参加计算。"
    columns = (
        Column("name", "站点名称", cells.text(60), ("名称", "站点", "阵地名称", "服务站", "单位名称"), is_required=True,
               example="东一经济社党群服务站", separator=r"[、，,;；\n]+"),
        Column("unit", "所属单位", cells.text(100), ("所属村", "所属村（社区）", "村（社区）", "单位"),
               hint="有同名站点时要填，单位的简称或全称", example="东一"),
        Column("star", "星级", read_star, STAR_HEADERS, is_required=True, is_telling=True,
               heading_pattern=STAR_HEADING, split=star_texts,
               hint=f"{ONE_TO_FIVE}，没有评上的填“无”", example="四星", suggestions=STARS),
        Column("source", "依据", cells.text(200), ("文件", "文号", "来源"), hint="镇党委会议或文件，写一行就够"),
        Column("year", "年度", read_year, ("年份", "评定年度"), hint="不填按上传时填的那一年", example="2025"),
    )  # fmt: skip

    def likely_year(self, today: date) -> int:
        """Return last year, since rounds of this year are held in this program."""
        return today.year - 1

    def current_records(self, day: date, by: Person) -> Iterable[Any]:
        past = select(PastStar).where(PastStar.year == day.year).order_by(PastStar.star.desc(), PastStar.id)
        for past_star in db.session.scalars(past.options(joinedload(PastStar.place).joinedload(Place.unit))):
            place = past_star.place
            yield {
                "name": place.name,
                "unit": place.unit,
                "star": STARS[past_star.star],
                "source": past_star.source,
                "year": day.year,
            }

    def compare(self, rows: Sequence[Row], day: date, today: date) -> list[RowOutcome]:
        years = {int(row.values.get("year") or day.year) for row in rows}
        register = _PastStars(day.year, years, today)
        return [register.outcome(row) for row in rows if row.is_sound]

    def enter(self, plan: dict[str, Any], confirmed: Confirmed) -> PastStar:
        past_star = PastStar(
            place_id=plan["place_id"],
            year=plan["year"],
            star=plan["star"],
            source=plan["source"] or confirmed.basis,
            made_at=confirmed.at,
            made_by_name=confirmed.by.name,
            version=1,
        )
        db.session.add(past_star)
        return past_star

    def correct(self, thing: PastStar, values: dict[str, Any], confirmed: Confirmed) -> None:
        thing.star = values["star"]
        thing.source = values["source"]
        thing.bump()
