"""Word file of a finalised version, drawn from its frozen content.

Earlier releases of this program stored the file. Where such a file exists, it is served instead.
"""

from datetime import datetime
from typing import Any

from sqlalchemy import ForeignKey, String, UniqueConstraint, select
from sqlalchemy.orm import Mapped, mapped_column, relationship

from xiqiao.calendar.models import Kind
from xiqiao.core.db import Model, db
from xiqiao.core.word import word_of
from xiqiao.files.models import File
from xiqiao.files.store import path_of
from xiqiao.jobs.queue import job
from xiqiao.meetings.documents.record_papers import record_papers
from xiqiao.meetings.documents.template_fields import office_document
from xiqiao.meetings.documents.templates import DocumentKind, Template, templates_at
from xiqiao.meetings.models import Meeting, MeetingVersion
from xiqiao.meetings.records import Record
from xiqiao.meetings.redaction import without_criticism
from xiqiao.meetings.snapshot import content_in


class FinalDocument(Model):
    """Word file that an earlier release stored for a version. The database refuses to change or delete it."""

    __tablename__ = "official_document"
    __table_args__ = (UniqueConstraint("version_id", "is_whole"),)

    version_id: Mapped[int] = mapped_column(ForeignKey("meeting_version.id"))
    #: False for the copy from which criticism was removed.
    is_whole: Mapped[bool]
    file_id: Mapped[int] = mapped_column(ForeignKey("file.id"))
    #: Hash of the file, repeated here because the row in `file` is not protected against changes.
    sha256: Mapped[str] = mapped_column(String(64))
    drawn_at: Mapped[datetime]

    file: Mapped[File] = relationship(lazy="joined")


@job("meetings.draw_document")
def draw_document(**_: Any) -> None:
    """Do nothing. The job stays registered because an earlier release may have left it in the queue."""


def template_of(version: MeetingVersion) -> Template | None:
    """Return the office's template that was in use when the version was finalised, if any.

    A record of several kinds has none: it uses the built-in form, with all sheets in one file.
    """
    kinds = content_in(version)["kinds"]
    if len(kinds) != 1:
        return None
    kind = db.session.scalar(select(Kind).where(Kind.key == kinds[0]["key"]))
    return templates_at(version.frozen_at, [kind]).get((kind.id, DocumentKind.RECORD)) if kind else None


def final_version_with(meeting: Meeting, template: Template | None) -> MeetingVersion | None:
    """Return the last version of a settled record, if its Word file uses this template (None: the built-in form)."""
    version = meeting.versions[-1] if meeting.is_settled and meeting.versions else None
    return version if version and meeting.is_kept_here and template == template_of(version) else None


def final_document(version: MeetingVersion, *, reads_criticism: bool) -> bytes:
    """Return the stored file for this reader, or draw it. Raises RuleBroken for a bad template."""
    content = content_in(version)
    readable_content = content if reads_criticism else without_criticism(content)
    is_whole = readable_content == content
    if stored_document := db.session.scalar(select(FinalDocument).filter_by(version_id=version.id, is_whole=is_whole)):
        return path_of(stored_document.file.digest).read_bytes()
    record = Record(readable_content)
    template = template_of(version)
    return office_document(template, record) if template else word_of(record_papers(record))
