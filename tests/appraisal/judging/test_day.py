"""今天的评分: the page with all stations of a judge, which phones keep offline; and what they send later."""

import json
import re
import time
from datetime import timedelta

import pytest
from sqlalchemy import update

from tests.appraisal.rounds.helpers import (
    at_hand,
    day_planned,
    filled,
    indicator,
    loaded,
    loaded_station,
    office,
    recused,
    scoring,
    submitted,
)
from tests.support.cast import person
from tests.support.days import soon
from xiqiao.appraisal.judging.day_lines import judges_day
from xiqiao.appraisal.judging.day_views import CACHE_HEADER, CACHE_SECONDS
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.inapplicable import declare_inapplicable
from xiqiao.appraisal.sheets.models import MarkOrigin, ScoreSheet
from xiqiao.appraisal.sheets.queries import current_marks
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening
from xiqiao.appraisal.sheets.tokens import token_for
from xiqiao.appraisal.visits.actions import days_of
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

pytestmark = pytest.mark.usefixtures("scoring_with_figures")

A = "judge-a"
FULL = {"1": "0", "2": "A", "3": "25", "5": "20"}
SEEN = dict.fromkeys(FULL, 1)


def told(page, station):
    """Return the data about a station that the page hands to its script."""
    line = next(each for each in page.document.all("a") if each.get("data-station") == str(station))
    return json.loads(line["data-told"])


def token(judge):
    with judge.app.app_context():
        return token_for(judge_id=1, station_id=1)


def send(judge, number, entry, version=0):
    return judge.post(f"/sheets/1/marks/{number}", entry=entry, drawn_from=version, token=token(judge), attempt="a")


def send_sheet(judge, seen=SEEN):
    """Hand in the sheet. `seen`: the version of each mark that the phone shows."""
    return judge.post("/sheets/day/1/submission", token=token(judge), seen=json.dumps(seen))


def test_invalid_mark_gets_a_json_error_and_does_not_create_a_score_sheet(visitor, in_db):
    judge = visitor(A)
    response = judge.post("/sheets/1/marks/3", entry="20", reason="长" * 301, token=token(judge))
    assert response.status == 422
    assert "最多 300" in response.response.json["refusal"]
    assert in_db(lambda: db.session.get(ScoreSheet, 1)) is None


def test_former_list_leads_to_the_page_of_the_day(visitor):
    assert visitor(A).client.get("/sheets").location == "/sheets/day"


def test_submission_must_have_seen_every_mark_except_those_of_inapplicable_indicators(visitor, in_db):
    with in_db:
        round_, (station,) = at_hand(1, [1])
        filled(round_, station, A, FULL)
        declare_inapplicable(station, indicator(round_, "2"), "租用场地", **office())
    judge = visitor(A)
    assert send_sheet(judge, {"1": 1, "5": 1}).status == 409
    assert send_sheet(judge, {"1": 1, "3": 1, "5": 1}).status == 200


def test_day_page_tells_only_of_the_judges_own_withdrawn_return(visitor, in_db):
    with in_db:
        round_, (first, second) = at_hand(1, [1, 2])
        submitted(round_, second, A)
        for station, login in ((first, A), (second, "judge-b")):
            draft = reopen_sheet(submitted(round_, station, login), "请再看", **office())
            withdraw_reopening(draft, "退错了", **office())
    page = visitor(A).open("/sheets/day")
    assert [told(page, station)["restored"] for station in (1, 2, 3)] == [True, False, False]


def test_day_page_lists_all_stations_and_each_indicator_once(visitor):
    judge = visitor(A)
    page = judge.open("/sheets/day")
    assert "待评服务站（3）" in page
    assert [told(page, station)["asked"] for station in (1, 2, 3)] == [4, 3, 4]
    assert page.html.count('data-indicator="1"') == 1
    assert {"done": 0, "token": token(judge)}.items() <= told(page, 1).items(), "before the sheet is begun"


def test_day_page_of_a_judge_lists_stations_in_the_order_of_the_visits(context):
    scoring("东一", title="另一轮")
    round_, (first, second, third) = at_hand(1, [1, 2, 3])
    filled(round_, second, A, {})
    day_planned(round_, [first])
    day_planned(round_, [third], soon(1))
    days_of(round_)[0].event.day = today()
    lines = [(each.sheet_line.station.id, each.round_title) for each in judges_day(person(A).id).lines]
    assert lines == [(3, ""), (2, ""), (4, "另一轮"), (1, "2026年星级评定")]


def test_day_page_reads_no_sheets_of_a_finished_round(context, monkeypatch):
    finished, _ = scoring("东一", title="去年的")
    finished.stage = Stage.DECIDED
    read_rounds = []
    monkeypatch.setattr(
        "xiqiao.appraisal.judging.day_lines.sheet_lines", lambda judge: read_rounds.append(judge.round.title) or []
    )
    judges_day(person(A).id)
    assert read_rounds == ["2026年星级评定"]


def test_day_page_is_cacheable_only_for_the_judges_offline_copy(visitor):
    def headers(reader, sent):
        return reader.client.get("/sheets/day", headers=sent).headers

    judge = visitor(A)
    assert headers(judge, {})["Cache-Control"] == "no-store"
    copy = headers(judge, {CACHE_HEADER: int(time.time() * 1000)})
    assert "Cookie" not in copy["Vary"], "another sign-in of the same judge would not find it"
    reloaded = {"If-None-Match": copy["ETag"]}
    assert copy["Cache-Control"] == headers(judge, reloaded)["Cache-Control"] == f"private, max-age={CACHE_SECONDS}"
    assert headers(visitor("judge-b"), reloaded)["Cache-Control"] == "no-store"
    assert headers(visitor(), {CACHE_HEADER: "1"})["Cache-Control"] == "no-store"


def test_removal_of_a_mark_is_synced_to_the_other_phones_of_the_judge(visitor, in_db):
    judge = visitor(A)
    send(judge, "2", "A")
    back = send(judge, "2", "", version=1)
    assert (back.status, back.response.json["entry"], back.response.json["number"]) == (200, "", 2)
    assert send(judge, "2", "", version=1).response.json["number"] == 2, "sent twice it is once"
    assert send(judge, "2", "B", version=1).status == 409, "another phone has not heard of it"
    marks = judge.client.get("/sheets/day/marks").json["marks"]
    assert [(mark["entry"], mark["number"]) for mark in marks] == [("", 2)]
    assert visitor("judge-b").client.get("/sheets/day/marks").json["marks"] == []
    assert in_db(lambda: current_marks(1)) == {}
    assert send(judge, "2", "B", version=2).response.json["number"] == 3


class TestHandingIn:
    @pytest.fixture
    def judge(self, visitor):
        person = visitor(A)
        for number, entry in FULL.items():
            assert send(person, number, entry).status == 200
        return person

    def test_submitting_a_sheet_twice_is_idempotent(self, judge, in_db):
        first, second = send_sheet(judge), send_sheet(judge)
        assert (first.status, first.response.json["mends"]) == (200, True)
        assert second.response.json["sentence"] == first.response.json["sentence"]
        said = first.response.json["sentence"]
        assert re.fullmatch(r"\d+月\d+日 \d\d:\d\d", said)
        page = judge.open("/sheets/day")
        assert f"✓ 已提交 {said}" in page
        assert re.findall(r'id="station-(\d)"', page.html) == ["2", "3", "1"], "handed-in sheets come last"
        assert {"mends": True, "done": 4, "submitted": said}.items() <= told(page, 1).items()

    def test_sheet_submission_is_refused_if_a_mark_was_changed_on_another_phone(self, judge):
        send(judge, "2", "B", version=1)
        response = send_sheet(judge)
        assert response.status == 409
        assert "在别处改过" in response.response.json["refusal"]
        assert send_sheet(judge, SEEN | {"2": 2}).status == 200

    def test_form_submission_is_refused_if_a_mark_changed_since_it_was_shown(self, judge):
        path = "/sheets/1/submission"
        page = judge.open(path)
        send(judge, "3", "0", version=1)
        judge.submit(page, path, status=422)
        judge.fill_in(path)

    def test_sheet_submission_is_refused_if_malformed_or_sent_after_scoring_has_closed(self, judge, in_db):
        for seen in ("{", '{"1": 1e999}'):
            judge.post("/sheets/day/1/submission", token=token(judge), seen=seen, status=409)
        in_db(close)
        assert send_sheet(judge, {}).response.json["closed"]

    def test_lost_submission_is_cancelled_only_if_it_is_that_one_and_may_be_withdrawn(self, judge, in_db):
        def cancel(seen=SEEN, status=200, **stored):
            in_db(lambda: db.session.execute(update(ScoreSheet).filter_by(id=1).values(submitted_at=now(), **stored)))
            judge.post("/sheets/day/1/withdrawal", status=status, token=token(judge), seen=json.dumps(seen))
            return in_db(lambda: db.session.get(ScoreSheet, 1).is_draft)

        send_sheet(judge)
        origin = in_db(lambda: db.session.get(ScoreSheet, 1).origin)
        assert not cancel(SEEN | {"2": 0})
        assert not cancel(origin=MarkOrigin.PAPER)
        in_db(close)
        assert not cancel(status=422, origin=origin)
        in_db(lambda: setattr(loaded(1), "stage", Stage.SCORING))
        assert cancel()

    def test_judge_can_withdraw_a_submitted_sheet_days_later(self, judge, in_db):
        send_sheet(judge)
        in_db(lambda: db.session.execute(update(ScoreSheet).values(submitted_at=now() - timedelta(days=3))))
        assert told(judge.open("/sheets/day"), 1)["mends"]
        path = "/sheets/day/1/withdrawal"
        judge.post(path, token="0", status=422)
        assert judge.post(path, token=token(judge)).status == 200
        assert judge.post(path, token=token(judge)).status == 200, "a second tap finds it withdrawn"
        assert told(judge.open("/sheets/day"), 1)["token"] != token(judge)
        assert "refusal" in send_sheet(judge).response.json


def leave():
    loaded_station(1).state = StationState.LEFT


def stand_aside():
    station = loaded_station(1)
    recused(loaded(1), station, A)


def close():
    """The phone was in a drawer for a week."""
    loaded(1).stage = Stage.DELIBERATING


@pytest.mark.parametrize(
    ("change", "word", "left"),
    [(leave, "没有参评", "待评服务站（2）"), (stand_aside, "回避", "待评服务站（2）"), (close, "签字", "没有要评")],
)
def test_mark_for_a_closed_sheet_is_refused_with_the_reason(visitor, in_db, change, word, left):
    in_db(change)
    judge = visitor(A)
    response = send(judge, "2", "A").response.json
    assert word in response["refusal"]
    assert response["closed"]
    assert left in judge.open("/sheets/day")
