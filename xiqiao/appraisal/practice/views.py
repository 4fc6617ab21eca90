"""试评: pages on which judges practise on samples and compare their marks. The URLs call it “drill”."""

from flask import Blueprint, Response, abort, request

from xiqiao.appraisal.models import Judge
from xiqiao.appraisal.practice.actions import hand_in_practice, latest_attempts, practice_marks
from xiqiao.appraisal.practice.comparison import compare_marks, disagreements_of
from xiqiao.appraisal.practice.models import Sample
from xiqiao.appraisal.practice.samples import (
    MOST_SAMPLES,
    ready_samples,
    refuse_outside_practice,
    samples_in,
    samples_to_copy,
)
from xiqiao.appraisal.queries import own_judge, round_for
from xiqiao.appraisal.settings import LEAST_JUDGES, REASON_PHRASES
from xiqiao.appraisal.sheets.cards import IndicatorCard, in_own_points, tally
from xiqiao.appraisal.sheets.entries import read_entries
from xiqiao.appraisal.sheets.marks import MarkEntry, MarkRefusal
from xiqiao.core.authority import may, require, require_user
from xiqiao.core.clock import now
from xiqiao.core.lookups import one_or_404
from xiqiao.core.pages import draft_saved, redirect_to, render_page
from xiqiao.rulebook.queries import in_force

bp = Blueprint("practice", __name__)


@bp.get("/rounds/<int:round_id>/drill")
def index(round_id: int) -> Response:
    """List the samples of a round, with the judge's own attempts, or for the office the samples that it can copy."""
    round_ = round_for(round_id, "read_practice")
    judge = own_judge(round_, require_user().id)
    may_keep = bool(may("keep_samples", round_))
    return render_page(
        "appraisal/practice/practice.html",
        round_=round_,
        samples=samples_in(round_),
        judge=judge,
        may_keep=may_keep,
        latest_attempts=latest_attempts(judge) if judge else {},
        to_copy=samples_to_copy(round_) if may_keep else [],
        most_samples=MOST_SAMPLES,
    )


@bp.get("/rounds/<int:round_id>/drill/readings")
def readings(round_id: int) -> Response:
    """Show 看法差异: the indicators on which judges disagree, without naming any judge."""
    round_ = round_for(round_id, "read_practice", "read_readings")
    samples = [(sample, disagreements_of(sample)) for sample in samples_in(round_) if sample.is_ready]
    return render_page("appraisal/practice/readings.html", round_=round_, samples=samples, least_judges=LEAST_JUDGES)


def _judge_and_sample(sample_id: int) -> tuple[Judge, Sample]:
    """Return the signed-in judge and a complete sample of their round, or abort with 404."""
    person = require_user()  # ask for a sign-in before a 404 can reveal which ids exist
    sample = one_or_404(ready_samples(), sample_id)
    judge = own_judge(sample.round, person.id) or abort(404)
    require("score_as", judge)
    return judge, sample


@bp.route("/samples/<int:sample_id>/drill", methods=["GET", "POST"])
def fill(sample_id: int) -> Response:
    """Show a practice sheet for the sample, or store an attempt."""
    judge, sample = _judge_and_sample(sample_id)
    refuse_outside_practice(sample.round)
    entries = read_entries(request.form)
    refusals = dict[int, MarkRefusal]()
    if request.method == "POST":
        refusals = hand_in_practice(sample, judge, entries, at=now())
        if not refusals:
            draft_saved(f"drill:{sample_id}")
            return redirect_to("practice.compare", sample_id=sample_id)
    marks, _ = practice_marks(sample, entries)
    cards = [
        IndicatorCard(
            piece.indicator,
            entries.get(piece.indicator_id, MarkEntry()),
            mark=marks.get(piece.indicator_id),
            evidence=piece.text,
            refusal=refusals.get(piece.indicator_id),
        )
        for piece in sample.evidence
    ]
    return render_page(
        "appraisal/practice/practice_sheet.html",
        422 if refusals else 200,
        sample=sample,
        photographs=None,
        phrases=in_force(REASON_PHRASES),
        **tally(in_own_points(cards)),
    )


@bp.get("/samples/<int:sample_id>/drill/comparison")
def compare(sample_id: int) -> Response:
    """Show the judge's own marks beside the reference."""
    judge, sample = _judge_and_sample(sample_id)
    sheet = latest_attempts(judge).get(sample_id) or abort(404)
    return render_page(
        "appraisal/practice/practice_comparison.html", sample=sample, sheet=sheet, lines=compare_marks(sample, sheet)
    )
