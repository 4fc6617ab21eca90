"""A station reads its star and talks about it: means and reasons without names, an objection, its answer, a second look."""

import re
from datetime import timedelta
from types import SimpleNamespace

import pytest

from tests.appraisal.results import (
    announced,
    answer_corrected,
    closed,
    marked_again,
    recomputed,
    sheet_of,
    survey_corrected,
    upheld,
)
from tests.appraisal.rounds import JUDGES, filled, indicator, loaded, loaded_station, office, recused, refused, scoring
from tests.appraisal.short import hand_in, last_round, short_round
from tests.cast import person
from xiqiao.appraisal.results.computation import recompute
from xiqiao.appraisal.results.indicator_lines import StationMarks, reasons_of
from xiqiao.appraisal.results.models import Objection, ObjectionState
from xiqiao.appraisal.results.objection_queries import is_to_correct, upheld_objections, whole_objections
from xiqiao.appraisal.results.objections import note_answers_read
from xiqiao.appraisal.results.published import published_notice
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.results.second_looks import returned_sheets, sheets_to_return
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.queries import submitted_sheets
from xiqiao.appraisal.sheets.submissions import submit_sheet
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

STAR = "/stations/1/star"


@pytest.fixture
def notice_up(in_db):
    """Round 1 in 公示. 东一: five judges gave 20 to 24 for item 3, whose id is 3; 冯月好 is clerk there."""
    in_db(lambda: announced({"东一": ["20", "21", "22", "23", "24"], "东二": ["25"] * 5, "西一": ["10"] * 5}))


def test_its_own_people_read_means_that_add_up_and_no_judge(visitor, notice_up):
    page = visitor("feng").open(STAR)
    assert (
        "扣了分的 2 项 得分 异议 3 党员作用 22 / 30 提异议 ：党员作用 4 满意度 8.5 / 10 提异议 ：满意度"
        " 总分 5 名评委，去掉一个最高分和一个最低分，其余 3 名平均，不显示是谁评的 90.50 没扣分的 3 项 得分"
    ) in page.words.replace("指标 ", "")
    assert not re.search("评委[a-e]", page.html)
    assert "评委 A" not in page.html.partition("怎么算出来的")[0], "letters stand in what was published alone"
    assert 'id="i3"' in page.html


def test_a_remark_beside_full_marks_is_no_reason_of_a_deduction(context):
    round_, (station, *_) = scoring("东一")
    first = indicator(round_, "1")
    for login, entry in zip(JUDGES, ("0", "1", "0"), strict=False):
        sheet = filled(round_, station, login, {"1": entry})
        if entry == "0":
            enter_mark(sheet, first, MarkEntry("0", "缺标识", drawn_from=1), **office(login))
        submit_sheet(sheet, drawn_from=sheet.version, **office(login))
    letters = [judge.letter for judge in round_.judges]
    assert reasons_of(SimpleNamespace(made_at=now()), station.id, letters) == {first.id: ["现场看到"]}
    assert not reasons_of(SimpleNamespace(made_at=round_.made_at), station.id, letters), "of earlier results"


def test_no_mean_of_two_judges_is_shown():
    assert StationMarks({}, {"A": {"3": "1"}, "B": {"3": "2"}}).means([]) == {}


def object_(feng, key, text="那天有活动"):
    return feng.post(f"{STAR}/objections/{key}", text=text)


class TestAnObjectionOfTheStation:
    def test_goes_from_the_line_of_the_indicator_to_the_answer_and_the_desk(self, visitor, notice_up, in_db):
        feng = visitor("feng")
        lin = visitor("lin")
        draft = "objection:1:3"
        assert f'name="draft_key" value="{draft}"' in feng.open(f"{STAR}?about=3").html
        assert feng.post(f"{STAR}/objections/3", text="那天有活动", draft_key=draft).status == 303
        page = feng.open(STAR)
        assert "那天有活动" in page
        assert f'data-behaviour="draft-done" data-draft-key="{draft}"' in page.html, "it is no draft any more"
        assert "异议等答复" in lin.open("/")
        answer = "/rounds/1/objections/1"
        lin.open(f"{answer}/facts", status=404)  # the office may not rewrite the station's own words
        lin.fill_in(STAR, answer, outcome="dismissed", reply="查过签到表，没有活动")
        with in_db:
            for station_id, login in ((2, "feng"), (1, "wen")):
                note_answers_read(db.session, station_id=station_id, account_id=person(login).id, at=now())
        assert "第 3 项的异议有答复了" in feng.open("/")
        assert "查过签到表，没有活动" in feng.open(STAR)
        assert "有答复了" not in feng.open("/"), "it was read"
        lin.fill_in(f"{answer}/answer", reply="查过照片，没有活动", reason="依据写错了")
        assert "第 3 项的异议有答复了" in feng.open("/"), "a corrected answer is to be read again"
        assert "查过照片，没有活动" in feng.open(STAR)

    def test_takes_one_open_objection_for_each_indicator(self, visitor, notice_up):
        feng = visitor("feng")
        object_(feng, 3)
        assert "还在等答复" in object_(feng, 3, "还是那件事")
        assert "请写明哪里和实际不一样" in object_(feng, 0, " ")
        assert [object_(feng, key).status for key in (1, 0, 99)] == [303, 303, 404]

    def test_refuses_a_late_answer_and_keeps_what_was_typed(self, visitor, notice_up):
        feng = visitor("feng")
        lin = visitor("lin")
        zhou = visitor("zhou")
        answer = "/rounds/1/objections"
        object_(feng, 3)
        old = zhou.open(STAR)
        lin.fill_in(STAR, f"{answer}/1", outcome="dismissed", reply="没有活动")
        response = zhou.submit(old, f"{answer}/1", outcome="settled", reply="有活动，照片为证", status=409)
        assert "没有活动" in response
        assert "有活动，照片为证" in response
        assert "已经办结" in feng.post(f"{STAR}/objections/1/withdrawal", status=409)
        object_(feng, 3)
        old = zhou.open(STAR)
        feng.post(f"{STAR}/objections/2/withdrawal")
        assert "有活动，照片为证" in zhou.submit(
            old, f"{answer}/2", outcome="settled", reply="有活动，照片为证", status=409
        )

    def test_is_taken_back_until_it_is_answered(self, visitor, notice_up, in_db):
        feng = visitor("feng")
        object_(feng, 3)
        visitor("wen").post(f"{STAR}/objections/1/withdrawal", status=404)  # the village secretary did not make it
        visitor("lin").post(f"{STAR}/objections/1/withdrawal", status=403)
        for _ in range(2):
            feng.post(f"{STAR}/objections/1/withdrawal", status=303)
        assert in_db(lambda: db.session.get(Objection, 1).state) is ObjectionState.WITHDRAWN
        assert "有答复了" not in feng.open("/")
        page = feng.open(STAR)
        assert "撤回</p>" in page.html
        assert "党建办　" not in page, "the office said nothing"
        assert object_(feng, 3).status == 303, "and said anew"

    def test_is_over_with_the_notice(self, visitor, notice_up, in_db):
        feng = visitor("feng")
        for days in (0, 1):
            with in_db:
                published_notice(1).until = today() - timedelta(days=days)
            page = feng.open(f"{STAR}?about=1")
            assert ("提交异议" in page, "没扣分的 2 项" in page) == (not days, True)
        late = object_(feng, 3)
        assert "公示期已过" in late
        assert "那天有活动" in late, "what was typed is not lost"


def test_an_upheld_objection_brings_the_sheets_back_but_nobody_their_own(visitor, notice_up, in_db):
    in_db(lambda: upheld(1, by="judge-a"))
    assert "评分表被退回：东一服务站" in visitor("judge-b").open("/")
    assert "评分表被退回" not in visitor("judge-a").open("/")
    lin = visitor("lin")
    assert "异议成立，还没有更正" in lin.open("/")
    assert "由另一个人退回：评委a" in lin.open(STAR)
    path = "/rounds/1/second-looks/1"
    assert lin.fill_in(STAR, path).location == lin.open(path, status=303).location
    assert "已退回，只打开这一项" in lin.open("/")
    assert "评分表被退回：东一服务站" in visitor("judge-a").open("/")
    assert "异议成立，还没有更正" not in lin.open("/")
    visitor("feng").post("/rounds/1/second-looks/1", status=403)


def test_an_upheld_objection_to_what_judges_do_not_mark_is_for_the_office_until_it_is_corrected(
    visitor, notice_up, in_db
):
    object_(visitor("feng"), 4)
    lin = visitor("lin")
    answer = lin.fill_in(STAR, "/rounds/1/objections/1", outcome="upheld", reply="答卷有假")
    assert answer.location == "/stations/1/collecting/4/correction"
    in_db(lambda: survey_corrected(2))
    notice = "异议成立，还没有更正"
    assert notice in visitor("zhou").open("/")
    assert notice not in visitor("judge-a").open("/")

    in_db(survey_corrected)
    assert notice not in lin.open("/")
    assert "结果不是最新的" in lin.open("/")
    assert "结果不是最新的" in lin.open("/rounds/1/diagnostics")
    assert "结果不是最新的" in visitor("feng").open(STAR), "its own people read it too"


def test_an_upheld_objection_waits_for_nothing_once_the_round_is_stopped(context):
    round_, _ = announced()
    objections = [upheld(1, "3", by="judge-a"), upheld(1, "4")]
    assert all(map(is_to_correct, objections))
    round_.stage = Stage.STOPPED
    assert not any(is_to_correct(objection) or sheets_to_return(objection) for objection in objections)
    assert db.session.scalars(upheld_objections()).all() == []


def test_each_objection_asks_the_judges_who_count_at_its_station_for_its_indicator(context):
    def names(sheets):
        return sorted(sheet.judge.name for sheet in sheets)

    round_, (station, *_) = announced()
    recused(round_, station, "judge-d", is_pinned=True)
    round_.judges[4].left_at, round_.judges[4].left_reason = now(), "调离"
    upheld(1, "3", by="judge-a")
    upheld(1, "3", station=2)
    upheld(1, "5")
    first = db.session.scalars(whole_objections()).first()
    assert (names(sheets_to_return(first)), names(returned_sheets(first))) == (["评委a"], ["评委b", "评委c"])
    marked_again("judge-b")
    second = upheld(1, "3")
    answer_corrected(first)
    assert names(sheet for sheet in returned_sheets(second) if sheet.is_effective) == ["评委b"], "asked once more"


def test_sheets_stay_out_only_for_an_objection_that_still_waits_for_them(context):
    def submitted_after_dismissing(objection):
        answer_corrected(db.session.scalars(whole_objections().where(Objection.id == objection.id)).one())
        return len(submitted_sheets(1))

    announced()
    first, second = upheld(1), upheld(1)
    assert [submitted_after_dismissing(first), submitted_after_dismissing(second)] == [0, 5]
    upheld(1)
    for login in JUDGES:
        marked_again(login)
    assert submitted_after_dismissing(upheld(1)) == 5, "the earlier one has had its second look"


def test_a_computation_alone_settles_no_upheld_objection(visitor, notice_up, in_db):
    """It may have been for another one. Of two, the figure is corrected at last, and the meeting decides the star."""
    in_db(lambda: [upheld(1, number).id for number in ("4", None)])
    in_db(recomputed)
    lin = visitor("lin")
    for key in (1, 2):
        assert f'href="{STAR}#objection-{key}"' in lin.open("/").html
    assert lin.open(STAR).html.count("还没有更正") == 2
    assert "有 2 件异议成立，还没有改正" in lin.open("/rounds/1")
    assert 'href="/rounds/1/review/stars/1"' in lin.open(STAR).html, "what the meeting decided"
    in_db(survey_corrected)
    in_db(recomputed)
    in_db(lambda: decide_star(loaded_station(1), 3, reason="重新议过", minute="纪要6号", **office()))
    assert "还没有更正" not in lin.open("/")
    assert "还没有改正" not in lin.open("/rounds/1")


def test_a_second_look_opens_one_indicator_and_its_outcome_is_shown_at_the_objection(visitor, notice_up, in_db):
    def look_again():
        upheld(1)
        with refused("只重看"):
            enter_mark(sheet_of(loaded_station(1), "judge-a"), indicator(loaded(1), "1"), MarkEntry("1"), **office())
        for login in JUDGES:
            marked_again(login, "30", "签到表补来了")
        recomputed()
        results = valid_set(loaded(1))
        assert [len(reasons_of(results, 1, letters)) for letters in (["A", "B", "C"], ["A", "B"])] == [1, 0]

    in_db(lambda: recompute(closed({"东一": ["20"] * 5}, title="另一轮")[0], "核对", **office()))
    in_db(look_again)
    page = visitor("feng").open(STAR)
    assert "第 3 项从 22 分改为 30 分。现在得分 98.50，四星。" in page, "still the published star"
    assert "四舍五入到两位小数：98.50" in page, "the computation below is the same one"
    assert "评委a" not in page
    in_db(recomputed)
    assert "第 3 项的异议有答复了" in visitor("feng").open("/"), "new results are to be read too"
    visitor("feng").open(STAR)
    in_db(lambda: recomputed(2))
    assert "有答复了" not in visitor("feng").open("/"), "but not those of another round"


def test_a_second_look_that_changes_nothing_is_told_too(visitor, notice_up, in_db):
    object_(visitor("feng"), 3)
    lin = visitor("lin")
    lin.fill_in(STAR, "/rounds/1/objections/1", outcome="upheld", reply="请重看")
    assert "评分表已退给评委" in lin.open(STAR)
    with in_db:
        for login in JUDGES:
            marked_again(login, "22")
        recomputed()
    assert "重看以后，第 3 项还是 22 分" in lin.open(STAR)


def test_a_sheet_that_is_out_comes_back_for_the_next_objection_once_it_is_handed_in(visitor, notice_up, in_db):
    in_db(lambda: upheld(1, "3"))
    object_(visitor("feng"), 5)
    lin = visitor("lin")
    lin.fill_in(STAR, "/rounds/1/objections/2", outcome="upheld", reply="请重看")
    assert "已答复。还有 5 张评分表没有退回" in lin.open(STAR)
    in_db(lambda: marked_again("judge-b"))
    judge = visitor("judge-b")
    assert "评分表被退回" not in judge.open("/")
    lin.fill_in(STAR, "/rounds/1/second-looks/2")
    assert "请重看“" in judge.open("/")


def test_an_answer_that_is_corrected_asks_no_judge_any_more(visitor, notice_up, in_db):
    in_db(lambda: upheld(1))
    in_db(lambda: marked_again("judge-b"))
    judge = visitor("judge-c")
    lin = visitor("lin")
    mended = "/rounds/1/objections/1/answer"
    assert "异议成立，请重看" in judge.open("/")
    assert "其余 4 项不变" in judge.open("/sheets/1")
    assert "&#34;only&#34;: [3]" in judge.open("/sheets/day").html
    old_page = lin.open(mended)
    assert old_page.form(mended)["fields"]["outcome"] == "upheld"
    lin.submit(old_page, mended, outcome="dismissed", reason="核对有误", status=303)
    assert "有人刚刚改过" in lin.submit(old_page, mended, reason="写错", status=409), "only the outcome differs"
    assert "异议成立，请重看" not in judge.open("/")
    assert in_db(lambda: len(submitted_sheets(1))) == 5, "one judge had decided anew"


def test_a_short_round_takes_objections_from_the_day_of_its_signing(visitor, in_db):
    in_db(short_round)
    in_db(hand_in)
    lin = visitor("lin")
    feng = visitor("feng")
    place = f"/rounds/{in_db(lambda: last_round().id)}"
    lin.fill_in(place, f"{place}/advance")
    feng.open(STAR, status=403)
    lin.fill_in(place, f"{place}/signing")
    assert "星级评好了" in feng.open("/")
    page = feng.open(STAR)
    assert "前可以提异议" in page
    assert "怎么算出来的" not in page, "that is told with the notice"
    assert object_(feng, 0).status == 303
    answer = f"{place}/objections/1"
    lin.fill_in(STAR, answer, outcome="settled", reply="说得对，结果不变")
    assert "整个结果的异议有答复了" in feng.open("/")
    mended = f"{answer}/answer"
    assert lin.open(mended).form(mended)["fields"]["outcome"] == "settled"
    new = f"{place}/objections/new"
    facts = {"station_id": "1", "objector_name": "陈大文", "text": "常关门"}
    assert "早于签字" in lin.fill_in(new, received_on=today() - timedelta(days=1), **facts, status=422)
    in_db(lambda: setattr(last_round(), "signed_on", today() - timedelta(days=30)))
    assert "提异议的期限已过" in lin.fill_in(new, **facts, status=422)
