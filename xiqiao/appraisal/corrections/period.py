"""Name and 考核期 of a round that has opened."""

from collections.abc import Sequence
from datetime import date, datetime

from xiqiao.appraisal.corrections.names import follows_by_itself
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.computation import recomputing
from xiqiao.appraisal.rounds.planning import period_of, period_text, refuse_used_title, year_of
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.shared_marks.system_figures import SystemFigure, changed_figures, draw_anew, figures_fingerprint
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse


class UnseenFigures(Exception):
    """The new period changes which lines the judges mark, and the office has not seen that yet."""

    def __init__(self, figures: Sequence[SystemFigure]) -> None:
        super().__init__()
        self.figures = figures


def why_not_rename(round_: Round) -> str | None:
    return None if follows_by_itself(round_) else "名单已经签字、公示或者终止，名称和考核期不再更正。"


def is_period_fixed(round_: Round) -> bool:
    """Return whether another period would select other 系统数据, although the results can be seen."""
    has_system_data = any(indicator.kind is IndicatorKind.AUTO for indicator in judged_indicators(round_))
    return has_system_data and round_.switches.shows_results


def rename_round(
    round_: Round,
    title: str,
    *,
    since: date | None,
    until: date | None,
    fingerprint: str,
    version: int | None,
    by: Person,
    at: datetime,
) -> int:
    """Correct name and period, and return how many 系统数据 changed.

    `fingerprint` is that of the changes that the form showed. Raises VersionConflict, RuleBroken, UnseenFigures.
    """
    refuse(why_not_rename(round_))
    round_.check_version(version)
    old_title = round_.title
    old_period = (round_.since, round_.until)
    year = year_of(title, round_.year)
    period = old_period if is_period_fixed(round_) else period_of(year, since, until)
    if (title, period) == (old_title, old_period):
        return 0
    if period[1] < period[0]:
        raise RuleBroken("考核期的结束早于开始。", "until")
    figures = changed_figures(round_, at, period=period) if period != old_period else []
    if any(figure.concerns_judges for figure in figures) and fingerprint != figures_fingerprint(figures):
        raise UnseenFigures(figures)
    with recomputing(round_, "更正名称和考核期", by=by, at=at):  # the ledger names the round and its year
        with db.session.no_autoflush:
            round_.title = title
            round_.year = year
            round_.since, round_.until = period
            refuse_used_title(round_)
        round_.bump_version()
        old_text = f"{old_title}（{period_text(*old_period)}）"
        audit_log("round.renamed", by=by, about=round_.reference, old=old_text, new=period_text(*period))
    return draw_anew(round_, by=by, at=at) if figures else 0
