"""Idempotency keys: a form that is submitted twice runs once, and gets the same response.

Every form has a key of its own, whose row is stored in the same transaction as the changes. So people may send a form
again that got no response. A refused form leaves no row, nor does a response that only shows something.

A page that edits a record may miss the response to a save, and send its text again with the old version. The row keeps
the new version (`set_hidden_value`), so that the person's own save is not taken for a change by somebody else. The page
numbers its attempts, and one that arrives after a later one is refused. The same holds for all forms of one browser
tab: a request that its page has given up may still arrive, and must not overwrite a later press.
"""

import hashlib
import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import count
from typing import Any

from flask import Response, g, request, session
from flask_login import current_user
from sqlalchemy import JSON, String, Text, delete
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.core.clock import now
from xiqiao.core.db import Base, db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import destination_of, flash_message, redirect_to_path

FIELD = "form_key"
#: Fields that may differ when the same form is sent again, and that nobody typed.
NOT_CONTENT = (FIELD, "csrf_token", "drawn_for")
#: Kind of the entry in `AnsweredForm.entries` that holds the values of `set_hidden_value`. It is stored: keep it.
HIDDEN_VALUES = "told"
#: How long the key of a submitted form is kept.
RETENTION = timedelta(days=30)


class AnsweredForm(Base):
    """Response to a submitted form, keyed by a digest of form key, URL and sender; or the last attempt of a tab."""

    key: Mapped[str] = mapped_column(String(32), primary_key=True)
    content_digest: Mapped[str] = mapped_column("content", String(32))
    redirect_url: Mapped[str] = mapped_column("led_to", Text)
    #: Pairs of kind and value: the flash messages, and the hidden values if there are any.
    entries: Mapped[list[Any]] = mapped_column("said", JSON)
    answered_at: Mapped[datetime]

    @property
    def messages(self) -> list[tuple[str, str]]:
        return [(kind, sentence) for kind, sentence in self.entries if kind != HIDDEN_VALUES]

    @property
    def hidden_values(self) -> dict[str, Any]:
        return next((values for kind, values in self.entries if kind == HIDDEN_VALUES), {})


@dataclass
class SentForm:
    """Form of this request, with its stored or new row, and the session cookie from before the action."""

    row: AnsweredForm
    content_digest: str
    cookie: dict[str, Any]


class SavedBefore(RuleBroken):
    """Error for a form that was saved before, and is sent again with other values."""

    def __init__(self, saved_url: str) -> None:
        super().__init__(
            "这份已经保存过，只是没有收到回音。您后来改动的内容还没有保存：要改已保存的那份，请打开它再改；"
            "确实要另存一份，请再按一次，或者重新填写。"
        )
        self.saved_url = saved_url


def form_key() -> str:
    """Return a unique key for a form: a random part for the page, and a number."""
    if "form_keys" not in g:
        g.form_keys = secrets.token_hex(8), count(1)
    page, numbers = g.form_keys
    return f"{page}.{next(numbers)}"


def replay_response() -> Response | None:
    """Return the stored response of a repeated form, or None if the view must run. Raises RuleBroken.

    It keeps the form in `g.sent_form` for `store_response`.
    """
    key = request.form.get(FIELD)
    if not key:
        return None
    digest = _digest([current_user.get_id(), request.path, key])
    content_digest = _digest(_content())
    row = db.session.get(AnsweredForm, digest)
    g.sent_form = SentForm(row or AnsweredForm(key=digest), content_digest, _cookie())
    if row is None:
        return None
    if row.content_digest == content_digest and row.redirect_url:
        return _respond_again(row)
    _restore_hidden_values(row)
    if not row.redirect_url or _is_edit_form():
        return None  # the action compares versions itself
    raise SavedBefore(row.redirect_url)


def _respond_again(row: AnsweredForm) -> Response:
    """Show the stored messages once more, and redirect to the stored URL."""
    unseen = session.get("_flashes", ())  # the cookie may have arrived without its page
    for kind, sentence in row.messages:
        if (kind, sentence) not in unseen:
            flash_message(sentence, kind)
    return redirect_to_path(row.redirect_url)


def _restore_hidden_values(row: AnsweredForm) -> None:
    """Make the hidden values of the lost response available to `missed_hidden_value`.

    Raises RuleBroken if a later attempt was saved before.
    """
    values = row.hidden_values
    attempt = _attempt()
    if attempt and values:
        if attempt < values["attempt"]:
            raise RuleBroken("后来填写的内容已经保存，这次较早的提交没有再用。")
        g.missed_hidden_values = values


def _is_edit_form() -> bool:
    """Return whether the form edits an existing record: it holds a version, or it saves itself."""
    # The name of the field may have a prefix. A record that does not exist yet has no version, or 0.
    has_version = any(value not in ("", "0") and name.endswith("version") for name, value in request.form.items())
    return has_version or "X-Saves-Itself" in request.headers


def set_hidden_value(name: str, value: Any) -> None:
    """Set a hidden field of the page that receives the response, for its next request."""
    g.setdefault("hidden_values", {"attempt": _attempt()})[name] = value


def missed_hidden_value(name: str) -> Any:
    """Return the hidden value that the form would have if its page had got the last response; else None."""
    return g.get("missed_hidden_values", {}).get(name)


def _attempt() -> int:
    """Return the number of the page's attempt; 0 without scripts (34-idempotency-keys.js)."""
    return request.headers.get("X-Attempt", 0, type=int)


def refuse_overtaken() -> None:
    """Raise RuleBroken if a later request from the same browser tab was stored before this one arrived."""
    key = _tab_key()
    row = db.session.get(AnsweredForm, key) if key else None
    if row and _attempt() < row.hidden_values["attempt"]:
        raise RuleBroken("后来的操作已经保存，这次较早的提交没有再用。")


def store_attempt() -> None:
    """Store the number of this request for `refuse_overtaken`, in the transaction of the action."""
    if key := _tab_key():
        entries = [[HIDDEN_VALUES, {"attempt": _attempt()}]]
        db.session.merge(AnsweredForm(key=key, content_digest="", redirect_url="", entries=entries, answered_at=now()))


def _tab_key() -> str:
    """Return the key of the row for the browser tab, which names itself by a random id; "" without scripts."""
    tab = request.headers.get("X-Tab")
    return _digest(["tab", tab]) if tab else ""


def store_response(response: Response) -> None:
    """Store a redirect or hidden values in the transaction of the action, for the form of `replay_response`.

    A response that sets a cookie is not stored, since the cookie could not be set again.
    """
    sent_form: SentForm | None = g.get("sent_form")
    target = destination_of(response)
    values = g.get("hidden_values")
    if sent_form is None or not (target or values):
        return
    if "Set-Cookie" in response.headers or sent_form.cookie != _cookie():
        return
    sent_form.row.content_digest = sent_form.content_digest
    sent_form.row.redirect_url = target
    sent_form.row.answered_at = now()
    messages: list[Any] = list(session.get("_flashes", ()))
    sent_form.row.entries = [*messages, [HIDDEN_VALUES, values]] if values else messages
    db.session.add(sent_form.row)


def sweep_answered(at: datetime) -> None:
    """Delete the rows that are older than `RETENTION`."""
    db.session.execute(delete(AnsweredForm).where(AnsweredForm.answered_at < at - RETENTION))


def _content() -> list[Any]:
    """Return the fields and files of the request, by which a repeated form is told from a changed one."""
    fields = [pair for pair in request.form.items(multi=True) if pair[0] not in NOT_CONTENT]
    return [
        fields,
        [(name, file.filename, _file_digest(file.stream)) for name, file in request.files.items(multi=True)],
    ]


def _file_digest(stream: Any) -> str:
    digest = hashlib.file_digest(stream, "blake2b").hexdigest()
    stream.seek(0)
    return digest


def _digest(value: Any) -> str:
    return hashlib.blake2b(repr(value).encode("utf-8", "surrogatepass"), digest_size=16).hexdigest()


def _cookie() -> dict[str, Any]:
    """Return the session cookie without the messages that are shown once, and without the CSRF token."""
    return {name: value for name, value in session.items() if name not in ("_flashes", "csrf_token")}
