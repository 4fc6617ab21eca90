"""三级党建网络: the units on one page, the page of each, and 建档."""

from flask import Blueprint, Response, url_for
from flask_login import current_user

from xiqiao.core.authority import may, require
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.fields import DayField, label_of, not_blank
from xiqiao.core.forms import Form
from xiqiao.core.pages import go, page, say
from xiqiao.core.text import first_names
from xiqiao.meetings.duties import period_of
from xiqiao.meetings.duty_queries import board_of
from xiqiao.meetings.duty_table import branch_board
from xiqiao.meetings.kind_table import Rhythm
from xiqiao.members.post_queries import posts_held, posts_to_come
from xiqiao.network.dues import dues_of, terms_to_watch
from xiqiao.network.first_week import inactive_accounts, proposed_first_day, setup_steps, units_to_enable
from xiqiao.network.units import standing_counts, tiles_below
from xiqiao.organisation.models import BRANCH_FORMS, Unit
from xiqiao.organisation.queries import (
    children,
    find_units,
    former_children,
    states_of,
    town,
    units_above,
    units_above_each,
)
from xiqiao.organisation.terms import announced_until, latest_term, present_term
from xiqiao.organisation.units import enable_units
from xiqiao.organisation.views import UnitSearch, unit_or_404

#: If the town has more units than this, phones show only the villages and not their branches.
MOST_ON_A_PHONE = 40

bp = Blueprint("network", __name__)


@bp.get("/network")
def index() -> Response:
    require("read_network")
    form = UnitSearch.read()
    root = town()
    units = find_units(form.words.data)
    units_above_by_id = units_above_each(units)
    offices, tiles_by_kind = tiles_below(root) if root and not form.words.data else ([], {})
    return page(
        "network/index.html",
        form=form,
        root=root,
        offices=offices,
        tiles_by_kind=tiles_by_kind,
        is_long=sum(1 + len(tile.inside) for tiles in tiles_by_kind.values() for tile in tiles) > MOST_ON_A_PHONE,
        hits=[(unit, units_above_by_id[unit.id][1:]) for unit in units],  # without the town
    )


@bp.get("/network/<int:unit_id>/below")
def below(unit_id: int) -> Response:
    """Redirect an obsolete URL to the page of the unit."""
    require("read_network")
    return go("network.show", unit_id=unit_or_404(unit_id).id)


@bp.get("/units/<int:unit_id>")
def show(unit_id: int) -> Response:
    require("read_network")
    unit = unit_or_404(unit_id)
    posts = posts_held(unit.id, today())
    newest_term = latest_term(unit.id)
    counts = standing_counts(unit)
    quarter = period_of(Rhythm.QUARTER, today())
    has_duties = unit.form in BRANCH_FORMS and not unit.is_functional and unit.ended_on is None
    duty_board = None
    if has_duties and may("read_duties", unit):
        duty_board = branch_board(unit, board_of([unit.path], quarter), quarter=quarter, today=today())
    dues = []
    if may("keep_posts", unit):
        # The newest term may begin in the future; then no election is due any more.
        dues = dues_of(unit, today(), posts=posts, term=newest_term, counts=counts)
    return page(
        "network/show.html",
        unit=unit,
        above=units_above(unit),
        children=children(unit),
        former_children=former_children(unit),
        states=states_of(unit),
        posts=posts,
        term=present_term(unit.id, today()),
        newest_term=newest_term,
        future_posts=posts_to_come(unit.id, today()),
        counts=counts,
        branch=duty_board,
        dues=dues,
        successor=unit_or_404(unit.successor_id) if unit.successor_id else None,
    )


@bp.get("/network/terms")
def terms() -> Response:
    """List the terms of the person's units that end soon or have ended (换届提醒)."""
    require("read_network")
    terms_and_units = db.session.execute(terms_to_watch(current_user, announced_until(today()))).all()
    return page("network/terms.html", terms=terms_and_units, today=today())


@bp.get("/first-week")
def first_week() -> Response:
    require("read_first_week")
    return page("network/first_week.html", steps=setup_steps(today()), inactive_accounts=inactive_accounts())


class EnableForm(Form):
    enabled_on = DayField(
        label_of(Unit.enabled_on),
        [not_blank("请填写日期。")],
        description="从这天起计任务。往年台账也要计入应开会议的，填那一年的1月1日",
    )


@bp.route("/first-week/enable", methods=["GET", "POST"])
def enable() -> Response:
    """Set the 启用日期 of all units that have none. A single unit's date is changed on its own page."""
    require("import_units")
    form = EnableForm(data={"enabled_on": proposed_first_day()})
    units = units_to_enable()
    if form.accepts(lambda: enable_units(units, enabled_on=form.enabled_on.data, by=current_user)):
        say(f"已填写 {len(units)} 个单位的启用日期。")
        return go("network.first_week")
    back = url_for("network.first_week"), "建档进度"
    intro = f"还没有启用日期的 {len(units)} 个单位一起填写：{first_names(unit.short_name for unit in units)}。"
    empty_message = [] if units else ["单位都填了启用日期。"]  # `ui/ask.html` shows it instead of the form
    return page(
        "ui/ask.html", form.status, form=form, heading="启用单位", intro=intro, back=back, nothing=empty_message
    )
