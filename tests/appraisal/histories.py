"""What may happen to a round after the close of scoring, act by act."""

from datetime import timedelta
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from tests.appraisal.rounds import JUDGES, account, indicator, judge_of, loaded, loaded_station
from xiqiao.appraisal.inapplicable import apply_indicator_again, declare_inapplicable
from xiqiao.appraisal.models import Station
from xiqiao.appraisal.results.adjustments import make_adjustment, withdraw_adjustment
from xiqiao.appraisal.results.computation import recompute
from xiqiao.appraisal.results.models import Adjustment, AdjustmentKind
from xiqiao.appraisal.rounds.models import RecusalKind, RecusalState
from xiqiao.appraisal.rounds.recusals import settle_recusal
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.models import ScoreSheet, SheetState
from xiqiao.appraisal.sheets.queries import current_marks, effective_sheet, shared_marks, sheets_of
from xiqiao.appraisal.sheets.shared_marks import correct_mark
from xiqiao.appraisal.sheets.submissions import reopen_sheet, submit_sheet, withdraw_reopening
from xiqiao.core import clock
from xiqiao.core.db import db


class History:
    """One round on its way. Each act has its own minute; `n` says where and how much."""

    def __init__(self, round_):
        self.key = round_.id
        self.at = clock.now()
        self.clerk = account("lin")
        self.stations = db.session.scalars(select(Station.id).where(Station.round_id == round_.id)).all()

    @property
    def round_(self):
        return loaded(self.key)

    @property
    def office(self):
        self.at += timedelta(minutes=1)
        return {"by": self.clerk, "at": self.at}

    def station(self, n):
        return loaded_station(self.stations[n % len(self.stations)])


def give_back(history, n):
    station = history.station(n)
    round_ = history.round_
    reopen_sheet(effective_sheet(station, judge_of(round_, JUDGES[n % len(JUDGES)])), "看错了", **history.office)


def given_back(round_):
    returned_sheets = sheets_of(round_).where(ScoreSheet.is_effective, ScoreSheet.number > 1)
    return db.session.scalars(returned_sheets.where(ScoreSheet.state == SheetState.DRAFT).order_by(ScoreSheet.id)).all()


def hand_in_again(history, n):
    round_ = history.round_
    for sheet in given_back(round_)[:1]:
        item = indicator(round_, "3")
        enter_mark(sheet, item, MarkEntry(str(n % 31), "", current_marks(sheet.id)[item.id].number), **history.office)
        submit_sheet(sheet, drawn_from=sheet.version, **history.office)


def withdraw_a_return(history, n):
    round_ = history.round_
    for sheet in given_back(round_)[:1]:
        withdraw_reopening(sheet, f"{round_.title}：评委住院", **history.office)


def adjust(history, n):
    kind = list(AdjustmentKind)[n % 3]
    points = None if kind is AdjustmentKind.VETO else Decimal(n % 7 + 1)
    make_adjustment(
        history.station(n // 3), kind, points=points, reason="评审会议定", minute="纪要4号", **history.office
    )


def withdraw_an_adjustment(history, n):
    query = select(Adjustment).where(Adjustment.withdrawn_at.is_(None)).order_by(Adjustment.id)
    whole = query.options(joinedload(Adjustment.station).joinedload(Station.round))
    for adjustment in db.session.scalars(whole).all()[-1:]:
        withdraw_adjustment(adjustment, "查无此事", **history.office)


def correct(history, n):
    station = history.station(n)
    item = indicator(history.round_, "5")
    drawn_from = shared_marks(station.id)[item.id].number
    correct_mark(station, item, str(n % 21), reason="查实", minute="纪要4号", drawn_from=drawn_from, **history.office)


def recuse(history, n):
    """Or no longer; the others stay enough."""
    judge = judge_of(history.round_, JUDGES[n % 2])
    state = RecusalState.UPHELD if n % 3 else RecusalState.DISMISSED
    settle_recusal(
        judge,
        history.station(n // 3),
        RecusalKind.RELATIVE,
        "近亲属",
        state=state,
        is_pinned=True,
        minute="纪要4号",
        **history.office,
    )


def set_apart(history, n):
    """不适用, or it applies after all."""
    station = history.station(n)
    item = indicator(history.round_, "2")
    if station.inapplicable:
        apply_indicator_again(station, item, **history.office)
    else:
        declare_inapplicable(station, item, "站点在二楼", minute="纪要4号", **history.office)


def compute(history, n=0):
    recompute(history.round_, "重新计算", **history.office)
