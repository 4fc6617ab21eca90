"""Contents of the page of a round, by its stage and by what this person may read."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask import Response

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.results.explanation import next_star_text
from xiqiao.appraisal.results.publications import notice_paper
from xiqiao.appraisal.results.queries import adjustments_of, valid_set, why_outdated
from xiqiao.appraisal.results.result_papers import lines_by_station, signed_list
from xiqiao.appraisal.results.review import SIGNED_LIST, latest_minute, tied_groups
from xiqiao.appraisal.results.sign_off_forms import SignForm, votes_form
from xiqiao.appraisal.results.sign_offs import (
    content_blockers,
    form_seal,
    has_outdated_signature,
    phone_warnings,
    sign_offs_of,
    step_to_sign,
    waiting_sign_off,
)
from xiqiao.appraisal.results.station_star import public_stars
from xiqiao.appraisal.rounds.blockers import warnings
from xiqiao.appraisal.rounds.lifecycle import steps_of
from xiqiao.appraisal.rounds.next_steps import next_step, rare_acts
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import AFTERWARDS
from xiqiao.appraisal.rules_in_words import rule_sections
from xiqiao.appraisal.self_scores import self_totals
from xiqiao.appraisal.settings import OWED_SOON
from xiqiao.appraisal.sheets.progress import grid_of, progress_of
from xiqiao.appraisal.sheets.queries import indicators_of
from xiqiao.appraisal.station_moves import is_waiting_for_me
from xiqiao.appraisal.stations import LONGEST_OPINION, visible_stations_in
from xiqiao.core.authority import may
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.fields import SometimesNeeded, text_field
from xiqiao.core.forms import Form
from xiqiao.core.pages import page
from xiqiao.rulebook.settings import campaign_doubts


class OpinionForm(Form):
    opinion = text_field("意见", LONGEST_OPINION, hint=SometimesNeeded("对勾选的站点是同一条意见；退回时必填"), rows=2)


def round_page(
    round_: Round,
    *,
    opinion: OpinionForm | None = None,
    signing: SignForm | None = None,
    votes: Mapping[frozenset[int], Form] | None = None,
) -> Response:
    """Show the round. `opinion`, `signing`, `votes`: forms of this page that were refused."""
    opinion = opinion or OpinionForm(formdata=None)
    signing = signing or SignForm(data={"met_on": today(), "minute": proposed_minute(round_)}, formdata=None)
    votes = votes or {}
    shows_progress = round_.switches.scores and may("read_progress", round_)
    shows_results = may("read_results", round_)
    stations: list[Station] = []
    if not shows_progress and not shows_results:
        stations = list(db.session.scalars(visible_stations_in(round_)).unique())
    to_review = [station for station in stations if round_.switches.screens and is_waiting_for_me(station)]
    details: dict[str, Any] = {"grid": None, "results": None, "paper": None}
    if shows_progress:
        details |= _progress_values(round_)
    elif shows_results:
        details |= _review_values(round_, signing, votes)
    return page(
        "appraisal/round.html",
        max(form.status for form in (opinion, signing, *votes.values())),
        round_=round_,
        steps=steps_of(round_),
        next_step=next_step(round_, to_review),
        more_acts=rare_acts(round_),
        stations=stations,
        stars=_readable_stars(round_, stations),
        to_review=to_review,
        totals=self_totals(stations) if round_.switches.screens else {},
        opinion=opinion,
        rule_sections=rule_sections(round_.rules, round_.vetoes),
        doubts=[*_title_warnings(round_), *warnings(round_)] if may("keep_rounds") else [],
        **details,
    )


def _readable_stars(round_: Round, stations: Sequence[Station]) -> dict[int, int]:
    """Return the stars by station id that people who cannot read the results may see."""
    is_public = may("read_stars", round_)
    readable = {
        station.id for station in stations if station.is_qualified and (is_public or may("read_derivation", station))
    }
    if not readable:
        return {}
    return {station_id: star for station_id, star in public_stars(round_).items() if station_id in readable}


def _title_warnings(round_: Round) -> list[str]:
    """Return warnings about words in the titles of round and table."""
    rubric_warnings = campaign_doubts(round_.rubric.name, "指标表的名称") if round_.rubric else []
    return [*campaign_doubts(round_.title), *rubric_warnings]


def _progress_values(round_: Round) -> dict[str, Any]:
    """Return the table of handed-in and missing sheets, and their deadline."""
    progress = progress_of(round_)
    until = next(step.until for step in steps_of(round_) if step.stage is round_.stage)
    return {
        "progress": progress,
        "grid": grid_of(round_, progress),
        "until": until,
        "is_soon": until and until.day <= today() + OWED_SOON,
    }


def proposed_minute(round_: Round) -> str:
    """Return the latest minute of the review meeting for a list that goes on to its notice; else ""."""
    return "" if round_.is_short or round_.stage is not Stage.DELIBERATING else latest_minute(round_)


def _review_values(round_: Round, form: SignForm, votes: Mapping[frozenset[int], Form]) -> dict[str, Any]:
    """Return the stars, the form to sign them, and all that belongs to the review meeting."""
    results = valid_set(round_)
    step = step_to_sign(round_)
    if results is None:
        return {}
    form.seal.data = form_seal(round_)
    form.minute.flags.required = not (round_.is_short and round_.stage is Stage.DELIBERATING)
    is_outdated = bool(why_outdated(results))
    is_review = round_.stage is Stage.DELIBERATING
    may_keep = bool(step and may("keep_review", round_))
    sign_off = waiting_sign_off(round_, step) if step else None
    is_signed = round_.is_signed and not has_outdated_signature(round_, results)
    lines = lines_by_station(results)
    minute = latest_minute(round_)
    groups = tied_groups(round_) if may_keep and not is_outdated else []
    return {
        "results": results,
        "lines": [(line, next_star_text(line.result.derivation, round_.rules)) for line in lines],
        "may_keep": may_keep,
        "is_review": is_review,
        "is_signed": is_signed or sign_off is not None,
        "can_sign": may_keep and not is_outdated and (is_review or not content_blockers(round_, today())),
        "groups": [(group, votes.get(group.keys) or votes_form(group, minute)) for group in groups],
        "unjudged_lines": [line for line in indicators_of(round_) if line.kind in AFTERWARDS] if is_review else [],
        "adjustments": adjustments_of(round_.id),
        "adjustment_minute": SIGNED_LIST,
        "paper": signed_list(round_, results) if is_review and not is_outdated else None,
        "form": form,
        "to_publish": notice_paper(round_, today(), step) if step and sign_off else None,
        "sign_offs": sign_offs_of(round_.id),
        "warnings": list(phone_warnings(step)) if step and (sign_off or not round_.is_short) else [],
    }
