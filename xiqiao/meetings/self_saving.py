"""Answers to the autosaving forms of a record: saved, refused, or changed by somebody else meanwhile.

The answer carries the new version of the record, and htmx swaps it without touching the fields. After a conflict the
form keeps its old version, so that autosaving cannot overwrite anybody. Only the button beside the two texts can.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from flask import Response, make_response, render_template, request

from xiqiao.core.forms import EditForm
from xiqiao.core.pages import current_page_path, swap_into, wants_part
from xiqiao.meetings.models import Meeting


@dataclass(frozen=True)
class FormAnswer:
    """Answer to an autosaving form. `id`: of the form on its page; `draft`: key of the draft on the device."""

    id: str
    draft: str
    form: EditForm
    #: Version of the record that the form shows.
    drawn_from: int | None
    saved_at: datetime | None = None
    #: After a conflict a button replaces the typed text by the stored one.
    offers_stored: bool = False
    #: Sentence about values that are saved only by the button.
    unsaved_text: str = ""
    #: The program ticked 含批评意见 because of the typed words.
    has_new_criticism: bool = False
    #: Hashes of the marks in the form (`attendance_actions.fingerprints`).
    mark_hashes: str = ""


def version_to_replace(form: EditForm) -> int | None:
    """Return the version from which the form was drawn, or the newer one that its writer chose to overwrite."""
    version: int | None = request.form.get(f"{form.version.name}-decided", type=int) or form.version.data
    return version


def has_resolved_conflict(form: EditForm) -> bool:
    """Return whether the writer chose one of two conflicting texts."""
    return f"{form.version.name}-decided" in request.form


def saves_itself() -> bool:
    """Return whether the form was sent by autosaving, not by a button."""
    return "act" not in request.form


def save_response(answer: FormAnswer, without_htmx: Callable[[], Response], meeting: Meeting | None = None) -> Response:
    """Render the answer, which htmx puts into its place in the form; without htmx return `without_htmx()`.

    `meeting`: the saved record, to update the other parts of its page too.
    """
    if not wants_part():
        return without_htmx()
    # The page of 到会 saves by this function too, and shows only the counts beside its form.
    is_minutes_page = meeting is not None and current_page_path().endswith("/minutes")
    html = render_template(
        "meetings/_save_response.html", answer=answer, meeting=meeting, is_minutes_page=is_minutes_page
    )
    return swap_into(make_response(html, answer.form.status), f"#{answer.id}-answer", "innerHTML")


def with_updated_parts(response: Response, meeting: Meeting) -> Response:
    """Add the parts of the page beside the form to the response."""
    if wants_part():
        parts = render_template("meetings/_updated_parts.html", meeting=meeting, is_minutes_page=True, workflow=None)
        response.set_data(response.get_data(as_text=True) + parts)
    return response
