"""Figures of any day agree with the rolls of that day, whatever lives people led."""

import random
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.support.cast import unit
from tests.unit_pages.counting import D, figures
from xiqiao.core.clock import now, today
from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.core.text.name_keys import pinyin_key
from xiqiao.members.facts import FactKind as K
from xiqiao.members.models import Member, Sex, Standing
from xiqiao.members.party_age import party_age
from xiqiao.members.register.derived_columns import update_derived_columns
from xiqiao.members.register.fact_actions import new_fact, supersede
from xiqiao.members.register.fact_queries import facts_by_member
from xiqiao.members.register.roll_queries import roll
from xiqiao.members.rolls import RollStanding
from xiqiao.unit_pages.figures import NO_BIRTH, UNKNOWN, tables

AGES, PARTY_AGES = [31, 36, 41, 46, 51, 56, 61], [10, 20, 30, 40, 50]


def population(chance, size):
    """People with random lives in random branches, entered as rows so that odd orders occur too."""
    places = [unit(unit_name) for unit_name in ("东一", "东二", "西一", "机关一支部")]
    first = D("2018-01-01")

    def some_day(span=3400):
        return first + timedelta(days=chance.randrange(span))

    people = []
    for number in range(size):
        birth = date(chance.randint(1930, 2000), chance.randint(1, 12), 1)
        member = Member(
            name=f"众{number}",
            sex=chance.choice(list(Sex)),
            standing=Standing.PROBATIONARY,
            version=1,
            name_pinyin=pinyin_key("众"),
            name_strokes=f"{number:06}",
            birth=chance.choice([None, PartialDate.of(birth), PartialDate(birth.year, birth.month)]),
        )
        member.branch_id = places[0].id
        people.append(member)
    db.session.add_all(people)
    db.session.flush()

    for member in people:
        old = chance.random() < 0.3
        joined_on = some_day()
        joined_on = date(chance.randint(1960, 1990), chance.randint(1, 12), chance.randint(1, 28)) if old else joined_on

        def put(kind, since, until=None, place=None, is_rough=False, member=member):
            db.session.add(
                new_fact(member, kind, since, until=until, unit=place, is_rough=is_rough, basis="x", by=None, at=now())
            )

        begin = max(joined_on, some_day())
        for place in chance.sample(places, chance.randint(1, 3)):
            end = begin + timedelta(days=chance.randrange(900))
            put(K.AFFILIATION, begin, end, place)
            begin = end + timedelta(days=chance.choice([1, 1, 40]))
        if chance.random() < 0.9:
            put(K.JOINED, joined_on.replace(day=1) if old else joined_on, is_rough=old)
        if chance.random() < 0.7:
            put(K.CONFIRMED, joined_on + timedelta(days=366))
        for kind in (K.DIED, K.LEFT_PARTY):
            if chance.random() < 0.12:
                put(kind, some_day())
        for kind in (K.SUSPENDED, K.AWAY, K.HOSTED):
            if chance.random() < 0.25:
                since = some_day()
                put(
                    kind,
                    since,
                    since + timedelta(days=chance.randrange(700)),
                    chance.choice(places) if kind is K.HOSTED else None,
                )
    for member, facts in zip(people, lives_of(people), strict=True):
        if chance.random() < 0.2:
            old_fact = chance.choice(facts)
            another = new_fact(
                member,
                old_fact.kind,
                old_fact.since + timedelta(days=20),
                unit=old_fact.unit,
                until=old_fact.until and old_fact.until + timedelta(days=20),
                basis="x",
                by=None,
                at=now(),
            )
            supersede(old_fact, "更正", another, at=now())
    for member, facts in zip(people, lives_of(people), strict=True):
        update_derived_columns(member, facts, today())
    db.session.flush()


def lives_of(people):
    db.session.flush()
    return facts_by_member([member.id for member in people]).values()


def expected_band(years, steps):
    return max((step for step in (0, *steps) if step <= years), default=0)


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(4))
def test_figures_agree_with_the_roll_of_every_unit_on_every_day(context, seed):
    """The roll is computed for one person at a time, the figures for all at once: they must say the same."""
    chance = random.Random(seed)
    population(chance, 60)
    people = {member.id: member for member in db.session.scalars(select(Member))}
    for on in [D("2018-01-01") + timedelta(days=chance.randrange(3600)) for _ in range(8)]:
        branches = list(map(unit, ("东一", "东二", "西一", "机关一支部")))
        lines = {branch.id: roll(branch, on) for branch in branches}
        for branch in branches:
            census = figures(branch.short_name, on)
            belonging = [line for line in lines[branch.id] if line.belongs]
            assert census.people() == len(belonging)
            assert census.people(standing="full") == sum(line.standing is RollStanding.FULL for line in belonging)
            assert census.hosted == sum(line.standing is RollStanding.HOSTED for line in lines[branch.id])
            members = [people[line.member_id] for line in belonging]
            ages = [
                expected_band(party_age(member.birth, on) or 0, AGES) if member.birth else UNKNOWN for member in members
            ]
            for key in (UNKNOWN, 0, *AGES):
                assert census.people(age=key) == ages.count(key)
            years = [party_age(member.party_age_from, on) for member in members]
            party_ages = [UNKNOWN if member is None else expected_band(member, PARTY_AGES) for member in years]
            for key in (UNKNOWN, 0, *PARTY_AGES):
                assert census.people(party_age=key) == party_ages.count(key)
        town = figures("西樵镇", on)
        assert town.people() == sum(line.belongs for census in lines.values() for line in census)
        assert town.hosted == sum(line.standing is RollStanding.HOSTED for line in roll(unit("西樵镇"), on))


def test_each_figures_table_sums_to_the_total_number_of_members(context):
    population(random.Random(7), 60)
    census = figures("西樵镇", D("2026-07-01"))
    for _, rows, _ in tables(census)[1:]:
        assert sum(census.people(**values) for _, values in rows) == census.people()
    assert census.people(**NO_BIRTH[1]) > 0
