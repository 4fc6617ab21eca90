"""Forms of steps and other acts on a matter. `vote_forms` and `project_forms` have those of votes and projects."""

from dataclasses import replace
from types import SimpleNamespace
from typing import Any, Self

from flask import request
from flask_login import current_user
from wtforms import BooleanField, IntegerField, SelectField
from wtforms.validators import NumberRange

from xiqiao.accounts.grant_queries import units_with_staff
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import ChosenField, DayField, ReadBy, ReadByFew, choices, enum_field, not_blank, text_field
from xiqiao.core.forms import EditForm
from xiqiao.core.phones import without_phones
from xiqiao.core.text import brief_day, day, shortened
from xiqiao.matters.accepting import accept
from xiqiao.matters.actions import Edit, finish_step, hand_over
from xiqiao.matters.closing import rate
from xiqiao.matters.joining import display_title, joinable_to
from xiqiao.matters.models import NOTICE, Matter, Satisfaction, Step, Track
from xiqiao.matters.notices import end_notice, notice_text, post_notice
from xiqiao.matters.queries import villages
from xiqiao.matters.settings import THEMES
from xiqiao.matters.step_days import first_day
from xiqiao.matters.steps import MatterEvent, is_vote, last_round
from xiqiao.matters.taking_back import rewritable_steps, steps_to_take_back
from xiqiao.matters.wording import proposed_title
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import children, town
from xiqiao.rulebook.queries import in_force

#: Hint at the choice of a holder, who can then read the reporter's words.
HANDED_TO = ReadByFew("谁办，谁就看得到反映人的原话和电话")
#: Readers of notes and reasons.
READ_BY = ReadBy("能看这件事的人都看得到，不写群众的姓名和家事")


def themes_for(matter: Matter) -> list[Any]:
    """Return the choices of 类别: none, that of the matter, and those of the office."""
    themes = dict.fromkeys([matter.theme, *in_force(THEMES)])
    return choices([("", "不选"), *((theme, theme) for theme in themes if theme)])


def _last_step_text(matter: Matter) -> str:
    """Return the last finished step in words, without phones or the words of a reporter, which few may read."""
    done_steps = [step for step in matter.steps if step.entered_at]
    last = max(done_steps, key=lambda step: (step.entered_at, step.id), default=None)
    if last is None:
        return ""
    text = "" if last.is_of_reporter else without_phones(last.text)
    return f"{last.name}（{last.author or '系统'}）{text or last.sentence}"


class StepForm(EditForm):
    """Form for a step. Its `version` is that of the matter, so that a change by somebody else is noticed."""

    @property
    def edit(self) -> Edit:
        """Return the person, the time and the version of this form."""
        return Edit(by=current_user, at=now(), drawn_from=self.version.data)

    @classmethod
    def stored_values(cls, matter: Matter) -> dict[str, Any]:
        """Return the stored values that the form edits, by field. They fill it, and are shown after a stale save."""
        return {}

    @classmethod
    def stored_record(cls, matter: Matter) -> SimpleNamespace:
        """Return the record that a stale form shows beside its own values. Its `text` is by default the last step."""
        values = {"text": _last_step_text(matter), **cls.stored_values(matter)}
        return SimpleNamespace(version=matter.version, **values)

    @classmethod
    def for_matter(cls, matter: Matter) -> Self:
        """Return the form for this matter."""
        return cls(version=matter.version, **cls.stored_values(matter))

    @classmethod
    def for_step(cls, matter: Matter, step: Step) -> Self:
        """Return the form for this step."""
        return cls.for_matter(matter)

    def enter(self, matter: Matter, step: Step) -> str | None:
        """Do the step with the values of the form. Return a message if it needs more than the usual one."""
        finish_step(matter, step, text=self.data.get("text", ""), on=self.data.get("on"), edit=self.edit)
        return None


class HandForm(StepForm):
    to = ChosenField("交给谁办", coerce=int, description=HANDED_TO)
    text = text_field("说明", 300)

    @classmethod
    def for_matter(cls, matter: Matter) -> Self:
        """Offer the units directly below its holder, every village, and the town."""
        form = super().for_matter(matter)
        town_unit = town()
        units = dict.fromkeys([*(unit for unit, _ in children(matter.holder)), *db.session.scalars(villages())])
        candidates = [unit for unit in units if unit != matter.holder and not matter.is_hidden_from(unit)]
        staffed_ids = set(db.session.scalars(units_with_staff(today())))
        staffed_units = [unit for unit in candidates if unit.id in staffed_ids]
        if town_unit and town_unit != matter.holder:
            staffed_units.append(town_unit)
        form.to.choices = choices((unit.id, unit.short_name) for unit in staffed_units)
        return form

    def enter(self, matter: Matter, step: Step) -> None:
        to = db.session.get_one(Unit, self.to.data)
        hand_over(matter, step, to=to, text=self.text.data, edit=self.edit)


def day_done(label: str = "日期") -> DayField:
    """Return a field for the day on which a step was done. An empty one means today."""
    return DayField(label, [not_blank("请填写日期。")], is_past=True, filters=[lambda on: on or today()])


class TextForm(StepForm):
    text = text_field("办理情况", 2000, "请写明情况。", hint=READ_BY, rows=5)
    on = day_done()


class MatterAnswerForm(StepForm):
    text = text_field(
        "给反映人的答复", 2000, "请填写答复。", hint=ReadBy("反映人在回执上看得到，镇里和村里也看得到"), rows=3
    )


class RatingForm(StepForm):
    satisfaction = enum_field("对答复满意吗", Satisfaction, validators=[not_blank("请选一项。")])
    text = text_field("哪里不满意", 2000, hint="选“不满意”的要写，写了会接着办", rows=2)

    def enter(self, matter: Matter, step: Step) -> None:
        rate(
            matter,
            satisfaction=self.satisfaction.data,
            text=self.text.data,
            on=self.data.get("on"),
            edit=self.edit,
        )


class CallForm(RatingForm):
    """Form for a rating by phone, which may have been on an earlier day."""

    on = day_done()


class MatterReasonForm(StepForm):
    text = text_field("原因", 300, "请写明原因。", hint=READ_BY, rows=3)


class MatterNoteForm(StepForm):
    text = text_field("进展", 2000, "请写明进展。", hint=READ_BY, rows=3)


class ExtensionForm(MatterReasonForm):
    days = IntegerField(
        "延几个工作日", [not_blank("请填写天数。"), NumberRange(1, 365, "请填写 1 到 365 之间的整数。")]
    )


class TakingBackForm(MatterReasonForm):
    step = ChosenField("哪一步", coerce=int)
    asks_first = "step"

    @classmethod
    def for_matter(cls, matter: Matter) -> Self:
        form = super().for_matter(matter)
        form.step.choices = choices((step.id, _step_label(step)) for step in steps_to_take_back(matter, current_user))
        return form


class RewritingForm(StepForm):
    step = ChosenField("哪一段", coerce=int)
    text = text_field("改成", 2000, "请写明改成什么。", hint=READ_BY, rows=3)
    asks_first = "step"

    @classmethod
    def for_matter(cls, matter: Matter) -> Self:
        form = super().for_matter(matter)
        form.step.choices = choices(
            (step.id, f"{_step_label(step)}：{shortened(without_phones(step.text), 30)}")
            for step in rewritable_steps(matter, current_user)
        )
        return form


def _step_label(step: Step) -> str:
    """Return the step's name and day for a choice. A failed vote has its figures too: there may be two on one day."""
    on = first_day(step)
    has_failed = step.entry == MatterEvent.FAILED.value
    figures = f"：{shortened(step.sentence, 30)}" if has_failed else ""
    return f"{step.name}（{brief_day(on) if on else '跳过'}）{figures}"


class NoticeForm(StepForm):
    text = text_field(
        "公开的内容", 2000, "请写明公开的内容。", hint=ReadBy("贴出来谁都看得到；照前面写好的，可以改"), rows=5
    )
    where = text_field("贴在哪里", 100, "请写明贴在哪里。", hint="例如：村务公开栏、村民微信群")
    on = DayField("贴出日期", [not_blank("请填写贴出日期。")], is_past=True, default=today)
    remark = text_field("收到的意见和处理", 2000, hint="公开已经期满的填，没有人提意见的不用填", rows=2)

    @classmethod
    def for_step(cls, matter: Matter, step: Step) -> Self:
        """Fill the first notice with the plan and its last vote. The notice of the result has to be written."""
        if any(notice.entry == NOTICE and notice.done_on for notice in last_round(matter.steps)):
            form = cls(version=matter.version)
            form.text.description = ReadBy("贴出来谁都看得到；写办成了什么、花了多少钱")
            return form
        return cls(version=matter.version, text=notice_text(matter))

    def enter(self, matter: Matter, step: Step) -> str | None:
        post_notice(
            matter,
            step,
            text=self.text.data,
            place=self.where.data,
            on=self.on.data,
            edit=self.edit,
        )
        if step.until is not None and step.until <= today():  # entered afterwards
            remark = self.remark.data or "无"
            end_notice(matter, step, remark, edit=replace(self.edit, drawn_from=matter.version))
            return None
        if self.remark.data:
            raise RuleBroken("还在公开，期满后再登记收到的意见。", "remark")
        return "已登记贴出。期满后回来登记收到的意见。"


class NoticeEndForm(StepForm):
    remark = text_field("收到的意见和处理", 2000, "请填写；没有人提意见的写“无”。", hint="没有人提意见的写“无”", rows=2)
    reason = text_field("提前结束的原因", 200)

    @classmethod
    def for_step(cls, matter: Matter, step: Step) -> Self:
        form = super().for_step(matter, step)
        if step.until is not None and today() < step.until:
            form.needs(reason=f"公开到{day(step.until)}才满，提前结束的请写明原因。")
        else:
            form.drop("reason")
        return form

    def enter(self, matter: Matter, step: Step) -> None:
        reason = self.data.get("reason", "")
        end_notice(matter, step, remark=self.remark.data, reason=reason, edit=self.edit)


class NamingForm(StepForm):
    title = text_field("名称", 60, "请填写名称。")
    text = text_field("主要内容", 2000, "请写明主要内容。", rows=5)

    @classmethod
    def stored_values(cls, matter: Matter) -> dict[str, Any]:
        return {"title": matter.title, "text": matter.text}

    @classmethod
    def for_matter(cls, matter: Matter) -> Self:
        form = super().for_matter(matter)
        is_voted = any(is_vote(step) and step.done_on and not step.is_skipped for step in matter.steps)
        # The old text would stand in the steps, which the responsible unit of a project reads too.
        if matter.track is Track.PROJECT or is_voted:
            form.drop("text")
        return form


class ReportTitleForm(StepForm):
    """Form for the title of a report, which everybody can read."""

    title = text_field("别人看到的一句话", 60, "请写一句话。", hint=ReadBy("谁都看得到，不写姓名和家事"))
    shows_files = BooleanField("照片也给他们看")

    @classmethod
    def stored_values(cls, matter: Matter) -> dict[str, Any]:
        title = matter.title if matter.has_title else proposed_title(matter)
        return {"title": title, "theme": matter.theme, "shows_files": bool(matter.report and matter.report.shows_files)}

    @classmethod
    def for_matter(cls, matter: Matter) -> Self:
        form = super().for_matter(matter)
        if matter.is_direct:
            form.title.description = ReadBy("镇领导看得到，村（社区）看不到；不写姓名和家事")
        if not matter.files:
            form.drop("shows_files")
        return form


class AcceptForm(HandForm, ReportTitleForm):
    asks_first = "title"
    to = SelectField("谁来办", coerce=int, default=0, description=HANDED_TO)
    theme = SelectField("类别")
    text = None

    @classmethod
    def for_matter(cls, matter: Matter) -> Self:
        form = super().for_matter(matter)
        form.to.choices = [*choices([(0, f"{matter.holder.short_name}自己办")]), *form.to.choices]
        form.theme.choices = themes_for(matter)
        return form

    def enter(self, matter: Matter, step: Step) -> None:
        accept(
            matter,
            step,
            to=db.session.get(Unit, self.to.data),
            theme=self.theme.data,
            title=self.title.data,
            shows_files=self.data.get("shows_files", False),
            edit=self.edit,
        )


class JoiningForm(StepForm):
    other = ChosenField(
        "和哪一件合并",
        coerce=int,
        name="into",
        validate_choice=False,  # if the other matter was closed meanwhile, `join` says so
        description=ReadByFew("答复，包括已经给过的，两件事的反映人都在回执上看得到"),
    )

    @classmethod
    def for_matter(cls, matter: Matter) -> Self:
        form = super().for_matter(matter)
        if not form.is_submitted():
            form.other.data = request.args.get("into", type=int)
        reports = joinable_to(matter, current_user)
        form.other.choices = choices((report.id, f"{report.code}　{display_title(report)}") for report in reports)
        return form
