"""Members, party days and 简录 of the branches outside the cast.

They are written in bulk, as copies of rows that the actions made: entering each by itself would double the first start.
"""

import random
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any
from uuid import uuid4

from sqlalchemy import func, inspect, select

from xiqiao.accounts.models import Account
from xiqiao.audit.models import canonical
from xiqiao.audit.record import actor_name
from xiqiao.calendar.events.series import series_to_unit
from xiqiao.calendar.models import Event, EventUnit, Kind, event_to_kind
from xiqiao.calendar.themes.queries import default_title
from xiqiao.core.clock import local
from xiqiao.core.dates import later
from xiqiao.core.db import Base, Model, db
from xiqiao.demo.cast_members import ELECTED_ON, ROSTER
from xiqiao.demo.material import progress
from xiqiao.demo.random_township import invent_member
from xiqiao.demo.record_maker import RecordMaker
from xiqiao.demo.story.calendar import PARTY_DAY, events_of
from xiqiao.demo.story.days import first_recorded_day
from xiqiao.demo.township import units_by_short_name
from xiqiao.meetings.external.actions import record_brief
from xiqiao.meetings.models import Meeting, MeetingVersion, Sitting, sitting_to_kind
from xiqiao.meetings.records.creation import Outline
from xiqiao.meetings.records.snapshot import content_in, digest_of
from xiqiao.meetings.search.index import index_sittings
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, Member, Post, PostKind, Standing
from xiqiao.members.party_age import party_age_start
from xiqiao.organisation.models import Term, Unit
from xiqiao.organisation.queries import branches
from xiqiao.organisation.settings import VILLAGE_TERM_YEARS
from xiqiao.rulebook.queries import in_force

Row = dict[str, Any]
#: Branch of the cast whose party days the others copy.
MODEL_BRANCH = "西一"
#: Least and most members. With seven full members a branch would need a 支委会 and its meetings.
SIZES = (4, 6)
#: Nobody joined later, so that all are full members and on every roll.
JOINED_BY = date(2022, 7, 1)
#: One branch in so many has not recorded its party day of last month.
ONE_BEHIND_IN = 25
#: Kinds that a party day also has in the first month of a quarter, and in December.
QUARTERLY_KINDS = ("members_meeting", "party_lecture")
YEARLY_KINDS = ("life_meeting", "member_review", "talk")


@dataclass(frozen=True)
class Branch:
    unit: Unit
    size: int
    is_behind: bool


def fill_branches(office: Account, at: datetime) -> None:
    """Enable the branches that are not, with members, a secretary, party days and the meetings of half a year."""
    progress.info("各支部")
    rng = random.Random(0)
    units = db.session.scalars(branches().where(Unit.enabled_on.is_(None))).all()
    filled = [
        Branch(unit, rng.randint(*SIZES), is_behind=number % ONE_BEHIND_IN == 0) for number, unit in enumerate(units, 1)
    ]
    for unit in units:
        unit.enabled_on = first_recorded_day(local(at).date())
    db.session.flush()
    _add_members(filled, rng, at)
    party_days = events_of(units_by_short_name()[MODEL_BRANCH], PARTY_DAY)
    _add_rows(series_to_unit, [{"series_id": party_days[0].series_id, "unit_id": unit.id} for unit in units])
    maker = RecordMaker(office, units[0], at)
    for party_day in party_days:
        event_ids = _copy_event(party_day, units)
        if party_day.day < local(at).date():
            _record(maker, party_day, dict(zip(filled, event_ids, strict=True)))


def _insert(model: type[Model], rows: Sequence[Row]) -> list[int]:
    """Store rows, and return their ids in the same order."""
    last_id = db.session.scalar(select(func.max(model.id))) or 0
    _add_rows(model.__table__, rows)  # with RETURNING, SQLite would get one statement for each
    return list(db.session.scalars(select(model.id).where(model.id > last_id).order_by(model.id)))


def _add_rows(table: Any, rows: Sequence[Row]) -> None:
    db.session.execute(table.insert(), rows)


def _columns(instance: Base) -> Row:
    """Return the values of an instance, without its id."""
    names = (column.key for column in inspect(type(instance)).column_attrs)
    return {name: getattr(instance, name) for name in names if name != "id"}


def _add_members(filled: Sequence[Branch], rng: random.Random, at: datetime) -> None:
    """Add members with their facts. The first of each branch is its secretary."""
    names = set(db.session.scalars(select(Member.name)))
    members: list[Member] = []
    for branch in filled:
        for _ in range(branch.size):
            while (person := invent_member(rng, set(), JOINED_BY))["name"] in names or not person["confirmed"]:
                continue
            names.add(person["name"])
            party_age_from = party_age_start(person["joined"], person["confirmed"])
            members.append(
                Member(**person, standing=Standing.FULL, branch_id=branch.unit.id, party_age_from=party_age_from)
            )
    db.session.add_all(members)
    db.session.flush()
    entry = {"basis": ROSTER, "entered_at": at, "entered_by_name": actor_name(None)}
    facts = [
        {"member_id": member.id, "kind": kind, "unit_id": unit_id, "since": on.first, "is_rough": on.is_rough, **entry}
        for member in members
        for kind, unit_id, on in (
            (FactKind.AFFILIATION, member.branch_id, member.confirmed),
            (FactKind.JOINED, None, member.joined),
            (FactKind.CONFIRMED, None, member.confirmed),
        )
        if on
    ]
    _add_rows(Fact.__table__, facts)
    secretaries = {member.branch_id: member.id for member in reversed(members)}
    post = {"kind": PostKind.SECRETARY, "since": ELECTED_ON, "basis": ROSTER}
    _add_rows(Post.__table__, [{**post, "unit_id": unit_id, "member_id": key} for unit_id, key in secretaries.items()])
    due_on = later(ELECTED_ON, years=in_force(VILLAGE_TERM_YEARS, ELECTED_ON))
    term = {"began_on": ELECTED_ON, "due_on": due_on, "basis": ROSTER}
    _add_rows(Term.__table__, [{**term, "unit_id": unit_id} for unit_id in secretaries])


def _copy_event(event: Event, units: Sequence[Unit]) -> list[int]:
    """Copy an event to each unit, and return the ids of the copies."""
    values = _columns(event)
    ids = _insert(Event, [{**values, "unit_id": unit.id, "uid": uuid4().hex} for unit in units])
    _add_rows(event_to_kind, [{"event_id": key, "kind_id": kind.id} for key in ids for kind in event.kinds])
    parts = [
        {"event_id": key, "unit_id": unit.id, "part": link.part}
        for key, unit in zip(ids, units, strict=True)
        for link in event.parts
    ]
    _add_rows(EventUnit.__table__, parts)
    return ids


def _kinds_on(day: date, maker: RecordMaker) -> list[Kind]:
    """Return the kinds of a party day, which a small branch joins with its other meetings."""
    is_first = day.month % 3 == 1 or day.replace(day=1) == first_recorded_day(local(maker.at).date())
    keys = ("party_day", *(QUARTERLY_KINDS if is_first else ()), *(YEARLY_KINDS if day.month == 12 else ()))
    return [maker.kinds[key] for key in keys]


def _record(maker: RecordMaker, party_day: Event, event_ids: Mapping[Branch, int]) -> None:
    """Enter the 简录 of a party day for the first branch, and copy it to the others."""
    last_month = later(local(maker.at).date().replace(day=1), months=-1)
    is_of_last_month = party_day.nominal is not None and party_day.nominal.replace(day=1) == last_month
    first, *others = (branch for branch in event_ids if not (branch.is_behind and is_of_last_month))
    kinds = _kinds_on(party_day.day, maker)
    outline = Outline(
        title=default_title(kinds),
        kinds=kinds,
        units=[first.unit],
        starts_at=party_day.starts_at,
        expected=first.size,
        present=first.size,
        kept_at="支部会议记录本",
    )
    meeting = record_brief(outline, is_another=True, by=maker.recorder, at=maker.day_after(party_day.day))
    meeting.sitting.event_id = event_ids[first]
    sitting = _columns(meeting.sitting)
    sitting_ids = _insert(Sitting, [{**sitting, "event_id": event_ids[branch]} for branch in others])
    _add_rows(sitting_to_kind, [{"sitting_id": key, "kind_id": kind.id} for key in sitting_ids for kind in kinds])
    index_sittings(db.session.connection(), sitting_ids)
    figures = [{"expected": branch.size, "present": branch.size - (maker.rng.random() < 0.3)} for branch in others]
    values = _columns(meeting)
    copies = [
        {**values, **counted, "sitting_id": key, "unit_id": branch.unit.id}
        for branch, key, counted in zip(others, sitting_ids, figures, strict=True)
    ]
    version = db.session.scalars(select(MeetingVersion).where(MeetingVersion.meeting_id == meeting.id)).one()
    versions = [
        {**_version_of(branch.unit, version, counted), "meeting_id": key}
        for branch, key, counted in zip(others, _insert(Meeting, copies), figures, strict=True)
    ]
    _add_rows(MeetingVersion.__table__, versions)


def _version_of(unit: Unit, model: MeetingVersion, figures: Row) -> Row:
    """Return the columns of a frozen version like `model`, with this unit and these figures."""
    content = content_in(model)
    text = canonical(
        content | {"unit": unit.name, "unit_short": unit.short_name, "figures": content["figures"] | figures}
    )
    return {**_columns(model), "content": text, "sha256": digest_of(text)}
