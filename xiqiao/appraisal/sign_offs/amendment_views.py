"""更正公告: pages to prepare, confirm, read and download amendments of a published notice."""

from collections.abc import Mapping, Sequence

from flask import Blueprint, Response, abort, request
from flask_login import current_user

from xiqiao.appraisal.forms import minute_field
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.actions import phone_warnings, read_stored
from xiqiao.appraisal.notices.queries import UnpublishedStar, amendments_of, published_amendments, unpublished_stars
from xiqiao.appraisal.queries import round_for
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.models import Amendment
from xiqiao.appraisal.results.queries import required_set
from xiqiao.appraisal.results.review import latest_minute
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sign_offs.actions import signing_blockers, waiting_sign_off
from xiqiao.appraisal.sign_offs.amendments import (
    amendment_blockers,
    amendment_paper,
    confirm_amendment,
    prepare_amendment,
    waiting_amendment,
)
from xiqiao.appraisal.sign_offs.forms import SignOffForm
from xiqiao.appraisal.sign_offs.quotas import quota_warnings
from xiqiao.audit.record import record_access
from xiqiao.core.authority import may
from xiqiao.core.clock import now, today
from xiqiao.core.fields import text_field
from xiqiao.core.labels import TownText
from xiqiao.core.lookups import find_or_404
from xiqiao.core.pages import flash_message, redirect_to, render_page
from xiqiao.files.store import send


def amendment_form(
    changed_stars: Sequence[UnpublishedStar], amendment: Amendment | None, defaults: Mapping[str, object]
) -> SignOffForm:
    """Build the form with a reason field for each changed star, filled from the waiting amendment if there is one."""
    fields = {
        f"reason_{star.station.id}": text_field(f"{star.station.name}更正的理由", 200, "请写明更正的理由。")
        for star in changed_stars
    }
    reasons = {f"reason_{star.station_id}": star.reason for star in amendment.stars} if amendment else {}
    form_class: type[SignOffForm] = type("AmendmentForm", (SignOffForm,), {"minute": minute_field(), **fields})
    return form_class(obj=amendment and amendment.sign_off, data={**defaults, **reasons})


bp = Blueprint("publication_amendment", __name__, url_prefix="/rounds/<int:round_id>/amendments")


@bp.route("", methods=["GET", "POST"])
def index(round_id: int) -> Response:
    """Show the published amendments, and prepare a new one on POST.

    People who may read the results also see the amendment in preparation.
    """
    rules = ("keep_review", "read_results") if request.method == "POST" else ("read_stars",)
    round_ = round_for(round_id, *rules)
    may_read_results = bool(may("read_results", round_))
    changed_stars = unpublished_stars(round_) if may_read_results else []
    amendment = waiting_amendment(round_.id) if may_read_results else None
    defaults = {"met_on": today(), "minute": latest_minute(round_) if changed_stars else ""}
    form = amendment_form(changed_stars, amendment, defaults)

    def save_amendment() -> Amendment:
        return prepare_amendment(
            round_,
            reasons={star.station.id: form[f"reason_{star.station.id}"].data for star in changed_stars},
            minute=form.minute.data,
            met_on=form.met_on.data,
            by=current_user,
            at=now(),
        )

    if form.accepts_unchanged(round_, save_amendment):
        flash_message(TownText("已准备。请复核人或镇领导确认后发布。"))
        return redirect_to("publication_amendment.index", round_id=round_id)
    return render_page(
        "appraisal/sign_offs/amendments.html",
        form.status,
        round_=round_,
        published=published_amendments(round_.id),
        may_read_results=may_read_results,
        form=form,
        changed_stars=changed_stars,
        amendment=amendment,
        blockers=amendment_blockers(round_) if may_read_results else [],
        warnings=phone_warnings(Stage.NOTICE),
        quota_warnings=quota_warnings(round_, lines_of(required_set(round_))) if changed_stars else [],
        paper=amendment_paper(amendment, today()) if amendment else None,
        waiting_signature=waiting_sign_off(round_, Stage.NOTICE) if amendment else None,
        signing_blockers=signing_blockers(round_, Stage.NOTICE) if amendment else [],
    )


def amendment_or_404(round_: Round, amendment_id: int) -> Amendment:
    return find_or_404(amendments_of(round_.id), amendment_id)


@bp.post("/<int:amendment_id>/confirmation")
def confirm(round_id: int, amendment_id: int) -> Response:
    amendment = amendment_or_404(round_for(round_id, "confirm_results", "read_results"), amendment_id)
    confirm_amendment(amendment, by=current_user, at=now())
    flash_message("已确认，更正公告已发布。")
    return redirect_to("publication_amendment.show", round_id=round_id, amendment_id=amendment_id)


@bp.get("/<int:amendment_id>")
def show(round_id: int, amendment_id: int) -> Response:
    amendment = amendment_or_404(round_for(round_id, "read_stars"), amendment_id)
    page_file = amendment.page or abort(404)
    return render_page(
        "appraisal/sign_offs/amendment.html",
        amendment=amendment,
        round_=amendment.round,
        amendment_text=read_stored(page_file),
        title=page_file.name.removesuffix(".html"),
    )


@bp.get("/<int:amendment_id>/file")
def file(round_id: int, amendment_id: int) -> Response:
    """Send the public Word file of an amendment."""
    return send(amendment_or_404(round_for(round_id, "read_stars"), amendment_id).document or abort(404))


@bp.get("/<int:amendment_id>/copy")
def copy(round_id: int, amendment_id: int) -> Response:
    """Send the office's copy, which shows the digest of the ledger, and log the access."""
    amendment = amendment_or_404(round_for(round_id, "read_results"), amendment_id)
    copy_file = amendment.copy or abort(404)
    record_access("access.results_exported", by=current_user, about=amendment.round.reference, kind="更正公告存档件")
    return send(copy_file)
