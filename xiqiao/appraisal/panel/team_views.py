"""评委分组: pages to divide the judges of a round into teams."""

from collections import Counter
from itertools import chain

from flask import Blueprint, Response, request, url_for
from flask_login import current_user
from wtforms import IntegerField
from wtforms.validators import NumberRange

from xiqiao.appraisal.forms import offer_choices
from xiqiao.appraisal.panel.actions import MOST_JUDGES
from xiqiao.appraisal.panel.team_choice import TeamChoice
from xiqiao.appraisal.panel.teams import (
    add_to_team,
    assign_teams,
    choose_teams,
    default_team_size,
    dissolve_teams,
    judges_by_station,
    stored_plan,
)
from xiqiao.appraisal.queries import judged_stations, round_for
from xiqiao.appraisal.sheets.queries import is_marked
from xiqiao.core.clock import now
from xiqiao.core.fields import ChosenField, not_blank, text_field
from xiqiao.core.forms import Form, form_view
from xiqiao.core.lookups import find_or_404
from xiqiao.core.pages import flash_message, redirect_to, render_page


class TeamsForm(Form):
    """Form for the size of the teams: `each` is the minimum number of judges in a team."""

    each = IntegerField(
        "每组至少几名评委", [not_blank("请填写人数。"), NumberRange(1, MOST_JUDGES, f"应在 1 到 {MOST_JUDGES} 之间。")]
    )


class TeamAdditionForm(Form):
    judge_id = ChosenField("评委", coerce=int)
    station_id = ChosenField("站点", coerce=int)
    reason = text_field("原因", 200, if_empty="请写明原因。", autocomplete="off")


bp = Blueprint("team", __name__, url_prefix="/rounds/<int:round_id>/panel/assignment")


@bp.route("", methods=["GET", "POST"])
def show(round_id: int) -> Response:
    """Show the teams, and store a new proposal or, with `act=choose`, the office's own choice."""
    round_ = round_for(round_id, "read_panel", "keep_rounds")
    stations = judged_stations(round_)
    plan = stored_plan(round_, stations)
    are_teams_fixed = is_marked(round_)
    is_choosing = request.form.get("act") == "choose"
    form = TeamsForm(data={"each": default_team_size(round_)}, **({"formdata": None} if is_choosing else {}))
    choice = TeamChoice(round_, stations, plan, are_teams_fixed=are_teams_fixed, is_posted=is_choosing)

    def store_teams() -> None:
        if is_choosing:
            choose_teams(round_, stations, choice.chosen_plan(), by=current_user, at=now())
        else:
            assign_teams(round_, stations, judges_each=form.each.data, by=current_user, at=now())

    posted_form = choice.form if is_choosing else form
    if posted_form.validate_and_run(store_teams):
        flash_message("已分组。")
        return redirect_to("team.show", round_id=round_id)
    round_ = round_for(round_id)  # reloaded, since a refused action is rolled back
    teams = judges_by_station(round_)
    return render_page(
        "appraisal/panel/assignment.html",
        posted_form.status,
        round_=round_,
        form=form,
        choice=choice,
        are_teams_fixed=are_teams_fixed,
        teams=teams,
        station_counts=Counter(chain.from_iterable(teams.values())),
    )


@bp.post("/dissolution")
def dissolve(round_id: int) -> Response:
    dissolve_teams(round_for(round_id, "read_panel", "keep_rounds"), by=current_user, at=now())
    flash_message("已取消分组，全体评委评全部站点。")
    return redirect_to("panel.show", round_id=round_id)


@bp.route("/more", methods=["GET", "POST"])
def add(round_id: int) -> Response:
    """Add a judge to the team of one station (加派)."""
    round_ = round_for(round_id, "read_panel", "keep_rounds")
    form = TeamAdditionForm()
    judges = round_.active_judges
    stations = judged_stations(round_)
    offer_choices(form, judge_id=judges, station_id=stations)
    return form_view(
        form,
        lambda: add_to_team(
            find_or_404(judges, form.judge_id.data),
            find_or_404(stations, form.station_id.data),
            reason=form.reason.data,
            by=current_user,
            at=now(),
        ),
        "已加派。",
        (url_for("team.show", round_id=round_id), "评委分组"),
        heading="加派评委",
        submit="加派",
    )
