"""Forms of reporters, and the photographs that come with a report."""

from collections.abc import Collection, Sequence
from typing import Any

from flask_login import current_user
from wtforms import BooleanField, StringField, ValidationError

from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import ChosenField, choices, contact_field, text_field
from xiqiao.core.forms import Form
from xiqiao.files.chosen import inspect_chosen, named_in
from xiqiao.files.store import store_unlogged
from xiqiao.files.uploads import Received
from xiqiao.matters.models import Matter
from xiqiao.matters.settings import MOST_FILES
from xiqiao.organisation.models import Unit


class ReportForm(Form):
    """Report of a 微实事. The page folds all fields but the first two."""

    text = text_field("什么事", 2000, "请写明是什么事。", hint="例如：村口第二盏路灯不亮", rows=3)
    place = text_field("在哪里", 100, hint="例如：东一祠堂旁边")
    name = text_field("怎么称呼", 40, hint="只给办理的人和党建办看")
    phone = contact_field("电话", "办好了打给您；不留也能办")
    is_direct = BooleanField("直接交镇里办，村（社区）看不到")


class PublicReportForm(ReportForm):
    """Public form for a report. `website` is a trap for programs: people do not see it."""

    website = StringField("这一栏请留空")

    def validate_website(self, field: StringField) -> None:
        if field.data:
            raise ValidationError("这一栏请留空，再提交一次。")


class MatterObjectionForm(Form):
    objection = text_field("为什么还是要办", 2000, "请写明为什么还是要办。", rows=2)


def inspect_photographs() -> list[Received]:
    """Check the photographs of this form before anything is written, since that takes long."""
    return inspect_chosen("photo", limit=MOST_FILES)


def photograph_values(received: Sequence[Received], send_to: str) -> dict[str, Any]:
    """Return the values for the photographs of a refused form.

    Those that were uploaded before are kept. The others have to be chosen again, since browsers empty the field.
    """
    sent_names = named_in("photo")
    sent_before = [name for name, photograph in zip(sent_names, received, strict=False) if photograph.inspected]
    to_choose_again = [photograph.name for photograph in received[len(sent_names) :] if photograph.inspected]
    return {"sent_before": sent_before, "to_choose_again": to_choose_again, "send_to": send_to, "most": MOST_FILES}


def add_photographs(matter: Matter, received: Sequence[Received]) -> Matter:
    """Add the photographs to a new report, and return it.

    Raises RuleBroken for an unsuitable one, so that nothing is saved and the form stays.
    """
    by = current_user if current_user.is_authenticated else None
    for photograph in received:
        if photograph.inspected is None:
            raise RuleBroken(
                f"照片“{photograph.name}”没有收下：{photograph.fault}其他内容都还在，照片请重新选，或不选直接提交。"
            )
        matter.files.append(store_unlogged(photograph.inspected, photograph.name, by=by, at=now()))
    return matter


class SignedInReportForm(ReportForm):
    """Form for reports of people who are signed in. Staff of other units also report for callers, and choose a unit."""

    unit_id = ChosenField("哪个单位", coerce=int)
    is_for_caller = BooleanField("替来电来访的群众登记")

    def offer(self, units: Collection[Unit]) -> None:
        """Offer these units. A person with only one needs no choice, and reports for nobody else."""
        self.unit_id.choices = choices((unit.id, unit.short_name) for unit in units)
        if len(units) < 2:
            del self.unit_id
            del self.is_for_caller

    def is_for_somebody_else(self) -> bool:
        """Return whether a clerk reports for a caller: the box is ticked, or the name is another one."""
        is_named = self.name.data not in ("", current_user.name)
        return "is_for_caller" in self and (is_named or bool(self.is_for_caller.data))
