"""Who presses a button agrees to what the page shows, and to nothing that was changed since."""

from sqlalchemy import select

from tests.appraisal.results import closed
from tests.appraisal.rounds import filled, scoring
from xiqiao.appraisal.results.models import Decision
from xiqiao.appraisal.sheets.tokens import token_of
from xiqiao.core.db import db


def test_a_sheet_that_changed_since_is_not_handed_in(in_db, visitor):
    with in_db:
        round_, (first, *_) = scoring()
        token = token_of(filled(round_, first, "judge-b", {"3": "30"}))
    judge, path = visitor("judge-b"), "/sheets/1/submission"
    page = judge.open(path)
    judge.post("/sheets/1/marks/3", entry="0", drawn_from="1", token=token, status=200)
    judge.submit(page, path, status=422)
    judge.fill_in(path)


def test_stars_are_decided_in_sight_of_the_results_that_hold(in_db, visitor):
    in_db(closed)
    clerk, place, one = visitor("zhou"), "/rounds/1", "/rounds/1/review/stars/1"
    pages = clerk.open(place), clerk.open(one)
    clerk.post(f"{place}/review/adjustments/new", kind="veto", station_id=1, reason="作假", minute="4号", status=303)
    assert "又有变动" in clerk.submit(pages[0], f"{place}/signing", minute="纪要3号", status=422)
    again = clerk.submit(pages[1], one, minute="纪要3号", status=422)
    assert "又有变动" in again
    assert "计算未评上星级" in again
    assert in_db(lambda: db.session.scalars(select(Decision.decided_star)).all()) == []
