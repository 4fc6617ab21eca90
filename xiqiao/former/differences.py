"""A check of a record that no page makes any more. Only names.txt leads here."""

from xiqiao.meetings.models import Meeting
from xiqiao.meetings.proposals.differences import accepted_differences


def has_accepted_differences(meeting: Meeting) -> bool:
    return bool(accepted_differences(meeting))
