"""评分进度: which sheets and marks are still missing, as lists and as a grid. It never reveals points."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import compress
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.appraisal.models import Judge, Round, Station, StationState
from xiqiao.appraisal.paper_sheets.actions import sheets_under_way
from xiqiao.appraisal.queries import exclusion_reasons, judged_stations, teams_of
from xiqiao.appraisal.results.ledger import ASIDE
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.shared_marks.actions import shared_indicators, shared_lines
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import has_mark_of, is_counted, is_handed_in, items_to_mark
from xiqiao.appraisal.sheets.seats import is_to_score
from xiqiao.core.db import db
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.core.text.lists import grouped_rows


@dataclass(frozen=True)
class Progress:
    """Sheets and shared marks that are still missing in a round."""

    #: Judges who owe sheets, each with the stations.
    owed: list[tuple[Judge, list[Station]]]
    #: Number of missing collected marks, by station.
    uncollected: Mapping[Station, int]
    #: True if the rubric has any indicator that is collected.
    has_collected: bool
    #: Number of marks from 系统数据 that are still to be drawn (提取).
    undrawn: int

    @property
    def missing(self) -> int:
        """Count the missing sheets."""
        return sum(len(stations) for _, stations in self.owed)


def progress_of(round_: Round) -> Progress:
    """Return what the active judges and the collectors of a round still owe."""
    seats = select(Judge, Station).join(Judge.round).join(Station, Station.round_id == Round.id)
    owed = seats.where(Judge.round_id == round_.id, Judge.left_at.is_(None), is_to_score(), ~is_handed_in())
    lacking = [(line.station, indicator) for line in shared_lines(round_) for indicator in line.lacking]
    uncollected = Counter(station for station, indicator in lacking if indicator.is_collected)
    stations_by_judge = grouped_rows(
        db.session.execute(owed.order_by(Judge.id, tree_order(Station.unit_path), Station.id))
    )
    return Progress(
        owed=list(stations_by_judge.items()),
        uncollected=uncollected,
        has_collected=any(indicator.is_collected for indicator in shared_indicators(round_)),
        undrawn=len(lacking) - uncollected.total(),
    )


def incomplete_sheets(round_: Round) -> list[str]:
    """Return a message for each submitted sheet that counts but lacks a mark.

    This happens if 不适用 was withdrawn while the judge was recused, and the recusal was lifted later.
    """
    unmarked = db.session.execute(
        items_to_mark(round_.id)
        .with_only_columns(Station.name, Judge, Indicator.title)
        .join(ScoreSheet, ScoreSheet.station_id == Station.id)
        .join(ScoreSheet.judge)
        .where(Station.state == StationState.QUALIFIED, is_counted(), ~has_mark_of(Indicator.id))
        .order_by(tree_order(Station.unit_path), Station.id, Judge.id, Indicator.position)
    )
    titles = grouped_rows(((station, judge), title) for station, judge, title in unmarked)
    return [
        f"{judge.name}在{station}的评分表没有评“{'”、“'.join(missing)}”，请组长退回，由本人补评。"
        for (station, judge), missing in titles.items()
    ]


class GridCell(NamedTuple):
    """State of a judge's sheet for a station. It is empty if another team scores the station."""

    text: str = ""
    is_owed: bool = False
    is_handed_in: bool = False


class GridRow(NamedTuple):
    """Station with a cell for each judge, and the number of its missing collected marks."""

    station: Station
    cells: Sequence[GridCell]
    uncollected: int


class TeamTable(NamedTuple):
    """Part of a `ScoreGrid`: the stations of one team, with the judges who score any of them."""

    #: Empty if the table is the whole grid.
    title: str
    judges: Sequence[Judge]
    rows: Sequence[GridRow]
    owed_counts: Sequence[int]

    @property
    def uncollected(self) -> int:
        return sum(row.uncollected for row in self.rows)


@dataclass(frozen=True)
class ScoreGrid:
    """Table of sheets by station and judge, with the number of sheets that each judge still owes."""

    judges: Sequence[Judge]
    rows: Sequence[GridRow]
    #: In the order of `judges`.
    owed_counts: Sequence[int]
    #: Judges who left, and whose sheets count at stations that somebody, perhaps a substitute, still has to score.
    replaced: Sequence[Judge]

    @property
    def tables(self) -> list[TeamTable]:
        """Return a table for each team, and last one for stations that have none yet. Without teams there is one."""
        rows_by_team = grouped_rows((row.station.team, row) for row in self.rows)
        if not any(rows_by_team):
            return [TeamTable("", self.judges, self.rows, self.owed_counts)] if self.rows else []
        teams = sorted(rows_by_team, key=lambda team: (team is None, team))
        return [self._team_table(team, rows_by_team[team]) for team in teams]

    def _team_table(self, team: int | None, rows: Sequence[GridRow]) -> TeamTable:
        """Keep the columns of the team's judges, and of others who were added to one of its stations."""
        columns = list(zip(*(row.cells for row in rows), strict=True))
        is_kept = [
            (team is not None and judge.team == team) or any(cell.is_owed or cell.is_handed_in for cell in cells)
            for judge, cells in zip(self.judges, columns, strict=True)
        ]
        return TeamTable(
            f"第 {team} 组" if team else "还没有分组的站点",
            judges=list(compress(self.judges, is_kept)),
            rows=[row._replace(cells=list(compress(row.cells, is_kept))) for row in rows],
            owed_counts=[sum(cell.is_owed for cell in cells) for cells in compress(columns, is_kept)],
        )


def grid_of(round_: Round, progress: Progress) -> ScoreGrid:
    """Return the table of sheets, with incomplete stations first."""
    owed = {(judge.id, station.id) for judge, stations in progress.owed for station in stations}
    papers = {(paper.judge.id, paper.station.id) for paper in sheets_under_way(round_)}
    reasons = exclusion_reasons(round_)
    teams = teams_of(round_)
    sheets_left = _sheets_of_former_judges(round_)
    judges = [judge for judge in round_.judges if judge.is_active or judge.id in sheets_left]

    def cell(judge: Judge, station: Station) -> GridCell:
        if not judge.is_active:
            return GridCell(is_handed_in=True) if station.id in sheets_left[judge.id] else GridCell("已退出")
        if (judge.id, station.id) in owed:
            # 待复录: the sheet is on paper, and waits for a second copy that agrees.
            return GridCell("待复录" if (judge.id, station.id) in papers else "未提交", is_owed=True)
        if reason := reasons[station.id].get(judge.id):
            return GridCell(ASIDE[reason])
        # Nothing is owed, so the sheet is handed in, unless another team scores the station.
        return GridCell(is_handed_in=teams is None or judge.id in teams[station.id])

    rows = [
        GridRow(station, [cell(judge, station) for judge in judges], uncollected=progress.uncollected.get(station, 0))
        for station in judged_stations(round_)
    ]
    rows.sort(key=lambda row: not row.uncollected and not any(cell.is_owed for cell in row.cells))
    owed_by_judge = Counter(judge_id for judge_id, _ in owed)
    owed_station_ids = {station_id for _, station_id in owed}
    return ScoreGrid(
        judges,
        rows,
        owed_counts=[owed_by_judge[judge.id] for judge in judges],
        replaced=[judge for judge in judges if owed_station_ids.intersection(sheets_left.get(judge.id, ()))],
    )


def _sheets_of_former_judges(round_: Round) -> Mapping[int, Sequence[int]]:
    """Return the ids of the stations at which the sheets of judges who left still count, by judge id."""
    judge_ids = [judge.id for judge in round_.judges if not judge.is_active]
    if not judge_ids:
        return {}
    sheets = select(ScoreSheet.judge_id, ScoreSheet.station_id).where(ScoreSheet.judge_id.in_(judge_ids), is_counted())
    return grouped_rows(db.session.execute(sheets))
