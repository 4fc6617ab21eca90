"""Final records, units that owe them, and rules of the office."""

from datetime import date

from sqlalchemy import delete, update

from tests.meetings.helpers import at, kinds_of
from tests.members.people import enrol
from tests.support.cast import account, unit
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.duties.queries import board_of, year_of
from xiqiao.meetings.models import Meeting, MeetingState, Sitting, Source
from xiqiao.meetings.settings import FREQUENCIES
from xiqiao.members.models import Post, PostKind
from xiqiao.operations.installation import Installation
from xiqiao.organisation.models import Unit
from xiqiao.rulebook.actions import change_rule

#: Year of the duties in these tests.
YEAR = 2026
WHOLE = year_of(date(YEAR, 1, 1))
SEATS = (PostKind.SECRETARY, PostKind.ORGANISATION_OFFICER, PostKind.PUBLICITY_OFFICER)


def bare(*, is_planned=False):
    """Remove duties, posts and planned events of the cast. `is_planned`: keep the events."""
    db.session.execute(update(Unit).values(enabled_on=None))
    unpublished = {"state": EventState.DRAFT, "published_at": None, "window_since": None, "window_until": None}
    if not is_planned:
        db.session.execute(update(Event).values(unpublished))
    db.session.execute(delete(Post))
    db.session.commit()


def enable(*names, on=date(YEAR, 1, 1)):
    for name in names:
        unit(name).enabled_on = on
    db.session.commit()


def begin(on):
    """Turn the demo into a real installation that began to use the system on that day."""
    installation = db.session.get_one(Installation, 1)
    installation.demo, installation.created_at = False, at(on)
    db.session.commit()


def final(short, on, *kinds, state=MeetingState.FINAL, title="会议", **more):
    """Store a final record of a unit, without roll and agenda."""
    sitting = Sitting(title=title, day=on, starts_at=at(on), kinds=kinds_of(*(kinds or ("members_meeting",))))
    meeting = Meeting(
        sitting=sitting,
        unit=unit(short),
        day=on,
        state=state,
        created_at=now(),
        created_by_name="冯月好",
        finalised_at=None if state in (MeetingState.DRAFT, MeetingState.AWAITING) else now(),
        voided_at=now() if state is MeetingState.VOID else None,
        void_reason="记错了" if state is MeetingState.VOID else "",
        **{"source": Source.HERE, **more},
    )
    db.session.add(meeting)
    db.session.commit()
    return meeting


def board(short="东一", shown=WHOLE):
    return board_of([unit(short).path], shown, all_records=True)


def sit_on_committee(short, people=3, since=date(YEAR, 1, 1)):
    """Fill the three posts of a committee with this number of people."""
    branch = unit(short)
    members = [enrol(f"{short}委员{number}", short=short) for number in range(people)]
    for number, kind in enumerate(SEATS):
        member = members[min(number, people - 1)]
        db.session.add(Post(unit_id=branch.id, member_id=member.id, kind=kind, since=since, basis="选举"))
    db.session.commit()


def unit_id(in_db, short):
    return in_db(lambda: unit(short).id)


def kind_id(in_db, key):
    return in_db(lambda: kinds_of(key)[0].id)


def grant(login, role, short):
    """Give a person one more role, from today on."""
    give_grant(account(login), role, unit(short), since=today(), until=None, reason="兼任", by=None, at=now())


def rule_changed(rule, value, since):
    change_rule(rule, value, since, source="镇", reason="通知", version=0, by=account("lin"), at=now())


def twice_a_month(kind, debtors, since):
    """Let the office ask for two of these meetings a month, and for nothing else but 支委会."""
    lines = [[kind, "month", 2, debtors, "镇"], ["committee_meeting", "quarter", 1, "with_committee", "镇"]]
    rule_changed(FREQUENCIES, lines, since)
