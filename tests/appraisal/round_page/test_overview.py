"""得分一览表 and 成绩汇总, as a program reads them that does not calculate."""

import io
from datetime import timedelta

import time_machine
from openpyxl import load_workbook

from tests.appraisal.office_figures.helpers import PARTS, begin, paste
from tests.appraisal.results.helpers import adjusted, adjustment, announced, closed, recomputed
from tests.appraisal.rounds.helpers import add_past_star, loaded, loaded_station, office
from tests.appraisal.short import all_handed_in, hand_in
from tests.imports.staged import staged_rows, taken_in
from tests.support.log import logged
from xiqiao.appraisal.results.adjustments import make_adjustment
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.sign_offs.signed_lists import sign_list
from xiqiao.core.clock import now, today

OVERVIEW = "/rounds/1/results/overview.xlsx"
POINTS = {"东一": ["5"] * 5, "东二": ["30", "29", "28", "30", "10"], "西一": ["20"] * 5}


def sheets(reader, path=OVERVIEW):
    return [list(sheet.values) for sheet in load_workbook(io.BytesIO(reader.open(path).response.data), data_only=True)]


def parts(reader):
    """Return the header, the rows and the footer's text."""
    ((_, heads, *rows),) = sheets(reader)
    gap = rows.index((None,) * len(heads))
    return heads, rows[:gap], "\n".join(row[0] for row in rows[gap + 1 :])


def test_overview_has_plain_numbers_in_the_order_of_the_villages(lin, in_db):
    with in_db:
        closed(POINTS)
        add_past_star("东二", today().year - 2, 4)
        adjusted(loaded_station(2))
        make_adjustment(loaded_station(3), **adjustment(AdjustmentKind.VETO, points=None), **office())
    lin.open(OVERVIEW, 409)
    assert "下载得分一览表" not in lin.open("/rounds/1/results")
    in_db(recomputed)
    heads, rows, _ = parts(lin)
    assert (heads[:2], heads[-6:]) == (("村（社区）", "站点"), ("加分", "减分", "得分", "星级", "原星级", "备注"))
    assert [(*row[:2], row[4], row[-5], *row[-2:]) for row in rows] == [
        ("樵东村", "东一服务站", 5, 0, None, None),
        ("樵东村", "东二服务站", 29, 2, "四星", None),  # without the highest and the lowest judge
        ("樵西村", "西一服务站", 20, 0, None, "一票否决"),
    ]
    assert all(sum(row[2:-6]) + row[-6] - row[-5] == row[-4] for row in rows)
    assert "得分一览表" in in_db(lambda: logged("access."))[-1]
    summary = sheets(lin, "/rounds/1/results/summary.xlsx")[0]
    assert {row[0]: row[6] for row in summary[1:] if row[1]} == {row[1]: row[-4] for row in rows}


def test_overview_is_signed_only_while_the_signature_covers_its_results(lin, in_db):
    in_db(closed)
    assert sheets(lin)[0][0][0].endswith("（未签字）")
    with in_db:
        round_ = loaded(1)
        round_.signed_on, round_.signed_by_name, round_.signed_number = today(), "林素芬", valid_set(round_).number
    assert "（已签字，" in sheets(lin)[0][0][0]
    in_db(lambda: adjusted(loaded_station(1)))
    assert sheets(lin)[0][0][0].endswith("（签字以后有改动，未重新签字）")


def test_overview_does_not_call_scores_signed_that_changed_under_the_same_stars(lin, in_db):
    with in_db:
        all_handed_in()
    lin.fill_in("/rounds/1", "/rounds/1/advance")
    in_db(lambda: sign_list(loaded(1), today(), **office()))
    assert "（已签字，" in sheets(lin)[0][0][0]
    in_db(lambda: adjusted(loaded_station(1), points="0.5"))
    assert sheets(lin)[0][0][0].endswith("；此后重新计算过，星级未变，得分未重新签字）")


def test_overview_says_that_results_changed_during_the_notice(lin, visitor, in_db):
    in_db(announced)
    assert sheets(lin)[0][0][0].endswith("（已签字，公示中）")
    with time_machine.travel(now() + timedelta(days=30)):
        assert sheets(visitor("lin"))[0][0][0] == "西樵镇2026年星级评定得分一览表（已签字，公示已期满，待定级）"
    lin = visitor("lin")
    in_db(lambda: adjusted(loaded_station(1)))
    assert sheets(lin)[0][0][0].endswith("（公示以后有改动，改动未签字）")


def test_round_links_to_an_overview_whose_footer_converts_a_split_table(lin, in_db):
    begin(lin, in_db, [*PARTS[:2], ["实地考评", "阵地", "视情况给分", 90]], role_2="office", is_rest_scaled="y")
    paste(lin, "东一服务站\t27\n东二服务站\t27\n西一服务站\t27")
    in_db(hand_in)
    lin.fill_in("/rounds/1", "/rounds/1/advance")
    assert OVERVIEW in lin.open("/rounds/1")
    _, rows, footer = parts(lin)
    assert rows[0][2:7] == (27, 81, 0, 0, 90)
    assert "（C 列）：满分 30，权重 30，系数 100%。\n注：“阵地”（D 列）：满分 90，权重 70，系数 7/9。" in footer


def test_import_of_stars_reads_every_station_of_the_overview_and_no_note(lin, in_db):
    in_db(closed)
    content = lin.open(OVERVIEW).response.data
    with in_db:
        rows = staged_rows(taken_in(content, "一览表.xlsx", "star_history"))
        assert [row.title for row in rows] == ["东一服务站", "东二服务站", "西一服务站"]
