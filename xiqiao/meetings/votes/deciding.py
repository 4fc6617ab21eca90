"""Record, correct and withdraw votes, and count them by the people who were there at that minute.

A vote stores its rule and its roll. Later changes of the office's rules or of the attendance do not change its result.
A correction counts by today's rule and attendance only if the recorder asks for that, or changes the minute.
"""

import json
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass

from sqlalchemy import func, select

from xiqiao.audit.models import canonical
from xiqiao.audit.record import record
from xiqiao.core.authority import Person, may
from xiqiao.core.clock import minute_of
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.text import first_names
from xiqiao.core.times_of_day import clock_of
from xiqiao.meetings.attendance import Attendance
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.policy import is_for_criticism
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
    find_quorum,
    refuse_count,
    refuse_election,
    refuse_figures,
    refuse_method,
    result_label,
    written_opinions_text,
)

PeopleByName = tuple[tuple[int, str], ...]


@dataclass(frozen=True)
class VotingRoll:
    """People who are counted at a vote. `entitled`, `present`: id and name of each person who may vote.

    `members`, `members_present`: numbers of 应到会党员 and 实到会党员.
    The roll is empty if people vote who are not in the register (Body.OTHERS): their numbers are typed with the vote.
    """

    members: int = 0
    members_present: int = 0
    entitled: PeopleByName = ()
    present: PeopleByName = ()

    def as_json(self) -> str:
        return canonical(asdict(self))

    @classmethod
    def from_json(cls, text: str) -> "VotingRoll":
        values = json.loads(text)
        people = {name: tuple(map(tuple, values[name])) for name in ("entitled", "present")}  # JSON has lists
        return cls(**values | people)


def draw_roll(lines: Sequence[Attendance], rule: VotingRule, minute: int | None) -> VotingRoll:
    """Return the people who are counted at that minute. Raises RuleBroken if the attendance of one is not marked."""
    if rule.body is Body.OTHERS:
        return VotingRoll()
    # Counted as absent, they would make the numbers wrong.
    unmarked = [line.name for line in lines if line.presence is None and is_counted(line, rule)]
    if unmarked:
        raise RuleBroken(f"还有 {len(unmarked)} 人没有登记到会情况（{first_names(unmarked)}），登记以后才能记录表决。")
    present_ids = {line.member_id for line in lines if line.was_there_at(minute, counts_online=rule.counts_online)}
    expected = {line.member_id for line in lines if line.is_expected}
    entitled = tuple((line.member_id, line.name) for line in lines if may_vote(line, rule))
    present = tuple((member_id, name) for member_id, name in entitled if member_id in present_ids)
    return VotingRoll(
        members=len(expected), members_present=len(expected & present_ids), entitled=entitled, present=present
    )


def may_vote(line: Attendance, rule: VotingRule) -> bool:
    if rule.is_election:
        return line.is_entitled_to_elect
    return line.is_entitled and not (rule.is_admission and line.is_left_out_of_admissions)


def is_counted(line: Attendance, rule: VotingRule) -> bool:
    return may_vote(line, rule) or (line.is_expected and _asks_members(rule))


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
            if moves := "、".join(filter(None, (arrival, departure))):
                texts.append(f"{line.name} {moves}")
    return texts


def _counted_people(roll: VotingRoll, rule: VotingRule) -> tuple[object, ...]:
    """Return the people and numbers that the rule looks at, to compare two rolls."""
    members = (roll.members, roll.members_present) if _asks_members(rule) else ()
    return (dict(roll.entitled).keys(), dict(roll.present).keys(), members)


def _asks_members(rule: VotingRule) -> bool:
    return rule.quorum is not None and rule.quorum.body is Body.MEMBERS


def fill_in_result(
    meeting: Meeting, entered_vote: Vote, stored_vote: Vote | None = None, *, recounts: bool = False
) -> Verdict:
    """Compute the result of a vote that the recorder entered, and write it into its columns.

    `stored_vote`: the vote that is corrected. Its rule and roll are used again, unless `recounts` is set or the minute
    was changed. Raises RuleBroken for impossible figures, and if the time is missing but somebody came late or left
    early.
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
    # As typed: a 0 counts here, unlike in `candidate_results`.
    candidates = [
        CandidateResult(candidate.name, candidate.in_favour, candidate.against, candidate.abstained)
        for candidate in entered_vote.candidates
    ]
    refuse_method(rule, entered_vote.method)
    _complete_figures(entered_vote, rule, candidates)
    figures = _figures_of_vote(entered_vote)
    if rule.is_election:
        refuse_election(rule, figures, entered_vote.method, seats=entered_vote.seats or 0, candidates=candidates)
        refuse_count(rule, figures, entered_vote.method, candidates, scrutineer=entered_vote.scrutineer)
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
    """Store today's rule with the vote, and the people who were there at its minute."""
    decision_rule = rule_at(meeting, entered_vote.decision_key)
    refuse(why_not_here(meeting, decision_rule))
    entered_vote.roll = _timed_roll(meeting, decision_rule.rule, entered_vote.minute).as_json()
    entered_vote.rule = decision_rule.as_json()


def _timed_roll(meeting: Meeting, rule: VotingRule, minute: int | None) -> VotingRoll:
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

    Candidates whom voters wrote onto the ballot are left out: only their 赞成 are counted.
    """
    totals = {result.total for result in candidates if result.is_checked} or {result.total for result in candidates}
    totals = totals or {vote.in_favour + vote.against + vote.abstained}
    return totals == {vote.present - vote.invalid}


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
        return elect(rule, figures, vote.seats or 0, candidates, is_deferred=vote.is_deferred, teller=vote.teller)
    return decide(rule, figures, is_deferred=vote.is_deferred, close=close_share(meeting.day))


def remarks_on(vote: Vote, meeting: Meeting) -> tuple[str, ...]:
    return verdict_on(meeting, vote, candidate_results(vote)).remarks


def candidate_results(vote: Vote) -> list[CandidateResult]:
    """Return the figures of the candidates; 反对 and 弃权 are None if neither is stored."""
    results = []
    for candidate in vote.candidates:
        has_all_votes = candidate.against or candidate.abstained
        results.append(
            CandidateResult(
                candidate.name,
                in_favour=candidate.in_favour,
                against=candidate.against if has_all_votes else None,
                abstained=candidate.abstained if has_all_votes else None,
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
    """Return why there can be no vote at that minute: it is outside the meeting. Return "" if it is within."""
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
    """Raise RuleBroken for a vote on 转正 before the 预备期 is over, unless the recorder confirmed it (`is_early`)."""
    if not is_early and (early := early_text(entered_vote.member_id, meeting.day, entered_vote.decision_key)):
        raise RuleBroken(f"{early}请核对；会上确实表决了的，勾选后再保存。", "is_early")


def take_vote(meeting: Meeting, entered_vote: Vote, *, is_early: bool = False, by: Person | None) -> Vote:
    """Record a vote. `is_early`: the recorder confirmed that it was held before the 预备期 was over.

    Raises RuleBroken if the attendance is not marked, and for impossible figures.
    """
    refuse_settled(meeting)
    refuse_early(meeting, entered_vote, is_early=is_early)
    fill_in_result(meeting, entered_vote)
    last = db.session.scalar(select(func.max(Vote.position)).where(Vote.meeting_id == meeting.id))
    entered_vote.meeting_id = meeting.id
    entered_vote.position = (last or 0) + 1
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
    """Replace the figures of a vote. The kind of decision cannot change.

    `recounts`: count by today's rule and attendance. Raises Outdated, RuleBroken.
    """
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


class ShownVote:
    """Vote as a page shows it. `at`: its time, such as 20:15, or ""; `opinions`: sentence on the written opinions.

    `lines`: the rule, and the result of each candidate. `is_changed`: the attendance was changed after the vote.
    `is_withheld`: 不同意见 are hidden, because the vote is about criticism that this person may not read.
    """

    def __init__(self, vote: Vote, meeting: Meeting) -> None:
        self.vote = vote
        self.decision_rule = DecisionRule.from_json(vote.rule)
        self.remarks = remarks_on(vote, meeting)
        self.at = clock_of(vote.minute) if vote.minute is not None else ""
        self.opinions = written_opinions_text(vote.written, vote.written_against, vote.written_abstained)
        self.lines = [
            *self.decision_rule.lines,
            *(f"{candidate.name}：{candidate.sentence}" for candidate in vote.candidates),
        ]
        self.result = result_label(vote.outcome, (candidate.outcome for candidate in vote.candidates))
        self.is_changed = is_changed(vote, meeting)
        self.is_withheld = is_of_criticism(vote, meeting) and not may("read_criticism", meeting)


def shown_votes(meeting: Meeting) -> list[ShownVote]:
    return [ShownVote(vote, meeting) for vote in meeting.votes]


def vote_doubts(vote: Vote, meeting: Meeting) -> Iterator[str]:
    """Yield sentences on a stored vote that the recorder should check, such as 迟到 or 早退 that were marked later."""
    decision_rule = DecisionRule.from_json(vote.rule)
    if why_not := why_not_at_minute(meeting, vote.minute):
        yield why_not
    if why_not := why_not_here(meeting, decision_rule):  # the kind of meeting was changed
        yield f"{why_not}请核对会议类别。"
    moves = late_and_early_people(meeting.attendance, decision_rule.rule) if vote.minute is None else []
    if moves:
        yield f"没有写表决时间，而有人迟到、早退（{'、'.join(moves)}），请更正。"
    yield from remarks_on(vote, meeting)


def is_of_criticism(vote: Vote, meeting: Meeting) -> bool:
    """Return whether the vote is about criticism, by its item, or without an item by the kind of meeting."""
    item = next((item for item in meeting.sitting.items if item.id == vote.item_id), None)
    return item.is_criticism if item else is_for_criticism(meeting.sitting.kinds)


def is_changed(vote: Vote, meeting: Meeting) -> bool:
    """Return whether the attendance changed after the vote, so that it would count other people now."""
    rule = DecisionRule.from_json(vote.rule).rule
    roll = VotingRoll.from_json(vote.roll)
    try:
        return _counted_people(draw_roll(meeting.attendance, rule, vote.minute), rule) != _counted_people(roll, rule)
    except RuleBroken:
        return True


def attendance_sentence(
    meeting: Meeting, rule: VotingRule, stored_vote: Vote | None, *, minute: int | None
) -> str | None:
    """Describe the attendance at a stored vote, or else at this minute. Return None if it cannot be counted yet."""
    if rule.body is Body.OTHERS:
        return "应到和实到不在本系统的名册上，请在下面填写。"
    try:
        roll = VotingRoll.from_json(stored_vote.roll) if stored_vote else _timed_roll(meeting, rule, minute)
    except RuleBroken:
        return None
    return f"{find_quorum(rule, figures_of(roll)).words}。"
