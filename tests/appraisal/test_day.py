"""今天的评分: one page with all stations of a judge, kept by phones; and what a phone sends of it later."""

import json
import re
import time

import pytest

from tests.appraisal.rounds import FIGURES, indicator, judge_of, loaded, loaded_station, office, scoring
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.rounds.models import RecusalKind, RecusalState
from xiqiao.appraisal.rounds.recusals import settle_recusal
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.day_views import CACHE_HEADER, CACHE_SECONDS
from xiqiao.appraisal.sheets.marks import token_for
from xiqiao.appraisal.sheets.queries import current_marks, effective_sheet
from xiqiao.core.db import db

A = "judge-a"
FULL = {"1": "0", "2": "A", "3": "25", "5": "20"}


@pytest.fixture
def ids(app):
    """A round in which judges score 东一 (1, with data for 三会一课), 东二 and 西一."""
    FIGURES["东二"] = (11, 12, ("三月党员大会",))
    with app.app_context():
        round_, stations = scoring()
        found = {"round": round_.id, "stations": [station.id for station in stations]}
        found |= {number: indicator(round_, number).id for number in "12345"}
        judge = judge_of(round_, A)
        found["token"] = token_for(judge.id, stations[0].id)
    return found


def seat(ids):
    """评委a, and 东一."""
    station = loaded_station(ids["stations"][0])
    return judge_of(loaded(ids["round"]), A), station


def sheet_of(ids):
    judge, station = seat(ids)
    return effective_sheet(station, judge)


def told(page, station):
    line = next(each for each in page.document.all("a") if each.get("data-station") == str(station))
    return json.loads(line["data-told"])


def send(judge, ids, number, entry, drawn=0, token=None):
    values = {"entry": entry, "drawn_from": drawn, "token": token or ids["token"], "attempt": "a"}
    return judge.post(f"/sheets/{ids['stations'][0]}/marks/{ids[number]}", **values)


def hand_in(judge, ids, seen):
    given = {str(ids[number]): version for number, version in seen.items()}
    path = f"/sheets/day/{ids['stations'][0]}/submission"
    return judge.post(path, token=ids["token"], seen=json.dumps(given))


def test_all_stations_stand_in_one_page_with_the_indicators_once(visitor, ids):
    page = visitor(A).open("/sheets/day")
    assert "要评 3 站" in page
    assert [told(page, station)["asked"] for station in ids["stations"]] == [4, 3, 4]
    assert page.html.count(f'data-indicator="{ids["1"]}"') == 1


def test_a_visit_is_not_stored_and_what_a_phone_fetches_to_keep_is(visitor, ids):
    judge = visitor(A)
    assert judge.client.get("/sheets/day").headers["Cache-Control"] == "no-store"
    kept = judge.client.get("/sheets/day", headers={CACHE_HEADER: str(int(time.time() * 1000))})
    assert kept.headers["Cache-Control"] == f"private, max-age={CACHE_SECONDS}"
    assert "Cookie" not in kept.headers["Vary"], "another sign-in of the same judge would not find it"


def test_whoever_reloads_an_own_copy_has_one_again_and_nobody_else(visitor, ids):
    copy = visitor(A).client.get("/sheets/day", headers={CACHE_HEADER: "1"})
    reloaded = {"If-None-Match": copy.headers["ETag"]}
    for login, kept in ((A, f"private, max-age={CACHE_SECONDS}"), ("judge-b", "no-store")):
        answer = visitor(login).client.get("/sheets/day", headers=reloaded)
        assert (answer.status_code, answer.headers["Cache-Control"]) == (200, kept), login


def test_nobody_gets_a_copy_without_signing_in(visitor, ids):
    answer = visitor().client.get("/sheets/day", headers={CACHE_HEADER: "1"})
    assert (answer.status_code, answer.headers["Cache-Control"]) == (303, "no-store")


def test_the_first_mark_begins_the_sheet_and_the_page_knows_its_token_before(visitor, ids, app):
    judge = visitor(A)
    assert told(judge.open("/sheets/day"), ids["stations"][0])["token"] == ids["token"]
    assert send(judge, ids, "2", "A").status == 200
    assert send(judge, ids, "1", "0").status == 200
    assert told(judge.open("/sheets/day"), ids["stations"][0]) | {"done": 2, "token": ids["token"]} == told(
        judge.open("/sheets/day"), ids["stations"][0]
    )


def test_a_mark_goes_back_to_none_and_others_hear_of_it(visitor, ids, app):
    judge = visitor(A)
    send(judge, ids, "2", "A")
    back = send(judge, ids, "2", "", drawn=1)
    assert (back.status, back.response.json["entry"], back.response.json["number"]) == (200, "", 2)
    assert send(judge, ids, "2", "", drawn=1).response.json["number"] == 2, "sent twice it is once"
    assert send(judge, ids, "2", "B", drawn=1).status == 409, "another phone has not heard of it"
    marks = judge.client.get("/sheets/day/marks").json["marks"]
    assert [(mark["entry"], mark["number"]) for mark in marks] == [("", 2)]
    assert visitor("judge-b").client.get("/sheets/day/marks").json["marks"] == []
    with app.app_context():
        assert current_marks(sheet_of(ids).id) == {}
    assert send(judge, ids, "2", "B", drawn=2).response.json["number"] == 3


class TestHandingIn:
    @pytest.fixture
    def judge(self, visitor, ids):
        person = visitor(A)
        for number, entry in FULL.items():
            assert send(person, ids, number, entry).status == 200
        return person

    def test_is_once_however_often_it_is_sent(self, judge, ids):
        first, second = hand_in(judge, ids, dict.fromkeys(FULL, 1)), hand_in(judge, ids, dict.fromkeys(FULL, 1))
        assert (first.status, first.response.json["mends"]) == (200, True)
        assert second.response.json["sentence"] == first.response.json["sentence"]
        said = first.response.json["sentence"]
        assert re.fullmatch(r"\d+月\d+日 \d\d:\d\d", said)
        page = judge.open("/sheets/day")
        assert f"✓ 已交 {said}" in page
        assert re.findall(r'id="station-(\d)"', page.html) == ["2", "3", "1"], "handed-in sheets come last"
        assert told(page, 1)["mends"]
        assert "东一服务站 40 25 20 85" in judge.open("/sheets/rounds/1/comparison").words
        assert told(page, ids["stations"][0])["submitted"] == said, "the page and the phone say it alike"

    def test_waits_for_a_look_where_another_phone_has_marked_since(self, judge, ids):
        send(judge, ids, "2", "B", drawn=1)
        answer = hand_in(judge, ids, dict.fromkeys(FULL, 1))
        assert answer.status == 409
        assert "在别处改过" in answer.response.json["refusal"]
        assert hand_in(judge, ids, dict.fromkeys(FULL, 1) | {"2": 2}).status == 200

    @pytest.mark.parametrize("seen", ["{", '{"1": 1e999}'])
    def test_of_nothing_that_was_seen_is_refused(self, judge, ids, seen):
        path = f"/sheets/day/{ids['stations'][0]}/submission"
        assert judge.post(path, token=ids["token"], seen=seen).status == 409

    def test_is_mended_on_the_same_day_with_another_token(self, judge, ids):
        hand_in(judge, ids, dict.fromkeys(FULL, 1))
        path = f"/sheets/day/{ids['stations'][0]}/withdrawal"
        judge.post(path, token="0", status=422)
        assert judge.post(path, token=ids["token"]).status == 200
        assert judge.post(path, token=ids["token"]).status == 200, "a second tap finds it taken back"
        assert told(judge.open("/sheets/day"), ids["stations"][0])["token"] != ids["token"]
        assert "refusal" in hand_in(judge, ids, dict.fromkeys(FULL, 1)).response.json


def leave(ids):
    loaded_station(ids["stations"][0]).state = StationState.LEFT


def stand_aside(ids):
    judge, station = seat(ids)
    settle_recusal(judge, station, RecusalKind.RELATIVE, "近亲属在站里", state=RecusalState.UPHELD, **office())


def close(ids):
    """The phone was in a drawer for a week."""
    loaded(ids["round"]).stage = Stage.DELIBERATING


@pytest.mark.parametrize(
    ("change", "word", "left"),
    [(leave, "没有参评", "要评 2 站"), (stand_aside, "回避", "要评 2 站"), (close, "签字", "没有要评")],
)
def test_what_a_phone_brings_too_late_is_refused_in_words(visitor, ids, app, change, word, left):
    with app.app_context():
        change(ids)
        db.session.commit()
    judge = visitor(A)
    answer = send(judge, ids, "2", "A").response.json
    assert word in answer["refusal"]
    assert answer["closed"]
    assert left in judge.open("/sheets/day")
