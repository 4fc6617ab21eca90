"""保管期限 of a record, by the rules of the office for its kinds and votes."""

from collections.abc import Iterator

from xiqiao.meetings.models import Meeting
from xiqiao.meetings.settings import RETENTION, RETENTION_OF_ADDED, RETENTION_OF_ADMISSIONS, RETENTION_OF_OTHERS, TERMS
from xiqiao.meetings.votes.rules import ELECTION, OFFICERS, ON_PERSONS
from xiqiao.rulebook.queries import in_force


def retention_of(meeting: Meeting) -> str:
    """Return the longest retention by its kinds and votes, such as 10年 or 永久."""
    order = list(TERMS)
    return TERMS[max(_terms(meeting), key=order.index)]


def _terms(meeting: Meeting) -> Iterator[str]:
    """Yield the retention (`settings.TERMS`) by each rule that applies."""
    decisions = {vote.decision_key for vote in meeting.votes}
    if decisions.intersection(ON_PERSONS):
        yield in_force(RETENTION_OF_ADMISSIONS, meeting.day)
    if decisions & {ELECTION, OFFICERS}:
        yield in_force(RETENTION["committee_election"], meeting.day)
    terms_of_added = {str(key): str(term) for key, term in in_force(RETENTION_OF_ADDED, meeting.day)}
    keys = [kind.key for kind in meeting.sitting.kinds]
    for key in keys or [""]:
        yield terms_of_added.get(key) or in_force(RETENTION.get(key, RETENTION_OF_OTHERS), meeting.day)
