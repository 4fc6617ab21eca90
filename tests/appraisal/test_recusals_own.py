"""Who chairs the panel decides nothing about themselves; and a recusal that a judge took back is settled by another."""

from tests.appraisal.results import announced
from tests.appraisal.rounds import judge_of, loaded, office, refused, scoring
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.models import RecusalKind, RecusalState
from xiqiao.appraisal.rounds.recusals import settle_recusal
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening

CHAIR = "judge-a"


def test_the_chair_gives_back_no_sheet_of_their_own(context):
    """By then they have read the stars, perhaps the scores."""
    round_, (first, *_) = announced()
    sheet = effective_sheet(first, judge_of(round_, CHAIR))
    with refused("另一位负责人"):
        reopen_sheet(sheet, "再想想", **office(CHAIR))
    again = reopen_sheet(sheet, "看错了一项", **office())
    with refused("另一位负责人"):
        withdraw_reopening(again, "还是原来的好", **office(CHAIR))
    reopen_sheet(effective_sheet(first, judge_of(round_, "judge-b")), "漏写原因", **office(CHAIR))


def test_the_chair_does_not_dismiss_their_own_recusal(context):
    round_, (first, *_) = scoring()
    chair = judge_of(round_, CHAIR)
    settle_recusal(chair, first, RecusalKind.OWN_VILLAGE, "本村", state=RecusalState.PROPOSED, **office())
    said = chair, first, RecusalKind.OWN_VILLAGE, "不要紧"
    with refused("另一位负责人"):
        settle_recusal(*said, state=RecusalState.DISMISSED, is_pinned=True, **office(CHAIR))
    settle_recusal(*said, state=RecusalState.UPHELD, is_pinned=True, **office(CHAIR))
    settle_recusal(*said, state=RecusalState.DISMISSED, is_pinned=True, **office())


def test_a_recusal_that_the_judge_took_back_holds_up_the_close_until_it_is_settled(in_db, visitor):
    in_db(scoring)
    judge, path = visitor("judge-e"), "/rounds/1/panel/own"
    judge.fill_in(path, stations="1", kind="relative", reason="站长是我弟弟")
    judge.fill_in(path, f"{path}/1/withdrawal")
    assert "还有 1 项回避没有认定。" in in_db(lambda: blockers(loaded(1)))
