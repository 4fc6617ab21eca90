"""The page of a round offers nothing that its action would always refuse."""

from tests.appraisal.results.helpers import MINUTE
from tests.appraisal.rounds.helpers import entered, loaded, loaded_station, office, opened
from xiqiao.appraisal.results.review import decide_star

ROUND = "/rounds/1"


def test_way_back_to_preparing_is_offered_until_a_station_applies(lin, in_db):
    in_db(opened)
    assert "退回“筹备”" in lin.open(ROUND)
    in_db(lambda: entered(loaded(1), "东一"))
    assert "退回“筹备”" not in lin.open(ROUND)


def test_papers_are_not_offered_while_a_changed_star_awaits_its_amendment(notice_up, lin, in_db):
    assert lin.open(ROUND).html.count(".docx") == 2
    in_db(lambda: decide_star(loaded_station(1), 3, reason="复议", minute=MINUTE, **office()))
    assert ".docx" not in lin.open(ROUND)
