"""Outdated results: every page says so, and nothing is decided or signed by them."""

import pytest
from sqlalchemy import select

from tests.appraisal import histories
from tests.appraisal.histories import History
from tests.appraisal.results.helpers import EQUAL, ONE_OF_FIVE, adjustment, amended, announced, closed, decided, upheld
from tests.appraisal.rounds.helpers import FIGURES, loaded, loaded_station, office, refused, set_stage
from tests.meetings.papers.helpers import words_of
from tests.support.database import count_of
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.notices.queries import amendments_of
from xiqiao.appraisal.objections.actions import ObjectionFacts, receive_objection
from xiqiao.appraisal.results.adjustments import make_adjustment
from xiqiao.appraisal.results.computation import recompute
from xiqiao.appraisal.results.models import Decision
from xiqiao.appraisal.results.queries import adjustments_of, ballots_of, outdated_condition, valid_set, why_outdated
from xiqiao.appraisal.results.review import decide_as_computed, decide_star
from xiqiao.appraisal.results.ties import record_votes
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.queries import submitted_sheets
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening
from xiqiao.appraisal.sign_offs.blockers import decision_blockers
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

TOLD = "结果不是最新的"
#: What a computation reads, each changed after it.
CHANGES = {
    "a sheet that was given back": [histories.give_back],
    "a mark that its judge changed": [histories.give_back, histories.hand_in_again],
    "an adjustment": [histories.adjust],
    "an adjustment that was withdrawn": [histories.adjust, histories.compute, histories.withdraw_an_adjustment],
    "a figure": [histories.correct],
    "a recusal": [histories.recuse],
    "an indicator that does not apply": [histories.set_apart],
    "an indicator that applies again": [histories.set_apart, histories.compute, histories.set_apart],
}


def changed(*acts):
    history = History(closed()[0])
    for act in acts:
        act(history, 1)
    return history


@pytest.mark.parametrize("acts", CHANGES.values(), ids=CHANGES)
def test_no_star_can_be_decided_on_outdated_results(context, acts):
    FIGURES.update(dict.fromkeys(EQUAL, (3, 4, ())))  # system data, which can be corrected
    changed(*acts)
    with refused(TOLD):
        decide_star(loaded_station(1), 5, minute="纪要3号", **office())
    with refused(TOLD):
        decide_as_computed(loaded(1), [loaded_station(1)], minute="纪要3号", **office())


def test_results_stay_current_when_the_reopening_of_a_sheet_is_undone(context):
    history = changed(histories.give_back, histories.withdraw_a_return)
    assert why_outdated(valid_set(history.round_)) == ""
    submitted_sheets(1)[0].submitted_at = now()
    assert TOLD in why_outdated(valid_set(history.round_)), "but a sheet that was begun before and handed in since"


def test_changes_in_one_round_do_not_outdate_another(in_db, lin):
    def outdated_ids():
        ids = list(db.session.scalars(select(Round.id).where(outdated_condition())))
        assert ids == [key for key in (1, 2) if why_outdated(valid_set(loaded(key)))]
        return ids

    with in_db:
        closed(EQUAL, rules=ONE_OF_FIVE)
        announced({"东一": ["20"] * 5}, title="另一轮")
        record_votes(loaded(1), {1: 3, 2: 6}, "纪要3号", **office())
        make_adjustment(loaded_station(1), **adjustment(), **office())
        assert (outdated_ids(), adjustments_of(2), ballots_of(loaded(2))) == ([1], [], [])
        amended(loaded_station(4), 3, today())
        upheld(2, "4", station=4)
        receive_objection(loaded(2), ObjectionFacts(loaded_station(4), "何秀芳", "偏低", today()), **office())
        assert amendments_of(1) == []
        assert "异议" not in "".join(decision_blockers(loaded(1), today()))
        set_stage(Stage.STOPPED)
        assert outdated_ids() == [], "nobody computes a stopped round"
        set_stage(Stage.DELIBERATING)
        returned = reopen_sheet(submitted_sheets(2)[1], "看错", **office())
        recompute(loaded(2), "核对", **office())
        withdraw_reopening(returned, "没有看错", **office())
    lin.post("/rounds/1/second-looks/1", status=404)
    for path in ("/rounds/1/results/stations/4/sheets.docx", "/rounds/2/sheets/1/reopening"):
        lin.open(path, status=404)


def test_outdated_results_are_flagged_and_only_the_office_is_offered_a_recomputation(in_db, lin, visitor):
    paths = ("/rounds/1/results", "/rounds/1/results/1", "/rounds/1", "/stations/1/star", "/rounds/1/review/stars/1")
    in_db(decided)
    ji = visitor("ji")
    assert [path for path in paths if TOLD in lin.open(path)] == []
    in_db(lambda: make_adjustment(loaded_station(1), **adjustment(), **office()))
    for reader, readable in ((lin, paths), (ji, paths[:-1])):
        for path in readable:
            page = reader.open(path)
            assert (TOLD in page, "/results/recalculation" in page) == (True, reader is lin), path


def test_round_page_mentions_an_amendment_if_results_become_outdated_during_the_notice(in_db, lin):
    in_db(announced)
    in_db(lambda: make_adjustment(loaded_station(1), **adjustment(), **office()))
    assert "星级有变化的，要发布更正公告。" in lin.open("/rounds/1")


def test_result_papers_cannot_be_downloaded_while_results_are_outdated(in_db, lin):
    in_db(lambda: make_adjustment(announced()[1][0], **adjustment(), **office()))
    path = "/rounds/1/results"
    for name in ("sheet.docx", "summary.xlsx"):
        assert TOLD in lin.open(f"{path}/{name}", status=409), name
        assert name not in lin.open(path).html
    in_db(lambda: recompute(loaded(1), "减分", **office()))
    digest = in_db(lambda: valid_set(loaded(1)).digest)
    assert digest in words_of(lin.client.get(f"{path}/sheet.docx").data), "not the published one"


def test_star_decision_from_a_page_with_stale_results_is_refused(in_db, lin):
    in_db(closed)
    forms = {
        "/rounds/1/signing": lin.open("/rounds/1"),
        "/rounds/1/review/stars/1": lin.open("/rounds/1/review/stars/1"),
    }
    lin.post("/rounds/1/review/adjustments/new", kind="veto", station_id=1, reason="作假", minute="4号", status=303)
    for action, page in forms.items():
        assert "又有变动" in lin.submit(page, action, minute="纪要3号", status=422)
    assert in_db(lambda: count_of(Decision)) == 0
