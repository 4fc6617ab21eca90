"""Part of the page of a round after scoring: the list of stars, the review meeting, and the signatures."""

from collections.abc import Mapping
from typing import Any

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.explanation import next_star_text
from xiqiao.appraisal.results.models import ResultSet
from xiqiao.appraisal.results.publications import notice_paper, phone_warnings
from xiqiao.appraisal.results.queries import adjustments_of, valid_set, why_outdated
from xiqiao.appraisal.results.result_papers import lines_by_station, signed_list
from xiqiao.appraisal.results.review import SIGNED_LIST, latest_minute
from xiqiao.appraisal.results.sign_off_forms import SignedListForm, votes_form
from xiqiao.appraisal.results.sign_offs import form_seal, sign_offs_of, step_blockers, step_to_sign, waiting_sign_off
from xiqiao.appraisal.results.signed_lists import has_outdated_signature
from xiqiao.appraisal.results.ties import tied_groups
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import ADJUSTMENT_KINDS
from xiqiao.appraisal.sheets.queries import indicators_of
from xiqiao.core.authority import may
from xiqiao.core.clock import today
from xiqiao.core.forms import Form


def default_minute(round_: Round) -> str:
    """Return the number of the review meeting's latest minutes, if the signature leads to a 公示."""
    is_before_notice = round_.stage is Stage.DELIBERATING and not round_.is_short
    return latest_minute(round_) if is_before_notice else ""


def review_values(round_: Round, form: SignedListForm, vote_forms: Mapping[frozenset[int], Form]) -> dict[str, Any]:
    """Return the template values for the list of stars and for the work of the review meeting."""
    results = valid_set(round_)
    if results is None:
        return {}
    stage_to_sign = step_to_sign(round_)
    is_current = not why_outdated(results)
    is_deliberating = round_.stage is Stage.DELIBERATING
    may_keep_review = bool(stage_to_sign and may("keep_review", round_))
    minute = latest_minute(round_)
    ties = tied_groups(round_) if may_keep_review and is_current else []
    return {
        "results": results,
        "lines": [(line, next_star_text(line.result.derivation, round_.rules)) for line in lines_by_station(results)],
        "may_keep_review": may_keep_review,
        "is_deliberating": is_deliberating,
        "can_sign": may_keep_review and is_current and (is_deliberating or not step_blockers(round_, today())),
        "ties": [(group, vote_forms.get(group.station_ids) or votes_form(group, minute)) for group in ties],
        "unjudged_lines": [line for line in indicators_of(round_) if line.kind in ADJUSTMENT_KINDS]
        if is_deliberating
        else [],
        "adjustments": adjustments_of(round_.id),
        "adjustment_minute": SIGNED_LIST,
        "paper": signed_list(round_, results) if is_deliberating and is_current else None,
        **_signature_values(round_, results, form),
    }


def _signature_values(round_: Round, results: ResultSet, form: SignedListForm) -> dict[str, Any]:
    """Return the template values for signing the list and checking a first signature. Put the seal into `form`."""
    stage_to_sign = step_to_sign(round_)
    sign_off = waiting_sign_off(round_, stage_to_sign) if stage_to_sign else None
    has_valid_signature = round_.is_signed and not has_outdated_signature(round_, results)
    form.seal.data = form_seal(round_)
    form.minute.flags.required = not (round_.is_short and round_.stage is Stage.DELIBERATING)
    return {
        "form": form,
        "is_signed": has_valid_signature or sign_off is not None,
        "to_publish": notice_paper(round_, today(), stage_to_sign) if stage_to_sign and sign_off else None,
        "sign_offs": sign_offs_of(round_.id),
        "phone_warnings": list(phone_warnings(stage_to_sign))
        if stage_to_sign and (sign_off or not round_.is_short)
        else [],
    }
