"""A slip that serves an ended and a running round reveals no mark of the ended one, and no mark of another judge.

The office can reissue the slip for the running round and open it, so even the guest's own marks of the ended round are
secret. As in `test_blind.py`, two databases that differ in those marks must respond to every GET alike.
"""

from dataclasses import replace

import pytest
from sqlalchemy import text

from tests.appraisal.crawls import differing, plain
from tests.appraisal.rounds.helpers import loaded
from tests.appraisal.short import hand_in, second_round, short_round
from tests.conventions.routes import filled
from tests.rulebook.rules import set_rule
from tests.support import engines
from tests.support.days import stop_clock
from tests.support.visitor import Visitor
from xiqiao.appraisal.new_round.actions import Guest
from xiqiao.appraisal.panel.slips import code_of, valid_slip
from xiqiao.appraisal.settings import SCORES_OUTSIDE
from xiqiao.core.clock import now
from xiqiao.core.db import db

OWN_RUNNING_SHEETS = "(SELECT id FROM score_sheet WHERE judge_id = 8)"


@pytest.fixture(params=["inside", "outside"])
def server(request, app, settings):
    if request.param == "inside":
        yield app
        return
    public = engines.test_app(replace(settings, public=True, public_url="https://huodong.example"))
    yield public
    with public.app_context():
        db.engine.dispose()


def crawl(server, phone):
    """Return the responses to each GET of the appraisal, with the ids of both rounds and of a station of each."""
    responses = {}
    for rule in server.url_map.iter_rules():
        if "GET" in rule.methods and server.view_functions[rule.endpoint].__module__.startswith("xiqiao.appraisal."):
            for first_id in ("1", "2" if "round_id" in rule.arguments else "4"):
                path = filled(rule.rule, [first_id, "1", "1", "1"])
                with phone.client.get(path) as response:
                    responses[path] = response.status_code, plain(response.get_data())
    return responses


def change_marks(condition):
    db.session.execute(text("DROP TRIGGER IF EXISTS mark_no_update"))
    changed = db.session.execute(
        text(f"UPDATE mark SET entry = '7.5', points = 750, reason = '别的' WHERE {condition}")
    )
    assert changed.rowcount > 0


def test_slip_of_an_ended_and_a_running_round_shows_only_its_own_running_marks(server, lin, in_db, monkeypatch):
    in_db(lambda: short_round(Guest("何佩珊", None)))
    in_db(lambda: set_rule(SCORES_OUTSIDE, True))
    in_db(hand_in)
    in_db(second_round)
    in_db(hand_in)
    for step in ("advance", "signing"):
        lin.fill_in("/rounds/1", f"/rounds/1/{step}")
    lin.post("/rounds/2/judge-slips", status=303)
    phone = Visitor(server)
    phone.fill_in(in_db(lambda: f"/judge-slips/{code_of(valid_slip(loaded(2).judges[3]))}"))
    stop_clock(monkeypatch, now())
    phone.open("/sheets/day")
    before = crawl(server, phone)
    assert (before["/sheets/1"][0], before["/sheets/4"][0]) == (404, 200)
    in_db(lambda: change_marks(f"sheet_id NOT IN {OWN_RUNNING_SHEETS}"))
    assert differing(before, crawl(server, phone)) == []
    in_db(lambda: change_marks(f"sheet_id IN {OWN_RUNNING_SHEETS}"))
    assert "/sheets/day/marks" in differing(before, crawl(server, phone)), "the comparison can fail"
