"""After a paper sheet, the judge's next one opens, and is saved only with the check digits of its paper."""

import pytest

from tests.appraisal.papers import FULL, copied, fields, paper_of
from tests.appraisal.rounds.helpers import at_hand, loaded_station, submitted

pytestmark = pytest.mark.usefixtures("scoring_with_figures")

B = "judge-b"
#: Stations 1 and 3 have the same lines. Station 2 has 系统数据.
THIRD = "/paper-sheets/2-3"


def paper(station_id):
    return paper_of(loaded_station(station_id), B)


@pytest.fixture
def codes(in_db):
    return in_db(lambda: {key: paper(key).code for key in (1, 2, 3)})


def test_each_typist_is_led_through_the_judges_open_sheets(codes, visitor, in_db):
    with in_db:
        round_, (station,) = at_hand(1, [2])
        submitted(round_, station, B)
    for clerk in map(visitor, ("zhou", "lin")):
        assert clerk.fill_in(f"/paper-sheets/{codes[3]}", **fields(FULL)).location == "/paper-sheets/2-1"
        page = clerk.open("/paper-sheets/2-1")
        assert "东一服务站 评委 评委b" in page.words
        assert "您录的合计 90 分，满分 90" in page
        assert codes[1] not in page.html
        saved = clerk.submit(page, "/paper-sheets/2-1", status=303, digits=codes[1][-4:], **fields(FULL))
        assert saved.location == "/rounds/1/paper-sheets"
    assert in_db(lambda: [paper(key).is_submitted for key in (1, 3)]) == [True, True]


def test_missing_or_wrong_digits_store_nothing_and_keep_the_entries(codes, lin, in_db):
    in_db(lambda: copied(loaded_station(1), B, "lin"))
    for digits, error in (("", "最后四位，并核对"), (codes[3][-3:], "最后四位，并核对"), (codes[1][-4:], "不用您再录")):
        page = lin.fill_in(THIRD, status=422, digits=digits, **fields(FULL | {"3": "12.5"}))
        assert error in page
        assert page.form(THIRD)["fields"]["m3-entry"] == "12.5"
        assert codes[3] not in page.html
    assert in_db(lambda: paper(3).copies) == []


def test_digits_of_another_open_sheet_move_the_entries_there_unsaved(codes, lin, in_db):
    page = lin.fill_in(THIRD, status=422, digits=codes[1][-4:], **fields(FULL | {"3": "12.5"}))
    assert "这张纸是东一服务站的" in page
    assert in_db(lambda: paper(1).copies + paper(3).copies) == []
    lin.submit(page, "/paper-sheets/2-1", status=303)
    assert in_db(lambda: [mark.entry for mark in paper(1).copies[0].marks]) == ["0", "A", "12.5", "20"]


def test_short_code_grants_nothing(visitor):
    for login in ("judge-a", "feng"):
        visitor(login).open(THIRD, status=403)
        visitor(login).post(THIRD, number="1", status=403)
    visitor("lin").open("/paper-sheets/2-99", status=404)
