"""A sheet that lacks a mark never counts: what would bring it back is refused, or scoring does not close."""

import pytest

from tests.appraisal.results.helpers import sheet_of
from tests.appraisal.rounds.helpers import (
    JUDGES,
    indicator,
    judge_of,
    loaded,
    loaded_station,
    moved_to,
    office,
    recused,
    refused,
    scoring,
    submitted,
)
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.panel.actions import dismiss_judge
from xiqiao.appraisal.panel.models import RecusalState
from xiqiao.appraisal.results.computation import compute_results
from xiqiao.appraisal.results.progress import incomplete_sheets
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.shared_marks.actions import collect_mark
from xiqiao.appraisal.sheets.inapplicable import apply_indicator_again, declare_inapplicable
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.submissions import reopen_sheet, submit_sheet, withdraw_reopening


@pytest.fixture
def station(context):
    """All have handed in the sheet of the one station, without 无障碍, which did not apply."""
    round_, (station,) = scoring("东一")
    declare_inapplicable(station, indicator(round_, "2"), "租用场地", **office())
    for login in JUDGES:
        submitted(round_, station, login)
    collect_mark(station, indicator(round_, "4"), "8,1", second_name="周小敏", **office())
    return loaded_station(station.id)


def applies_again(station, logins):
    """无障碍 is judged after all: these judges get their sheets back."""
    for login in logins:
        reopen_sheet(sheet_of(station, login), "无障碍要评", **office())
    apply_indicator_again(station, indicator(station.round, "2"), **office())


def complete(station, login):
    sheet = sheet_of(station, login)
    enter_mark(sheet, indicator(station.round, "2"), MarkEntry("A"), **office(login))
    submit_sheet(sheet, version=sheet.version, **office(login))


def test_reopening_cannot_be_undone_if_the_original_sheet_is_now_incomplete(station):
    first, *others = JUDGES
    with refused("先退回这些表"):
        applies_again(station, [])
    applies_again(station, JUDGES)
    for login in others:
        complete(station, login)
    with refused(r"没有评“无障碍”，不能恢复.*退出评审组"):
        withdraw_reopening(sheet_of(station, first), "住院", **office())
    dismiss_judge(judge_of(loaded(1), first), "住院", **office())
    assert moved_to(loaded(1), Stage.DELIBERATING)


def test_scoring_cannot_close_if_a_dismissed_recusal_leaves_a_sheet_incomplete(station):
    first, *others = JUDGES
    recused(loaded(1), station, first, is_pinned=True)
    applies_again(station, others)
    for login in others:
        complete(station, login)
    assert blockers(loaded(1)) == [], "a sheet that does not count holds nothing up"
    station.round.stage = Stage.DELIBERATING
    with refused("有没评的指标，不能计入"):
        recused(loaded(1), station, first, RecusalState.DISMISSED, is_pinned=True)
    station.round.stage = Stage.SCORING
    recused(loaded(1), station, first, RecusalState.DISMISSED, is_pinned=True)
    assert "没有评“无障碍”" in "".join(blockers(loaded(1)))
    station.state = StationState.LEFT
    assert incomplete_sheets(station.round) == []
    station.state = StationState.QUALIFIED
    for stage, refusal in ((Stage.SCORING, "评分还没有结束"), (Stage.DELIBERATING, "没有评“无障碍”")):
        station.round.stage = stage
        with refused(refusal):
            compute_results(loaded(1), "计算", **office())
    station.round.stage = Stage.SCORING
    reopen_sheet(sheet_of(station, first), "补评无障碍", **office())
    complete(station, first)
    assert blockers(loaded(1)) == []
