"""Pages of 三级党建网络: all units, a single unit, and the terms that end."""

from flask import Blueprint, Response
from flask_login import current_user

from xiqiao.calendar.photographs.actions import photographs_below
from xiqiao.core.authority import may, require
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import first_five
from xiqiao.core.pages import render_page
from xiqiao.meetings.duties.kind_table import Rhythm
from xiqiao.meetings.duties.periods import period_of
from xiqiao.meetings.duties.queries import board_of
from xiqiao.meetings.duties.table import branch_board
from xiqiao.members.posts.holders import posts_held, posts_to_come, posts_to_list
from xiqiao.organisation.models import Unit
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
from xiqiao.organisation.unit_choice import UnitSearch, unit_or_404
from xiqiao.unit_pages.dues import dues_of, terms_to_watch, units_without_term
from xiqiao.unit_pages.links import related_pages, unit_menu
from xiqiao.unit_pages.units import standing_counts, tiles_below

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
    return render_page(
        "unit_pages/index.html",
        form=form,
        root=root,
        offices=offices,
        tiles_by_kind=tiles_by_kind,
        is_long=sum(1 + len(tile.inside) for tiles in tiles_by_kind.values() for tile in tiles) > MOST_ON_A_PHONE,
        hits=[(unit, units_above_by_id[unit.id][1:]) for unit in units],  # without the town
    )


@bp.get("/units/<int:unit_id>")
def show(unit_id: int) -> Response:
    require("read_network")
    unit = unit_or_404(unit_id)
    posts = posts_held(unit.id, today())
    newest_term = latest_term(unit.id)
    counts = standing_counts(unit)
    quarter = period_of(Rhythm.QUARTER, today())
    duty_board = None
    if unit.is_branch and unit.ended_on is None and may("read_duties", unit):
        duty_board = branch_board(unit, board_of([unit.path], quarter), quarter=quarter, today=today())
    dues = []
    if may("keep_posts", unit):
        # The newest term may begin in the future; then no election is due any more.
        dues = dues_of(unit, today(), posts=posts, term=newest_term, counts=counts)
    return render_page(
        "unit_pages/show.html",
        unit=unit,
        above=units_above(unit),
        children=children(unit),
        former_children=former_children(unit),
        states=states_of(unit),
        posts=posts_to_list(posts),
        term=present_term(unit.id, today()),
        newest_term=newest_term,
        future_posts=posts_to_come(unit.id, today()),
        counts=counts,
        branch=duty_board,  # the name by which `home/_branch_board.html` knows it
        dues=dues,
        menu=unit_menu(unit),
        related_pages=related_pages(unit, has_duty_board=bool(duty_board)),
        photographs=photographs_below(unit),
        successor=unit_or_404(unit.successor_id) if unit.successor_id else None,
    )


@bp.get("/network/terms")
def terms() -> Response:
    """List the terms of the person's units that end soon or have ended (换届提醒)."""
    require("read_network")
    terms_and_units = db.session.execute(terms_to_watch(current_user, announced_until(today()))).all()
    names = db.session.scalars(units_without_term(current_user).with_only_columns(Unit.short_name)).all()
    return render_page(
        "unit_pages/terms.html",
        terms=terms_and_units,
        until=announced_until(today()),
        unknown_count=len(names),
        unknown_names=first_five(names),
        today=today(),
    )
