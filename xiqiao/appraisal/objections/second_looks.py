"""请评委重看: after an upheld objection, each judge gets the sheet back once, to review the disputed indicator."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from sqlalchemy import Select, select

from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.results.models import Objection, ResultSet
from xiqiao.appraisal.sheets.models import ScoreSheet, SecondLook
from xiqiao.appraisal.sheets.queries import is_counted, is_for_judges, shared_marks, whole_sheets
from xiqiao.appraisal.sheets.seats import is_to_score
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.display.formatting import shortened
from xiqiao.core.exceptions import RuleBroken

#: Length of `ScoreSheet.why_again`.
LONGEST_RETURN_REASON = 200


def is_for_second_look(objection: Objection) -> bool:
    """Return whether judges have to review the disputed mark. Shared marks are corrected by the office instead."""
    return objection.recount_since is not None and _may_go_to_judges(objection)


def _may_go_to_judges(objection: Objection) -> bool:
    indicator = objection.marked_indicator
    if indicator is None or not objection.round.switches.corrects:
        return False
    return is_for_judges(indicator, shared_marks(objection.station_id))


def answer_readers_text(objection: Objection) -> str:
    """Say that `return_sheets` shows the answer to the judges; "" if no answer would return their sheets."""
    if not _may_go_to_judges(objection):
        return ""
    if objection.recount_since and returned_sheets(objection):
        return "已经退回的评分表上，评委看到的仍是原来的答复；不写异议人的姓名"
    next_round = "，否则下一轮的评委还会看到" if objection.round.briefs_judges else ""
    return f"请评委重看的，评委看得到答复；不写异议人的姓名。扣分原因写错的，只有请评委重看才能改{next_round}"


def sheets_to_return(objection: Objection) -> Sequence[ScoreSheet]:
    """Return the sheets that have not yet been sent back to their judges for this objection.

    Each judge is asked once, even if that return was withdrawn afterwards.
    """
    if not is_for_second_look(objection):
        return []
    asked_judge_ids = {sheet.judge_id for sheet in returned_sheets(objection)}
    query = whole_sheets().join(ScoreSheet.station).join(Station.round).join(ScoreSheet.judge)
    query = query.where(
        ScoreSheet.station_id == objection.station_id,
        ScoreSheet.is_effective,
        Judge.left_at.is_(None),
        is_to_score(),
        ScoreSheet.judge_id.not_in(asked_judge_ids),
    )
    return db.session.scalars(query.order_by(ScoreSheet.judge_id)).all()


def are_with_judges(sheets: Sequence[ScoreSheet]) -> bool:
    """Return whether all these sheets are open, so that nobody can return them yet."""
    return all(sheet.is_draft for sheet in sheets)


def return_advice(sheets: Sequence[ScoreSheet]) -> str:
    """Say how the `sheets_to_return` get to their judges."""
    return "要等评委交回以后再退回" if are_with_judges(sheets) else "等评委交回以后，或者由另一个人退回"


def former_judges_text(objection: Objection) -> str:
    """Name the judges whose marks count but who cannot review them, because they left; "" if there are none."""
    if all(judge.is_active for judge in objection.round.judges) or not is_for_second_look(objection):
        return ""
    query = select(Judge.name).join(ScoreSheet).where(ScoreSheet.station_id == objection.station_id, is_counted())
    names = "、".join(db.session.scalars(query.where(Judge.left_at.is_not(None)).order_by(Judge.id)))
    return (
        names
        and f"{names}已退出评审组，不能重看，原来的分照常计入。评审会决定不计这张表的，请在“评审组和回避”里登记回避。"
    )


def returned_sheets(objection: Objection) -> Sequence[ScoreSheet]:
    """Return all sheets that were returned for the disputed mark since this objection was upheld, even if replaced.

    The objection must have a `recount_since`.
    """
    return db.session.scalars(_returned_for_mark(objection).where(SecondLook.at >= objection.recount_since)).all()


def _returned_for_mark(objection: Objection) -> Select[ScoreSheet]:
    """Select the sheets that were returned for the disputed mark, for this objection or any other."""
    query = whole_sheets().join(SecondLook, SecondLook.sheet_id == ScoreSheet.id)
    return query.where(ScoreSheet.station_id == objection.station_id, SecondLook.indicator_id == objection.indicator_id)


def was_looked_at_again(objection: Objection, results: ResultSet) -> bool:
    """Return whether a judge resubmitted a returned sheet before these results were computed."""
    return any(sheet.submitted_at and sheet.submitted_at < results.made_at for sheet in returned_sheets(objection))


def return_sheets(objection: Objection, *, by: Person, at: datetime) -> None:
    """Send the sheets back to their judges, skipping any that `reopen_sheet` refuses.

    It refuses sheets that this person filled in, and sheets that are already open. Those stay in
    `sheets_to_return`, and the page of the objection offers to return them later.
    """
    if objection.indicator is None:
        return
    reason = shortened(f"异议成立，请重看“{objection.indicator.name}”：{objection.reply}", LONGEST_RETURN_REASON)
    for sheet in sheets_to_return(objection):
        with suppress(RuleBroken):
            reopen_sheet(sheet, reason, only=objection.indicator, by=by, at=at)


def withdraw_returns(objection: Objection, *, by: Person, at: datetime) -> None:
    """Undo the return of sheets that have not been resubmitted, skipping any that `withdraw_reopening` refuses.

    A sheet stays with its judge while another upheld objection to the same mark still waits for that judge.
    """
    same_mark = select(Objection).filter_by(station_id=objection.station_id, indicator_id=objection.indicator_id)
    # For each other upheld objection, the ids of the judges who have resubmitted since.
    resubmitted_by_objection = [
        {sheet.judge_id for sheet in returned_sheets(other) if sheet.submitted_at}
        for other in db.session.scalars(same_mark).all()
        if other.recount_since and other is not objection
    ]
    for sheet in db.session.scalars(_returned_for_mark(objection).where(ScoreSheet.is_effective)).all():
        is_awaited = any(sheet.judge_id not in judge_ids for judge_ids in resubmitted_by_objection)
        if sheet.is_draft and not is_awaited:
            with suppress(RuleBroken):
                withdraw_reopening(sheet, "异议的答复更正了", by=by, at=at)
