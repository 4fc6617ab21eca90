"""Queries for the duties of units and their fulfilment, and the table of waivers (免计)."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import date, datetime
from fractions import Fraction
from typing import Any

from sqlalchemy import CheckConstraint, ColumnElement, ForeignKey, String, UniqueConstraint, false, func, or_, select
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.calendar.models import Kind, Whose
from xiqiao.core.cache import cached
from xiqiao.core.db import NUMBERS_ONCE, Model, db, grouped_rows
from xiqiao.core.spans import Span, within
from xiqiao.core.text import day
from xiqiao.meetings.attendance import counts, unmarked
from xiqiao.meetings.committees import committees, overlapping, seated_on
from xiqiao.meetings.duties import (
    CountedRecord,
    Debtor,
    Duty,
    DutyBoard,
    DutyRule,
    DutyState,
    Finding,
    Period,
    Rules,
    Waived,
    duty_rules,
    of_period,
    owed,
    period_of,
    periods_between,
    periods_within,
    settle,
)
from xiqiao.meetings.kind_table import Rhythm, kind_names
from xiqiao.meetings.models import SETTLED, Meeting, MeetingState, Sitting, Source, sitting_to_kind
from xiqiao.meetings.policy import parent_path
from xiqiao.meetings.rolls import expected_by_roll, widest_circle
from xiqiao.meetings.settings import LEAST_PRESENT, OLDEST_MEETING
from xiqiao.meetings.votes.notation import Threshold
from xiqiao.members.models import Fact, Member, Post
from xiqiao.organisation.models import BRANCH_FORMS, Unit, UnitForm, UnitState
from xiqiao.organisation.queries import ids_inside, is_inside, merged_into
from xiqiao.rulebook.models import RuleRow
from xiqiao.rulebook.queries import in_force

#: Kinds of 三会一课 (支部工作条例, articles 11 to 16).
THREE_AND_ONE = ("members_meeting", "committee_meeting", "group_meeting", "party_lecture")
PARTY_DAY = ("party_day",)


class Waiver(Model):
    """免计 of a duty. `period_since`: first day of its month, quarter or year."""

    __tablename__ = "duty_waiver"
    __table_args__ = (
        UniqueConstraint("unit_id", "kind_key", "period_since"),
        CheckConstraint("length(reason) > 0", name="explained"),
        NUMBERS_ONCE,
    )

    unit_id: Mapped[int] = mapped_column(ForeignKey("unit.id"))
    kind_key: Mapped[str] = mapped_column(String(32))
    period_since: Mapped[date]
    reason: Mapped[str] = mapped_column(String(200))
    at: Mapped[datetime]
    by_name: Mapped[str] = mapped_column(String(64))


#: Tables on which duties depend, and tables that fulfil them, which change more often.
REGISTER = (Unit, UnitState, Member, Fact, Post, Waiver, RuleRow)
RECORDS = (Meeting, Sitting, sitting_to_kind, Kind)


def year_of(on: date) -> Period:
    return period_of(Rhythm.YEAR, on)


def rules_within(board_period: Period) -> Rules:
    return {period: duty_rules(period.since) for _, period in periods_within(board_period)}


def find_duty_rule(kind_key: str, since: date) -> tuple[DutyRule, Period] | None:
    """Return the rule for this kind of meeting, and its period that begins on that day."""
    candidates = ((rule, period_of(rule.rhythm, since)) for rule in duty_rules(since) if rule.kind_key == kind_key)
    return next(((rule, period) for rule, period in candidates if period.since == since), None)


def board_of(
    paths: Collection[str], period: Period, rules: Rules | None = None, *, all_records: bool = False
) -> DutyBoard:
    """Return the duties of these units and all units below them. `rules`: only these duties.

    `all_records`: also read void records and those that no duty asks for, to explain why they do not count. The period
    must then be a year.
    """
    first_day = in_use_since()
    if rules is None:
        return _cached_board(tuple(paths), period, all_records=all_records, first_day=first_day)
    return _settled_board(
        _owed_by(paths, period, rules), paths, period, rules=rules, all_records=all_records, first_day=first_day
    )


@cached(*REGISTER, *RECORDS)
def _cached_board(paths: Collection[str], period: Period, all_records: bool, first_day: date) -> DutyBoard:
    """Return a board with all duties. Cached, since that of the whole town takes longer than the rest of a page."""
    return _settled_board(
        _all_owed(paths, period),
        paths,
        period,
        rules=rules_within(period),
        all_records=all_records,
        first_day=first_day,
    )


@cached(*REGISTER)
def _all_owed(paths: Collection[str], period: Period) -> list[Duty]:
    return _owed_by(paths, period, rules_within(period))


def _owed_by(paths: Collection[str], period: Period, rules: Rules) -> list[Duty]:
    periods = [period, *rules]
    span = min(board_period.since for board_period in periods), max(board_period.until for board_period in periods)
    return owed(_debtors(paths, span), rules, _read_waivers(paths, span))


def _settled_board(
    duties: Sequence[Duty], paths: Collection[str], period: Period, rules: Rules, all_records: bool, first_day: date
) -> DutyBoard:
    records = _read_records(paths, period, rules=rules, all_records=all_records)
    return DutyBoard(
        duties=settle(duties, records, in_use_since=first_day), records=records, rules=rules, names=kind_names()
    )


def asked_period(paths: Collection[str], today: date) -> Period:
    """Return the time for which these units are asked for meetings, up to the end of this quarter.

    It begins when the first unit was enabled, but not before the first day of use or `OLDEST_MEETING`.
    """
    quarter = period_of(Rhythm.QUARTER, today)
    enabled = _first_enabled(tuple(paths))
    since = period_of(Rhythm.QUARTER, max(enabled or today, today - OLDEST_MEETING, in_use_since())).since
    since = min(since, quarter.before.since)
    return Period(since, (quarter.since.year - since.year) * 12 + quarter.since.month - since.month + quarter.months)


@cached(Unit)
def _first_enabled(paths: Collection[str]) -> date | None:
    return db.session.scalar(select(func.min(Unit.enabled_on)).where(is_inside(paths)))


def late_duties(paths: Collection[str], today: date) -> list[Duty]:
    """Return all late duties by due date, with those of units that were merged into these."""
    all_paths = with_merged(tuple(paths))
    return board_of(all_paths, asked_period(all_paths, today)).lacking(today, DutyState.LATE) if all_paths else []


@cached(Unit)
def with_merged(paths: tuple[str, ...]) -> tuple[str, ...]:
    """Return these paths and those of units that were merged into units inside them."""
    merged = select(Unit.path).where(Unit.id.in_(merged_into(ids_inside(paths))), ~is_inside(paths))
    return *paths, *db.session.scalars(merged.order_by(Unit.path))


def _debtors(paths: Collection[str], span: tuple[date, date]) -> Iterator[Debtor]:
    """Yield the branches and groups of that time. A group counts as enabled only while its branch is."""
    committee_spans = committees(ids_inside(paths), span)
    states_by_unit = grouped_rows((state.unit_id, state) for state in _read_states(paths, span))
    last_states = {unit_id: states[-1] for unit_id, states in states_by_unit.items()}
    enabled: dict[int, list[Span]] = {}
    for unit_id in sorted(last_states, key=lambda key: last_states[key].form is UnitForm.GROUP):  # branches first
        last_state = last_states[unit_id]
        stood = [(state.since, state.until) for state in states_by_unit[unit_id]]
        name = last_state.short_name
        is_group = last_state.form is UnitForm.GROUP
        if is_group:
            branch_spans = [
                part
                for state in states_by_unit[unit_id]
                for part in within((state.since, state.until), enabled.get(state.parent_id, ()))
            ]
            enabled[unit_id] = within((last_state.enabled_on or date.min, last_state.ended_on), branch_spans)
            branch = last_states.get(last_state.parent_id)
            if branch is not None and not name.startswith(branch.short_name):
                name = f"{branch.short_name}{name}"  # each branch may have a 第一小组
        else:
            enabled[unit_id] = (
                within((last_state.enabled_on, last_state.ended_on), stood) if last_state.enabled_on else []
            )
        if last_state.path.startswith(tuple(paths)):
            yield Debtor(
                unit_id=unit_id,
                name=name,
                is_group=is_group,
                stood=stood,
                enabled=enabled[unit_id],
                committee=committee_spans.get(unit_id, ()),
                path=last_state.path,
            )


def _read_states(paths: Collection[str], span: tuple[date, date]) -> Sequence[Any]:
    """Read the states of these units and their parent branches in that time, without 功能型党支部."""
    parent_paths = map(parent_path, paths)
    statement = (
        select(
            UnitState.unit_id,
            UnitState.since,
            UnitState.until,
            UnitState.form,
            UnitState.parent_id,
            Unit.short_name,
            Unit.path,
            Unit.enabled_on,
            Unit.ended_on,
        )
        .join(Unit, Unit.id == UnitState.unit_id)
        .where(
            or_(is_inside(paths), Unit.path.in_(parent_paths)),
            UnitState.form.in_((*BRANCH_FORMS, UnitForm.GROUP)),
            UnitState.is_functional.is_(False),
            *overlapping(UnitState, span),
        )
        .order_by(Unit.path, UnitState.since)
    )
    return db.session.execute(statement).all()


def _read_waivers(paths: Collection[str], span: tuple[date, date]) -> Waived:
    statement = select(Waiver.unit_id, Waiver.kind_key, Waiver.period_since, Waiver.reason).where(
        Waiver.unit_id.in_(ids_inside(paths)), Waiver.period_since.between(*span)
    )
    return {(row.unit_id, row.kind_key, row.period_since): row.reason for row in db.session.execute(statement)}


def _read_records(paths: Collection[str], period: Period, rules: Rules, all_records: bool) -> list[CountedRecord]:
    """Read the records with one query that has a row for each kind."""
    is_inside_paths = Meeting.unit_id.in_(ids_inside(paths))
    is_wanted = Meeting.day.between(period.since, period.until) if all_records else _is_owed_kind(rules)
    statement = (
        select(
            Meeting.id,
            Meeting.unit_id,
            Meeting.day,
            Meeting.state,
            Sitting.title,
            Meeting.source,
            Meeting.expected,
            Meeting.present,
            Kind.key,
            Kind.whose,
        )
        .join(Sitting, Sitting.id == Meeting.sitting_id)
        .join(sitting_to_kind, sitting_to_kind.c.sitting_id == Sitting.id)
        .join(Kind, Kind.id == sitting_to_kind.c.kind_id)
        .where(is_inside_paths, is_wanted)
        .order_by(Meeting.day, Meeting.id, Kind.position)
    )
    if not all_records:
        statement = statement.where(Meeting.state != MeetingState.VOID)
    rows_by_record = grouped_rows((row.id, row) for row in db.session.execute(statement))
    return list(_counted_records(rows_by_record.values()))


def _counted_records(records: Collection[Sequence[Any]]) -> Iterator[CountedRecord]:
    """Make each record from its rows, of which there is one for each kind."""
    committee_days = set()
    for rows in records:
        row = rows[0]
        has_typed_figures = row.source is not Source.HERE and row.present is not None
        if has_typed_figures and widest_circle([kind_row.whose for kind_row in rows]) is Whose.COMMITTEE:
            committee_days.add((row.unit_id, row.day))
    committee_sizes = seated_on(committee_days)
    for rows in records:
        row = rows[0]
        kinds = {kind_row.key: kind_row.whose for kind_row in rows}
        reasons: dict[str, str] = {}
        if row.state in SETTLED:
            size = committee_sizes.get((row.unit_id, row.day), 0) if row.source is not Source.HERE else 0
            reasons = too_few(kinds, expected=row.expected, present=row.present, on=row.day, committee_size=size)
        yield CountedRecord(
            meeting_id=row.id,
            unit_id=row.unit_id,
            day=row.day,
            state=row.state,
            kind_keys=tuple(kinds),
            title=row.title,
            source=row.source,
            too_few=reasons,
        )


def _is_owed_kind(rules: Rules) -> ColumnElement[bool]:
    """SQL: the rules ask for this kind of meeting in the period of the record."""
    sittings_with_kind = select(sitting_to_kind.c.sitting_id).join(Kind, Kind.id == sitting_to_kind.c.kind_id)
    conditions = []
    for period in rules:
        keys = {rule.kind_key for rule in of_period(rules[period], period)}
        sittings = sittings_with_kind.where(Kind.key.in_(keys))
        conditions.append(Meeting.day.between(period.since, period.until) & Meeting.sitting_id.in_(sittings))
    return or_(false(), *conditions)


def findings_of(meeting: Meeting) -> list[tuple[str, Finding]]:
    """Return the name of each kind of this record, with its finding."""
    board = board_of([meeting.unit.path], year_of(meeting.day), all_records=True)
    records = (record for record in board.records if record.meeting_id == meeting.id)
    return [(board.names[finding.kind_key], finding) for record in records for finding in board.findings(record)]


def completed(
    kind_keys: Collection[str], units: Sequence[Unit], since: date, until: date
) -> dict[int, tuple[int, int, tuple[str, ...]]]:
    """Map units to the numbers of held and owed meetings and a line for each duty, with all units below.

    Units without duties are left out. Only periods that lie wholly between the two days count.
    """
    rules = {
        period: [rule for rule in duty_rules(period.since) if rule.kind_key in kind_keys]
        for rhythm in Rhythm
        for period in periods_between(rhythm, since, until)
        if since <= period.since and period.until <= until
    }
    board = board_of([unit.path for unit in units], year_of(since), rules)
    unit_ids = {unit.id for unit in units}
    duties_by_unit: dict[int, list[Duty]] = defaultdict(list)
    for duty in board.duties:
        if not duty.why_not:
            for unit_id in unit_ids.intersection(map(int, duty.debtor.path.strip("/").split("/"))):
                duties_by_unit[unit_id].append(duty)
    return {
        unit_id: (
            sum(len(duty.met_by) for duty in duties),
            sum(duty.owed for duty in duties),
            tuple(_duty_text(duty, board.name(duty.rule)) for duty in duties),
        )
        for unit_id, duties in duties_by_unit.items()
    }


def _duty_text(duty: Duty, name: str) -> str:
    days = "、".join(day(record.day) for record in duty.met_by)
    return f"{duty.period.label} {duty.debtor.name} {name}：{days or '没有记录'}"


#: Registered function that returns the first day of use, if any.
_first_day_of_use: list[Callable[[], date]] = []


def register_first_day(first_day: Callable[[], date]) -> None:
    """Register the function that returns the first day on which the office used the system."""
    _first_day_of_use[:] = [first_day]


def in_use_since() -> date:
    """Return the first day of use. Nobody is asked for meetings that were due before."""
    return max((first_day() for first_day in _first_day_of_use), default=date.min)


def too_few(
    kinds: Mapping[str, Whose], expected: int | None, present: int | None, on: date, committee_size: int = 0
) -> dict[str, str]:
    """Map kinds to a sentence if too few people came for a meeting of that kind; empty if figures are missing.

    `kinds`: each with the people whom it invites; the figures are those of the widest circle. `committee_size`: on that
    day, the least 应到 for typed figures of a committee.
    """
    if expected is None or present is None or present >= max(expected, committee_size):
        return {}
    expected_text = f"当天名册上应到 {committee_size} 人" if committee_size > expected else f"应到 {expected} 人"
    expected = max(expected, committee_size)
    circle = widest_circle(kinds.values())
    reasons = {}
    for key, share, source in in_force(LEAST_PRESENT, on):
        least = Threshold(Fraction(share), is_strict=False)
        if kinds.get(key) is circle and not least.is_met(present, expected):
            reasons[key] = f"实到 {present} 人，未达到{expected_text}的{least.words}，不计入应开会议（{source}）。"
    return reasons


def shortfalls(meeting: Meeting) -> Iterator[str]:
    """Yield the sentences of `too_few` for a record that is being written, once everybody is marked."""
    if meeting.is_kept_here and unmarked(meeting.attendance):
        return
    kinds = {kind.key: kind.whose for kind in meeting.sitting.kinds}
    if meeting.is_kept_here:
        figures = counts(meeting.attendance)
        yield from too_few(kinds, expected=figures.expected, present=figures.present, on=meeting.day).values()
    else:
        size = 0
        if widest_circle(kinds.values()) is Whose.COMMITTEE:
            size = expected_by_roll(meeting.unit, meeting.sitting.kinds, meeting.day)
        reasons = too_few(
            kinds, expected=meeting.expected, present=meeting.present, on=meeting.day, committee_size=size
        )
        yield from reasons.values()


def duties_below(unit: Unit, rule: DutyRule, period: Period) -> Sequence[Duty]:
    """Return this duty of the unit and of all units below."""
    return board_of([unit.path], period, {period: [rule]}).duties


def lacking_duties(unit: Unit, rule: DutyRule, period: Period) -> list[Duty]:
    return [duty for duty in duties_below(unit, rule, period) if duty.lacking]


def duty_of(unit: Unit, rule: DutyRule, period: Period) -> Duty | None:
    """Return the duty of the unit itself; None if the rule does not apply to it."""
    return next((duty for duty in duties_below(unit, rule, period) if duty.debtor.unit_id == unit.id), None)
