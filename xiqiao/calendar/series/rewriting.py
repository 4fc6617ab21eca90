"""Writing of the events of a new or changed series, unit by unit.

A change keeps the existing events, since they are in people's calendars: each moves to the new date in its own week,
month, quarter or year. Values that were changed by hand are kept, and a cancelled event stays cancelled. A period that
had its event before the change gets no second one. An event whose new date has passed keeps its day.

The request writes the events of the first units. A job writes the others in batches, to keep the write lock short.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import select

from xiqiao.accounts.models import Account
from xiqiao.calendar.bulk.queries import units_in_acts
from xiqiao.calendar.days.recurrence import Occurrence, Repeat, longer_period
from xiqiao.calendar.days.texts import event_time_text, short_day
from xiqiao.calendar.events.actions import apply_plan, drop_events
from xiqiao.calendar.events.announcing import tell_change
from xiqiao.calendar.events.series import Series, after_first_period, occurrences, units_served_before
from xiqiao.calendar.models import OPEN_STATES, Change, Event, EventState
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.calendar.series.events import keep_own_changes, new_series_event, plan_on, publish_with_series, set_window
from xiqiao.calendar.series.imported_days import replace_imported_days
from xiqiao.calendar.settings import MONTHS_AHEAD
from xiqiao.core.authority import Person
from xiqiao.core.clock import now, today
from xiqiao.core.db import db, row_or_none
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text.lists import grouped_rows
from xiqiao.jobs.models import Job, JobState
from xiqiao.jobs.queue import job, queue_job
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import unit_label

#: Kind of the job that writes the events of further units.
REWRITE = "calendar.series"
#: Kind of the job that writes the events of further branches that joined a series (`holders.py`).
JOIN = "calendar.series_join"
#: Approximate number of events that one transaction writes, which takes about a second.
BATCH_SIZE = 240


def is_to_come(event: Event, today: date) -> bool:
    """Return whether the event is neither cancelled nor held, and after today."""
    return event.state in OPEN_STATES and event.day > today


def _nominal(event: Event) -> date:
    return event.nominal or event.day


def paired_by_period(events: Sequence[Event], dates: Sequence[date], period: Repeat) -> dict[date, Event]:
    """Return the event for each date that has one in its period.

    Where a period has several events or dates, the nearest are paired, and cancelled events last.
    """
    dates_by_period = grouped_rows((period.period_start(day), day) for day in dates)
    pairs = [(event, day) for event in events for day in dates_by_period[period.period_start(_nominal(event))]]
    pairs.sort(key=lambda pair: (pair[0].state is EventState.CANCELLED, abs(_nominal(pair[0]) - pair[1])))
    events_by_date: dict[date, Event] = {}
    for event, day in pairs:
        if day not in events_by_date and event not in events_by_date.values():
            events_by_date[day] = event
    return events_by_date


@dataclass(frozen=True)
class Rewriting:
    """Replacement of the events of `old_series` by those of `series` from `since` on, unit by unit."""

    #: None only in jobs that an earlier release queued to end a series.
    series: Series | None
    since: date
    by: Person | None
    at: datetime
    today: date
    old_series: Series | None = None
    reason: str = ""
    #: False in a job, where nobody could read a refusal: an event that refuses the change then stays, with the reason.
    is_strict: bool = True

    def rewrite_units(self, unit_ids: Sequence[int], *, at_once: bool = False) -> None:
        """Plan the first of these units now, and queue a job for the others. With `at_once`, plan all now."""
        series = self.series
        dates = list(occurrences(series, series.since, series.planned_until)) if series else []
        # The old series may have had more dates, so each unit counts for at least a year of months.
        count = len(unit_ids) if at_once else max(1, BATCH_SIZE // max(len(dates), MONTHS_AHEAD))
        old_events = self._old_events(unit_ids[:count])
        units = {unit.id: unit for unit in series.holders} if series else {}
        old = self.old_series
        served_ids = units_served_before(old, series.repeat, self.since) if series and old else set()
        for unit_id in unit_ids[:count]:
            if series and unit_id in units:
                events = old_events.get(unit_id, [])
                is_served = unit_id in served_ids
                new_dates = after_first_period(dates, series, self.since) if is_served else dates
                kept_dates = self._kept_dates(series, events, is_served=is_served)
                self._rewrite_unit(series, units[unit_id], dates=[*new_dates, *kept_dates], events=events)
            else:  # the unit no longer holds the series
                self._drop_all(old_events.get(unit_id, []))
        if later_ids := unit_ids[count:]:
            queue_job(
                REWRITE,
                self.at,
                series_id=series.id if series else None,
                former_id=self.old_series.id if self.old_series else None,
                since=self.since.isoformat(),
                planned_until="",
                reason=self.reason,
                by_id=self.by.id if self.by else None,
                unit_ids=list(later_ids),
            )
        elif series and old is None and self.by and series.gives_party_days:
            replace_imported_days(series, dates, by=self.by, at=self.at)

    def _old_events(self, unit_ids: Sequence[int]) -> dict[int, list[Event]]:
        """Return each unit's events from `since` on, in the order of their dates."""
        if self.old_series is None:
            return {}
        events = select(Event).where(
            Event.series_id == self.old_series.id, Event.nominal >= self.since, Event.unit_id.in_(unit_ids)
        )
        loaded = db.session.scalars(events.options(*WHOLE_EVENTS).order_by(Event.nominal))
        return grouped_rows((event.unit_id, event) for event in loaded)

    def _kept_dates(self, series: Series, events: Sequence[Event], *, is_served: bool) -> list[Occurrence]:
        """Return an old date for the first and the last period, if the new date lies outside the series.

        `is_served` says that the first period had its event before `since`.
        """
        until = series.until or date.max
        kept: dict[date, Occurrence] = {}
        for nominal in (_nominal(event) for event in events if event.state is not EventState.CANCELLED):
            new_date = series.rhythm.date_in_period_of(nominal) or nominal
            is_second = is_served and series.repeat.period_start(nominal) <= self.since
            if series.since <= nominal <= until and not series.since <= new_date <= until and not is_second:
                kept.setdefault(new_date, Occurrence(nominal, series.schedule.actual_date(nominal)))
        return list(kept.values())

    def _rewrite_unit(self, series: Series, unit: Unit, dates: Sequence[Occurrence], events: list[Event]) -> None:
        """Move the unit's events to the new dates of their periods. Missing ones are made, and surplus ones dropped."""
        period = longer_period(series.repeat, (self.old_series or series).repeat)
        events_by_date = paired_by_period(events, [occurrence.nominal for occurrence in dates], period)
        unannounced_events = []
        for occurrence in sorted(dates, key=lambda occurrence: occurrence.nominal):
            event = events_by_date.get(occurrence.nominal)
            if event is None:
                event = new_series_event(series, unit, occurrence, by=self.by, at=self.at, is_strict=self.is_strict)
                db.session.add(event)
                unannounced_events.append(event)
                continue
            if event.state is EventState.DRAFT:
                unannounced_events.append(event)
            self._move(event, occurrence, series)
        self._drop_all(event for event in events if event not in events_by_date.values())
        if published := [event for event in unannounced_events if event.state is not EventState.DRAFT]:
            # One notice for each unit, with its first date.
            sentence = f"{series.rhythm.as_text()}，共 {len(published)} 次，第一次{event_time_text(published[0])}。"
            tell_change(published[0], Change.PUBLISHED, sentence, by=self.by, at=self.at)

    def _move(self, event: Event, occurrence: Occurrence, series: Series) -> None:
        """Move an event to a new date of the series, and publish a draft if the series is published.

        An event that is cancelled, held or not after today only joins the new series, and keeps its time.
        """
        event.series_id = series.id
        event.nominal = occurrence.nominal
        if self.old_series is None or not is_to_come(event, self.today):
            return
        actual = occurrence.actual
        event.refusal = ""
        event.is_provisional = actual.is_provisional and not event.is_own_way
        old_plan = plan_on(self.old_series, event.unit, event.day)
        new_plan = keep_own_changes(plan_on(series, event.unit, actual.day), event, old_plan=old_plan)
        subject = f"{unit_label(event.unit)}{short_day(event.day)}的一次"
        try:
            with db.session.begin_nested():
                apply_plan(event, new_plan, reason=self.reason, by=self.by, at=self.at, is_by_hand=False)
                set_window(event, actual.day, series.window_days)
                if event.state is EventState.DRAFT and series.is_published:
                    publish_with_series(event, self.at)
        except RuleBroken as error:
            if self.is_strict:
                raise RuleBroken(f"{subject}：{error.sentence}", error.field) from error
            event.refusal = error.sentence

    def _drop_all(self, events: Iterable[Event]) -> None:
        """Drop surplus events, except those that were moved by hand to a day before `since`."""
        to_drop = [
            event
            for event in events
            if is_to_come(event, self.today) and not (event.is_own_way and event.day < self.since)
        ]
        drop_events(to_drop, self.reason, by=self.by, at=self.at)


@job(REWRITE)
def continue_rewriting(
    series_id: int | None,
    former_id: int | None,
    since: str,
    planned_until: str,
    reason: str,
    by_id: int | None,
    unit_ids: list[int],
) -> None:
    """Write the events of further units, in a job. `former_id` is the old series; `planned_until` is not used."""
    rewriting = Rewriting(
        series=db.session.get_one(Series, series_id) if series_id else None,
        old_series=db.session.get_one(Series, former_id) if former_id else None,
        since=date.fromisoformat(since),
        reason=reason,
        by=row_or_none(Account, by_id),
        at=now(),
        today=today(),
        is_strict=False,
    )
    rewriting.rewrite_units(unit_ids)


def units_waiting(series: Series) -> int:
    """Count the units whose events the worker still has to write for this series."""
    queue = select(Job.arguments).where(Job.kind.in_((REWRITE, JOIN)), Job.state == JobState.WAITING)
    calls = db.session.scalars(queue)
    to_rewrite = sum(len(call["unit_ids"]) for call in calls if series.id in (call["series_id"], call.get("former_id")))
    return to_rewrite + units_in_acts(series)
