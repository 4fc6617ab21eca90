"""Page to correct the table of an open round."""

from types import SimpleNamespace
from typing import cast

from flask import Blueprint, Response, abort, request
from flask_login import current_user

from xiqiao.appraisal.queries import round_for
from xiqiao.appraisal.rounds.table_corrections import (
    correct_table,
    correct_words,
    reworded_rubric,
    why_not_change_figures,
    why_not_reword,
)
from xiqiao.appraisal.rubrics.draft_lines import lines_of
from xiqiao.appraisal.rubrics.forms import changed_lines, table_form
from xiqiao.appraisal.rubrics.models import RubricVersion
from xiqiao.appraisal.rubrics.versions import lines_to_store
from xiqiao.core.clock import now
from xiqiao.core.exceptions import refuse
from xiqiao.core.forms import EditForm
from xiqiao.core.pages import flash_message, redirect_to, render_page

#: Prefixes of the fields that remain editable after the first mark.
WORDING_FIELDS = ("title_", "text_", "version")

bp = Blueprint("table", __name__)


@bp.route("/rounds/<int:round_id>/table", methods=["GET", "POST"])
def edit(round_id: int) -> Response:
    """Correct the table of an open round. After the first mark only its wording can change."""
    round_ = round_for(round_id, "keep_rounds")
    if round_.rubric_id is None:
        abort(404)
    rubric = reworded_rubric(round_)
    lines = lines_of(rubric)
    figures_refusal = why_not_change_figures(round_)
    form = cast(
        EditForm, table_form(EditForm, lines, may_remove=False, obj=None if request.method == "POST" else round_)
    )
    if figures_refusal:
        form.drop(*[field.name for field in form if not field.name.startswith(WORDING_FIELDS)])

    def save_table() -> None:
        # A page from before the first mark still sends figures. Refuse it, so that they are not dropped silently.
        has_sent_figures = any(name.startswith(("kind_", "role_")) for name in request.form)
        if has_sent_figures:
            refuse(figures_refusal)
        if figures_refusal:
            correct_words(round_, _typed_wording(form, rubric), drawn_from=form.version.data, by=current_user)
        else:
            new_lines = lines_to_store(changed_lines(form, lines), is_scaled=form["is_scaled"].data)
            correct_table(round_, new_lines, drawn_from=form.version.data, by=current_user, at=now())

    # If a colleague has saved meanwhile, the page shows these values beside the typed ones.
    stored_values = {field.name: field.data for field in table_form(EditForm, lines, may_remove=False, formdata=None)}
    stored_values["version"] = round_.version
    if form.validate_and_run(save_table, SimpleNamespace(**stored_values)):
        flash_message("考评表已改好。")
        return redirect_to("round.show", round_id=round_id)
    return render_page(
        "appraisal/rounds/correct_table.html",
        form.status,
        form=form,
        round_=round_for(round_id),  # reloaded, since a refused action is rolled back
        lines=lines,
        why_not=why_not_reword(round_),
        are_figures_fixed=bool(figures_refusal),
    )


def _typed_wording(form: EditForm, rubric: RubricVersion) -> dict[int, tuple[str, str]]:
    """Return the title and the criteria that the form has for each indicator, by indicator id."""
    return {
        indicator.id: (form[f"title_{indicator.position}"].data, form[f"text_{indicator.position}"].data)
        for indicator in rubric.indicators
    }
