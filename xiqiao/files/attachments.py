"""附件: pages to add, read and remove the files of a thing, for all features; and the file field of a form.

Records and score sheets have pages of their own, since the order of files matters there, or a device sends them.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from flask import Blueprint, Response, request
from flask_login import current_user
from flask_wtf.file import FileField

from xiqiao.audit.models import NOTHING
from xiqiao.audit.record import record
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import go, part, say, wants_part
from xiqiao.files.models import File
from xiqiao.files.settings import LARGEST_IN_WORDS, SUFFIXES
from xiqiao.files.store import digest_of, file_or_404, send, store_file
from xiqiao.files.uploads import Received, inspect_uploads


def upload_field(label: str, hint: str) -> FileField:
    """Make the field `upload` of a form that may bring one file along."""
    accept = ",".join((*SUFFIXES, ".docx", ".xlsx"))
    return FileField(
        label,
        description=f"{hint}，{LARGEST_IN_WORDS} 以内；不要上传涉密内容",
        render_kw={"accept": accept, "data-behaviour": "smaller-photographs"},
    )


def inspect_upload(*, only_images: bool = False) -> list[Received]:
    """Inspect the chosen file; [] if there is none. Call it before you read records, since it ends the transaction."""
    uploads = request.files.getlist("upload")
    return inspect_uploads(uploads, limit=1, only_images=only_images) if uploads else []


def store_upload(received: list[Received]) -> File | None:
    """Store the file from `inspect_upload`, if there is one. Raises RuleBroken if it was refused."""
    if not received:
        return None
    upload = received[-1]  # a second file is refused
    if upload.inspected is None:
        raise RuleBroken(f"{upload.fault}其他内容都还在；文件请重新选，或不选直接提交。", "upload")
    if upload.inspected.warning:
        say(upload.inspected.warning, "warning")
    return store_file(upload.inspected, upload.name, by=current_user, at=now())


@dataclass(frozen=True)
class Carrier:
    """Kind of things that have `files`.

    `kind`: its name in the log, such as `event` for event.file_added. `page`: endpoint of the page of a thing.
    `find_editable` and `find_readable` return the thing for the arguments of an address (`where`), if the person may
    change or read it. `refusal_if_full`: sentence if there are `most_files`. `refuse` raises any other refusal of a
    change. `template` shows the files.
    """

    kind: str
    page: str
    find_editable: Callable[..., Any]
    find_readable: Callable[..., Any]
    most_files: int
    refusal_if_full: str
    word: str = "附件"
    only_images: bool = False
    refuse: Callable[[Any], None] = lambda thing: None
    template: str = "files/_list.html"

    def add(self, **where: Any) -> Response:
        """Add the uploaded files to a thing, all or none. Files that it already has are skipped."""
        self.find_editable(**where)  # first, since the check of files takes long
        received = inspect_uploads(
            request.files.getlist("file"), limit=self.most_files + 1, only_images=self.only_images
        )
        if not received:
            raise RuleBroken(f"请选择{'照片' if self.only_images else '文件'}。")
        thing = self.find_editable(**where)  # again, since `inspect_uploads` ended the transaction
        self.refuse(thing)
        count_before = len(thing.files)
        warnings = self._store_new(received, thing)
        if wants_part():  # the script sends them one by one
            context = {"thing": thing, "feature": request.blueprint, "where": where, "warnings": warnings}
            status = 201 if len(thing.files) > count_before else 200
            return part(self.template, go(self.page, **where), status=status, **context)
        for warning in warnings:
            say(warning, "warning")
        if not warnings:
            say(f"已添加{self.word}：{'、'.join(upload.name for upload in received)}。")
        return go(self.page, **where)

    def _store_new(self, received: list[Received], thing: Any) -> list[str]:
        """Store the files that the thing does not have yet; return their warnings."""
        warnings = []
        for upload in received:
            if upload.inspected is None:
                raise RuleBroken(upload.fault)
            if digest_of(upload.inspected.content) in {file.digest for file in thing.files}:
                continue
            if len(thing.files) >= self.most_files:
                raise RuleBroken(self.refusal_if_full)
            thing.files.append(store_file(upload.inspected, upload.name, by=current_user, at=now()))
            self._record(f"{self.kind}.file_added", thing, upload.name)
            if upload.inspected.warning:
                warnings.append(upload.inspected.warning)
        return warnings

    def read(self, file_code: str, **where: Any) -> Response:
        """Send a file; with `?small` the thumbnail of a picture."""
        return send(file_or_404(self.find_readable(**where).files, file_code), thumbnail="small" in request.args)

    def remove(self, file_code: str, **where: Any) -> Response:
        """Remove a file from a thing. Its content stays, since other records may have the same."""
        thing = self.find_editable(**where)
        file = file_or_404(thing.files, file_code)
        self.refuse(thing)
        thing.files.remove(file)
        self._record(f"{self.kind}.file_removed", thing, file.name)
        say(f"已去掉{self.word}：{file.name}。")
        return go(self.page, **where)

    def _record(self, act: str, thing: Any, name: str) -> None:
        unit_path = getattr(thing, "unit_path", NOTHING)
        record(act, by=current_user, about=thing.reference, unit_path=unit_path, file=name)


def serve_files(bp: Blueprint, path: str, carrier: Carrier) -> None:
    """Add the routes `add_file`, `read_file` and `remove_file` to a blueprint, below this path."""
    bp.add_url_rule(path, "add_file", carrier.add, methods=["POST"])
    bp.add_url_rule(f"{path}/<file_code>", "read_file", carrier.read)
    bp.add_url_rule(f"{path}/<file_code>/removal", "remove_file", carrier.remove, methods=["POST"])
