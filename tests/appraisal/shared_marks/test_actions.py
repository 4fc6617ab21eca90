"""What stands on every sheet is corrected with a reason; after the close by the meeting's minute, to be computed anew."""

import pytest
from sqlalchemy.orm.attributes import set_committed_value

from tests.appraisal.results.helpers import MINUTE, closed, recomputed
from tests.appraisal.rounds.helpers import (
    FIGURES,
    indicator,
    judge_of,
    loaded,
    office,
    planned,
    recused,
    refused,
    scoring,
)
from tests.support.cast import person
from tests.support.days import soon
from xiqiao.appraisal.models import Inapplicable
from xiqiao.appraisal.panel.actions import appoint_judge
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import Gathering
from xiqiao.appraisal.shared_marks.actions import collect_mark, correct_mark, other_collectors
from xiqiao.appraisal.shared_marks.system_figures import changed_figures, figures_fingerprint
from xiqiao.appraisal.sheets.marks import begin_sheet
from xiqiao.appraisal.sheets.models import SharedMark, SharedOrigin
from xiqiao.appraisal.sheets.queries import indicators_to_mark, shared_marks
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.organisation.data_sources import DataSource

CORRECTION = "/stations/1/collecting/5/correction"
FULL_POINTS = {"m5-entry": "20", "m5-reason": "纸质记录齐全"}


@pytest.fixture
def figure(in_db):
    """Round 1 is being scored, and station 1 has 6 of 12 for indicator 5."""
    FIGURES["东一"] = (6, 12, ("三月党员大会", "四月党课"))
    with in_db:
        round_, (station, *_) = scoring()
        begin_sheet(station, judge_of(round_, "judge-b"), at=now())


class TestAFigure:
    def test_judge_can_correct_a_system_figure_and_the_original_stays_visible(self, figure, visitor):
        judge, path = visitor("judge-b"), "/stations/1/collecting"
        assert f"{path}#m5" in judge.open("/sheets/1")
        assert CORRECTION in judge.open(path)
        judge.fill_in(CORRECTION, **{"m5-entry": "20"}, status=422)
        judge.fill_in(CORRECTION, **FULL_POINTS)
        page = visitor("judge-c").open(path)
        for words in ("20 分", "评委b更正为 20 分：纸质记录齐全", "三会一课完成率 6/12", "10 分", "四月党课"):
            assert words in page
        assert "更正过 1 项" in visitor("lin").open("/rounds/1/collecting")

    def test_office_can_refresh_a_changed_system_figure_during_scoring(self, figure, visitor):
        lin, judge, path = visitor("lin"), visitor("judge-b"), "/rounds/1/collecting"
        assert "重新提取" not in lin.open(path)
        FIGURES["东一"] = (9, 12, ("三月党员大会", "四月党课", "十一月支委会"))
        assert "系统数据提取以后又有变动：东一服务站。由党建办重新提取" in judge.open(path)
        assert judge.post(f"{path}/figures").status == 403
        page = lin.open(path)
        assert "请看过再办" in lin.submit(page, f"{path}/figures", status=409, seen=None)
        for _ in range(2):
            lin.submit(page, f"{path}/figures", status=303)
        told = judge.open("/stations/1/collecting")
        for words in ("十一月支委会", "完成率 9/12", "15 分"):
            assert words in told
        assert told.html.count("系统提取") == 2, "twice is once"
        lin.fill_in(CORRECTION, **FULL_POINTS)
        FIGURES["东一"] = (12, 12, ())
        assert "重新提取" not in lin.open(path), "what was corrected stands"

    def test_judges_mark_a_system_indicator_only_if_it_has_no_system_figure(self, figure, context):
        db.session.add(
            SharedMark(station_id=1, indicator_id=4, number=1, origin=SharedOrigin.DATA, by_name="", at=now())
        )
        assert [each.number for each in indicators_to_mark(1)] == ["1", "2", "3"]

    def test_system_figure_is_frozen_once_scoring_has_closed(self, figure, in_db, visitor):
        in_db(lambda: setattr(loaded(1), "stage", Stage.DELIBERATING))
        FIGURES["东一"] = (9, 12, ())
        lin = visitor("lin")
        assert "系统数据提取以后又有变动" not in lin.open("/rounds/1/collecting")
        assert "完成率 6/12" in lin.open("/stations/1/collecting")
        assert "评分已经结束" in lin.post("/rounds/1/collecting/figures", status=409, seen=figures_fingerprint([]))

    def test_concurrent_correction_of_a_figure_shows_both_values(self, figure, visitor):
        lin = visitor("lin")
        rendered = lin.open(CORRECTION)
        visitor("judge-b").fill_in(CORRECTION, **{"m5-entry": "18.37", "m5-reason": "漏录两次"})
        response = lin.submit(rendered, CORRECTION, **FULL_POINTS, status=409)
        assert "漏录两次" in response
        assert 'value="20"' in response
        lin.submit(response, CORRECTION, status=303)

    def test_figure_correction_is_refused_for_a_recused_judge_or_without_data(self, context):
        round_, (station, *_) = scoring()
        recused(round_, station, "judge-b")
        for login, refusal in (("judge-b", "回避"), ("lin", "没有系统数据")):
            with refused(refusal):
                correct_mark(station, indicator(round_, "5"), "20", reason="记录齐全", version=1, **office(login))


class TestACollectedMark:
    def test_collected_mark_is_entered_once_by_two_people_and_shown_on_every_sheet(self, figure, app, visitor):
        path = "/stations/1/collecting"
        office, judge, action = visitor("lin"), visitor("judge-c"), f"{path}/4"
        page, old_page = office.open(path), judge.open(path)
        assert {"周小敏", "评委a"} <= {each.get("value") for each in page.document.all("option")}
        given = {"m4-entry": ["8", "1"], "m4-note": "在村口访问"}
        assert "请写明另一位采集人" in office.submit(page, action, **given, status=422)
        office.submit(page, action, **given, **{"m4-second_name": "周小敏"}, status=303)
        with app.app_context():
            assert (shared_marks(1)[4].entry, shared_marks(1)[4].note) == ("8,1", "在村口访问")
        assert "周小敏" in visitor("judge-b").open("/sheets/1")
        other = {"m4-entry": ["6", "3"], "m4-second_name": "周小敏"}
        late = judge.submit(old_page, action, **other, status=422)
        assert "已由林素芬、周小敏录入" in late
        assert 'value="6"' in late
        assert f"{action}/correction" in late
        assert f'action="{action}"' not in judge.open(path)

    def test_second_collector_must_be_from_the_office_or_this_panel(self, context):
        round_, (station, *_) = scoring()
        appoint_judge(planned(title="另一轮"), person("gu"), background="", is_chair=False, **office())
        disabled = person("judge-c")
        disabled.disabled_at, disabled.disabled_reason = now(), "调离"
        recused(round_, station, "judge-d")
        assert set(other_collectors(station, person("lin"), today())) == {"周小敏", "评委a", "评委b", "评委e"}

    def test_missing_collected_mark_cannot_be_corrected(self, figure, visitor, in_db):
        assert "还没有录入" in visitor("lin").open("/stations/1/collecting/4/correction", status=409)
        in_db(lambda: db.session.add(Inapplicable(station_id=1, indicator_id=4, reason="新站", by_name="林", at=now())))
        assert "满意度" not in visitor("lin").open("/stations/1/collecting")

    def test_corrected_collected_mark_must_match_the_steps_of_its_scale(self, context):
        round_, (station, *_) = scoring()
        item = indicator(round_, "3")
        set_committed_value(item, "gathering", Gathering.COLLECTED)
        collect_mark(station, item, "3", second_name="周小敏", **office())
        with refused("0.5 分一档"):
            correct_mark(station, item, "3.37", reason="录错了", second_name="周小敏", version=1, **office())


def test_office_can_correct_a_shared_mark_after_closing_and_then_recompute(in_db, visitor):
    in_db(closed)
    clerk, path = visitor("zhou"), "/stations/1/collecting"
    assert "/rounds/1/results/recalculation" in clerk.open(path)
    assert "更正</a>" not in visitor("judge-b").open(path)
    visitor("judge-b").open(f"{path}/4/correction", status=403)
    given = {"m4-entry": ["9", "1"], "m4-reason": "漏计一人", "m4-second_name": "林素芬", "m4-minute": MINUTE}
    clerk.fill_in(f"{path}/4/correction", **given)
    assert f"漏计一人（纪要 {MINUTE}）" in clerk.open(path)
    in_db(recomputed)
    assert "漏计一人" in clerk.open("/stations/1/star")


def test_system_figures_are_counted_only_up_to_today(context, monkeypatch):
    round_, _ = scoring(until=soon(9))
    days = []
    source = DataSource("test.rate", "", lambda units, since, until: days.append(until) or {})
    monkeypatch.setattr("xiqiao.appraisal.shared_marks.system_figures.registered_sources", lambda: {source.key: source})
    changed_figures(round_, now())
    assert days == [today()]


def test_rubric_page_explains_that_it_is_locked_because_system_data_were_fetched(visitor, in_db):
    in_db(scoring)
    assert "提取了系统数据" in visitor("lin").open("/rounds/1/table")
