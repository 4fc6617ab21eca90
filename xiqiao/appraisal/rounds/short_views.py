"""Pages to begin a round with its table, stations and judges, and to correct that table."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any

from flask import Blueprint, Response, abort, request, url_for
from flask_login import current_user
from flask_wtf.file import FileField, FileRequired
from sqlalchemy import func, select
from sqlalchemy.orm import joinedload
from wtforms import RadioField, SelectField
from wtforms.validators import Optional

from xiqiao.accounts.account_views import offered_units
from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.rounds.lifecycle import Guest, begin_round, free_title, new_round, year_to_judge
from xiqiao.appraisal.rounds.panel import BEFORE_SCORING
from xiqiao.appraisal.rounds.queries import appointable, judged_stations, round_for
from xiqiao.appraisal.rounds.rules_form import RulesForm, as_form
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rounds.table_corrections import (
    correct_words,
    last_corrected,
    mend_table,
    why_not_correct,
    why_not_mend,
)
from xiqiao.appraisal.rubrics.changes import changed_lines, lines_to_store, table_context, table_form, with_points
from xiqiao.appraisal.rubrics.drafts import DraftLine, RubricDraft, lines_of, make_rubric, receive_rubric
from xiqiao.appraisal.rubrics.models import Category, RubricVersion, whole_rubrics
from xiqiao.appraisal.rubrics.views import read_upload, uses_of_rubrics
from xiqiao.appraisal.settings import MOST_STATIONS, SMALLEST_PANEL
from xiqiao.appraisal.sheets.queries import reworded
from xiqiao.core.authority import require
from xiqiao.core.clock import now, today
from xiqiao.core.db import db, one_or_404
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.fields import TicksField, choices, of_enum, text_field
from xiqiao.core.forms import EditForm, Form
from xiqiao.core.pages import go, page, say
from xiqiao.core.text import shortened
from xiqiao.imports.workbook import SUFFIXES
from xiqiao.organisation.models import Unit
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place
from xiqiao.resources.place_names import bare_name
from xiqiao.resources.queries import places as places_in_use
from xiqiao.rulebook.queries import in_force
from xiqiao.rulebook.settings import APPRAISAL_LABEL

MOST_GUESTS = 12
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


class BeginRoundForm(RulesForm):
    """Form without the lines of the table. Rows for judges without an account are added below the class."""

    category = SelectField("评什么", choices=of_enum(Category), coerce=Category)
    places = TicksField("站点", coerce=int)
    judges = TicksField("评委", coerce=int)
    judges_each = RadioField("每个站点", coerce=int)
    place_name = text_field("站点名称", 60, autocomplete="off")
    place_unit = SelectField("所属单位", [Optional()], default="")

    def guests(self) -> list[tuple[Any, Any]]:
        """Return the fields for name and unit of each judge without an account."""
        return [(self[f"guest_{row}"], self[f"unit_{row}"]) for row in range(MOST_GUESTS)]

    def panel_size(self) -> int:
        return len(self.judges.data or []) + sum(bool(guest.data) for guest, _ in self.guests())

    @property
    def first_stage(self) -> Stage:
        """Return the stage in which the round will begin."""
        if request.form.get("act") == "prepare":
            return Stage.PREPARING
        return Stage.APPLYING if self.applies.data else Stage.SCORING

    def lacks(self) -> Iterator[RuleBroken]:
        """Yield errors for missing stations and judges, if scoring begins at once."""
        if self.first_stage is not Stage.SCORING:
            return
        if not self.places.data:
            yield RuleBroken("还没有勾选站点。", "places")
        least = self.smallest_panel.data or 0
        count = self.panel_size()
        if count < least:
            yield RuleBroken(f"评委有 {count} 名，至少要 {least} 名。", "judges")


for _row in range(MOST_GUESTS):
    setattr(BeginRoundForm, f"guest_{_row}", text_field("姓名", 40, autocomplete="off"))
    setattr(BeginRoundForm, f"unit_{_row}", SelectField("单位", [Optional()], default=""))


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
        return go("short.begin", draft_id=draft.id)
    form = upload.form
    if upload.headings:
        return page("appraisal/short_columns.html", form.status, form=form, headings=upload.headings)
    rubrics = db.session.scalars(whole_rubrics()).all()
    uses = uses_of_rubrics()
    drafts = db.session.scalars(select(RubricDraft).order_by(RubricDraft.id.desc()).limit(MOST_DRAFTS)).all()
    return page("appraisal/short_choose.html", form.status, form=form, rubrics=rubrics, uses=uses, drafts=drafts)


def last_table(category: Category) -> int | None:
    """Return the id of the table that was used last. A new one counts from the day on which it was made."""
    used_or_made = func.coalesce(Round.made_at, RubricVersion.made_at).desc()
    tables = select(RubricVersion.id).outerjoin(Round).where(RubricVersion.category == category)
    return db.session.scalar(tables.order_by(used_or_made).limit(1))


def category_of(draft: RubricDraft) -> Category:
    """Guess the category from the title of the table."""
    if "园" in draft.name:
        return Category.PARK
    return Category.CENTRE if "中心" in draft.name else Category.STATION


@short_rounds.route("/short/drafts/<int:draft_id>", methods=["GET", "POST"], endpoint="begin")
def begin_with_own(draft_id: int) -> Response:
    require("keep_rounds")
    draft = db.session.get(RubricDraft, draft_id)
    if draft is None:
        say("这份表已经开始了一轮，或者已经删掉。要再用，在“以前的表”里选。")
        return go("short.choose")
    return _begin(draft, url_for("short.begin", draft_id=draft_id))


@short_rounds.route("/short/rubrics/<int:rubric_id>", methods=["GET", "POST"], endpoint="begin_again")
def begin_with_earlier(rubric_id: int) -> Response:
    """Begin a round with a stored table, and the words that were corrected last."""
    require("keep_rounds")
    rubric = one_or_404(whole_rubrics(), rubric_id)
    if last := last_corrected(rubric_id):
        reworded(last, rubric.indicators)
    lines = lines_of(rubric)
    table = RubricDraft(category=rubric.category, name=rubric.name, source=rubric.source, lines=lines, notes="")
    return _begin(table, url_for("short.begin_again", rubric_id=rubric_id))


def _begin(table: RubricDraft, address: str) -> Response:
    """Show the page, or begin the round. Buttons with an `act` other than "prepare" only change the form."""
    act = request.form.get("act", "")
    category = request.form.get("category", table.category, type=Category)
    planned = new_round(category, year_to_judge(today()), in_force(APPRAISAL_LABEL))
    rules = as_form(planned) | {"title": free_title(planned.title), "applies": "category" in request.args}
    lines = with_points(table.lines, request.form)
    team_size = planned.rules.trim_from
    defaults = rules | {"category": category, "judges_each": team_size} | last_choice(category)
    form: Any = table_form(BeginRoundForm, lines, data=defaults)
    if act == "place":
        _enter_place(form, category)
    begin_page = BeginPage(
        form=form,
        address=address,
        table=table,
        lines=lines,
        places=_places(category),
        accounts={account.id: account for account in appointable(planned, today())},
    )
    begin_page.offer_choices(team_size)
    if act and act != "prepare":
        begin_page.change_form(act, rules)
        return begin_page.response()
    if form.accepts(lambda: begin_page.save_round(category, default_year=planned.year)):
        say(BEGUN_TEXTS[form.first_stage])
        return go("round.show", round_id=form.made.id)
    return begin_page.response()


@dataclass(frozen=True)
class BeginPage:
    """Page on which a round begins. `places`, `accounts`: the offered stations and judges by id."""

    form: Any
    address: str
    table: RubricDraft
    lines: Sequence[DraftLine]
    places: dict[int, Place]
    accounts: dict[int, Account]

    def offer_choices(self, team_size: int) -> None:
        form = self.form
        units = [(str(unit_id), name) for unit_id, name in offered_units()]
        form.places.choices = choices(short_names(self.places).items())
        form.judges.choices = choices((key, account.display_name) for key, account in self.accounts.items())
        form.judges_each.choices = choices([(team_size, f"{team_size} 名评委评"), (0, "全部评委都评")])
        form.place_unit.choices = choices([("", "所属单位"), *units])
        for _, unit in form.guests():
            unit.choices = choices([("", "镇里或外单位"), *units])

    def change_form(self, act: str, rules: Mapping[str, Any]) -> None:
        """Tick all judges or stations, or fill in the rules of another category."""
        form = self.form
        if act == "all_judges":
            form.judges.data = [*self.accounts]
        elif act == "all":
            form.places.data = [*self.places]
        elif act == "category":
            form.places.data = []
            for field in RulesForm(formdata=None, data=rules):
                form[field.short_name].data = field.data
                form[field.short_name].raw_data = None

    def save_round(self, category: Category, *, default_year: int) -> Round:
        """Begin the round of the form. A stored draft is deleted once it has become a rubric."""
        form = self.form
        table = self.table
        round_ = Round(category=category, year=default_year)
        form.write_into(round_)
        if self.lines:
            lines = lines_to_store(changed_lines(form, self.lines), is_scaled=form.is_scaled.data)
            round_.rubric = make_rubric(category, table.name, lines, source=table.source, by=current_user, at=now())
        if table.id:
            db.session.delete(table)
        places = [self.places[place_id] for place_id in form.places.data or []]
        has_teams = len(places) > MOST_STATIONS and form.panel_size() > form.judges_each.data
        return begin_round(
            round_,
            places=places,
            accounts=[self.accounts[account_id] for account_id in form.judges.data or []],
            guests=[
                Guest(name=name.data, unit=db.session.get(Unit, int(unit.data or 0)))
                for name, unit in form.guests()
                if name.data
            ],
            only_prepares=form.first_stage is Stage.PREPARING,
            judges_each=form.judges_each.data if has_teams else None,
            by=current_user,
            at=now(),
        )

    def response(self) -> Response:
        """Return the page. Behind the judges without an account it has one more empty row."""
        form = self.form
        filled_rows = [row for row, (guest, _) in enumerate(form.guests()) if guest.data]
        only_changes_form = request.form.get("act", "prepare") != "prepare"
        return page(
            "appraisal/short_begin.html",
            200 if only_changes_form and not form.place_name.errors else form.status,
            form=form,
            table=self.table,
            here=self.address,
            least=form.smallest_panel.data or in_force(SMALLEST_PANEL),
            most_stations=MOST_STATIONS,
            check=table_context(form, self.lines),
            places=self.places,
            accounts=self.accounts,
            guest_rows=form.guests()[: min(MOST_GUESTS, max(filled_rows, default=-1) + 2)],
        )


def last_choice(category: Category) -> dict[str, Any]:
    """Return stations and judges of the last round of this category as values of the form."""
    query = select(func.max(Round.id)).where(Round.category == category, Round.stage.not_in(BEFORE_SCORING))
    last_id = db.session.scalar(query)
    if last_id is None:
        return {}
    round_ = round_for(last_id)
    return {
        "places": [station.place_id for station in judged_stations(round_)],
        "judges": [judge.account_id for judge in round_.active_judges],
    }


def _enter_place(form: Any, category: Category) -> None:
    """Register a new place, and tick it."""
    require("add_place")
    name = form.place_name.data
    unit_ids = {str(key): key for key, _ in offered_units()}
    unit = db.session.get(Unit, unit_ids.get(form.place_unit.data, 0))
    if not name or unit is None:
        form.refuse(RuleBroken("请写站点名称，并选所属单位。", "place_name"))
        return
    require("have_place", unit)
    try:
        place = add_resource(Place(name=name, kind=category.place_kind, unit=unit), by=current_user)
    except RuleBroken as error:
        form.refuse(RuleBroken(error.sentence, "place_name"))
        return
    form.places.data = [*(form.places.data or []), place.id]
    for field in (form.place_name, form.place_unit):
        field.data = ""
        field.raw_data = None


def _places(category: Category) -> dict[int, Place]:
    query = places_in_use().where(Place.kind == category.place_kind).options(joinedload(Place.unit))
    return {place.id: place for place in db.session.scalars(query).unique()}


def short_names(places: dict[int, Place]) -> dict[int, str]:
    """Shorten the names of places, which are all of one kind: 樵东村 for 樵东村党群服务中心."""
    names = {place_id: bare_name(place.name) for place_id, place in places.items()}
    counts = Counter(names.values())
    return {place_id: name if counts[name] == 1 else places[place_id].name for place_id, name in names.items()}


@short_rounds.route("/<int:round_id>/table", methods=["GET", "POST"], endpoint="mend")
def mend_lines(round_id: int) -> Response:
    """Correct errors in the table of an open round; once somebody has marked, only its words."""
    round_ = round_for(round_id, "keep_rounds")
    rubric = one_or_404(whole_rubrics(), round_.rubric_id or 0)
    reworded(round_, rubric.indicators)
    lines = lines_of(rubric)
    is_marked = bool(why_not_mend(round_))
    form: Any = table_form(EditForm, lines, obj=None if request.method == "POST" else round_)
    if is_marked:
        form.drop(*(name for name in form.data if not name.startswith(("title_", "text_", "version"))))

    def save_table() -> None:
        if is_marked:
            if any(name.startswith("kind_") for name in request.form):  # the page was drawn before the first mark
                refuse(why_not_mend(round_))
            words = {
                indicator.id: (form[f"title_{indicator.position}"].data, form[f"text_{indicator.position}"].data)
                for indicator in rubric.indicators
            }
            correct_words(round_, words, drawn_from=form.version.data, by=current_user)
        else:
            table = lines_to_store(changed_lines(form, lines), is_scaled=form.is_scaled.data)
            mend_table(round_, table, drawn_from=form.version.data, by=current_user, at=now())

    stored_values = {field.name: field.data for field in table_form(EditForm, lines, formdata=None)}
    if form.accepts(save_table, SimpleNamespace(**stored_values | {"version": round_.version})):
        say("指标表已改好。")
        return go("round.show", round_id=round_id)
    why_not = why_not_correct(round_for(round_id))
    return page(
        "appraisal/mend_table.html",
        form.status,
        form=form,
        round_=round_,
        lines=lines,
        why_not=why_not,
        is_marked=is_marked,
    )
