"""Pages for sending photographs from a phone, which has a code instead of an account."""

import secrets
from typing import Any

from flask import Blueprint, Response, abort, request
from flask import session as cookie
from flask_login import current_user

from xiqiao.accounts.grant_queries import with_grants
from xiqiao.accounts.models import Account
from xiqiao.core.authority import by_code, verdict
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.ids import id_in, is_proved
from xiqiao.core.pages import go, is_target, page, part, say
from xiqiao.files.uploads import inspect_uploads
from xiqiao.meetings.attachment_views import kept_with_files
from xiqiao.meetings.attachments import MOST_FILES, UploadResult, add_files
from xiqiao.meetings.models import UPLOAD_PURPOSE, Meeting, PhoneUpload, refuse_settled
from xiqiao.meetings.phone_uploads import close_uploads, open_upload
from xiqiao.meetings.queries import load_meeting

#: Key in the cookie that tells phones apart.
DEVICE = "phone"


bp = Blueprint("attachment_phone", __name__)


@bp.post("/meetings/<int:meeting_id>/phone")
def issue(meeting_id: int) -> Response:
    open_upload(kept_with_files(meeting_id), by=current_user, at=now())
    return go("attachment.index", meeting_id=meeting_id, _anchor="phone")


@bp.post("/meetings/<int:meeting_id>/phone/closing")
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
    context: dict[str, Any] = {"upload": upload, "sent": sent_count, "result": result or UploadResult()}
    status = result.status if result else 200
    whole_page = page("meetings/phone.html", 422 if status == 422 else 200, meeting=meeting, **context)
    if is_target("main"):
        return whole_page
    return part("meetings/_phone_sent.html", whole_page, status=status, **context)


@bp.get("/u/<code>")
@by_code
def show(code: str) -> Response:
    upload, meeting, _ = upload_by_code(code)
    return phone_page(upload, meeting)


@bp.post("/u/<code>")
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


@bp.post("/u/<code>/finish")
@by_code
def finish(code: str) -> Response:
    """Close the code, and with it this page."""
    upload, meeting, issuer = upload_by_code(code)
    close_uploads(meeting, "手机端已完成", by=issuer, at=now())
    return phone_page(upload, meeting)
