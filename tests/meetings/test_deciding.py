"""Recording votes: what is kept with them, what changes them and what does not, and who saved first."""

import json
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.cast import one
from tests.meetings.conftest import at, committed, kinds_of, loaded
from tests.meetings.votes import mark, polled, voters
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance import Presence
from xiqiao.meetings.votes.deciding import (
    correct_vote,
    is_changed,
    take_vote,
    vote_doubts,
    why_not_at_minute,
)
from xiqiao.meetings.votes.display import shown_votes
from xiqiao.meetings.votes.models import Method, Outcome, Vote
from xiqiao.meetings.votes.rules import DecisionRule, usual_decisions
from xiqiao.meetings.votes.settings import DECISIONS
from xiqiao.rulebook.actions import change_rule

RESOLUTION = next(each for each in DECISIONS if each.key == "voting.resolution")


@pytest.fixture
def meeting(start):
    """A members' meeting of 东一 at which all but one with a vote came."""
    meeting = start("东一", headings=["修村道"])
    return mark(meeting, present=len(voters(meeting)) - 1)


def taken(meeting, poll):
    vote = take_vote(meeting, **poll, by=None)
    db.session.commit()
    return one(Vote, id=vote.id)


def unanimous(meeting, **more):
    return polled(**{"in_favour": len(voters(meeting)) - 1, **more})


def test_a_vote_keeps_its_rule_its_roll_and_its_sentence(meeting):
    entitled = len(voters(meeting))
    vote = taken(meeting, unanimous(meeting, item_id=meeting.sitting.items[0].id))
    rule, roll = DecisionRule.from_json(vote.rule), json.loads(vote.roll)
    assert (rule.key, rule.source, rule.valid_from) == (RESOLUTION.key, RESOLUTION.first[0].source, date(2000, 1, 1))
    assert rule.lines == tuple(RESOLUTION.first[0].value)
    assert [key for key, _ in roll["entitled"]] == [line.member_id for line in voters(meeting)]
    assert len(roll["present"]) == vote.present == entitled - 1
    assert vote.outcome is Outcome.PASSED
    assert vote.sentence.startswith(f"应到有表决权 {entitled} 人，实到 {entitled - 1} 人，达到半数；")
    assert list(db.session.scalars(select(Entry.act).where(Entry.act.like("vote.%")))) == ["vote.taken"]


def test_another_rule_of_the_office_changes_no_vote_that_was_taken(meeting, person):
    vote = taken(meeting, unanimous(meeting))
    before = (vote.rule, vote.sentence)
    stricter = RESOLUTION.kind.parse(RESOLUTION.kind.show(RESOLUTION.first[0].value).replace("≥ 1/2", "≥ 1/1"))
    change_rule(
        RESOLUTION, stricter, meeting.day, source="办公室", reason="从严", drawn_from=0, by=person("lin"), at=now()
    )
    db.session.commit()
    assert (vote.rule, vote.sentence) == before
    correct_vote(meeting, vote, **unanimous(meeting, dissent="有人反对"), recounts=False, drawn_from=1, by=None)
    assert (vote.rule, vote.outcome) == (before[0], Outcome.PASSED)
    correct_vote(meeting, vote, **unanimous(meeting, minute=1200), recounts=False, drawn_from=2, by=None)
    assert vote.outcome is Outcome.FAILED, "another minute counts anew"
    vote.rule = before[0]
    correct_vote(meeting, vote, **unanimous(meeting, minute=1200), recounts=True, drawn_from=3, by=None)
    assert "未达到全体" in vote.sentence


def test_a_vote_is_taken_by_the_rule_of_the_day_of_the_meeting(meeting, person):
    looser = RESOLUTION.kind.parse(RESOLUTION.kind.show(RESOLUTION.first[0].value).replace("> 1/2 应到", "> 1/2 实到"))
    tomorrow = date.fromordinal(meeting.day.toordinal() + 1)
    change_rule(RESOLUTION, looser, tomorrow, source="办公室", reason="试", drawn_from=0, by=person("lin"), at=now())
    assert "通过：赞成 > 1/2 应到会有表决权" in DecisionRule.from_json(taken(meeting, unanimous(meeting)).rule).lines


def test_attendance_that_is_changed_later_leaves_the_figures_and_is_said(meeting):
    vote = taken(meeting, unanimous(meeting))
    before = vote.sentence
    assert not is_changed(vote, meeting)
    came = next(line for line in voters(meeting) if line.presence is Presence.PRESENT)
    came.left_minute = 1200
    assert f"迟到、早退（{came.name} 20:00 离开）" in "".join(vote_doubts(vote, meeting))
    came.left_minute = None
    came.presence = Presence.ABSENT
    meeting = committed(meeting)
    (shown,) = shown_votes(meeting)
    assert (shown.is_changed, shown.vote.sentence) == (True, before)
    with pytest.raises(RuleBroken, match="多于实到有表决权的"):
        correct_vote(meeting, vote, **unanimous(meeting), recounts=True, drawn_from=1, by=None)
    correct_vote(meeting, vote, **polled(in_favour=vote.present - 1), recounts=True, drawn_from=1, by=None)
    assert (is_changed(vote, meeting), vote.position, vote.version) == (False, 1, 2)


def test_a_vote_has_to_fit_its_rule_and_its_meeting(meeting):
    for poll, words in (
        (unanimous(meeting, item_id=999), "不在这次会议上"),
        (unanimous(meeting, method=Method.VOICE), "表决方法是"),
        (polled("election", seats=1), "请填写候选人"),
        (polled("committee"), "不是支委会"),
        (polled("villagers", entitled=9), "应到和实到"),
        (polled("other"), "种类"),
        (unanimous(meeting, method=Method.SECRET_BALLOT, returned=1), "发出和收回"),
    ):
        with pytest.raises(RuleBroken, match=words):
            take_vote(meeting, **poll, by=None)
    vote = taken(meeting, unanimous(meeting, minute=1200, issued=1, returned=1, invalid=1))
    assert (vote.issued, vote.returned, vote.invalid) == (None, None, 0), "hands have no ballots"
    meeting = loaded(meeting.id)
    meeting.sitting.starts_at += timedelta(hours=1)
    meeting.sitting.kinds = kinds_of("talk")
    assert [doubt[-7:] for doubt in vote_doubts(vote, meeting)] == [" 20:00。", "核对会议类别。"]
    meeting.sitting.kinds = []
    assert [rule.label for rule in usual_decisions(meeting)] == ["会议表决"]


def test_nobody_votes_before_or_after_the_meeting(meeting):
    for ends, minute, words in [
        ("21:00", 19 * 60 + 29, "会议 19:30 开始、21:00 结束，表决时间不能是 19:29。"),
        ("21:00", 19 * 60 + 30, ""),
        ("21:00", 21 * 60, ""),
        ("21:00", 21 * 60 + 1, "表决时间不能是 21:01。"),
        ("21:00", None, ""),
        (None, 19 * 60, "会议 19:30 开始，表决时间不能是 19:00。"),
        (None, 19 * 60 + 30, ""),
        ("00:30", 19 * 60 + 30, ""),
        ("00:30", 30, ""),
        ("00:30", 31, "会议 19:30 开始、00:30 结束，表决时间不能是 00:31。"),
    ]:
        day = meeting.day + timedelta(days=ends == "00:30")
        meeting.sitting.ends_at = at(day, ends) if ends else None
        assert words in why_not_at_minute(meeting, minute), (ends, minute)
        assert bool(words) is bool(why_not_at_minute(meeting, minute)), (ends, minute)
        if words:
            with pytest.raises(RuleBroken) as refused:
                take_vote(meeting, **unanimous(meeting, minute=minute), by=None)
            assert refused.value.field == "minute", (ends, minute)
