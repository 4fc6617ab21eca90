"""Hook that hides the log's entries about score sheets while judges score."""

from sqlalchemy import ColumnElement, and_, or_, select

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.rounds.stages import MARKS_SECRET
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.audit.models import Entry
from xiqiao.rulebook.queries import in_force
from xiqiao.rulebook.settings import APPRAISAL_LABEL


def is_hidden_while_scoring() -> ColumnElement[bool]:
    """Build the SQL condition that a log Entry is about a sheet of a round that is being scored.

    The log hides these entries until scoring has closed.
    """
    stations = select(Station.id).join(Station.round).where(Round.stage.in_(MARKS_SECRET))
    sheets = select(ScoreSheet.id).where(ScoreSheet.station_id.in_(stations))
    return or_(
        and_(Entry.ref_kind == "score_sheet", Entry.ref_id.in_(sheets)),
        and_(Entry.ref_kind == "station", Entry.act.startswith("paper_sheet."), Entry.ref_id.in_(stations)),
    )


def hidden_entries_text() -> str:
    """Return the log's note on why entries are missing while judges score."""
    label = in_force(APPRAISAL_LABEL)
    return f"{label}正在评分的轮次，评委打分、交表的记录在评分结束后显示，所以编号会有间断。"
