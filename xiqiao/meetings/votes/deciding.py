"""Record, correct and withdraw votes, and compute the result that is stored with them.

A vote stores its rule and its roll, so later changes of the rules or of the attendance do not change its result. A
correction uses the current rule and attendance only if the recorder asks for that or changes the minute.
"""

from collections.abc import Iterator, Sequence

from sqlalchemy import func, select

from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.clock import minute_of
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.times_of_day import clock_of
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.votes.notation import Body, VotingRule
from xiqiao.meetings.votes.rolls import VotingRoll, counted_people, draw_roll, late_and_early_people, timed_roll
from xiqiao.meetings.votes.rules import DecisionRule, close_share, early_text, rule_at, why_not_here
from xiqiao.meetings.votes.voting import (
    BALLOTS,
    CandidateResult,
    Election,
    Figures,
    Verdict,
    decide,
    elect,
    refuse_election,
    refuse_figures,
    refuse_method,
    refuse_tally_sheet,
)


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
        decision_rule = rule_at(meeting, entered_vote.decision_key)
        refuse(why_not_here(meeting, decision_rule))
        entered_vote.roll = timed_roll(meeting.attendance, decision_rule.rule, entered_vote.minute).as_json()
        entered_vote.rule = decision_rule.as_json()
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
        refuse_tally_sheet(
            rule, figures, entered_vote.method, candidates=candidates, scrutineer=entered_vote.scrutineer
        )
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
        return counted_people(draw_roll(meeting.attendance, rule, vote.minute), rule) != counted_people(roll, rule)
    except RuleBroken:
        return True
