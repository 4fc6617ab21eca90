"""不计入应到会人数 that a 党员大会 approved for its own election (docs/rules.md#members-left-out).

The register has the ground and the consent of the 上级党组织. The record has only the statement that the meeting
approved it before it voted.
"""

from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from flask import url_for

from xiqiao.audit.record import audit_log
from xiqiao.calendar.models import Whose
from xiqiao.core.authority import Person, may
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance.models import Attendance, Presence, counts
from xiqiao.meetings.attendance.rolls import circle_of
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.records.roll_refresh import refresh_roll
from xiqiao.meetings.votes.actions import recount_vote
from xiqiao.meetings.votes.results import has_attendance_changed
from xiqiao.meetings.votes.rolls import left_out_people
from xiqiao.meetings.votes.rules import ELECTION, rule_at
from xiqiao.meetings.votes.voting import Figures, find_quorum
from xiqiao.meetings.workflow.next_steps import decision_basis
from xiqiao.members.facts import FactKind, fact_in_force, valid_facts
from xiqiao.members.register.fact_queries import facts_by_member, facts_of
from xiqiao.members.rolls import ground_awaiting_approval


class Absentee(NamedTuple):
    """Member who counts toward the quorum of an election and did not come, or whom the meeting has left out."""

    member_id: int
    name: str
    is_left_out: bool
    #: Label of the ground in the register, if only the approval of this meeting is missing; else "".
    ground: str
    #: URL at which the register is completed; "" if it is complete, or the person may not do so.
    register_url: str
    #: The register has an entry, but one that does not hold for this day.
    has_unfit_entry: bool


class LeftOutQuestion(NamedTuple):
    #: Sentence about the missing quorum; "" if enough people came.
    shortfall: str
    absentees: list[Absentee]
    #: People who came although the register leaves them out: name, and URL of that entry or "".
    attendees: tuple[tuple[str, str], ...]


def left_out_question(meeting: Meeting) -> LeftOutQuestion | None:
    """Return the people whom the recorder may leave out of an election; None if there is nothing to ask."""
    is_election = meeting.sitting.has_kind("committee_election")
    if not (is_election or any(vote.decision_key == ELECTION for vote in meeting.votes)):
        return None
    if circle_of(meeting) is not Whose.MEMBERS:
        return None
    lines = [
        line
        for line in meeting.attendance
        if line.member_id in (meeting.left_out_ids or ())
        or (line.is_entitled_to_elect and line.presence is Presence.ABSENT)
    ]
    shortfall = _shortfall_text(meeting)
    absentees = _absentees(meeting, lines)
    is_asked = any(shortfall or absentee.ground for absentee in absentees)
    attendees = tuple(_left_out_attendees(meeting))
    return LeftOutQuestion(shortfall, absentees if is_asked else [], attendees) if is_asked or attendees else None


def _left_out_attendees(meeting: Meeting) -> Iterator[tuple[str, str]]:
    for line in left_out_people(meeting.attendance, rule_at(meeting, ELECTION).rule):
        if line.was_there and line.member_id not in (meeting.left_out_ids or ()):
            entries = valid_facts(facts_of(line.member_id), FactKind.LEFT_OUT)
            if entry := next((entry for entry in entries if fact_in_force([entry], entry.kind, meeting.day)), None):
                back = url_for("minutes.edit", meeting_id=meeting.id, _anchor="finish")
                url = url_for("member_fact.correct", member_id=line.member_id, fact_id=entry.id, next=back)
                yield line.name, url if may("enrol_member", meeting.unit) else ""


def _shortfall_text(meeting: Meeting) -> str:
    if any(line.presence is None for line in meeting.attendance if line.is_entitled_to_elect):
        return ""
    rule = rule_at(meeting, ELECTION).rule
    people = counts(meeting.attendance, counts_online=rule.counts_online, electing=True)
    figures = Figures(people.entitled, people.entitled_present, members=people.expected, members_present=people.present)
    quorum = find_quorum(rule, figures)
    return "" if quorum.is_met else quorum.words


def _absentees(meeting: Meeting, lines: list[Attendance]) -> list[Absentee]:
    facts = facts_by_member([line.member_id for line in lines])
    arguments = {
        "kind": FactKind.LEFT_OUT.value,
        "on": meeting.day.isoformat(),
        "basis": decision_basis(meeting),
        "next": url_for("minutes.edit", meeting_id=meeting.id, _anchor="left-out"),
    }
    absentees = []
    for line in lines:
        entries = valid_facts(facts[line.member_id], FactKind.LEFT_OUT)
        ground = ground_awaiting_approval(entries, meeting.day)
        if not (ground or line.is_entitled_to_elect):  # the register leaves the person out without the statement
            continue
        entry = next((entry for entry in entries if entry.until is None or entry.until >= meeting.day), None)
        url = url_for("member_fact.add", member_id=line.member_id, **arguments)
        if entry:
            url = url_for("member_fact.correct", member_id=line.member_id, fact_id=entry.id, next=arguments["next"])
        absentees.append(
            Absentee(
                member_id=line.member_id,
                name=line.name,
                is_left_out=bool(ground) and line.member_id in (meeting.left_out_ids or ()),
                ground=ground.label if ground else "",
                register_url="" if ground or not may("enrol_member", meeting.unit) else url,
                has_unfit_entry=entry is not None and not ground,
            )
        )
    return absentees


def state_left_out(meeting: Meeting, member_id: int, *, is_left_out: bool, by: Person | None) -> None:
    """Note that the meeting left a member out before it elected, or undo that, and count its elections again.

    Raises RuleBroken unless the register has the ground and the consent by the day of the meeting.
    """
    refuse_settled(meeting)
    line = next((line for line in meeting.attendance if line.member_id == member_id), None)
    if line is None or circle_of(meeting) is not Whose.MEMBERS:
        raise RuleBroken("这个人不在这次党员大会的名册上，请刷新页面。")
    if is_left_out and not ground_awaiting_approval(facts_of(member_id), meeting.day):
        raise RuleBroken(f"请先在{line.name}的党员页面登记“不计入应到会人数”，写明开会当天或以前上级党组织同意的日期。")
    # A vote whose attendance has changed otherwise is left to the recorder, who has to check its ballots.
    elections = [vote for vote in meeting.votes if vote.candidates and not has_attendance_changed(vote, meeting)]
    other_ids = {*(meeting.left_out_ids or ())} - {member_id}
    meeting.left_out_ids = sorted(other_ids | {member_id} if is_left_out else other_ids) or None
    answer = "已通过" if is_left_out else "没有通过"
    audit_log("meeting.left_out_stated", by=by, about=meeting, name=line.name, answer=answer)
    refresh_roll(meeting, by=by)
    for vote in elections:
        if has_attendance_changed(vote, meeting):
            with suppress(RuleBroken):  # its figures do not fit the new roll, which the checks of the record then say
                recount_vote(meeting, vote, by=by)
