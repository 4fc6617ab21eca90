"""Migration 0154 ends the state 已归档 and five unread columns, and loses nothing that a page shows."""

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select, text

from tests.meetings.helpers import loaded
from tests.meetings.ready import finalised
from xiqiao.core.db import db
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.proposals.models import ProposalAnswer
from xiqiao.meetings.records.snapshot import is_unchanged
from xiqiao.operations.schema import MIGRATIONS

pytestmark = [pytest.mark.both_engines, pytest.mark.long]


def migrate(step, revision):
    db.session.commit()
    db.session.remove()
    step(str(MIGRATIONS), revision)


def test_archived_record_becomes_final_and_no_accepted_proposal_becomes_a_refusal(context):
    meeting = finalised("东一")
    finalised_at = meeting.finalised_at
    db.session.add_all(ProposalAnswer(meeting_id=meeting.id, key=key) for key in ("refused", "empty", "accepted"))
    migrate(downgrade, "0153")
    db.session.execute(text("UPDATE meeting SET state = 'archived'"))
    for key, marked in (("empty", "{}"), ("accepted", '{"7": "present"}')):
        statement = text("UPDATE meeting_proposal SET marked = :marked WHERE key = :key")
        db.session.execute(statement, {"key": key, "marked": marked})
    migrate(upgrade, "head")
    meeting = loaded(1)
    assert (meeting.state, meeting.finalised_at) == (MeetingState.FINAL, finalised_at)
    assert is_unchanged(meeting.versions[0])
    assert set(db.session.scalars(select(ProposalAnswer.key))) == {"refused", "empty"}
