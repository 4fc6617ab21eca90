"""Rows of 今天的评分: a judge's stations, with the data from which the page's scripts draw the sheets."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import func, select

from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.rounds.site_visits import own_visits
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.cards import IndicatorCard, stretch_of
from xiqiao.appraisal.sheets.marks import MarkEntry
from xiqiao.appraisal.sheets.models import Photograph, SharedMark
from xiqiao.appraisal.sheets.queries import is_for_judges, judged_indicators, own_judges, reopened_ids
from xiqiao.appraisal.sheets.sheet_lines import SheetLine, sheet_lines
from xiqiao.appraisal.sheets.submissions import why_not_take_back
from xiqiao.appraisal.sheets.tokens import token_for, token_of
from xiqiao.appraisal.texts import short_title
from xiqiao.core.clock import local, now, today
from xiqiao.core.db import db
from xiqiao.core.lists import grouped_rows
from xiqiao.core.text import brief_day
from xiqiao.resources.models import Place


def _is_to_fill_in(judge: Judge, line: SheetLine) -> bool:
    """Return whether the sheet belongs on the page. After scoring closes, only returned sheets do."""
    switches = judge.round.switches
    return switches.scores or (switches.corrects and line.sheet is not None and line.sheet.is_returned)


@dataclass(frozen=True)
class DayLine:
    """Station on the page. Its cards are blank, because the phone fills in the marks."""

    line: SheetLine
    judge: Judge
    place: str
    #: Empty unless the judge scores the same place in several rounds.
    round_title: str
    is_today: bool
    cards: Sequence[IndicatorCard]
    sheet_data: Mapping[str, Any]


def day_lines(account_id: int) -> list[DayLine]:
    """Return the judge's stations: unsubmitted sheets first, then today's visits first, then begun sheets first."""
    judges = [judge for judge in db.session.scalars(own_judges(account_id)) if judge.is_active]
    open_lines = [(judge, line) for judge in judges for line in sheet_lines(judge) if _is_to_fill_in(judge, line)]
    indicators = {round_: judged_indicators(round_) for round_ in {judge.round for judge, _ in open_lines}}
    visits = own_visits(account_id).items()
    visited_today = {station.id for visit, stations in visits if visit.event.day == today() for station in stations}
    station_ids = [line.station.id for _, line in open_lines]
    places_query = select(Place).join(Station).where(Station.id.in_(station_ids))
    places = {place.id: place for place in db.session.scalars(places_query)}
    rounds_per_place = Counter(line.station.place_id for _, line in open_lines)
    marks_for_all = _shared_marks(station_ids)
    photographs = _photograph_counts([line.sheet.id for _, line in open_lines if line.sheet])
    lines = []
    for judge, line in open_lines:
        station = line.station
        cards = [_blank_card(indicator, station, marks_for_all[station.id]) for indicator in indicators[judge.round]]
        day_line = DayLine(
            line=line,
            judge=judge,
            place=places[station.place_id].address or station.unit_name,
            round_title=short_title(judge.round.title) if rounds_per_place[station.place_id] > 1 else "",
            is_today=station.id in visited_today,
            cards=cards,
            sheet_data=_sheet_data(judge, line, cards, photographs=photographs[line.sheet.id] if line.sheet else []),
        )
        lines.append(day_line)
    return sorted(
        lines, key=lambda day_line: (day_line.line.is_submitted, not day_line.is_today, not day_line.line.done)
    )


def _blank_card(indicator: Indicator, station: Station, marks_for_all: dict[int, SharedMark]) -> IndicatorCard:
    return IndicatorCard(
        indicator,
        MarkEntry(),
        shared=marks_for_all.get(indicator.id),
        inapplicable=station.inapplicable.get(indicator.id),
        is_asked=indicator.id not in station.inapplicable and is_for_judges(indicator, marks_for_all),
    )


def _shared_marks(station_ids: Sequence[int]) -> Mapping[int, dict[int, SharedMark]]:
    """Return the marks that are the same for all judges, by station id and indicator id."""
    marks = defaultdict[int, dict[int, SharedMark]](dict)
    current = select(SharedMark).where(SharedMark.station_id.in_(station_ids), SharedMark.is_current)
    for mark in db.session.scalars(current):
        marks[mark.station_id][mark.indicator_id] = mark
    return marks


def _photograph_counts(sheet_ids: Sequence[int]) -> Mapping[int, list[tuple[int, int]]]:
    """Return pairs of indicator id and number of photographs, by sheet id."""
    query = select(Photograph.sheet_id, Photograph.indicator_id, func.count()).where(Photograph.sheet_id.in_(sheet_ids))
    rows = db.session.execute(query.group_by(Photograph.sheet_id, Photograph.indicator_id))
    return grouped_rows((sheet_id, (indicator_id, count)) for sheet_id, indicator_id, count in rows)


def _sheet_data(
    judge: Judge, line: SheetLine, cards: Sequence[IndicatorCard], photographs: Sequence[tuple[int, int]]
) -> dict[str, Any]:
    """Return the data from which the page's scripts draw a sheet."""
    sheet = line.sheet
    stretch = stretch_of(cards)
    handed_in = sheet.submitted_at if sheet else None
    return {
        "rubric": judge.round.rubric_id,
        "token": token_of(sheet) if sheet else token_for(judge_id=judge.id, station_id=line.station.id),
        "stretch": f"{stretch.numerator}/{stretch.denominator}",
        "asked": line.asked,
        "done": line.done,
        "submitted": handed_in_text(handed_in) if handed_in else "",
        # The judge can still take the sheet back.
        "mends": sheet is not None and handed_in is not None and not why_not_take_back(sheet, now()),
        "only": sorted(reopened_ids(sheet)) if sheet else [],
        "photographs": dict(photographs),
    }


def handed_in_text(handed_in: datetime) -> str:
    """Format the time of submission with its day, since a phone may still show it on the next day."""
    return f"{brief_day(handed_in)} {local(handed_in):%H:%M}"
