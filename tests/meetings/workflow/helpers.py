"""Votes on people, put straight into a record, and the lines of the dashboard that they cause."""

from tests.meetings.ready import a_vote
from xiqiao.core.dashboard import lines_of
from xiqiao.meetings.votes.enums import Outcome
from xiqiao.meetings.votes.models import Candidate
from xiqiao.meetings.votes.rules import ELECTION
from xiqiao.meetings.workflow.next_steps import next_steps

ELECTED = {"in_favour": 8, "against": 0, "abstained": 0, "outcome": Outcome.PASSED, "sentence": "当选"}


def elect(meeting, subject, *names, key=ELECTION, **more):
    candidates = [Candidate(position=place, name=name, **ELECTED) for place, name in enumerate(names)]
    vote = a_vote(position=len(meeting.votes), decision_key=key, subject=subject, candidates=candidates, **more)
    meeting.votes.append(vote)
    return vote


def to_register(meeting):
    """Return the buttons of the open steps that lead to the register."""
    return [step.action for step in next_steps(meeting) if "登记" in step.action and not step.is_done]


def waiting_lines(account):
    return [line for line in lines_of(account) if "表决结果待登记" in line.title]
