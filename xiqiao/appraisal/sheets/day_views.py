"""今天的评分: one page with all stations that a judge scores, which works on phones without a network.

The page has the indicators but no marks. The phone stores marks itself: those that it has not sent yet, and those of
the server (`own_marks`). It caches the page only from a request with the header `KEEPS`.
"""

import json
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from types import SimpleNamespace
from typing import Any

from flask import Blueprint, Response, jsonify, request, url_for
from flask_login import current_user
from sqlalchemy import func, select
from sqlalchemy.orm import joinedload

from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.rounds.lifecycle import planned_end
from xiqiao.appraisal.rounds.site_visits import own_visits
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.rules_in_words import short_title
from xiqiao.appraisal.settings import REASON_PHRASES
from xiqiao.appraisal.sheets.cards import IndicatorCard, stretch_of
from xiqiao.appraisal.sheets.marks import MarkEntry, refuse_locked, refuse_other_sheet, token_for, token_of
from xiqiao.appraisal.sheets.models import Mark, Photograph, ScoreSheet, SharedMark
from xiqiao.appraisal.sheets.own_sheets import SheetLine, is_closed_for_marks, own_sheet, refusal_response, sheet_lines
from xiqiao.appraisal.sheets.queries import is_for_judges, judged_indicators, last_marks, own_judges, reopened_ids
from xiqiao.appraisal.sheets.submissions import submit_sheet, take_back, why_not_take_back
from xiqiao.core.authority import require
from xiqiao.core.clock import local, now, today
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.ids import new_nonce
from xiqiao.core.pages import cached_by_phones, page
from xiqiao.core.text import brief_day
from xiqiao.resources.models import Place
from xiqiao.rulebook.queries import in_force

#: Header of the request for the copy that a phone caches. Its value: the phone's time in milliseconds since 1970.
KEEPS = "X-Keeps-At"
#: Time for which a phone caches the page: from the evening before to the end of the day.
KEPT_SECONDS = 36 * 3600

day = Blueprint("day", __name__, url_prefix="/sheets/day")


def may_have_open_sheets(judge: Judge) -> bool:
    """Return whether this judge may have sheets to fill in. After the close these are returned ones."""
    switches = judge.round.switches
    return judge.is_active and (switches.scores or switches.corrects)


def is_to_fill_in(judge: Judge, line: SheetLine) -> bool:
    """Return whether the sheet is open: all while judges score, returned ones after the close."""
    switches = judge.round.switches
    return switches.scores or (switches.corrects and line.sheet is not None and line.sheet.is_returned)


@dataclass(frozen=True)
class DayLine:
    """Station on the page. `sheet_data`: data from which the scripts draw its sheet.

    `round_title`: only if the place is judged in two rounds. `unasked`: indicators that the judge does not mark.
    """

    line: SheetLine
    judge: Judge
    place: str
    round_title: str
    is_today: bool
    unasked: Sequence[IndicatorCard]
    sheet_data: Mapping[str, Any]


@day.get("")
@cached_by_phones(KEEPS, KEPT_SECONDS)
def show() -> Response:
    require("list_rounds")
    judges = [judge for judge in db.session.scalars(own_judges(current_user.id)) if judge.is_active]
    to_do = [(judge, line) for judge in judges for line in sheet_lines(judge) if is_to_fill_in(judge, line)]
    rounds = {judge.round for judge, _ in to_do}
    indicators = {round_.rubric_id or 0: judged_indicators(round_) for round_ in rounds}
    visited_today = set[int]()
    for visit, stations in own_visits(current_user.id).items():
        if visit.event.day == today():
            visited_today.update(station.id for station in stations)
    lines = list(_day_lines(to_do, indicators, visited_today))
    lines.sort(key=lambda day_line: (day_line.line.is_submitted, not day_line.is_today, day_line.line.done == 0))
    unfinished_rounds = {judge.round for judge, line in to_do if not line.is_submitted}
    rubrics = {}
    for rubric_id, rubric_indicators in indicators.items():
        rubrics[rubric_id] = [IndicatorCard(indicator, MarkEntry()) for indicator in rubric_indicators]
    return page(
        "appraisal/day.html",
        lines=lines,
        rubrics=rubrics,
        anywhere=SimpleNamespace(id=0),  # in addresses the scripts put the station in its place
        until=sorted(set(filter(None, map(planned_end, unfinished_rounds)))),
        phrases=in_force(REASON_PHRASES),
        stamp=new_nonce(),
        today=today(),
    )


def _day_lines(
    to_do: Sequence[tuple[Judge, SheetLine]], indicators: Mapping[int, Sequence[Indicator]], visited_today: set[int]
) -> Iterator[DayLine]:
    """Yield a line for each station. `indicators`: by id of the rubric. `visited_today`: ids of stations."""
    station_ids = [line.station.id for _, line in to_do]
    in_places = select(Place).join(Station).where(Station.id.in_(station_ids))
    places = {place.id: place for place in db.session.scalars(in_places)}
    stations_by_place = Counter(line.station.place_id for _, line in to_do)
    marks_for_all = _shared_marks(station_ids)
    photographs = _photograph_counts([line.sheet.id for _, line in to_do if line.sheet])
    for judge, line in to_do:
        station = line.station
        marks = marks_for_all[line.station.id]
        cards = [
            IndicatorCard(
                indicator,
                MarkEntry(),
                shared=marks.get(indicator.id),
                inapplicable=station.inapplicable.get(indicator.id),
                is_asked=indicator.id not in station.inapplicable and is_for_judges(indicator, marks),
            )
            for indicator in indicators[judge.round.rubric_id or 0]
        ]
        yield DayLine(
            line,
            judge,
            place=places[station.place_id].address or station.unit_name,
            round_title=short_title(judge.round.title) if stations_by_place[station.place_id] > 1 else "",
            is_today=station.id in visited_today,
            unasked=[card for card in cards if not card.is_asked],
            sheet_data=_sheet_data(judge, line, cards, photographs=photographs[line.sheet.id] if line.sheet else []),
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
    """Return the data from which the scripts of the page draw a sheet."""
    sheet = line.sheet
    stretch = stretch_of(cards)
    handed_in = sheet.submitted_at if sheet else None
    return {
        "rubric": judge.round.rubric_id,
        "token": token_of(sheet) if sheet else token_for(judge.id, line.station.id),
        "stretch": f"{stretch.numerator}/{stretch.denominator}",
        "asked": line.asked,
        "done": line.done,
        "submitted": _time_text(handed_in) if handed_in else "",
        "mends": sheet is not None and handed_in is not None and not why_not_take_back(sheet, now()),
        "only": sorted(reopened_ids(sheet)) if sheet else [],
        "photographs": dict(photographs),
    }


def _time_text(handed_in: datetime) -> str:
    """Return day and time, as a phone may show it on the next day."""
    return f"{brief_day(handed_in)} {local(handed_in):%H:%M}"


@day.get("/marks")
def own_marks() -> Response:
    """Return the last version of each mark on the judge's sheets, also if it was removed (没评)."""
    require("list_rounds")
    own_sheets = select(ScoreSheet).join(Judge).where(Judge.account_id == current_user.id, ScoreSheet.is_effective)
    sheets = db.session.scalars(own_sheets.options(joinedload(ScoreSheet.judge).joinedload(Judge.round))).all()
    open_sheets = {sheet.id: sheet for sheet in sheets if may_have_open_sheets(sheet.judge)}
    rows = db.session.scalars(select(Mark).where(Mark.sheet_id.in_(open_sheets)).order_by(Mark.number))
    last = {(mark.sheet_id, mark.indicator_id): mark for mark in rows}
    marks = [
        {
            "station": open_sheets[mark.sheet_id].station_id,
            "token": token_of(open_sheets[mark.sheet_id]),
            "indicator": mark.indicator_id,
            "number": mark.number,
            "entry": mark.entry,
            "reason": mark.reason,
        }
        for mark in last.values()
    ]
    return jsonify(account=current_user.public_id, marks=marks)


@day.post("/<int:station_id>/submission")
def hand_in(station_id: int) -> Response:
    """Hand in a sheet from a phone, perhaps hours later. `seen`: versions of the marks that the judge saw."""
    at = now()
    try:
        sheet = own_sheet(station_id, begins=True)  # not begun yet if there is nothing to mark
        refuse_other_sheet(sheet, request.form.get("token", ""))
        if sheet.is_draft:
            refuse_locked(sheet)
            if not _is_as_seen(sheet, request.form.get("seen", "")):
                return refusal_response("这张表在别处改过。请看一看，再提交。", 409)
        submit_sheet(sheet, drawn_from=sheet.version, by=current_user, at=at)
    except RuleBroken as error:
        return refusal_response(error.sentence, closed=is_closed_for_marks(station_id))
    handed_in = sheet.submitted_at or at
    return jsonify(sentence=_time_text(handed_in), mends=not why_not_take_back(sheet, at))


def _is_as_seen(sheet: ScoreSheet, seen: str) -> bool:
    """Return whether the marks have the versions that the phone saw. `seen`: JSON, by indicator id."""
    versions = {str(indicator_id): mark.number for indicator_id, mark in last_marks(sheet.id).items()}
    try:
        return bool(json.loads(seen) == versions)
    except (ValueError, RecursionError):
        return False


@day.post("/<int:station_id>/withdrawal")
def mend(station_id: int) -> Response:
    """Take the sheet back on the same day. A second tap changes nothing."""
    try:
        sheet = own_sheet(station_id)
        if sheet.submitted_at is not None:
            refuse_other_sheet(sheet, request.form.get("token", ""))
            take_back(sheet, by=current_user, at=now())
    except RuleBroken as error:
        return refusal_response(error.sentence)
    return jsonify(address=url_for("day.show"))
