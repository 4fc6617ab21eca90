"""A vote that a matter took over counts as long as its record does."""

from datetime import timedelta

import pytest

from tests.matters.telling import load, refusal, step_url
from tests.matters.test_decisions import ALL_FOR, reviewed, voted
from tests.matters.test_taking_back import taken_back
from tests.meetings.conftest import loaded as record_loaded
from xiqiao.core.clock import now
from xiqiao.matters.notices import without_spaces
from xiqiao.matters.queries import read_whole
from xiqiao.matters.steps import next_step
from xiqiao.matters.votes import recorded_votes
from xiqiao.meetings.models import Confirmation
from xiqiao.meetings.transitions import confirm, reopen, void
from xiqiao.meetings.votes.deciding import correct_vote, withdraw_vote
from xiqiao.meetings.votes.models import Vote


def opened(key):
    reopen(record_loaded(key), "记错了", by=None, at=now())
    return record_loaded(key)


def voided(key):
    void(record_loaded(key), "重复", by=None, at=now())


def withdrawn(key):
    meeting = opened(key)
    withdraw_vote(meeting, meeting.votes[0], drawn_from=meeting.votes[0].version, by=None)


def failed(key):
    meeting = opened(key)
    vote = meeting.votes[0]
    said = Vote(
        decision_key=vote.decision_key, subject=vote.subject, method=vote.method, in_favour=0, against=vote.in_favour
    )
    correct_vote(meeting, vote, said, recounts=False, drawn_from=vote.version, by=None)
    confirm(record_loaded(key), Confirmation.CHAIR, by=None, at=now())


@pytest.mark.usefixtures("context")
@pytest.mark.parametrize("happens", [voided, withdrawn, failed, opened])
def test_nothing_goes_on_from_a_vote_whose_record_says_otherwise_by_now(happens):
    matter, meeting = reviewed()
    happens(meeting.id)
    matter = read_whole(matter)
    assert "“党员大会审议”的表决现在不作数" in refusal(voted, matter, ALL_FOR)
    matter = taken_back(read_whole(matter), "党员大会审议")
    assert matter.stage == "党员大会审议"
    assert bool(recorded_votes(matter, next_step(matter.steps))) is (happens in (failed, opened))


def test_the_matter_says_so_and_its_form_leaves_the_vote_blank(visitor, in_db):
    key, meeting = in_db(lambda: [each.id for each in reviewed()])
    page = visitor("wen").open(f"/matters/{key}")
    assert "不作数" not in page
    assert "达到三分之二" in visitor("wen").open(f"/matters/{key}/form")
    assert "用了这里的表决" in visitor("wen").open(f"/meetings/{meeting}/void")
    in_db(lambda: voided(meeting))
    assert "“党员大会审议”的表决现在不作数" in visitor("wen").open(f"/matters/{key}")
    assert "达到三分之二" not in visitor("wen").open(f"/matters/{key}/form")


def corrected(key, days=0, **figures):
    """Another day, or other figures, by which it still passes."""
    meeting = opened(key)
    vote = meeting.votes[0]
    if figures:
        said = Vote(decision_key=vote.decision_key, subject=vote.subject, method=vote.method, **figures)
        correct_vote(meeting, vote, said, recounts=False, drawn_from=vote.version, by=None)
        meeting = record_loaded(key)
    meeting.day += timedelta(days=days)
    for name in ("starts_at", "ends_at"):
        if at := getattr(meeting.sitting, name):
            setattr(meeting.sitting, name, min(at + timedelta(days=days), now()))  # today's was held already
    confirm(meeting, Confirmation.CHAIR, by=None, at=now())
    return record_loaded(key)


def test_a_corrected_vote_is_taken_back_and_taken_over_anew(visitor, in_db):
    def told():
        matter, record = reviewed()
        there = record.votes[0].in_favour
        meeting = corrected(record.id, in_favour=there - 1, against=1)
        return matter.id, meeting.votes[0].sentence, matter.steps[2].sentence

    key, now_said, before = in_db(told)
    wen, address = visitor("wen"), f"/matters/{key}/taking-back"
    assert "现在不作数" in wen.open(f"/matters/{key}")
    assert without_spaces(before) not in wen.open(f"/matters/{key}/form")
    step = in_db(lambda: next(step.id for step in load(key).steps if step.name == "党员大会审议"))
    assert "撤回一步" in wen.open(f"/matters/{key}/record"), "a former address"
    wen.fill_in(address, step=str(step), text="记录更正了")
    wen.fill_in(f"/matters/{key}", step_url(in_db, key))
    assert "现在不作数" not in wen.open(f"/matters/{key}")
    assert without_spaces(now_said) in wen.open(f"/matters/{key}/form")
