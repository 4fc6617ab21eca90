"""一轮评定 at the browser: planned by the office's rules, read by everybody, moved on and stopped by the office."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest

from tests.appraisal.results import announced, closed
from tests.appraisal.rounds import (
    LINES,
    all_submitted,
    at_hand,
    count_of,
    indicator,
    loaded,
    office,
    planned,
    rubric_made,
    scoring,
    submitted,
)
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.rounds import next_steps, review_part, round_page
from xiqiao.appraisal.rounds.begin_defaults import year_to_judge
from xiqiao.appraisal.rounds.recusals import note_absence
from xiqiao.appraisal.rounds.rules import Basis, Star, Tie, TieStep
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.shared_marks import collect_mark
from xiqiao.appraisal.stars import star_records
from xiqiao.core.clock import today
from xiqiao.core.db import db

NEW = "/rounds/new?category=station"
PERIOD = {"since": "2026-1-1", "until": "2026-12-31"}
PANEL = "评委、回避、未到站"
SHEETS = "纸质评分表 集体采集"
#: Buttons and further acts on the page of a round.
OFFERED = {
    planned: {"lin": f"开始申报 修改评定办法 加评委 {PANEL} 评委分组 实地评分日程 终止这一轮", "hebo": ""},
    scoring: {
        "lin": f"录入集体采集 复制催办的话 改指标表里的错字 加站点 加评委 {PANEL} 评委分组 实地评分日程 试评 "
        f"退回评分表 {SHEETS} 终止这一轮",
        "judge-b": f"去评分 {PANEL} 申报自己的回避 实地评分日程 试评 {SHEETS}",
        "ji": f"{PANEL} 实地评分日程",
    },
    closed: {"chen": f"打印签字表 Word 文件 {PANEL} 异议 得分和评分底稿 评委诊断 终止这一轮"},
    announced: {
        "lin": f"{PANEL} 退回评分表 {SHEETS} 公示稿 异议 得分和评分底稿 评委诊断 登记加分 登记减分 登记一票否决",
        "feng": "看公示",
        "judge-b": f"看公示 {PANEL} {SHEETS}",
    },
}


@pytest.fixture
def lin(visitor):
    return visitor("lin")


def new_round(lin, **fields):
    page = lin.open(NEW)
    (form,) = (form for form in page.document.forms if "title" in form["fields"])
    return lin.submit(page, form["action"], **{**PERIOD, "act": "prepare", **fields})


def stored(in_db, key=1):
    """The round as it stands, to be read after its session."""
    with in_db:
        round_ = db.session.get(Round, key)
        db.session.expunge(round_)
    return round_


class TestPlanning:
    def test_by_the_old_address_of_a_category_offers_its_last_table(self, lin, in_db):
        lin.open("/rounds/new?category=nonsense", 404)
        assert "还没有考评表" in lin.open(NEW)
        reworded = replace(LINES[0], text="每处扣半分")
        in_db(lambda: [rubric_made(), rubric_made(reworded, *LINES[1:], name="今年的指标表")])
        page = lin.open(NEW)
        assert "今年的指标表" in page
        assert "还没有考评表" in lin.open("/rounds/new?category=park")
        response = lin.post(NEW, title="照旧筹备", threshold_5="91")
        assert (response.status, 'value="照旧筹备"' in response, 'value="91"' in response) == (422, True, True)

    def test_begins_with_the_rules_of_the_office(self, lin, in_db):
        assert new_round(lin, until="2026-6-30").status == 303
        lin.fill_in("/rounds/1/edit", days_scoring="7")
        round_ = stored(in_db)
        assert [(star.level, str(star.threshold)) for star in round_.rules.stars] == [(5, "90"), (4, "80"), (3, "70")]
        assert (round_.rules.most, round_.rules.trim_from, round_.rules.smallest_panel) == (100, 5, 3)
        assert (round_.days[Stage.NOTICE], round_.days[Stage.SCORING]) == (5, 7)
        assert (str(round_.since), str(round_.until)) == ("2026-01-01", "2026-06-30")
        assert "安全责任事故" in round_.vetoes
        assert round_.title == f"{year_to_judge(today())}年经济社党群服务站星级评定"

    @pytest.mark.parametrize("title", ["二〇二三年度星级评定", "落实〔2019〕3号文2023年评定"])
    def test_takes_the_year_from_the_title(self, lin, in_db, title):
        assert new_round(lin, title=title, since="", until="").status == 303
        round_ = stored(in_db)
        assert (round_.year, str(round_.until)) == (2023, "2023-12-31")

    def test_takes_stars_quotas_and_ties_as_rows(self, lin, in_db):
        in_db(lambda: rubric_made().id)
        assert "“99”不在指标表里" in new_round(lin, tie_1="indicators", numbers_1="99")
        stars = {"threshold_5": "92.5", "quota_5": "3", "quota_4": "10", "threshold_3": "", "most": ""}
        ties = {"tie_1": "indicators", "numbers_1": "3、1", "tie_2": "vote", "numbers_2": "1", "at_the_edge": "all_out"}
        mean = {"averaging": "plain", "trim_from": "4", "smallest_panel": "4", "bonus_cap": "3"}
        assert new_round(lin, basis="both", flows_down=None, **stars, **ties, **mean).status == 303
        lin.fill_in("/rounds/1/edit")  # keeps everything
        rules = stored(in_db).rules
        assert (rules.bonus_cap, rules.malus_cap, rules.at_the_edge.value) == (3, 5, "all_out")
        assert (rules.averaging.value, rules.trim_from, rules.smallest_panel) == ("plain", 4, 4)
        assert rules.stars == (Star(5, 92.5, 3), Star(4, 80, 10))
        assert rules.ties == (Tie(TieStep.INDICATORS, ("3", "1")), Tie(TieStep.VOTE))
        assert (rules.basis, rules.most, rules.flows_down) == (Basis.BOTH, None, False)
        lin.fill_in("/rounds/1/edit", basis="quota", threshold_5="", threshold_4="")
        assert stored(in_db).rules.stars == (Star(5, None, 3), Star(4, None, 10))

    @pytest.mark.parametrize(
        ("fields", "sentence"),
        [
            ({"title": ""}, "请填写名称。"),
            ({"since": "2026-12-31", "until": "2026-1-1"}, "考核期的结束早于开始。"),
            ({"threshold_5": "70"}, "星级越高，分数线应当越高。"),
            ({"threshold_5": "NaN"}, "请填写数字，最多两位小数。"),
            ({"threshold_5": "101"}, "请填 0 到 100 之间的数。"),
            ({"threshold_5": "", "threshold_4": "", "threshold_3": ""}, "至少设一个星级"),
            ({"basis": "quota", "most": "100"}, "每个星级都要写明名额"),
            ({"basis": "nonsense"}, ""),
            ({"quota_5": "-1"}, "请填 0 到 1000 之间的整数。"),
            ({"trim_from": "3", "smallest_panel": "4"}, "并且不少于“最少评委数”"),
            ({"tie_1": "indicators", "numbers_1": ""}, "要写明比较哪几项"),
            ({"days_notice": "0"}, "请填 1 到 250 之间的整数。"),
            ({"vetoes": "字" * 101}, "第 1 行最多 100 个字。"),
        ],
    )
    def test_refuses_what_cannot_be_in_words(self, lin, in_db, fields, sentence):
        answer = new_round(lin, **fields)
        assert answer.status == 422
        assert sentence in answer
        assert in_db(lambda: count_of(Round)) == 0

    @pytest.mark.parametrize("word", ["创建", "示范", "授牌"])
    def test_warns_of_a_campaign_that_a_township_must_not_run_and_goes_on(self, lin, word):
        answer = new_round(lin, title=f"服务站{word}评定")
        assert answer.status == 303
        page = lin.open(answer.location)
        assert "不得开展创建示范活动" in page
        assert word in page

    def test_warns_of_a_campaign_in_the_name_of_the_table(self, lin, in_db):
        in_db(lambda: planned(rubric=rubric_made(name="示范站创建考评表")).id)
        assert "指标表的名称" in lin.open("/rounds/1")


class TestChanging:
    def test_ends_when_the_round_opens(self, lin, in_db):
        in_db(scoring)
        for page in ("edit", "review", "sign-off", "signed-list"):
            assert lin.open(f"/rounds/1/{page}", 303).location == "/rounds/1", page
        assert "/rounds/1/edit" not in lin.open("/rounds/1")

    def test_shows_two_clerks_both_versions(self, lin, visitor, in_db):
        in_db(planned)
        zhou = visitor("zhou")
        place = "/rounds/1/edit"
        page = zhou.open(place)
        lin.fill_in(place, title="先改的名字", threshold_3="")
        answer = zhou.submit(page, place, title="后改的名字", status=409)
        assert "先改的名字" in answer
        assert "三星分数线" in answer.html.partition("请对照下表")[2].partition("</table>")[0]
        assert "后改的名字" in answer

    def test_to_the_title_of_another_round_is_refused_and_changes_nothing(self, lin, in_db):
        in_db(lambda: [planned(title=title).id for title in ("一轮", "另一轮")])
        answer = lin.fill_in("/rounds/2/edit", title="一轮", status=422)
        assert "名称：已经有叫这个名字的一轮评定" in answer
        assert (stored(in_db, 2).title, stored(in_db, 2).year) == ("另一轮", 2026)


class TestReading:
    def test_everybody_reads_how_it_counts_and_where_it_stands(self, visitor, in_db):
        in_db(planned)
        page = visitor("hebo").open("/rounds/1")
        for words in ("去掉一个最高分和一个最低分", "五星：90 分以上，名额 1 个", "筹备", "定级", "站点指标表"):
            assert words in page

    @pytest.mark.parametrize("story", OFFERED)
    def test_each_is_offered_what_they_can_do_in_the_stage(self, visitor, in_db, story):
        in_db(story)
        for login, words in OFFERED[story].items():
            html = visitor(login).open("/rounds/1").html
            part = re.search(r'"now-due">.*?</p>(.*?)(<details>|</details>|<table)', html, re.DOTALL)[1]
            assert re.sub("<p .*?</p>|<.*?>|更多操作", " ", part).split() == words.split(), login
            assert ("还差 15 张评分表；" in html) == (story is scoring and login == "lin")

    def test_the_page_is_the_same_whatever_the_marks_are(self, visitor, in_db):
        in_db(scoring)
        readers = {login: visitor(login) for login in ("hebo", "gu", "ji")}
        pages = {login: without_token(reader.open("/rounds/1").html) for login, reader in readers.items()}
        in_db(lambda: all_submitted(*at_hand(1, [1, 2, 3])))
        assert {login: without_token(reader.open("/rounds/1").html) for login, reader in readers.items()} == pages

    def test_the_list_shows_each_round_with_its_stage(self, visitor, in_db):
        assert "还没有评定" in visitor("hebo").open("/rounds")
        in_db(lambda: [planned(title=f"{year}年星级评定", year=year) for year in (2025, 2026, 2024)])
        page = visitor("hebo").open("/rounds?number=nonsense")
        assert re.findall(r"(\d+)年星级评定", page.words) == ["2026", "2025", "2024"]
        assert "开始一轮" not in page


class TestMovingOn:
    def test_is_one_press_on_the_page_of_the_round(self, lin, in_db):
        in_db(planned)
        page = lin.open("/rounds/1")
        rules = lin.open("/rounds/1/edit")
        lin.submit(page, "/rounds/1/advance", status=303)
        assert "不能再改" in lin.submit(rules, "/rounds/1/edit", version=str(stored(in_db).version))
        lin.submit(page, "/rounds/1/advance", status=409)
        assert stored(in_db).stage is Stage.APPLYING, "a page of yesterday moves nothing"
        assert lin.open("/rounds/1/advance", 303).location == "/rounds/1", "an old address"
        page = lin.open("/rounds/1")
        lin.submit(page, "/rounds/1/back", version="1", status=409)
        assert [lin.submit(page, "/rounds/1/back").status, stored(in_db).stage] == [303, Stage.PREPARING]

    def test_leads_to_what_stands_against_it(self, lin, in_db):
        in_db(lambda: planned(rubric=None).id)
        page = lin.open("/rounds/1")
        assert "还没有选指标表" in page
        lin.open("/rounds/1/table", 404)
        assert "/rounds/1/edit" in [link["href"] for link in page.document.all("a")]
        assert lin.post("/rounds/1/advance", version="1").status == 409
        assert stored(in_db).stage is Stage.PREPARING

    def test_out_of_scoring_with_too_few_judges_has_a_button_that_says_so(self, lin, in_db):
        def make():
            round_, (station,) = scoring("东一")
            for judge in round_.judges[1:4]:
                note_absence(judge, station, "大雨", **office())
            for login in ("judge-a", "judge-e"):
                submitted(round_, station, login)
            collect_mark(station, indicator(round_, "4"), "8,1", second_name="周小敏", **office())

        in_db(make)
        page = lin.open("/rounds/1")
        assert "东一服务站的评委不足 3 名" in page
        assert "仍然结束评分" in page
        response = lin.post("/rounds/1/closing", version=str(stored(in_db).version))
        assert (response.status, "评委不足 3 名" in response) == (409, True)
        lin.submit(page, "/rounds/1/advance", status=303)
        lin.fill_in("/rounds/1", "/rounds/1/signing", minute="纪要3号")
        in_db(lambda: setattr(loaded(1), "stage", Stage.DECIDED))
        assert in_db(star_records) == [], "a station without a score keeps its former star"
        in_db(lambda: setattr(loaded(1), "stage", Stage.DELIBERATING))
        veto = "/rounds/1/review/adjustments/new"
        lin.fill_in(f"{veto}?kind=veto", veto, station_id="1", reason="事故", minute="纪要4号")
        in_db(lambda: setattr(loaded(1), "stage", Stage.DECIDED))
        assert len(in_db(star_records)) == 1, "unless it is vetoed"

    def test_out_of_the_notice_is_offered_once_it_has_ended(self, lin, in_db, monkeypatch):
        in_db(announced)
        assert '/rounds/1/signing"' not in lin.open("/rounds/1")
        for module in (next_steps, review_part, round_page):
            monkeypatch.setattr(module, "today", lambda: today() + timedelta(days=30))
        page = lin.open("/rounds/1")
        assert ("公示期满" in page, '/rounds/1/signing"' in page) == (True, True)

    def test_stops_with_a_reason_and_goes_on_where_it_was_stopped(self, lin, in_db):
        in_db(lambda: scoring("东一")[0].id)
        page = lin.open("/rounds/1/stop")
        assert "请写明为什么终止" in lin.submit(page, "/rounds/1/stop", status=422)
        lin.submit(page, "/rounds/1/stop", reason="点错了一轮", status=303)
        page = lin.open("/rounds/1")
        assert "这一轮已终止，资料保留。" in page
        assert "/rounds/1/stop" not in page
        lin.submit(page, "/rounds/1/resumption", status=303)
        assert "还差 5 张评分表" in lin.open("/rounds/1")


def without_token(html):
    return re.sub(r'"I[jm][\w.-]+"', "", html)
