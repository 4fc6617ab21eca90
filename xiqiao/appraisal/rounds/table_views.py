"""Page to correct the table of an open round."""

from types import SimpleNamespace
from typing import Any

from flask import Blueprint, Response, request
from flask_login import current_user

from xiqiao.appraisal.rounds.queries import round_for
from xiqiao.appraisal.rounds.table_corrections import (
    correct_table,
    correct_words,
    why_not_change_figures,
    why_not_reword,
)
from xiqiao.appraisal.rubrics.changes import changed_lines, lines_to_store, table_form
from xiqiao.appraisal.rubrics.drafts import lines_of
from xiqiao.appraisal.rubrics.models import whole_rubrics
from xiqiao.appraisal.sheets.queries import apply_wording
from xiqiao.core.clock import now
from xiqiao.core.db import one_or_404
from xiqiao.core.exceptions import refuse
from xiqiao.core.forms import EditForm
from xiqiao.core.pages import go, page, say

bp = Blueprint("table", __name__)


@bp.route("/rounds/<int:round_id>/table", methods=["GET", "POST"])
def edit(round_id: int) -> Response:
    """Correct errors in the table of an open round; once somebody has marked, only its words."""
    round_ = round_for(round_id, "keep_rounds")
    rubric = one_or_404(whole_rubrics(), round_.rubric_id or 0)
    apply_wording(round_, rubric.indicators)
    lines = lines_of(rubric)
    is_marked = bool(why_not_change_figures(round_))
    form: Any = table_form(EditForm, lines, obj=None if request.method == "POST" else round_)
    if is_marked:
        form.drop(*[field.name for field in form if not field.name.startswith(("title_", "text_", "version"))])

    def save_table() -> None:
        if is_marked:
            if any(name.startswith("kind_") for name in request.form):  # the page was drawn before the first mark
                refuse(why_not_change_figures(round_))
            wording = {
                indicator.id: (form[f"title_{indicator.position}"].data, form[f"text_{indicator.position}"].data)
                for indicator in rubric.indicators
            }
            correct_words(round_, wording, drawn_from=form.version.data, by=current_user)
        else:
            table = lines_to_store(changed_lines(form, lines), is_scaled=form.is_scaled.data)
            correct_table(round_, table, drawn_from=form.version.data, by=current_user, at=now())

    stored_values = {field.name: field.data for field in table_form(EditForm, lines, formdata=None)}
    if form.accepts(save_table, SimpleNamespace(**stored_values | {"version": round_.version})):
        say("指标表已改好。")
        return go("round.show", round_id=round_id)
    why_not = why_not_reword(round_for(round_id))
    return page(
        "appraisal/correct_table.html",
        form.status,
        form=form,
        round_=round_,
        lines=lines,
        why_not=why_not,
        is_marked=is_marked,
    )
