"""The demonstration township can be told on any day: whatever chance decides, it obeys the rules."""

import random
from dataclasses import replace
from datetime import date

import pytest
from sqlalchemy import select

from tests.support.cast import person, unit
from tests.support.days import ago
from xiqiao.accounts.models import Account, Grant
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.queries import latest_publication
from xiqiao.appraisal.results.models import Objection, PublicationKind, Result
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rounds.stages import ORDER, Stage
from xiqiao.appraisal.sheets.models import ScoreSheet, SheetState
from xiqiao.appraisal.stars.queries import star_records
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.calendar.events.halls import hall_ids_of
from xiqiao.calendar.models import Event, EventChange, EventUnit
from xiqiao.core.clock import now, start_of_day, today
from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.demo.appraisal import make_rounds
from xiqiao.demo.calendar import CalendarMaker
from xiqiao.demo.meetings import hold_members_meeting
from xiqiao.demo.random_township import TownshipMaker
from xiqiao.demo.record_maker import RecordMaker
from xiqiao.demo.township import CAST, open_cast_account
from xiqiao.meetings.votes.enums import Outcome
from xiqiao.members.facts import contradictions
from xiqiao.members.models import Member, Sex
from xiqiao.members.register.derived_columns import update_derived_columns
from xiqiao.members.register.fact_queries import facts_of
from xiqiao.operations.installation import Installation
from xiqiao.organisation.models import Unit, UnitKind


class Fixed(random.Random):
    """Chance that always decides the same: this fate, so many days ago."""

    def __init__(self, fate: float, days: int) -> None:
        super().__init__(0)
        self.fate, self.days = fate, days

    def random(self) -> float:
        return self.fate

    def randint(self, a: int, b: int) -> int:
        return self.days


@pytest.mark.parametrize("days", [1, 100, 101, 300])
@pytest.mark.parametrize("fate", [0.01, 0.025, 0.035], ids=["away", "died", "moved"])
def test_generated_facts_of_a_recently_confirmed_demo_member_are_consistent(context, fate, days):
    def before(count):
        return PartialDate.of(ago(count))

    builder = TownshipMaker(Fixed(fate, days), "", now())
    branches = db.session.scalars(select(Unit).where(Unit.short_name.in_(["东一", "东二"])).order_by(Unit.id)).all()
    builder.branches = list(branches)
    life = {
        "name": "陆阿金",
        "sex": Sex.FEMALE,
        "birth": PartialDate(1990, 5),
        "joined": before(466),
        "confirmed": before(100),
        "phone": None,
    }
    [member] = builder.enrol([(life, None)], branches[1])
    builder.add_life_events([member])
    assert next(contradictions(facts_of(member.id), member.birth), None) is None


def test_roles_of_demo_accounts_start_in_the_year_of_the_demo_data(context):
    character = replace(CAST[-1], login="another", phone=None)
    new_year = date(today().year + 1, 1, 1)
    units = {name: unit(name) for name in (character.unit, character.role_at)}
    account = open_cast_account(character, units, start_of_day(new_year))
    assert db.session.scalar(select(Grant.since).where(Grant.account_id == account.id)) == new_year


@pytest.mark.own_app
def test_demo_has_an_appraisal_round_in_each_stage(context):
    """What is told obeys the rules, and every room of a round has something to show; so it is in the first days of a year,
    when its judges had their part in the years before. On PostgreSQL tests/appraisal/rounds/test_whole_round.py tells one.
    """
    installation = db.session.get_one(Installation, 1)
    installation.demo, installation.created_at = True, now()
    people = {account.login: account for account in db.session.scalars(select(Account))}
    make_rounds(people, start_of_day(date(today().year, 1, 3)))
    rounds = {round_.stage: round_ for round_ in db.session.scalars(select(Round).where(~Round.is_short))}
    assert set(rounds) == set(ORDER)
    results = valid_set(rounds[Stage.DELIBERATING])
    assert len(results.ledger.splitlines()) > 40
    stars = select(Result.computed_star).where(Result.set_id == results.id).order_by(Result.position)
    assert list(db.session.scalars(stars)) == [5, 4, 3]
    drafts = select(ScoreSheet).where(ScoreSheet.state == SheetState.DRAFT)
    assert len(db.session.scalars(drafts).all()) == 1
    objections = db.session.scalars(select(Objection).order_by(Objection.id))
    assert [each.is_open for each in objections] == [False, True, True]
    assert latest_publication(rounds[Stage.DECIDED].id, PublicationKind.CERTIFICATES)
    stars = {(each.listed_star, each.star) for each in star_records()}
    assert (4, 3) in stars, "one has lost a star since"


def test_bulk_created_demo_members_are_consistent_with_their_facts(context):
    maker = TownshipMaker(random.Random(0), "", now())
    maker.make_branch(UnitKind.COOPERATIVE_BRANCH, "东九", "东九支部", unit("樵东村"))
    members = db.session.scalars(select(Member).where(Member.branch_id == unit("东九").id)).all()
    assert len({member.group_id for member in members}) > 1
    for member in members:
        facts = facts_of(member.id)
        update_derived_columns(member, facts, today())
        assert not db.session.is_modified(member), member.name
        assert not list(contradictions(facts, member.birth)), member.name


def test_copied_demo_series_has_the_same_events_as_a_planned_series(context, monkeypatch):
    monkeypatch.setattr("xiqiao.demo.calendar._MOST_PLANNED", 2)
    maker = CalendarMaker({"zhou": person("zhou")}, now())
    units = [unit(name) for name in ("东一", "东二", "西一")]
    plan = replace(maker.plan("每月5日主题党日", today()), title="季度学习")
    maker.repeat(plan, RepeatRule(Repeat.QUARTERLY, day=15, month=1), today(), units)
    rows = (
        select(Event.starts_at, Event.state, Event.layer, EventUnit.part, EventChange.sentence)
        .join(Event.parts)
        .outerjoin(EventChange, EventChange.event_id == Event.id)
        .where(Event.title == "季度学习", EventUnit.unit_id == Event.unit_id)
    )
    _, planned, copied = (set(db.session.execute(rows.where(Event.unit_id == branch.id))) for branch in units)
    assert copied == planned != set()
    events = select(Event.id, Event.unit_id, Event.day, Event.hall_id).where(Event.title == "季度学习")
    rows = db.session.execute(events).all()
    assert [row.hall_id for row in rows] == hall_ids_of(rows)


def test_rejected_motion_of_the_large_demo_passes_the_check_of_its_text(context):
    maker = RecordMaker(person("feng"), unit("东一"), now())
    meeting = hold_members_meeting(maker, ago(20), is_rejected=True)
    assert (meeting.is_open, [vote.outcome for vote in meeting.votes]) == (False, [Outcome.FAILED])
