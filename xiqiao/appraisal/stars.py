"""Load the stars of places, and register their later changes: checks, rectification, downgrade and removal."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime

from sqlalchemy import and_, exists, or_, select
from sqlalchemy.orm import joinedload

from xiqiao.appraisal.models import ChangeKind, PastStar, Round, StarChange, Station
from xiqiao.appraisal.results.models import Decision, Result, ResultSet, SetState
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.settings import VALID_YEARS
from xiqiao.appraisal.star_record import OVERDUE, TO_RECHECK, StarRecord, last_day
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.cache import cached
from xiqiao.core.clock import local
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.exceptions import Outdated, RuleBroken
from xiqiao.core.text import day
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place
from xiqiao.rulebook.models import RuleRow
from xiqiao.rulebook.queries import in_force

#: Changes of the star level. They need the minutes of a meeting and the confirmation of a second person.
LEVEL_CHANGES = (ChangeKind.DOWNGRADE, ChangeKind.REMOVAL, ChangeKind.CORRECTION)
#: Changes for which a person chooses the new level.
CHOSEN_LEVEL_CHANGES = (ChangeKind.DOWNGRADE, ChangeKind.CORRECTION)


def star_records(place_id: int | None = None) -> list[StarRecord]:
    """Return the stars of decided and of signed rounds, latest first, for one place or for all.

    The year of a round counts first, since its 定级 may be registered after the next year's list was signed.
    """
    has_stars = or_(Round.stage == Stage.DECIDED, and_(Round.signed_on.is_not(None), Round.stage != Stage.STOPPED))
    query = select(Station).join(Station.round).where(has_stars)
    if place_id is not None:
        query = query.where(Station.place_id == place_id)
    query = query.options(joinedload(Station.round), joinedload(Station.unit), joinedload(Station.place))
    stations = db.session.scalars(query.order_by(Round.year.desc(), Round.stage_since.desc(), Round.id.desc())).all()
    station_ids = [station.id for station in stations]
    decisions = _last_decisions(station_ids)
    rows = db.session.scalars(select(StarChange).where(StarChange.station_id.in_(station_ids)).order_by(StarChange.id))
    changes = grouped_rows((change.station_id, change) for change in rows)
    records: list[StarRecord] = []
    replacement_days: dict[int, date] = {}  # by place id
    for station in stations:
        decision = decisions.get(station.id)
        if decision:
            decided_on = _decided_on(station.round)
            star_record = StarRecord(
                station=station,
                decision=decision,
                changes=changes[station.id],
                decided_on=decided_on,
                valid_until=last_day(decided_on, years=in_force(VALID_YEARS, decided_on)),
                replaced_on=replacement_days.get(station.place_id),
            )
            records.append(star_record)
            replacement_days[station.place_id] = decided_on
    return records


def _last_decisions(station_ids: Sequence[int]) -> dict[int, Decision]:
    """Return the last decision for each station, by station id.

    A station that got no score because it had too few judges is omitted, so that its place keeps its earlier star.
    """
    query = select(Decision).where(Decision.station_id.in_(station_ids)).order_by(Decision.number)
    decisions = {decision.station_id: decision for decision in db.session.scalars(query)}
    starless_ids = [station_id for station_id, decision in decisions.items() if not decision.decided_star]
    if starless_ids:
        unscored = select(Result).join(ResultSet).where(ResultSet.state == SetState.VALID, Result.published.is_(None))
        for result in db.session.scalars(unscored.where(Result.station_id.in_(starless_ids))):
            if not result.is_vetoed:
                del decisions[result.station_id]
    return decisions


def _decided_on(round_: Round) -> date:
    """Return the day on which the stars took effect: that of the decision, else that of the signed list."""
    if round_.signed_on and round_.stage is not Stage.DECIDED:
        return round_.signed_on
    return local(round_.stage_since).date()


def present_records() -> list[StarRecord]:
    """Return the latest record of each place, even if the place got no star."""
    return [star_record for star_record in star_records() if star_record.replaced_on is None]


@cached(Round, Station, Unit, Place, Decision, ResultSet, Result, StarChange, RuleRow)
def reminder_counts(today: date) -> Mapping[str, int]:
    """Count the stars with a due yearly check and those with an overdue rectification, by reminder text."""
    valid_records = [star_record for star_record in present_records() if star_record.is_held(today)]
    return {
        TO_RECHECK: sum(star_record.is_recheck_due(today) for star_record in valid_records),
        OVERDUE: sum(star_record.is_overdue(today) for star_record in valid_records),
    }


def unconfirmed_changes() -> list[tuple[Station, StarChange]]:
    """Return the changes that a second person has to confirm."""
    if not db.session.scalar(select(exists().where(StarChange.takes_two, StarChange.confirmed_at.is_(None)))):
        return []
    return [
        (star_record.station, star_record.unconfirmed_change)
        for star_record in present_records()
        if star_record.unconfirmed_change
    ]


def change_star(
    station: Station,
    kind: ChangeKind,
    since: date,
    reason: str,
    *,
    star: int | None = None,
    deadline: date | None = None,
    minute: str = "",
    drawn_from: int | None,
    by: Person,
    at: datetime,
) -> StarChange:
    """Store a change of a star. A change of the level only takes effect after `confirm_change`.

    `star` is the new level of a downgrade or correction, and `deadline` is the last day of a rectification.
    `drawn_from` is the version of the star record. Raises Outdated, RuleBroken.
    """
    star_record = present_record(station)
    if drawn_from != star_record.version:
        raise Outdated
    _refuse_wrong_day(star_record, since, today=local(at).date())
    _refuse_impossible_kind(star_record, kind)
    if deadline and deadline <= since:
        raise RuleBroken("整改期限要晚于登记日期。", "deadline")
    star = _star_after(star_record, kind, star)
    change = StarChange(
        station_id=station.id,
        kind=kind,
        star=star,
        since=since,
        deadline=deadline,
        reason=reason,
        minute=minute,
        takes_two=kind in LEVEL_CHANGES or star != star_record.star,
        by_id=by.id,
        by_name=by.name,
        at=at,
    )
    db.session.add(change)
    db.session.flush()
    _record_change(station, change, by)
    return change


def _refuse_impossible_kind(star_record: StarRecord, kind: ChangeKind) -> None:
    if kind in star_record.possible_kinds:
        return
    if unconfirmed := star_record.unconfirmed_change:
        raise RuleBroken(f"上一次登记的{unconfirmed.kind.label}还没有复核。请先复核，或者撤销。")
    raise RuleBroken(f"这个站点的星级现在不能登记“{kind.label}”。")


def _refuse_wrong_day(star_record: StarRecord, since: date, today: date) -> None:
    """Refuse a change in the future, or before the decision or the last change."""
    if since > today:
        raise RuleBroken("日期在今天以后。", "since")
    if since < star_record.decided_on:
        raise RuleBroken("日期早于定级。", "since")
    if star_record.remaining_changes and since < star_record.remaining_changes[-1].since:
        raise RuleBroken("日期早于上一次登记。", "since")


def confirm_change(station: Station, change_id: int, *, by: Person, at: datetime) -> None:
    """Confirm a change as the second person, which puts it into effect."""
    change = present_record(station).unconfirmed_change
    if change is None or change.id != change_id:
        raise RuleBroken("这次登记已经复核，或者已经撤销。请重新打开页面。")
    if change.by_id == by.id:
        raise RuleBroken("登记和复核要由两个人办理。")
    change.confirmed_by_id = by.id
    change.confirmed_by_name = by.name
    change.confirmed_at = at
    _record_change(station, change, by)


def present_record(station: Station) -> StarRecord:
    """Return the star record of a station. Raises RuleBroken if there is none, or a later round replaced it."""
    star_record = next((other for other in star_records(station.place_id) if other.station.id == station.id), None)
    if star_record is None:
        raise RuleBroken("这一轮还没有定级。")
    if star_record.replaced_on:
        raise RuleBroken(f"这个站点{day(star_record.replaced_on)}已重新定级。请在最上面的一轮里办理。")
    return star_record


def _record_change(station: Station, change: StarChange, by: Person) -> None:
    record(
        "star.change_prepared" if change.is_waiting else "star.changed",
        by=by,
        about=station,
        kind=change.kind.label,
        star=STARS[change.star],
        reason=change.reason,
    )


def _star_after(star_record: StarRecord, kind: ChangeKind, chosen_star: int | None) -> int:
    if kind is ChangeKind.WITHDRAWAL:
        return replace(star_record, changes=star_record.remaining_changes[:-1]).star
    if kind is ChangeKind.REMOVAL:
        return 0
    if kind not in CHOSEN_LEVEL_CHANGES:
        return star_record.star
    if chosen_star not in star_record.possible_levels(kind):
        raise RuleBroken("请选择新的星级。", "star")
    return chosen_star


def past_stars_of(place_id: int) -> Sequence[PastStar]:
    query = select(PastStar).where(PastStar.place_id == place_id)
    return db.session.scalars(query.order_by(PastStar.year.desc())).all()
