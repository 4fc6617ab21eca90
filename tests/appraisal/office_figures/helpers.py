"""A round whose score has parts: 日常考核 by the office, the visit by three judges, 加分 and 减分."""

import io
from pathlib import Path

from tests.appraisal.short import chosen, file_of, people_and_places

GRID = "/rounds/1/figures"
#: Rows 2 to 6 of the file become the indicators 1 to 5. Judges give 63 of the 70 points.
PARTS = (
    ["考核项目", "考核内容", "评分标准", "分值", "采集方式"],
    ["日常考核", "季度考核", "按四个季度平均分的30%计入", 30, "统一核查"],
    ["实地考评", "阵地", "视情况给分", 70],
    ["加分项", "创新工作", "做法在区里推广的加5分，在市里推广的加10分", 10],
    ["减分项", "被通报", "每被通报一次减4分", 20],
    ["一票否决", "安全事故", "发生安全责任事故", 0],
)


def begin_page(lin, in_db, rows=PARTS):
    """Upload a table. Return the address of the page that begins a round, and the ticks for stations and judges."""
    in_db(people_and_places)
    return lin.post("/rounds/short", status=303, file=file_of(*rows)).location, in_db(chosen)


def begin(lin, in_db, rows=PARTS, **fields):
    address, ticks = begin_page(lin, in_db, rows)
    lin.fill_in(address, **ticks, **fields)


def paste(lin, text, **fields):
    """Paste rows, check and save them. Return the page that follows."""
    checked = lin.fill_in(GRID, status=200, pasted=text, act="check")
    return lin.open(lin.submit(checked, GRID, status=303, **fields).location)


def parts_page(lin, in_db):
    """Upload a table of 70 + 20 + 10 points and give its lines their roles. Return address, page and ticks."""
    in_db(people_and_places)
    file = io.BytesIO(Path(__file__).with_name("parts.xlsx").read_bytes()), "parts.xlsx"
    page = lin.post("/rounds/short", file=file)
    address = page.location or lin.submit(page, "/rounds/new", status=303).location
    roles = {"role_11": "office", "role_12": "office", "role_13": "bonus", "role_14": "bonus", "role_15": "malus"}
    return address, lin.fill_in(address, status=200, act="stay", is_rest_scaled="y", **roles), in_db(chosen)
