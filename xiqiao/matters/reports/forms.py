"""Forms of reporters: a new report, at a station or signed in, and the objection to a dropped one."""

from collections.abc import Collection

from flask_login import current_user
from werkzeug.local import LocalProxy
from wtforms import BooleanField, StringField, ValidationError

from xiqiao.accounts.models import Account
from xiqiao.core.authority import may
from xiqiao.core.clock import now
from xiqiao.core.fields import ChosenField, contact_field, text_field
from xiqiao.core.forms import Form
from xiqiao.matters.models import Matter, MatterOrigin
from xiqiao.matters.reports.actions import report_matter
from xiqiao.organisation.models import Unit
from xiqiao.organisation.town_names import town_wording
from xiqiao.organisation.unit_choice import unit_choices


class ReportForm(Form):
    """Form for a report (微实事). The page collapses all fields except the first two."""

    text = text_field("什么事", 2000, "请写明是什么事。", hint="例如：村口第二盏路灯不亮", rows=3)
    place = text_field("在哪里", 100, hint="例如：东一祠堂旁边")
    name = text_field("怎么称呼", 40, hint="只给办理的人和党建办看")
    phone = contact_field("电话", "办好了打给您；不留也能办")
    is_direct = BooleanField(LocalProxy(lambda: town_wording("直接交镇里办，村（社区）看不到")))

    def save(
        self,
        unit: Unit,
        origin: MatterOrigin,
        *,
        by: Account | None,
        account: Account | None = None,
        origin_id: int | None = None,
    ) -> Matter:
        """Create the report. `by` enters it, `account` is the reporter's, and `origin_id` is the id of the station."""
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
            account=account,
            origin_id=origin_id,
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
        self.unit_id.choices = unit_choices(units)
        if len(units) < 2:
            del self.unit_id
        if not may("handle_matters"):
            del self.is_for_caller

    def is_for_somebody_else(self) -> bool:
        """Return whether a clerk reports for a caller, by ticking the box or by entering another person's name."""
        is_named = self.name.data not in ("", current_user.name)
        return "is_for_caller" in self and (is_named or bool(self.is_for_caller.data))

    def create_report(self, unit: Unit) -> Matter:
        """Create the report as the person's own, or as a caller's, who then has no account."""
        if self.is_for_somebody_else():
            return self.save(unit, MatterOrigin.CALL, by=current_user)
        return self.save(unit, MatterOrigin.ACCOUNT, by=current_user, account=current_user)


class MatterObjectionForm(Form):
    objection = text_field("为什么还是要办", 2000, "请写明为什么还是要办。", rows=2)
