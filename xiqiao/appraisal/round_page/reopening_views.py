"""已提交的评分表: pages to list, return (退回) and restore sheets, and to read their versions and photographs."""

from itertools import chain

from flask import Blueprint, Response, request, url_for
from flask_login import current_user

from xiqiao.appraisal.queries import round_for
from xiqiao.appraisal.sheets.queries import handed_in_sheets, photographs_on, sheets_of
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening
from xiqiao.appraisal.sheets.versions import versions_of
from xiqiao.core.authority import may
from xiqiao.core.clock import now
from xiqiao.core.display.formatting import moment
from xiqiao.core.filters import PageNumber
from xiqiao.core.forms import form_view, reason_form
from xiqiao.core.lookups import find_or_404, one_or_404
from xiqiao.core.pages import render_page
from xiqiao.core.paging import paginate
from xiqiao.files.store import send

# The endpoints keep the name of the route /progress.
bp = Blueprint("progress", __name__, url_prefix="/rounds/<int:round_id>")


def back_to(round_id: int) -> tuple[str, str]:
    return url_for("progress.show", round_id=round_id), "已提交的评分表"


@bp.get("/progress")
def show(round_id: int) -> Response:
    """List the sheets that can be returned or restored. Missing sheets are on the page of the round."""
    round_ = round_for(round_id, "read_progress")
    form = PageNumber.read()
    return render_page(
        "appraisal/round_page/progress.html",
        round_=round_,
        sheets=paginate(handed_in_sheets(round_), form.number.data),
        form=form,
        may_lead=may("lead_panel", round_) and (round_.switches.scores or round_.switches.corrects),
        may_read_marks=may("read_results", round_),
    )


@bp.route("/sheets/<int:sheet_id>/reopening", methods=["GET", "POST"])
def reopen(round_id: int, sheet_id: int) -> Response:
    sheet = one_or_404(sheets_of(round_for(round_id, "lead_panel")), sheet_id)
    judge_at_station = f"{sheet.judge.name}在{sheet.station.name}"
    handed_in = f"，{moment(sheet.submitted_at)}提交" if sheet.submitted_at else ""
    form = reason_form("退回的原因", "请写明为什么退回。", rows=3)
    return form_view(
        form,
        lambda: reopen_sheet(sheet, reason=form.reason.data, by=current_user, at=now()),
        f"已退回{judge_at_station}的评分表。",
        back=back_to(round_id),
        heading="退回评分表",
        submit="退回",
        danger=True,
        intro=f"{judge_at_station}的评分表{handed_in}。退回后由本人修改，再提交一次；原来的一张保留，评分结束后可以对照。",
    )


@bp.route("/sheets/<int:sheet_id>/reopening/withdrawal", methods=["GET", "POST"])
def withdraw(round_id: int, sheet_id: int) -> Response:
    """Make the sheet that was submitted before count again, after it was returned or its judge withdrew it."""
    sheet = one_or_404(sheets_of(round_for(round_id, "lead_panel")), sheet_id)
    judge_at_station = f"{sheet.judge.name}在{sheet.station.name}"
    label = "撤销退回" if sheet.is_returned else "恢复提交"
    form = reason_form(f"{label}的原因", f"请写明为什么{label}。", rows=3)
    return form_view(
        form,
        lambda: withdraw_reopening(sheet, reason=form.reason.data, by=current_user, at=now()),
        f"已{label}。{judge_at_station}原来提交的评分表有效。",
        back=back_to(round_id),
        heading=label,
        submit=label,
        danger=True,
        intro=f"{judge_at_station}的评分表，重评的原因：{sheet.why_again.rstrip('。')}。本人不能再改的，在这里办理，原来提交的一张重新有效；"
        "以后改过的分数不计入，只留作对照。",
    )


@bp.get("/sheets/<int:sheet_id>/versions")
def versions(round_id: int, sheet_id: int) -> Response:
    """Show what a judge changed from one sheet to the next."""
    round_ = round_for(round_id, "read_results")
    sheet = one_or_404(sheets_of(round_), sheet_id)
    return render_page(
        "appraisal/round_page/sheet_versions.html", round_=round_, sheet=sheet, versions=versions_of(sheet)
    )


@bp.get("/sheets/<int:sheet_id>/photographs/<int:photograph_id>")
def read_photograph(round_id: int, sheet_id: int, photograph_id: int) -> Response:
    """Send a photograph from a judge's sheet, or its thumbnail if the query string has `small`."""
    round_ = round_for(round_id, "read_results")
    sheet = one_or_404(sheets_of(round_), sheet_id)
    photographs = chain.from_iterable(photographs_on(sheet.id).values())
    return send(find_or_404(photographs, photograph_id).file, thumbnail="small" in request.args)
