"""Forms for the operations in `acts`, such as extending a deadline or undoing a step."""

from typing import Any

from flask import request
from flask_login import current_user
from wtforms import IntegerField
from wtforms.validators import NumberRange

from xiqiao.core.display.formatting import brief_day, shortened
from xiqiao.core.fields import ChosenField, ReadByFew, choices, not_blank, text_field
from xiqiao.core.text.phones import without_phones
from xiqiao.matters.handling.forms import READ_BY, StepForm
from xiqiao.matters.models import Matter, Step, Track
from xiqiao.matters.reports.similar import joinable_to
from xiqiao.matters.reports.titles import display_title
from xiqiao.matters.steps import MatterEvent, is_vote
from xiqiao.matters.workflow.days import ordering_day
from xiqiao.matters.workflow.rewriting import rewritable_steps
from xiqiao.matters.workflow.undo import steps_to_undo


class MatterReasonForm(StepForm):
    text = text_field("原因", 300, "请写明原因。", hint=READ_BY, rows=3)


class MatterNoteForm(StepForm):
    text = text_field("进展", 2000, "请写明进展。", hint=READ_BY, rows=3)


class ExtensionForm(MatterReasonForm):
    days = IntegerField(
        "延几个工作日", [not_blank("请填写天数。"), NumberRange(1, 365, "请填写 1 到 365 之间的整数。")]
    )


class UndoStepForm(MatterReasonForm):
    """Form for 撤回: the step to undo, and the reason."""

    step = ChosenField("哪一步", coerce=int)
    asks_first = "step"

    def adapt_to(self, matter: Matter) -> None:
        self.step.choices = choices((step.id, _step_label(step)) for step in steps_to_undo(matter, current_user))


class RewritingForm(StepForm):
    """Form to replace the text of a note or a reason."""

    step = ChosenField("哪一段", coerce=int)
    text = text_field("改成", 2000, "请写明改成什么。", hint=READ_BY, rows=3)
    asks_first = "step"

    def adapt_to(self, matter: Matter) -> None:
        self.step.choices = choices(
            (step.id, f"{_step_label(step)}：{shortened(without_phones(step.text), 30)}")
            for step in rewritable_steps(matter, current_user)
        )


def _step_label(step: Step) -> str:
    """Return the step's name and day. A failed vote also shows its figures, as two may fail on the same day."""
    on = ordering_day(step)
    has_failed = step.entry == MatterEvent.FAILED.value
    figures = f"：{shortened(step.sentence, 30)}" if has_failed else ""
    return f"{step.name}（{brief_day(on) if on else '跳过'}）{figures}"


class NamingForm(StepForm):
    """Form to correct the title of a decision or project, and its text while that may still change."""

    title = text_field("名称", 60, "请填写名称。")
    text = text_field("主要内容", 2000, "请写明主要内容。", rows=5)

    @classmethod
    def stored_values(cls, matter: Matter) -> dict[str, Any]:
        return {"title": matter.title, "text": matter.text}

    def adapt_to(self, matter: Matter) -> None:
        is_voted = any(is_vote(step) and step.is_carried_out for step in matter.steps)
        # A text that was voted on is final. For a project, the note with the old text would be visible to its
        # responsible unit, which may not read the original request.
        if matter.track is Track.PROJECT or is_voted:
            self.drop("text")


class JoiningForm(StepForm):
    """Form for 合并办理, which offers the most similar reports first."""

    other = ChosenField(
        "和哪一件合并",
        coerce=int,
        name="into",  # as in the links from similar reports, which preselect one by `?into=`
        validate_choice=False,  # if the other matter was closed meanwhile, `joining.join` says so
        description=ReadByFew("答复，包括已经给过的，两件事的反映人都在回执上看得到"),
    )

    def adapt_to(self, matter: Matter) -> None:
        if not self.is_submitted():
            self.other.data = request.args.get("into", type=int)
        reports = joinable_to(matter, current_user)
        self.other.choices = choices((report.id, f"{report.code}　{display_title(report)}") for report in reports)
