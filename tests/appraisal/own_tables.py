"""Rounds that begin with an uploaded table, through the pages."""

from tests.appraisal.rounds.helpers import loaded, loaded_station
from tests.appraisal.short import HEAD, file_of, stations_of
from xiqiao.appraisal.sheets.entries import save_entries
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet
from xiqiao.appraisal.sheets.queries import indicators_to_mark
from xiqiao.appraisal.sheets.submissions import submit_sheet
from xiqiao.core.clock import now
from xiqiao.core.db import db

AGAIN = "/rounds/short/rubrics/1"
BONUS = [9, "加分项", "表彰", "每获一次表彰加2分", 10]
ANSWERS = {
    "threshold_5": "90",
    "threshold_4": "80",
    "has_no_quota": "y",
    "bonus_cap": "3",
    "malus_cap": "0",
    "total_cap": "不限",
    "averaging": "plain",
    "smallest_panel": "3",
}


def upload(lin, *points, extra=(), name="考评表"):
    """Upload a table with freely scored lines of these points, and return the URL of 发起评定."""
    lines = [[number, "实地", f"指标{number}", "视情况给分", most] for number, most in enumerate(points, 1)]
    return lin.fill_in("/rounds/new", file=file_of([name], HEAD, *lines, *extra)).location


def hand_in_sheets(*sheets):
    """Let each judge of round 1 give one of these lists of points to every station. A reason names its points."""
    round_ = loaded(1)
    for judge, points in zip(round_.judges, sheets, strict=True):
        for key in stations_of(round_):
            sheet = begin_sheet(loaded_station(key), judge, at=now())
            lines = zip(indicators_to_mark(key), points, strict=True)
            entries = {indicator.id: MarkEntry(str(figure), f"只给{figure}分") for indicator, figure in lines}
            assert save_entries(sheet, entries, is_form=False, by=judge.account, at=now()) == {}
            submit_sheet(sheet, version=sheet.version, by=judge.account, at=now())
    db.session.commit()


def enter_bonus(lin, **cells):
    grid = "/rounds/1/figures"
    lin.submit(lin.fill_in(grid, status=200, act="check", reason="获奖", **cells), grid, status=303)


def close(lin):
    lin.fill_in("/rounds/1", "/rounds/1/advance")
