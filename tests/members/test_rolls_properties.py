"""Properties of the roll of a day, whatever facts the register has."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

from hypothesis import given
from hypothesis import strategies as st

from tests.members.roll_facts import HERE, OTHER, Fact, fact
from xiqiao.members.facts import FactKind as K
from xiqiao.members.facts import LeftOutClass, LeftOutScope
from xiqiao.members.rolls import RollStanding, known, roll_line, totals

days = st.dates(date(2020, 1, 1), date(2030, 12, 31))
moments = st.datetimes(datetime(2020, 1, 1), datetime(2030, 1, 1), timezones=st.just(UTC))  # noqa: DTZ001  # Hypothesis wants naive bounds


@st.composite
def any_fact(draw):
    kind = draw(st.sampled_from(list(K)))
    since = draw(days)
    until = draw(st.one_of(st.none(), st.integers(0, 900).map(lambda n: since + timedelta(days=n))))
    in_class = kind is K.LEFT_OUT
    entered = draw(moments)
    return Fact(
        kind,
        since,
        until,
        draw(st.sampled_from([HERE, OTHER])),
        draw(st.booleans()),
        draw(st.sampled_from(list(LeftOutClass))) if in_class else None,
        draw(st.sampled_from(list(LeftOutScope))) if in_class else None,
        draw(st.sampled_from(["", "同意"])),
        draw(st.sampled_from(["", "通过"])),
        "",
        entered,
        draw(st.one_of(st.none(), st.integers(1, 900).map(lambda n: entered + timedelta(days=n)))),
    )


histories = st.lists(any_fact(), max_size=8)


def line_of(facts, on, **more):
    return roll_line(1, "何秀英", facts, on, unit_ids={HERE}, **more)


def flags(line):
    rights = line.is_entitled, line.is_entitled_to_elect, line.is_left_out_of_admissions
    return (line.standing, line.belongs, line.is_expected, *rights)


@given(histories, days, any_fact())
def test_roll_of_a_day_ignores_facts_that_begin_after_it(facts, on, later):
    future = replace(later, since=on + timedelta(days=1), until=None, superseded_at=None)
    no_start = [entry for entry in facts if entry.kind not in (K.JOINED, K.CONFIRMED)]
    if future.kind in (K.JOINED, K.CONFIRMED):
        return  # that somebody joined later is what the roll of that day must say
    assert line_of([*no_start, future], on) == line_of(no_start, on)


@given(histories, moments, any_fact())
def test_register_as_known_at_a_given_time_ignores_facts_entered_later(facts, known_at, more):
    late = replace(more, entered_at=known_at + timedelta(seconds=1), superseded_at=None)
    assert known([*facts, late], known_at) == known(facts, known_at)


@given(histories, days, any_fact())
def test_earlier_roll_is_marked_as_corrected_only_if_a_later_entry_changes_it(facts, on, more):
    evening = datetime(on.year, on.month, on.day, 16, tzinfo=UTC)  # midnight in the township
    early = [replace(entry, entered_at=evening - timedelta(days=9), superseded_at=None) for entry in facts]
    late = replace(more, entered_at=evening + timedelta(seconds=1), superseded_at=None)
    before, after = line_of(early, on), line_of([*early, late], on)
    if before is not None and after is not None:
        assert after.is_corrected == (flags(before) != flags(after))


@given(histories, days, st.sampled_from([K.CONFIRMED, K.LEFT_PARTY, K.SUSPENDED, K.DISCIPLINARY_PROBATION, K.LEFT_OUT]))
def test_decision_of_a_meeting_changes_no_rights_at_that_meeting(facts, on, kind):
    facts = [entry for entry in facts if entry.kind is not kind]
    before, after = (line_of(history, on, at_meeting=True) for history in (facts, [*facts, fact(kind, on.isoformat())]))
    # Whether somebody who left is named depends upon when the first of the facts was entered.
    rights = [line and line.standing is not RollStanding.GONE and flags(line) for line in (before, after)]
    assert (rights[0] or None) == (rights[1] or None)


@given(histories, moments)
def test_superseding_a_fact_never_changes_the_register_as_known_earlier(facts, known_at):
    later = [replace(entry, superseded_at=known_at + timedelta(days=1)) for entry in known(facts, known_at)]
    assert known(later, known_at) == later


@given(histories, days)
def test_rights_on_a_roll_are_consistent_and_do_not_depend_on_the_order_of_facts(facts, on):
    line = line_of(facts, on)
    if line is None:
        return
    assert line.belongs or not line.votes
    assert line.votes or not line.is_entitled
    assert line.is_entitled or not line.is_entitled_to_elect
    assert line.is_expected or not line.is_entitled
    kinds = [(entry.kind, entry.since) for entry in known(facts, None)]
    if len(kinds) == len(set(kinds)):
        assert line_of(list(reversed(facts)), on) == line


@given(st.lists(histories, max_size=3), days)
def test_roll_totals_are_consistent(people, on):
    lines = [line for facts in people if (line := line_of(facts, on)) is not None]
    counts = totals(lines)
    assert counts.expected == counts.full + counts.probationary
    assert counts.expected >= counts.entitled >= counts.entitled_to_elect
