"""What nobody would type, but somebody sends: refused with a sentence, or stored and harmless."""

import pytest

from tests.appraisal.applications import applying
from tests.appraisal.results import closed
from xiqiao.appraisal.models import StationState

#: Breaks a line for `str.splitlines`, and is no sign that anybody sees.
SEPARATOR = "\u2028"
NOTHING = ("\u200b", "\0")


@pytest.fixture
def round_(in_db):
    """A round whose results are computed: its id and that of the first station."""

    def make():
        found, (first, *_) = closed()
        return found.id, first.id

    return in_db(make)


def bonus(first, **more):
    said = {"kind": "bonus", "station_id": first, "indicator_id": "0", "points": "1", "reason": "创新", "minute": "3号"}
    return said | more


def test_a_line_separator_in_a_reason_breaks_no_ledger(round_, visitor):
    (key, first), lin = round_, visitor("lin")
    lin.post(f"/rounds/{key}/review/adjustments/new", **bonus(first, reason=f"创新{SEPARATOR}做法"), status=303)
    lin.post(f"/rounds/{key}/results/recalculation", reason="加分", status=303)
    assert lin.client.get(f"/rounds/{key}/results/summary.xlsx").status_code == 200
    assert "创新" in lin.open(f"/stations/{first}/star")


def test_numbers_beyond_all_numbers_are_refused(round_, visitor):
    (key, first), lin = round_, visitor("lin")
    assert lin.client.get(f"/rounds/{key}/results/{2**63}").status_code == 404
    for points in ("sNaN", "NaN", "Infinity", "0", "1e1", "0.001", "101"):
        lin.post(f"/rounds/{key}/review/adjustments/new", **bonus(first, points=points), status=422)


@pytest.mark.parametrize("nothing", NOTHING)
def test_signs_that_nobody_sees_are_no_minute_and_no_opinion(round_, in_db, visitor, nothing):
    (key, _), lin = round_, visitor("lin")
    place = f"/rounds/{key}"
    assert "请写明评审会会议纪要编号" in lin.fill_in(place, f"{place}/signing", minute=nothing, status=422)

    def make():
        applied, (station,) = applying("东二", title="又一轮", state=StationState.APPLIED)
        return applied.id, station.id

    applied, station = in_db(make)
    lin.post(f"/rounds/{applied}/stations/moves", chosen=[station], act="back", opinion=nothing, status=422)
