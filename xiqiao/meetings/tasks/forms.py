"""Form of a task."""

from typing import Any, Self

from wtforms.validators import Optional

from xiqiao.core.fields import DeadlineField, ReadBy, ReadByFew, text_field
from xiqiao.core.forms import EditForm
from xiqiao.meetings.models import AgendaItem, Meeting, Task
from xiqiao.meetings.policy import is_criticism_at


class TaskForm(EditForm):
    """Form for a task, on the page of its record and on a page of its own."""

    text = text_field("任务", 300, "请写明要办什么事。", hint=ReadBy("上级也看得到这一句，不写批评的话和家事"))
    owner_name = text_field(
        "责任人",
        40,
        "请填写责任人。",
        hint="几个人用顿号隔开；名册上的人会在自己的工作台看到",
        list="people",
        autocomplete="off",
    )
    due_on = DeadlineField("期限", [Optional()], description="例如 12月25日、下周五、月底")
    problem = text_field("整改：查出的问题", 300, hint=ReadBy("填了就列入整改清单，上级也看得到"))

    @classmethod
    def with_hints(cls, meeting: Meeting, item: AgendaItem | None, **form_arguments: Any) -> Self:
        """Make the form. The problem of a task from criticism has fewer readers, and its hint says so."""
        form = cls(**form_arguments)
        form.due_on.count_from(meeting.day)
        if is_criticism_at(meeting, item):
            form.problem.description = ReadByFew("填了就列入整改清单，只给本支部和党建办看")
        return form

    def task(self) -> Task:
        """Return an unsaved task with the typed values."""
        return Task(
            text=self.text.data, owner_name=self.owner_name.data, due_on=self.due_on.data, problem=self.problem.data
        )
