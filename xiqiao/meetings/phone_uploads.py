"""Codes for sending photographs from a phone. A code is valid for one open record and one phone."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import select

from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.ids import new_nonce
from xiqiao.core.text import moment
from xiqiao.meetings.models import Meeting, PhoneUpload, refuse_settled
from xiqiao.meetings.settings import PHONE_MINUTES
from xiqiao.rulebook.queries import in_force


def _open_uploads(meeting: Meeting) -> Sequence[PhoneUpload]:
    uploads = select(PhoneUpload).where(PhoneUpload.meeting_id == meeting.id, PhoneUpload.closed_at.is_(None))
    return db.session.scalars(uploads).all()


def valid_upload(meeting: Meeting, at: datetime) -> PhoneUpload | None:
    return next((upload for upload in _open_uploads(meeting) if upload.is_valid(at)), None)


def open_upload(meeting: Meeting, *, by: Person, at: datetime) -> PhoneUpload:
    """Issue a code for a phone; earlier codes become void."""
    refuse_settled(meeting)
    close_uploads(meeting, "重新生成了二维码", by=by, at=at)
    expires_at = at + timedelta(minutes=in_force(PHONE_MINUTES))
    upload = PhoneUpload(
        meeting_id=meeting.id, nonce=new_nonce(), issued_at=at, issued_by_id=by.id, expires_at=expires_at
    )
    db.session.add(upload)
    db.session.flush()
    record("meeting.phone_opened", by=by, about=meeting, until=moment(expires_at))
    return upload


def close_uploads(meeting: Meeting, reason: str, *, by: Person | None, at: datetime) -> None:
    """Make all codes of this record void."""
    for upload in _open_uploads(meeting):
        upload.closed_at = at
        upload.closed_because = reason
        record("meeting.phone_closed", by=by, about=meeting, reason=reason)
