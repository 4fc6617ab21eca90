"""Form on which a round begins, with the stations and judges that it offers."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from flask import Response, request
from flask_login import current_user
from wtforms import RadioField, SelectField
from wtforms.validators import Optional

from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.rounds.lifecycle import Guest, begin_round
from xiqiao.appraisal.rounds.rules_form import RulesForm
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.changes import changed_lines, lines_to_store, table_context
from xiqiao.appraisal.rubrics.drafts import DraftLine, RubricDraft, make_rubric
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.appraisal.settings import MOST_STATIONS, SMALLEST_PANEL
from xiqiao.core.authority import require
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import TicksField, choices, of_enum, text_field
from xiqiao.core.pages import page
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import all_units
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place
from xiqiao.resources.place_names import bare_name
from xiqiao.rulebook.queries import in_force

MOST_GUESTS = 12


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
        smallest_panel = self.smallest_panel.data or 0
        count = self.panel_size()
        if count < smallest_panel:
            yield RuleBroken(f"评委有 {count} 名，至少要 {smallest_panel} 名。", "judges")


for _row in range(MOST_GUESTS):
    setattr(BeginRoundForm, f"guest_{_row}", text_field("姓名", 40, autocomplete="off"))
    setattr(BeginRoundForm, f"unit_{_row}", SelectField("单位", [Optional()], default=""))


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
        units = [(key, unit.name) for key, unit in _units().items()]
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
        """Return the page. An empty row follows the judges without an account."""
        form = self.form
        filled_rows = [row for row, (guest, _) in enumerate(form.guests()) if guest.data]
        only_changes_form = request.form.get("act", "prepare") != "prepare"
        return page(
            "appraisal/short_begin.html",
            200 if only_changes_form and not form.place_name.errors else form.status,
            form=form,
            table=self.table,
            address=self.address,
            smallest_panel=form.smallest_panel.data or in_force(SMALLEST_PANEL),
            most_stations=MOST_STATIONS,
            table_check=table_context(form, self.lines),
            places=self.places,
            accounts=self.accounts,
            guest_rows=form.guests()[: min(MOST_GUESTS, max(filled_rows, default=-1) + 2)],
        )


def enter_place(form: Any, category: Category) -> None:
    """Register a new place, and tick it."""
    require("add_place")
    name = form.place_name.data
    unit = _units().get(form.place_unit.data)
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


def _units() -> dict[str, Unit]:
    """Return the present units by their value in the form."""
    return {str(unit.id): unit for unit in db.session.scalars(all_units())}


def short_names(places: dict[int, Place]) -> dict[int, str]:
    """Shorten the names of places, which are all of one kind: 樵东村 for 樵东村党群服务中心."""
    names = {place_id: bare_name(place.name) for place_id, place in places.items()}
    counts = Counter(names.values())
    return {place_id: name if counts[name] == 1 else places[place_id].name for place_id, name in names.items()}
