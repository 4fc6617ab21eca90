"""A vote that a matter took over counts as long as its record does."""

import pytest

from tests.matters.telling import enter, load, refusal
from tests.matters.test_decisions import ALL_FOR, reviewed, voted
from tests.matters.test_taking_back import taken_back
from tests.meetings.conftest import loaded as record_loaded
from xiqiao.core.clock import now
from xiqiao.matters.queries import read_whole
from xiqiao.matters.steps import next_step
from xiqiao.matters.village_papers import without_spaces
from xiqiao.matters.vote_records import invalid_votes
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


def corrected(key, against, subject=None):
    meeting = opened(key)
    vote = meeting.votes[0]
    figures = {"in_favour": vote.in_favour - against, "against": against}
    said = Vote(decision_key=vote.decision_key, subject=subject or vote.subject, method=vote.method, **figures)
    correct_vote(meeting, vote, said, recounts=False, drawn_from=vote.version, by=None)
    confirm(record_loaded(key), Confirmation.CHAIR, by=None, at=now())
    return record_loaded(key)


def failed(key):
    corrected(key, 9)


def renamed(key):
    corrected(key, 0, "别的事")


@pytest.mark.usefixtures("context")
@pytest.mark.parametrize("happens", [voided, withdrawn, failed, renamed, opened])
def test_nothing_goes_on_from_a_vote_whose_record_says_otherwise_by_now(happens):
    matter, meeting = reviewed()
    happens(meeting.id)
    matter = read_whole(matter)
    assert "“党员大会审议”的表决现在不作数" in refusal(voted, matter, ALL_FOR)
    matter = voted(taken_back(matter, "两委商议"), ALL_FOR, 2)[1]  # an earlier step does not rest on it
    matter = taken_back(matter, "党员大会审议")
    assert (matter.stage, next_step(matter.steps).meeting_id) == ("党员大会审议", meeting.id)
    assert bool(recorded_votes(matter, next_step(matter.steps))) is (happens not in (voided, withdrawn))
    assert not list(invalid_votes(voted(matter, ALL_FOR, 1)[1].steps)), "figures from paper count again"


def test_the_matter_says_so_and_its_form_leaves_the_vote_blank(visitor, in_db):
    key, meeting = in_db(lambda: [each.id for each in reviewed()])
    page = visitor("wen").open(f"/matters/{key}")
    assert "不作数" not in page
    assert "达到三分之二" in visitor("wen").open(f"/matters/{key}/form")
    assert "用了这里的表决" in visitor("wen").open(f"/meetings/{meeting}/void")
    in_db(lambda: voided(meeting))
    assert "“党员大会审议”的表决现在不作数" in visitor("wen").open(f"/matters/{key}")
    assert "达到三分之二" not in visitor("wen").open(f"/matters/{key}/form")


def test_a_corrected_vote_is_taken_back_and_taken_over_anew(visitor, in_db):
    def told():
        matter, record = reviewed()
        meeting = corrected(record.id, 1)
        return matter.id, meeting.votes[0].sentence, matter.steps[2].sentence

    key, now_said, before = in_db(told)
    wen, address = visitor("wen"), f"/matters/{key}/taking-back"
    assert "现在不作数" in wen.open(f"/matters/{key}")
    assert without_spaces(before) not in wen.open(f"/matters/{key}/form")
    step = in_db(lambda: next(step.id for step in load(key).steps if step.name == "党员大会审议"))
    assert "撤回一步" in wen.open(f"/matters/{key}/record"), "a former address"
    wen.fill_in(address, step=str(step), text="记录更正了")
    enter(wen, key)
    assert "现在不作数" not in wen.open(f"/matters/{key}")
    assert without_spaces(now_said) in wen.open(f"/matters/{key}/form")
