"""The 反馈单 as an office program lays it out."""

import pytest

from tests.appraisal.office_figures.helpers import PARTS, begin, paste
from tests.appraisal.short import hand_in
from tests.support.office_suite import converted, sheets_of
from xiqiao.appraisal.round_page.papers import _fitted_table


@pytest.mark.long
def test_feedback_sheet_with_fifteen_reasons_fits_on_one_page(lin, in_db):
    title = "议事、学习、便民三类场所齐全，标识统一，正常开放"
    lines = [["实地", f"{title}{number}", "视情况给分", 10] for number in range(15)]
    begin(lin, in_db, (*PARTS[:2], *lines, *PARTS[3:]), is_rest_scaled="y")
    paste(lin, "站点\t日常考核\t加分\t减分\n东一\t85\t5\t4\n东二\t90\n西一\t60", reason="区里的通报")
    in_db(lambda: hand_in(reason="资料不全；学习室堆放杂物，没有开放；不整洁"))
    lin.fill_in("/rounds/1", "/rounds/1/advance")
    lin.fill_in("/rounds/1", "/rounds/1/signing")
    pdf = converted({"feedback.docx": lin.client.get("/rounds/1/feedback.docx").data}, "pdf")["feedback.docx"]
    assert [("评委打分135÷150×70" in sheet, "党建工作办公室" in sheet) for sheet in sheets_of(pdf)] == [
        (True, True)
    ] * 3


@pytest.mark.parametrize(
    ("row", "widths"),
    [
        (("总分", "", "86.50", "", ""), (14, 19, 14)),
        (("总分", "", "100.00", "", ""), (14, 21, 14)),
        (("1 台账", "17.5", "4.17", "13.33", ""), (16, 16, 19)),
        (("总分", "", "评委不足，没有得分", "", ""), (14, 22, 14)),
    ],
)
def test_columns_of_figures_grow_with_their_longest_figure(row, widths):
    assert _fitted_table([row], height=490).widths[1:4] == widths
