"""A round from preparation to results: what stands against each step, and what the results come to."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from tests.appraisal.applications import applying, fill
from tests.appraisal.practice import written
from tests.appraisal.results import announced, closed, concluded
from tests.appraisal.rounds import (
    FIGURES,
    LINES,
    account,
    all_submitted,
    at_hand,
    entered,
    indicator,
    judge_of,
    loaded,
    moved_to,
    office,
    place_of,
    planned,
    recused,
    refused,
    rubric_made,
    scoring,
)
from xiqiao.appraisal.models import Round, StationState
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rounds.begin_defaults import year_to_judge
from xiqiao.appraisal.rounds.blockers import blockers, stage_warnings
from xiqiao.appraisal.rounds.lifecycle import advance, go_back, resume_round, stop_round
from xiqiao.appraisal.rounds.models import RecusalState
from xiqiao.appraisal.rounds.panel import dismiss_judge
from xiqiao.appraisal.rounds.planning import free_title
from xiqiao.appraisal.rounds.schedule import steps_of
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rounds.table_corrections import (
    correct_table,
    correct_words,
    last_reworded_round,
    why_not_change_figures,
)
from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.indicators import Scale
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.appraisal.rubrics.versions import make_rubric, table_warnings
from xiqiao.appraisal.sheets.queries import shared_marks
from xiqiao.appraisal.sheets.shared_marks import collect_mark, correct_mark
from xiqiao.appraisal.stations import admit_places, enter_station, move_station
from xiqiao.core.clock import now
from xiqiao.core.exceptions import Outdated


def changed(line, **changes):
    return DraftLine(**{**line.__dict__, **changes})


def on(round_, **more):
    return advance(round_, drawn_from=round_.version, **office(), **more)


class TestARubric:
    def test_is_named_by_all_that_it_says(self, context):
        first = rubric_made()
        reworded = rubric_made(changed(LINES[0], text="每处扣半分"), *LINES[1:], name="改了措辞")
        rescaled = rubric_made(changed(LINES[0], scale=Scale(Decimal(20), per=Decimal(1))), *LINES[1:], name="改了分值")
        assert len({first.digest, reworded.digest, rescaled.digest}) == 3
        assert first.structure == reworded.structure != rescaled.structure

    def test_the_same_table_is_no_second_version(self, context):
        assert make_rubric(Category.STATION, "又一份", LINES, source="文件", **office()) is rubric_made()

    @pytest.mark.parametrize(
        ("lines", "word"),
        [
            ((), "是空的"),
            ((changed(LINES[0], scale=Scale(Decimal(100), per=Decimal(101))),), "每次不能多于"),
            (LINES[:4], "加起来是 80"),
            ((*LINES[:4], changed(LINES[4], number="1")), "序号“1”出现了 2 次"),
            ((*LINES[:2], changed(LINES[2], scale=Scale(Decimal(30))), *LINES[3:]), "还没有定怎么给分"),
        ],
    )
    def test_that_cannot_be_judged_by_is_refused_in_words(self, context, lines, word):
        with refused(word):
            make_rubric(Category.STATION, "有毛病", lines, source="文件", **office())

    def test_is_doubted_by_what_data_weigh_and_not_by_their_points(self):
        heavy = (changed(LINES[4], weight=Decimal(60)),)
        assert "占 60 分" in "".join(table_warnings(heavy))
        light = (changed(LINES[4], scale=Scale(Decimal(100), step=Decimal(1), source="x"), weight=Decimal(10)),)
        assert list(table_warnings(light)) == []


def back(round_):
    return go_back(round_, drawn_from=round_.version, **office())


class TestClosingTheApplications:
    def test_needs_somebody_who_applied(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        with refused("还没有站点申报"):
            on(round_)
        (station,) = entered(round_, "东一", state=StationState.APPLIED)
        with refused("已经在这一轮里"):
            entered(round_, "东一")
        move_station(station, StationState.WITHDRAWN, **office("feng"))
        assert blockers(round_) == ["还没有站点申报。"]

    def test_is_taken_back_for_who_applies_late_and_the_rules_until_somebody_applied(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        assert back(round_) is Stage.PREPARING
        for action in (lambda: entered(round_, "东一"), lambda: written(round_)):
            with refused("申报"):
                action()
        on(round_)
        written(round_)
        with refused("先删除样例"):
            back(round_)
        entered(round_, "东一")
        with refused("已经有站点申报"):
            back(round_)
        on(round_)
        with pytest.raises(Outdated):
            go_back(round_, drawn_from=round_.version - 1, **office())
        later = office(at=now() + timedelta(days=2))
        assert go_back(round_, drawn_from=round_.version, **later) is Stage.APPLYING
        assert round_.stage_since == later["at"]
        moved_to(round_, Stage.SCORING)
        with refused("不能退回"):
            back(round_)


def test_a_round_is_not_held_up_by_what_another_has(context):
    other, (draft,) = applying("东一")
    fill(draft, other, {"1": "18"})
    written(other)
    recused(other, *entered(other, "东二"), "judge-b", state=RecusalState.PROPOSED)
    round_ = moved_to(planned(title="另一轮"), Stage.APPLYING)
    assert (why_not_change_figures(round_), blockers(round_)) == (None, ["还没有站点申报。"])
    assert (back(round_), round_.version) == (Stage.PREPARING, 3)
    entered(moved_to(round_, Stage.APPLYING), "西一")
    on(round_)
    assert (blockers(round_), stage_warnings(round_)) == ([], [])
    other.wording = {1: ("门牌", "")}
    assert [last_reworded_round(key) for key in (other.rubric_id, 0)] == [other, None]
    round_.wording = other.wording
    assert last_reworded_round(other.rubric_id) is round_
    with refused("只能改错字"):
        correct_table(other, LINES, drawn_from=other.version, **office())


class TestStations:
    def test_that_were_forgotten_are_added_by_the_office_while_judges_score(self, context):
        FIGURES["东二"] = (6, 12, ())
        round_, (station,) = scoring("东一")
        (late,) = admit_places(round_, [place_of("东二")], **office())
        round_, (station, late) = at_hand(round_.id, [station.id, late.id])
        assert shared_marks(late.id)[indicator(round_, "5").id].points == 10
        all_submitted(round_, [station, late])
        assert blockers(round_) == []


class TestBeginningToScore:
    def test_wants_stations_and_a_panel(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        enter_station(round_, place_of("东一"), **office())
        moved_to(round_, Stage.SCREENING)
        for judge in round_.judges[:3]:
            dismiss_judge(judge, "出差", **office())
        parts = {blocker: blocker.part for blocker in blockers(round_)}
        assert parts == {"还没有参评的站点。": "stations", "评委有 2 人，至少要 3 人。": "panel"}

    def test_wants_every_application_settled(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        entered(round_, "东一")
        (station,) = entered(round_, "东二", state=StationState.APPLIED)
        moved_to(round_, Stage.SCREENING)
        for station.state in (StationState.APPLIED, StationState.REVIEWED, StationState.RETURNED):
            assert blockers(round_) == [f"还有 1 个站点的申报在“{station.state.label}”。"]


class TestAStationWithTooFewJudges:
    def test_is_named_before_scoring_begins_and_bars_nothing(self, context):
        round_ = moved_to(planned(), Stage.APPLYING)
        _, second = entered(round_, "东一", "东二")
        for login in ("judge-b", "judge-c"):
            recused(round_, second, login)
        assert stage_warnings(moved_to(round_, Stage.SCREENING)) == []
        recused(round_, second, "judge-d")
        assert stage_warnings(round_) == ["东二服务站的评委不足 3 名，不出分。可以聘请或者加派评委。"]
        assert blockers(round_) == []


class TestWhatIsCollected:
    def test_names_another_of_the_panel_or_the_office_who_does_not_stand_aside(self, context):
        round_, (station,) = scoring("东一")
        recused(round_, station, "judge-b")
        item = indicator(round_, "4")
        common = {"by": account("lin"), "at": now()}
        dismiss_judge(judge_of(round_, "judge-d"), "调离", **office())
        for second in ("林素芬", "冯月好", "评委b", "评委d"):
            with refused("另一位采集人"):
                collect_mark(station, item, "8,1", second_name=second, **common)
        assert "还差 1 项集体采集：东一服务站 1。" in blockers(round_)
        for wrong, by, words in ((item, "judge-b", "回避"), (indicator(round_, "3"), "lin", "不是集体采集")):
            with refused(words):
                collect_mark(station, wrong, "8,1", second_name="周小敏", **office(by))
        assert collect_mark(station, item, "8,1", second_name="周小敏", **common).points == Decimal("8.5")
        with refused("另一位采集人"):
            correct_mark(station, item, "9,1", reason="漏计", second_name="林素芬", drawn_from=1, **common)
        with refused("已由林素芬、周小敏录入。录错了的，请点“更正”"):
            collect_mark(station, item, "9,1", second_name="评委c", **common)

    def test_nothing_due_is_no_data_and_not_a_zero(self, context):
        FIGURES["东一"] = (0, 0, ())
        round_, (station,) = scoring("东一")
        assert shared_marks(station.id)[indicator(round_, "5").id].points is None


class TestStopping:
    def test_is_refused_from_a_stale_page_and_after_the_decision(self, context):
        round_, _ = concluded()
        for version, words in ((0, "改过"), (round_.version, "不能终止")):
            with refused(words):
                stop_round(round_, "改期", drawn_from=version, **office())
        with refused("没有下一个阶段"):
            on(round_)
        with refused("指标表不能再改"):
            correct_words(round_, {}, drawn_from=round_.version, by=account("lin"))

    def test_during_the_notice_leaves_all_that_was_published_to_be_read(self, in_db, visitor):
        """And is the leaders' to do: one clerk would make a running 公示 vanish."""
        round_ = in_db(lambda: announced()[0].id)
        visitor("zhou").open(f"/rounds/{round_}/stop", status=403)
        leader = visitor("chen")
        assert "不能再恢复" in leader.open(f"/rounds/{round_}/stop")
        leader.fill_in(f"/rounds/{round_}/stop", reason="上级统一安排")
        assert "公示的结果没有生效" in visitor("hebo").open(f"/rounds/{round_}/notice")
        assert "公示以前" in leader.post(f"/rounds/{round_}/resumption", version=in_db(lambda: loaded(round_).version))
        inspector = visitor("ji")
        inspector.open(f"/rounds/{round_}/results")
        assert inspector.client.get(f"/rounds/{round_}/results/1/round.jsonl").status_code == 200
        visitor("lin").open(f"/rounds/{round_}/review/adjustments/new", status=409)

    def test_of_a_short_round_lists_the_notice_only_if_it_came_to_one(self):
        for stage, labels in (("scoring", "评分签字"), ("notice", "评分签字公示定级")):
            steps = steps_of(Round(is_short=True, stage=Stage.STOPPED, stopped_in=stage))
            assert "".join(step.stage.label for step in steps) == labels

    def test_by_mistake_is_undone_though_another_round_has_its_name_by_now(self, context):
        round_, _ = closed()
        title = round_.title
        stop_round(round_, "按错了", drawn_from=round_.version, **office())
        other = planned(until=date(2026, 1, 1))
        stop_round(other, "按错了", drawn_from=1, **office())
        with pytest.raises(Outdated):
            resume_round(other, drawn_from=1, **office())
        later = office(at=now() + timedelta(days=2))
        assert resume_round(other, drawn_from=2, **later) is Stage.PREPARING
        assert (other.title, other.stage_since, other.stopped_in, other.version) == (title, later["at"], None, 3)
        assert resume_round(round_, drawn_from=round_.version, **later) is Stage.DELIBERATING
        assert round_.title == f"{title}（第二轮）"
        assert round_.stage_since == valid_set(round_).made_at, "the close of scoring"
        other.title = "长" * 60
        assert free_title(other.title) == "长" * 54 + "…（第二轮）", "the number fits the column"


@pytest.mark.parametrize(
    ("begun_on", "year"),
    [(date(2028, 1, 11), 2027), (date(2028, 3, 31), 2027), (date(2028, 4, 1), 2028), (date(2028, 12, 1), 2028)],
)
def test_a_round_begun_early_in_the_year_judges_the_last_one(begun_on, year):
    assert year_to_judge(begun_on) == year
