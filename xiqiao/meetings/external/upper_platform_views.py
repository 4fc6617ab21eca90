"""Pages for 已录上级平台: tick the final records that were copied to the upper platform."""

from flask import Blueprint, Response, request, url_for
from flask_login import current_user
from sqlalchemy import Select
from wtforms import BooleanField

from xiqiao.core.authority import require, require_user
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.filters import QueryForm, page_number
from xiqiao.core.forms import refuse_unseen
from xiqiao.core.http.before_lock import most_ticks
from xiqiao.core.pages import flash_message, redirect_to_path, render_page
from xiqiao.core.paging import count_all, list_fingerprint, paginate, ticked_rows
from xiqiao.meetings.external.upper_platform import finalised_records, set_platform_tick
from xiqiao.meetings.models import Meeting

#: Most records that can be ticked at once.
MOST_ON_PLATFORM = 500


class ListQuery(QueryForm):
    number = page_number()
    ticked = BooleanField("已录的")


bp = Blueprint("external_platform", __name__, url_prefix="/duties/platform")


@bp.get("")
def index() -> Response:
    require("record_meetings")
    form = ListQuery.read()
    records = finalised_records(require_user(), is_ticked=form.ticked.data)
    listing = paginate(records, form.number.data)
    count = count_all(records, listing, form.number.data)
    return render_page(
        "meetings/external/platform.html",
        form=form,
        listing=listing,
        count=count,
        fingerprint=_fingerprint(records) if count else "",
    )


def _fingerprint(records: Select[Meeting]) -> str:
    """Return a digest of the records that 全部 N 项 selects. A list beyond the limit is refused, so it is not read."""
    return list_fingerprint(records.limit(MOST_ON_PLATFORM + 1), Meeting.id)


@bp.post("")
@most_ticks(MOST_ON_PLATFORM)
def tick() -> Response:
    """Tick the chosen records as copied to the upper platform; with `act=undo` untick them."""
    require("record_meetings")
    is_undo = request.form.get("act") == "undo"
    list_url = url_for("external_platform.index", ticked="y" if is_undo else None)
    # `ticked_rows` means the boxes chosen in the form, `is_ticked` the stored 已录上级平台.
    listed_records = finalised_records(require_user(), is_ticked=is_undo)
    records = ticked_rows(listed_records, Meeting.id)
    if request.form.get("everything"):
        refuse_unseen(_fingerprint(listed_records), list_url)
    if not records:
        raise RuleBroken("没有勾选会议记录。")
    for meeting in records:
        require("keep_meeting", meeting)
    count = set_platform_tick(records, by=current_user, ticked_at=None if is_undo else now())
    flash_message(f"已取消 {count} 份记录的勾选。" if is_undo else f"已勾选 {count} 份记录：已录上级平台。")
    return redirect_to_path(list_url)
