"""Who is counted at a vote: rights of the day, who was in the room at that minute, who was on the line."""

from types import SimpleNamespace

import pytest

from tests.meetings.test_voting import RULES
from tests.meetings.votes import refusal
from tests.members.test_rolls import DAY, FULL, HERE, OTHER, confirmed, fact, here, joined, left_out
from xiqiao.meetings.attendance import Attendance, Presence
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.votes.results import has_attendance_changed
from xiqiao.meetings.votes.rolls import VotingRoll, voting_roll, voting_roll_requiring_time
from xiqiao.meetings.votes.rules import DecisionRule
from xiqiao.members.facts import FactKind as K
from xiqiao.members.facts import LeftOutScope
from xiqiao.members.rolls import roll_line


def line(number, facts=FULL, presence=Presence.PRESENT, **more):
    """Somebody's line of the roll of 15 June 2026, as their facts make it."""
    found = roll_line(number, f"党员{number}", facts, DAY, unit_ids={HERE})
    return Attendance(
        member_id=number,
        name=found.name,
        standing=found.standing,
        is_expected=found.is_expected,
        is_entitled=found.is_entitled,
        is_entitled_to_elect=found.is_entitled_to_elect,
        is_left_out_of_admissions=found.is_left_out_of_admissions,
        presence=presence,
        **more,
    )


PROBATIONARY = (here(), joined("2026-01-01"))
HOSTED = (here(unit=OTHER), joined(), confirmed(), fact(K.HOSTED, "2026-01-01", unit=HERE))
ABSENTEE = line(3, presence=Presence.ABSENT)

# who is on the roll, 应到会有表决权, 应到会有选举权, source
RIGHTS = [
    ("a full member", FULL, 1, 1, "条例第十一条"),
    ("the last day of 留党察看", (*FULL, fact(K.DISCIPLINARY_PROBATION, "2025-06-15", "2026-06-15")), 0, 0, "党章第四十一条"),
    ("the day after 留党察看", (*FULL, fact(K.DISCIPLINARY_PROBATION, "2025-06-14", "2026-06-14")), 1, 1, "党章第四十一条"),
    ("预备党员", PROBATIONARY, 0, 0, "党章第七条"),
    ("confirmed that day", (here(), joined("2025-06-15"), confirmed("2026-06-15")), 1, 1, "党章第七条"),
    ("流动党员 from elsewhere", HOSTED, 0, 0, "流动党员活动证"),
    ("away, and still expected", (*FULL, fact(K.AWAY, "2026-02-01")), 1, 1, "counted until 停止党籍"),
    ("of the five classes, for elections", (*FULL, left_out()), 1, 0, "五种情形"),
    ("of the five classes, for every meeting", (*FULL, left_out(scope=LeftOutScope.EVERY_MEETING)), 0, 0, "五种情形"),
    ("of the five classes without 上级同意", (*FULL, left_out(consent="")), 1, 1, "五种情形"),
    ("of the five classes without 党员大会通过", (*FULL, left_out(approval="")), 1, 1, "五种情形"),
    ("停止党籍", (*FULL, fact(K.SUSPENDED, "2026-05-01")), 0, 0, "党员教育管理工作条例第三十一条"),
]  # fmt: skip


@pytest.mark.parametrize(("who", "facts", "voters", "electors", "source"), RIGHTS)
def test_rights_of_the_day_make_the_base_of_a_vote(who, facts, voters, electors, source):
    lines = [line(1, facts, Presence.ABSENT)]
    assert len(voting_roll(lines, RULES["resolution"], None).entitled) == voters, source
    assert len(voting_roll(lines, RULES["election"], None).entitled) == electors, source


def test_the_rule_and_the_minute_say_who_is_counted():
    lines = [line(1, arrived_minute=1215), line(2, left_minute=1215), line(3, presence=Presence.ONLINE)]
    lines += line(4, PROBATIONARY), line(5, HOSTED), line(6, HOSTED, None)
    people = first, second, third = (1, "党员1"), (2, "党员2"), (3, "党员3")
    assert voting_roll(lines, RULES["village_members"], 1214) == VotingRoll(4, 3, people, (second, third))
    assert voting_roll(lines, RULES["election"], 1215) == VotingRoll(4, 2, people, (first,))
    lines[0].is_left_out_of_admissions = True
    decisions = ("resolution", "admission", "dismissal", "villagers")
    assert [len(voting_roll(lines, RULES[key], None).entitled) for key in decisions] == [3, 2, 2, 0]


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
def test_who_counts_must_be_marked_and_if_late_or_gone_early_the_vote_needs_its_time(who, decision, words):
    refused = refusal(voting_roll_requiring_time, [line(2), who], RULES[decision], None)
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
def test_a_change_of_what_the_rule_looks_at_is_noticed_and_no_other(lines, decision, has_changed):
    rule = RULES[decision]
    roll = voting_roll([line(1), line(2, PROBATIONARY), ABSENTEE], rule, 1200)
    vote = Vote(rule=DecisionRule("", "", rule.lines, DAY, "").as_json(), roll=roll.as_json(), minute=1200)
    assert has_attendance_changed(vote, SimpleNamespace(attendance=lines)) is has_changed
