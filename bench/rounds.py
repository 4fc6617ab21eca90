"""Rounds of 星级评定 as large as the town's, and ten times that: told in verbs, but for their thousands of marks."""

import secrets
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import count, cycle, islice, product
from typing import Any, NamedTuple

from sqlalchemy import func, select
from sqlalchemy.orm import joinedload, selectinload

from bench.bulk import add
from xiqiao.accounts.models import Account, Grant
from xiqiao.appraisal.models import Judge, Round, Station, StationState
from xiqiao.appraisal.panel.actions import appoint_judge
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.rounds.planning import plan_round
from xiqiao.appraisal.rounds.rules import RoundRules, Star
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.entries import points_of
from xiqiao.appraisal.rubrics.indicators import IndicatorKind, Scale
from xiqiao.appraisal.rubrics.models import Category, Indicator, RubricVersion
from xiqiao.appraisal.rubrics.versions import make_rubric
from xiqiao.appraisal.sheets.models import Mark, ScoreSheet, SheetState
from xiqiao.appraisal.sheets.tokens import token_of
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.core.text.name_keys import pinyin_key
from xiqiao.demo.round_maker import entry_for, reload_round
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place, PlaceAccess, PlaceKind

SMALL, GREAT, SCORED, WAITING = "50 × 7 × 10", "120 × 7 × 22", "正在评分", "待提交"
#: How many sheets there are to hand in, one of them each time that it is measured; enough for 9 rounds.
READY = 400
PANEL = 7
#: A panel has 26 judges at most, so fifty sit in two.
CROWD, CROWDED = 50, ("五十人之一", "五十人之二")
RULES = RoundRules(stars=(Star(5, Decimal(90), 20), Star(4, Decimal(80), 40), Star(3, Decimal(70))), most=100)
KINDS = (
    (IndicatorKind.DEDUCT, {"per": Decimal("0.5")}),
    (IndicatorKind.MANUAL, {"step": Decimal("0.5")}),
    (IndicatorKind.COUNT, {"per": Decimal(1)}),
)


class Size(NamedTuple):
    """`drafts`: how many judges have filled in all and handed in nothing; the others have handed in all."""

    title: str
    stations: int
    indicators: int
    drafts: int = 0


def fill_rounds(scale: int) -> None:
    """Two closed ones with results, one being scored, one whose sheets are ready, and those that fifty judges score."""
    judges, places = bring_in_judges(), open_places(max(READY, 120 * scale))
    hold(Size(SMALL, 50, 10), judges[:PANEL], places)
    hold(Size(GREAT, 120 * scale, 22), judges[:PANEL], places)
    hold(Size(SCORED, 120 * scale, 22, drafts=1), judges[10 : 10 + PANEL], places)
    hold(Size(WAITING, READY, 22, drafts=1), judges[PANEL : PANEL + 3], places)
    fill_crowd(judges, places)


def fill_crowd(judges: Sequence[Account], places: Sequence[Place]) -> None:
    half = CROWD // 2
    for title, panel in zip(CROWDED, (judges[:half], judges[half:]), strict=True):
        hold(Size(title, 1, 22, drafts=half), panel, places)


def bring_in_judges() -> Sequence[Account]:
    """Make the judges `judge-1` and on, who can judge every village."""
    like = db.session.execute(select(Account.__table__).where(Account.login == "gu")).mappings().one()
    first = (db.session.scalar(select(func.max(Account.id))) or 0) + 1
    names = [(first + number, f"评委{number + 1}") for number in range(CROWD)]
    add(
        Account,
        (
            {
                **like,
                "id": key,
                "public_id": secrets.token_hex(8),
                "login": f"judge-{key - first + 1}",
                "name": name,
                "name_pinyin": pinyin_key(name),
                "phone": None,
                "member_id": None,
                "unit_id": None,
            }
            for key, name in names
        ),
    )
    top = db.session.scalars(select(Unit.id).where(Unit.parent_id.is_(None))).one()
    add(
        Grant,
        (
            {
                "account_id": key,
                "role": Role.JUDGE,
                "unit_id": top,
                "since": date(2024, 1, 1),
                "reason": "评委",
                "given_by_name": "岑安然",
                "given_at": now(),
            }
            for key, _ in names
        ),
    )
    found = select(Account).where(Account.login.startswith("judge-")).order_by(Account.id)
    return db.session.scalars(found).all()


def open_places(number: int) -> Sequence[Place]:
    """Service stations, one after the other of each unit."""
    units = list(db.session.scalars(select(Unit.id).order_by(Unit.id)))
    add(
        Place,
        (
            {
                "name": f"第 {place} 党群服务站",
                "search_key": "",
                "kind": PlaceKind.SERVICE_STATION,
                "unit_id": unit,
                "access": PlaceAccess.OPEN,
                "version": 1,
            }
            for place, unit in enumerate(islice(cycle(units), number), 1)
        ),
    )
    found = select(Place).where(Place.search_key == "").options(joinedload(Place.unit))
    return db.session.scalars(found.order_by(Place.id)).all()


def planned_round(title: str, rubric: RubricVersion, judges: Sequence[Account], places: Sequence[Place]) -> Round:
    """Plan a round with these judges, and with the places as qualified stations."""
    office = db.session.scalars(select(Account).where(Account.login == "zhou")).one()
    planned = Round(
        title=title,
        year=today().year,
        category=Category.STATION,
        since=date(today().year, 1, 1),
        until=today(),
        rules=RULES,
        rubric=rubric,
    )
    round_ = reload_round(plan_round(planned, by=office, at=now()))
    for number, judge in enumerate(judges):
        appoint_judge(round_, judge, background="", is_chair=number == 0, by=office, at=now())
    add(
        Station,
        (
            {
                "round_id": round_.id,
                "place_id": place.id,
                "unit_id": place.unit_id,
                "unit_path": place.unit.path,
                "name": place.name,
                "unit_name": place.unit.name,
                "state": StationState.QUALIFIED,
                "version": 1,
            }
            for place in places
        ),
    )
    return round_


def hold(size: Size, judges: Sequence[Account], places: Sequence[Place]) -> None:
    """Up to the scoring; and on to the results if all is handed in."""
    office = db.session.scalars(select(Account).where(Account.login == "zhou")).one()
    rubric = rubric_of(size.indicators, office)
    round_ = planned_round(size.title, rubric, judges, places[: size.stations])
    while round_.stage is not Stage.SCORING:
        advance(round_, version=round_.version, by=office, at=now())
    stations = db.session.scalars(select(Station.id).where(Station.round_id == round_.id).order_by(Station.id)).all()
    fill_sheets(stations, round_.judges[: size.drafts], SheetState.DRAFT, rubric.indicators)
    fill_sheets(stations, round_.judges[size.drafts :], SheetState.SUBMITTED, rubric.indicators)
    if not size.drafts:
        advance(reload_round(round_), version=round_.version, by=office, at=now())


def rubric_of(length: int, by: Account) -> RubricVersion:
    """Return a table with that many indicators for judges, 100 points in all."""
    name = f"{length} 项考评表"
    there = select(RubricVersion).where(RubricVersion.name == name).options(selectinload(RubricVersion.indicators))
    if found := db.session.scalars(there).first():
        return found
    points, over = divmod(100, length)
    lines = [
        DraftLine(
            str(number),
            f"第 {number // 5 + 1} 类",
            f"指标{number}",
            kind,
            Scale(Decimal(points + (number <= over)), **more),
            text="资料齐全、更新及时，每缺一项扣 0.5 分。",
        )
        for number, (kind, more) in enumerate(islice(cycle(KINDS), length), 1)
    ]
    return make_rubric(Category.STATION, name, lines, source="测速用", by=by, at=now())


def fill_sheets(
    stations: Sequence[int], judges: Sequence[Judge], state: SheetState, indicators: Sequence[Indicator]
) -> None:
    first = (db.session.scalar(select(func.max(ScoreSheet.id))) or 0) + 1
    sheets = list(enumerate(product(stations, judges), first))
    submitted_at = now() if state is SheetState.SUBMITTED else None
    add(
        ScoreSheet,
        (
            {
                "id": key,
                "station_id": station,
                "judge_id": judge.id,
                "state": state,
                "nonce": secrets.token_hex(16),
                "began_at": now(),
                "submitted_at": submitted_at,
                "version": 1,
            }
            for key, (station, judge) in sheets
        ),
    )
    add(Mark, (each for key, (station, judge) in sheets for each in marks(key, station + judge.id, indicators)))


def marks(sheet: int, number: int, indicators: Sequence[Indicator]) -> Iterator[dict[str, Any]]:
    """Yield the marks of a sheet, different for each sheet."""
    for position, indicator in enumerate(indicators):
        mark = entry_for(indicator, (number * 7 + position * number) % 4, position)
        yield {
            "sheet_id": sheet,
            "indicator_id": indicator.id,
            "number": 1,
            "entry": mark.entry,
            "reason": mark.reason,
            "points": points_of(indicator.kind, indicator.scale, mark.entry),
            "by_name": "评委",
            "at": now(),
        }


def known_rounds() -> dict[str, Any]:
    """Return ids of rounds, stations and sheets that the measured URLs need."""
    rounds = dict(db.session.execute(select(Round.title, Round.id)).all())
    small, great, scored, ready = (rounds[title] for title in (SMALL, GREAT, SCORED, WAITING))
    drafts = select(ScoreSheet).where(ScoreSheet.state == SheetState.DRAFT).join(ScoreSheet.station)
    sheet = db.session.scalars(drafts.where(Station.round_id == scored).order_by(ScoreSheet.id)).first()
    marked = select(Indicator.id).join(Round, Round.rubric_id == Indicator.rubric_id).where(Round.id == scored)
    filled = db.session.scalars(drafts.where(Station.round_id == ready))
    return {
        "small": small,
        "great": great,
        "scored": scored,
        "derived": db.session.scalar(select(func.min(Station.id)).where(Station.round_id == great)),
        "marked": sheet.station_id,
        "token": token_of(sheet),
        "marks": count(1),
        "indicator": db.session.scalar(marked.order_by(Indicator.position)),
        "filled": [{"station": each.station_id, "token": token_of(each)} for each in filled],
    }
