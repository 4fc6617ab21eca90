"""Pages on which a decision is begun and entered, also weeks after it was made."""

import re

import pytest

from tests.matters.telling import begun, enter, load, step_url, undone
from tests.support.cast import unit
from tests.support.days import ago, soon
from xiqiao.core.clock import today
from xiqiao.core.display.formatting import day
from xiqiao.matters.figures import complete_decisions
from xiqiao.matters.handling.papers import form_papers
from xiqiao.matters.models import Track

POND = {"unit_id": 3, "listed_as": "村4", "title": "鱼塘发包方案", "text": "三十亩鱼塘重新发包。"}
FIGURES = {"method": "hands", "entitled": "9", "present": "8", "in_favour": "8", "text": "同意发包方案。"}


def test_past_decision_is_entered_from_paper_with_its_real_dates(visitor, in_db):
    wen = visitor("wen")
    page = wen.fill_in("/matters/new/village", **POND).location
    for days in (40, 37):
        enter(wen, 1, on=ago(days), **FIGURES)
    wen.fill_in(f"{page}?on_paper=y", step_url(in_db, 1), on=ago(35), **FIGURES)
    enter(wen, 1, on=ago(33), **FIGURES)
    enter(wen, 1, on=ago(32), where="村务公开栏")
    result = enter(wen, 1, status=422, on=ago(16))
    assert "请写明公开的内容。" in result, "the text of the decision is not proposed for its result"
    assert result.form(step_url(in_db, 1))["fields"]["where"] == "村务公开栏", "it hangs where the last one hung"
    enter(wen, 1, on=ago(16), text="三十亩都包出去了。", remark="有人问租金")
    for words in ("有人问租金", f"党员群众建议，{day(ago(40))}"):  # it was raised with its first step at the latest
        assert words in wen.open(page)
    sheets = wen.open(f"{page}/form").html
    assert re.search("三十亩都包出去了。.*村务公开栏.*有人问租金", sheets, re.DOTALL)
    places = [sheets.index(day(ago(days))) for days in (40, 37, 35, 33, 32, 16)]
    assert places == sorted(places)
    ended_on = in_db(lambda: load(1).ended_on)
    assert ended_on < today(), "a notice hung until its last day"
    assert in_db(lambda: complete_decisions([unit("樵东村")], ended_on, ended_on))[3][:2] == (1, 1)
    assert f"{ago(40).month}月{ago(40).day}日" in wen.open(f"/matters/done/3/{ended_on.year}/{ended_on.month}")


def test_backdated_decision_starts_on_its_date_and_is_not_overdue_at_once(visitor, in_db):
    wen, url = visitor("wen"), "/matters/new/village"
    assert "日期不能在今天以后" in wen.fill_in(url, status=422, on=soon(1), **POND)
    page = wen.fill_in(url, on=ago(42), **POND).location
    assert f"党员群众建议，{day(ago(42))}" in wen.open(page)
    assert "逾期" not in wen.open(page)
    due = in_db(lambda: load(1).due_on)
    assert "日期早于提出日期" in enter(wen, 1, status=422, on=ago(43), **FIGURES)
    enter(wen, 1, on=ago(40), **FIGURES)
    assert in_db(lambda: undone(load(1)).due_on) == due, "nor once its first step was undone"


def test_new_decision_form_requires_a_catalogue_item_and_offers_no_other_village(visitor, in_db):
    wen, url = visitor("wen"), "/matters/new/village"
    assert "6" not in dict(wen.open(url).form(url)["choices"]["unit_id"]), "樵西村"
    assert "请选清单里的一项" in wen.fill_in(url, status=422, **POND | {"listed_as": ""})
    assert "社1" not in wen.open(url)
    wen.fill_in(url, origin="above", **POND)
    with in_db:
        matter = load(1)
        assert (matter.title, matter.text, matter.origin.value) == (POND["title"], POND["text"], "above")
        assert (matter.track, matter.theme, matter.listed_as, matter.begun_on) == (
            Track.VILLAGE,
            "三资",
            "村4",
            today(),
        )
    assert "由村（社区）登记" in visitor("feng").open(url, status=409)


def test_error_about_uncounted_votes_names_only_fields_of_the_form(visitor):
    wen = visitor("wen")
    wen.fill_in("/matters/new/village", **POND)
    page = enter(wen, 1, status=422, **FIGURES | {"in_favour": "6"})
    assert "有人没有到会的，请改“实到”。" in page
    assert "未参加表决" not in page


def test_review_of_a_cooperatives_decision_is_no_meeting_of_a_branch_committee(context):
    review = form_papers(begun(Track.COOPERATIVE, at="东一", listed_as=""))[1]
    assert "党组织委员会会议" in str(review)


@pytest.mark.parametrize(("at", "level"), [("樵东村", "村级"), ("樵园社区", "社区")])
def test_title_of_the_form_names_the_level_of_its_unit(context, at, level):
    assert {paper.title for paper in form_papers(begun(at=at))} == {f"{level}重大事务“四议两公开”决策实施登记表"}


def test_branch_of_the_wrong_kind_can_decide_after_the_office_corrects_it(visitor, in_db):
    path, feng, lin = in_db(lambda: f"/units/{unit('东一').id}/edit"), visitor("feng"), visitor("lin")
    lin.fill_in(path, kind="residential_branch")
    for page in ("/matters/decisions", "/matters/new/cooperative"):
        assert "点“变更”，改“类别”" in feng.client.get(page).text
    lin.fill_in(path, kind="cooperative_branch")
    assert "登记经济社重要事项" in feng.open("/matters/decisions")
