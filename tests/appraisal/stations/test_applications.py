"""申报: self-scores, 不适用, drafts that come late, and who sees which station."""

from dataclasses import replace

from tests.appraisal.applications import applying, fill
from tests.appraisal.rounds.helpers import LINES, indicator, moved_to, office, refused, rubric_made
from tests.support.cast import person
from tests.support.helpers import cases
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.policy import visible_stations
from xiqiao.appraisal.queries import judged_stations
from xiqiao.appraisal.rounds.blockers import stage_warnings
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rounds.table_corrections import why_not_change_figures
from xiqiao.appraisal.sheets.inapplicable import apply_indicator_again, declare_inapplicable, optional_indicators
from xiqiao.appraisal.stations.actions import move_many, move_station
from xiqiao.appraisal.stations.self_scores import applicable_indicators, headings_of, self_totals, write_note
from xiqiao.core.db import db

SEEN = """
    lin   | 东一 东二 西一
    ji    | 东一 东二 西一
    liang | 东一 东二
    jie   | 西一
    feng  | 东一
    mai   |
    gu    |
    axi   |
"""


class TestSelfScores:
    def test_self_scores_distinguish_zero_from_empty(self, context):
        round_, (station,) = applying("东一")
        for points in ("5", None, None):
            fill(station, round_, {"1": "0", "2": points})
            write_note(station, "新建", version=station.version, by=person("feng"))
        assert station.version == 4, "saving the same again is no change"
        assert self_totals([station]) == {station.id: 0}
        assert headings_of(station)[0].missing == 1
        assert "只能改错字" in why_not_change_figures(round_)

    def test_self_scores_of_a_submitted_application_are_locked_until_it_is_returned(self, context):
        round_, (station,) = applying("东一")
        move_station(station, StationState.APPLIED, **office("feng"))
        with refused("待村审核"):
            fill(station, round_, {"1": "18"})
        with refused("待村审核"):
            write_note(station, "补充", version=station.version, by=person("feng"))
        move_station(station, StationState.RETURNED, opinion="请补", **office("liang"))
        fill(station, round_, {"1": "18"})
        move_station(station, StationState.WITHDRAWN, **office("feng"))

    def test_self_scores_skip_inapplicable_indicators(self, context):
        round_, (station, other) = applying("东一", "东二")
        for each in (station, other):
            fill(each, round_, {"1": "18", "2": "20"})
        declare_inapplicable(station, indicator(round_, "2"), "没有台阶", **office())
        db.session.flush()
        assert (headings_of(station)[0].missing, headings_of(station)[0].total) == (0, 18)
        assert list(self_totals([station, other]).values()) == [18, 38]
        assert [each.number for each in applicable_indicators(station)] == ["1", "3", "4", "5"]
        assert [len(optional_indicators(each)) for each in (station, other)] == [0, 1]
        assert (station.version, station.inapplicable[indicator(round_, "2").id].by_name) == (3, "林素芬")
        with refused("没有登记为不适用"):
            apply_indicator_again(other, indicator(round_, "2"), **office())
        with refused("没有写明"):
            declare_inapplicable(other, indicator(round_, "1"), "没有标识", **office())

    def test_last_applicable_indicator_cannot_be_declared_inapplicable(self, context):
        rubric = rubric_made(*(replace(line, is_optional=True) for line in LINES), name="都可不适用")
        round_, (station,) = applying("东一", rubric=rubric)
        for number in "1234":
            declare_inapplicable(station, indicator(round_, number), "正在装修", **office())
        with refused("至少要留一项"):
            declare_inapplicable(station, indicator(round_, "5"), "正在装修", **office())


def test_draft_application_can_be_submitted_late_until_scoring_begins(context):
    round_, (second, first) = applying("东二", "东一")
    assert "东一服务站、东二服务站的申报还是草稿" in "".join(stage_warnings(moved_to(round_, Stage.SCREENING)))
    move_station(first, StationState.APPLIED, **office("feng"))  # still possible
    with refused("不能改为“参评”"):
        move_station(first, StationState.QUALIFIED, **office())
    with refused("合起来最多"):
        move_station(first, StationState.RETURNED, opinion="字" * 300, vetoes=["事故"], **office())
    move_many([first], is_pass=True, opinion="", **office())
    with refused("“评分”阶段，申报材料不能再改"):
        fill(second, moved_to(round_, Stage.SCORING), {"1": "18"})
    with refused("“评分”阶段，不能改为“待镇初审”"):
        move_station(first, StationState.REVIEWED, opinion="勾错站点", **office())
    move_station(second, StationState.QUALIFIED, **office())  # the office may still admit it
    assert judged_stations(round_) == [first, second]


def test_each_role_sees_only_the_stations_that_it_is_allowed_to_see(context):
    applying("东一", "东二", "西一")
    for login, seen in cases(SEEN):
        stations = db.session.scalars(visible_stations(person(login)))
        assert [station.unit.short_name for station in stations] == seen.split(), login
