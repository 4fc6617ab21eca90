"""Page that turns the note of a visit into a matter."""

from flask import Blueprint, Response, url_for

from xiqiao.core.authority import require, require_user
from xiqiao.matters.intake.origin_views import ask_and_begin_matter, chosen_form, go_to_new_matter
from xiqiao.matters.models import MatterOrigin
from xiqiao.matters.own_units import home_unit
from xiqiao.members.visits.views import visit_or_404
from xiqiao.organisation.queries import village_of
from xiqiao.outreach.conversion import may_copy_note, refuse_without_note
from xiqiao.outreach.queries import find_visible_note, matters_of

# The page is a form of `matters`. The import name gives it the styles and scripts of that feature (`feature_here`).
bp = Blueprint("visit_conversion", "xiqiao.matters")


@bp.route("/visits/<int:visit_id>/matter", methods=["GET", "POST"])
def from_visit(visit_id: int) -> Response:
    """Turn the note of a home visit or a team into a matter. If it already has one, go to that matter."""
    team_visit = find_visible_note(visit_id, require_user())
    visit = team_visit or visit_or_404(visit_id)
    unit = visit.visited_unit or home_unit()
    require("keep_outreach" if team_visit else "begin_matter_at", unit)
    refuse_without_note(visit)
    village_url = url_for("outreach.show", unit_id=village_of(unit).id)  # a team may not read the matters it begins
    if conversion := matters_of([visit]).get(visit.id):
        return go_to_new_matter(conversion.matter, village_url)
    endpoint, label = ("outreach.write", "驻点记录") if team_visit else ("visit.show", "走访记录")
    form = chosen_form()
    return ask_and_begin_matter(
        form,
        lambda: form.begin(unit, MatterOrigin.VISIT, visit.id),
        unit=unit,
        source_text=visit.note,
        may_copy=may_copy_note(visit, form.track),
        back=(url_for(endpoint, visit_id=visit.id), label),
        fallback_url=village_url,
    )
