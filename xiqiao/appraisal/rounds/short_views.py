"""Pages to begin a round with its table, stations and judges."""

from typing import Any

from flask import Blueprint, Response, abort, request, url_for
from flask_login import current_user
from flask_wtf.file import FileField, FileRequired

from xiqiao.appraisal.rounds.begin_page import BeginPage, BeginRoundForm, enter_place
from xiqiao.appraisal.rounds.lifecycle import free_title, last_choice, new_round, year_to_judge
from xiqiao.appraisal.rounds.queries import appointable, last_table, offered_places, uses_of_rubrics
from xiqiao.appraisal.rounds.rules_form import as_form
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rounds.table_corrections import last_corrected
from xiqiao.appraisal.rubrics.changes import table_form, with_points
from xiqiao.appraisal.rubrics.drafts import RubricDraft, category_of, lines_of, newest_drafts, receive_rubric
from xiqiao.appraisal.rubrics.models import Category, whole_rubrics
from xiqiao.appraisal.rubrics.uploads import read_upload
from xiqiao.appraisal.sheets.queries import apply_wording
from xiqiao.core.authority import require
from xiqiao.core.clock import now, today
from xiqiao.core.db import db, one_or_404
from xiqiao.core.forms import Form
from xiqiao.core.pages import go, page, say
from xiqiao.core.text import shortened
from xiqiao.imports.workbook import SUFFIXES
from xiqiao.rulebook.queries import in_force
from xiqiao.rulebook.settings import APPRAISAL_LABEL

#: Message by the stage in which the round begins.
BEGUN_TEXTS = {
    Stage.PREPARING: "已存为筹备。",
    Stage.APPLYING: "已经开始申报。",
    Stage.SCORING: "已经开始评分。评委打开“评分”就能评。",
}
#: Number of unused tables that are offered.
MOST_DRAFTS = 3


class ChooseForm(Form):
    file = FileField("考评表", [FileRequired("请选择文件。")], render_kw={"accept": ",".join(SUFFIXES)})


short_rounds = Blueprint("short", __name__, url_prefix="/rounds")


@short_rounds.route("/short", methods=["GET", "POST"])
@short_rounds.route("/new", methods=["GET", "POST"])
def choose() -> Response:
    """Ask for the office's own table or an earlier one. `?category=`: begin with the last table of this category."""
    require("keep_rounds")
    if request.args.get("category"):
        category = request.args.get("category", type=Category) or abort(404)
        if rubric_id := last_table(category):
            return begin_with_earlier(rubric_id)
        no_table = RubricDraft(category=category, name="", source="", lines=[], notes="")
        return _begin(no_table, url_for("short.choose", category=category.value))
    upload = read_upload(ChooseForm)
    if draft := upload.draft:
        source = shortened(upload.name or draft.name, 200)
        receive_rubric(category_of(draft), draft.name, draft, source=source, by=current_user, at=now())
        return go("short.begin_with_own", draft_id=draft.id)
    form = upload.form
    if upload.headings:
        return page("appraisal/short_columns.html", form.status, form=form, headings=upload.headings)
    rubrics = db.session.scalars(whole_rubrics()).all()
    uses = uses_of_rubrics()
    drafts = db.session.scalars(newest_drafts().limit(MOST_DRAFTS)).all()
    return page("appraisal/short_choose.html", form.status, form=form, rubrics=rubrics, uses=uses, drafts=drafts)


@short_rounds.route("/short/drafts/<int:draft_id>", methods=["GET", "POST"])
def begin_with_own(draft_id: int) -> Response:
    require("keep_rounds")
    draft = db.session.get(RubricDraft, draft_id)
    if draft is None:
        say("这份表已经开始了一轮，或者已经删掉。要再用，在“以前的表”里选。")
        return go("short.choose")
    return _begin(draft, url_for("short.begin_with_own", draft_id=draft_id))


@short_rounds.route("/short/rubrics/<int:rubric_id>", methods=["GET", "POST"])
def begin_with_earlier(rubric_id: int) -> Response:
    """Begin a round with a stored table, and the words that were corrected last."""
    require("keep_rounds")
    rubric = one_or_404(whole_rubrics(), rubric_id)
    if last := last_corrected(rubric_id):
        apply_wording(last, rubric.indicators)
    lines = lines_of(rubric)
    table = RubricDraft(category=rubric.category, name=rubric.name, source=rubric.source, lines=lines, notes="")
    return _begin(table, url_for("short.begin_with_earlier", rubric_id=rubric_id))


def _begin(table: RubricDraft, address: str) -> Response:
    """Show the page, or begin the round. Buttons with an `act` other than "prepare" only change the form."""
    act = request.form.get("act", "")
    category = request.form.get("category", table.category, type=Category)
    planned = new_round(category, year_to_judge(today()), in_force(APPRAISAL_LABEL))
    takes_applications = "category" in request.args  # the former address of a full round, /new?category=
    rule_defaults = as_form(planned) | {"title": free_title(planned.title), "applies": takes_applications}
    lines = with_points(table.lines, request.form)
    team_size = planned.rules.trim_from
    defaults = rule_defaults | {"category": category, "judges_each": team_size} | last_choice(category)
    form: Any = table_form(BeginRoundForm, lines, data=defaults)
    if act == "place":
        enter_place(form, category)
    begin_page = BeginPage(
        form=form,
        address=address,
        table=table,
        lines=lines,
        places=offered_places(category),
        accounts={account.id: account for account in appointable(planned, today())},
    )
    begin_page.offer_choices(team_size)
    if act and act != "prepare":
        begin_page.change_form(act, rule_defaults)
        return begin_page.response()
    if form.accepts(lambda: begin_page.save_round(category, default_year=planned.year)):
        say(BEGUN_TEXTS[form.first_stage])
        return go("round.show", round_id=form.made.id)
    return begin_page.response()
