"""What nobody would type, but somebody sends: refused with a sentence, or stored and harmless."""

import pytest

from tests.appraisal.applications import applying
from tests.appraisal.results import closed
from xiqiao.appraisal.models import StationState

#: Breaks a line for `str.splitlines`, and is no sign that anybody sees.
SEPARATOR = "\u2028"
NOTHING = ("\u200b", "\0")


def bonus(**more):
    return {"station_id": 1, "indicator_id": "0", "points": "1", "reason": "创新", "minute": "3号"} | more


@pytest.fixture
def lin(in_db, visitor):
    """The office, once the results of round 1 are computed."""
    in_db(closed)
    return visitor("lin")


def test_a_line_separator_in_a_reason_breaks_no_ledger(lin):
    lin.post("/rounds/1/review/adjustments/new", **bonus(reason=f"创新{SEPARATOR}做法"), status=303)
    assert lin.client.get("/rounds/1/results/summary.xlsx").status_code == 200
    assert "创新" in lin.open("/stations/1/star")


def test_numbers_beyond_all_numbers_are_refused(lin):
    assert lin.client.get(f"/rounds/1/results/{2**63}").status_code == 404
    for points in ("sNaN", "NaN", "Infinity", "0", "1e1", "0.001", "101"):
        lin.post("/rounds/1/review/adjustments/new", **bonus(points=points), status=422)


@pytest.mark.parametrize("nothing", NOTHING)
def test_signs_that_nobody_sees_are_no_minute_and_no_opinion(lin, in_db, nothing):
    place = "/rounds/1"
    assert "请写明评审会会议纪要编号" in lin.fill_in(place, f"{place}/signing", minute=nothing, status=422)

    def make():
        applied, (station,) = applying("东二", title="又一轮", state=StationState.APPLIED)
        return applied.id, station.id

    applied, station = in_db(make)
    lin.post(f"/rounds/{applied}/stations/moves", chosen=[station], act="back", opinion=nothing, status=422)
