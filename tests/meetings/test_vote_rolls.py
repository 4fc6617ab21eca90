"""Who is counted at a vote: rights of the day, who was in the room at that minute, who was on the line."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from tests.meetings.test_voting import RULES
from tests.members.test_rolls import DAY, FULL, HERE, OTHER, confirmed, fact, here, joined, left_out
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance import AbsenceReason, Attendance, Presence
from xiqiao.meetings.votes.deciding import is_changed
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.votes.rolls import draw_roll, refuse_untimed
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


#: Eleven with a vote came.
ELEVEN = [line(number) for number in range(1, 12)]
HOSTED = (here(unit=OTHER), joined(), confirmed(), fact(K.HOSTED, "2026-01-01", unit=HERE))

# who else is on the roll, 应到会有表决权, 应到会有选举权, source
TWELFTH = [
    ("a full member", FULL, 12, 12, "条例第十一条"),
    ("留党察看", (*FULL, fact(K.DISCIPLINARY_PROBATION, "2026-01-01", "2027-01-01")), 11, 11, "党章第四十一条"),
    ("the last day of 留党察看", (*FULL, fact(K.DISCIPLINARY_PROBATION, "2025-06-15", "2026-06-15")), 11, 11, "党章第四十一条"),
    ("the day after 留党察看", (*FULL, fact(K.DISCIPLINARY_PROBATION, "2025-06-14", "2026-06-14")), 12, 12, "党章第四十一条"),
    ("预备党员", (here(), joined("2026-01-01")), 11, 11, "党章第七条"),
    ("confirmed that day", (here(), joined("2025-06-15"), confirmed("2026-06-15")), 12, 12, "党章第七条"),
    ("流动党员 from elsewhere", HOSTED, 11, 11, "流动党员活动证"),
    ("away, and still expected", (*FULL, fact(K.AWAY, "2026-02-01")), 12, 12, "counted until 停止党籍"),
    ("of the five classes, for elections", (*FULL, left_out()), 12, 11, "五种情形"),
    ("of the five classes, for every meeting", (*FULL, left_out(scope=LeftOutScope.EVERY_MEETING)), 11, 11, "五种情形"),
    ("of the five classes without 上级同意", (*FULL, left_out(consent="")), 12, 12, "五种情形"),
    ("of the five classes without 党员大会通过", (*FULL, left_out(approval="")), 12, 12, "五种情形"),
    ("停止党籍", (*FULL, fact(K.SUSPENDED, "2026-05-01")), 11, 11, "党员教育管理工作条例第三十一条"),
]  # fmt: skip


@pytest.mark.parametrize(("who", "facts", "voters", "electors", "source"), TWELFTH)
def test_rights_of_the_day_make_the_base_of_a_vote(who, facts, voters, electors, source):
    lines = [*ELEVEN, line(12, facts, Presence.ABSENT)]
    assert len(draw_roll(lines, RULES["resolution"], None).entitled) == voters, source
    assert len(draw_roll(lines, RULES["election"], None).entitled) == electors, source


def test_who_came_late_or_left_early_is_counted_at_the_minute_of_the_vote():
    lines = line(12, arrived_minute=1215), line(13, left_minute=1215)
    for minute, key in ((1214, 13), (1215, 12)):
        roll = draw_roll(lines, RULES["resolution"], minute)
        assert (len(roll.entitled), [*dict(roll.present)]) == (2, [key])


def test_who_is_left_out_of_admissions_still_votes_on_other_things():
    away = line(1)
    away.is_left_out_of_admissions = True
    rules = (replace(RULES["admission"], is_admission=each, quorum=None) for each in (True, False))
    assert [len(draw_roll([away], rule, None).entitled) for rule in rules] == [0, 1]


# who was not there throughout, the kind of decision, who is named; nobody: no time is asked for
CAME_AND_WENT = [
    (line(12, arrived_minute=1215), "resolution", "党员12 20:15 到，"),
    (line(12, left_minute=1230), "resolution", "党员12 20:30 离开，"),
    (line(12, arrived_minute=1215, left_minute=1230), "committee", "党员12 20:15 到、20:30 离开，"),
    (line(12, HOSTED, arrived_minute=1215), "resolution", ""),
    (line(12, (here(), joined("2026-01-01")), arrived_minute=1215), "resolution", ""),
    (line(12, (here(), joined("2026-01-01")), arrived_minute=1215), "village_members", "党员12 20:15 到，"),
    (line(12, presence=Presence.ONLINE, arrived_minute=1215), "resolution", "党员12 20:15 到，"),
    (line(12, presence=Presence.ONLINE, arrived_minute=1215), "election", ""),
    (line(12, arrived_minute=1215), "villagers", ""),
    (line(12), "resolution", ""),
]


@pytest.mark.parametrize(("who", "decision", "named"), CAME_AND_WENT)
def test_the_time_of_a_vote_is_asked_for_where_somebody_who_counts_came_late_or_left_early(who, decision, named):
    refuse_untimed([*ELEVEN, who], RULES[decision], 1215)
    if not named:
        refuse_untimed([*ELEVEN, who], RULES[decision], None)
        return
    with pytest.raises(RuleBroken) as refused:
        refuse_untimed([*ELEVEN, who], RULES[decision], None)
    assert refused.value.field == "minute"
    assert refused.value.sentence == f"{named}请填写表决时间，到会人数按这一刻算。"


def test_whether_somebody_on_the_line_is_counted_stands_in_the_rule():
    lines = [*ELEVEN, line(12, presence=Presence.ONLINE)]
    assert len(draw_roll(lines, RULES["resolution"], None).present) == 12
    assert len(draw_roll(lines, RULES["election"], None).present) == 11
    assert len(draw_roll(lines, RULES["election"], None).entitled) == 12


def test_a_change_of_what_the_rule_looks_at_is_noticed_and_no_other():
    probationary = (here(), joined("2026-01-01"))
    lines = [*ELEVEN, line(12, probationary)]

    def has_changed(*now, decision="resolution"):
        """Whether other people are counted now than when `lines` were marked."""
        rule = RULES[decision]
        kept = DecisionRule(f"voting.{decision}", "", tuple(rule.lines), DAY, "").as_json()
        vote = Vote(rule=kept, roll=draw_roll(lines, rule, None).as_json())
        return is_changed(vote, SimpleNamespace(attendance=now))

    assert not has_changed(*lines)
    assert not has_changed(*ELEVEN, line(12, probationary, Presence.ABSENT))
    went = line(11, presence=Presence.ABSENT, absence=AbsenceReason.ILLNESS)
    assert has_changed(*ELEVEN[:10], went, line(12, probationary))
    assert has_changed(*ELEVEN[:10], line(11, presence=None), line(12, probationary))
    assert has_changed(*ELEVEN, line(12, probationary, Presence.ABSENT), decision="village_members")
