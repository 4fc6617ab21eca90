"""Blank score sheets to print."""

from collections.abc import Sequence
from typing import NamedTuple

from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.paper_sheets.actions import PaperSheet
from xiqiao.appraisal.rubric_files.table_reading import DEFAULT_HEADING
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import items_to_mark, reopened_ids, sheet_indicators, sheets_of
from xiqiao.appraisal.sheets.seats import stations_to_score
from xiqiao.core.authority import may, require_user
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.text.lists import grouped_rows

#: Browsers cannot reliably print more sheets at once.
MOST_SHEETS = 150


class BlankSheet(NamedTuple):
    paper: PaperSheet
    #: Each indicator with the reason why judges leave it empty, or "" if they mark it. After an objection,
    #: only the reopened ones.
    lines: list[tuple[Indicator, str]]

    @property
    def headings(self) -> dict[Indicator, str]:
        """Return the words before each title: the heading where it begins, and any subheading."""
        headings = {}
        previous = DEFAULT_HEADING
        for line, _ in self.lines:
            headings[line] = "　".join(
                filter(None, [line.heading if line.heading != previous else "", line.subheading])
            )
            previous = line.heading
        return headings

    @property
    def has_deductions(self) -> bool:
        return any(indicator.kind is IndicatorKind.DEDUCT and not why_blank for indicator, why_blank in self.lines)

    @property
    def with_other_points(self) -> list[Indicator]:
        """Return the lines with a blank for 其他分数. A line whose own blank takes points needs no second one."""
        return [
            indicator
            for indicator, _ in self.lines
            if indicator.scale.has_other_points and indicator.kind not in (IndicatorKind.MANUAL, IndicatorKind.AUTO)
        ]


def judges_to_print(round_: Round) -> list[Judge]:
    """Return the judges whose sheets this person may print. Ordinary judges may print only their own."""
    judges = round_.active_judges
    if may("read_progress", round_):
        return judges
    return [judge for judge in judges if judge.account_id == require_user().id]


def blank_sheets(round_: Round, *, judge_id: int | None, station_id: int | None) -> list[BlankSheet]:
    """Return the sheets that this person may print: all, or those of one judge or station. Raises RuleBroken."""
    refuse(round_.why_not("没有评分表可以打印", unless=round_.switches.scores or round_.switches.corrects))
    judges = [judge for judge in judges_to_print(round_) if judge_id in (None, judge.id)]
    indicators = sheet_indicators(round_)
    ids_to_mark = grouped_rows(db.session.execute(items_to_mark(round_.id)))
    begun = db.session.scalars(sheets_of(round_).where(ScoreSheet.is_effective)).all()
    returned = {(sheet.judge_id, sheet.station_id): sheet for sheet in begun if sheet.is_draft and sheet.is_returned}
    submitted = {(sheet.judge_id, sheet.station_id) for sheet in begun if not sheet.is_draft}
    sheets = []
    for judge in judges:
        for station in stations_to_score(judge):
            if station_id in (None, station.id):
                sheet = returned.get((judge.id, station.id))
                opened_ids = reopened_ids(sheet) if sheet else set()
                lines = [
                    (indicator, _why_blank(indicator, station, ids_to_mark[station.id]))
                    for indicator in indicators
                    if not opened_ids or indicator.id in opened_ids
                ]
                sheets.append(BlankSheet(PaperSheet(station, judge, sheet, all_copies=()), lines))
    if not sheets:  # worded for the usual cause, a filter by judge and station
        raise RuleBroken("这位评委在这个站点不打分（回避、未到站或由别的组评），没有评分表。")
    if not round_.switches.scores:  # only returned sheets can still be typed
        sheets = [blank for blank in sheets if blank.paper.sheet]
    sheets = [blank for blank in sheets if not blank.paper.stays_on_screen]
    if not sheets:
        raise RuleBroken("所选的评委和站点没有要重评的纸质评分表。在手机或电脑上提交过的，退回以后请本人在原处重评。")
    if station_id is None:
        sheets = [blank for blank in sheets if (blank.paper.judge.id, blank.paper.station.id) not in submitted]
        refuse(None if sheets else "这些评分表都已经提交，不用再打印。")
    if len(sheets) > MOST_SHEETS:
        raise RuleBroken(f"一共 {len(sheets)} 张，一次最多打印 {MOST_SHEETS} 张。请选一位评委或者一个站点。")
    return sheets


def _why_blank(indicator: Indicator, station: Station, ids_to_mark: Sequence[int]) -> str:
    """Return why judges write nothing for the indicator, or "" if its id is among `ids_to_mark`."""
    if indicator.id in ids_to_mark:
        return ""
    declaration = station.inapplicable.get(indicator.id)
    if declaration:
        return f"不适用：{declaration.reason}"
    return "统一核查项，不用填" if indicator.is_collected else "系统数据，不用填"
