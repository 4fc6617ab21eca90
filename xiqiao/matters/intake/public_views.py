"""Public pages: report a 微实事 at a station, and follow it by its receipt.

A receipt is a URL with a secret code. Its page shows the state of the report and takes the rating. A wrong code gives
404, and so does the form until the office enables it. A signed-in reporter gets a URL that needs her account instead,
since a shared browser keeps URLs in its history.
"""

from types import SimpleNamespace

from flask import Blueprint, Response, abort, url_for
from flask_login import current_user

from xiqiao.core.authority import outward, require
from xiqiao.core.clock import now
from xiqiao.core.forms import Form
from xiqiao.core.http.outward import outward_url, proved_by
from xiqiao.core.lookups import one_or_404
from xiqiao.core.pages import flash_message, redirect_to, redirect_to_path, render_page
from xiqiao.files.chosen import keep_chosen
from xiqiao.matters.handling.forms import RatingForm
from xiqiao.matters.handling.receipts import find_by_receipt, progress_values
from xiqiao.matters.models import Matter, MatterOrigin, Satisfaction
from xiqiao.matters.queries import handled_as, reported_by
from xiqiao.matters.reports.actions import reporter_account
from xiqiao.matters.reports.forms import MatterObjectionForm, PublicReportForm
from xiqiao.matters.reports.open_reports import open_reports_at
from xiqiao.matters.reports.photographs import add_photographs, inspect_photographs, photograph_values
from xiqiao.matters.reports.stations import find_station
from xiqiao.matters.settings import ELSEWHERE, PUBLIC_FORM
from xiqiao.matters.workflow.actions import Edit
from xiqiao.matters.workflow.closing import can_object, is_rateable, object_to_dropping, rate
from xiqiao.resources.models import Place
from xiqiao.rulebook.queries import in_force

stations = Blueprint("station_report", __name__, url_prefix="/s/<code>")
receipts = Blueprint("report_receipt", __name__, url_prefix="/m/<code>")
own_receipts = Blueprint("own_receipt", __name__, url_prefix="/matters/mine/<int:matter_id>")


def _open_station(code: str) -> Place | None:
    """Return the station of this code, if the office has enabled the public form."""
    return find_station(code) if in_force(PUBLIC_FORM) else None


def station_or_404(code: str) -> Place:
    return _open_station(code) or abort(404)


@stations.route("", methods=["GET", "POST"])
@outward
@proved_by(_open_station)
def report(code: str) -> Response:
    """Take a report from somebody who has scanned the code of a station, and lead to its receipt."""
    station_or_404(code)  # refuse a wrong code before the slow check of the photographs
    photographs = inspect_photographs()
    station = station_or_404(code)  # that check ends the transaction, so the station is loaded again
    form = PublicReportForm()

    def save() -> Matter:
        matter = form.save(station.unit, MatterOrigin.STATION, by=None, origin_id=station.id)
        return add_photographs(matter, photographs)

    if form.validate_and_run(save):
        photograph_count_text = f"照片 {len(photographs)} 张。" if photographs else ""
        flash_message(f"已收到，谢谢您。{photograph_count_text}")
        return redirect_to("report_receipt.show", code=form.action_result.report.receipt)
    return render_page(
        "matters/intake/station_report.html",
        form.status,
        station=station,
        code=code,
        form=form,
        elsewhere=in_force(ELSEWHERE),
        open_reports=open_reports_at(station),
        may_join=False,
        **photograph_values(photographs, url_for("station_report.send_photograph", code=code)),
    )


@stations.post("/photographs")
@outward
@proved_by(_open_station)
def send_photograph(code: str) -> Response:
    """Take one photograph of a report that is still being written."""
    station_or_404(code)
    return keep_chosen("photo")


def report_and_handled_matter(code: str) -> tuple[Matter, Matter]:
    """Return the report of this receipt, and the matter that answers it. Abort with 404 for a wrong code."""
    own_matter = find_by_receipt(code) or abort(404)
    return own_matter, handled_as(own_matter)


@receipts.get("")
@receipts.post("/rating", endpoint="give_rating")  # the form of the page posts here, objections too
@outward
@proved_by(find_by_receipt)
def show(code: str) -> Response:
    return _receipt_page(
        code, url_for("report_receipt.show", code=code), url_for("report_receipt.give_rating", code=code)
    )


def _own_code(matter_id: int) -> str:
    require("list_matters")
    own_report = one_or_404(reported_by(current_user), matter_id).report or abort(404)
    return own_report.receipt


@own_receipts.route("", methods=["GET", "POST"])
def show_own(matter_id: int) -> Response:
    path = url_for("own_receipt.show_own", matter_id=matter_id)
    return _receipt_page(
        _own_code(matter_id), path, path, link_path=url_for("own_receipt.show_link", matter_id=matter_id)
    )


@own_receipts.post("/link")
def show_link(matter_id: int) -> Response:
    """Show the secret link of one's own receipt."""
    url = outward_url("report_receipt.show", code=_own_code(matter_id))
    return render_page("matters/intake/receipt_link.html", url=url, matter_id=matter_id)


def _receipt_page(code: str, path: str, form_path: str, link_path: str = "") -> Response:
    """Show the state of a report, and take the reporter's rating, or the objection to a matter that was dropped.

    A rating that arrives after the matter was dropped is not kept; the page asks for an objection instead.
    With `link_path`, a button to it stands for the secret link.
    """
    own_matter, matter = report_and_handled_matter(code)
    by = current_user if current_user.is_authenticated else reporter_account(own_matter)
    form: Form = MatterObjectionForm() if can_object(matter) else RatingForm(version=matter.version)
    # Only a rating names the version that its author saw; an objection stands whatever was noted since.
    edit = Edit(by=by, at=now(), version=form.data.get("version") or matter.version)

    def save() -> None:
        if isinstance(form, RatingForm):
            rate(matter, satisfaction=form.satisfaction.data, text=form.text.data, own_matter=own_matter, edit=edit)
        else:
            object_to_dropping(own_matter, matter, objection=form.objection.data, edit=edit)

    # An edit conflict compares the version alone, since the text of the matter may be another reporter's.
    if form.validate_and_run(save, SimpleNamespace(version=matter.version)):
        is_satisfied = "satisfaction" in form and form.satisfaction.data is not Satisfaction.DISSATISFIED
        flash_message("谢谢，已经记下。" if is_satisfied else "已经记下，会接着办。")
        return redirect_to_path(path)
    if form.is_submitted():  # the refused action was rolled back, so the matters are loaded again
        own_matter, matter = report_and_handled_matter(code)
    return render_page(
        "matters/intake/receipt.html",
        form.status,
        form_path=form_path,
        link_path=link_path,
        form=form,
        url=outward_url("report_receipt.show", code=code),
        is_rateable=is_rateable(own_matter, matter),
        **progress_values(own_matter),
    )
