"""Forms of the review meeting: those for signatures, and one for the votes on a tie."""

from collections.abc import Callable
from typing import Any

from wtforms import HiddenField

from xiqiao.appraisal.forms import minute_field
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.ties import TiedGroup
from xiqiao.appraisal.sign_offs.actions import signing_fingerprint
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import DayField, not_blank, number_field, text_field
from xiqiao.core.forms import Form


class SigningForm(Form):
    """Form that is refused if results, stars or signatures changed after its page was rendered."""

    seen = HiddenField()

    def accepts_unchanged(self, round_: Round, action: Callable[[], Any]) -> bool:
        """Like `validate_and_run`, but refuse an outdated page first. The refused page shows the present state."""

        def act_if_unchanged() -> Any:
            if self.seen.data != signing_fingerprint(round_):
                raise RuleBroken("这一页打开以后，结果、星级或者会签又有变动。请核对现在的内容，再登记。")
            return action()

        is_done = self.validate_and_run(act_if_unchanged)
        self.seen.data = signing_fingerprint(round_)
        return is_done


class SignOffForm(SigningForm):
    """Form for the first signature of a 会签, which cites a meeting and its minutes."""

    minute = minute_field("会议纪要编号")
    met_on = DayField("会议日期", [not_blank("请填写会议日期。")], is_past=True)


class SignedListForm(SignOffForm):
    """Form to register the signed list of stars. `sign_list` requires the minute where it is needed."""

    minute = text_field("会议纪要编号", 60)
    met_on = DayField("日期", [not_blank("请填写日期。")], is_past=True)


def votes_form(group: TiedGroup, minute: str = "", *, formdata: Any = None) -> Form:
    """Build the form for the votes on a tie, filled from the posted data or else from the last ballot."""
    fields = {
        f"votes-{station.id}": number_field(
            f"{station.name}的得票", least=0, most=999, if_empty="请填写得票，没有得票填 0。"
        )
        for station in group.stations
    }
    last_ballot = {"minute": minute, **{f"votes-{station_id}": count for station_id, count in group.votes.items()}}
    form: Form = type("VotesForm", (Form,), {**fields, "minute": minute_field()})(formdata, data=last_ballot)
    group_id = "-".join(str(station.id) for station in group.stations)
    for field in form:  # ids must be unique, and a station may appear in several forms of the page
        field.id = f"{field.short_name}-of-{group_id}"
        field.label.field_id = field.id
    return form
