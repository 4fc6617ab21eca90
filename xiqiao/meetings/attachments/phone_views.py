"""Pages for sending photographs from a phone, which has a code instead of an account; and issuing that code."""

import secrets
from typing import Any

from flask import Blueprint, Response, abort, request
from flask import session as cookie
from flask_login import current_user

from xiqiao.core.authority import by_code
from xiqiao.core.clock import now
from xiqiao.core.pages import flash_message, is_target, redirect_to, render_page, render_partial
from xiqiao.files.uploads import inspect_uploads
from xiqiao.meetings.attachments.actions import MOST_FILES, UploadResult, add_attachments
from xiqiao.meetings.attachments.views import meeting_for_files
from xiqiao.meetings.models import Meeting, PhoneUpload, refuse_settled
from xiqiao.meetings.records.phone_uploads import PhoneAccess, close_uploads, find_access, open_upload

#: Key in the cookie that tells phones apart.
DEVICE = "phone"


bp = Blueprint("attachment_phone", __name__)


@bp.post("/meetings/<int:meeting_id>/phone")
def issue(meeting_id: int) -> Response:
    open_upload(meeting_for_files(meeting_id), by=current_user, at=now())
    return redirect_to("attachment.index", meeting_id=meeting_id, _anchor="phone")


@bp.post("/meetings/<int:meeting_id>/phone/closing")
def close(meeting_id: int) -> Response:
    meeting = meeting_for_files(meeting_id)
    refuse_settled(meeting)
    close_uploads(meeting, "记录人关闭", by=current_user, at=now())
    flash_message("二维码已失效。")
    return redirect_to("attachment.index", meeting_id=meeting_id)


def access_or_404(code: str) -> PhoneAccess:
    return find_access(code, device=cookie.get(DEVICE, ""), at=now()) or abort(404)


def phone_page(upload: PhoneUpload, meeting: Meeting, result: UploadResult | None = None) -> Response:
    """Show the page of a phone. The upload script, which sends one file at a time, gets only the result."""
    sent_count = sum(file.upload_id == upload.id for file in meeting.files)
    context: dict[str, Any] = {"upload": upload, "sent_count": sent_count, "result": result or UploadResult()}
    status = result.status if result else 200
    page_status = 200 if status == 201 else status  # only the script tells new files from duplicates
    whole_page = render_page("meetings/attachments/phone.html", page_status, meeting=meeting, **context)
    if is_target("main"):  # htmx asks for a new page
        return whole_page
    return render_partial("meetings/attachments/_phone_sent.html", whole_page, status=status, **context)


@bp.get("/u/<code>")
@by_code
def show(code: str) -> Response:
    upload, meeting, _ = access_or_404(code)
    return phone_page(upload, meeting)


@bp.post("/u/<code>")
@by_code
def receive(code: str) -> Response:
    """Receive photographs as attachments. The first one binds the code to this phone."""
    access_or_404(code)  # refuse an invalid code before the slow inspection
    device = cookie.setdefault(DEVICE, secrets.token_urlsafe(16))
    received = inspect_uploads(request.files.getlist("photo"), limit=MOST_FILES, only_images=True)
    upload, meeting, issuer = access_or_404(code)  # the code may have been closed during the inspection
    result = add_attachments(meeting, received, phone_upload=upload, by=issuer, at=now())
    if not received:
        result.errors.append("请先选照片。")
    if result.added or result.duplicates:
        upload.bind(device)
    return phone_page(upload, meeting, result)


@bp.post("/u/<code>/finish")
@by_code
def finish(code: str) -> Response:
    """Close the code when the person on the phone is done."""
    upload, meeting, issuer = access_or_404(code)
    close_uploads(meeting, "手机端已完成", by=issuer, at=now())
    return phone_page(upload, meeting)
