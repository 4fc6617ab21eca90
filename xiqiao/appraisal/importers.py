"""Importers of applications for a round (申报名单) and of the stars of past years (往年星级)."""

from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import Select, delete, select
from sqlalchemy.orm import joinedload

from xiqiao.appraisal.import_cells import STAR_HEADING, read_star, read_total, read_year, star_texts
from xiqiao.appraisal.import_matches import PastStarRegister, StationRegister
from xiqiao.appraisal.models import PastStar, Round, Station, StationState
from xiqiao.appraisal.rounds.rules import ONE_TO_FIVE, STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.station_moves import OPEN, OUT
from xiqiao.appraisal.stations import enter_station, move_station
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.imports import cells
from xiqiao.imports.columns import Column
from xiqiao.imports.importers import Confirmed, RowOutcome
from xiqiao.imports.rows import Row
from xiqiao.organisation.list_importer import ModelImporter
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place

STAR_HEADERS = ("评定星级", "等级", "定级", "评定等级", "结果", "级别", "拟定星级", "拟评星级", "最终星级", "评定结果")


class StationsImporter(ModelImporter):
    model = Station
    other_models = (Unit, Place, Round)
    kind = "stations"
    title = "申报名单"
    rule = "import_stations"
    register = StationRegister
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
        """Yield the submitted applications of all rounds that are open for applications."""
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
        """Also refuse to undo an import of an earlier release that submitted existing drafts."""
        drafts = [f"{trace['title']}：请在申报页面退回。" for trace in traces if "old" in trace]
        return [*super().why_not_undo(traces), *drafts]

    def remove(self, instance: Station) -> None:
        db.session.execute(delete(Station).where(Station.id == instance.id))  # the database deletes its steps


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
        """Propose last year, since this year's stars come from rounds in this program."""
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
        register = PastStarRegister(today, years=years, default_year=day.year)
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

    def correct(self, instance: PastStar, values: dict[str, Any], confirmed: Confirmed) -> None:
        instance.star = values["star"]
        instance.source = values["source"]
        instance.bump()
