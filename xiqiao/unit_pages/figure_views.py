"""Pages of a unit's statistics on a given day (基本情况), and of the members behind each figure."""

from typing import Any

from flask import Blueprint, Response, abort
from wtforms import IntegerField, StringField
from wtforms.validators import AnyOf, NumberRange, Optional

from xiqiao.core.clock import today
from xiqiao.core.fields import DayField
from xiqiao.core.filters import PageNumber
from xiqiao.core.pages import render_page
from xiqiao.core.paging import LONG_PAGE, paginate
from xiqiao.meetings.unit_choice import unit_for
from xiqiao.members.models import Sex, Standing
from xiqiao.members.party_age import party_age
from xiqiao.organisation.queries import state_on
from xiqiao.unit_pages.figures import (
    AWAY,
    UNKNOWN,
    Census,
    age_bands,
    branch_names,
    party_age_bands,
    summary_text,
    tables,
)

#: Bound for the bands in a query. A number that starts no band selects nobody.
MOST_YEARS = 200


class FigureQuery(PageNumber):
    """Query arguments that identify a figure: the day, and values of `Census.columns`."""

    on = DayField("截至", [Optional()])
    standing = StringField("", [Optional(), AnyOf(("full", "probationary"))], default="")
    sex = StringField("", [Optional(), AnyOf(("male", "female"))], default="")
    age = IntegerField("", [Optional(), NumberRange(UNKNOWN, MOST_YEARS)])
    party_age = IntegerField("", [Optional(), NumberRange(UNKNOWN, MOST_YEARS)])
    flow = StringField("", [Optional(), AnyOf(("away", "hosted"))], default="")

    @property
    def values(self) -> dict[str, Any]:
        """Return the values of `Census.columns` that the query sets."""
        fields = (self.standing, self.sex, self.age, self.party_age, self.flow)
        return {field.name: field.data for field in fields if field.data not in (None, "")}

    def heading(self) -> str:
        """Return the conditions in words: 正式党员、女、61岁及以上."""
        if self.flow.data == "hosted":
            return "流入党员"
        party_ages = {key: f"党龄{label}" for key, label in party_age_bands().items()}
        conditions = [
            Standing(self.standing.data).label if self.standing.data else "党员",
            Sex(self.sex.data).label if self.sex.data else "",
            (age_bands() | {UNKNOWN: "出生年月未登记"}).get(self.age.data, ""),
            (party_ages | {UNKNOWN: "无党龄"}).get(self.party_age.data, ""),
            AWAY.label if self.flow.data else "",
        ]
        return "、".join(filter(None, conditions))


bp = Blueprint("figures", __name__, url_prefix="/units/<int:unit_id>/figures")


@bp.get("")
def show(unit_id: int) -> Response:
    unit = unit_for("read_figures", unit_id)
    form = FigureQuery.read()
    on = form.on.data or today()
    form.on.data = on
    state = state_on(unit, on)
    figures = Census(state, on).figures() if state else None
    return render_page(
        "unit_pages/figures.html",
        unit=unit,
        state=state,
        on=on,
        is_ahead=on > today(),
        form=form,
        figures=figures,
        sentence=summary_text(figures, state.short_name, on) if state and figures else "",
        tables=tables(figures) if figures else [],
    )


@bp.get("/people")
def people(unit_id: int) -> Response:
    """List the people behind a figure."""
    unit = unit_for("name_members", unit_id)
    form = FigureQuery.read()
    on = form.on.data or today()
    state = state_on(unit, on) or abort(404)
    members = paginate(Census(state, on).select_members(form.values), form.number.data, LONG_PAGE)
    return render_page(
        "unit_pages/figure_people.html",
        unit=unit,
        state=state,
        on=on,
        form=form,
        members=members,
        branches=branch_names(members.rows, on),
        party_ages={member.id: party_age(member.party_age_from, on) for member in members.rows},
    )
