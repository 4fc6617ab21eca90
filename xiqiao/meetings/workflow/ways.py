"""Buttons that lead an open record to its 定稿."""

from collections.abc import Iterator

from flask import url_for

from xiqiao.core.authority import may
from xiqiao.core.display.buttons import Button
from xiqiao.meetings.models import Meeting, MeetingState


def ways_to_confirm(
    meeting: Meeting, *, is_blocked: bool, is_chair: bool, needs_paper: bool, awaits_signature: bool
) -> Iterator[Button]:
    """Yield the ways of the current person; the likeliest is primary. A blocked record can only be read."""

    def link(label: str, endpoint: str, *, is_main: bool) -> Button:
        return Button(label, url_for(endpoint, meeting_id=meeting.id), kind="primary" if is_main else "plain")

    may_keep = may("keep_meeting", meeting)
    may_confirm = may("confirm_meeting", meeting)
    only_confirms = is_chair or (may_confirm and not may_keep)
    if only_confirms:
        yield link("审阅并确认定稿" if is_chair else "受主持人委托确认", "transition.confirm", is_main=not is_blocked)
    if is_blocked or not may_keep:
        return
    is_on_paper = awaits_signature or (needs_paper and bool(meeting.book_pages))
    if not only_confirms and meeting.state is MeetingState.DRAFT:
        yield link("提交主持人确认", "transition.ask", is_main=not (needs_paper or is_on_paper))._replace(values={})
    if needs_paper or not (may_confirm and meeting.state is MeetingState.AWAITING):
        url = url_for("meeting_document.print_one", meeting_id=meeting.id, to_sign="y", _anchor="print")
        yield Button("打印送签", url, kind="primary" if needs_paper and not is_on_paper else "plain")
    yield link("登记纸质签字", "transition.confirm_paper", is_main=is_on_paper)
    if may_confirm and not is_chair:
        yield link("受主持人委托确认", "transition.confirm", is_main=False)
