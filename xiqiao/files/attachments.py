"""Attachments (附件) for any feature: the routes that add, send and remove files.

Meeting records and score sheets have their own routes, since their files are ordered or come from another device.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Protocol

from flask import Blueprint, Response, request
from flask_login import current_user

from xiqiao.audit.models import NOTHING
from xiqiao.audit.record import audit_log
from xiqiao.core.clock import now
from xiqiao.core.db import Reference
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import flash_message, redirect_to, render_partial, wants_part
from xiqiao.files.models import File
from xiqiao.files.store import digest_of, file_or_404, repair_content, send, store_file
from xiqiao.files.uploads import Received, inspect_uploads


class AttachmentOwner(Protocol):
    """Row that has attachments. If it also has a `unit_path`, their entries in the log belong to that unit."""

    @property
    def files(self) -> list[File]: ...

    @property
    def reference(self) -> Reference: ...


@dataclass(frozen=True)
class AttachmentViews:
    """Views for the attachments of one model, whose rows are `AttachmentOwner`s."""

    #: Prefix of the acts in the log, such as `event` for `event.file_added`.
    kind: str
    #: Endpoint of the owner's page.
    endpoint: str
    #: Both finders take the arguments of the URL, check authority, and return the owner.
    find_editable: Callable[..., AttachmentOwner]
    find_readable: Callable[..., AttachmentOwner]
    #: Most files of one owner, and the sentence that refuses a further one.
    most_files: int
    refusal_if_full: str
    #: The noun for these files in messages.
    noun: str = "附件"
    only_images: bool = False
    #: Raises RuleBroken if the files of this owner cannot be changed now.
    refuse_change: Callable[[Any], None] = lambda owner: None
    #: Part that lists the files after an upload by HTMX.
    template: str = "files/_list.html"

    def add(self, **url_arguments: Any) -> Response:
        """Add all uploaded files to the owner, or none if one is refused. Duplicates are skipped, and named as such."""
        self.find_editable(**url_arguments)  # check authority before the slow check of the files
        # With one file more than the limit, too many files get `refusal_if_full` and not the general refusal.
        received = inspect_uploads(
            request.files.getlist("file"), limit=self.most_files + 1, only_images=self.only_images
        )
        if not received:
            raise RuleBroken(f"请选择{'照片' if self.only_images else '文件'}。")
        owner = self.find_editable(**url_arguments)  # again, since `inspect_uploads` ended the transaction
        self.refuse_change(owner)
        added = self._store_new(received, owner)
        warnings = [upload.inspected.warning for upload in added if upload.inspected and upload.inspected.warning]
        if wants_part():  # the script uploads one file per request
            context = {"thing": owner, "feature": request.blueprint, "where": url_arguments, "warnings": warnings}
            status = 201 if added else 200  # tells the script whether it was a duplicate
            return render_partial(self.template, redirect_to(self.endpoint, **url_arguments), status=status, **context)
        if added:
            flash_message(f"已添加{self.noun}：{'、'.join(upload.name for upload in added)}。")
        if duplicate_names := [upload.name for upload in received if upload not in added]:
            flash_message(f"原来就有：{'、'.join(duplicate_names)}。")
        for warning in warnings:
            flash_message(warning, "warning")
        return redirect_to(self.endpoint, **url_arguments)

    def _store_new(self, received: list[Received], owner: AttachmentOwner) -> list[Received]:
        """Store and return the uploads that the owner lacks, has lost, or has under another name. Raises RuleBroken."""
        added = []
        old_files = {*owner.files}
        for upload in received:
            if upload.inspected is None:
                raise RuleBroken(upload.error)
            digest = digest_of(upload.inspected.content)
            twin = next((file for file in owner.files if file.digest == digest), None)
            if twin and (twin.name == upload.name or twin not in old_files):
                if repair_content(upload.inspected):
                    added.append(upload)
                continue
            if twin:  # its row may belong to other owners too, so a new one takes its place
                self._detach(twin, owner)
            if len(owner.files) >= self.most_files:
                raise RuleBroken(self.refusal_if_full)
            owner.files.append(store_file(upload.inspected, upload.name, by=current_user, at=now()))
            self._record(f"{self.kind}.file_added", owner, upload.name)
            added.append(upload)
        return added

    def read(self, file_code: str, **url_arguments: Any) -> Response:
        """Send a file; with `?small` the thumbnail of a picture."""
        owner = self.find_readable(**url_arguments)
        return send(file_or_404(owner.files, file_code), thumbnail="small" in request.args)

    def remove(self, file_code: str, **url_arguments: Any) -> Response:
        """Remove a file from its owner. The content stays on the disk, since other rows may share it."""
        owner = self.find_editable(**url_arguments)
        file = file_or_404(owner.files, file_code)
        self.refuse_change(owner)
        self._detach(file, owner)
        flash_message(f"已去掉{self.noun}：{file.name}。")
        return redirect_to(self.endpoint, **url_arguments)

    def _detach(self, file: File, owner: AttachmentOwner) -> None:
        owner.files.remove(file)
        self._record(f"{self.kind}.file_removed", owner, file.name)

    def _record(self, act: str, owner: AttachmentOwner, name: str) -> None:
        unit_path = getattr(owner, "unit_path", NOTHING)
        audit_log(act, by=current_user, about=owner.reference, unit_path=unit_path, file=name)


def serve_files(bp: Blueprint, path: str, views: AttachmentViews) -> None:
    """Add the routes `add_file`, `read_file` and `remove_file` to a blueprint, below this path."""
    bp.add_url_rule(path, "add_file", views.add, methods=["POST"])
    bp.add_url_rule(f"{path}/<file_code>", "read_file", views.read)
    bp.add_url_rule(f"{path}/<file_code>/removal", "remove_file", views.remove, methods=["POST"])
