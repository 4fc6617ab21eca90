"""A deduction above the full points is refused, also in a copy that an earlier release stored."""

import pytest

from tests.appraisal.papers import FULL, copied, fields, paper_of, unchecked_deductions
from tests.appraisal.rounds.helpers import at_hand, filled, indicator, loaded_station, office
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.queries import current_marks
from xiqiao.appraisal.sheets.submissions import submit_sheet

pytestmark = pytest.mark.usefixtures("scoring_with_figures")

B = "judge-b"
REFUSAL = "扣分不能超过满分 20 分，扣完填 20。"


def paper():
    return paper_of(loaded_station(1), B)


@pytest.fixture
def path(in_db):
    return f"/paper-sheets/{in_db(lambda: paper().code)}"


def test_paper_labels_every_blank_and_states_the_limit(lin):
    page = lin.open("/rounds/1/paper-sheets/print?judge=2&station=1")
    assert "扣分最多写到满分" in page
    assert page.html.count('<b>得</b><span class="gap"></span>分') == 2  # 评分, and 系统数据 without data


def test_copy_of_an_earlier_release_is_refused_at_its_line_until_corrected(path, visitor, in_db):
    with in_db, unchecked_deductions():
        copied(loaded_station(1), B, "zhou", {"1": "35"})
    zhou, lin = visitor("zhou"), visitor("lin")
    reason = {"m1-reason": "门牌缺失"}
    assert REFUSAL in lin.fill_in(path, status=422, **fields(FULL | {"1": "35"}), **reason)
    page = zhou.open(path)
    assert REFUSAL in page
    assert page.form(path)["fields"]["m1-entry"] == "35"
    zhou.submit(page, path, status=303, **fields({"1": "3.5"}))
    assert "第二遍要由另一个人录" in zhou.open(path)
    lin.fill_in(path, **fields(FULL | {"1": "3.5"}), **reason)
    assert in_db(lambda: current_marks(paper().sheet.id)[1].points) == 16.5


def test_comparison_shows_an_excess_on_which_both_copies_agree(path, visitor, in_db):
    with in_db, unchecked_deductions():
        copied(loaded_station(1), B, "zhou", {"1": "35"})
        copied(loaded_station(1), B, "lin", {"1": "35", "3": "29"})
    assert REFUSAL in visitor("lin").fill_in(path, status=422, **fields({"3": "30"}))
    visitor("lin").fill_in(path, **fields({"1": "20", "3": "30"}))
    visitor("zhou").fill_in(path, **fields({"1": "20"}))
    assert in_db(lambda: paper().is_submitted)


def test_stored_mark_keeps_its_points_when_its_reason_changes(in_db):
    with in_db:
        round_, (station,) = at_hand(1, [1])
        with unchecked_deductions():
            sheet = filled(round_, station, B, {"1": "35"})
        mark = enter_mark(sheet, indicator(round_, "1"), MarkEntry("35", "都没有", version=1), **office(B))
        submit_sheet(sheet, version=sheet.version, **office(B))
        assert (mark.entry, mark.points, mark.reason, sheet.is_draft) == ("35", 0, "都没有", False)
