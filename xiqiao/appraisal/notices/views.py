"""公示 and 结果: pages that show and send the stored documents."""

from flask import Blueprint, Response, abort, request
from flask_login import current_user

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.actions import read_stored
from xiqiao.appraisal.notices.queries import (
    latest_publication,
    publications_of,
    published_amendments,
)
from xiqiao.appraisal.policy import PUBLISHED
from xiqiao.appraisal.queries import round_for
from xiqiao.appraisal.results.models import Publication, PublicationKind
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.stations.queries import own_stations
from xiqiao.audit.record import record_access
from xiqiao.core.authority import may
from xiqiao.core.lookups import find_or_404
from xiqiao.core.pages import render_page
from xiqiao.files.store import send

bp = Blueprint("publication", __name__, url_prefix="/rounds/<int:round_id>/notice")

#: Documents that only the office and supervisors may download.
INTERNAL = (PublicationKind.OFFICE_COPY, PublicationKind.SUMMARY, PublicationKind.SHEET, PublicationKind.CERTIFICATES)


def publication_or_404(round_: Round, kind: PublicationKind) -> Publication:
    """Return the newest document of this kind. The query argument `step` limits it to one stage."""
    step = request.args.get("step", type=Stage)
    if step is None and request.args.get("step"):
        abort(404)
    return latest_publication(round_.id, kind, step=step) or abort(404)


@bp.get("")
def show(round_id: int) -> Response:
    round_ = round_for(round_id, "read_stars")
    notice = publication_or_404(round_, PublicationKind.NOTICE)
    amendments = published_amendments(round_.id)
    return render_page(
        "appraisal/notices/notice.html",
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


@bp.get("/file")
def file(round_id: int) -> Response:
    """Send the public Word file of the notice."""
    return send(publication_or_404(round_for(round_id, "read_stars"), PublicationKind.NOTICE_FILE).file)


@bp.get("/papers/<kind>")
def paper(round_id: int, kind: str) -> Response:
    """Send an internal document and log the access. The query argument `paper` selects an older one by id."""
    round_ = round_for(round_id, "read_results")
    document_kind = next((internal for internal in INTERNAL if internal.value == kind), None) or abort(404)
    document = publication_or_404(round_, document_kind)
    if (document_id := request.args.get("paper", type=int)) is not None:
        document = find_or_404(publications_of(round_, document.step, [document_kind]), document_id)
    record_access("access.results_exported", by=current_user, about=round_.reference, kind=document_kind.label)
    return send(document.file)
