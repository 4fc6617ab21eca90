"""People who are counted at a vote: those with a vote, and those of them who were present at its minute."""

import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass

from xiqiao.audit.models import canonical
from xiqiao.core.display.formatting import first_five
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance.models import Attendance
from xiqiao.meetings.attendance.times import minute_text
from xiqiao.meetings.votes.notation import Body, VotingRule
from xiqiao.members.rolls import RollStanding

#: Member id and name of each person.
People = tuple[tuple[int, str], ...]


@dataclass(frozen=True)
class VotingRoll:
    """People who are counted at a vote. The fields mean the same as in `voting.Figures`.

    The roll is empty if the voters are not in the register (Body.OTHERS); the recorder then types their numbers.
    """

    members: int = 0
    members_present: int = 0
    entitled: People = ()
    present: People = ()

    def as_json(self) -> str:
        return canonical(asdict(self))

    @classmethod
    def from_json(cls, text: str) -> VotingRoll:
        values = json.loads(text)
        people = {name: tuple(map(tuple, values[name])) for name in ("entitled", "present")}  # JSON has lists
        return cls(**values | people)


def voting_roll(lines: Sequence[Attendance], rule: VotingRule, minute: int | None) -> VotingRoll:
    """Return the people who are counted at that minute. Raises RuleBroken if one of them is not marked yet.

    Without a minute, 迟到 and 早退 are ignored.
    """
    if rule.body is Body.OTHERS:
        return VotingRoll()
    # Treating unmarked people as absent could wrongly fail the quorum.
    unmarked = [line.name for line in lines if line.presence is None and is_counted(line, rule)]
    if unmarked:
        raise RuleBroken(f"还有 {len(unmarked)} 人没有登记到会情况（{first_five(unmarked)}），登记以后才能记录表决。")
    present_ids = {line.member_id for line in lines if line.was_there_at(minute, counts_online=rule.counts_online)}
    expected_ids = {line.member_id for line in lines if line.is_expected}
    entitled = tuple((line.member_id, line.name) for line in lines if may_vote(line, rule))
    present = tuple((member_id, name) for member_id, name in entitled if member_id in present_ids)
    return VotingRoll(
        members=len(expected_ids), members_present=len(expected_ids & present_ids), entitled=entitled, present=present
    )


def may_vote(line: Attendance, rule: VotingRule) -> bool:
    if rule.is_election:
        return line.is_entitled_to_elect
    return line.is_entitled and not (rule.is_admission and line.is_left_out_of_admissions)


def left_out_people(lines: Sequence[Attendance], rule: VotingRule) -> list[Attendance]:
    """Return the 正式党员 whom 不计入应到会人数 keeps out of such a vote, by the register or by this meeting."""
    members = (line for line in lines if line.standing is RollStanding.FULL and rule.body is not Body.OTHERS)
    return [line for line in members if (line.is_entitled or not line.is_expected) and not may_vote(line, rule)]


def is_counted(line: Attendance, rule: VotingRule) -> bool:
    """Return whether the presence of this person matters, for the vote or for its quorum."""
    return may_vote(line, rule) or (line.is_expected and _is_quorum_of_members(rule))


def voting_roll_requiring_time(lines: Sequence[Attendance], rule: VotingRule, minute: int | None) -> VotingRoll:
    """Return the `voting_roll`, but refuse a missing minute if somebody came late or left early."""
    roll = voting_roll(lines, rule, minute)
    refuse_untimed(lines, rule, minute)
    return roll


def refuse_untimed(lines: Sequence[Attendance], rule: VotingRule, minute: int | None) -> None:
    """Raise RuleBroken if the vote has no time and somebody came late or left early."""
    if minute is None and (names := late_and_early_people(lines, rule)):
        raise RuleBroken(f"{first_five(names)}，请填写表决时间，到会人数按这一刻算。", "minute")


def late_and_early_people(lines: Sequence[Attendance], rule: VotingRule) -> list[str]:
    """Describe people who came late or left early: 梁甲 20:15 到, 何乙 20:40 离开"""
    if rule.body is Body.OTHERS:
        return []
    texts = []
    for line in lines:
        if is_counted(line, rule) and line.was_there_at(None, counts_online=rule.counts_online):
            arrival = f"{minute_text(line.arrived_minute)} 到" if line.arrived_minute is not None else ""
            departure = f"{minute_text(line.left_minute)} 离开" if line.left_minute is not None else ""
            if times := "、".join(filter(None, (arrival, departure))):
                texts.append(f"{line.name} {times}")
    return texts


def counted_people(roll: VotingRoll, rule: VotingRule) -> tuple[object, ...]:
    """Return the people and numbers that the rule looks at, to compare two rolls."""
    members = (roll.members, roll.members_present) if _is_quorum_of_members(rule) else ()
    return (dict(roll.entitled).keys(), dict(roll.present).keys(), members)


def _is_quorum_of_members(rule: VotingRule) -> bool:
    """Return whether the quorum counts all members, including those without a vote."""
    return rule.quorum is not None and rule.quorum.body is Body.MEMBERS
