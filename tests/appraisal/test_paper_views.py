"""纸质评分表 as pages: printed blank, found by its number, entered by two, settled by them, and seen by nobody else."""

import re

import pytest
import segno

from tests.appraisal.papers import FULL, another_clerk, copied, paper_of
from tests.appraisal.rounds import FIGURES, filled, indicator, judge_of, loaded, loaded_station, scoring
from xiqiao.appraisal.sheets.models import MarkOrigin
from xiqiao.appraisal.sheets.paper_sheets import code_of
from xiqiao.core.db import db

A, B = "judge-a", "judge-b"


@pytest.fixture
def ids(app):
    FIGURES["东二"] = (11, 12, ("三月党员大会",))
    with app.app_context():
        round_, stations = scoring()
        found = {number: indicator(round_, number).id for number in "12345"}
        found |= {"round": round_.id, "stations": [each.id for each in stations], "judge": judge_of(round_, A).id}
        found["code"] = code_of(found["judge"], stations[0].id)
        another_clerk("clerk-c")
        db.session.commit()
    return found


@pytest.fixture
def path(ids):
    return f"/paper-sheets/{ids['code']}"


def round_and_station(ids):
    """The round is read last, for its station brings a bare one along."""
    station = loaded_station(ids["stations"][0])
    return loaded(ids["round"]), station


def fields(ids, entries=None):
    return {f"m{ids[number]}-entry": entry for number, entry in (FULL | (entries or {})).items()}


def enter(person, path, ids, entries=None, status=303, **more):
    return person.fill_in(path, status=status, **fields(ids, entries), **more)


class TestPrinting:
    def test_of_one_station_is_a_sheet_for_each_judge(self, ids, visitor):
        page = visitor("zhou").open(f"/rounds/{ids['round']}/paper-sheets/print?station={ids['stations'][0]}")
        assert page.html.count('class="paper-sheet"') == 5
        assert ids["code"] in page
        assert "每处扣 0.5" in page
        assert "集体采集，不用填" in page

    def test_carries_a_code_that_leads_to_that_very_sheet(self, ids, path, visitor):
        one = f"/rounds/{ids['round']}/paper-sheets/print?station={ids['stations'][0]}&judge={ids['judge']}"
        (picture,) = visitor("zhou").open(one).document.all("img")
        assert picture["src"] == segno.make(f"http://localhost{path}", micro=False).svg_data_uri(scale=3, light="#fff")

    def test_of_a_judge_is_a_sheet_for_each_station_and_says_what_is_not_theirs(self, ids, visitor):
        page = visitor("zhou").open(f"/rounds/{ids['round']}/paper-sheets/print?judge={ids['judge']}")
        assert page.html.count('class="paper-sheet"') == 3
        assert page.html.count("系统数据，不用填") == 1

    def test_is_blank_whatever_was_marked(self, app, ids, visitor):
        printed = f"/rounds/{ids['round']}/paper-sheets/print"
        judge = visitor(A)
        before = re.findall("<section.*?</section>", judge.open(printed).html, re.DOTALL)
        with app.app_context():
            filled(*round_and_station(ids), A, {"3": "12.5"})
            db.session.commit()
        assert len(before) == 15
        assert re.findall("<section.*?</section>", judge.open(printed).html, re.DOTALL) == before

    def test_of_others_is_not_a_judges(self, ids, visitor):
        page = visitor(B).open(f"/rounds/{ids['round']}/paper-sheets/print")
        assert page.html.count('class="paper-sheet"') == 3
        assert "评委a" not in page
        other = visitor(B).open(f"/rounds/{ids['round']}/paper-sheets/print?judge={ids['judge']}", status=409)
        assert "没有评分表" in other


class TestTheNumber:
    def test_leads_to_its_sheet_or_says_that_there_is_none(self, ids, path, visitor):
        clerk, index = visitor("zhou"), f"/rounds/{ids['round']}/paper-sheets"
        assert clerk.open(f"{index}?code={ids['code'].replace('-', '%20')}", status=303).location == path
        assert "没有这个编号的评分表" in clerk.open(f"{index}?code=1-2-3", status=422)

    def test_scanned_by_the_judge_leads_to_the_own_sheet_on_screen(self, ids, path, visitor):
        assert visitor(A).open(path, status=303).location == f"/sheets/{ids['stations'][0]}"

    def test_opens_nothing_to_who_does_not_enter_sheets(self, ids, path, visitor):
        for login in (B, "chen", "ashen", "feng"):
            visitor(login).open(path, status=403)


class TestEntering:
    @pytest.mark.parametrize("htmx", [False, True])
    def test_by_two_alike_hands_the_sheet_in(self, app, ids, path, visitor, htmx):
        zhou, lin = visitor("zhou"), visitor("lin")
        done = 204 if htmx else 303
        enter(zhou, path, ids, status=409, number="2")
        enter(zhou, path, ids, {"3": "12.5"}, status=done, htmx=htmx)
        assert ">第二遍<" in zhou.open(f"/rounds/{ids['round']}")
        assert "第二遍要由另一个人录" in zhou.open(path)
        page = lin.open(path)
        assert "12.5" not in page
        enter(lin, path, ids, {"3": "12.5"}, status=done, htmx=htmx)
        with app.app_context():
            assert paper_of(*round_and_station(ids), A).sheet.origin is MarkOrigin.PAPER
        own = visitor(A).open(f"/sheets/{ids['stations'][0]}")
        assert "12.5" in own
        assert "由纸质评分表录入" in own
        progress = lin.open(f"/rounds/{ids['round']}/progress")
        assert "，纸质表" in progress
        assert "12.5" not in progress

    @pytest.mark.parametrize("htmx", [False, True])
    def test_with_a_blank_keeps_all_that_was_typed(self, app, ids, path, visitor, htmx):
        answer = enter(visitor("zhou"), path, ids, {"3": "", "1": "0.5"}, status=422, htmx=htmx)
        assert "没有录。纸上空着的" in answer
        assert "扣分要写明原因" in answer
        assert answer.form(path)["fields"][f"m{ids['1']}-entry"] == "0.5"
        assert answer.form(path)["fields"][f"m{ids['2']}-entry"] == "A"

    def test_of_a_sheet_that_was_begun_on_screen_is_not_offered_nor_taken(self, app, ids, path, visitor):
        zhou = visitor("zhou")
        page = zhou.open(path)
        with app.app_context():
            filled(*round_and_station(ids), A, {})
            db.session.commit()
        refused = zhou.submit(page, path, status=409, **fields(ids))
        assert "已经在手机或电脑上" in refused
        assert "已经在手机或电脑上" in zhou.open(path)


class TestADifference:
    @pytest.fixture
    def differing(self, app, ids):
        with app.app_context():
            for clerk, entry in (("zhou", "12.5"), ("clerk-c", "13.5")):
                copied(*round_and_station(ids), A, clerk, {"3": entry})
            db.session.commit()

    @pytest.mark.parametrize("htmx", [False, True])
    def test_is_shown_to_the_two_until_each_has_mended_the_own_copy(self, app, ids, path, visitor, differing, htmx):
        zhou, other = visitor("zhou"), visitor("clerk-c")
        page = zhou.open(path)
        for words in ("您录的</strong>12.5", "干事c录的</strong>13.5", "有 1 项不同"):
            assert words in page.html
        assert "无障碍" not in page
        item, done = f"m{ids['3']}-entry", 204 if htmx else 303
        assert "没有录" in zhou.submit(page, path, htmx=htmx, status=422, **{item: ""})
        zhou.submit(page, path, htmx=htmx, status=done, **{item: "13"})
        assert "交给另一个录入的人对照" in zhou.open(f"/rounds/{ids['round']}/paper-sheets")
        page = other.open(path)
        other.submit(page, path, htmx=htmx, status=done, **{item: "13"})
        assert "13" in visitor(A).open(f"/sheets/{ids['stations'][0]}")
        assert other.submit(page, path, **{item: "12.5"}).status == 409

    def test_is_seen_by_nobody_else(self, ids, path, visitor, differing):
        lin = visitor("lin")
        for page in (lin.open(path), lin.open(f"/rounds/{ids['round']}/paper-sheets")):
            assert "12.5" not in page
            assert "13.5" not in page
        assert "两遍不同" in page

    def test_is_settled_by_a_third_person_who_sees_none_of_it(self, ids, path, visitor, differing):
        lin = visitor("lin")
        page = lin.open(path)
        assert "您录的和其中一遍相同就提交" in page
        assert "13.5" not in page
        assert lin.post(f"{path}/discarding", whose="1", reason="调离").location == path
        lin.submit(page, path, status=303, **fields(ids, {"3": "13.5"}))
        assert "两遍相同，评委a在东一服务站的评分表已提交" in lin.open(f"/rounds/{ids['round']}/paper-sheets")
