"""A form that comes twice is one action: its response was lost, the button pressed twice, the page reloaded."""

import io
from contextvars import Context
from datetime import timedelta
from itertools import count

import pytest
from flask import session
from sqlalchemy import select

from xiqiao.core.authority import public
from xiqiao.core.clock import now
from xiqiao.core.db import db, reading_aside
from xiqiao.core.http.idempotency import RETENTION, AnsweredForm, sweep_answered
from xiqiao.core.pages import redirect_to_path
from xiqiao.home.suggestions.models import Suggestion

NEW = "/suggestions/new"


@pytest.fixture
def count_stored(in_db):
    """Return a function that counts the suggestions that these tests make."""
    return lambda: in_db(lambda: db.session.query(Suggestion).filter(Suggestion.text.startswith("字号请加大")).count())


def key_of(page, action):
    return page.form(action)["fields"]["form_key"]


def test_resubmitted_form_saves_once_and_replays_its_message(visitor, count_stored):
    person = visitor("hebo")
    page = person.open(NEW)
    fields = {"text": "字号请加大。", "form_key": key_of(page, NEW)}
    person.submit(page, NEW, **fields | {"text": ""}, status=422)
    for _ in range(2):
        assert [person.submit(page, NEW, **fields).location for _ in range(2)] == ["/suggestions"] * 2
        response = person.open("/suggestions")
        assert response.html.count("已提交，党建办答复后会显示在这里。") == 1
        assert 'data-draft-key="suggestion:new"' in response
    assert count_stored() == 1
    person.fill_in(NEW, text="字号请加大。")
    assert count_stored() == 2, "a page rendered anew is a new form"


@pytest.mark.parametrize("htmx", [False, True])
def test_resubmitted_create_form_with_changed_values_returns_409(visitor, count_stored, htmx):
    person = visitor("hebo")
    page = person.open(NEW)
    key = key_of(page, NEW)
    person.submit(page, NEW, text="字号请加大。", form_key=key, status=303)
    longer_text = "字号请加大，行距也再宽一点。" * 4
    response = person.submit(page, NEW, text=longer_text, form_key=key, version="", htmx=htmx, status=409)
    assert "这份已经保存过" in response
    assert "看过最新情况" not in response, "a reload would lose the text"
    assert 'href="/suggestions"' in response
    assert (longer_text in response) is not htmx, "without scripts the page is gone, and shows what was typed"
    assert "form-saved-before" in response.response.headers["HX-Trigger"]
    assert count_stored() == 1


@pytest.mark.parametrize(
    ("path", "name", "fields"),
    [
        ("/lessons/new", "title", {"speaker": "程晓岚", "address": "https://video.example.cn/1"}),
        ("/calendar/guides/2027/6/edit", "topic", {}),
    ],
)
def test_form_with_version_zero_counts_as_a_create_form(visitor, path, name, fields):
    person = visitor("zhou")
    page = person.open(path)
    fields = {**fields, "form_key": key_of(page, path)}
    person.submit(page, path, **fields, **{name: "读懂党章"}, status=303)
    assert "这份已经保存过" in person.submit(page, path, **fields, **{name: "村史一页"}, status=409)


def test_resubmitted_edit_form_with_changed_values_shows_a_version_conflict(visitor):
    person, path = visitor("zhou"), "/suggestions/2/answer"
    page = person.open("/suggestions/2")
    key = key_of(page, path)
    for _ in range(2):
        person.submit(page, path, answer="同意。", form_key=key, status=303)
    assert "attempt" not in person.open("/suggestions/2"), "hidden values are no message"
    refusal = person.submit(page, path, answer="同意，年底前办。", form_key=key, status=409)
    assert "您的内容还没有保存" in refusal


@pytest.mark.own_app
def test_stored_response_is_replayed_only_for_the_same_user_and_url_and_never_with_cookies(app, visitor):
    numbers = count()

    @app.post("/served/<way>")
    @public
    def view(way):
        response = redirect_to_path(f"/{next(numbers)}")
        if way == "cookie":
            response.set_cookie("large")
        elif way == "sign-in":
            session["who"] = response.location
        return response

    posts = [("hebo", "a")] * 2 + [("feng", "a"), ("hebo", "b")] + [("hebo", "cookie"), ("hebo", "sign-in")] * 2
    assert (
        "".join(visitor(login).post(f"/served/{way}", form_key="k").location for login, way in posts)
        == "/0/0/1/2/3/4/5/6"
    )


@pytest.mark.own_app
def test_resubmission_with_another_file_or_checkbox_returns_409(app, visitor):
    app.post("/served")(public(lambda: redirect_to_path("/rules")))
    person = visitor("hebo")
    for octet, ticks, status in ((b"a", "12", 303), (b"a", "12", 303), (b"b", "12", 409), (b"a", "13", 409)):
        file = io.BytesIO(octet), "名册.csv"
        assert person.post("/served", form_key="k", file=file, chosen=[*ticks]).status == status


@pytest.mark.own_app
def test_slow_request_replays_the_response_of_a_duplicate_that_finished_first(app, visitor):
    """As an import does, which reads its file `reading_aside`."""
    calls = []

    @app.post("/served")
    @public
    def slowly():
        calls.append(1)
        if len(calls) == 1:
            with reading_aside():
                assert Context().run(second_window.post, "/served", form_key="k").location == "/second"
            return redirect_to_path("/first")
        return redirect_to_path("/second")

    person, second_window = visitor("hebo"), visitor("hebo")
    assert person.post("/served", form_key="k").location == "/second"
    assert len(calls) == 2


def test_expired_form_keys_are_deleted(context):
    for days in (-1, 1):
        at = now() - RETENTION + timedelta(days=days)
        db.session.add(AnsweredForm(key=f"{days}", content_digest="", redirect_url="/", entries=[], answered_at=at))
    db.session.flush()
    sweep_answered(now())
    assert db.session.scalars(select(AnsweredForm.key)).all() == ["1"]


def test_request_that_arrives_after_a_later_one_of_its_tab_is_refused(visitor, count_stored):
    person = visitor("hebo")
    fields = person.open(NEW).form(NEW)["fields"]
    cases = [("a", 20, 204), ("a", 10, 409), ("b", 10, 204), ("a", 30, 204), ("a", 25, 409)]
    for number, (tab, attempt, status) in enumerate(cases):
        headers = person.headers(True) | {"X-Tab": tab, "X-Attempt": str(attempt)}
        data = fields | {"text": "字号请加大。", "form_key": str(number)}
        assert person.client.post(NEW, data=data, headers=headers).status_code == status, (tab, attempt)
    assert count_stored() == 3
