"""Who chairs the panel decides nothing about themselves; and a recusal that a judge took back is settled by another."""

from tests.appraisal.results import announced
from tests.appraisal.rounds import account, all_submitted, at_hand, judge_of, loaded, refused, scoring
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.models import RecusalKind, RecusalState
from xiqiao.appraisal.rounds.recusals import settle_recusal
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening
from xiqiao.core.clock import now
from xiqiao.core.db import db

CHAIR = "judge-a"


def by(login):
    return {"by": account(login), "at": now()}


def test_the_chair_gives_back_no_sheet_of_their_own(context):
    """By then they have read the stars, perhaps the scores."""
    round_, (first, *_) = announced()
    sheet = effective_sheet(first, judge_of(round_, CHAIR))
    with refused("另一位负责人"):
        reopen_sheet(sheet, "再想想", **by(CHAIR))
    again = reopen_sheet(sheet, "看错了一项", **by("lin"))
    with refused("另一位负责人"):
        withdraw_reopening(again, "还是原来的好", **by(CHAIR))
    reopen_sheet(effective_sheet(first, judge_of(round_, "judge-b")), "漏写原因", **by(CHAIR))


def test_the_chair_does_not_dismiss_their_own_recusal(context):
    round_, (first, *_) = scoring()
    chair = judge_of(round_, CHAIR)
    settle_recusal(chair, first, RecusalKind.OWN_VILLAGE, "本村", state=RecusalState.PROPOSED, **by("lin"))
    said = chair, first, RecusalKind.OWN_VILLAGE, "不要紧"
    with refused("另一位负责人"):
        settle_recusal(*said, state=RecusalState.DISMISSED, is_pinned=True, **by(CHAIR))
    settle_recusal(*said, state=RecusalState.DISMISSED, is_pinned=True, **by("lin"))


def test_a_recusal_that_the_judge_took_back_holds_up_the_close_until_it_is_settled(in_db, visitor):
    def make():
        round_, stations = scoring()
        judge = judge_of(round_, "judge-e")
        recusal = settle_recusal(
            judge, stations[0], RecusalKind.RELATIVE, "站长是我弟弟", state=RecusalState.UPHELD, **by("judge-e")
        )
        db.session.flush()
        return round_.id, [station.id for station in stations], recusal.id

    round_, stations, recusal = in_db(make)
    visitor("judge-e").post(f"/rounds/{round_}/panel/own/{recusal}/withdrawal", status=303)
    in_db(lambda: all_submitted(*at_hand(round_, stations)))
    assert "还有 1 项回避没有认定。" in in_db(lambda: blockers(loaded(round_)))
