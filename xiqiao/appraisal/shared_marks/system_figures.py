"""系统数据: to draw (提取) a figure is to compute it and store it as a shared mark."""

import hashlib
import json
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from fractions import Fraction

from sqlalchemy import select

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.queries import judged_stations
from xiqiao.appraisal.rubrics.entries import points_of_rate
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.shared_marks.actions import store_version
from xiqiao.appraisal.sheets.models import SharedMark, SharedOrigin
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text.lists import grouped_rows
from xiqiao.organisation.data_sources import registered_sources


@dataclass(frozen=True)
class SystemFigure:
    """Freshly computed system data for a station and indicator, beside the mark that is stored."""

    station: Station
    indicator: Indicator
    stored_mark: SharedMark | None
    new_mark: SharedMark

    @property
    def has_changed(self) -> bool:
        """Return whether the data changed after they were drawn. Corrected marks never count as changed."""
        old = self.stored_mark
        new = self.new_mark
        if old is None or old.origin is not SharedOrigin.DATA:
            return False
        return (_rate_text(old), old.points, old.counted_from) != (_rate_text(new), new.points, new.counted_from)


def _rate_text(mark: SharedMark | None) -> str:
    return mark.entry if mark and mark.points is not None else "无数据"


def draw_figures(round_: Round, *, by: Person, at: datetime) -> None:
    """Draw missing system data for all stations. A station without data gets a mark 无数据."""
    _store_figures(round_, [figure for figure in _compute_figures(round_, at) if figure.stored_mark is None], by)


def _store_figures(round_: Round, figures: Sequence[SystemFigure], by: Person) -> None:
    """Store these figures as current marks. If there are any, log how many of them have data."""
    for figure in figures:
        figure.new_mark.by_name = by.name
        store_version(figure.new_mark, figure.station, figure.indicator, replaced=figure.stored_mark)
    if figures:
        count = sum(figure.new_mark.points is not None for figure in figures)
        audit_log("round.figures_drawn", by=by, about=round_.reference, count=count)


def _compute_figures(round_: Round, at: datetime) -> Iterator[SystemFigure]:
    """Compute the system data for each station and each indicator of that kind. Nothing is stored."""
    stations = judged_stations(round_)
    until = min(round_.until, local(at).date())  # duties that are not due yet must not count as missed
    for indicator in judged_indicators(round_):
        if indicator.kind is not IndicatorKind.AUTO:
            continue
        source = registered_sources()[indicator.scale.source]
        figures = source.count([station.unit for station in stations], round_.since, until)
        query = select(SharedMark).where(SharedMark.indicator_id == indicator.id, SharedMark.is_current)
        stored_marks = {mark.station_id: mark for mark in db.session.scalars(query)}
        for station in stations:
            mark = SharedMark(origin=SharedOrigin.DATA, note=f"{source.label}：无数据", at=at)
            done, due, listing = figures.get(station.unit_id, (0, 0, ()))
            if due:
                mark.entry = f"{done}/{due}"
                mark.note = f"{source.label} {mark.entry}"
                mark.points = points_of_rate(indicator.scale, Fraction(done, due))
                mark.listing = json.dumps(listing, ensure_ascii=False)
            yield SystemFigure(station, indicator, stored_mark=stored_marks.get(station.id), new_mark=mark)


def changed_figures(round_: Round, at: datetime) -> list[SystemFigure]:
    """Return the figures that changed after they were drawn. Once scoring has closed they are frozen."""
    return [figure for figure in _compute_figures(round_, at) if figure.has_changed] if round_.switches.scores else []


def outdated_figures(round_: Round, at: datetime) -> list[SystemFigure]:
    """Return the changed figures, without those of which only the list of records differs."""
    figures = changed_figures(round_, at)
    return [figure for figure in figures if _rate_text(figure.stored_mark) != _rate_text(figure.new_mark)]


def changes_text(figures: Sequence[SystemFigure]) -> str:
    """Name every station with its old and new figures: 东一服务站（0/1 变为 1/1）."""
    changes = grouped_rows(
        (figure.station, f"{_rate_text(figure.stored_mark)} 变为 {_rate_text(figure.new_mark)}") for figure in figures
    )
    return "、".join(f"{station.name}（{'，'.join(texts)}）" for station, texts in changes.items())


def figures_fingerprint(figures: Sequence[SystemFigure]) -> str:
    """Return a digest by which a button shows that the office saw just these changes."""
    return hashlib.sha256(changes_text(figures).encode()).hexdigest()[:16]


def draw_anew(round_: Round, *, by: Person, at: datetime, only: Collection[Station] | None = None) -> int:
    """Draw changed system data again, at all stations or `only` at these, and return how many changed."""
    if not round_.switches.scores:
        raise RuleBroken("评分已经结束，系统数据不再重新提取。")
    figures = [figure for figure in changed_figures(round_, at) if only is None or figure.station in only]
    _store_figures(round_, figures, by)
    return len(figures)
