"""意见建议: from every page, once, answered by the office, seen by those two only. And the dashboard."""

import re

import pytest


def test_suggestion_records_the_page_that_it_was_sent_from(visitor):
    person = visitor("hebo")
    link = next(a["href"] for a in person.open("/rules").document.all("a") if a["href"].startswith("/suggestions/new"))
    person.fill_in(link, "/suggestions/new", text="看不懂")
    words = person.open("/suggestions/3").words
    assert ("提出人 何炳坤" in words, "所在页面 /rules" in words) == (True, True)


def test_empty_or_overlong_suggestion_is_refused(visitor):
    for text in (" ", "长" * 5001):
        visitor("hebo").fill_in("/suggestions/new", text=text, status=422)


def test_suggestion_is_visible_only_to_its_author_and_the_office(visitor, monkeypatch):
    for login, authors in (("zhou", ["何炳坤", "冯月好"]), ("hebo", ["何炳坤"]), ("feng", ["冯月好"])):
        assert re.findall(r"(\w+)，\d+年", visitor(login).open("/suggestions").words) == authors
    monkeypatch.setattr("xiqiao.core.paging.paginate.__defaults__", (1, 1))
    assert "冯月好" in visitor("zhou").open("/suggestions?number=2")
    assert "字再大一点就好了" not in visitor("ashen").open("/log"), "the log repeats what was said in confidence"


def test_office_can_answer_a_suggestion_and_its_author_sees_the_answer(visitor):
    office = visitor("zhou")
    page = office.open("/suggestions/2")
    office.submit(page, "/suggestions/2/answer", answer="页面底部有“大字”按钮。", status=303)
    assert "大字”按钮" in office.submit(page, "/suggestions/2/answer", answer="后答的", status=409)
    assert re.findall(r"(\w答复) ", office.open("/suggestions").words) == ["待答复", "已答复"]
    assert "周小敏" in visitor("hebo").open("/suggestions/2")
    office.fill_in("/suggestions/new", text="加一张地图")
    assert office.post("/suggestions/3/answer", answer="好").status == 403, "nobody answers themselves"
    assert "1 条意见建议待答复" in office.open("/"), "so their own note is no work of theirs"


def test_appearance_settings_are_stored_in_a_cookie(visitor):
    person = visitor()
    response = person.post("/appearance", large="1", theme="dark", next="/sign-in", login="zhou")
    assert response.location == "/sign-in"
    assert "Max-Age=31536000" in str(response.response.headers), "for a year"
    page = person.open("/sign-in")
    assert ('class="large dark"' in page, 'value="zhou"' in page.html) == (True, True)
    assert person.post("/appearance", large="x", theme="<script>", next="//evil").location == "/"
    assert 'class=" "' in person.open("/sign-in")
    assert person.post("/appearance", htmx=True, large="1").response.headers["HX-Refresh"] == "true"
    reader = visitor()
    reader.post("/appearance", theme="dark", next="/c/card")
    assert 'class="large dark"' in reader.open("/sign-in"), "as cards are until somebody chooses"
    reader.post("/appearance", large="0")
    assert 'class=" dark"' in reader.open("/sign-in")


@pytest.mark.parametrize(("path", "most"), [("/", 11), ("/suggestions", 10), ("/rules", 10), ("/me", 10)])
def test_member_pages_stay_within_their_sql_statement_budget(visitor, statements, path, most):
    person = visitor("hebo")
    person.open(path)
    with statements() as queries:
        person.open(path)
    assert len([query for query in queries if not query.startswith(("PRAGMA", "BEGIN", "SET"))]) <= most, queries
