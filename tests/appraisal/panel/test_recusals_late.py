"""回避 and 不适用 that come to light late: while judges score, and by the meeting's minute once scoring has closed."""

from tests.appraisal.results.helpers import closed, concluded, decided
from tests.appraisal.rounds.helpers import indicator, office, recused, refused, scoring, submitted
from xiqiao.appraisal.panel.models import RecusalState
from xiqiao.appraisal.results.computation import changes_between, compute_results
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.inapplicable import apply_indicator_again, declare_inapplicable, why_not_apply_again

MINUTE = "纪要〔2026〕5号"


def recuse(round_, station, state=RecusalState.UPHELD):
    recused(round_, station, "judge-e", state, is_pinned=True, minute=MINUTE)


class TestARecusalAfterTheClose:
    def test_late_recusal_takes_effect_when_results_are_recomputed(self, context):
        round_, (first, *_) = decided()
        results = valid_set(round_)
        recuse(round_, first)
        assert "请重新计算" in "".join(blockers(round_))
        made = compute_results(round_, "异议成立", **office())
        change = changes_between(results.id, made.id)[0]
        assert (change.name, change.old.published, change.new.published) == ("东一服务站", 97.5, 97.75)
        recuse(round_, first, state=RecusalState.DISMISSED)
        assert compute_results(round_, "查无此事", **office()).digest == results.digest


class TestAnIndicatorThatDoesNotApply:
    def test_indicator_excluded_after_scoring_changes_the_score_on_recomputation(self, context):
        round_, (first, *_) = decided()
        item = indicator(round_, "2")
        declare_inapplicable(first, item, "站点在二楼", minute=MINUTE, **office())
        results = compute_results(round_, "异议成立", **office())
        change = changes_between(valid_set(round_).id, results.id)[0]
        assert change.new.published < change.old.published
        apply_indicator_again(first, item, **office())
        assert compute_results(round_, "登记错了", **office()).digest == valid_set(round_).digest

    def test_indicator_without_marks_cannot_be_made_applicable_again_after_closing(self, context):
        round_, (first, second) = scoring("东一", "东二")
        declare_inapplicable(second, indicator(round_, "2"), "没有台阶", **office())
        submitted(round_, second, "judge-b")
        assert why_not_apply_again(first, indicator(round_, "2")) is None
        assert why_not_apply_again(first, indicator(round_, "4")) is None
        round_.stage = Stage.DELIBERATING
        assert "没有采集过" in why_not_apply_again(first, indicator(round_, "4"))

    def test_applicability_and_recusals_are_frozen_after_the_decision(self, context):
        round_, (first, *_) = concluded()
        for action in (
            lambda: declare_inapplicable(first, indicator(round_, "2"), "x", minute=MINUTE, **office()),
            lambda: apply_indicator_again(first, indicator(round_, "2"), **office()),
            lambda: recuse(round_, first),
        ):
            with refused("“定级”阶段"):
                action()


def test_late_recusal_or_excluded_indicator_requires_a_reference_to_meeting_minutes(in_db, lin, visitor):
    in_db(closed)
    path = "/stations/1/inapplicable"
    assert "会议纪要编号" in lin.fill_in(path, indicator_id="2", reason="站点在二楼", status=422)
    lin.fill_in(path, indicator_id="2", reason="站点在二楼", minute=MINUTE)
    assert f"站点在二楼（纪要 {MINUTE}）" in lin.open("/stations/1")
    panel, path = "/rounds/1/panel", "/rounds/1/panel/recusals/new"
    assert path in lin.open(panel)
    lin.fill_in(path, judge_id="5", stations="1", kind="relative", reason="站长是其兄", minute=MINUTE)
    assert f"站长是其兄（纪要 {MINUTE}）" in lin.open(panel)
    assert "会议纪要编号" in lin.fill_in(f"{panel}/recusals/1", status=422, state="dismissed")
    lin.fill_in(f"{panel}/recusals/1", state="dismissed", reason="查无此事", minute="6号")
    assert "近亲属：查无此事（纪要 6号） 不回避 （林素芬认定）" in lin.open(panel).words
    assert "申报回避" not in visitor("judge-b").open(panel)
