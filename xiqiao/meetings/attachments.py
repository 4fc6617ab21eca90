"""Actions on the files of a record, 已核对, and codes for sending photographs from a phone."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.clock import now
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db, move_row
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import clean_text
from xiqiao.core.ids import new_nonce
from xiqiao.core.taking_back import RememberedAct, remembered, take_back
from xiqiao.core.text import moment
from xiqiao.files.models import File
from xiqiao.files.store import digest_of, store_file
from xiqiao.files.uploads import Received
from xiqiao.meetings.models import Meeting, PhoneUpload, RecordFile, refuse_settled
from xiqiao.meetings.settings import PHONE_MINUTES
from xiqiao.rulebook.queries import in_force

#: Most files of a record. The minutes of a long day have twenty pages.
MOST_FILES = 60
#: Most photographs on a sheet, and characters below one.
MOST_PHOTOGRAPHS = 6
LONGEST_CAPTION = 60


def move_file(meeting: Meeting, record_file: RecordFile, step: int) -> None:
    refuse_settled(meeting)
    move_row(meeting.files, record_file, step)


def remove_file(meeting: Meeting, record_file: RecordFile, *, by: Person, at: datetime) -> None:
    """Remove a file from the record, and with it 已核对. The bytes stay, since an earlier version may contain them."""
    refuse_settled(meeting)
    record("meeting.file_removed", by=by, about=meeting, file=record_file.file.name)
    with remembered(f"{_removal_prefix(meeting)}{record_file.file_id}", at):
        meeting.files.remove(record_file)
        clear_check(meeting)


def _removal_prefix(meeting: Meeting) -> str:
    """Return how the subjects of this record's removals begin. The id of the file follows."""
    return f"meeting_file:{meeting.id}:"


class FileRemoval(NamedTuple):
    file_name: str
    act: RememberedAct


def last_removal(meeting: Meeting) -> FileRemoval | None:
    """Return the last removal of a file if it can be undone, which is possible for a day."""
    prefix = _removal_prefix(meeting)
    acts = select(RememberedAct).where(RememberedAct.about.startswith(prefix), RememberedAct.at >= now() - ONE_DAY)
    act = db.session.scalar(acts.order_by(RememberedAct.id.desc()).limit(1))
    if act is None:
        return None
    return FileRemoval(db.session.get_one(File, int(act.about.removeprefix(prefix))).name, act)


def put_file_back(meeting: Meeting, *, by: Person) -> None:
    """Put the last removed file back in its place, with its caption. The record must be loaded anew afterwards."""
    refuse_settled(meeting)
    if removal := last_removal(meeting):
        record("meeting.file_put_back", by=by, about=meeting, file=removal.file_name)
        clear_check(meeting)  # a check since the removal did not see this file; the undo restores an earlier one
        if not take_back(removal.act):
            raise RuleBroken("附件后来又有变动，不能放回。请重新上传。")


@dataclass
class UploadResult:
    """Result of an upload: number of added files, of duplicates, and sentences about the others."""

    added: int = 0
    duplicates: int = 0
    faults: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    @property
    def status(self) -> int:
        """Return the status for the script that sends files one by one (`static/js/uploads/sends-files.js`)."""
        if self.added:
            return 201
        return 200 if self.duplicates else 422


def add_files(
    meeting: Meeting, received: Sequence[Received], *, upload: PhoneUpload | None = None, by: Person, at: datetime
) -> UploadResult:
    """Add the files to the record, without unreadable and duplicate ones. `upload`: code by which a phone sent them."""
    refuse_settled(meeting)
    result = UploadResult()
    for upload_file in received:
        if upload_file.inspected is None:
            result.faults.append(f"{upload_file.name}：{upload_file.fault}")
        elif len(meeting.files) >= MOST_FILES:
            result.faults.append(f"{upload_file.name}：一份记录最多 {MOST_FILES} 个附件。")
        elif digest_of(upload_file.inspected.content) in {record_file.file.digest for record_file in meeting.files}:
            result.duplicates += 1
        else:
            file = store_file(upload_file.inspected, upload_file.name, by=by, at=at)
            position = max((record_file.position for record_file in meeting.files), default=0) + 1
            meeting.files.append(
                RecordFile(
                    file=file,
                    position=position,
                    added_at=at,
                    added_by_name=by.name,
                    upload_id=upload.id if upload else None,
                )
            )
            record("meeting.file_added", by=by, about=meeting, file=upload_file.name, how="手机" if upload else "电脑")
            result.added += 1
            if upload_file.inspected.warning:
                result.warnings.append(upload_file.inspected.warning)
    return result


def mark_checked(meeting: Meeting, *, is_checked: bool, by: Person, at: datetime) -> None:
    """Note that somebody compared the record with its paper, or take that back."""
    refuse_settled(meeting)
    if not is_checked and meeting.checked_at is None:
        raise RuleBroken("这份记录没有标明已核对。")
    meeting.checked_at = at if is_checked else None
    meeting.checked_by_name = by.name if is_checked else None
    record("meeting.checked" if is_checked else "meeting.unchecked", by=by, about=meeting)


def clear_check(meeting: Meeting) -> None:
    meeting.checked_at = None
    meeting.checked_by_name = None


def is_changed_since_check(meeting: Meeting) -> bool:
    """Return whether text or files changed after the comparison with the paper."""
    checked_at = meeting.checked_at
    if checked_at is None:
        return False
    moments = [item.changed_at for item in meeting.sitting.items] + [file.added_at for file in meeting.files]
    return any(moment > checked_at for moment in moments)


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


def photographs_of(meeting: Meeting) -> list[RecordFile]:
    return [file for file in meeting.files if file.words is not None]


def add_photographs(meeting: Meeting, received: Sequence[Received], *, by: Person) -> UploadResult:
    """Add photographs to the sheet; when it is full, others become attachments."""
    old_files = {*meeting.files}
    result = add_files(meeting, received, by=by, at=now())
    room = max(0, MOST_PHOTOGRAPHS - len(photographs_of(meeting)))
    new_files = [file for file in meeting.files if file not in old_files]
    for file in new_files[:room]:
        file.words = ""
    if len(new_files) > room:
        result.warnings.append(f"一份记录的照片页放 {MOST_PHOTOGRAPHS} 张，多出来的在附件里。")
    return result


def save_captions(meeting: Meeting, captions: Mapping[int, str]) -> None:
    """Store the captions of photographs, by id. Raises RuleBroken for one that is too long."""
    refuse_settled(meeting)
    for photograph in photographs_of(meeting):
        caption = clean_text(captions.get(photograph.id, photograph.words or ""))
        if len(caption) > LONGEST_CAPTION:
            raise RuleBroken(f"照片的说明最多 {LONGEST_CAPTION} 个字，没有保存。")
        photograph.words = caption
