"""View model for the form of one agenda item on the page of the minutes."""

from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from flask import request

from xiqiao.core.authority import may
from xiqiao.core.forms import Form
from xiqiao.meetings.models import AgendaItem, Meeting, Task
from xiqiao.meetings.records.agenda import tasks_listed_under
from xiqiao.meetings.tasks.queries import outcome_text


class FollowedTask(NamedTuple):
    task: Task
    outcome: str
    may_close: bool


@dataclass
class ItemPart:
    meeting: Meeting
    item: AgendaItem
    form: Form

    @property
    def has_details(self) -> bool:
        """Return whether a field under 填写发言和决议 has a value or an error."""
        form = self.form
        has_presenter = form["presenter"].data and not self.item.is_minutes
        has_values = any(form[name].data for name in ("points", "decision", "is_unfinished"))
        return bool(has_presenter or has_values or form["title"].errors)

    @property
    def is_unfolded(self) -> bool:
        """Return whether the form of a task review or of pasted minutes starts open."""
        change = request.args.get("change")
        if self.item.followed:
            is_begun = any(self.form[name].data for name in ("text", "points", "decision"))
            return bool(is_begun or self.form.errors or change == "followed")
        return bool(self.form.errors or change == "text" or not (self.item.is_written or self.meeting.book_pages))

    @cached_property
    def tasks(self) -> list[FollowedTask]:
        return [
            FollowedTask(task, outcome_text(task, self.meeting), bool(not task.closed_on and may("keep_task", task)))
            for task in tasks_listed_under(self.item, self.meeting)
        ]

    @property
    def has_unlisted_tasks(self) -> bool:
        return len(self.tasks) < len(self.item.followed)

    @property
    def offers_book_pages(self) -> bool:
        return bool((self.meeting.book_pages or not self.item.text) and may("read_meeting_files", self.meeting))

    @property
    def printing_text(self) -> str:
        pages = self.meeting.book_pages
        return f"{len(pages)} 页照印" if all(page.file.is_image for page in pages) else "PDF 另印"
