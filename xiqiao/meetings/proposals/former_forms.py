"""Forms of earlier releases, which asked less than today's. Only this module tells them apart.

The macro `hidden_fields` marks each form of this release, so a new button never gets the defaults that are taken here.
"""

from flask import request
from flask_login import current_user

from xiqiao.core.authority import may
from xiqiao.meetings.models import CRITICISM, LECTURER, Meeting, refuse_settled
from xiqiao.meetings.policy import has_criticism
from xiqiao.meetings.proposals.answers import take_former_defaults
from xiqiao.meetings.queries import load_meeting, sibling_records
from xiqiao.meetings.records.creation import name_as_recorder


def is_former_form() -> bool:
    """Return whether the form of this request was drawn by an earlier release."""
    return "form_edition" not in request.form


def is_guessing_form() -> bool:
    """Return whether the request's form is from a release that guessed the record's facts instead of asking for them.

    The first forms that asked sent the field `asked` or `begin`.
    """
    return is_former_form() and request.form.keys().isdisjoint({"asked", "begin"})


def answer_as_before(meeting: Meeting) -> None:
    """If the request's form is from an earlier release, store defaults for the questions that it did not ask.

    Today's forms, and records whose full text is kept elsewhere, get none.
    """
    if not is_former_form() or not meeting.is_kept_here:
        return
    refuse_settled(meeting)
    if not meeting.recorder_name:
        name_as_recorder(meeting, current_user)
    meeting.note_answers(LECTURER)
    if is_guessing_form():
        would_open_files = _has_unseen_files(meeting) and not has_criticism(meeting)
        take_former_defaults(meeting)
        if would_open_files:
            meeting.ask_again(CRITICISM)


def _has_unseen_files(meeting: Meeting) -> bool:
    return bool(meeting.files) and not may("read_meeting_files", meeting)


def begin_as_before(meeting: Meeting) -> None:
    """If the request's form is from an earlier release, store its default answers in all records of the new sitting."""
    if is_former_form():
        for unit_record in (meeting, *sibling_records(meeting)):
            answer_as_before(load_meeting(unit_record.id))
