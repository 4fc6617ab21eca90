"""Who presses a button agrees to what the page shows, and to nothing that was changed since."""

from sqlalchemy import select

from tests.appraisal.results import closed
from tests.appraisal.rounds import filled, indicator, loaded, loaded_station, office, scoring
from xiqiao.appraisal.results.adjustments import make_adjustment
from xiqiao.appraisal.results.computation import recompute
from xiqiao.appraisal.results.models import AdjustmentKind, Decision
from xiqiao.appraisal.sheets.marks import token_of
from xiqiao.core.db import db


def test_a_sheet_that_changed_since_is_not_handed_in(in_db, visitor):
    def make():
        round_, (first, *_) = scoring()
        return first.id, indicator(round_, "3").id, token_of(filled(round_, first, "judge-b", {"3": "30"}))

    first, item, token = in_db(make)
    judge, path = visitor("judge-b"), f"/sheets/{first}/submission"
    page = judge.open(path)
    judge.post(f"/sheets/{first}/marks/{item}", entry="0", drawn_from="1", token=token, status=200)
    judge.submit(page, path, status=422)
    judge.fill_in(path)


def test_stars_are_decided_in_sight_of_the_results_that_hold(in_db, visitor):
    def make():
        round_, (first, *_) = closed()
        return round_.id, first.id

    def veto():
        facts = (AdjustmentKind.VETO, None, "弄虚作假", "纪要4号")
        make_adjustment(loaded_station(first), *facts, **office())
        again = loaded(round_)
        recompute(again, "否决", **office())

    round_, first = in_db(make)
    clerk, place, one = visitor("zhou"), f"/rounds/{round_}", f"/rounds/{round_}/review/stars/{first}"
    pages = clerk.open(place), clerk.open(one)
    in_db(veto)
    assert "又有变动" in clerk.submit(pages[0], f"{place}/signing", minute="纪要3号", status=422)
    again = clerk.submit(pages[1], one, minute="纪要3号", status=422)
    assert "又有变动" in again
    assert "计算未评上星级" in again
    assert in_db(lambda: db.session.scalars(select(Decision.decided_star)).all()) == []
