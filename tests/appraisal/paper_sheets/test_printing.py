"""Choice of the blank sheets to print."""

from tests.appraisal.short import hand_in, short_round
from tests.support.cast import person


def test_printing_for_all_stations_omits_submitted_sheets(in_db, lin):
    in_db(short_round)
    in_db(lambda: hand_in("judge-c"))
    names = in_db(lambda: [person(login).name for login in ("judge-a", "judge-c")])
    page = lin.open("/rounds/1/paper-sheets/print")
    assert [name in page for name in names] == [False, True]
