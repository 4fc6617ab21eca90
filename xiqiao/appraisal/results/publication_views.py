"""公示, 结果 and 更正公告: pages that show the stored documents and prepare amendments."""

from collections.abc import Mapping, Sequence

from flask import Blueprint, Response, abort, request
from flask_login import current_user

from xiqiao.appraisal.forms import minute_field
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.policy import PUBLISHED
from xiqiao.appraisal.results.amendments import (
    amendment_blockers,
    amendment_paper,
    confirm_amendment,
    prepare_amendment,
    waiting_amendment,
)
from xiqiao.appraisal.results.models import Amendment, Publication, PublicationKind
from xiqiao.appraisal.results.publications import phone_warnings, publications_of, read_stored
from xiqiao.appraisal.results.published import (
    UnpublishedStar,
    amendments_of,
    latest_publication,
    published_amendments,
    unpublished_stars,
)
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import latest_minute
from xiqiao.appraisal.results.sign_off_forms import SignOffForm
from xiqiao.appraisal.results.sign_offs import signing_blockers, waiting_sign_off
from xiqiao.appraisal.rounds.queries import round_for
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.station_queries import own_stations
from xiqiao.audit.record import record_access
from xiqiao.core.authority import may
from xiqiao.core.clock import now, today
from xiqiao.core.fields import text_field
from xiqiao.core.lookups import find_or_404
from xiqiao.core.pages import go, page, say
from xiqiao.files.store import send

notices = Blueprint("publication", __name__, url_prefix="/rounds/<int:round_id>/notice")

#: Documents that only the office and supervisors may download.
INTERNAL = (PublicationKind.OFFICE_COPY, PublicationKind.SUMMARY, PublicationKind.SHEET, PublicationKind.CERTIFICATES)


def publication_or_404(round_: Round, kind: PublicationKind) -> Publication:
    """Return the newest document of this kind. The query argument `step` limits it to one stage."""
    step = request.args.get("step", type=Stage)
    if step is None and request.args.get("step"):
        abort(404)
    return latest_publication(round_.id, kind, step=step) or abort(404)


@notices.get("")
def show(round_id: int) -> Response:
    round_ = round_for(round_id, "read_stars")
    notice = publication_or_404(round_, PublicationKind.NOTICE)
    amendments = published_amendments(round_.id)
    return page(
        "appraisal/notice.html",
        round_=round_,
        notice_text=read_stored(notice.file),
        documents=publications_of(round_, notice.step, INTERNAL) if may("read_results", round_) else [],
        title=notice.file.name.removesuffix(".html"),
        results=valid_set(round_),
        own_stations=own_stations(round_),
        has_amendments=bool(amendments),
        step=notice.step,
        steps=PUBLISHED[: PUBLISHED.index(round_.reached) + 1],
        amended=[
            (amendment, read_stored(amendment.page))
            for amendment in amendments
            if amendment.notice_id == notice.id and amendment.page
        ],
    )


@notices.get("/file")
def file(round_id: int) -> Response:
    return send(publication_or_404(round_for(round_id, "read_stars"), PublicationKind.NOTICE_FILE).file)


@notices.get("/papers/<kind>")
def paper(round_id: int, kind: str) -> Response:
    """Send an internal document and log the access. The query argument `paper` selects an older one by id."""
    round_ = round_for(round_id, "read_results")
    document_kind = next((internal for internal in INTERNAL if internal.value == kind), None) or abort(404)
    document = publication_or_404(round_, document_kind)
    if (document_id := request.args.get("paper", type=int)) is not None:
        document = find_or_404(publications_of(round_, document.step, [document_kind]), document_id)
    record_access("access.results_exported", by=current_user, about=round_.reference, kind=document_kind.label)
    return send(document.file)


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


amendment_notices = Blueprint("publication_amendment", __name__, url_prefix="/rounds/<int:round_id>/amendments")


@amendment_notices.route("", methods=["GET", "POST"])
def index(round_id: int) -> Response:
    """Show the published amendments. People who may read the results also see the amendment in preparation."""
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
        say("已准备。请复核人或镇领导确认后发布。")
        return go("publication_amendment.index", round_id=round_id)
    return page(
        "appraisal/amendments.html",
        form.status,
        round_=round_,
        published=published_amendments(round_.id),
        may_read_results=may_read_results,
        form=form,
        changed_stars=changed_stars,
        amendment=amendment,
        blockers=amendment_blockers(round_) if may_read_results else [],
        warnings=phone_warnings(Stage.NOTICE),
        paper=amendment_paper(amendment, today()) if amendment else None,
        waiting_signature=waiting_sign_off(round_, Stage.NOTICE) if amendment else None,
        signing_blockers=signing_blockers(round_, Stage.NOTICE) if amendment else [],
    )


def amendment_or_404(round_: Round, amendment_id: int) -> Amendment:
    return find_or_404(amendments_of(round_.id), amendment_id)


@amendment_notices.post("/<int:amendment_id>/confirmation")
def confirm(round_id: int, amendment_id: int) -> Response:
    amendment = amendment_or_404(round_for(round_id, "confirm_results", "read_results"), amendment_id)
    confirm_amendment(amendment, by=current_user, at=now())
    say("已确认，更正公告已发布。")
    return go("publication_amendment.show", round_id=round_id, amendment_id=amendment_id)


@amendment_notices.get("/<int:amendment_id>", endpoint="show")
def show_amendment(round_id: int, amendment_id: int) -> Response:
    amendment = amendment_or_404(round_for(round_id, "read_stars"), amendment_id)
    file = amendment.page or abort(404)
    return page(
        "appraisal/amendment.html",
        amendment=amendment,
        round_=amendment.round,
        amendment_text=read_stored(file),
        title=file.name.removesuffix(".html"),
    )


@amendment_notices.get("/<int:amendment_id>/file", endpoint="file")
def amendment_file(round_id: int, amendment_id: int) -> Response:
    return send(amendment_or_404(round_for(round_id, "read_stars"), amendment_id).document or abort(404))


@amendment_notices.get("/<int:amendment_id>/copy")
def copy(round_id: int, amendment_id: int) -> Response:
    """Send the office's copy, which shows the digest of the ledger, and log the access."""
    amendment = amendment_or_404(round_for(round_id, "read_results"), amendment_id)
    file = amendment.copy or abort(404)
    record_access("access.results_exported", by=current_user, about=amendment.round.reference, kind="更正公告存档件")
    return send(file)
