"""Pages of a station in a round: enter it, fill in and review its application, and declare 不适用."""

from collections.abc import Sequence
from types import SimpleNamespace
from typing import Any

from flask import Blueprint, Response, request, url_for
from flask_login import current_user
from wtforms import BooleanField, SelectField
from wtforms.validators import NumberRange, Optional

from xiqiao.appraisal.forms import PointsField, minute_field, offer_choices
from xiqiao.appraisal.inapplicable import (
    apply_indicator_again,
    declare_inapplicable,
    optional_indicators,
    why_not_change_inapplicable,
)
from xiqiao.appraisal.models import Round, Station, StationState
from xiqiao.appraisal.rounds.queries import round_for
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.settings import MOST_FILES
from xiqiao.appraisal.sheets.marks import indicator_of
from xiqiao.appraisal.stations import (
    LONGEST_OPINION,
    REJECTED,
    admit_places,
    enter_station,
    headings_of,
    is_waiting_for_me,
    may_fill_in,
    move_station,
    moves_from,
    moves_now,
    places_to_enter,
    refuse_settled_application,
    save_self_marks,
    self_score,
    stations_under_review,
    subject_of,
    whole_stations,
    write_note,
)
from xiqiao.core.authority import may, person_here, require
from xiqiao.core.clock import now
from xiqiao.core.db import one_or_404
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import SometimesNeeded, TicksField, choices, not_blank, text_field
from xiqiao.core.forms import EditForm, Form, ask
from xiqiao.core.pages import go, page, say
from xiqiao.core.paging import ticked_rows
from xiqiao.core.text import first_names
from xiqiao.files.attachments import Carrier, serve_files

#: Most stations that can be ticked at once.
MOST_TICKED = 500


class EnterForm(Form):
    """Form to enter stations. `is_admitted`: without applications; only for the office."""

    is_admitted = BooleanField("直接参评，不用申报和审核")
    places = TicksField("站点", validators=[not_blank("请勾选站点。")], coerce=int)


class StationMoveForm(Form):
    """Form for a step of an application. `vetoes`: reasons for a veto; only for the town."""

    opinion = text_field("意见", LONGEST_OPINION, hint=SometimesNeeded("站点会看到；退回、不予参评时必填"), rows=3)
    vetoes = TicksField("一票否决情形")

    def offer(self, station: Station) -> None:
        self.vetoes.choices = choices((veto, veto) for veto in station.round.vetoes.splitlines() if veto)


class InapplicableForm(Form):
    indicator_id = SelectField("指标", coerce=int)
    reason = text_field("为什么不适用", 200, "请写明为什么不适用。", autocomplete="off")
    minute = minute_field()


def station_or_404(station_id: int) -> Station:
    """Return a station that this person may read, with all that its page shows."""
    station = one_or_404(whole_stations(person_here()), station_id)
    require("read_station", station)
    return station


def own_station(station_id: int) -> Station:
    """Return a station that this person may fill in."""
    station = station_or_404(station_id)
    require("apply_for_unit", station.unit)
    return station


def self_marks_form(indicators: Sequence[Indicator], stored_values: SimpleNamespace) -> EditForm:
    """Return the form with a self-score and a note for each indicator."""
    fields: dict[str, Any] = {}
    for indicator in indicators:
        bounds = NumberRange(0, indicator.most, f"满分 {points_text(indicator.most)} 分，不能超过。")
        fields[f"points_{indicator.id}"] = PointsField(
            f"{indicator.name}（{points_text(indicator.most)} 分）", [Optional(), bounds]
        )
        fields[f"note_{indicator.id}"] = text_field("说明", 300)
    form: EditForm = type("SelfMarksForm", (EditForm,), fields)(obj=stored_values)
    return form


def stored_self_marks(station: Station, indicators: Sequence[Indicator]) -> SimpleNamespace:
    """Return the stored self-scores by the fields of the form."""
    values: dict[str, Any] = {"version": station.version}
    for indicator in indicators:
        points, note = self_score(station, indicator)
        values[f"points_{indicator.id}"] = points
        values[f"note_{indicator.id}"] = note
    return SimpleNamespace(**values)


class ApplicationNoteForm(EditForm):
    note = text_field("申报说明", 2000, hint="对整个站点要说明的情况", rows=5)


stations = Blueprint("station", __name__)


@stations.get("/rounds/<int:round_id>/stations")
def index(round_id: int) -> Response:
    """Redirect to the page of the round, which lists its stations."""
    round_for(round_id)
    return go("round.show", round_id=round_id)


def right_to_enter(round_: Round) -> str:
    """Return the right that is needed to enter stations. Without applications only the office may do it."""
    return "screen_station" if round_.admits_directly else "enter_stations"


def ticked_stations(round_: Round) -> list[Station]:
    """Return the ticked stations that this person may review.

    If the form has `everything`, return all that wait for this person. Its value is their number on the page.
    """
    ticked = ticked_rows(stations_under_review(round_), Station.id, MOST_TICKED)
    count = request.form.get("everything", type=int)
    if count:
        ticked = [station for station in ticked if is_waiting_for_me(station)]
        if len(ticked) != count:
            raise RuleBroken("等您审核的申报有变动，请看过再办。")
    if not ticked:
        raise RuleBroken("没有勾选站点。")
    for station in ticked:
        require("screen_station" if station.state is StationState.REVIEWED else "review_station", station)
    return ticked


@stations.route("/rounds/<int:round_id>/stations/new", methods=["GET", "POST"])
def enter(round_id: int) -> Response:
    """Enter stations into a round. `?all` ticks all of them."""
    round_ = round_for(round_id)
    require(right_to_enter(round_))
    places = {place.id: place for place in places_to_enter(round_) if may("apply_for_unit", place.unit)}
    ticked = [*places] if len(places) == 1 or "all" in request.args else []
    form = EnterForm(data={"places": ticked, "is_admitted": True})
    form.places.choices = choices((key, f"{place.name}（{place.unit.short_name}）") for key, place in places.items())
    if not may("screen_station") or round_.admits_directly:
        form.drop("is_admitted")
    admits = round_.admits_directly or ("is_admitted" in form and form.is_admitted.data)

    def enter_places() -> list[Station]:
        chosen_places = [places[key] for key in form.places.data]
        if admits:
            return admit_places(round_, chosen_places, by=current_user, at=now())
        return [enter_station(round_, place, by=current_user, at=now()) for place in chosen_places]

    if form.accepts(enter_places):
        names = first_names(station.name for station in form.made)
        say(f"{names}已列入参评。" if admits else f"已建立{names}的申报，请填写自评。")
        if admits or len(form.made) > 1:
            return go("round.show", round_id=round_id)
        return go("station.show", station_id=form.made[0].id)
    return page("appraisal/enter_station.html", form.status, round_=round_, form=form, places=places)


@stations.get("/stations/<int:station_id>")
def show(station_id: int) -> Response:
    return station_page(station_or_404(station_id), StationMoveForm(formdata=None))


def station_page(station: Station, form: StationMoveForm) -> Response:
    form.offer(station)
    headings = headings_of(station)
    moves = moves_now(station)
    return page(
        "appraisal/station.html",
        form.status,
        station=station,
        round_=station.round,
        headings=headings,
        form=form,
        filled=sum(heading.filled for heading in headings),
        missing=sum(heading.missing for heading in headings),
        total=sum(heading.total for heading in headings),
        may_fill_in=may_fill_in(station),
        moves=moves,
        may_set_aside=not why_not_change_inapplicable(station.round) and may("screen_station", station),
        has_optional=bool(optional_indicators(station)),
        has_vetoes=bool(form.vetoes.choices) and any(move.act == "reject" for move in moves),
    )


@stations.post("/stations/<int:station_id>/moves")
def move(station_id: int) -> Response:
    station = station_or_404(station_id)
    station_move = next((move for move in moves_from(station) if move.act == request.form.get("act")), None)
    if station_move is None:
        raise RuleBroken("这份申报刚刚有人办理过，请刷新页面，用现在的按钮办理。")
    require(station_move.rule, subject_of(station_move, station))
    form = StationMoveForm()
    form.offer(station)
    vetoes = form.vetoes.data or [] if station_move.to is REJECTED else []

    def store_move() -> None:
        move_station(station, station_move.to, opinion=form.opinion.data, vetoes=vetoes, by=current_user, at=now())

    if form.accepts(store_move):
        say(f"{station.name}：{station_move.to.label}。")
        return go("station.show", station_id=station.id)
    return station_page(station_or_404(station_id), form)


@stations.route("/stations/<int:station_id>/inapplicable", methods=["GET", "POST"])
def inapplicable(station_id: int) -> Response:
    station = station_or_404(station_id)
    require("screen_station", station)
    optional = {indicator.id: indicator for indicator in optional_indicators(station)}
    form = InapplicableForm()
    if not station.round.switches.corrects:
        form.drop("minute")
    offer_choices(form, indicator_id=list(optional.values()))
    return ask(
        form,
        lambda: declare_inapplicable(
            station,
            optional[form.indicator_id.data],
            form.reason.data,
            minute=form.data.get("minute", ""),
            by=current_user,
            at=now(),
        ),
        "已登记不适用，其余指标按比例折算。",
        back=(url_for("station.show", station_id=station.id), station.name),
        heading="登记不适用",
        submit="登记",
        nothing=[] if form.indicator_id.choices else ["指标表里没有（别的）可不适用的指标。"],
        intro=f"对{station.name}整体登记，所有评委都不评这项，其余指标按比例折算。只有指标表写明“可不适用”的指标可以登记。",
    )


@stations.post("/stations/<int:station_id>/inapplicable/<int:indicator_id>/removal")
def apply_again(station_id: int, indicator_id: int) -> Response:
    station = station_or_404(station_id)
    require("screen_station", station)
    indicator = indicator_of(indicator_id)
    apply_indicator_again(station, indicator, by=current_user, at=now())
    say(f"“{indicator.title}”重新参加评分。")
    return go("station.show", station_id=station.id)


applications = Blueprint("application", __name__, url_prefix="/stations/<int:station_id>")


@applications.route("/self-marks", methods=["GET", "POST"])
@applications.route("/headings/<int:number>", methods=["GET", "POST"])
def fill(station_id: int, number: int = 0) -> Response:
    """Show and store the self-scores of a station.

    `number`: only in a former address, which had a page for each heading. Its forms have the fields of one heading.
    """
    station = own_station(station_id)
    headings = headings_of(station)
    indicators = [
        indicator
        for heading in headings
        for indicator in heading.indicators
        if indicator.id not in station.inapplicable
    ]
    if request.method == "POST":
        indicators = [indicator for indicator in indicators if f"points_{indicator.id}" in request.form]
    stored_values = stored_self_marks(station, indicators)
    form = self_marks_form(indicators, stored_values)
    scores = {
        indicator: (form[f"points_{indicator.id}"].data, form[f"note_{indicator.id}"].data) for indicator in indicators
    }
    if form.accepts(
        lambda: save_self_marks(station, scores, drawn_from=form.version.data, by=current_user), stored_values
    ):
        missing = sum(heading.missing for heading in headings_of(station))
        say(f"已保存。{f'还有 {missing} 项没填。' if missing else '自评都填好了。'}")
        return go("station.show", station_id=station.id)
    return page("appraisal/self_marks.html", form.status, station=station, headings=headings, form=form)


@applications.route("/note", methods=["GET", "POST"])
def note(station_id: int) -> Response:
    station = own_station(station_id)
    form = ApplicationNoteForm(obj=station)
    return ask(
        form,
        lambda: write_note(station, note=form.note.data, drawn_from=form.version.data, by=current_user),
        "已保存。",
        back=(url_for("station.show", station_id=station_id), station.name),
        record=station,
        heading="申报说明",
        draft=f"station:{station_id}:note",
    )


documents = Carrier(
    kind="station",
    page="station.show",
    find_editable=own_station,
    find_readable=station_or_404,
    most_files=MOST_FILES,
    refusal_if_full=f"一个站点最多 {MOST_FILES} 份材料。",
    word="材料",
    refuse=refuse_settled_application,
)
serve_files(applications, "/files", documents)
