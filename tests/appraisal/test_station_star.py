"""A station reads its star and talks about it: means and reasons without names, an objection, its answer, a second look."""

from datetime import timedelta
from types import SimpleNamespace

import pytest

from tests.appraisal.results import announced
from tests.appraisal.rounds import (
    JUDGES,
    filled,
    indicator,
    judge_account,
    loaded,
    loaded_station,
    office,
    refused,
    scoring,
)
from tests.appraisal.short import last_round, short_round
from tests.appraisal.test_short_list import hand_in
from xiqiao.appraisal.results.computation import recompute, valid_set
from xiqiao.appraisal.results.models import Objection, ObjectionState
from xiqiao.appraisal.results.objections import answer_objection
from xiqiao.appraisal.results.published import notice_in
from xiqiao.appraisal.results.review import decide_star
from xiqiao.appraisal.results.second_looks import sheets_to_return
from xiqiao.appraisal.results.station_star import StationMarks, marks_of, reasons_of
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.queries import effective_sheet, last_mark, submitted_sheets
from xiqiao.appraisal.sheets.shared_marks import correct_mark
from xiqiao.appraisal.sheets.submissions import submit_sheet
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

PLACE = "/stations/1/star"


@pytest.fixture
def there(in_db):
    """A round in 公示. 东一: five judges gave 20 to 24 for item 3; 冯月好 is clerk there."""

    def make():
        round_, stations = announced({"东一": ["20", "21", "22", "23", "24"], "东二": ["25"] * 5, "西一": ["10"] * 5})
        return round_.id, [station.id for station in stations], indicator(round_, "3").id

    return in_db(make)


def test_its_own_people_read_means_that_add_up_and_no_judge(visitor, there, in_db):
    _, _, third = there
    page = visitor("feng").open(PLACE)
    assert (
        "扣了分的 2 项 得分 异议 3 党员作用 22 / 30 提异议 ：党员作用 4 满意度 8.5 / 10 提异议 ：满意度"
        " 总分 5 名评委，去掉一个最高分和一个最低分，其余 3 名平均，不显示是谁评的 90.50 没扣分的 3 项 得分"
    ) in page.words.replace("指标 ", "")
    for judge in JUDGES:
        assert in_db(lambda judge=judge: judge_account(judge).name) not in page
    assert "评委 A" not in page.html.partition("怎么算出来的")[0], "letters stand in what was published alone"
    assert f'id="i{third}"' in page.html


def test_a_remark_beside_full_marks_is_no_reason_of_a_deduction(context):
    round_, (station, *_) = scoring("东一")
    first = indicator(round_, "1")
    for login, entry in zip(JUDGES, ("0", "1", "0"), strict=False):
        sheet = filled(round_, station, login, {"1": entry})
        if entry == "0":
            enter_mark(sheet, first, MarkEntry("0", "缺标识", drawn_from=1), by=sheet.judge.account, at=now())
        submit_sheet(sheet, drawn_from=sheet.version, by=sheet.judge.account, at=now())
    letters = [judge.letter for judge in round_.judges]
    assert reasons_of(SimpleNamespace(made_at=now()), station.id, letters) == {first.id: ["现场看到"]}
    assert not reasons_of(SimpleNamespace(made_at=round_.made_at), station.id, letters), "of earlier results"


def test_a_mean_of_two_judges_would_tell_what_each_of_them_gave():
    assert StationMarks({}, {"A": {"3": "1"}, "B": {"3": "2"}}).means([]) == {}


def object_(feng, key, text="那天有活动"):
    return feng.post(f"{PLACE}/objections/{key}", text=text)


class TestTheTalk:
    def test_goes_from_the_line_of_the_indicator_to_the_answer_and_the_desk(self, visitor, there, in_db):
        round_id, _, third = there
        feng = visitor("feng")
        lin = visitor("lin")
        draft = f"objection:1:{third}"
        assert f'name="draft_key" value="{draft}"' in feng.open(f"{PLACE}?about={third}").html
        assert feng.post(f"{PLACE}/objections/{third}", text="那天有活动", draft_key=draft).status == 303
        page = feng.open(PLACE)
        assert "那天有活动" in page
        assert f'data-behaviour="draft-done" data-draft-key="{draft}"' in page.html, "it is no draft any more"
        assert "异议等答复" in lin.open("/")
        answer = f"/rounds/{round_id}/objections/1"
        lin.fill_in(PLACE, answer, outcome="dismissed", reply="查过签到表，没有活动")
        assert "第 3 项的异议有答复了" in feng.open("/")
        assert "查过签到表，没有活动" in feng.open(PLACE)
        assert "有答复了" not in feng.open("/"), "it was read"
        mended = f"{answer}/answer"
        form_values = {"outcome": "dismissed", "reply": "查过照片，没有活动", "reason": "依据写错了"}
        lin.fill_in(mended, **form_values)
        assert "第 3 项的异议有答复了" in feng.open("/"), "a corrected answer is to be read again"

    def test_twice_is_once_and_nothing_is_kept_as_it_was_typed(self, visitor, there):
        _, _, third = there
        feng = visitor("feng")
        object_(feng, third)
        second_answer = object_(feng, third, "还是那件事")
        assert second_answer.status == 422
        assert "还在等答复" in second_answer
        assert "请写明哪里和实际不一样" in object_(feng, 0, " ")

    def test_keeps_an_answer_to_what_was_answered_or_withdrawn_meanwhile(self, visitor, there):
        round_id, _, third = there
        feng = visitor("feng")
        lin = visitor("lin")
        zhou = visitor("zhou")
        answer = f"/rounds/{round_id}/objections"
        object_(feng, third)
        old = zhou.open(PLACE)
        lin.fill_in(PLACE, f"{answer}/1", outcome="dismissed", reply="没有活动")
        response = zhou.submit(old, f"{answer}/1", outcome="settled", reply="有活动，照片为证", status=409)
        assert "没有活动" in response
        assert "有活动，照片为证" in response
        object_(feng, third)
        old = zhou.open(PLACE)
        feng.post(f"{PLACE}/objections/2/withdrawal")
        assert "有活动，照片为证" in zhou.submit(
            old, f"{answer}/2", outcome="settled", reply="有活动，照片为证", status=409
        )

    def test_is_taken_back_until_it_is_answered(self, visitor, there, in_db):
        _, _, third = there
        feng = visitor("feng")
        object_(feng, third)
        other_visitor = visitor("wen")  # secretary of the village above
        assert other_visitor.post(f"{PLACE}/objections/1/withdrawal").status == 404, "only who made it takes it back"
        assert feng.post(f"{PLACE}/objections/1/withdrawal").status == 303
        assert in_db(lambda: db.session.get(Objection, 1).state) is ObjectionState.WITHDRAWN
        assert "有答复了" not in feng.open("/")
        page = feng.open(PLACE)
        assert "撤回</p>" in page.html
        assert "党建办　" not in page, "the office said nothing"
        assert object_(feng, third).status == 303, "and said anew"

    def test_what_others_object_to_is_not_shown_to_the_station(self, visitor, there):
        round_id, _, _ = there
        lin = visitor("lin")
        new = f"/rounds/{round_id}/objections/new"
        form_values = {"station_id": "1", "indicator_id": "0", "objector_name": "陈大文", "text": "站里常关门"}
        lin.fill_in(new, received_on=today().isoformat(), **form_values)
        page = visitor("feng").open(PLACE)
        assert "陈大文" not in page
        assert "站里常关门" not in page

    def test_is_over_with_the_notice(self, visitor, there, in_db):
        round_id, _, third = there
        in_db(lambda: setattr(notice_in(round_id), "until", today() - timedelta(days=1)))
        feng = visitor("feng")
        assert "提交异议" not in feng.open(PLACE)
        late = object_(feng, third)
        assert "公示期已过" in late
        assert "那天有活动" in late, "what was typed is not lost"


def upheld(round_id, number="3", by="lin"):
    """Against that item of 东一, or the whole result, by 冯月好; it changes results. `by`: who answers."""
    from xiqiao.appraisal.results.objections import object_for_station

    station = loaded_station(1)
    round_ = loaded(round_id)
    item = indicator(round_, number) if number else None
    objection = object_for_station(station, item, "那天有活动", **office("feng"))
    answer_objection(
        objection, ObjectionState.UPHELD, "办了活动", changes_results=True, drawn_from=objection.version, **office(by)
    )
    db.session.commit()
    return objection


def test_an_upheld_objection_brings_the_sheets_back_but_nobody_their_own(visitor, there, in_db):
    round_id, _, _ = there
    in_db(lambda: upheld(round_id, by=JUDGES[0]).id)
    assert "评分表被退回：东一服务站" in visitor(JUDGES[1]).open("/")
    assert "评分表被退回" not in visitor(JUDGES[0]).open("/")
    lin = visitor("lin")
    assert "异议成立，还没有更正" in lin.open("/")
    assert "由另一个人退回：评委a" in lin.open(PLACE)
    path = f"/rounds/{round_id}/second-looks/1"
    assert lin.fill_in(PLACE, path).location == lin.open(path, status=303).location
    assert "已退回，只打开这一项" in lin.open("/")
    assert "评分表被退回：东一服务站" in visitor(JUDGES[0]).open("/")
    assert "异议成立，还没有更正" not in lin.open("/")
    visitor("feng").post(f"/rounds/{round_id}/second-looks/1", status=403)


def test_an_upheld_objection_to_what_judges_do_not_mark_is_for_the_office_until_it_is_corrected(visitor, there, in_db):
    round_id, _, _ = there
    in_db(lambda: upheld(round_id, "4").id)
    lin = visitor("lin")
    zhou = visitor("zhou")
    notice = "异议成立，还没有更正"
    assert notice in lin.open("/")
    assert notice in zhou.open("/")
    assert notice not in visitor(JUDGES[0]).open("/")

    def corrected():
        item = indicator(loaded(round_id), "4")
        correct_mark(loaded_station(1), item, "0,0", "答卷有假", "纪要5号", "周小敏", drawn_from=1, **office())

    in_db(corrected)
    assert notice not in lin.open("/")
    assert "结果不是最新的" in lin.open("/")
    assert "结果不是最新的" in lin.open(f"/rounds/{round_id}/diagnostics")
    assert "结果不是最新的" in visitor("feng").open(PLACE), "its own people read it too"


def computed_anew(round_id):
    round_ = loaded(round_id)
    recompute(round_, "异议成立", **office())


def test_a_computation_alone_settles_no_upheld_objection(visitor, there, in_db):
    """It may have been for another one. Of two, the figure is corrected at last, and the meeting decides the star."""
    round_id, _, _ = there
    in_db(lambda: [upheld(round_id, number).id for number in ("4", None)])
    in_db(lambda: computed_anew(round_id))
    lin = visitor("lin")
    for key in (1, 2):
        assert f'href="{PLACE}#objection-{key}"' in lin.open("/").html
    assert lin.open(PLACE).html.count("还没有更正") == 2
    assert "有 2 件异议成立，还没有改正" in lin.open(f"/rounds/{round_id}")
    assert f'href="/rounds/{round_id}/review/stars/1"' in lin.open(PLACE).html, "what the meeting decided"

    def corrected():
        item = indicator(loaded(round_id), "4")
        correct_mark(loaded_station(1), item, "0,0", "答卷有假", "纪要5号", "周小敏", drawn_from=1, **office())
        computed_anew(round_id)

    in_db(corrected)
    in_db(lambda: decide_star(loaded_station(1), 3, reason="重新议过", minute="纪要6号", **office()))
    assert "还没有更正" not in lin.open("/")
    assert "还没有改正" not in lin.open(f"/rounds/{round_id}")


def test_a_second_look_opens_one_indicator_and_its_outcome_is_told_in_the_talk(visitor, there, in_db):
    round_id, _, _ = there

    def look_again():
        upheld_objection = upheld(round_id)
        station = loaded_station(1)
        round_ = upheld_objection.round = loaded(round_id)
        assert sheets_to_return(upheld_objection) == []
        for judge in round_.judges:
            sheet = effective_sheet(station, judge)
            first = indicator(round_, "1")
            contested = indicator(round_, "3")
            with refused("只重看"):
                enter_mark(sheet, first, MarkEntry("1", drawn_from=1), by=judge.account, at=now())
            enter_mark(sheet, contested, MarkEntry("30", "签到表补来了", drawn_from=1), by=judge.account, at=now())
            submit_sheet(sheet, drawn_from=sheet.version, by=judge.account, at=now())
        assert len(submitted_sheets(station.id)) == 5
        recompute(round_, "异议成立", **office())
        results = valid_set(round_)
        assert marks_of(results, 1).means([])["3"] == 30
        assert [len(reasons_of(results, 1, letters)) for letters in (["A", "B", "C"], ["A", "B"])] == [1, 0]

    in_db(look_again)
    page = visitor("feng").open(PLACE)
    assert "从 22 分改为 30 分" in page
    assert "四舍五入到两位小数：98.50" in page, "the computation below is the same one"
    assert "评委a" not in page
    in_db(lambda: computed_anew(round_id))
    assert "第 3 项的异议有答复了" in visitor("feng").open("/"), "new results are to be read too"


def hand_in_again(judge, number, entry):
    sheet = effective_sheet(loaded_station(1), judge)
    contested = indicator(judge.round, number)
    last = last_mark(sheet.id, contested.id)
    enter_mark(sheet, contested, MarkEntry(entry, drawn_from=last.number), by=judge.account, at=now())
    submit_sheet(sheet, drawn_from=sheet.version, by=judge.account, at=now())


def test_a_sheet_that_is_out_comes_back_for_the_next_objection_once_it_is_handed_in(visitor, there, in_db):
    round_id, _, _ = there
    in_db(lambda: upheld(round_id, "3").id)
    in_db(lambda: upheld(round_id, "5").id)
    in_db(lambda: hand_in_again(loaded(round_id).judges[1], "3", "30"))
    judge = visitor(JUDGES[1])
    lin = visitor("lin")
    assert "评分表被退回" not in judge.open("/")
    lin.fill_in(PLACE, f"/rounds/{round_id}/second-looks/2")
    assert "请重看“" in judge.open("/")


def test_an_answer_that_is_corrected_asks_no_judge_any_more(visitor, there, in_db):
    round_id, _, _ = there
    in_db(lambda: upheld(round_id).id)
    in_db(lambda: hand_in_again(loaded(round_id).judges[1], "3", "30"))
    judge = visitor(JUDGES[2])
    lin = visitor("lin")
    mended = f"/rounds/{round_id}/objections/1/answer"
    assert "异议成立，请重看" in judge.open("/")
    assert "其余 4 项不变" in judge.open("/sheets/1")
    assert f"&#34;only&#34;: [{there[2]}]" in judge.open("/sheets/day").html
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
    feng.open(PLACE, status=403)
    lin.fill_in(place, f"{place}/signing")
    assert "星级评好了" in feng.open("/")
    page = feng.open(PLACE)
    assert "前可以提异议" in page
    assert "怎么算出来的" not in page, "that is told with the notice"
    assert object_(feng, 0).status == 303
    answer = f"{place}/objections/1"
    lin.fill_in(PLACE, answer, outcome="settled", reply="说得对，结果不变")
    assert "整个结果的异议有答复了" in feng.open("/")
