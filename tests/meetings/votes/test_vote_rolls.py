"""Who is counted at a vote: rights of the day, who was in the room at that minute, who was on the line."""

from datetime import date
from types import SimpleNamespace

import pytest

from tests.meetings.votes.helpers import RULES, field_refusal
from xiqiao.meetings.attendance.models import Attendance, Presence
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.votes.results import has_attendance_changed
from xiqiao.meetings.votes.rolls import VotingRoll, left_out_people, voting_roll, voting_roll_requiring_time
from xiqiao.meetings.votes.rules import DecisionRule
from xiqiao.members.rolls import RollStanding

#: Whether somebody counts in 应到, has a vote, and may elect.
FULL, PROBATIONARY, HOSTED = (True, True, True), (True, False, False), (False, False, False)


def line(number, rights=FULL, presence=Presence.PRESENT, **marks):
    is_expected, is_entitled, may_elect = rights
    return Attendance(
        member_id=number,
        name=f"党员{number}",
        is_expected=is_expected,
        is_entitled=is_entitled,
        is_entitled_to_elect=may_elect,
        presence=presence,
        **marks,
    )


ABSENTEE = line(3, presence=Presence.ABSENT)


def test_voting_roll_depends_on_the_rule_and_the_time_of_the_vote():
    lines = [line(1, arrived_minute=1215), line(2, left_minute=1215), line(3, presence=Presence.ONLINE)]
    lines += line(4, PROBATIONARY), line(5, HOSTED), line(6, HOSTED, None)
    people = first, second, third = (1, "党员1"), (2, "党员2"), (3, "党员3")
    assert voting_roll(lines, RULES["village_members"], 1214) == VotingRoll(4, 3, people, (second, third))
    assert voting_roll(lines, RULES["election"], 1215) == VotingRoll(4, 2, people, (first,))
    lines[0].is_left_out_of_admissions = True
    lines[1].is_entitled_to_elect = lines[2].is_entitled_to_elect = False
    decisions = ("resolution", "admission", "dismissal", "election", "villagers")
    assert [len(voting_roll(lines, RULES[key], None).entitled) for key in decisions] == [3, 2, 2, 1, 0]


@pytest.mark.parametrize(
    ("who", "decision", "words"),
    [
        (line(1, left_minute=0), "resolution", "minute: 党员1 00:00 离开，请填写表决时间"),
        (line(1, arrived_minute=0, left_minute=30), "committee", "党员1 00:00 到、00:30 离开，"),
        (line(1, PROBATIONARY, arrived_minute=0), "resolution", ""),
        (line(1, PROBATIONARY, arrived_minute=0), "village_members", "党员1 00:00 到，"),
        (line(1, presence=Presence.ONLINE, arrived_minute=0), "resolution", "党员1 00:00 到，"),
        (line(1, presence=Presence.ONLINE, arrived_minute=0), "election", ""),
        (line(1, arrived_minute=0), "villagers", ""),
        (line(1, PROBATIONARY, None), "resolution", ""),
        (line(1, PROBATIONARY, None), "village_members", "还有 1 人没有登记到会情况（党员1）"),
    ],
)
def test_vote_requires_attendance_marks_and_a_time_if_a_voter_came_late_or_left_early(who, decision, words):
    refused = field_refusal(voting_roll_requiring_time, [line(2), who], RULES[decision], None)
    assert words in refused if words else not refused


@pytest.mark.parametrize(
    ("lines", "decision", "has_changed"),
    [
        ([line(1), line(2, PROBATIONARY, Presence.ABSENT), ABSENTEE], "resolution", False),
        ([line(1), line(2, PROBATIONARY, Presence.ABSENT), ABSENTEE], "village_members", True),
        ([line(1), line(2, FULL, Presence.ABSENT), ABSENTEE], "resolution", True),
        ([line(1)], "resolution", True),
        ([line(3)], "village_consultation", False),
        ([line(1, presence=Presence.ABSENT), line(3)], "resolution", True),
        ([line(1, presence=None)], "resolution", True),
        ([line(1, left_minute=1200), ABSENTEE], "resolution", True),
    ],
)
def test_vote_detects_only_attendance_changes_that_matter_under_its_rule(lines, decision, has_changed):
    rule = RULES[decision]
    roll = voting_roll([line(1), line(2, PROBATIONARY), ABSENTEE], rule, 1200)
    vote = Vote(rule=DecisionRule("", "", rule.lines, date.min, "").as_json(), roll=roll.as_json(), minute=1200)
    assert has_attendance_changed(vote, SimpleNamespace(attendance=lines)) is has_changed


def test_late_arrival_counts_at_a_vote_with_a_later_time():
    roll = voting_roll_requiring_time([line(1, arrived_minute=1215)], RULES["resolution"], 1220)
    assert roll.present == ((1, "党员1"),)


@pytest.mark.parametrize(("decision", "numbers"), [("election", [2, 3]), ("resolution", [3]), ("villagers", [])])
def test_people_who_are_left_out_do_not_include_those_who_lost_their_vote(decision, numbers):
    under_discipline, out_of_elections, out_of_all = (True, False, False), (True, True, False), (False, False, False)
    all_rights = (FULL, under_discipline, out_of_elections, out_of_all)
    lines = [line(number, rights, standing=RollStanding.FULL) for number, rights in enumerate(all_rights)]
    assert [person.member_id for person in left_out_people(lines, RULES[decision])] == numbers
