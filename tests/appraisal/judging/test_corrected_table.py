"""The office corrects the table before the first mark, while phones hold the page that they took along."""

import json

import pytest

from tests.appraisal.rounds.helpers import loaded
from tests.appraisal.short import short_round
from xiqiao.appraisal.sheets.tokens import token_for

TABLE = "/rounds/1/table"


@pytest.fixture(autouse=True)
def round_(in_db):
    in_db(short_round)


@pytest.mark.parametrize(
    ("correction", "rubric_id"),
    [({"title_1": "门牌标识"}, 1), ({"text_1": "不规范的每处扣1分"}, 1), ({"heading_1": "站点建设"}, 2)],
)
def test_sheet_opened_before_a_rubric_correction_can_still_be_submitted(lin, visitor, in_db, correction, rubric_id):
    judge = visitor("judge-a")
    token = in_db(lambda: token_for(judge_id=1, station_id=1))
    lin.fill_in(TABLE, **correction)
    assert in_db(lambda: loaded(1).rubric_id) == rubric_id, "words alone make no new table"
    assert next(iter(correction.values())) in judge.open("/sheets/day")
    for key, entry in ((1, "0"), (2, "0"), (3, "40")):
        judge.post(f"/sheets/1/marks/{key}", entry=entry, token=token, status=200)
    judge.post("/sheets/1/marks/3", entry="45", token=token, drawn_from=1, status=200)

    def hand_in(seen):
        return judge.post("/sheets/day/1/submission", token=token, seen=json.dumps(seen)).status

    assert [hand_in(seen) for seen in ({1: 1, 2: 1, 3: 1}, {10**30: 1}, [1])] == [409] * 3
    also_under_new_ids = {4: 1, 6: 1} if rubric_id == 2 else {}
    assert hand_in({1: 1, 2: 1, 3: 2} | also_under_new_ids) == 200
