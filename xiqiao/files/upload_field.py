"""Form field for one optional file: make it, check the upload, and store it."""

from flask import request
from flask_login import current_user
from flask_wtf.file import FileField

from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import flash_message
from xiqiao.files.models import File
from xiqiao.files.settings import LARGEST_IN_WORDS, SUFFIXES
from xiqiao.files.store import store_file
from xiqiao.files.uploads import Received, inspect_uploads


def upload_field(label: str, hint: str) -> FileField:
    """Make an optional field for one file. The form must name it `upload`."""
    accept = ",".join((*SUFFIXES, ".docx", ".xlsx", ".pptx"))
    return FileField(
        label,
        description=f"{hint}，{LARGEST_IN_WORDS} 以内；不要上传涉密内容",
        render_kw={"accept": accept, "data-behaviour": "smaller-photographs"},
    )


def inspect_upload(*, only_images: bool = False) -> list[Received]:
    """Check the file of the field `upload`, if any. This ends the transaction, so call it before loading rows."""
    uploads = request.files.getlist("upload")
    return inspect_uploads(uploads, limit=1, only_images=only_images) if uploads else []


def store_upload(received: list[Received]) -> File | None:
    """Store the file from `inspect_upload`, if there is one, and show its warning on the next page.

    Raises RuleBroken if the file was refused.
    """
    if not received:
        return None
    upload = received[-1]  # if several were sent, the last item is the refusal
    if upload.inspected is None:
        raise RuleBroken(f"{upload.error}其他内容都还在；文件请重新选，或不选直接提交。", "upload")
    if upload.inspected.warning:
        flash_message(upload.inspected.warning, "warning")
    return store_file(upload.inspected, upload.name, by=current_user, at=now())
