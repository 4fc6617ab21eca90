"""Contents of the round page before and after the list of stars is signed."""

import re

import pytest

from tests.appraisal.corrections.helpers import ADVANCE, ROUND, SIGNING, TAKE_OVER, edit_place
from tests.appraisal.rounds.helpers import loaded, loaded_station, office
from tests.appraisal.short import all_handed_in, hand_in
from xiqiao.appraisal.results.computation import recompute
from xiqiao.appraisal.results.papers import signed_list
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet


@pytest.fixture(autouse=True)
def all_sheets_in(in_db):
    in_db(all_handed_in)


def score_again(station_id, points):
    reopen_sheet(effective_sheet(loaded_station(station_id), loaded(1).judges[0]), "请再看", **office())
    hand_in(points=points)


def remarks():
    return [row[-1] for row in signed_list(loaded(1), valid_set(loaded(1)), {}).blocks[0].rows]


def test_stars_stand_above_the_one_row_of_buttons(lin):
    lin.fill_in(ROUND, ADVANCE)
    words = lin.open(ROUND).words
    assert re.search("待评委签字：五星 3 个.*西一服务站 95.00.*打印签字表 确认已签字 更多操作 下载签字表", words)
    assert words.count("更多操作") == 1
    assert "notice good" not in lin.open(lin.fill_in(ROUND, SIGNING).location), "the page has a banner of its own"


def test_list_has_a_remark_only_where_points_changed_after_the_close(lin, in_db):
    in_db(lambda: score_again(1, "50"))
    lin.fill_in(ROUND, ADVANCE)
    in_db(lambda: score_again(2, "50"))
    in_db(lambda: score_again(3, ""))
    for _ in range(2):
        in_db(lambda: recompute(loaded(1), "重评", **office()))
    assert lin.open(ROUND).html.count("评分结束后重评") == 2, "on the page and on the list to sign"
    lin.fill_in(ROUND, SIGNING)
    assert in_db(remarks) == ["", "评分结束后重评", ""]


def test_notice_of_a_corrected_unit_stays_after_signing_and_its_way_works(lin, in_db):
    lin.fill_in(ROUND, ADVANCE)
    lin.fill_in(ROUND, SIGNING)
    edit_place(lin, in_db, in_db(lambda: loaded_station(1).place_id), "西一")
    page = lin.open(ROUND)
    assert re.search("东一服务站的所属单位已由.*“撤回签字登记”，再点“采用更正”", page.words)
    assert TAKE_OVER not in page
    for action in (f"{SIGNING}/withdrawal", TAKE_OVER, SIGNING):
        lin.fill_in(ROUND, action)
    assert "所属单位已由" not in lin.open(ROUND)
