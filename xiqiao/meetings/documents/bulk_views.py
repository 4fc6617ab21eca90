"""Pages for the ticked records of the list: print, confirm or archive them."""

from functools import partial

from flask import Blueprint, Response, request
from flask_login import current_user

from xiqiao.audit.undo import undoable
from xiqiao.core.authority import require
from xiqiao.core.clock import now
from xiqiao.core.http.before_lock import most_ticks, only_reads
from xiqiao.core.pages import flash_message, redirect_to, render_page
from xiqiao.meetings.documents.views import print_many
from xiqiao.meetings.models import Meeting
from xiqiao.meetings.views import MOST_TICKED, RecordFilter, ticked_records
from xiqiao.meetings.workflow.bulk import ARCHIVE, CONFIRM, Transition, apply_to_each
from xiqiao.meetings.workflow.content import digest_now, read_record

bp = Blueprint("transition_many", __name__, url_prefix="/meetings/many")


@bp.post("")
@most_ticks(MOST_TICKED)
@only_reads(lambda: True)
def choose() -> Response:
    """Print the ticked records, or show them before they are confirmed or archived."""
    require("list_meetings")
    act = request.form.get("act")
    if act == "print":
        return print_many()
    return _bulk_page(ARCHIVE if act == "archive" else CONFIRM, ticked_records(), refusals={})


@bp.post("/confirmation", defaults={"key": CONFIRM.key})
@bp.post("/archive", defaults={"key": ARCHIVE.key})
@most_ticks(MOST_TICKED)
def do(key: str) -> Response:
    """Confirm or archive the ticked records; show refused ones again."""
    require("list_meetings")
    transition = ARCHIVE if key == ARCHIVE.key else CONFIRM
    meetings = ticked_records()
    seen_digests = {meeting.id: request.form.get(f"seen-{meeting.id}", "") for meeting in meetings}
    apply = partial(apply_to_each, transition, meetings, seen_digests, by=current_user, at=now())
    # A confirmation cannot be undone, since it stores a version that never changes.
    refusals = undoable("归档", apply, by=current_user) if transition is ARCHIVE else apply()
    if len(refusals) < len(meetings):
        flash_message(f"已{transition.label} {len(meetings) - len(refusals)} 份记录。")
    if not refusals:
        return redirect_to("meeting.index", **RecordFilter.read().filter_arguments())
    # A refused record was rolled back, so its relations must be read again.
    return _bulk_page(transition, [meeting for meeting in ticked_records() if meeting.id in refusals], refusals)


def _bulk_page(transition: Transition, meetings: list[Meeting], refusals: dict[int, str]) -> Response:
    """Show each record, with its digest and the reason of an earlier refusal."""
    return render_page(
        "meetings/documents/bulk.html",
        transition=transition,
        records={meeting: read_record(meeting) for meeting in meetings},
        digests={meeting.id: digest_now(meeting) for meeting in meetings},
        refusals=refusals,
        filter_arguments=RecordFilter.read().filter_arguments(),
    )
