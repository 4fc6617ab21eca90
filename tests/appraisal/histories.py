"""What may happen to a round between the close of scoring and 定级, act by act; for random histories."""

from datetime import timedelta
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from tests.appraisal.rounds.helpers import JUDGES, indicator, judge_of, loaded, loaded_station
from tests.support.cast import person
from xiqiao.appraisal.models import Station
from xiqiao.appraisal.notices.queries import unpublished_stars
from xiqiao.appraisal.objections.actions import ObjectionFacts, answer_objection, correct_answer, receive_objection
from xiqiao.appraisal.objections.queries import objections_to_correct
from xiqiao.appraisal.panel.models import RecusalKind, RecusalState
from xiqiao.appraisal.panel.recusals import settle_recusal
from xiqiao.appraisal.results.adjustments import make_adjustment, withdraw_adjustment
from xiqiao.appraisal.results.computation import recompute
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.models import Adjustment, AdjustmentKind, Objection, ObjectionState
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import decide_star, possible_stars
from xiqiao.appraisal.results.ties import record_votes, tied_groups
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.shared_marks.actions import correct_mark
from xiqiao.appraisal.sheets.inapplicable import apply_indicator_again, declare_inapplicable
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.models import ScoreSheet, SheetState
from xiqiao.appraisal.sheets.queries import current_marks, effective_sheet, shared_marks, sheets_of
from xiqiao.appraisal.sheets.submissions import reopen_sheet, submit_sheet, withdraw_reopening
from xiqiao.appraisal.sign_offs.actions import confirm_sign_off, last_sign_off, prepare_sign_off, step_to_sign
from xiqiao.appraisal.sign_offs.amendments import confirm_amendment, prepare_amendment
from xiqiao.core import clock
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken


class History:
    """One round on its way. Each act has its own minute; `n` says where and how much."""

    def __init__(self, round_):
        self.key = round_.id
        self.at = clock.now()
        self.clerk = person("lin")
        self.stations = db.session.scalars(select(Station.id).where(Station.round_id == round_.id)).all()

    @property
    def round_(self):
        return loaded(self.key)

    @property
    def office(self):
        self.at += timedelta(minutes=1)
        return {"by": self.clerk, "at": self.at}

    def attempt(self, act, n):
        """Try an act, and return whether it was allowed. A refused one is undone."""
        try:
            with db.session.begin_nested():
                act(self, n)
        except RuleBroken:
            return False
        return True

    def station(self, n):
        return loaded_station(self.stations[n % len(self.stations)])

    def open_objections(self):
        query = select(Objection).where(Objection.round_id == self.key, Objection.state == ObjectionState.OPEN)
        return db.session.scalars(query.options(joinedload(Objection.station))).all()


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
        submit_sheet(sheet, version=sheet.version, **history.office)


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


def vote(history, n):
    for group in tied_groups(history.round_)[-1:]:
        votes = {station.id: (n + place) % 5 for place, station in enumerate(group.stations)}
        record_votes(history.round_, votes, "纪要4号", **history.office)


def correct(history, n):
    station = history.station(n)
    item = indicator(history.round_, "5")
    version = shared_marks(station.id)[item.id].number
    correct_mark(station, item, str(n % 21), reason="查实", minute="纪要4号", version=version, **history.office)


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


def decide_one(history, n):
    stars = possible_stars(history.round_)
    decide_star(history.station(n), stars[n % len(stars)], reason="评审会议定", minute="纪要4号", **history.office)


def decide_all(history, n=0):
    for line in lines_of(valid_set(history.round_)):
        station = loaded_station(line.result.station_id)
        decide_star(station, line.result.computed_star, reason="评审会议定", minute="纪要4号", **history.office)


def object_to(history, n):
    facts = ObjectionFacts(history.station(n), "何秀芳", "分数偏低", clock.local(history.at).date())
    receive_objection(history.round_, facts, **history.office)


def answer(history, n):
    round_ = history.round_
    for objection in history.open_objections()[:1]:
        state = ObjectionState.UPHELD if n % 3 else ObjectionState.DISMISSED
        reply = f"{round_.title}：已查实"
        answer_objection(
            objection, state, reply, changes_results=n % 3 > 1, version=objection.version, **history.office
        )


def settle_upheld(history):
    """Answer 成立，已改正或结果不变 to each objection that still awaits a correction."""
    for objection in list(objections_to_correct()):
        values = {"changes_results": False, "version": objection.version, **history.office}
        correct_answer(objection, ObjectionState.UPHELD, "结果不变", "没有要改的", **values)


def amend(history, n=0):
    """更正公告 of every star that was decided otherwise since everybody was told."""
    round_ = history.round_
    if differences := unpublished_stars(round_):
        reasons = {each.station.id: "评审会议定" for each in differences}
        amendment = prepare_amendment(round_, reasons, "纪要6号", clock.local(history.at).date(), **history.office)
        confirm_amendment(amendment, by=person("wu"), at=history.at)


def go_on(history, n=0):
    """Give both signatures, and go to the next stage, after the 公示 if there is one."""
    round_ = history.round_
    if round_.stage is Stage.NOTICE:
        history.at += timedelta(days=21)
    prepare_sign_off(round_, "纪要5号", clock.local(history.at).date(), **history.office)
    confirm_sign_off(round_, last_sign_off(round_, step_to_sign(round_)).id, by=person("wu"), at=history.at)
    advance(round_, version=round_.version, **history.office)


ACTS = (
    give_back, hand_in_again, withdraw_a_return, adjust, withdraw_an_adjustment, vote, correct, recuse, set_apart, compute,
    decide_one, decide_all, object_to, answer, amend, go_on,
)  # fmt: skip
