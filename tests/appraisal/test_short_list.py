"""A short round to its end: all have handed in, the stars, the list signed on paper; and what may follow."""

import io
import json
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

import pytest
from openpyxl import load_workbook

from tests.appraisal.rounds import judge_account, loaded, loaded_station, office, place_of, refused
from tests.appraisal.short import chosen, hand_in, last_round, short_round, stations_of
from xiqiao.appraisal.results.computation import recompute
from xiqiao.appraisal.results.published import last_day_to_object, published_notice_end
from xiqiao.appraisal.results.signed_lists import sign_list, take_back_signing
from xiqiao.appraisal.rounds.panel import dismiss_judge
from xiqiao.appraisal.rounds.rules import Star
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.marks_file import FORMAT
from xiqiao.appraisal.sheets.paper_sheets import code_of
from xiqiao.appraisal.sheets.queries import current_marks, effective_sheet, indicators_to_mark
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.appraisal.stars import present_records
from xiqiao.calendar.holidays import known_days
from xiqiao.calendar.working_days import add_working_days
from xiqiao.core.clock import today
from xiqiao.core.db import db


@pytest.fixture
def clerk(visitor, in_db):
    in_db(short_round)
    return visitor("lin")


@pytest.fixture
def place(clerk, in_db):
    """The address of the round that is being scored."""
    return f"/rounds/{in_db(lambda: last_round().id)}"


@pytest.fixture
def closed(clerk, place, in_db):
    """All have handed in and scoring is closed: the address of the round whose list is to be signed."""
    in_db(hand_in)
    clerk.fill_in(place, f"{place}/advance")
    return place


def test_nobody_sees_a_figure_before_all_have_handed_in(clerk, place, in_db):
    in_db(lambda: hand_in("judge-c"))
    page = clerk.open(place)
    assert "还差 3 张评分表" in page
    assert "结束评分" not in page
    assert "东一服务站 ✓ 交了 ✓ 交了 没交" in page.words.replace("东一站", "东一服务站")
    assert page.html.count('class="owed"') == 3
    assert "95.00" not in page


def test_from_the_last_mark_to_the_signed_list_with_its_stars(clerk, place, in_db, visitor):
    in_db(hand_in)
    clerk.fill_in(f"{place}/panel/judges/1/leaving", reason="调离")  # still signs what they scored
    page = clerk.open(place)
    assert "评分表都交了" in page
    clerk.submit(page, f"{place}/advance", status=303)
    page = clerk.open(place)
    assert "东一服务站 95.00 五星" in page.words
    assert "评委a（签字）" in page
    clerk.submit(page, f"{place}/signing", status=303)
    assert in_db(lambda: [(record.star, record.decided_on) for record in present_records()]) == [(5, today())] * 3
    assert "东一服务站" in clerk.open("/stars")
    assert "五星" not in visitor("judge-b").open(place).html.partition("评定办法")[0], "without a 公示"
    other_visitor = visitor("jie")
    assert "东一服务站" not in other_visitor.open("/stars"), "of another unit, without a 公示"
    assert "已签字" in other_visitor.open("/rounds")
    page = other_visitor.open(place)
    assert "已签字，星级已生效" in page
    assert "逾期" not in page, "it is over, and no day is missed"
    visitor("chen").fill_in(f"{place}/stop", reason="评错了")
    assert in_db(present_records) == []


def test_a_list_with_more_stars_than_the_cap_is_not_signed(clerk, closed, in_db):
    with in_db:
        last_round().rules = replace(last_round().rules, most=2)
    assert "超过上限 2 个" in clerk.fill_in(closed, f"{closed}/signing", status=None)
    assert in_db(present_records) == []


def test_the_list_of_the_town_has_each_station_once_in_the_order_of_units_without_points(clerk, closed):
    clerk.fill_in(closed, f"{closed}/signing")
    assert "/stars/list" in clerk.open("/stars").html
    printed = clerk.open("/stars/list")
    workbook = load_workbook(io.BytesIO(clerk.client.get("/stars/list.xlsx").data))
    _, _, *rows = workbook.active.values
    assert [(row[0], row[2], row[3]) for row in rows] == [
        ("1", "东一服务站", "五星"),
        ("2", "东二服务站", "五星"),
        ("3", "西一服务站", "五星"),
    ]
    assert all(row[2] in printed for row in rows)
    assert "95.00" not in printed


def test_it_was_signed_too_early(clerk, closed, in_db):
    old = clerk.open(closed)
    response = clerk.submit(old, f"{closed}/signing", status=422, met_on="2020-1-1")
    assert "签字日期要在" in response, "beside the day, on the list"
    with refused("到今天之间"), in_db:
        sign_list(loaded(1), today() + timedelta(days=1), **office())
    clerk.submit(old, f"{closed}/signing", status=303)
    assert "又有变动" in clerk.submit(old, f"{closed}/signing", status=422), "an old page"
    assert "已经签好" in clerk.fill_in(closed, f"{closed}/signing", status=422)
    clerk.post(f"{closed}/signing/withdrawal", version="1", status=409)
    clerk.fill_in(closed, f"{closed}/signing/withdrawal")
    assert in_db(present_records) == []
    assert "请评委签字" in clerk.open(closed)
    version = in_db(lambda: last_round().version)
    assert "没有可以撤回的" in clerk.post(f"{closed}/signing/withdrawal", version=version, status=409)


def test_what_a_full_round_has_can_be_added_and_nothing_is_entered_again(clerk, closed, in_db, visitor):
    clerk.fill_in(closed, f"{closed}/signing")
    clerk.fill_in(closed, f"{closed}/signing", minute="评审〔2026〕4号")
    second = visitor("wu")
    second.fill_in(closed, f"{closed}/sign-off/confirmation")
    assert in_db(lambda: last_round().stage) is Stage.NOTICE
    notice = clerk.open(f"{closed}/notice")
    assert "经实地评分和评审会评议" in notice, "nobody applied"
    with in_db:
        round_ = last_round()
        round_.signed_on -= timedelta(days=30)
        assert last_day_to_object(loaded_station(1)) == published_notice_end(1)
        with refused("没有可以撤回的"):
            take_back_signing(round_, drawn_from=round_.version, by=None)
        with refused("公示还没有结束"):
            sign_list(loaded(1), today(), **office())


def test_a_typing_error_in_the_table_is_mended_until_somebody_marks(clerk, place, in_db, visitor):
    clerk.fill_in(f"{place}/table")
    assert "还没有人评分" not in visitor("ashen").open("/log"), "nothing was changed"
    page = clerk.open(f"{place}/table")
    clerk.submit(page, f"{place}/table", status=303, title_1="门牌标识", most_1="20", most_2="30", cap_1="5")
    scales = in_db(lambda: [(item.scale.most, item.scale.per, item.scale.cap) for item in loaded(1).rubric.indicators])
    assert scales == [(20, 0.5, 5), (30, 1, 4), (50, None, None)]
    late = clerk.submit(page, f"{place}/table", title_1="牌子")
    assert (late.status, "门牌标识" in late, "牌子" in late) == (409, True, True), "somebody mended it meanwhile"


def test_once_somebody_marked_the_words_alone_are_corrected_until_scoring_ends(clerk, place, in_db, visitor):
    station = in_db(lambda: stations_of(last_round())[0])
    old_page = clerk.open(f"{place}/table")
    in_db(lambda: hand_in("judge-b", "judge-c"))
    assert "只能改错字" in clerk.submit(old_page, f"{place}/table", status=422, figure_1="1")
    rubric = in_db(lambda: last_round().rubric_id)
    page = clerk.open(f"{place}/table")
    assert "most_1" not in page.form(f"{place}/table")["fields"]
    clerk.submit(page, f"{place}/table", status=303)  # changes nothing, nor the version
    clerk.submit(page, f"{place}/table", status=409, title_1="门牌", version="1")
    for words in ("不规范的每处扣3分", "不规范的每处扣半分"):
        assert "数字不能再改" in clerk.submit(page, f"{place}/table", status=422, text_1=words)
    clerk.submit(page, f"{place}/table", status=303, title_1="门牌标识", text_2="缺一项扣1分，最多扣4分", most_1="20")
    for reader, address in (("judge-b", "/sheets/day"), ("judge-a", f"/sheets/{station}"), ("lin", f"{place}/table")):
        assert "门牌标识" in visitor(reader).open(address), address
    assert "缺一项扣1分" in visitor("judge-b").open("/sheets/day")
    code = in_db(lambda: code_of(judge_id=loaded(last_round().id).judges[1].id, station_id=station))
    clerk.submit(page, f"{place}/table", status=409, title_1="牌子")
    assert "门牌标识" in clerk.open(f"/paper-sheets/{code}"), "typists read the words that are on the paper"
    assert "标识标牌" in clerk.open(f"/rubrics/{rubric}"), "the table itself is frozen"
    assert "“标识标牌”改为“门牌标识”" in visitor("ashen").open("/log")
    in_db(lambda: hand_in())
    late = clerk.open(f"{place}/table")
    clerk.fill_in(place, f"{place}/advance")
    assert "门牌标识" in clerk.open(f"/stations/{station}/star")
    assert "指标表不能再改" in clerk.submit(late, f"{place}/table", title_1="标识")
    again = f"/rounds/short/rubrics/{rubric}"
    next_ = clerk.fill_in(again, title="第二轮", **in_db(chosen)).location
    assert "门牌标识" in clerk.open(f"{next_}/table"), "the next round begins with the corrected words"
    response = clerk.fill_in(again, title="第三轮", applies="y", act="prepare").location
    clerk.fill_in(f"{response}/edit", rubric_id=str(rubric))
    clerk.fill_in(response, f"{response}/advance")
    assert "门牌标识" in clerk.open(f"{response}/table"), "also where its table is chosen later"
    clerk.fill_in(f"{response}/table", title_1="标识标牌")
    assert "门牌标识" not in clerk.open(f"{response}/table")


def test_marks_from_a_page_that_is_older_than_the_mended_table_are_kept_or_asked_again(clerk, place, in_db, visitor):
    """The old page has the numbers of indicators that are no longer in the round."""
    station = in_db(lambda: stations_of(last_round())[0])
    judge = visitor("judge-a")
    sheet = f"/sheets/{station}"
    judge.fill_in(sheet, f"{sheet}/beginning")
    old = judge.open(sheet)
    paper = f"/paper-sheets/{in_db(lambda: code_of(judge_id=2, station_id=station))}"
    old_paper = clerk.open(paper)
    first, second, third = in_db(lambda: [item.id for item in indicators_to_mark(station)])
    clerk.fill_in(f"{place}/table", title_1="门牌", figure_2="2")
    judge.submit(old, sheet, status=303, **{f"m{first}-entry": "1", f"m{first}-reason": "门牌旧"})

    def entries():
        marks = current_marks(effective_sheet(loaded_station(station), loaded(last_round().id).judges[0]).id)
        return [(marks[item.id].entry if item.id in marks else "") for item in indicators_to_mark(station)]

    assert in_db(entries) == ["1", "", ""]
    response = judge.submit(old, sheet, status=422, **{f"m{second}-entry": "1", f"m{second}-reason": "缺一室"})
    assert "指标表刚改过" in response
    assert "缺一室" in response
    assert "指标表刚改过" in judge.submit(old, sheet, status=422, **{f"m{second}-reason": "缺一室"})
    token = old.form(sheet)["fields"]["token"]
    assert judge.post(f"{sheet}/marks/{third}", entry="40", token=token).status == 200
    assert "指标表刚改过" in judge.post(f"{sheet}/marks/{second}", entry="2", token=token).response.json["refusal"]
    marks = [{"station": station, "indicator": second, "entry": "2", "drawn_from": 0, "token": token}]
    content = json.dumps({"format": FORMAT, "account": judge.public_id, "marks": marks}).encode()
    assert "指标表刚改过" in judge.fill_in("/sheets/import", file=(io.BytesIO(content), "评分.json"), status=200)
    assert in_db(entries) == ["1", "", "40"]
    assert "指标表刚改过" in clerk.submit(old_paper, paper, status=422, **{f"m{second}-entry": "2"})


def test_a_table_without_marks_to_collect_leads_to_none(place, visitor):
    assert "/collecting" not in visitor("judge-b").open(place)


def test_a_village_does_not_add_a_station_while_judges_score(place, visitor):
    visitor("wen").open(f"{place}/stations/new", status=403)


def test_a_station_and_a_judge_are_added_while_others_score(clerk, place, in_db):
    more = in_db(lambda: (str(place_of("樵西村").id), str(judge_account("judge-d").id)))
    clerk.fill_in(f"{place}/stations/new", places=more[0])
    clerk.fill_in(f"{place}/panel/judges/new", accounts=more[1], reason="补一名")
    assert "还差 16 张" in clerk.open(place)


def test_a_mark_that_changes_afterwards_makes_the_list_void_until_it_is_signed_anew(clerk, closed, in_db):
    clerk.fill_in(closed, f"{closed}/signing")

    def sent_back(points):
        round_ = loaded(last_round().id)
        judge = round_.judges[0]
        first = stations_of(round_)[0]
        sheet = effective_sheet(loaded_station(first), judge)
        reopen_sheet(sheet, "看错了一项", **office())
        db.session.commit()
        hand_in(points=points)

    clerk.fill_in(f"{closed}/results/recalculation", reason="核对")
    assert "已签字，星级已生效" in clerk.open(closed), "no star changed"
    assert "星级名单等签字" not in clerk.open("/")
    in_db(lambda: sent_back("10"))
    page = clerk.open(closed)
    assert "结果不是最新的" in page
    assert "结果不是最新的，要重新计算" in clerk.open("/")
    assert f'{closed}/signing"' not in page.html
    assert clerk.open(f"{closed}/signed-list", status=409)
    with refused("不是最新"), in_db:
        sign_list(loaded(1), today(), **office())

    in_db(lambda: recompute(loaded(1), "退回重评", **office()))
    assert "重新签字" in clerk.open(closed)
    assert "星级名单等签字" in clerk.open("/")
    assert in_db(lambda: [record.star for record in present_records()]) == [5, 5, 5], (
        "until then those that were signed"
    )
    clerk.fill_in(closed, f"{closed}/signing")
    assert sorted(in_db(lambda: [record.star for record in present_records()])) == [4, 5, 5]


def test_objections_to_a_signed_list_last_as_long_as_the_notice_of_its_round(clerk, closed, in_db):
    with in_db:
        last_round().days = {Stage.NOTICE: 10}
    clerk.fill_in(closed, f"{closed}/signing")
    with in_db:
        station = loaded_station(stations_of(last_round())[0])
        assert last_day_to_object(station) == add_working_days(today(), 10, known_days()).day


def test_a_star_that_is_changed_after_the_signing_asks_for_new_signatures(clerk, closed, in_db):
    clerk.fill_in(closed, f"{closed}/signing")
    station = in_db(lambda: stations_of(last_round())[0])
    clerk.fill_in(f"{closed}/review/stars/{station}", minute="纪要3号")
    assert "重新签字" not in clerk.open(closed), "it is the same star"
    clerk.fill_in(f"{closed}/review/stars/{station}", star="4", reason="台账不实", minute="纪要3号")
    assert "重新签字" in clerk.open(closed)
    with in_db:
        last_round().stage_since -= timedelta(days=30)
    before_the_first = str(today() - timedelta(days=1))
    assert "签字日期要在" in clerk.fill_in(closed, f"{closed}/signing", status=422, met_on=before_the_first)
    clerk.fill_in(closed, f"{closed}/signing")
    assert "已签字，星级已生效" in clerk.open(closed)


def test_a_veto_asks_for_new_signatures_even_if_the_computed_star_stays(clerk, closed, in_db):
    with in_db:
        last_round().rules = replace(last_round().rules, stars=(Star(5, Decimal(99)),))
    clerk.fill_in(f"{closed}/results/recalculation", reason="核对")
    station = in_db(lambda: stations_of(last_round())[0])
    clerk.fill_in(f"{closed}/review/stars/{station}", star="5", reason="示范点", minute="纪要3号")
    clerk.fill_in(closed, f"{closed}/signing")
    address = f"{closed}/review/adjustments/new"
    clerk.fill_in(f"{address}?kind=veto&station_id={station}", address, reason="安全事故")
    assert "重新签字" in clerk.open(closed)


def test_a_station_with_too_few_judges_is_named_at_once(clerk, place, in_db):
    assert "评委不足 3 名" not in clerk.open(place)

    def ill():
        round_ = loaded(last_round().id)
        dismiss_judge(round_.judges[0], "住院", **office())

    in_db(ill)
    assert "西一服务站的评委不足 3 名，不出分" in clerk.open(place), "while the others are still on their way"
