"""连续六个月未到会. Such an absence can cost a membership (党章第九条), so any doubt sets a member apart."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import Select, func, or_, select
from sqlalchemy.orm import joinedload

from xiqiao.core.authority import Person
from xiqiao.core.db import db, is_not_before
from xiqiao.core.display.formatting import day
from xiqiao.core.text.characters import unspaced
from xiqiao.core.text.lists import grouped_rows
from xiqiao.core.times.spans import within, without
from xiqiao.imports.cells.names import name_alone
from xiqiao.meetings.attendance.member_year import could_attend
from xiqiao.meetings.attendance.models import ATTENDED, Attendance, Presence
from xiqiao.meetings.models import OPEN, SETTLED, Meeting, Sitting, Source
from xiqiao.meetings.queries import LISTED, visible_meetings, without_void
from xiqiao.members.facts import ENDED, GUEST_STAYS, FactKind, fact_in_force, is_in_force, valid_facts
from xiqiao.members.models import PRESENT, Fact, Member, Post
from xiqiao.organisation.models import UnitKind, path_order

Days = tuple[date, date]
_OPEN = "没有定稿的记录"


class LongAbsence(NamedTuple):
    member: Member
    #: None if no final record that the reader may see has her as present.
    last_present: date | None
    absences: Sequence[Attendance]
    #: Her 外出流动 during the six months.
    away: Sequence[Fact]
    #: Sorts of record that could show her present. Without any, all records agree that she never came.
    doubts: Sequence[str]

    @property
    def reasons_text(self) -> str:
        reasons = ("：".join(filter(None, (line.absence and line.absence.label, line.note))) for line in self.absences)
        return "；".join(dict.fromkeys(filter(None, reasons)))

    @property
    def make_ups_text(self) -> str:
        return "；".join(dict.fromkeys(line.make_up_text for line in self.absences if line.made_up_on))

    @property
    def away_text(self) -> str:
        return "；".join(day(fact.since) + (f"至{day(fact.until)}" if fact.until else "起") for fact in self.away)


def long_absences(reader: Person, members: Select[Member], days: Days) -> Iterator[LongAbsence]:
    """Yield the present members who were absent and never present in the final records that the reader may see.

    They keep their order. Only those count who belonged to their branch on all of these days.
    """
    readable = visible_meetings(reader).order_by(None)
    lines = readable.join(Meeting.attendance).where(Meeting.state.in_(SETTLED))
    presences = lines.where(Attendance.presence.in_(ATTENDED))
    absences = lines.where(Meeting.day.between(*days), Attendance.is_expected, Attendance.presence == Presence.ABSENT)
    present_ids = presences.where(Meeting.day.between(*days)).with_only_columns(Attendance.member_id)
    is_absentee = Member.id.in_(absences.with_only_columns(Attendance.member_id)) & Member.id.not_in(present_ids)
    absentees = db.session.scalars(members.where(Member.standing.in_(PRESENT), is_absentee)).all()
    ids = [member.id for member in absentees]
    is_theirs = Attendance.member_id.in_(ids)
    last_days = presences.where(is_theirs).with_only_columns(Attendance.member_id, func.max(Meeting.day))
    last_present = dict(db.session.execute(last_days.group_by(Attendance.member_id)).all())
    absence_lines = db.session.scalars(absences.where(is_theirs).with_only_columns(Attendance).order_by(Meeting.day))
    absences_by_member = grouped_rows((line.member_id, line) for line in absence_lines)
    all_facts = select(Fact).where(Fact.member_id.in_(ids), Fact.superseded_at.is_(None)).options(joinedload(Fact.unit))
    facts = grouped_rows((fact.member_id, fact) for fact in db.session.scalars(all_facts.order_by(Fact.since)))
    records = _DoubtfulRecords(readable, ids, days)
    for member in absentees:
        own_facts = facts[member.id]
        if _belonged_throughout(member, own_facts, days):
            yield LongAbsence(
                member,
                last_present=last_present.get(member.id),
                absences=absences_by_member[member.id],
                away=[fact for fact in valid_facts(own_facts, FactKind.AWAY) if within(days, _spans([fact]))],
                doubts=sorted(records.doubts(member, own_facts)),
            )


def _spans(facts: Iterable[Fact]) -> list[tuple[date, date | None]]:
    return [(fact.since, fact.until) for fact in facts]


def _belonged_throughout(member: Member, facts: Sequence[Fact], days: Days) -> bool:
    stays = (fact for fact in valid_facts(facts, FactKind.AFFILIATION) if fact.unit_id == member.branch_id)
    return not without(days, _spans(stays)) and not within(days, _spans(valid_facts(facts, *ENDED)))


class _DoubtfulRecords:
    """Records that could show one of these members present. Their marks are never read, so none can leak."""

    def __init__(self, readable: Select[Meeting], member_ids: Sequence[int], days: Days) -> None:
        self.first_day = days[0]
        records = without_void(select(Meeting)).where(Meeting.day.between(*days))
        self.readable_ids = set(
            db.session.scalars(readable.with_only_columns(Meeting.id).where(Meeting.day >= days[0]))
        )
        rolls = records.join(Meeting.attendance).where(Attendance.member_id.in_(member_ids))
        lines = db.session.execute(rolls.with_only_columns(Attendance.member_id, Meeting.id, Meeting.state))
        self.rolls = grouped_rows((member_id, (key, state)) for member_id, key, state in lines)
        lacks_marks = or_(Meeting.source != Source.HERE, Meeting.state.in_(OPEN))
        unmarked = db.session.scalars(records.where(lacks_marks).options(*LISTED))
        self.unmarked = grouped_rows(
            (meeting.unit.parent_id if meeting.unit.kind is UnitKind.PARTY_GROUP else meeting.unit_id, meeting)
            for meeting in unmarked
        )
        # 列席 is free text, and the chair or recorder need not be on the roll.
        columns = Meeting.id, Sitting.observers, Meeting.chair_id, Meeting.recorder_id
        heads = db.session.execute(records.join(Meeting.sitting).with_only_columns(*columns)).all()
        self.observers = {head.id: unspaced(head.observers) for head in heads if head.observers}
        self.led = grouped_rows((key, head.id) for head in heads for key in (head.chair_id, head.recorder_id))
        posts = select(Post).where(Post.member_id.in_(member_ids), is_not_before(Post.until, days[0]))
        self.posts = grouped_rows((post.member_id, post) for post in db.session.scalars(posts))

    def doubts(self, member: Member, facts: Sequence[Fact]) -> set[str]:
        records = self._records_of(member, facts)
        sorts = {sort if key in self.readable_ids else "您看不到的记录" for key, sort in records}
        enabled_on = member.branch and member.branch.enabled_on
        return sorts if enabled_on and enabled_on <= self.first_day else {*sorts, "支部启用本系统以前的记录"}

    def _records_of(self, member: Member, facts: Sequence[Fact]) -> Iterator[tuple[int, str]]:
        """Yield id and sort of each record that could show her present."""
        for key, state in self.rolls[member.id]:
            if state in OPEN or key not in self.readable_ids:
                yield key, _OPEN
        posts = self.posts[member.id]
        unit_ids = {key for fact in facts if fact.unit for key in path_order(fact.unit.path)}
        visits = valid_facts(facts, *GUEST_STAYS)
        for unit_id in unit_ids | {post.unit_id for post in posts}:
            for meeting in self.unmarked[unit_id]:
                is_guest = any(visit.unit_id == unit_id and is_in_force(visit, meeting.day) for visit in visits)
                # 编组 is often entered late, so a member without a 党小组 may have been at that of any.
                is_of_her_groups = meeting.unit_id != unit_id == member.branch_id
                is_ungrouped = is_of_her_groups and not fact_in_force(valid_facts(facts), FactKind.GROUP, meeting.day)
                if is_guest or is_ungrouped or could_attend(member, meeting, facts, posts):
                    yield meeting.id, _OPEN if meeting.is_open else "简录或导入的记录"
        name = unspaced(name_alone(member.name))
        for key in (*self.led[member.id], *(key for key, text in self.observers.items() if name in text)):
            yield key, "主持人、记录人或列席里有这个姓名的记录"
