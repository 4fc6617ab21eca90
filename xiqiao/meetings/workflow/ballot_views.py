"""Page on which the recorder says which ballots on names fill the unit's posts (说明投票用途)."""

from collections.abc import Iterable

from flask import Blueprint, Response, abort, url_for
from flask_login import current_user
from wtforms import HiddenField, RadioField

from xiqiao.core.display.formatting import day, first_five
from xiqiao.core.fields import choices, not_blank
from xiqiao.core.forms import form_view, refuse_unseen
from xiqiao.core.text.fingerprints import text_fingerprint
from xiqiao.meetings.queries import kept_meeting
from xiqiao.meetings.votes.actions import explain_ballot
from xiqiao.meetings.votes.models import Vote, names_elected
from xiqiao.meetings.workflow.elections import fills_posts
from xiqiao.members.forms import DecisionQuery, FormFromRecord

_PURPOSES = (
    (1, "是选本单位的委员、书记"),
    (0, "不是（评优、推荐、预选，选党小组长、代表、监票人等），或者选举已经作废"),
)

bp = Blueprint("ballot_purpose", __name__, url_prefix="/meetings/<int:meeting_id>")


@bp.route("/ballots", methods=["GET", "POST"])
def explain(meeting_id: int) -> Response:
    meeting = kept_meeting(meeting_id)
    record_url = url_for("meeting.show", meeting_id=meeting_id)
    votes = {f"vote_{vote.id}": vote for vote in meeting.votes if vote.candidates}
    fingerprint = _fingerprint(votes.values())
    fields = {name: _purpose_field(vote) for name, vote in votes.items()} | {"seen": HiddenField(default=fingerprint)}
    form: FormFromRecord = type("BallotsForm", (FormFromRecord,), fields)(next=DecisionQuery.read().next.data)
    own_url = url_for(".explain", meeting_id=meeting_id, next=form.way_back or None)
    if form.is_submitted():
        refuse_unseen(fingerprint, own_url if votes else record_url)
    if not votes:
        abort(404)

    def action() -> None:
        for name, vote in votes.items():
            explain_ballot(meeting, vote, fills_posts=bool(form[name].data), by=current_user)

    return form_view(
        form,
        action,
        done="已保存。选错了的，在投票那份记录的“更多操作”里点“说明投票用途”。",
        back=(record_url, meeting.sitting.title),
        then=form.way_back,
        heading="说明投票用途",
        intro=f"{day(meeting.day)}的投票。选委员、书记的，才提醒登记。记录的内容不变，不用重新签字。",
    )


def _purpose_field(vote: Vote) -> RadioField:
    winners = first_five(names_elected([vote]))
    return RadioField(
        vote.subject,
        [not_blank("请选择。")],
        description=f"选出：{winners}" if winners else "没有人当选",
        choices=choices(_PURPOSES),
        coerce=int,
        default=fills_posts(vote),
    )


def _fingerprint(votes: Iterable[Vote]) -> str:
    return text_fingerprint(repr([(vote.id, vote.subject_and_winners, vote.fills_posts) for vote in votes]))
