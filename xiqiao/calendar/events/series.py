"""Series of events (系列活动): the table, its queries and dates, and the creation and preview of a new series."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from sqlalchemy import CheckConstraint, ColumnElement, ForeignKey, Index, Select, String, and_, func, or_, select, true
from sqlalchemy.orm import Mapped, composite, joinedload, mapped_column, relationship

from xiqiao.audit.record import actor_name
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.recurrence import Occurrence, Repeat, RepeatRule, Schedule, last_day_of
from xiqiao.calendar.days.working_days import Shift
from xiqiao.calendar.events.plan import Plan, write_shared_values
from xiqiao.calendar.events.record_hooks import required_kind_keys
from xiqiao.calendar.models import (
    OPEN_STATES,
    PARTY_DAY,
    Audience,
    Event,
    EventState,
    Kind,
    Planned,
    Theme,
    has_any_kind,
)
from xiqiao.calendar.settings import MONTHS_AHEAD
from xiqiao.core.authority import Person
from xiqiao.core.clock import start_of_day
from xiqiao.core.dates import later
from xiqiao.core.db import Model, Reference, Versioned, db, has_row, is_not_before, link_table
from xiqiao.core.display.formatting import day as day_text
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.lookups import one_or_404
from xiqiao.core.storage.cache import cached
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.core.times.times_of_day import clock_of
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import ids_inside
from xiqiao.resources.models import Lecturer, Place, Route

series_to_kind = link_table("series_to_kind", series_id="series.id", kind_id="event_kind.id")
#: Units that hold the series, each with an event of its own. The unit that plans it is `Series.unit_id`.
series_to_unit = link_table("series_to_unit", series_id="series.id", unit_id="unit.id")
#: Audience of a series that one unit holds. If several units hold it, each invites its own members instead.
series_to_audience = link_table("series_to_audience", series_id="series.id", unit_id="unit.id")
#: Members invited by name to each event, such as the team of a village's 驻点直联.
series_to_member = link_table("series_to_member", series_id="series.id", member_id="member.id", is_indexed=True)
#: Most events that are planned at once. A monthly series for 302 branches has about 3,900.
MOST_EVENTS = 5000
#: Most days of a series that are listed: a year of weeks.
DAYS_LISTED = 53
#: Most dates in a preview.
DATES_PREVIEWED = 12
#: Most titles of similar events in a preview.
SIMILAR_PREVIEWED = 3
MONTHLY = (Repeat.MONTHLY_DAY, Repeat.MONTHLY_WEEKDAY)


class Series(Model, Planned, Versioned):
    """系列: the template and the rule from which events are planned."""

    __table_args__ = (
        Index("ix_series_unit", "unit_id"),
        CheckConstraint("ends_minute > starts_minute AND starts_minute >= 0 AND ends_minute <= 1440", name="times"),
        CheckConstraint("capacity IS NULL OR capacity > 0", name="capacity_positive"),
        CheckConstraint("window_days >= 0 AND window_days <= 31", name="window_small"),
    )

    repeat: Mapped[Repeat]
    day: Mapped[int | None]
    week: Mapped[int | None]
    weekday: Mapped[int | None]
    month: Mapped[int | None]
    rhythm: Mapped[RepeatRule] = composite("repeat", "day", "week", "weekday", "month")
    shift: Mapped[Shift]
    since: Mapped[date]
    #: Last day; before `since` if the series was ended before it began.
    until: Mapped[date | None]
    #: Start and end, in minutes after midnight.
    starts_minute: Mapped[int]
    ends_minute: Mapped[int]
    #: Number of days by which a branch may move its own event in either direction.
    window_days: Mapped[int] = mapped_column(default=0)
    #: If false, the events are planned as drafts, and each branch publishes its own.
    is_published: Mapped[bool] = mapped_column(default=True)
    #: 下级全部党支部: `units` follows the branches below the planning unit (`series/holders.py`).
    is_for_all_branches: Mapped[bool] = mapped_column(default=False)
    #: Last day for which events exist. The nightly job continues from here.
    planned_until: Mapped[date]
    created_at: Mapped[datetime]
    created_by_name: Mapped[str] = mapped_column(String(64))
    #: The series that this one replaced from a date on.
    continues_id: Mapped[int | None] = mapped_column(ForeignKey("series.id"))

    unit: Mapped[Unit] = relationship(foreign_keys="Series.unit_id", lazy="selectin")
    theme: Mapped[Theme] = relationship(lazy="selectin")
    place: Mapped[Place | None] = relationship(lazy="joined")
    route: Mapped[Route | None] = relationship(lazy="joined")
    lecturer: Mapped[Lecturer | None] = relationship(lazy="joined")
    kinds: Mapped[list[Kind]] = relationship(
        secondary=series_to_kind, order_by=(Kind.position, Kind.id), lazy="selectin"
    )
    units: Mapped[list[Unit]] = relationship(secondary=series_to_unit, order_by=tree_order(Unit.path), lazy="selectin")
    audience_units: Mapped[list[Unit]] = relationship(
        secondary=series_to_audience, order_by=tree_order(Unit.path), lazy="selectin"
    )
    invitees: Mapped[list[Member]] = relationship(
        secondary=series_to_member, order_by=(Member.name_strokes, Member.id), lazy="selectin"
    )

    @property
    def reference(self) -> Reference:
        return Reference("series", self.id, self.title)

    @property
    def holders(self) -> list[Unit]:
        """Return the units that hold the series, without those that have ended."""
        return without_ended(self.units)

    @property
    def schedule(self) -> Schedule:
        return Schedule(self.repeat, self.shift, known_days())

    def hours_on(self, day: date) -> tuple[datetime, datetime]:
        """Return start and end on a day."""
        midnight = start_of_day(day)
        return midnight + timedelta(minutes=self.starts_minute), midnight + timedelta(minutes=self.ends_minute)

    @property
    def rhythm_text(self) -> str:
        """Return rule and hours in words: 每周二 15:00–18:30."""
        return f"{self.rhythm.as_text()} {clock_of(self.starts_minute)}–{clock_of(self.ends_minute)}"

    @property
    def gives_party_days(self) -> bool:
        """Return the same as `is_monthly_party_day`."""
        return self.has_kind(PARTY_DAY) and self.repeat in MONTHLY and self.audience is not Audience.INVITED

    def stands_in_for(self, other: Series, kind: Kind) -> bool:
        """Return whether this series gives its units meetings of the kind at least as often as the other does."""
        is_as_often = self.repeat.times_a_year >= other.repeat.times_a_year
        return self is not other and kind in self.kinds and self.audience is not Audience.INVITED and is_as_often

    @property
    def required_kinds(self) -> list[Kind]:
        """Return those of its kinds that a branch must hold. It needs no two series of them."""
        keys = {PARTY_DAY, *required_kind_keys()} if self.audience is not Audience.INVITED else set()
        return [kind for kind in self.kinds if kind.key in keys]

    @property
    def is_empty(self) -> bool:
        """Return whether the series was ended or replaced before it began."""
        return self.until is not None and self.until < self.since

    @property
    def span_text(self) -> str:
        """Return the days that tell the parts of a changed series apart: 2027年1月1日至2027年6月30日."""
        if self.is_empty:
            return f"原定{day_text(self.since)}起，没有开始"
        return f"{day_text(self.since)}至{day_text(self.until)}" if self.until else f"{day_text(self.since)}起"

    def overlaps(self, since: date, until: date | None) -> bool:
        """Return whether the series runs on one of these days. `until` is None for no end."""
        return max(since, self.since) <= min(until or date.max, self.until or date.max)


def is_monthly_party_day() -> ColumnElement[bool]:
    """SQL: the series gives its units a party day in each month."""
    return and_(
        Series.repeat.in_(MONTHLY), Series.audience != Audience.INVITED, Series.kinds.any(Kind.key == PARTY_DAY)
    )


@cached(Series, series_to_kind, Kind)
def has_monthly_series(on: date) -> bool:
    """Return whether any unit has a series of monthly party days that has not ended."""
    return has_row(select(Series.id).where(is_monthly_party_day(), is_not_before(Series.until, on)))


def parts_of(series: Series) -> list[Series]:
    """Return the series with all that it continues or that continue those, by their first days.

    Each change starts a new part. A part may be changed several times, so the parts form a tree.
    """
    first_id = series.id
    while former_id := db.session.scalar(select(Series.continues_id).where(Series.id == first_id)):
        first_id = former_id
    ids = [first_id]
    for part_id in ids:  # the list grows while it is read
        ids += db.session.scalars(select(Series.id).where(Series.continues_id == part_id))
    return list(db.session.scalars(select(Series).where(Series.id.in_(ids)).order_by(Series.since, Series.id)))


def series_or_404(series_id: int) -> Series:
    return one_or_404(select(Series), series_id)


def series_inside(paths: Sequence[str]) -> Select[Series]:
    """Select the series of the units at or below these paths, also those that a higher unit planned for them."""
    unit_ids = ids_inside(paths)
    is_inside = or_(Series.unit_id.in_(unit_ids), Series.units.any(Unit.id.in_(unit_ids)))
    return select(Series).where(is_inside).order_by(Series.id.desc())


def coming_days(series: Series, today: date) -> list[tuple[Event, int]]:
    """Return one event for each coming day of the series, with the number of units that hold theirs on it."""
    days = select(func.min(Event.id), func.count(Event.unit_id.distinct()))
    is_coming = (Event.series_id == series.id, Event.day >= today, Event.state != EventState.CANCELLED)
    next_days = days.where(*is_coming).group_by(Event.day).order_by(Event.day).limit(DAYS_LISTED)
    counts = dict(db.session.execute(next_days).all())
    events = select(Event).where(Event.id.in_(counts)).options(joinedload(Event.unit)).order_by(Event.day)
    return [(event, counts[event.id]) for event in db.session.scalars(events)]


def refusing_events(series: Series, today: date) -> list[Event]:
    """Return the coming events that could not follow the series, the earliest first."""
    events = select(Event).where(
        Event.series_id == series.id, Event.day >= today, Event.refusal != "", Event.state.in_(OPEN_STATES)
    )
    return list(db.session.scalars(events.options(joinedload(Event.unit)).order_by(Event.day).limit(DAYS_LISTED)))


def occurrences(series: Series, since: date, until: date) -> Iterator[Occurrence]:
    """Yield the dates from `since` to `until`.

    A date is skipped if days off move it to the day of another date or, in a weekly series, into the week of another.
    """
    schedule = series.schedule
    taken_days = set[date]()
    for nominal in series.rhythm.dates(since, until):
        actual = schedule.actual_date(nominal)
        is_duplicate = actual.day in taken_days or schedule.is_second_in_week(nominal, actual.day)
        if not is_duplicate:
            taken_days.add(actual.day)
            yield Occurrence(nominal, actual)


def units_served_before(old: Series, repeat: Repeat, since: date) -> set[int]:
    """Return the ids of the units that have an event of the series before `since`, in the period of that day.

    The series that `old` continues count too. A cancelled event does not count.
    """
    series_ids = [old.id]
    while former_id := db.session.scalar(select(Series.continues_id).where(Series.id == series_ids[-1])):
        series_ids.append(former_id)
    earlier = select(Event.unit_id).where(
        Event.series_id.in_(series_ids),
        Event.nominal >= repeat.period_start(since),
        Event.nominal < since,
        Event.state != EventState.CANCELLED,
    )
    return set(db.session.scalars(earlier))


def after_first_period(dates: Sequence[Occurrence], series: Series, since: date) -> list[Occurrence]:
    """Return the dates without the one in the week, month, quarter or year of `since`."""
    first_date = series.rhythm.date_in_period_of(since)
    return [occurrence for occurrence in dates if occurrence.nominal != first_date]


def checked_dates(series: Series, today: date) -> list[Occurrence]:
    """Return the dates up to the planning horizon. Raises RuleBroken if the series is invalid."""
    if series.until is not None and series.until < series.since:
        raise RuleBroken("结束日期早于开始日期。", "until")
    if series.ends_minute <= series.starts_minute:
        raise RuleBroken("结束时间应在开始时间之后。", "ends")
    if not series.units:
        raise RuleBroken("请选择由哪些单位举行。", "units")
    if series.audience is Audience.INVITED and not series.invitees:
        raise RuleBroken("还没有写明邀请谁。", "invitees")
    dates = list(occurrences(series, series.since, planning_horizon(series, today)))
    if not dates:
        raise RuleBroken("按这个周期没有日期，请核对开始和结束的日期。", "until")
    count = len(dates) * len(series.units)
    if count > MOST_EVENTS:
        raise RuleBroken(f"这样会一次排出 {count} 次活动，最多 {MOST_EVENTS} 次，请缩短时间。", "until")
    return dates


def planning_horizon(series: Series, today: date) -> date:
    """Return the last day for which events are planned now: a year ahead, or the end of the series."""
    last_day = later(max(series.since, today), months=MONTHS_AHEAD)
    return last_day if series.until is None else min(last_day, series.until)


@dataclass(frozen=True)
class SeriesPreview:
    """Preview of a series that is not saved yet."""

    dates: list[Occurrence]
    unit_count: int
    event_count: int
    #: Title and number of units of events of the same kinds on the same days; for a monthly series, in the same months.
    similar_events: list[tuple[str, int]]


def preview_of(series: Series, today: date, *, replaced: Series | None = None) -> SeriesPreview:
    """Return the preview of an unsaved series, ignoring the events of the series that it replaces.

    Raises RuleBroken if the series is invalid.
    """
    dates = checked_dates(series, today)
    if replaced and units_served_before(replaced, series.repeat, series.since) >= {unit.id for unit in series.holders}:
        dates = after_first_period(dates, series, series.since)
        if not dates:
            raise RuleBroken("这个周期里已经有过一次，以后没有日期了。", "since")
    days = [occurrence.actual.day for occurrence in dates]
    is_in_months = Event.day.between(days[0].replace(day=1), last_day_of(days[-1].year, days[-1].month))
    unit_count = func.count(Event.unit_id.distinct())
    similar = (
        select(Event.title, unit_count)
        .where(
            Event.unit_id.in_([unit.id for unit in (series.unit, *series.units)]),
            is_in_months if series.repeat in MONTHLY else Event.day.in_(days),
            Event.state != EventState.CANCELLED,
            has_any_kind(Event.kinds, series.kinds),
            Event.series_id.is_distinct_from(replaced.id) if replaced else true(),
        )
        .group_by(Event.title)
        .order_by(unit_count.desc())
    )
    return SeriesPreview(
        dates=dates[:DATES_PREVIEWED],
        unit_count=len(series.units),
        event_count=len(dates) * len(series.units),
        similar_events=[(title, count) for title, count in db.session.execute(similar.limit(SIMILAR_PREVIEWED))],
    )


def new_series(
    sample: Plan,
    rhythm: RepeatRule,
    *,
    shift: Shift,
    since: date,
    until: date | None,
    starts_minute: int,
    ends_minute: int,
    units: Sequence[Unit],
    window_days: int = 0,
    is_published: bool = True,
    is_for_all_branches: bool = False,
) -> Series:
    """Return an unsaved series with the values of a sample event, held by each of `units`."""
    series = Series(
        unit=sample.unit,
        audience_units=list(sample.audience_units),
        rhythm=rhythm,
        shift=shift,
        since=since,
        until=until,
        starts_minute=starts_minute,
        ends_minute=ends_minute,
        units=list(units),
        window_days=window_days,
        is_published=is_published,
        is_for_all_branches=is_for_all_branches,
    )
    write_shared_values(series, sample)
    return series


def add_series(series: Series, *, by: Person | None, at: datetime, today: date) -> None:
    """Save the series without its events."""
    series.planned_until = planning_horizon(series, today)
    series.created_at = at
    series.created_by_name = actor_name(by)
    db.session.add(series)
    db.session.flush()


def without_ended(units: Sequence[Unit]) -> list[Unit]:
    return [unit for unit in units if unit.ended_on is None]
