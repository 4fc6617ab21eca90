"""Pages of the photographs beside a mark."""

from flask import Blueprint, Response, abort, jsonify, request
from flask_login import current_user

from xiqiao.appraisal.judging.own_sheets import begin_own_sheet, is_closed_for_marks, own_sheet, refusal_response
from xiqiao.appraisal.judging.photographs import KEY_LENGTH, add_photograph, remove_photograph
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.settings import MOST_PHOTOGRAPHS
from xiqiao.appraisal.sheets.entries import current_indicator
from xiqiao.appraisal.sheets.marks import indicator_of, refuse_unmarkable
from xiqiao.appraisal.sheets.models import Photograph, ScoreSheet
from xiqiao.appraisal.sheets.queries import photographs_on
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken, refusal_of
from xiqiao.core.pages import flash_message, redirect_to, render_page
from xiqiao.files.store import digest_of, send
from xiqiao.files.uploads import Received, inspect_uploads
from xiqiao.rulebook.queries import in_force

MEGABYTE = 1024 * 1024
#: Phone cameras produce 3 to 8 MB, which is sent in full if scripts are off.
LARGEST_PHOTOGRAPH = 10 * MEGABYTE


bp = Blueprint("mark_photograph", __name__, url_prefix="/sheets/<int:station_id>/photographs/<int:indicator_id>")


def photographs_page(sheet: ScoreSheet, indicator: Indicator, errors: list[str], status: int = 200) -> Response:
    return render_page(
        "appraisal/judging/photographs.html",
        status,
        station=sheet.station,
        indicator=indicator,
        most_photographs=in_force(MOST_PHOTOGRAPHS),
        largest_photograph=f"{LARGEST_PHOTOGRAPH // MEGABYTE} MB",
        photographs=photographs_on(sheet.id)[indicator.id],
        errors=errors,
        why_not=refusal_of(refuse_unmarkable, sheet, indicator),
    )


def inspect_photographs() -> list[Received]:
    """Inspect the uploaded photographs.

    This is slow, and lets other requests write meanwhile. Callers therefore load the sheet twice: before, so that
    only its judge can cause this work, and afterwards, since it may have changed.
    """
    return inspect_uploads(
        request.files.getlist("photograph"),
        limit=in_force(MOST_PHOTOGRAPHS),
        only_images=True,
        largest=LARGEST_PHOTOGRAPH,
    )


@bp.get("")
def index(station_id: int, indicator_id: int) -> Response:
    return photographs_page(own_sheet(station_id), indicator_of(indicator_id), errors=[])


@bp.post("")
def add(station_id: int, indicator_id: int) -> Response:
    """Add photographs from the form. If one is damaged, the others are still added.

    The message counts the files that were accepted; those with the same content are stored once.
    """
    own_sheet(station_id)
    received_files = inspect_photographs()
    sheet = own_sheet(station_id)
    indicator = indicator_of(indicator_id)
    if not received_files:
        return photographs_page(sheet, indicator, errors=["请先选照片。"], status=422)
    errors = []
    for received_file in received_files:
        image = received_file.inspected
        if image is None:
            errors.append(f"{received_file.name}：{received_file.error}")
            continue
        key = digest_of(image.content)[:KEY_LENGTH]
        try:
            add_photograph(sheet, indicator, image=image, key=key, by=current_user, at=now())
        except RuleBroken as error:
            errors.append(f"{received_file.name}：{error.sentence}")
    if len(errors) == len(received_files):
        return photographs_page(sheet, indicator, errors=errors, status=422)
    for message in errors:
        flash_message(message, "error")
    flash_message(f"收到 {len(received_files) - len(errors)} 张照片。")
    return redirect_to("mark_photograph.index", station_id=station_id, indicator_id=indicator_id)


@bp.post("/<photograph_key>", endpoint="send")
def add_from_device(station_id: int, indicator_id: int, photograph_key: str) -> Response:
    """Add one photograph that a script sends, and respond with the number of photographs on the mark."""
    try:
        begin_own_sheet(station_id)
        received_files = inspect_photographs()
        sheet = begin_own_sheet(station_id)
        indicator = current_indicator(sheet, indicator_id)
        if not received_files or received_files[0].inspected is None:
            return refusal_response(received_files[0].error if received_files else "没有收到照片，请重新选。")
        add_photograph(
            sheet, indicator, image=received_files[0].inspected, key=photograph_key, by=current_user, at=now()
        )
    except RuleBroken as error:
        return refusal_response(error.sentence, closed=is_closed_for_marks(station_id))
    return jsonify(count=len(photographs_on(sheet.id)[indicator.id]))


def photograph_or_404(sheet: ScoreSheet, indicator_id: int, key: str) -> Photograph:
    candidates = photographs_on(sheet.id)[indicator_id]
    return next((photograph for photograph in candidates if photograph.key == key), None) or abort(404)


@bp.get("/<photograph_key>")
def read(station_id: int, indicator_id: int, photograph_key: str) -> Response:
    """Send a photograph, or its thumbnail if the query string has `small`."""
    photograph = photograph_or_404(own_sheet(station_id), indicator_id, photograph_key)
    return send(photograph.file, thumbnail="small" in request.args)


@bp.post("/<photograph_key>/removal")
def remove(station_id: int, indicator_id: int, photograph_key: str) -> Response:
    sheet = own_sheet(station_id)
    indicator = indicator_of(indicator_id)
    remove_photograph(sheet, indicator, photograph_or_404(sheet, indicator_id, photograph_key), by=current_user)
    flash_message("已去掉照片。")
    return redirect_to("mark_photograph.index", station_id=station_id, indicator_id=indicator_id)
