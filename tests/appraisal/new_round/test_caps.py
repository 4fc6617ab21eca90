"""加分 stays within its cap, the score within 总分上限, and an earlier table is asked only what is new."""

import re
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.appraisal.own_tables import AGAIN, BONUS, close, enter_bonus, hand_in_sheets, upload
from tests.appraisal.results.helpers import downloaded, recount_difference
from tests.appraisal.rounds.helpers import loaded
from tests.appraisal.short import file_of, hand_in_points, scores
from tests.support.office_suite import counted
from xiqiao.appraisal.settings import SAMPLE_VETOES
from xiqiao.core.db import db

#: The third row of a table with one line of 100 points; its fields end in 4.
UNCLEAR = [2, "特色亮点（加分项）", "创新做法", "视情况给分", 10]
EXAMPLE = "/rounds/short/examples/station"


def fields_of(page, url):
    return page.form(url)["fields"]


def is_open(page):
    return 'id="how" open' in page


class TestDoubtfulLines:
    def test_line_is_asked_by_name_and_then_stays_within_the_cap(self, lin, in_db, answers):
        url = upload(lin, 100, extra=[UNCLEAR])
        refused = lin.fill_in(url, status=422, full_points="110", **answers)
        assert "请选“特色亮点（加分项）：创新做法”怎样计分" in refused
        lin.submit(refused, url, status=303, role_4="bonus", **answers)
        in_db(lambda: hand_in_sheets(*[[90]] * 5))
        enter_bonus(lin, **{"f1-2": "6"})
        close(lin)
        assert in_db(scores)[0] == ("93.00", 5)

    def test_answer_that_judges_score_it_is_asked_only_once(self, lin, answers):
        lin.fill_in(upload(lin, 90, extra=[UNCLEAR]), role_4="per_judge", **answers)
        lin.fill_in(AGAIN, judges=answers["judges"])

    def test_removed_line_needs_no_answer(self, lin, answers):
        lin.fill_in(upload(lin, 100, extra=[UNCLEAR]), is_removed_4="y", **answers)

    def test_line_with_a_dash_becomes_a_bonus_once_it_has_points(self, lin, in_db, answers):
        url = upload(lin, 100, extra=[[2, "加减分项", "获奖", "视情况", "—"]])
        assert "请选“加减分项：获奖”怎样计分" in lin.fill_in(url, status=422, **answers)
        lin.fill_in(url, role_4="bonus", most_4="5", **answers)
        assert "加分项“获奖”最多 5 分" in lin.open("/rounds/1")

    def test_cap_without_such_a_line_draws_a_warning_only_where_rules_are_asked(self, lin, answers):
        warning = "考评表里没有算作加分的项"
        url = upload(lin, 100)
        for cap, is_warned in (("3", True), ("0", False), ("不限", False)):
            preview = lin.fill_in(url, htmx=True, status=200, act="rules", **answers | {"bonus_cap": cap})
            assert (warning in preview) == is_warned, cap
        assert warning not in lin.open(EXAMPLE)


class TestCaps:
    def test_bonus_without_a_limit_counts_in_full(self, lin, in_db, answers):
        url = upload(lin, 300, 450, 250, extra=[[4, "加分项", "表彰", "视情况加分", 150]])
        lin.fill_in(url, **answers | {"full_points": "1000", "threshold_5": "900", "bonus_cap": "不限"})
        in_db(lambda: hand_in_sheets(*[[300, 450, 30]] * 5))
        enter_bonus(lin, **{"f1-4": "150"})
        close(lin)
        assert in_db(lambda: (scores()[0], recount_difference())) == (("930.00", 5), None)

    @pytest.fixture
    def capped_round(self, lin, in_db, answers):
        """Close a round with 99 + 3, 97.5 + 5 − 2 and 90, and a 总分上限 of 100."""
        url = upload(lin, 100, extra=[[2, "加分项", "表彰", "", 5], [3, "减分项", "通报", "", 5]])
        lin.fill_in(url, **answers | {"bonus_cap": "不限", "malus_cap": "5", "total_cap": "100"})
        in_db(lambda: hand_in_points([99], [97.5], [90]))
        enter_bonus(lin, **{"f1-2": "3", "f2-2": "5", "f2-3": "2"})
        close(lin)

    def test_total_is_cut_last_and_the_cut_is_shown(self, lin, in_db, capped_round):
        assert in_db(lambda: (scores(), recount_difference())) == ([("100.00", 5), ("100.00", 5), ("90.00", 5)], None)
        lin.fill_in("/rounds/1", "/rounds/1/signing")
        for words in (lin.open("/stations/2/star").words, downloaded(lin, "/rounds/1/feedback.docx")):
            assert re.search(r"超过总分上限按 100 计 ?−0\.50? ?总分", words)

    @pytest.mark.long
    def test_formulas_of_the_summary_cut_the_total_too(self, lin, capped_round):
        heads, *rows = counted(lin.client.get("/rounds/1/results/summary.xlsx").data)["汇总"].values
        assert heads[2] == "平均分"
        figures = sorted(row[2:8] for row in rows if row[1])
        assert figures == [(90, 0, 0, 90, 90, "一致"), (97.5, 5, 2, 100, 100, "一致"), (99, 3, 0, 100, 100, "一致")]

    def test_cap_that_leaves_a_star_out_of_reach_is_refused(self, lin, answers):
        url = upload(lin, 100)
        for cap, sentence in (("89", "总分上限低于五星分数线"), ("0", "总分上限不能是 0")):
            assert sentence in lin.fill_in(url, status=422, **answers | {"total_cap": cap})

    def test_cap_is_corrected_with_the_table(self, lin, in_db, answers):
        lin.fill_in(upload(lin, 100, extra=[BONUS]), **answers)
        lin.fill_in("/rounds/1/table", total_cap="100")
        assert in_db(lambda: loaded(1).rules.total_cap) == 100


class TestEarlierTable:
    def as_of_1_24(self):
        round_ = loaded(1)
        round_.has_asked_total_cap = False
        round_.vetoes = "\n".join(SAMPLE_VETOES)
        round_.rules = replace(round_.rules, ties=())
        db.session.commit()

    def test_only_the_cap_of_the_total_and_doubtful_lines_are_asked_and_only_once(self, lin, in_db, answers):
        lin.fill_in(upload(lin, 90, extra=[UNCLEAR]), role_4="per_judge", **answers)
        rules = in_db(lambda: loaded(1).rules)
        in_db(self.as_of_1_24)
        page = lin.open(AGAIN)
        assert page.html.index('id="total_cap"') < page.html.index('id="how"')
        assert ("总分上限 还没有填" in page.words, is_open(page)) == (True, False)
        refused = lin.submit(page, AGAIN, status=422)
        assert ("请填写总分上限" in refused, "创新做法”怎样计分" in refused) == (True, True)
        lin.submit(page, AGAIN, status=303, total_cap="100", role_2="per_judge", judges=answers["judges"])
        lin.fill_in(AGAIN, judges=answers["judges"])
        assert in_db(lambda: (loaded(3).rules, loaded(3).vetoes)) == (replace(rules, total_cap=Decimal(100)), "")

    def test_sample_vetoes_stay_with_an_example_and_where_the_office_typed_them(self, lin, in_db, answers):
        lin.fill_in(EXAMPLE, act="prepare")
        in_db(self.as_of_1_24)
        assert SAMPLE_VETOES[0] in lin.open(AGAIN)
        url = upload(lin, 100)
        assert SAMPLE_VETOES[0] not in lin.open(url)
        lin.fill_in(url, vetoes="\n".join(SAMPLE_VETOES), **answers)
        assert SAMPLE_VETOES[0] in lin.open("/rounds/short/rubrics/2")

    def test_summary_names_the_choices_and_an_error_opens_their_fields(self, lin, answers):
        lin.fill_in(upload(lin, 100), **answers | {"has_no_quota": None, "quota_5": "2", "days_notice": "7"})
        page = lin.open(AGAIN)
        summary = "五星：90 分以上，名额 2 个.*全部评委平均；至少 3 名评委.*总分上限 不限.*评审会表决.*公示 7"
        assert (bool(re.search(summary, page.words)), is_open(page)) == (True, False)
        assert is_open(lin.submit(page, AGAIN, status=422, threshold_5="200", judges=answers["judges"]))


class TestChangedFullPoints:
    THRESHOLDS = ("threshold_5", "threshold_4")

    @pytest.fixture
    def table_of_110(self, lin, answers):
        rules = {"full_points": "110", "threshold_5": "100", "threshold_4": "90", "has_no_quota": None, "quota_5": "1"}
        lin.fill_in(upload(lin, 100, 10), act="prepare", **answers | rules)

    def test_inherited_thresholds_are_asked_again_and_the_same_figures_accepted(self, lin, in_db, table_of_110):
        refused = lin.fill_in(AGAIN, status=422, act="prepare", role_2="bonus")
        assert "满分从 110 分变成了 100 分，请再填一次分数线。原来是 100、90。" in refused
        assert [fields_of(refused, AGAIN)[name] for name in self.THRESHOLDS] == ["", ""]
        lin.submit(refused, AGAIN, status=422, act="prepare")
        lin.submit(refused, AGAIN, status=303, act="prepare", threshold_5="100", threshold_4="90")
        assert in_db(lambda: loaded(2).rules == loaded(1).rules)

    def test_thresholds_that_were_changed_with_the_points_are_kept(self, lin, table_of_110):
        lin.fill_in(AGAIN, act="prepare", full_points="100", threshold_5="91", threshold_4="82")

    def test_example_empties_the_thresholds_of_a_prepared_round_and_keeps_its_other_rules(self, lin, table_of_110):
        url = f"{EXAMPLE}?round=1"
        fields = fields_of(lin.open(url), url)
        assert [fields[name] for name in (*self.THRESHOLDS, "quota_5", "bonus_cap")] == ["", "", "1", "3"]
        lin.fill_in(url, threshold_5="100", threshold_4="90")


def test_table_of_names_and_weights_begins_without_typed_points(lin, answers):
    rows = (["考核项目", "权重（%）"], ["阵地建设", 60], ["作用发挥", 40])
    lin.fill_in(lin.fill_in("/rounds/new", file=file_of(*rows)).location, **answers)
    assert "满分 100 分" in lin.open("/rounds/1")
