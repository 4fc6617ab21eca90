"""A round begins: the office's own table, stations and judges on one page, and judges can score."""

import io
import re

import pytest
from sqlalchemy import select

from tests.appraisal.rounds import account, count_of, judge_account, loaded, place_of
from tests.appraisal.short import TABLE, chosen, file_of, hand_in, last_round, people_and_places, stations_of
from xiqiao.appraisal.rounds import begin_page, beginning, next_steps
from xiqiao.appraisal.rounds.begin_defaults import last_choice, year_to_judge
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.drafts import RubricDraft
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.config import ROOT
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.resources.models import Place

#: What is offered; early in a year still that of the last one.
TITLE = f"{year_to_judge(today())}年经济社党群服务站星级评定"


def read(clerk, *rows) -> str:
    """The address to which the file leads."""
    return clerk.post("/rounds/short", status=303, file=file_of(*rows)).location


@pytest.fixture
def clerk(visitor, in_db):
    in_db(people_and_places)
    return visitor("lin")


def test_scoring_begins_with_table_stations_and_judges_and_what_is_missing_is_named(clerk, in_db):
    place = read(clerk)
    all_ = in_db(chosen)
    page = clerk.fill_in(place, status=422, **{**all_, "places": None, "title_4": "门牌和党徽"})
    assert page.form(place)["fields"]["title_4"] == "门牌和党徽"
    assert "judges" in page.form(place)["fields"]
    assert "3 项都读好了" in page
    assert ">东一</label>" in page, "they are all 服务站"
    both = clerk.submit(page, place, status=422, places=None, judges=None)
    assert "还没有勾选站点" in both
    assert "评委有 0 名" in both
    page = clerk.submit(page, place, status=422, places=all_["places"], judges=all_["judges"][:2])
    assert "评委有 2 名，至少要 3 名" in page
    assert "还差 9 张" in clerk.open(clerk.submit(page, place, status=303, **all_).location)
    with in_db:
        assert (sorted(judge.letter for judge in loaded(1).judges), count_of(RubricDraft)) == (["A", "B", "C"], 0)


def test_what_the_words_leave_open_is_asked_first_and_answered_by_a_button(clerk, in_db):
    place = read(
        clerk,
        *TABLE[:2],
        [1, "卫生", "安全卫生", "环境整洁", 40],
        [2, "卫生", "满意度", "随机访问5名群众。", 60],
    )
    page = clerk.open(place)
    assert "这 2 项表上没说清" in page
    response = clerk.submit(page, place, status=422, answer_3="0", **in_db(chosen))
    assert "第 2 项“满意度”还没有定怎么给分" in response
    clerk.submit(response, place, status=303, answer_4="1", **in_db(chosen))
    indicators = in_db(lambda: [(item.kind, item.scale.per, item.scale.step) for item in loaded(1).rubric.indicators])
    assert indicators == [(IndicatorKind.MANUAL, None, 0.5), (IndicatorKind.YESNO, None, None)]


def test_points_that_do_not_add_up_are_mended_there_or_made_a_hundred(clerk, in_db):
    place = read(
        clerk, *TABLE[:2], [1, "阵地（50分）", "标识", "每处扣1分", 48], [2, "服务（50分）", "代办", "每处扣1分", 50]
    )
    page = clerk.open(place)
    assert "全表加起来是 <b>98 分</b>" in page
    assert "应当正好 100" in clerk.submit(page, place, status=422, **in_db(chosen))
    clerk.submit(page, place, status=303, is_scaled="y", **in_db(chosen))
    assert in_db(lambda: sum(item.weight for item in loaded(1).rubric.indicators)) == 100


def test_a_judge_without_an_account_is_written_there_with_the_unit(clerk, in_db):
    place = read(clerk)
    all_ = in_db(chosen)
    page = clerk.fill_in(place, act="add", guest_0="何佩珊", status=200, **all_)
    assert "guest_1" in page.form(place)["fields"]
    twin = clerk.submit(page, place, status=422, guest_1="何佩珊", **all_)
    assert "何佩珊已经在评委里了" in twin
    local_guest = {"judges": all_["judges"][:2], "unit_0": str(in_db(lambda: place_of("西一").unit_id))}
    assert "西一服务站除去本村" in clerk.submit(page, place, status=422, **all_ | local_guest)
    response = clerk.submit(page, place, status=303, **all_)
    assert "何佩珊" in clerk.open(response.location)


def test_buttons_that_stay_on_the_page_keep_typed_rules_and_refuse_a_long_name(clerk, in_db):
    place = read(clerk)
    fields = clerk.fill_in(place, status=200, act="category", applies="y", threshold_5="93").form(place)["fields"]
    assert (fields["applies"], fields["threshold_5"]) == ("y", "93")
    unit = str(in_db(lambda: place_of("西一").unit_id))
    assert "最多 60 个字" in clerk.fill_in(place, status=422, act="place", place_name="站" * 61, place_unit=unit)


def test_a_table_that_cannot_be_read_is_answered_beside_the_file(clerk):
    table = file_of(["姓名", "性别"], ["甲", "男"])
    assert "没有读到指标" in clerk.fill_in("/rounds/short", "/rounds/new", status=422, file=table)
    table = file_of(["大项", "看什么", "怎么扣", "分值"], ["阵地", "标识", "每处扣1分", 100])
    assert "请说明各列" in clerk.fill_in("/rounds/short", "/rounds/new", status=422, file=table)


def test_the_same_table_is_used_again(clerk, in_db):
    for title in (TITLE, f"{TITLE}（第二轮）"):
        place = read(clerk)
        assert clerk.open(place).form(place)["fields"]["title"] == title
        clerk.fill_in(place, **in_db(chosen))
    rubric = in_db(lambda: last_round().rubric_id)
    path = f"/rounds/short/rubrics/{rubric}"
    assert path in clerk.open(f"/rubrics/{rubric}"), "from the table itself"
    clerk.fill_in(path, title="补评", **in_db(chosen))


def test_with_many_stations_the_judges_are_parted_into_teams(clerk, in_db, monkeypatch):
    """The next round begins with the same stations and judges; of those nothing is to be ticked."""
    monkeypatch.setattr(begin_page, "SUGGEST_TEAMS_ABOVE", 2)
    monkeypatch.setattr(beginning, "SUGGEST_TEAMS_ABOVE", 2)
    in_db(lambda: [judge_account(f"judge-{letter}") for letter in "defg"] and db.session.commit())
    place = read(clerk)
    page = clerk.fill_in(place, status=200, act="all")
    page = clerk.submit(page, place, status=200, act="all_judges", places=in_db(chosen)["places"])
    judges = in_db(lambda: [str(account(f"judge-{letter}").id) for letter in "abcdefg"])
    response = clerk.submit(page, place, status=303, places=in_db(chosen)["places"], judges=judges)
    assert in_db(lambda: last_round().judges_each) == 5
    clerk.open(response.location)
    again = clerk.open(f"/rounds/short/rubrics/{in_db(lambda: last_round().rubric_id)}").html
    ticked = re.findall(r'<input[^>]*checked[^>]*name="(places|judges)"', again)
    assert (ticked.count("places"), ticked.count("judges")) == (3, 7)
    assert in_db(lambda: last_choice(Category.PARK)) == {}
    places = in_db(chosen)["places"]
    for fields in ({"judges_each": "0"}, {"judges": judges[:5]}, {"places": places[:2]}, {"applies": "y"}):
        clerk.fill_in("/rounds/short/rubrics/1", act="prepare", **{"places": places, "judges": judges} | fields)
        assert in_db(lambda: last_round().judges_each) is None, fields


def test_a_prepared_round_keeps_its_stations_and_begins_with_one_press(clerk, in_db, monkeypatch):
    monkeypatch.setattr(next_steps, "SUGGEST_TEAMS_ABOVE", 2)
    place = read(clerk)
    all_ = in_db(chosen)
    few = {"places": all_["places"][:2], "judges": all_["judges"][:2]}
    round_ = clerk.fill_in(place, act="prepare", **few).location
    assert "评委有 2 人，至少要 3 人" in clerk.open(round_)
    for path, fields, suggests_teams in (
        ("panel/judges/new", {"accounts": all_["judges"][2]}, False),
        ("stations/new", {"places": all_["places"][2]}, True),
        ("panel/assignment", {}, False),
    ):
        clerk.fill_in(f"{round_}/{path}", **fields)
        page = clerk.open(round_)
        assert ("先给评委分组" in page) == suggests_teams, path
    assert "开始评分" in page
    clerk.submit(page, f"{round_}/advance", status=303)
    assert "还差 9 张" in clerk.open(round_)


def test_a_round_with_applications_begins_without_stations(clerk, in_db):
    place = read(clerk)
    clerk.fill_in(place, applies="y", judges=in_db(chosen)["judges"])
    assert in_db(lambda: (last_round().stage, last_round().is_short)) == (Stage.APPLYING, False)


def test_a_station_that_nobody_registered_is_registered_there_and_ticked(clerk, in_db):
    place = read(clerk)
    all_ = in_db(chosen)
    assert place in clerk.open("/rounds/short"), "whoever left the page finds the table again"
    response = clerk.fill_in(place, status=422, act="place", place_name="青石驿站", **all_)
    assert "选所属单位" in response
    unit = str(in_db(lambda: place_of("西一").unit_id))
    clerk.submit(response, place, status=422, act="place", place_unit=unit, place_name="")
    parks = clerk.submit(response, place, status=200, act="category", category="park").form(place)["fields"]
    assert ("主题园区" in parks["title"], parks["most"]) == (True, "")
    page = clerk.submit(response, place, status=200, act="place", place_unit=unit, **all_)
    new = str(in_db(lambda: db.session.scalar(select(Place.id).where(Place.name == "青石驿站"))))
    assert re.search(rf'<input[^>]*checked[^>]*value="{new}"', page.html)
    all_["places"].append(new)
    assert "还差 12 张" in clerk.open(clerk.submit(page, place, status=303, **all_).location)


def test_lines_that_no_judge_marks_are_named_before_the_list_is_signed(clerk, in_db):
    content = (ROOT / "tests/imports/lists/rubric-with-a-bonus.xlsx").read_bytes()
    place = clerk.post("/rounds/short", file=(io.BytesIO(content), "表.xlsx")).location
    page = clerk.open(place)
    assert "评委不打，签字前登记" in page
    round_ = clerk.submit(page, place, status=303, category="station", **in_db(chosen)).location
    in_db(hand_in)
    clerk.fill_in(round_, f"{round_}/advance")
    page = clerk.open(round_)
    assert "还没有登记" in page
    (action,) = [form["action"] for form in page.document.forms if "adjustments/new" in form["action"]]
    station = in_db(lambda: stations_of(last_round())[0])
    assert "站点" in clerk.submit(page, action, status=422, points="2")
    assert clerk.submit(page, action, station_id=str(station), points="2").location == round_
    page = clerk.open(round_)
    assert "还没有登记" not in page
    assert "签好了" in page, "it is counted already"
    assert page.html.count("加分 2") == 2, "in the list and on the paper"
    (withdrawal,) = [form["action"] for form in page.document.forms if "/withdrawal" in form["action"]]
    assert clerk.submit(page, withdrawal).location == round_
    page = clerk.open(round_)
    assert "加分 2" not in page
    assert "签好了" in page
