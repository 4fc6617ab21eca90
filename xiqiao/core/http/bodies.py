"""Limits on the body of a request, which is parsed before the request takes the write lock.

Werkzeug applies its limits for forms to multipart bodies only. A URL-encoded form takes up to 75 times its size in
memory while it is parsed, so its length and its fields are checked here first. docs/operations.md lists the limits.
"""

from dataclasses import dataclass
from io import BytesIO

from flask import current_app, request
from werkzeug.datastructures import ImmutableMultiDict
from werkzeug.exceptions import BadRequest, RequestEntityTooLarge

_KB = 1024
_MB = 1024 * _KB


@dataclass(frozen=True)
class BodyLimits:
    """Limits for one kind of sender."""

    #: Bytes of all text fields of a multipart form, and of any other body as a whole.
    text_bytes: int
    #: Fields of a URL-encoded form.
    fields: int
    #: Fields and files of a multipart form.
    parts: int
    #: Whether files may bring a multipart form up to `MAX_CONTENT_LENGTH`.
    allows_files: bool = True


#: An agenda item has three texts of 100,000 characters, and a Chinese character is encoded in 9 or 12 bytes. The
#: office's grid has two fields for each station and indicator.
INTRANET = BodyLimits(text_bytes=4 * _MB, fields=150_000, parts=3000)
#: Without scripts a sheet is one form, with up to 200 reasons of 300 characters.
PUBLIC_WITH_SESSION = BodyLimits(text_bytes=_MB, fields=5000, parts=200)
#: The code of a station hangs on its wall, so a code allows less than a session.
PUBLIC_WITH_CODE = BodyLimits(text_bytes=256 * _KB, fields=1000, parts=200)
#: A form whose session has ended still fits, so that the error page can show its texts again.
STRANGER = BodyLimits(text_bytes=64 * _KB, fields=1000, parts=200, allows_files=False)


def is_multipart() -> bool:
    return request.mimetype == "multipart/form-data"


def limit_body(limits: BodyLimits) -> None:
    """Set the limits that Werkzeug checks when the body of this request is first read."""
    largest = current_app.config["MAX_CONTENT_LENGTH"]
    request.max_content_length = largest if limits.allows_files and is_multipart() else min(largest, limits.text_bytes)
    request.max_form_memory_size = limits.text_bytes
    request.max_form_parts = limits.parts


def parse_body(limits: BodyLimits) -> None:
    """Parse the form of this request. Raises RequestEntityTooLarge, without reading a body that is too long."""
    limit_body(limits)
    if not request.content_length:
        return
    try:
        if not is_multipart() and request.get_data().count(b"&") >= limits.fields:
            raise RequestEntityTooLarge
        # Werkzeug limits each field of a multipart form, but not their sum.
        if sum(len(text.encode()) for _, text in request.form.items(multi=True)) > limits.text_bytes:
            raise RequestEntityTooLarge
    except RequestEntityTooLarge:
        discard_body()
        raise
    if request.is_json and not _is_json_object():  # Flask-WTF takes an object for a form, and fails on other values
        raise BadRequest


def _is_json_object() -> bool:
    try:
        return isinstance(request.get_json(silent=True), dict)
    except RecursionError:
        return False


def discard_body() -> None:
    """Give this request an empty form, so that its error page does not parse the body either."""
    request.close()
    request.stream = BytesIO()
    request.form = ImmutableMultiDict()
    request.files = ImmutableMultiDict()
