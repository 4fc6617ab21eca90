"""One person types a paper sheet, checked against the judge's own 合计."""

import pytest

from tests.appraisal.papers import FULL, fields, paper_of
from tests.appraisal.rounds.helpers import loaded, loaded_station, office, refused, scoring
from tests.rulebook.rules import set_rule
from tests.support.log import log_entries
from tests.support.visitor import links_on
from xiqiao.appraisal.settings import ONE_TYPIST
from xiqiao.appraisal.sheets.papers import score_sheet_paper
from xiqiao.appraisal.sheets.submissions import reopen_sheet

#: 18.5 + 13.2 + 30 + 20 points.
FORM = fields(FULL | {"1": "1.5", "2": "B"}) | {"m1-reason": "门牌缺失"}
PRINT = "/rounds/1/paper-sheets/print?judge=2&station=1"


def paper():
    return paper_of(loaded_station(1), "judge-b")


def begin_scoring(in_db, is_on):
    """Begin to score, and then turn the rule the other way. Return the URL of a paper sheet."""
    in_db(lambda: set_rule(ONE_TYPIST, is_on))
    in_db(scoring)
    in_db(lambda: set_rule(ONE_TYPIST, not is_on))
    return f"/paper-sheets/{in_db(lambda: paper().code)}"


@pytest.fixture
def path(in_db):
    return begin_scoring(in_db, is_on=True)


def test_matching_total_submits_the_sheet_and_names_the_typist(path, visitor, in_db):
    zhou = visitor("zhou")
    saved = zhou.fill_in(path, **FORM, total="８１。７０分")
    assert "合计相符，评委b在东一服务站的评分表已提交。您录的合计 81.7 分，满分 90。" in zhou.open(saved.location)
    sentence = "由周小敏一人录入，与评委写的合计相符"
    assert sentence in visitor("judge-b").open("/sheets/1")
    assert sentence in visitor("lin").open("/rounds/1/progress")
    with in_db:
        assert sentence in repr(score_sheet_paper(paper().sheet))
        (entry,) = log_entries("paper_sheet.typed_alone")
        assert "81.7" not in entry.details
        with refused("由另一个人办理"):
            reopen_sheet(paper().sheet, "看不清", **office("zhou"))


@pytest.mark.parametrize(("total", "told"), [("90", "和纸上的合计 90 分不符"), ("", "交给另一个人录第二遍")])
def test_differing_or_missing_total_leaves_the_sheet_to_two_typists(path, visitor, in_db, total, told):
    zhou, lin = visitor("zhou"), visitor("lin")
    early_page = lin.open(path)
    page = zhou.open(path)
    assert told in zhou.open(zhou.submit(page, path, status=303, **FORM, total=total).location)
    zhou.post(path, status=409, number="1", total="81.7")
    assert "评委写的合计" not in lin.open(path)
    lin.submit(early_page, path, status=303, **FORM | fields({"3": "20"}), total="71.7")
    assert not in_db(lambda: paper().is_submitted)
    lin.post(path, status=303, number="1", total="71.7")
    assert not in_db(lambda: paper().is_submitted)
    lin.fill_in(path, **fields({"3": "30"}))
    with in_db:
        assert (paper().is_submitted, paper().sheet.sole_typist_name) == (True, "")
        assert log_entries("paper_sheet.typed_alone") == []


def test_refused_form_neither_uses_the_try_nor_tells_the_total(path, visitor, in_db):
    zhou = visitor("zhou")
    for slip in ({"total": "八十"}, {"total": "817"}, {"total": "80", "m1-reason": ""}):
        page = zhou.fill_in(path, status=422, **FORM | slip)
        assert page.form(path)["fields"]["total"] == slip["total"]
        assert "81.7" not in page
    zhou.fill_in(path, **FORM, total="81.7")
    assert in_db(lambda: paper().is_submitted)


def test_refused_paper_can_be_laid_aside_for_an_empty_form(visitor, in_db):
    in_db(lambda: scoring("东一", "东二"))
    path = f"/paper-sheets/{in_db(lambda: paper().code)}"
    zhou = visitor("zhou")
    assert "先放一边" not in zhou.open(path)
    (url,) = set(links_on(zhou.fill_in(path, status=422, **FORM | fields({"1": "25"})), "/paper-sheets/"))
    following = zhou.open(url)
    assert ("东二服务站" in following, "门牌缺失" in following.html) == (True, False)
    assert in_db(lambda: paper().all_copies) == []


def test_second_typist_is_asked_to_compare_the_judges_total(path, visitor):
    visitor("zhou").fill_in(path, **FORM, total="82.7")
    lin = visitor("lin")
    assert "您录的合计 81.7 分，满分 90。请对一下纸上的合计" in lin.open(lin.fill_in(path, **FORM).location)


def test_round_that_began_without_the_rule_keeps_two_typists(visitor, in_db):
    path = begin_scoring(in_db, is_on=False)
    zhou = visitor("zhou")
    assert "合计" not in zhou.open(PRINT)
    assert "评委写的合计" not in zhou.open(path)
    versions = {f"m{number}-drawn": "0" for number in FULL}
    zhou.post(path, status=303, number="1", total="81.7", **versions, **FORM)
    assert in_db(lambda: (len(paper().copies), paper().is_submitted)) == (1, False)


def test_paper_has_a_total_with_its_lines_and_the_points_of_tiers(path, lin):
    page = lin.open(PRINT)
    assert "合计：以上 4 项的得分" in page
    assert "不含第 4 项" in page
    assert "□ B（13.2 分）" in page


def test_returned_sheet_adds_up_only_the_reopened_line(path, visitor, in_db):
    zhou = visitor("zhou")
    zhou.fill_in(path, **FORM, total="81.7")
    with in_db:
        third = loaded(1).rubric.indicators[2]
        reopen_sheet(paper().sheet, "异议成立", only=third, **office("judge-a"))
    assert "合计：以上 1 项的得分" in zhou.open(PRINT)
    zhou.fill_in(path, **fields({"3": "20"}), total="20")
    assert in_db(lambda: (paper().number, paper().is_submitted)) == (2, True)
