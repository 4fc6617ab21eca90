"""The Word file of a finalised version: by the template of its day, or as it was stored."""

import pytest
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from tests.meetings.ready import finalised
from tests.meetings.test_external_record_views import brief, save
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.settings import DOCX
from xiqiao.files.store import store_unlogged
from xiqiao.files.uploads import Inspected
from xiqiao.meetings.documents.final_documents import FinalDocument
from xiqiao.operations.doctor import examine


def stored() -> int:
    """Finalise a record whose file was stored, as earlier versions did."""
    meeting = finalised("东一")
    file = store_unlogged(Inspected(b"as it was drawn", DOCX, None, None), "record.docx", by=None, at=now())
    version = meeting.versions[0].id
    db.session.add(
        FinalDocument(version_id=version, is_whole=True, file_id=file.id, sha256=file.digest, drawn_at=now())
    )
    db.session.flush()
    return meeting.id


def test_a_record_that_is_kept_elsewhere_has_no_file_of_its_version(visitor, in_db):
    visitor("feng").open(f"/meetings/{in_db(lambda: save(brief()).id)}/versions/1/record.docx", status=404)


def test_a_stored_document_is_served_as_it_was_drawn(visitor, in_db):
    answer = visitor("feng").client.get(f"/meetings/{in_db(stored)}/versions/1/record.docx")
    assert answer.data == b"as it was drawn"


@pytest.mark.parametrize("statement", ["UPDATE official_document SET sha256 = 'x'", "DELETE FROM official_document"])
def test_the_database_itself_refuses_to_change_or_remove_a_document(context, statement):
    stored()
    with pytest.raises(DBAPIError, match="of records are never"):
        db.session.execute(text(statement))


def test_doctor_notices_a_document_that_was_exchanged(context):
    stored()
    for level in ("good", "bad"):
        assert next(each for each in examine() if each.subject == "定稿件").level == level
        db.session.execute(text("UPDATE file SET digest = 'x'"))
