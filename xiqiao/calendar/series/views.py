"""Pages of 系列活动: plan one, look at its dates, change it from a date on, end it."""

from datetime import date
from types import SimpleNamespace

from flask import Blueprint, Response, request, url_for
from flask_login import current_user
from sqlalchemy import select

from xiqiao.calendar.events.series import (
    Series,
    coming_days,
    parts_of,
    preview_of,
    refusing_events,
    series_inside,
    series_or_404,
)
from xiqiao.calendar.models import Event
from xiqiao.calendar.planning.unit_choice import unit_choice_page, unit_to_plan_for
from xiqiao.calendar.planning.village_days import village_series_warning
from xiqiao.calendar.replies.carrying import replies_warning
from xiqiao.calendar.replies.sign_ups import sign_up_warning
from xiqiao.calendar.series.actions import (
    ask_for_replies,
    change_following,
    end_series,
    plan_series,
    refuse_other_parts,
)
from xiqiao.calendar.series.forms import (
    SeriesForm,
    blank_series_values,
    fill_series_choices,
    party_day_values,
    series_from,
    series_values,
)
from xiqiao.calendar.series.rewriting import units_waiting
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import require
from xiqiao.core.clock import now, today
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.fields import DayField, not_blank, text_field
from xiqiao.core.filters import PageNumber
from xiqiao.core.forms import Form
from xiqiao.core.pages import flash_message, redirect_to, render_page
from xiqiao.core.paging import paginate
from xiqiao.files.store import digest_of
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import unit_label


class EndForm(Form):
    since = DayField("从哪天起不再举行", [not_blank("请填写日期。")], is_planned=True)
    reason = text_field("原因", 200, "请写明原因。")


bp = Blueprint("series", __name__, url_prefix="/calendar/series")


@bp.get("")
def index() -> Response:
    require("plan_events")
    form = PageNumber.read()
    rows = paginate(series_inside(viewer_of(current_user).kept_paths), form.number.data)
    return render_page("calendar/series/series_index.html", listing=rows, form=form, today=today())


def _editable_series(series_id: int) -> Series:
    """Return the series, if this person may plan for the unit that made it."""
    require("plan_events")
    series = series_or_404(series_id)
    require("plan_event_at", series.unit)
    return series


@bp.get("/<int:series_id>")
def show(series_id: int) -> Response:
    series = _editable_series(series_id)
    return render_page(
        "calendar/series/series_show.html",
        series=series,
        days=coming_days(series, today()),
        refusing=refusing_events(series, today()),
        today=today(),
        waiting_unit_count=units_waiting(series),
    )


@bp.route("/new", methods=["GET", "POST"])
def new() -> Response:
    """Plan a series. The first submission shows its dates, and the second saves it."""
    require("plan_events")
    unit = unit_to_plan_for()
    if unit is None:
        return unit_choice_page("series.new")
    values = blank_series_values(unit) | (party_day_values(unit) if "party_days" in request.args else {})
    form = SeriesForm.for_record(SimpleNamespace(**values, since=today(), on_day=5))
    fill_series_choices(form, unit)
    if form.validate_and_run(lambda: _preview_or_save(form, unit)) and form.action_result:
        flash_message(f"已安排系列活动：{form.action_result.title}。")
        form.flash_new_invitees(unit)
        return redirect_to("series.show", series_id=form.action_result.id)
    return render_page("calendar/series/series_edit.html", form.status, form=form, unit=unit, series=None)


@bp.route("/<int:series_id>/change", methods=["GET", "POST"])
def change(series_id: int) -> Response:
    """Change a series from a date on."""
    series = _editable_series(series_id)
    values = SimpleNamespace(**series_values(series))
    form = SeriesForm.for_record(values, since=max(series.since, today() + ONE_DAY))
    fill_series_choices(form, series.unit, series)
    form.needs(reason="请写明原因。")
    if form.validate_and_run(lambda: _preview_or_save(form, series.unit), values) and form.action_result:
        flash_message(f"已调整。以前的活动不变。{_later_parts_text(form.action_result)}")
        form.flash_new_invitees(series.unit)
        return redirect_to("series.show", series_id=form.action_result.id)
    coming_ids = select(Event.id).where(Event.series_id == series_id, Event.starts_at > now())
    return render_page(
        "calendar/series/series_edit.html",
        form.status,
        form=form,
        series=series,
        warning=sign_up_warning(coming_ids) + _later_parts_text(series),
        replies_warning=replies_warning(coming_ids),
    )


def _later_parts_text(series: Series) -> str:
    """Name the parts of the series that follow this one, and that a change of it leaves alone; "" without any."""
    spans = [part.span_text for part in parts_of(series) if part.since > series.since and not part.is_empty]
    return f"{'、'.join(spans)}的活动另有安排，不跟着改；要改的，请在“系列活动”里另外调整。" if spans else ""


@bp.post("/<int:series_id>/replies")
def ask(series_id: int) -> Response:
    count = ask_for_replies(_editable_series(series_id), by=current_user, at=now())
    flash_message(f"以后的 {count} 次活动都请大家回复。")
    return redirect_to("series.show", series_id=series_id)


@bp.route("/<int:series_id>/end", methods=["GET", "POST"])
def end(series_id: int) -> Response:
    series = _editable_series(series_id)
    form = EndForm(since=today() + ONE_DAY)
    if form.validate_and_run(
        lambda: end_series(
            series, since=form.since.data, reason=form.reason.data, by=current_user, at=now(), today=today()
        )
    ):
        return redirect_to("act.show", act_id=form.action_result.id)
    effect = (
        "那天起已发布的取消，草稿删除，改过时间的也一样。半小时内刚发布、没有人回复过的直接撤回。结束以后可以撤回。"
    )
    if sum(part.overlaps(today(), None) for part in parts_of(series)) > 1:
        effect = f"这个系列调整过，分成几段，一起结束。{effect}"
    return render_page(
        "ui/ask.html",
        form.status,
        form=form,
        heading="结束系列活动",
        submit="结束",
        danger=True,
        intro=f"{series.title}，{series.rhythm.as_text()}。{effect}",
        back=(url_for("series.show", series_id=series.id), series.title),
    )


def _preview_or_save(form: SeriesForm, unit: Unit) -> Series | None:
    """Save the series if the person has seen its current preview. Otherwise set the preview and return None."""
    if form.old_series is not None:
        form.old_series.check_version(form.version.data)
    series = series_from(form, unit)
    if form.old_series is not None:
        refuse_other_parts(form.old_series, series.since, series.until)
        if series.until and series.until < (form.old_series.until or date.max):
            form.new_end = series.until
    form.preview = preview_of(series, today(), replaced=form.old_series)
    days = [occurrence.actual.day.isoformat() for occurrence in form.preview.dates]
    form.holder_names = [unit_label(holder) for holder in series.units]
    form.village_warning = village_series_warning(series)
    unit_ids = [holder.id for holder in series.units]
    digest = digest_of(f"{days}{unit_ids}{form.preview.event_count}{form.new_end or ''}".encode())
    if form.seen.data != digest:
        form.seen.data = digest
        form.seen.raw_data = None
        return None
    if form.old_series is None:
        return plan_series(series, by=current_user, at=now(), today=today())
    return change_following(
        form.old_series,
        since=form.since.data,
        replacement=series,
        reason=form.reason.data,
        by=current_user,
        at=now(),
        today=today(),
    )
