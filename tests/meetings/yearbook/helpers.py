"""Yearbooks that a branch submitted in an earlier release."""

from tests.support.cast import account, unit
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.settings import DOCX
from xiqiao.files.store import store_unlogged
from xiqiao.files.uploads import Inspected
from xiqiao.meetings.yearbook.models import YearbookSubmission


def submitted(short, year, content=b"book"):
    document = Inspected(content, DOCX, thumbnail=None, warning=None)
    file = store_unlogged(document, "支部工作手册.docx", by=account("feng"), at=now())
    db.session.add(
        YearbookSubmission(unit_id=unit(short).id, year=year, file=file, submitted_at=now(), submitted_by_name="冯月好")
    )
    db.session.flush()
