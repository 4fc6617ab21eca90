"""Forms of the review meeting. Signatures and stars belong to the results that their page showed."""

from collections.abc import Callable
from typing import Any

from wtforms import StringField
from wtforms.widgets import HiddenInput

from xiqiao.appraisal.forms import minute_field
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.review import TiedGroup
from xiqiao.appraisal.results.sign_offs import form_seal
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import DayField, not_blank, number_field, text_field
from xiqiao.core.forms import Form


class SealedForm(Form):
    """Form that is refused if results, stars or signatures changed since its page was drawn (`seal`)."""

    seal = StringField(widget=HiddenInput())

    def refuse_changed(self, round_: Round) -> None:
        """Raise RuleBroken after a change. The form then takes the new state, which its page shows now."""
        drawn_from = self.seal.data
        self.seal.data = form_seal(round_)
        if drawn_from != self.seal.data:
            raise RuleBroken("这一页打开以后，结果、星级或者会签又有变动。请核对现在的内容，再登记。")

    def accepts_unchanged(self, round_: Round, action: Callable[[], Any]) -> bool:
        """Run the action as `accepts` does, unless something changed."""

        def act_if_unchanged() -> Any:
            self.refuse_changed(round_)
            return action()

        is_done = self.accepts(act_if_unchanged)
        self.seal.data = form_seal(round_)
        return is_done


class SignOffForm(SealedForm):
    minute = minute_field("会议纪要编号")
    met_on = DayField("会议日期", [not_blank("请填写会议日期。")], is_past=True)


class SignForm(SignOffForm):
    """Form to sign the list of stars. The action asks for the minute of a meeting if one is needed."""

    minute = text_field("会议纪要编号", 60)
    met_on = DayField("日期", [not_blank("请填写日期。")], is_past=True)


def votes_form(group: TiedGroup, minute: str = "", *, formdata: Any = None) -> Form:
    """Return the form for the votes of a tie, filled from its last ballot or the posted values (`formdata`)."""
    fields = {
        f"votes-{station.id}": number_field(
            f"{station.name}的得票", least=0, most=999, if_empty="请填写得票，没有得票填 0。"
        )
        for station in group.stations
    }
    last_ballot = {"minute": minute, **{f"votes-{station_id}": count for station_id, count in group.votes.items()}}
    form: Form = type("VotesForm", (Form,), {**fields, "minute": minute_field()})(formdata, data=last_ballot)
    group_id = "-".join(str(station.id) for station in group.stations)
    for field in form:  # a station may stand in several forms of the page
        field.id = f"{field.short_name}-of-{group_id}"
        field.label.field_id = field.id
    return form
