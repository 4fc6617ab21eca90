"""Changes of a star after its round: yearly checks, rectification, downgrade and removal.

Each change is a new row with day and reason. A change of the level needs the confirmation of a second person.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import NamedTuple

from sqlalchemy import Select, and_, exists, or_, select
from sqlalchemy.orm import joinedload

from xiqiao.appraisal.models import ChangeKind, PastStar, Round, StarChange, Station
from xiqiao.appraisal.results.models import Decision, Result, ResultSet, SetState
from xiqiao.appraisal.rounds.rules import LEVELS, STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.settings import VALID_YEARS
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.cache import cached
from xiqiao.core.clock import local
from xiqiao.core.dates import later
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text import day
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place
from xiqiao.rulebook.models import RuleRow
from xiqiao.rulebook.queries import in_force

TO_RECHECK = "待年度复核"
OVERDUE = "整改已逾期"
#: Changes that begin or end a rectification.
RECTIFYING = (ChangeKind.RECTIFY, ChangeKind.RECTIFIED, ChangeKind.DOWNGRADE, ChangeKind.REMOVAL)

#: Changes of the star itself, which need the minute of a meeting and a second person.
MINUTED = (ChangeKind.DOWNGRADE, ChangeKind.REMOVAL, ChangeKind.CORRECTION)


class StarSign(NamedTuple):
    """Reminder about a star. `kind`: style of its badge; `deadline`: last day of a rectification."""

    text: str
    kind: str = "warn"
    deadline: date | None = None


@dataclass(frozen=True)
class StarRecord:
    """Star of a place from one round, with its later changes in their order.

    `valid_until`: last day of the star. `replaced_on`: when a later round decided a new star; None for the latest one.
    """

    station: Station
    decision: Decision
    changes: Sequence[StarChange]
    decided_on: date
    valid_until: date
    replaced_on: date | None = None

    @property
    def version(self) -> int:
        """Return the version for forms, which grows with each change."""
        return len(self.changes) + 1

    @property
    def remaining_changes(self) -> Sequence[StarChange]:
        """Return the changes that were not withdrawn. Only the last one may still wait for its confirmation."""
        changes: list[StarChange] = []
        for change in self.changes:
            if change.kind is ChangeKind.WITHDRAWAL and not change.is_waiting:
                changes.pop()
            else:
                changes.append(change)
        return changes

    @property
    def valid_changes(self) -> Sequence[StarChange]:
        """Return the changes in force."""
        return [change for change in self.remaining_changes if not change.is_waiting]

    @property
    def unconfirmed_change(self) -> StarChange | None:
        """Return the change that a second person has to confirm."""
        return next((change for change in self.remaining_changes if change.is_waiting), None)

    @property
    def star(self) -> int:
        """Return the present star."""
        return self.valid_changes[-1].star if self.valid_changes else self.decision.decided_star

    def is_held(self, today: date) -> bool:
        """Return whether there is a valid star, at a place that is in use."""
        return bool(self.star) and today <= self.valid_until and self.station.place.is_in_use(today)

    @property
    def deadline(self) -> date | None:
        """Return the deadline of an open rectification. Checks do not end it."""
        last = next((change for change in reversed(self.valid_changes) if change.kind in RECTIFYING), None)
        return last.deadline if last else None

    @property
    def possible_kinds(self) -> list[ChangeKind]:
        """Return the kinds of changes that can be registered now."""
        if self.unconfirmed_change:
            return [ChangeKind.WITHDRAWAL]
        impossible = {
            ChangeKind.RECTIFIED: not self.deadline,
            ChangeKind.DOWNGRADE: self.star == LEVELS[-1],
            ChangeKind.WITHDRAWAL: not self.remaining_changes,
        }
        possible = ChangeKind if self.star else (ChangeKind.CORRECTION, ChangeKind.WITHDRAWAL)
        return [kind for kind in possible if not impossible.get(kind)]

    def due_change(self, today: date) -> ChangeKind | None:
        """Return the change that the office should register now."""
        if self.deadline:
            return ChangeKind.RECTIFIED
        return ChangeKind.RECHECK if self.is_recheck_due(today) else None

    def is_recheck_due(self, today: date) -> bool:
        """Return whether the last yearly check of a valid star, or its decision, is more than a year ago."""
        if not self.star or self.replaced_on or today > self.valid_until:
            return False
        rechecks = [change.since for change in self.valid_changes if change.kind is ChangeKind.RECHECK]
        return today > last_day(max(rechecks, default=self.decided_on), years=1)

    def is_overdue(self, today: date) -> bool:
        return self.deadline is not None and self.deadline < today

    def signs(self, today: date) -> Iterator[StarSign]:
        """Yield the reminders about the star."""
        if self.replaced_on:
            return
        if self.unconfirmed_change:
            yield StarSign(f"{self.unconfirmed_change.kind.label}待复核")
        if not self.star:
            return
        if today > self.valid_until:
            yield StarSign("已过有效期")
        if self.is_recheck_due(today):
            yield StarSign(TO_RECHECK)
        if self.is_overdue(today):
            yield StarSign(OVERDUE, "bad", self.deadline)
        elif self.deadline:
            yield StarSign("正在整改", deadline=self.deadline)


def star_records(place_id: int | None = None) -> list[StarRecord]:
    """Return the stars of decided rounds and of signed short ones, the latest first. `place_id`: only of this place."""
    has_stars = or_(Round.stage == Stage.DECIDED, and_(Round.signed_on.is_not(None), Round.stage != Stage.STOPPED))
    query = select(Station).join(Station.round).where(has_stars)
    if place_id is not None:
        query = query.where(Station.place_id == place_id)
    query = query.options(joinedload(Station.round), joinedload(Station.unit), joinedload(Station.place))
    stations = db.session.scalars(query.order_by(Round.stage_since.desc(), Round.id.desc())).all()
    station_ids = [station.id for station in stations]
    decisions = _last_decisions(station_ids)
    rows = db.session.scalars(select(StarChange).where(StarChange.station_id.in_(station_ids)).order_by(StarChange.id))
    changes = grouped_rows((change.station_id, change) for change in rows)
    records: list[StarRecord] = []
    replacement_days: dict[int, date] = {}  # by place; the stations are ordered from the latest round on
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
    """Return the last decision on each station.

    Stations that too few judges scored are left out, and keep their earlier star.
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
    """Return the day of the decision, or of the signatures if a short round had no notice."""
    if round_.signed_on and round_.stage is not Stage.DECIDED:
        return round_.signed_on
    return local(round_.stage_since).date()


def last_day(since: date, *, years: int) -> date:
    """Return the last day of a period of years. From 29 February it lasts until the end of February."""
    same_day = later(since, years=years)
    return same_day if same_day.day < since.day else same_day - timedelta(days=1)


def present_records() -> list[StarRecord]:
    """Return the latest record of each place, also if it got no star."""
    return [star_record for star_record in star_records() if star_record.replaced_on is None]


@cached(Round, Station, Unit, Place, Decision, ResultSet, Result, StarChange, RuleRow)
def due_by_sign(today: date) -> Mapping[str, int]:
    """Return the numbers of stars that are due for a check or overdue, by the text of their sign."""
    held = [star_record for star_record in present_records() if star_record.is_held(today)]
    return {
        TO_RECHECK: sum(star_record.is_recheck_due(today) for star_record in held),
        OVERDUE: sum(star_record.is_overdue(today) for star_record in held),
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
    by: Person,
    at: datetime,
) -> StarChange:
    """Store a change of a star. If it `takes_two`, it is valid after `confirm_change`. Raises RuleBroken.

    `star`: the new one, for a downgrade or correction. `deadline`: for 限期整改. `minute`: for `MINUTED`.
    """
    star_record = present_record(station)
    _refuse_wrong_day(star_record, since, today=local(at).date())
    is_withdrawal = kind is ChangeKind.WITHDRAWAL
    unconfirmed = star_record.unconfirmed_change
    if unconfirmed and not is_withdrawal:
        raise RuleBroken(f"上一次登记的{unconfirmed.kind.label}还没有复核。请先复核，或者撤销。")
    if kind not in star_record.possible_kinds:
        raise RuleBroken(f"这个站点的星级现在不能登记“{kind.label}”。")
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
        takes_two=kind in MINUTED or (is_withdrawal and star != star_record.star),
        by_id=by.id,
        by_name=by.name,
        at=at,
    )
    db.session.add(change)
    db.session.flush()
    _record_change(station, change, by)
    return change


def _refuse_wrong_day(star_record: StarRecord, since: date, today: date) -> None:
    """Refuse a change in the future, or before the decision or the last change."""
    if since > today:
        raise RuleBroken("日期在今天以后。", "since")
    if since < star_record.decided_on:
        raise RuleBroken("日期早于定级。", "since")
    if star_record.remaining_changes and since < star_record.remaining_changes[-1].since:
        raise RuleBroken("日期早于上一次登记。", "since")


def confirm_change(station: Station, change_id: int, *, by: Person, at: datetime) -> None:
    """Confirm a change as a second person, so that it is valid. Raises RuleBroken."""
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
    """Return the star of a station if it can still change.

    Raises RuleBroken if its round is not decided, or a later round replaced the star.
    """
    star_record = next((record for record in star_records(station.place_id) if record.station.id == station.id), None)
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
    """Return the star after a change."""
    if kind is ChangeKind.WITHDRAWAL:
        return replace(star_record, changes=star_record.remaining_changes[:-1]).star
    if kind is ChangeKind.REMOVAL:
        return 0
    return star_record.star if chosen_star is None else chosen_star


def past_stars_of(place_id: int) -> Sequence[PastStar]:
    query = select(PastStar).where(PastStar.place_id == place_id)
    return db.session.scalars(query.order_by(PastStar.year.desc())).all()


def past_years() -> Sequence[int]:
    return db.session.scalars(select(PastStar.year).distinct().order_by(PastStar.year.desc())).all()


def past_stars_in(year: int) -> Select[PastStar]:
    """Return the query for the imported stars of a year, the highest first."""
    query = select(PastStar).join(PastStar.place).options(joinedload(PastStar.place).joinedload(Place.unit))
    return query.where(PastStar.year == year).order_by(PastStar.star.desc(), Place.unit_id, Place.name)
