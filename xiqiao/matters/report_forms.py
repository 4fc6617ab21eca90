"""Forms of reporters, and the photographs that come with a report."""

from collections.abc import Collection, Sequence
from typing import Any

from flask_login import current_user
from wtforms import BooleanField, StringField, ValidationError

from xiqiao.accounts.models import Account
from xiqiao.core.authority import may
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import ChosenField, choices, contact_field, text_field
from xiqiao.core.forms import Form
from xiqiao.files.chosen import inspect_chosen, receipts_in
from xiqiao.files.store import store_unlogged
from xiqiao.files.uploads import Received
from xiqiao.matters.models import Matter, MatterOrigin
from xiqiao.matters.reports import report_matter
from xiqiao.matters.settings import MOST_FILES
from xiqiao.organisation.models import Unit


class ReportForm(Form):
    """Form for a report (微实事). The page collapses all fields except the first two."""

    text = text_field("什么事", 2000, "请写明是什么事。", hint="例如：村口第二盏路灯不亮", rows=3)
    place = text_field("在哪里", 100, hint="例如：东一祠堂旁边")
    name = text_field("怎么称呼", 40, hint="只给办理的人和党建办看")
    phone = contact_field("电话", "办好了打给您；不留也能办")
    is_direct = BooleanField("直接交镇里办，村（社区）看不到")

    def save(self, unit: Unit, origin: MatterOrigin, *, by: Account | None, **source: Any) -> Matter:
        """Create the report. `source` has the reporter's `account` or the station's `origin_id`."""
        return report_matter(
            unit,
            text=self.text.data,
            place=self.place.data,
            name=self.name.data,
            phone=self.phone.data,
            is_direct=self.is_direct.data,
            origin=origin,
            by=by,
            at=now(),
            **source,
        )


class PublicReportForm(ReportForm):
    """Public form for a report. `website` is a hidden honeypot field that catches bots."""

    website = StringField("这一栏请留空")

    def validate_website(self, field: StringField) -> None:
        if field.data:
            raise ValidationError("这一栏请留空，再提交一次。")


class SignedInReportForm(ReportForm):
    """Report form for signed-in people. Staff can also choose a unit, and report on behalf of a caller."""

    unit_id = ChosenField("哪个单位", coerce=int)
    is_for_caller = BooleanField("替来电来访的群众登记")

    def offer(self, units: Collection[Unit]) -> None:
        """Set the choices of units. That field is dropped for a single unit, and the box for callers for non-staff."""
        self.unit_id.choices = choices((unit.id, unit.short_name) for unit in units)
        if len(units) < 2:
            del self.unit_id
        if not may("handle_matters"):
            del self.is_for_caller

    def is_for_somebody_else(self) -> bool:
        """Return whether a clerk reports for a caller, by ticking the box or by entering another person's name."""
        is_named = self.name.data not in ("", current_user.name)
        return "is_for_caller" in self and (is_named or bool(self.is_for_caller.data))

    def create_report(self, unit: Unit) -> Matter:
        if self.is_for_somebody_else():
            return self.save(unit, MatterOrigin.CALL, by=current_user)
        return self.save(unit, MatterOrigin.ACCOUNT, by=current_user, account=current_user)


class MatterObjectionForm(Form):
    objection = text_field("为什么还是要办", 2000, "请写明为什么还是要办。", rows=2)


def inspect_photographs() -> list[Received]:
    """Validate the uploaded photographs. Call this before any write, since it is slow."""
    return inspect_chosen("photo", limit=MOST_FILES)


def photograph_values(received: Sequence[Received], send_to: str) -> dict[str, Any]:
    """Return the template values for the photograph field.

    After a refused form, photographs that were uploaded in advance are kept. Photographs that came with the form must
    be chosen again, since browsers clear file inputs.
    """
    sent_names = receipts_in("photo")
    sent_before = [name for name, photograph in zip(sent_names, received, strict=False) if photograph.inspected]
    to_choose_again = [photograph.name for photograph in received[len(sent_names) :] if photograph.inspected]
    return {"sent_before": sent_before, "to_choose_again": to_choose_again, "send_to": send_to, "most": MOST_FILES}


def add_photographs(matter: Matter, received: Sequence[Received]) -> Matter:
    """Attach the photographs to a new report, and return the report. Raises RuleBroken for an invalid file."""
    by = current_user if current_user.is_authenticated else None
    for photograph in received:
        if photograph.inspected is None:
            raise RuleBroken(
                f"照片“{photograph.name}”没有收下：{photograph.fault}其他内容都还在，照片请重新选，或不选直接提交。"
            )
        matter.files.append(store_unlogged(photograph.inspected, photograph.name, by=by, at=now()))
    return matter
