"""Pages for the files of a record, at a desk and on a phone. The code for a phone is valid for one open record."""

import secrets
from collections.abc import Sequence
from typing import Any

from flask import Blueprint, Response, abort, request
from flask import session as cookie
from flask_login import current_user

from xiqiao.accounts.grant_queries import with_grants
from xiqiao.accounts.models import Account
from xiqiao.core.authority import by_code, person_here, require, verdict
from xiqiao.core.clock import now, today
from xiqiao.core.db import db, find_or_404
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.ids import id_in, is_proved
from xiqiao.core.pages import go, is_target, page, part, say, swap_into, wants_part
from xiqiao.files.models import File
from xiqiao.files.store import send
from xiqiao.files.uploads import inspect_uploads
from xiqiao.meetings.attachments import (
    MOST_FILES,
    UploadResult,
    add_files,
    add_photographs,
    close_uploads,
    is_changed_since_check,
    last_removal,
    mark_checked,
    move_file,
    open_upload,
    photographs_of,
    put_file_back,
    remove_file,
    save_captions,
    valid_upload,
)
from xiqiao.meetings.models import UPLOAD_PURPOSE, Meeting, PhoneUpload, RecordFile, refuse_settled
from xiqiao.meetings.queries import kept_meeting, load_meeting, visible_meeting, visible_meetings, with_relations
from xiqiao.meetings.records import frozen_version, withholds_files
from xiqiao.meetings.snapshot import content_in

#: Key in the cookie that tells phones apart.
DEVICE = "phone"

bp = Blueprint("attachment", __name__, url_prefix="/meetings/<int:meeting_id>")
bp.add_app_template_filter(is_changed_since_check)


class FilesPage:
    """Content of the page of files. `upload`: valid code for a phone; `stamp`: changes with the page."""

    def __init__(self, meeting: Meeting) -> None:
        self.meeting = meeting
        self.upload = valid_upload(meeting, now())
        upload_id = self.upload.id if self.upload else 0
        self.stamp = ".".join(map(str, [upload_id, *(file.id for file in meeting.files)]))


def kept_with_files(meeting_id: int) -> Meeting:
    meeting = kept_meeting(meeting_id)
    require("read_meeting_files", meeting)
    return meeting


def papers_part(papers: FilesPage, without_htmx: Response) -> Response:
    return part("meetings/_papers.html", without_htmx, meeting=papers.meeting, papers=papers, is_fresh=True)


@bp.get("/files")
def index(meeting_id: int) -> Response:
    meeting = kept_with_files(meeting_id)
    refuse_settled(meeting)
    return page("meetings/files.html", meeting=meeting, papers=FilesPage(meeting))


@bp.post("/files")
def add_file(meeting_id: int) -> Response:
    refuse_settled(kept_with_files(meeting_id))
    received = inspect_uploads(request.files.getlist("file"), limit=MOST_FILES)
    meeting = kept_with_files(meeting_id)  # it may have changed during the inspection
    if not received:
        raise RuleBroken("请选择文件。")
    result = add_files(meeting, received, by=current_user, at=now())
    file_list = go("attachment.index", meeting_id=meeting_id)
    if wants_part():  # the script sends them one by one
        context: dict[str, Any] = {"meeting": meeting, "papers": FilesPage(meeting), "taken": result}
        return part("meetings/_files_sent.html", file_list, status=result.status, **context)
    for message in (*result.faults, *result.warnings):
        say(message, "warning")
    say(f"收到 {result.added} 个附件。")
    return file_list


@bp.get("/files/changes")
def changes(meeting_id: int) -> Response:
    """Return the list if it has changed. The open page asks every few seconds while a phone may send."""
    papers = FilesPage(kept_with_files(meeting_id))
    unchanged = Response(status=204)
    return unchanged if request.args.get("seen") == papers.stamp else papers_part(papers, unchanged)


@bp.get("/files/<int:file_id>")
def read(meeting_id: int, file_id: int) -> Response:
    """Send the file; with `?small` the thumbnail of a picture."""
    meeting = visible_meeting(meeting_id)
    require("read_meeting_files", meeting)
    return send(find_or_404(meeting.files, file_id).file, thumbnail="small" in request.args)


@bp.get("/versions/<int:number>/files/<int:file_id>")
def read_frozen(meeting_id: int, number: int, file_id: int) -> Response:
    """Send a file of a finalised version; the record may have lost it since."""
    meeting = visible_meeting(meeting_id)
    require("read_meeting_files", meeting)
    content = content_in(frozen_version(meeting, number))
    if withholds_files(content):
        require("read_criticism", meeting)
    file_facts = next((facts for facts in content["files"] if facts.get("id") == file_id), None) or abort(404)
    file = db.session.get(File, file_id)
    return send(file) if file is not None and file.digest == file_facts["sha256"] else abort(404)


@bp.post("/files/<int:file_id>/move")
def move(meeting_id: int, file_id: int) -> Response:
    meeting = kept_with_files(meeting_id)
    move_file(meeting, find_or_404(meeting.files, file_id), -1 if request.form.get("step") == "up" else 1)
    return papers_part(FilesPage(meeting), go("attachment.index", meeting_id=meeting_id))


@bp.post("/files/<int:file_id>/removal")
def remove(meeting_id: int, file_id: int) -> Response:
    meeting = kept_with_files(meeting_id)
    remove_file(meeting, find_or_404(meeting.files, file_id), by=current_user, at=now())
    return papers_part(FilesPage(meeting), go("attachment.index", meeting_id=meeting_id))


@bp.post("/files/putting-back")
def put_back(meeting_id: int) -> Response:
    """Put the file back that was removed last."""
    put_file_back(kept_with_files(meeting_id), by=current_user)
    return papers_part(FilesPage(kept_with_files(meeting_id)), go("attachment.index", meeting_id=meeting_id))


@bp.post("/checking")
def check(meeting_id: int) -> Response:
    """Mark the record as 已核对; with `act=undo` take that back."""
    meeting = kept_with_files(meeting_id)
    is_checked = request.form.get("act") != "undo"
    mark_checked(meeting, is_checked=is_checked, by=current_user, at=now())
    say("已标明：与纸质记录核对过。" if is_checked else "已撤销核对。")
    return go("meeting.show", meeting_id=meeting_id)


phones = Blueprint("attachment_phone", __name__)


@phones.post("/meetings/<int:meeting_id>/phone")
def issue(meeting_id: int) -> Response:
    open_upload(kept_with_files(meeting_id), by=current_user, at=now())
    return go("attachment.index", meeting_id=meeting_id, _anchor="phone")


@phones.post("/meetings/<int:meeting_id>/phone/closing")
def close(meeting_id: int) -> Response:
    meeting = kept_with_files(meeting_id)
    refuse_settled(meeting)
    close_uploads(meeting, "记录人关闭", by=current_user, at=now())
    say("二维码已失效。")
    return go("attachment.index", meeting_id=meeting_id)


def upload_by_code(code: str) -> tuple[PhoneUpload, Meeting, Account]:
    """Return the upload of this code, its record, and the account that issued it.

    Aborts with 404 if the code is not valid, or if that account may not keep the record any more.
    """
    upload_id = id_in(code)
    upload = db.session.get(PhoneUpload, upload_id) if upload_id else None
    if upload is None or not is_proved(code, UPLOAD_PURPOSE, upload.id, upload.nonce):
        abort(404)
    if not upload.is_valid(now()) or not upload.is_for_device(cookie.get(DEVICE, "")):
        abort(404)
    meeting = load_meeting(upload.meeting_id)
    issuer = with_grants(db.session.get_one(Account, upload.issued_by_id), today())
    if not meeting.is_open or not issuer.is_active or not verdict("keep_meeting", issuer, meeting):
        abort(404)
    return upload, meeting, issuer


def phone_page(upload: PhoneUpload, meeting: Meeting, result: UploadResult | None = None) -> Response:
    """Show the page of a phone, or only the result of an upload to the script that sends the files one by one."""
    sent_count = sum(file.upload_id == upload.id for file in meeting.files)
    context: dict[str, Any] = {"upload": upload, "sent": sent_count, "taken": result or UploadResult()}
    status = result.status if result else 200
    whole_page = page("meetings/phone.html", 422 if status == 422 else 200, meeting=meeting, **context)
    if is_target("main"):
        return whole_page
    return part("meetings/_phone_sent.html", whole_page, status=status, **context)


@phones.get("/u/<code>")
@by_code
def show(code: str) -> Response:
    upload, meeting, _ = upload_by_code(code)
    return phone_page(upload, meeting)


@phones.post("/u/<code>")
@by_code
def receive(code: str) -> Response:
    """Receive photographs. The first one binds the code to this phone."""
    upload_by_code(code)
    device = cookie.setdefault(DEVICE, secrets.token_urlsafe(16))
    received = inspect_uploads(request.files.getlist("photo"), limit=MOST_FILES, only_images=True)
    upload, meeting, issuer = upload_by_code(code)  # the code may have been closed during the inspection
    result = add_files(meeting, received, upload=upload, by=issuer, at=now())
    if not received:
        result.faults.append("请先选照片。")
    if result.added or result.duplicates:
        upload.bind(device)
    return phone_page(upload, meeting, result)


@phones.post("/u/<code>/finish")
@by_code
def finish(code: str) -> Response:
    """Close the code, and with it this page."""
    upload, meeting, issuer = upload_by_code(code)
    close_uploads(meeting, "手机端已完成", by=issuer, at=now())
    return phone_page(upload, meeting)


photographs = Blueprint("attachment_photograph", __name__, url_prefix="/meetings")
photographs.add_app_template_filter(photographs_of)
photographs.add_app_template_filter(last_removal)


@photographs.post("/<int:meeting_id>/photographs")
def add(meeting_id: int) -> Response:
    refuse_settled(kept_with_files(meeting_id))
    received = inspect_uploads(request.files.getlist("photo"), limit=MOST_FILES, only_images=True)
    meeting = kept_with_files(meeting_id)  # it may have changed during the inspection
    result = add_photographs(meeting, received, by=current_user)
    if not received:
        result.faults.append("请先选照片。")
    return photographs_part(meeting, [*result.faults, *result.warnings], is_typed_kept=True, status=result.status)


@photographs.post("/<int:meeting_id>/photographs/words")
def save_words(meeting_id: int) -> Response:
    """Save the captions. `remove`: also remove this photograph; `put-back`: restore the last removed one."""
    meeting = kept_with_files(meeting_id)
    fields = {photograph.id: f"words-{photograph.id}" for photograph in photographs_of(meeting)}
    save_captions(meeting, {key: request.form[field] for key, field in fields.items() if field in request.form})
    if key := request.form.get("remove", type=int):
        remove_file(meeting, find_or_404(meeting.files, key), by=current_user, at=now())
        return photographs_part(meeting)
    if "put-back" in request.form:
        put_file_back(meeting, by=current_user)
        return photographs_part(kept_with_files(meeting_id))
    return part("meetings/_photographs_saved.html", _back_to_photographs(meeting), saved_at=now())


def _back_to_photographs(meeting: Meeting) -> Response:
    return go("minutes.edit", meeting_id=meeting.id, _anchor="photographs")


def photographs_part(
    meeting: Meeting, faults: Sequence[str] = (), *, is_typed_kept: bool = False, status: int = 200
) -> Response:
    """Show the photographs. `is_typed_kept`: the browser keeps its unsaved captions."""
    if not wants_part():
        for fault in faults:
            say(fault, "warning")
    context: dict[str, Any] = {"meeting": meeting, "faults": faults, "is_typed_kept": is_typed_kept}
    response = part("meetings/_photographs_sent.html", _back_to_photographs(meeting), status=status, **context)
    return swap_into(response, "#photographs-sent", "innerHTML")


@photographs.get("/photographs/<digest>")
def read_photograph(digest: str) -> Response:
    """Send a photograph of a record to people who may read its files."""
    has_photograph = Meeting.files.any(RecordFile.file.has(File.digest == digest))
    records = with_relations(visible_meetings(person_here()).where(has_photograph).limit(1))
    meeting = db.session.scalars(records).unique().first() or abort(404)
    require("read_meeting_files", meeting)
    return send(next(record_file.file for record_file in meeting.files if record_file.file.digest == digest))
