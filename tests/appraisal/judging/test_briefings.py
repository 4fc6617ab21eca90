"""Readers of an application and of the last round's reasons on a score sheet."""

from dataclasses import replace

import pytest

from tests.appraisal.briefings import FILE_NAME, ITEM_NOTE, NOTE, REASON, SELF_SCORE, add_application, two_rounds
from tests.appraisal.results.helpers import announced, marked_again, upheld
from tests.appraisal.rounds.helpers import divided, indicator, loaded, loaded_station, office, recused, rubric_made
from tests.appraisal.short import hand_in
from tests.rulebook.rules import set_rule
from tests.support import engines
from tests.support.cast import unit
from tests.support.undo import assert_undo_restores
from tests.support.visitor import Visitor
from xiqiao.appraisal.objections.earlier_reasons import earlier_reasons
from xiqiao.appraisal.panel.models import RecusalState
from xiqiao.appraisal.panel.slips import code_of, issue_slip, valid_slip
from xiqiao.appraisal.results.queries import valid_set, why_outdated
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.draft_lines import lines_of
from xiqiao.appraisal.settings import SCORES_OUTSIDE
from xiqiao.core.db import db

DAY = "/sheets/day"
PRINT = "/rounds/2/paper-sheets/print"
ALL = {NOTE, ITEM_NOTE, FILE_NAME, REASON}


@pytest.fixture
def file_url(in_db):
    return in_db(two_rounds)


def marked_words(page):
    return {word for word in (*ALL, SELF_SCORE) if word in page}


def opens(reader, url):
    with reader.client.get(url) as response:
        assert "no-store" in response.headers["Cache-Control"]
        return response.status_code == 200


@pytest.mark.both_engines
def test_judge_reads_the_application_until_scoring_closes(file_url, visitor, lin, in_db):
    judge = visitor("judge-a")
    judge.post("/sheets/4/beginning", status=303)
    for page in (judge.open(DAY), judge.open("/sheets/4")):
        assert marked_words(page) == ALL
        assert page.html.count(REASON) == 1, "a text beside full marks does not travel"
        assert "下一轮的评委看得到原因" in page
    assert marked_words(judge.open(PRINT)) == {REASON}
    assert REASON in visitor("feng").open("/stations/4/self-marks")
    assert opens(judge, file_url)
    in_db(hand_in)
    assert not marked_words(judge.open(DAY))
    lin.fill_in("/rounds/2", "/rounds/2/advance")
    assert not opens(judge, file_url)


@pytest.mark.parametrize("is_public", [False, True])
def test_slips_get_files_and_their_names_only_on_the_intranet(is_public, file_url, app, settings, in_db, monkeypatch):
    monkeypatch.setitem(app.config, "PUBLIC_URL", "https://huodong.example")
    server = (
        engines.test_app(replace(settings, public=True, public_url="https://huodong.example")) if is_public else app
    )
    in_db(lambda: set_rule(SCORES_OUTSIDE, True))
    for seat, issuer in ((0, "judge-a"), (3, "lin")):
        with in_db:
            round_ = loaded(2)
            issue_slip(round_.judges[seat], **office(issuer))
            code = code_of(valid_slip(round_.judges[seat]))
        phone = Visitor(server)
        phone.fill_in(f"/judge-slips/{code}")
        phone.post("/sheets/4/beginning", status=303)
        for page in (phone.open(DAY), phone.open("/sheets/4")):
            assert marked_words(page) == (ALL - {FILE_NAME} if is_public else ALL)
            assert "1 份材料" in page
        assert opens(phone, file_url) is not is_public
    with server.app_context():
        db.engine.dispose()


def test_recused_chair_reads_nothing_until_the_recusal_is_dismissed(file_url, visitor, in_db):
    chair = visitor("judge-a")
    chair.post("/sheets/4/beginning", status=303)
    with in_db:
        station = loaded_station(4)
        recused(loaded(2), station, "judge-a").judge.is_chair = True
    assert not any(marked_words(chair.open(path)) for path in (DAY, "/sheets/4", PRINT))
    assert not opens(chair, file_url)
    with in_db:
        station = loaded_station(4)
        recused(loaded(2), station, "judge-a", RecusalState.DISMISSED)
    assert marked_words(chair.open(DAY)) == ALL


def test_other_teams_and_stations_get_neither_words_nor_files(visitor, in_db):
    in_db(lambda: divided(Stage.SCORING))
    url = in_db(lambda: add_application(1, number="4"))  # an item that the judges do not mark one by one
    for login in ("judge-d", "jie"):
        assert not marked_words(visitor(login).open(DAY))
        assert not opens(visitor(login), url)
    judge = visitor("judge-b")
    for station_id, words in ((1, ALL - {REASON}), (2, set())):
        judge.post(f"/sheets/{station_id}/beginning", status=303)
        assert marked_words(judge.open(f"/sheets/{station_id}")) == words
    assert not opens(judge, url.replace("/sheets/1/", "/sheets/2/"))


@pytest.mark.parametrize(("round_id", "words"), [(1, ALL - {REASON}), (2, set())])
def test_round_without_the_box_neither_shows_nor_passes_on(round_id, words, file_url, visitor, in_db):
    with in_db:
        loaded(round_id).briefs_judges = False
    judge = visitor("judge-a")
    assert marked_words(judge.open(DAY)) == words
    assert not marked_words(judge.open(PRINT))
    assert opens(judge, file_url) is bool(words)


def test_reasons_follow_the_signature_and_stay_with_their_unit(file_url, visitor, lin, in_db):
    judge = visitor("judge-a")
    page = lin.open("/rounds/1")
    lin.submit(page, next(form["action"] for form in page.document.forms if "withdraw" in form["action"]))
    assert REASON not in judge.open(DAY)
    lin.fill_in("/rounds/1", "/rounds/1/signing")
    assert REASON in judge.open(DAY)
    with in_db:
        loaded_station(4).unit = unit("西一")
    assert REASON not in judge.open(DAY)


def test_reasons_find_their_item_after_a_correction_and_among_equal_titles(context):
    two_rounds()
    lines = [replace(line, title="作用") for line in reversed(lines_of(loaded(1).rubric))]
    loaded(1).wording = {3: ("作用", "")}
    loaded(2).rubric = rubric_made(*lines, name="新表")
    db.session.commit()
    assert earlier_reasons(2) == {4: {indicator(loaded(2), "3").id: REASON}}


def test_only_the_office_removes_a_file_during_scoring_and_can_undo_it(file_url, visitor, lin):
    own_url = file_url.replace("/sheets/", "/stations/")
    removal = f"{own_url}/removal"
    judge = visitor("judge-a")
    judge.post(removal, status=403)
    visitor("feng").post(removal, status=409)
    assert_undo_restores(
        "appraisal.stations.application_views.remove_file", lin, lambda: lin.fill_in("/stations/4", removal)
    )
    lin.fill_in("/stations/4", removal)
    assert marked_words(judge.open(DAY)) == ALL - {FILE_NAME}
    assert not any(opens(judge, url) for url in (file_url, own_url))


def test_reasons_of_a_renamed_item_appear_once_under_its_old_title(file_url, visitor, in_db):
    with in_db:
        loaded(1).wording = {3: ("原来的名称", "")}
        lines = [replace(line, title=f"新{line.title}") for line in lines_of(loaded(1).rubric)]
        loaded(2).rubric = rubric_made(*lines, name="新表")
    judge = visitor("judge-a")
    judge.post("/sheets/4/beginning", status=303)
    for page in (*map(judge.open, (DAY, "/sheets/4", PRINT)), visitor("feng").open("/stations/4/self-marks")):
        assert (page.html.count(REASON), f"原来的名称：{REASON}" in page) == (1, True)
    with in_db:
        loaded_station(4).unit = unit("西一")
    assert REASON not in judge.open(DAY)


def test_returned_sheet_has_the_application_until_it_is_submitted_again(visitor, in_db):
    in_db(announced)
    url, other_url = in_db(lambda: (add_application(1, "3"), add_application(2, "3")))
    judge = visitor("judge-b")
    assert not opens(judge, url)
    in_db(lambda: upheld(1))
    for path in (DAY, "/sheets/1"):
        assert marked_words(judge.open(path)) == ALL - {REASON}
    assert (opens(judge, url), opens(judge, other_url), marked_words(judge.open("/sheets/2"))) == (True, False, set())
    in_db(lambda: marked_again("judge-b"))
    assert not any(marked_words(judge.open(path)) for path in (DAY, "/sheets/1"))
    assert (opens(judge, url), opens(visitor("judge-c"), url)) == (False, True)


def test_office_removes_a_file_after_scoring_and_the_results_stay(visitor, in_db):
    in_db(announced)
    url = in_db(lambda: add_application(1)).replace("/sheets/", "/stations/")
    assert opens(visitor("judge-b"), url)
    visitor("feng").post(f"{url}/removal", status=409)
    visitor("lin").fill_in("/stations/1", f"{url}/removal")
    assert not opens(visitor("judge-b"), url)
    assert not in_db(lambda: why_outdated(valid_set(loaded(1))))


def test_public_server_sends_only_the_words_for_a_second_look(app, settings, in_db, monkeypatch):
    monkeypatch.setitem(app.config, "PUBLIC_URL", "https://huodong.example")
    server = engines.test_app(replace(settings, public=True, public_url="https://huodong.example"))
    in_db(announced)
    url = in_db(lambda: add_application(1, "3"))
    with in_db:
        set_rule(SCORES_OUTSIDE, True)
        upheld(1)
        round_ = loaded(1)
        issue_slip(round_.judges[0], **office("judge-a"))
        code = code_of(valid_slip(round_.judges[0]))
    phone = Visitor(server)
    phone.fill_in(f"/judge-slips/{code}")
    assert (marked_words(phone.open(DAY)), opens(phone, url)) == ({NOTE, ITEM_NOTE}, False)
    with server.app_context():
        db.engine.dispose()
