"""Put missing and damaged attachments back from the backups, and remember which are lost for good."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import delete, select

from xiqiao.core.db import db, has_row, reading_aside
from xiqiao.files.disk import is_intact, path_of, put_copy
from xiqiao.files.models import File
from xiqiao.meetings.models import MeetingVersion
from xiqiao.operations.backups.attachments import attached_digests, first_whole
from xiqiao.operations.backups.models import DamagedAttachment
from xiqiao.operations.backups.readings import is_found_intact
from xiqiao.operations.backups.restore import attachment_folders
from xiqiao.operations.settings import REPAIRED_SHOWN


def repair_attachments(at: datetime) -> set[str]:
    """Put back each attachment of a record of which a backup has a whole copy, and commit. Return the lost digests."""
    with reading_aside():
        damaged = _damaged_in_use()
        attachments = set(db.session.scalars(select(File.digest)))
    folders = attachment_folders()
    copies = {digest: first_whole(digest, folders) for digest in damaged}
    for digest, copy in copies.items():
        if copy:
            put_copy(copy)
            if digest in attachments:  # a thumbnail is not worth a line
                db.session.merge(DamagedAttachment(digest=digest, is_mended=True, found_at=at))
                db.session.commit()
    is_old = DamagedAttachment.found_at < at - REPAIRED_SHOWN
    db.session.execute(delete(DamagedAttachment).where(DamagedAttachment.is_mended, is_old))
    db.session.commit()
    return {digest for digest, copy in copies.items() if copy is None}


def _damaged_in_use() -> set[str]:
    """Return the digests of the missing and damaged attachments and thumbnails that somebody can still open."""
    attached = attached_digests(db.session.connection())
    damaged = set()
    for file in db.session.execute(select(File.digest, File.thumbnail_digest).distinct()).all():
        digests = {digest for digest in file if digest and not is_found_intact(path_of(digest))}
        if digests and (file.digest in attached or _is_in_final_version(file.digest)):
            damaged |= digests
    return damaged


def _is_in_final_version(digest: str) -> bool:
    """Return whether a frozen version of minutes lists the file. It keeps the file even if a correction removed it."""
    versions = select(MeetingVersion.id).where(MeetingVersion.content.contains(digest))
    return has_row(versions)


def repaired_attachments() -> Sequence[DamagedAttachment]:
    """Return the attachments that were put back lately, the latest first."""
    repaired = select(DamagedAttachment).where(DamagedAttachment.is_mended)
    return db.session.scalars(repaired.order_by(DamagedAttachment.found_at.desc())).all()


def reported_losses() -> set[str]:
    """Return the digests of the attachments whose loss was reported, and which their records still lack."""
    reported = db.session.scalars(select(DamagedAttachment.digest).where(~DamagedAttachment.is_mended))
    lost = {digest for digest in reported if not is_intact(path_of(digest))}
    return lost and lost & attached_digests(db.session.connection())


def replace_reported_losses(digests: set[str], *, at: datetime) -> None:
    """Store the present losses as reported. An attachment that was uploaded again can then raise a new alarm."""
    db.session.execute(delete(DamagedAttachment).where(~DamagedAttachment.is_mended))
    for digest in digests:
        db.session.merge(DamagedAttachment(digest=digest, is_mended=False, found_at=at))
