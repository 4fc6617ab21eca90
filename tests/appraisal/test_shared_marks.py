"""What stands on every sheet is corrected with a reason; after the close by the meeting's minute, to be computed anew."""

from datetime import timedelta

import pytest

from tests.appraisal.results import closed, concluded
from tests.appraisal.rounds import FIGURES, indicator, judge_of, loaded, office, recused, refused, scoring
from xiqiao.appraisal.results.computation import apply_results, compute_results
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.data_sources import DataSource
from xiqiao.appraisal.sheets.marks import begin_sheet
from xiqiao.appraisal.sheets.shared_marks import changed_figures, correct_mark
from xiqiao.core.clock import now, today

MINUTE = "纪要〔2026〕5号"


def correct(station, item, *said, login="lin", drawn_from=1):
    return correct_mark(station, item, *said, drawn_from=drawn_from, **office(login))


@pytest.fixture
def figure(in_db):
    """A round being scored, where 东一 has 6 of 12: round, station, indicator, as ids."""

    def make():
        FIGURES["东一"] = (6, 12, ("三月党员大会", "四月党课"))
        round_, (station, *_) = scoring()
        begin_sheet(station, judge_of(round_, "judge-b"), at=now())
        return round_.id, station.id, indicator(round_, "5").id

    yield in_db(make)
    FIGURES.clear()


class TestAFigure:
    def test_is_corrected_by_a_judge_and_the_drawn_one_stays_beside_it(self, figure, visitor):
        round_, station, item = figure
        judge, path = visitor("judge-b"), f"/stations/{station}/collecting"
        assert f"{path}#m{item}" in judge.open(f"/sheets/{station}")
        assert f"{path}/{item}/correction" in judge.open(path)
        form = judge.open(f"{path}/{item}/correction")
        judge.submit(form, f"{path}/{item}/correction", **{f"m{item}-entry": "20"}, status=422)
        given = {f"m{item}-entry": "20", f"m{item}-reason": "纸质记录齐全"}
        judge.submit(form, f"{path}/{item}/correction", **given, status=303)
        page = visitor("judge-c").open(path)
        for words in ("20 分", "评委b更正为 20 分：纸质记录齐全", "三会一课完成率 6/12", "10 分", "四月党课"):
            assert words in page
        assert "更正过 1 项" in visitor("lin").open(f"/rounds/{round_}/collecting")

    def test_that_changed_since_is_drawn_anew_by_the_office_while_judges_score(self, figure, visitor):
        round_, station, item = figure
        lin, judge, path = visitor("lin"), visitor("judge-b"), f"/rounds/{round_}/collecting"
        assert "重新提取" not in lin.open(path)
        FIGURES["东一"] = (9, 12, ("三月党员大会", "四月党课", "十一月支委会"))
        assert "由党建办重新提取" in judge.open(path)
        assert judge.post(f"{path}/figures").status == 403
        page = lin.open(path)
        for _ in range(2):
            lin.submit(page, f"{path}/figures", status=303)
        told = judge.open(f"/stations/{station}/collecting")
        assert "十一月支委会" in told
        assert told.html.count("系统提取") == 2, "twice is once"
        correction = f"/stations/{station}/collecting/{item}/correction"
        given = {f"m{item}-entry": "20", f"m{item}-reason": "纸质记录齐全"}
        lin.fill_in(correction, **given)
        FIGURES["东一"] = (12, 12, ())
        assert "重新提取" not in lin.open(path), "what was corrected stands"

    def test_stays_as_it_was_once_scoring_has_closed(self, figure, in_db, visitor):
        round_, station, _ = figure
        in_db(lambda: setattr(loaded(round_), "stage", Stage.DELIBERATING))
        FIGURES["东一"] = (9, 12, ())
        lin = visitor("lin")
        assert "今天的数据" not in lin.open(f"/stations/{station}/collecting")
        assert lin.post(f"/rounds/{round_}/collecting/figures").status == 409

    def test_that_another_corrected_meanwhile_shows_both(self, figure, visitor):
        _, station, item = figure
        path = f"/stations/{station}/collecting/{item}/correction"
        one, other = visitor("judge-b"), visitor("lin")
        drawn = other.open(path)
        one.fill_in(path, **{f"m{item}-entry": "18", f"m{item}-reason": "漏录两次"})
        given = {f"m{item}-entry": "20", f"m{item}-reason": "记录齐全"}
        answer = other.submit(drawn, path, **given, status=409)
        assert "漏录两次" in answer
        assert 'value="20"' in answer
        other.submit(answer, path, **given, status=303)

    def test_is_not_corrected_by_a_judge_who_stands_aside_there(self, context):
        round_, (station, *_) = scoring()
        recused(round_, station, "judge-b")
        with refused("回避"):
            correct(station, indicator(round_, "5"), "20", "记录齐全", login="judge-b")


class TestACollectedMark:
    def test_is_settled_with_the_decision(self, context):
        round_, (first, *_) = concluded()
        with refused("现在不能打分"):
            correct(first, indicator(round_, "4"), "9,1", "漏计一人", MINUTE, "周小敏")


def test_the_office_corrects_after_the_close_and_is_led_to_the_recalculation(in_db, visitor):
    def make():
        round_, (first, *_) = closed()
        return round_.id, first.id, indicator(round_, "4").id

    round_, first, item = in_db(make)
    clerk, path = visitor("zhou"), f"/stations/{first}/collecting"
    page = clerk.open(path)
    assert f"/rounds/{round_}/results/recalculation" in page
    assert "更正</a>" not in visitor("judge-b").open(path)
    visitor("judge-b").open(f"{path}/{item}/correction", status=403)
    form = clerk.open(f"{path}/{item}/correction")
    given = {"reason": "漏计一人", "second_name": "林素芬", "minute": MINUTE}
    given = {f"m{item}-entry": ["9", "1"], **{f"m{item}-{name}": words for name, words in given.items()}}
    clerk.submit(form, f"{path}/{item}/correction", **given, status=303)
    assert f"漏计一人（纪要 {MINUTE}）" in clerk.open(path)
    in_db(lambda: applied_anew(loaded(round_)))
    assert "漏计一人" in clerk.open(f"/stations/{first}/star")


def applied_anew(round_):
    made = compute_results(round_, "更正", **office())
    apply_results(made, **office())


def test_figures_are_counted_until_today(context, monkeypatch):
    round_, _ = scoring(until=today() + timedelta(days=9))
    days = []
    source = DataSource("test.rate", "", lambda units, since, until: days.append(until) or {})
    monkeypatch.setattr("xiqiao.appraisal.sheets.shared_marks.sources", lambda: {source.key: source})
    changed_figures(round_, now())
    assert days == [today()]
