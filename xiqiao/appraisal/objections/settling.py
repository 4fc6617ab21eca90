"""已办完: the office settles an upheld objection that is about no mark, beside the result before and now.

No change at the station settles such an objection, because nothing says which objection a change is for.
"""

from datetime import datetime
from typing import NamedTuple

from flask import url_for
from sqlalchemy import select

from xiqiao.appraisal.notices.queries import is_open_to_objections
from xiqiao.appraisal.results.explanation import computed_star_text
from xiqiao.appraisal.results.models import Objection, Result, ResultSet, SetState
from xiqiao.appraisal.results.queries import valid_set, why_outdated
from xiqiao.appraisal.results.review import decisions_about, is_valid_for
from xiqiao.appraisal.rounds.rules import STARS, UNRATED
from xiqiao.core.db import db
from xiqiao.core.display.buttons import Button


class SettlingOffer(NamedTuple):
    """Text below a waiting objection, and the button that settles it if that is possible now."""

    text: str
    button: Button | None = None


def settling_offer(objection: Objection) -> SettlingOffer:
    """Offer 已办完, or say what must be done first. The button corrects the answer to 已改正或结果不变."""
    comparison = comparison_text(objection)
    if not comparison:
        return SettlingOffer("请先重新计算，再到这里核对得分和星级。")
    if not is_open_to_objections(objection.round):
        return SettlingOffer(f"{comparison}请先登记签字，再到这里办完这件异议。")
    url = url_for("objection.edit_answer", round_id=objection.round_id, objection_id=objection.id)
    values = {"version": objection.version, "outcome": "settled", "reason": f"已办完。{comparison}", "seen": comparison}
    return SettlingOffer(f"{comparison}改好了或者没有要改的，请点“已办完”。", Button("已办完", url, values))


def comparison_text(objection: Objection) -> str:
    """Compare score and star at the objection's registration with the present ones; "" if the results are outdated."""
    results = valid_set(objection.round)
    if results is None or why_outdated(results):
        return ""
    before = _result_text(objection.station_id, objection.at)
    present = _result_text(objection.station_id)
    return f"得分和星级没有变：{present}。" if before == present else f"提异议时：{before}。现在：{present}。"


def _result_text(station_id: int, at: datetime | None = None) -> str:
    """Return the score and star that the station had at that time, by default now."""
    was_applied = ResultSet.state.in_((SetState.VALID, SetState.REPLACED))
    query = select(Result).join(ResultSet).where(Result.station_id == station_id, was_applied)
    if at:
        query = query.where(ResultSet.settled_at <= at)
    result = db.session.scalar(query.order_by(ResultSet.number.desc()).limit(1))
    if result is None:
        return "没有结果"
    decision = next((decision for decision in decisions_about(station_id) if at is None or decision.at <= at), None)
    if decision and is_valid_for(decision, result):
        star = STARS[decision.decided_star]
    else:
        star = computed_star_text(result.computed_star, is_undecided=result.is_undecided)
    if result.is_unrated and star == STARS[0]:
        star = UNRATED
    score = "评委不足" if result.published is None else f"{result.published} 分"
    return f"{score}，{star}"
