"""Record, correct and withdraw votes. A vote is counted against the people who were present at its minute.

A vote stores its rule and its roll, so later changes of the rules or of the attendance do not change its result. A
correction uses the current rule and attendance only if the recorder asks for that or changes the minute.
"""

import json
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass

from sqlalchemy import func, select

from xiqiao.audit.models import canonical
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.clock import minute_of
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.text import first_names
from xiqiao.core.times_of_day import clock_of
from xiqiao.meetings.attendance import Attendance
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.votes.notation import Body, VotingRule
from xiqiao.meetings.votes.rules import DecisionRule, close_share, early_text, rule_at, why_not_here
from xiqiao.meetings.votes.voting import (
    BALLOTS,
    CandidateResult,
    Election,
    Figures,
    Verdict,
    decide,
    elect,
    refuse_count,
    refuse_election,
    refuse_figures,
    refuse_method,
)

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
    def from_json(cls, text: str) -> "VotingRoll":
        values = json.loads(text)
        people = {name: tuple(map(tuple, values[name])) for name in ("entitled", "present")}  # JSON has lists
        return cls(**values | people)


def draw_roll(lines: Sequence[Attendance], rule: VotingRule, minute: int | None) -> VotingRoll:
    """Return the people who are counted at that minute. Raises RuleBroken if one of them is not marked yet."""
    if rule.body is Body.OTHERS:
        return VotingRoll()
    # Treating unmarked people as absent could wrongly fail the quorum.
    unmarked = [line.name for line in lines if line.presence is None and is_counted(line, rule)]
    if unmarked:
        raise RuleBroken(f"还有 {len(unmarked)} 人没有登记到会情况（{first_names(unmarked)}），登记以后才能记录表决。")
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


def is_counted(line: Attendance, rule: VotingRule) -> bool:
    return may_vote(line, rule) or (line.is_expected and _is_quorum_of_members(rule))


def refuse_untimed(lines: Sequence[Attendance], rule: VotingRule, minute: int | None) -> None:
    """Raise RuleBroken if the vote has no time and somebody came late or left early."""
    if minute is None and (names := late_and_early_people(lines, rule)):
        raise RuleBroken(f"{first_names(names)}，请填写表决时间，到会人数按这一刻算。", "minute")


def late_and_early_people(lines: Sequence[Attendance], rule: VotingRule) -> list[str]:
    """Describe people who came late or left early: 梁甲 20:15 到, 何乙 20:40 离开"""
    if rule.body is Body.OTHERS:
        return []
    texts = []
    for line in lines:
        if is_counted(line, rule) and line.was_there_at(None, counts_online=rule.counts_online):
            arrival = f"{clock_of(line.arrived_minute)} 到" if line.arrived_minute is not None else ""
            departure = f"{clock_of(line.left_minute)} 离开" if line.left_minute is not None else ""
            if times := "、".join(filter(None, (arrival, departure))):
                texts.append(f"{line.name} {times}")
    return texts


def _counted_people(roll: VotingRoll, rule: VotingRule) -> tuple[object, ...]:
    """Return the people and numbers that the rule looks at, to compare two rolls."""
    members = (roll.members, roll.members_present) if _is_quorum_of_members(rule) else ()
    return (dict(roll.entitled).keys(), dict(roll.present).keys(), members)


def _is_quorum_of_members(rule: VotingRule) -> bool:
    return rule.quorum is not None and rule.quorum.body is Body.MEMBERS


def fill_in_result(
    meeting: Meeting, entered_vote: Vote, stored_vote: Vote | None = None, *, recounts: bool = False
) -> Verdict:
    """Compute the result of an entered vote and write it into its columns. Raises RuleBroken for impossible input.

    When `stored_vote` is being corrected, its rule and roll are reused, unless `recounts` is set or the minute
    changed.
    """
    refuse(why_not_at_minute(meeting, entered_vote.minute), "minute")
    if entered_vote.item_id is not None and entered_vote.item_id not in {item.id for item in meeting.sitting.items}:
        raise RuleBroken("这个议题不在这次会议上。", "item_id")
    if stored_vote is not None and not recounts and entered_vote.minute == stored_vote.minute:
        entered_vote.rule = stored_vote.rule
        entered_vote.roll = stored_vote.roll
    else:
        _draw_rule_and_roll(meeting, entered_vote)
    rule = DecisionRule.from_json(entered_vote.rule).rule
    # A typed 0 stays 0 here, whereas `candidate_results` reads two stored zeros as missing.
    candidates = [
        CandidateResult(candidate.name, candidate.in_favour, against=candidate.against, abstained=candidate.abstained)
        for candidate in entered_vote.candidates
    ]
    refuse_method(rule, entered_vote.method)
    _complete_figures(entered_vote, rule, candidates)
    figures = _figures_of_vote(entered_vote)
    if rule.is_election:
        refuse_election(rule, figures, entered_vote.method, seats=entered_vote.seats or 0, candidates=candidates)
        refuse_count(rule, figures, entered_vote.method, candidates=candidates, scrutineer=entered_vote.scrutineer)
    else:
        refuse_figures(rule, figures, entered_vote.method)
    verdict = verdict_on(meeting, entered_vote, candidates)
    entered_vote.outcome = verdict.outcome
    entered_vote.sentence = verdict.sentence
    if isinstance(verdict, Election):
        for position, (candidate, result) in enumerate(zip(entered_vote.candidates, verdict.results, strict=True), 1):
            candidate.position = position
            candidate.outcome = result.outcome
            candidate.sentence = result.sentence
            candidate.against = candidate.against or 0
            candidate.abstained = candidate.abstained or 0
    return verdict


def _draw_rule_and_roll(meeting: Meeting, entered_vote: Vote) -> None:
    """Store the rule of the meeting's day in the vote, and the people who were present at its minute."""
    decision_rule = rule_at(meeting, entered_vote.decision_key)
    refuse(why_not_here(meeting, decision_rule))
    entered_vote.roll = timed_roll(meeting, decision_rule.rule, entered_vote.minute).as_json()
    entered_vote.rule = decision_rule.as_json()


def timed_roll(meeting: Meeting, rule: VotingRule, minute: int | None) -> VotingRoll:
    """Return the roll at that minute. Raises RuleBroken if attendance is unmarked or a needed time is missing."""
    roll = draw_roll(meeting.attendance, rule, minute)
    refuse_untimed(meeting.attendance, rule, minute)
    return roll


def _complete_figures(entered_vote: Vote, rule: VotingRule, candidates: Sequence[CandidateResult]) -> None:
    """Fill in the numbers of people from the roll, and those of ballots if everybody present returned one."""
    if rule.body is not Body.OTHERS:
        roll = VotingRoll.from_json(entered_vote.roll)
        entered_vote.entitled = len(roll.entitled)
        entered_vote.present = len(roll.present)
    elif entered_vote.entitled is None or entered_vote.present is None:
        raise RuleBroken("请填写应到和实到的人数。", "entitled" if entered_vote.entitled is None else "present")
    if entered_vote.method not in BALLOTS:
        entered_vote.issued = None
        entered_vote.returned = None
        entered_vote.invalid = 0
    elif entered_vote.issued is None and entered_vote.returned is None and _has_all_votes(entered_vote, candidates):
        entered_vote.issued = entered_vote.present
        entered_vote.returned = entered_vote.present


def _has_all_votes(vote: Vote, candidates: Sequence[CandidateResult]) -> bool:
    """Return whether valid votes and spoilt ballots add up to the people present.

    Write-in candidates have only 赞成, so they are ignored if any other candidate has all three figures.
    """
    valid_ballots = vote.present - vote.invalid
    if not candidates:
        return vote.in_favour + vote.against + vote.abstained == valid_ballots
    complete_results = [result for result in candidates if result.is_complete]
    return all(result.total == valid_ballots for result in complete_results or candidates)


def has_derived_ballots(vote: Vote) -> bool:
    """Return whether the numbers of ballots of a stored vote follow from its other figures."""
    if vote.issued is None or vote.issued != vote.present or vote.returned != vote.present:
        return False
    return _has_all_votes(vote, candidate_results(vote))


def _figures_of_vote(vote: Vote) -> Figures:
    roll = VotingRoll.from_json(vote.roll)
    return Figures(
        entitled=vote.entitled,
        present=vote.present,
        in_favour=vote.in_favour,
        against=vote.against,
        abstained=vote.abstained,
        invalid=vote.invalid,
        written=vote.written,
        written_against=vote.written_against,
        written_abstained=vote.written_abstained,
        issued=vote.issued,
        returned=vote.returned,
        members=roll.members,
        members_present=roll.members_present,
    )


def verdict_on(meeting: Meeting, vote: Vote, candidates: Sequence[CandidateResult]) -> Verdict:
    """Return the verdict on the stored figures of a vote by its stored rule."""
    rule = DecisionRule.from_json(vote.rule).rule
    figures = _figures_of_vote(vote)
    if rule.is_election:
        return elect(
            rule,
            figures,
            seats=vote.seats or 0,
            candidates=candidates,
            is_deferred=vote.is_deferred,
            teller=vote.teller,
        )
    return decide(rule, figures, is_deferred=vote.is_deferred, close=close_share(meeting.day))


def remarks_on(vote: Vote, meeting: Meeting) -> tuple[str, ...]:
    return verdict_on(meeting, vote, candidate_results(vote)).remarks


def candidate_results(vote: Vote) -> list[CandidateResult]:
    """Return the figures of the candidates; 反对 and 弃权 are None if neither is stored."""
    results = []
    for candidate in vote.candidates:
        is_complete = candidate.against or candidate.abstained
        results.append(
            CandidateResult(
                candidate.name,
                in_favour=candidate.in_favour,
                against=candidate.against if is_complete else None,
                abstained=candidate.abstained if is_complete else None,
            )
        )
    return results


def figures_of(roll: VotingRoll) -> Figures:
    """Return the numbers of people on a roll, before they vote."""
    return Figures(
        entitled=len(roll.entitled),
        present=len(roll.present),
        members=roll.members,
        members_present=roll.members_present,
    )


def why_not_at_minute(meeting: Meeting, minute: int | None) -> str:
    """Return a refusal if that minute is outside the meeting, else ""."""
    if minute is None:
        return ""
    start = minute_of(meeting.sitting.starts_at)
    if meeting.sitting.ends_at is None:
        times = f"会议 {clock_of(start)} 开始"
        is_within = minute >= start
    else:
        end = minute_of(meeting.sitting.ends_at)
        times = f"会议 {clock_of(start)} 开始、{clock_of(end)} 结束"
        ends_after_midnight = end < start
        is_within = (minute >= start or minute <= end) if ends_after_midnight else start <= minute <= end
    return "" if is_within else f"{times}，表决时间不能是 {clock_of(minute)}。"


def refuse_early(meeting: Meeting, entered_vote: Vote, *, is_early: bool) -> None:
    """Raise RuleBroken for a vote before the end of the 预备期, unless the recorder ticked `is_early`."""
    if not is_early and (early := early_text(entered_vote.member_id, meeting.day, entered_vote.decision_key)):
        raise RuleBroken(f"{early}请核对；会上确实表决了的，勾选后再保存。", "is_early")


def take_vote(meeting: Meeting, entered_vote: Vote, *, is_early: bool = False, by: Person | None) -> Vote:
    """Record a vote. Raises RuleBroken if the attendance is not marked or the figures are impossible."""
    refuse_settled(meeting)
    refuse_early(meeting, entered_vote, is_early=is_early)
    fill_in_result(meeting, entered_vote)
    last_position = db.session.scalar(select(func.max(Vote.position)).where(Vote.meeting_id == meeting.id))
    entered_vote.meeting_id = meeting.id
    entered_vote.position = (last_position or 0) + 1
    db.session.add(entered_vote)
    db.session.flush()
    record("vote.taken", by=by, about=meeting, subject=entered_vote.subject, sentence=entered_vote.sentence)
    return entered_vote


def correct_vote(
    meeting: Meeting,
    vote: Vote,
    entered_vote: Vote,
    *,
    is_early: bool = False,
    recounts: bool,
    drawn_from: int | None,
    by: Person | None,
) -> None:
    """Replace the figures of a vote; see `fill_in_result` for `recounts`. Raises Outdated, RuleBroken."""
    refuse_settled(meeting)
    vote.check_version(drawn_from)
    refuse_early(meeting, entered_vote, is_early=is_early)
    old_sentence = vote.sentence
    fill_in_result(meeting, entered_vote, vote, recounts=recounts)
    vote.candidates.clear()
    db.session.flush()  # deletes the old candidates first, because positions are unique
    for name in set(Vote.__table__.columns.keys()) - {"id", "meeting_id", "position", "version"}:
        setattr(vote, name, getattr(entered_vote, name))
    vote.candidates = entered_vote.candidates
    vote.bump()
    db.session.flush()
    record("vote.corrected", by=by, about=meeting, subject=vote.subject, sentence=vote.sentence, old=old_sentence)


def withdraw_vote(meeting: Meeting, vote: Vote, *, drawn_from: int | None, by: Person | None) -> None:
    """Delete a vote that was recorded in error; the log keeps its result. Raises Outdated, RuleBroken."""
    refuse_settled(meeting)
    vote.check_version(drawn_from)
    record("vote.withdrawn", by=by, about=meeting, subject=vote.subject, sentence=vote.sentence)
    db.session.delete(vote)
    db.session.flush()


def vote_doubts(vote: Vote, meeting: Meeting) -> Iterator[str]:
    """Yield warnings about a stored vote, such as a late arrival that was marked after it."""
    decision_rule = DecisionRule.from_json(vote.rule)
    if why_not := why_not_at_minute(meeting, vote.minute):
        yield why_not
    if why_not := why_not_here(meeting, decision_rule):  # the kind of meeting was changed
        yield f"{why_not}请核对会议类别。"
    people = late_and_early_people(meeting.attendance, decision_rule.rule) if vote.minute is None else []
    if people:
        yield f"没有写表决时间，而有人迟到、早退（{'、'.join(people)}），请更正。"
    yield from remarks_on(vote, meeting)


def is_changed(vote: Vote, meeting: Meeting) -> bool:
    """Return whether the attendance changed after the vote, so that it would count other people now."""
    rule = DecisionRule.from_json(vote.rule).rule
    roll = VotingRoll.from_json(vote.roll)
    try:
        return _counted_people(draw_roll(meeting.attendance, rule, vote.minute), rule) != _counted_people(roll, rule)
    except RuleBroken:
        return True
