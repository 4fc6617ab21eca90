"""Page for 换单位: move a draft that was begun under the wrong unit to the unit that held the meeting."""

from flask import Blueprint, Response, url_for
from flask_login import current_user

from xiqiao.core.clock import now
from xiqiao.core.fields import ChosenField
from xiqiao.core.forms import Form, form_view
from xiqiao.core.lookups import find_or_404
from xiqiao.meetings.queries import kept_meeting
from xiqiao.meetings.records.corrections import move_to_unit, units_to_move_to
from xiqiao.organisation.queries import unit_label
from xiqiao.organisation.unit_choice import unit_choices


class OtherUnitForm(Form):
    unit_id = ChosenField("会议单位", coerce=int)


bp = Blueprint("meeting_unit", __name__, url_prefix="/meetings")


@bp.route("/<int:meeting_id>/unit", methods=["GET", "POST"])
def change_unit(meeting_id: int) -> Response:
    meeting = kept_meeting(meeting_id)
    form = OtherUnitForm()
    units = units_to_move_to(meeting, current_user)
    form.unit_id.choices = unit_choices(units)

    return form_view(
        form,
        lambda: move_to_unit(meeting, find_or_404(units, form.unit_id.data), by=current_user, at=now()),
        done=lambda changes: (
            f"已改为{unit_label(meeting.unit)}的记录。" + "".join(f"名册{change}。" for change in changes)
        ),
        back=(url_for("meeting.show", meeting_id=meeting_id), meeting.sitting.title),
        then=url_for("minutes.edit", meeting_id=meeting_id),
        heading="更换单位",
        intro=f"现在记在{unit_label(meeting.unit)}名下。内容和任务都保留，名册换成那个单位当天的，两边都有的人保留到会情况。",
        submit="更换单位",
        nothing=() if units else ("没有别的单位由您记录。",),
    )
