"""Downloads of the 情况通报 and of all 反馈单 as Word files."""

from flask import Blueprint, Response

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.queries import unpublished_stars
from xiqiao.appraisal.queries import round_for
from xiqiao.appraisal.results.lines import ResultLine
from xiqiao.appraisal.results.models import ResultSet
from xiqiao.appraisal.results.papers import lines_by_station
from xiqiao.appraisal.results.queries import refuse_outdated, required_set
from xiqiao.appraisal.round_page.papers import feedback_papers, report_paper
from xiqiao.appraisal.round_page.review_part import are_stars_given
from xiqiao.core.exceptions import RuleBroken
from xiqiao.documents.downloads import as_download
from xiqiao.documents.word import word_of

bp = Blueprint("round_paper", __name__, url_prefix="/rounds/<int:round_id>")


@bp.get("/report.docx")
def report(round_id: int) -> Response:
    round_ = round_for(round_id, "read_results")
    paper = report_paper(round_, *_announced_results(round_))
    return as_download(word_of([paper]), f"{paper.title}.docx")


@bp.get("/feedback.docx")
def feedback(round_id: int) -> Response:
    round_ = round_for(round_id, "read_results")
    papers = feedback_papers(round_, *_announced_results(round_))
    return as_download(word_of(papers), f"{round_.title}反馈单.docx")


def _announced_results(round_: Round) -> tuple[ResultSet, list[ResultLine]]:
    """Return the results with their lines. Raises RuleBroken unless their stars are the signed or published ones."""
    results = required_set(round_)
    refuse_outdated(results)
    lines = lines_by_station(results)
    if not lines or not are_stars_given(round_, results, lines):
        raise RuleBroken("星级还没有定。签字或者公示以后才能下载。")
    if unpublished_stars(round_):
        raise RuleBroken("星级有变动，发布更正公告以后才能下载。")
    return results, lines
