"""Query for the accounts with a seat in a round that has not ended, to which the office must have no access."""

from sqlalchemy import exists, or_, select

from xiqiao.appraisal.models import IS_SIGNED, Judge, Round
from xiqiao.appraisal.rounds.stages import FINISHED, Stage
from xiqiao.appraisal.sheets.models import ScoreSheet, SheetState

#: A sheet can be returned to its judge after the list was signed.
HAS_RETURNED_SHEET = exists().where(
    ScoreSheet.judge_id == Judge.id,
    ScoreSheet.is_effective,
    ScoreSheet.state == SheetState.DRAFT,
    ScoreSheet.number > 1,
)
#: The office itself stops and resumes a round, and must not read a judge's marks in between.
_HAS_NOT_ENDED = or_(Round.stage.not_in(FINISHED), Round.stopped_in == Stage.SCORING.value)
#: Dismissed judges count too, since the office itself dismisses and reinstates them.
SEATED_ACCOUNT_IDS = (
    select(Judge.account_id)
    .join(Round, Round.id == Judge.round_id)
    .where(_HAS_NOT_ENDED, or_(~IS_SIGNED, HAS_RETURNED_SHEET))
)
