"""结束评分, with a last look at what changed in the register and the records while the judges scored."""

from datetime import datetime
from typing import NamedTuple

from xiqiao.appraisal.corrections.grounds import review_grounds
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.shared_marks.system_figures import draw_before_closing, figures_fingerprint, outdated_figures
from xiqiao.core.authority import Person
from xiqiao.core.exceptions import RuleBroken


class FiguresChoice(NamedTuple):
    """Answer of the office to changed 系统数据, with the fingerprint of the changes that its page showed."""

    takes_new: bool
    fingerprint: str


def close_scoring(
    round_: Round, choice: FiguresChoice | None, *, version: int | None, is_confirmed: bool, by: Person, at: datetime
) -> str:
    """Close scoring and return "", or return a message if the register calls for new decisions on recusals.

    That case raises nothing, because the proposed recusals must stay stored.

    Raises VersionConflict, or RuleBroken as `advance` does, or if the figures changed again.
    """
    round_.check_version(version)
    if count := review_grounds(round_, at=at):
        return f"评分还没有结束：评委的单位、组织关系或者职务有变动，{count} 项回避要认定。"
    if choice and (figures := outdated_figures(round_, at)):
        if choice.fingerprint != figures_fingerprint(figures):
            raise RuleBroken("打开这一页以后，系统数据又有变动，请看过再办。")
        if choice.takes_new:
            draw_before_closing(round_, by=by, at=at)
    advance(round_, version=version, is_confirmed=is_confirmed, by=by, at=at, keeps_figures=choice is not None)
    return ""
