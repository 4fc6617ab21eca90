"""A 反馈单 shows the sheets that make its score, however few they are, and names a star that was lost."""

import io
import re

import pytest
from openpyxl import load_workbook

from tests.appraisal.own_tables import close, hand_in_sheets, upload
from tests.appraisal.results.helpers import downloaded
from tests.appraisal.rounds.helpers import JUDGES, add_past_star
from tests.appraisal.stars.helpers import STAR
from xiqiao.appraisal.texts import move_text
from xiqiao.core.clock import today
from xiqiao.core.db import db


def score(lin, in_db, answers, sheets, **rules):
    """Close a round with lines of 70 and 30 points, and a judge for each of these sheets."""
    rules = {"judges": answers["judges"][: len(sheets)], "smallest_panel": "1", **rules}
    lin.fill_in(upload(lin, 70, 30), **answers | rules)
    in_db(lambda: hand_in_sheets(*sheets))
    close(lin)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("sheets", "means", "reasons"),
    [
        ([[70, 30], [64, 27], [55, 20]], (64, 27), {64, 27}),
        ([[64, 27]], (64, 27), {64, 27}),
        ([[64, 27], [60, 29]], (62, 28), {64, 27, 60, 29}),
        ([[69, 30], [64, 27], [60, 29], [55, 20]], (62, 28), {64, 27, 60, 29}),
    ],
)
def test_page_and_papers_have_the_counted_sheets_and_no_others(lin, visitor, in_db, answers, sheets, means, reasons):
    score(lin, in_db, answers, sheets, averaging="trimmed")
    lin.fill_in("/rounds/1", "/rounds/1/signing")
    page, paper = visitor("feng").open(STAR).words, downloaded(lin, "/rounds/1/feedback.docx")
    assert re.search(f"{means[0]} / 70.*{means[1]} / 30.*总分.*{sum(means)}.00", page)
    assert re.search(f"指标1 ?70 ?{means[0]}.*指标2 ?30 ?{means[1]}", paper)
    for words in (page, paper):
        assert {*map(int, re.findall(r"只给(\d+)分", words))} == reasons
        assert not re.search("评委 ?[a-eA-E]", words)
    overview = load_workbook(io.BytesIO(lin.client.get("/rounds/1/results/overview.xlsx").data)).active
    assert [*overview.values][2][2:7] == (*means, 0, 0, sum(means))


def test_lost_star_stands_in_the_list_before_signing_and_heads_the_sheet(lin, visitor, in_db, answers):
    with in_db:
        add_past_star("东一", today().year - 1, 5)
        db.session.commit()
    score(lin, in_db, answers, [[60, 25]])
    move = "原五星 → 四星"
    assert (
        f"东一服务站 85.00 ★★★★ 四星 {move}，距五星差 5.00 分 东二服务站 85.00 ★★★★ 四星 距"
        in lin.open("/rounds/1").words
    )
    lin.fill_in("/rounds/1", "/rounds/1/signing")
    assert move in visitor("feng").open(STAR).words.partition("扣分项")[0]
    assert downloaded(lin, "/rounds/1/feedback.docx").count(move) == 1


def test_only_a_change_of_an_earlier_star_has_an_arrow():
    moves = [move_text(old, new) for old, new in ((3, 4), (3, 0), (3, 3), (None, 3), (0, 3), (3, None))]
    assert moves == ["原三星 → 四星", "原三星 → 未评上星级", "", "", "", ""]


@pytest.mark.parametrize(("smallest_panel", "is_warned"), [("1", True), ("3", False)])
def test_judge_is_told_who_reads_and_whether_she_can_be_recognised(lin, visitor, answers, smallest_panel, is_warned):
    lin.fill_in(upload(lin, 100), **answers | {"smallest_panel": smallest_panel})
    page = visitor(JUDGES[0]).open("/sheets/day")
    assert ("站点看得到各项平均分和扣分原因，不署名" in page, "认得出是您" in page) == (True, is_warned)
