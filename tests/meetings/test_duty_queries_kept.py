"""What is kept of the duties and what is reckoned anew agree, whatever was done in between, and in whichever order."""

import random
from datetime import date
from itertools import count

import pytest
from sqlalchemy import delete, select, update

from tests.cast import one
from tests.meetings.conftest import unit_named
from tests.meetings.duties import YEAR, enable, final
from tests.members.people import enrol, enter
from tests.turns import turn
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.transactions import reading
from xiqiao.meetings.duty_models import Waiver
from xiqiao.meetings.duty_queries import board_of, year_of
from xiqiao.meetings.models import Meeting, MeetingState, Sitting
from xiqiao.meetings.periods import Period
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Post, PostKind
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.settings import COMMITTEE_FROM
from xiqiao.organisation.units import create_unit
from xiqiao.rulebook.actions import change_rule

WHOLE, MONTH = year_of(date(YEAR, 1, 1)), Period(date(YEAR, 5, 1), 1)
number, chance = count(1), random.Random(f"acts in turn {turn()}")


def any_day():
    return date(YEAR, chance.randint(4, 6), chance.randint(1, 28))


def a_record():
    final("东一", any_day(), "party_day", "committee_meeting", expected=4, present=chance.randint(1, 4))


def a_draft_becomes_final():
    meeting = final("东二", any_day(), "party_day", state=MeetingState.DRAFT)
    meeting.state, meeting.finalised_at = MeetingState.FINAL, now()


def many_at_once():
    db.session.execute(update(Meeting).where(Meeting.day < date(YEAR, 5, 15)).values(unit_id=unit_named("西一").id))


def a_record_is_void():
    if meeting := db.session.scalars(select(Meeting).where(Meeting.state == MeetingState.FINAL)).first():
        meeting.state, meeting.voided_at, meeting.void_reason = MeetingState.VOID, now(), "重复"


def another_title():
    db.session.execute(update(Sitting).values(title=f"第 {next(number)} 次会议"))


def somebody_sits_on_the_committee():
    member, kind = enrol(f"委员{next(number)}", short="东一"), chance.choice(list(PostKind))
    db.session.add(Post(unit=unit_named("东一"), member=member, kind=kind, since=date(YEAR, 4, 1), basis="选举"))


def somebody_dies():
    enter(enrol(f"老党员{next(number)}", short="东一"), FactKind.DIED, f"{YEAR}-05-10")


def the_committee_is_gone():
    db.session.execute(delete(Post))


def a_waiver():
    key = {"unit_id": unit_named("东一").id, "kind_key": "party_day", "period_since": MONTH.since}
    db.session.execute(delete(Waiver))
    db.session.add(Waiver(**key, reason=f"防汛{next(number)}", at=now(), by_name="周小敏"))


def a_new_group():
    name = f"第{next(number)}小组"
    create_unit(UnitKind.PARTY_GROUP, f"东一支部{name}", name, unit_named("东一"), founded_on=date(YEAR, 3, 1))


def a_branch_is_enabled():
    enable(chance.choice(("东一", "东二", "西一")), on=any_day())


ACTS = (a_record, a_draft_becomes_final, many_at_once, a_record_is_void, another_title, somebody_sits_on_the_committee,
        somebody_dies, the_committee_is_gone, a_waiver, a_new_group, a_branch_is_enabled)  # fmt: skip


def boards(path, shown, all_records):
    """The kept one, and one that is reckoned anew, as for those who write."""
    kept = board_of([path], shown, all_records=all_records)
    with reading(only=False):
        return kept, board_of([path], shown, all_records=all_records)


def differing():
    db.session.rollback()
    with reading():
        asked = [(unit_named("东一").path, MONTH, False), ("/", WHOLE, True)]
        wrong = [each for each in asked if len({repr(board) for board in boards(*each)}) > 1]
        db.session.rollback()
    return wrong


@pytest.mark.both_engines
def test_it_is_reckoned_once_until_something_changes(context, statements):
    enable("东一")

    def reads():
        db.session.rollback()
        with reading(), statements() as seen:
            board_of(["/"], MONTH)
            db.session.rollback()
        return len([each for each in seen if each.startswith("SELECT")])

    first, again = reads(), reads()
    assert first > 6 > 3 > again
    final("东一", date(YEAR, 5, 8), "party_day")
    assert first > reads() > again, "the records alone are read anew"
    meeting = one(Meeting)
    meeting.bump()
    db.session.commit()
    assert reads() == again, "the version alone says nothing"


def test_what_is_kept_is_what_would_be_reckoned(context, person):
    enable("东一", "东二", "西一")
    acts = chance.sample(ACTS * 2, len(ACTS) * 2)
    for place, act in enumerate(acts):
        act()
        db.session.commit()
        assert differing() == [], [each.__name__ for each in acts[: place + 1]]
    change_rule(COMMITTEE_FROM, 1, MONTH.since, source="办公室", reason="试", drawn_from=0, by=person("lin"), at=now())
    db.session.commit()
    assert differing() == [], "another rule"
