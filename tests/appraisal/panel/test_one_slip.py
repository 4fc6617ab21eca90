"""One slip for all the running rounds of a guest, on the intranet and on the public server."""

import io
import json
from dataclasses import replace

import pytest
from sqlalchemy import func, select

from tests.appraisal.rounds.helpers import loaded, loaded_station, office, place_of
from tests.appraisal.short import PANEL, hand_in, second_round, short_round
from tests.files.samples import photograph
from tests.rulebook.rules import set_rule
from tests.support import engines
from tests.support.cast import person, unit
from tests.support.log import logged
from tests.support.visitor import Visitor
from xiqiao.appraisal.judging.marks_file import FORMAT
from xiqiao.appraisal.new_round.actions import Guest
from xiqiao.appraisal.panel.slips import appoint_guest, code_of, valid_slip
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.settings import SCORES_OUTSIDE
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.appraisal.sheets.tokens import token_for
from xiqiao.core.db import db

PUBLIC_URL = "https://huodong.example"
DAY, FIRST, SECOND = "/sheets/day", "/sheets/1", "/sheets/4"
BEGIN, APPOINT = "/rounds/short/rubrics/1", "/rounds/2/panel/judges/new"
DISMISSAL = "/rounds/1/panel/judges/4/leaving"


def guest():
    return loaded(1).judges[3]


def slip_path():
    return f"/judge-slips/{code_of(valid_slip(guest()))}"


@pytest.fixture
def guest_id(in_db, lin):
    """The account of 何佩珊, who has a slip for round 1."""
    in_db(lambda: short_round(Guest("何佩珊", None)))
    lin.post("/rounds/1/judge-slips", status=303)
    return in_db(lambda: str(guest().account_id))


@pytest.fixture(params=["inside", "outside"])
def server(request, app, settings, in_db, guest_id):
    if request.param == "inside":
        yield app
        return
    in_db(lambda: set_rule(SCORES_OUTSIDE, True))
    public = engines.test_app(replace(settings, public=True, public_url=PUBLIC_URL))
    yield public
    with public.app_context():
        db.engine.dispose()


@pytest.fixture
def phone(server, in_db):
    """Her phone, which scanned the slip before there was a second round."""
    phone = Visitor(server)
    phone.fill_in(in_db(slip_path))
    return phone


def sign_first_round(lin):
    for step in ("advance", "signing"):
        lin.fill_in("/rounds/1", f"/rounds/1/{step}")


def test_ticked_guest_keeps_her_slip_and_the_office_is_told_what_she_must_do(phone, guest_id, lin, in_db):
    slip = in_db(slip_path)
    page = lin.open(BEGIN)
    assert "何佩珊［评委条：" in page
    assert guest_id not in [
        box["value"] for box in page.document.all("input") if box.get("name") == "judges" and "checked" in box
    ]
    judges = in_db(lambda: [str(person(login).id) for login in PANEL])
    lin.submit(page, BEGIN, status=303, judges=[*judges, guest_id], places=[in_db(lambda: str(place_of("东一").id))])
    assert "要在有网络的地方打开一次" in lin.open("/rounds/2")
    assert "制发评委条（" not in lin.open("/rounds/2/judge-slips")
    assert in_db(slip_path) == slip
    assert {FIRST, SECOND} <= {link.get("href") for link in phone.open(DAY).document.all("a")}


def test_guest_is_offered_only_with_an_active_seat_in_a_round_that_still_scores(guest_id, lin, in_db):
    in_db(hand_in)
    in_db(lambda: second_round(with_guests=False))
    assert "何佩珊" in lin.open(APPOINT)
    lin.fill_in(DISMISSAL, reason="调离")
    assert "何佩珊［" not in lin.open(APPOINT)
    lin.fill_in("/rounds/1/panel/judges/4/return", reason="办错了")
    lin.fill_in("/rounds/1", "/rounds/1/advance")
    assert "何佩珊［" not in lin.open(APPOINT)


def test_typed_name_is_another_person_and_nobody_sits_twice(phone, guest_id, lin, in_db):
    in_db(lambda: second_round(with_guests=False))
    lin.fill_in("/rounds/2/judge-slips/new", name="何佩珊", unit_id="0", reason="补位")
    phone.open(SECOND, status=404)
    assert "已经在评委里" in lin.fill_in(APPOINT, status=422, accounts=[guest_id], reason="同一人")
    lin.fill_in("/rounds/2/panel/judges/8/leaving", reason="写重了")
    lin.fill_in(APPOINT, accounts=[guest_id], reason="同一人")
    assert "要在有网络的地方打开一次" in lin.open("/rounds/2/panel")
    phone.open(SECOND)
    assert "已经在评委里" in lin.fill_in("/rounds/2/panel/judges/8/return", status=422, reason="恢复")


def test_guest_ticked_before_a_namesake_with_an_account_is_refused(guest_id, lin, in_db):
    with in_db:
        namesake = person(PANEL[0])
        namesake.name = "何佩珊"
        judges = [guest_id, str(namesake.id), str(person(PANEL[1]).id)]
    assert "已经在评委里" in lin.fill_in(BEGIN, status=422, judges=judges)


@pytest.mark.parametrize("typed", ["何 佩珊", "何\u3000佩\u3000珊"])
def test_spaces_in_a_typed_name_do_not_hide_a_ticked_namesake(guest_id, lin, in_db, typed):
    judges = in_db(lambda: [str(person(login).id) for login in PANEL])
    assert "已经在评委里" in lin.fill_in(BEGIN, status=422, judges=[*judges, guest_id], guest_0=typed)


def test_namesakes_of_different_units_may_both_be_ticked(guest_id, lin, in_db):
    in_db(lambda: second_round(with_guests=False))
    with in_db:
        round_, units = loaded(1), [unit("东二"), unit("西一")]
        judges = [appoint_guest(round_, "李明", own_unit, **office()) for own_unit in units]
        account_ids = [str(judge.account_id) for judge in judges]
    lin.fill_in(APPOINT, status=303, accounts=account_ids, reason="补位")


@pytest.mark.parametrize(
    ("path", "reason"), [("/rounds/1/stop", "已终止。"), (DISMISSAL, "的评审组里。")], ids=["stopped", "dismissed"]
)
def test_closed_seat_refuses_with_its_reason_and_stores_nothing(phone, lin, in_db, path, reason):
    in_db(second_round)
    lin.fill_in(path, reason="改期")
    token = in_db(lambda: token_for(judge_id=4, station_id=1))
    headers = {"X-CSRFToken": phone.token()}
    for url, fields in (
        (f"{FIRST}/marks/1", {"entry": "0"}),
        (f"{FIRST}/photographs/1/{'0' * 32}", {"photograph": (io.BytesIO(photograph("red")), "a.jpg")}),
        (f"{DAY}/1/submission", {}),
    ):
        response = phone.client.post(url, data={"token": token, **fields}, headers=headers)
        assert (response.status_code, response.json["closed"]) == (422, True), url
        assert response.json["refusal"].endswith(reason)
    mark = {"station": 1, "indicator": 1, "drawn_from": 0, "entry": "0", "token": token}
    content = json.dumps({"format": FORMAT, "account": in_db(lambda: guest().account.public_id), "marks": [mark]})
    assert reason in phone.fill_in("/sheets/import", status=200, file=(io.BytesIO(content.encode()), "评分.json"))
    assert in_db(lambda: db.session.scalar(select(func.count()).select_from(ScoreSheet))) == 0
    for page in (FIRST, "/rounds/1/panel/own"):
        phone.open(page, status=404)
    phone.open(SECOND)
    lin.fill_in("/rounds/2/stop", reason="改期")
    assert phone.client.post(f"{FIRST}/marks/1", data={"token": token}, headers=headers).status_code == 403
    phone.open(DAY, status=403)


@pytest.mark.parametrize(
    ("path", "reason"),
    [("/rounds/2/stop", "已终止"), ("/rounds/2/panel/judges/8/leaving", "已退出")],
    ids=["stopped", "dismissed"],
)
def test_slip_whose_last_open_seat_may_come_back_is_to_be_kept(phone, lin, in_db, path, reason):
    in_db(hand_in)
    in_db(second_round)
    sign_first_round(lin)
    lin.fill_in(path, reason="改期")
    for page in (phone.open(DAY, status=403), phone.open(in_db(slip_path), status=404)):
        assert reason in page
        assert "评委条和手机里没有上传的评分请先留着" in page
        assert "重新发起的，请向党建办要新的评委条" in page
        assert "失效" not in page


def test_slip_of_a_round_stopped_during_its_notice_has_expired(phone, visitor, in_db):
    def start_notice():
        loaded(1).stage = Stage.NOTICE

    in_db(start_notice)
    visitor("chen").fill_in("/rounds/1/stop", reason="分值有误")
    for page in (phone.open(DAY, status=403), phone.open(in_db(slip_path), status=404)):
        assert ("评委条失效了" in page, "恢复" in page) == (True, False)


def test_reissue_voids_the_slip_in_all_rounds_and_leaves_an_ended_one_closed(phone, server, lin, in_db):
    in_db(hand_in)
    in_db(second_round)
    old_slip = in_db(slip_path)
    titles = in_db(lambda: f"{loaded(1).title}、{loaded(2).title}")
    assert f"接着评{titles}" in lin.open("/rounds/2/judge-slips")
    assert f"打不开{titles}" in lin.open("/rounds/2/judge-slips/8/voiding")
    sign_first_round(lin)
    lin.post("/rounds/2/judge-slips", judge="8", status=303)
    assert phone.client.get(SECOND).status_code in (302, 303, 401)
    phone.open(old_slip, status=404)
    phone = Visitor(server)
    phone.fill_in(in_db(slip_path))
    phone.open(SECOND)
    phone.open(FIRST, status=404)
    assert phone.client.get(f"{DAY}/marks").json["marks"] == []
    lin.fill_in("/rounds/2/stop", reason="改期")
    phone.open("/rounds/1/panel/own", status=404)


def test_voiding_in_one_round_ends_the_slip_of_the_other(phone, lin, in_db):
    in_db(second_round)
    slip = in_db(slip_path)
    lin.fill_in("/rounds/2/judge-slips/8/voiding", reason="手机丢了")
    phone.open(slip, status=404)
    assert phone.client.get(FIRST).status_code in (302, 303, 401)
    (entry,) = in_db(lambda: logged("judge.slip_voided"))
    assert in_db(lambda: f"{loaded(1).title}、{loaded(2).title}") in entry


def test_returned_sheet_reopens_its_round_until_it_is_submitted(phone, lin, in_db):
    in_db(hand_in)
    in_db(second_round)
    sign_first_round(lin)
    phone.open(FIRST, status=404)
    assert phone.fill_in(in_db(slip_path)).location == DAY, "the slip outlives the round for which it was issued"
    in_db(lambda: reopen_sheet(effective_sheet(loaded_station(1), guest()), "异议成立", **office()))
    assert "异议成立" in phone.open(DAY)
    assert phone.fill_in(f"{FIRST}/submission").location == DAY
    phone.open(FIRST, status=404)


def test_guest_who_joins_a_round_with_teams_is_said_to_need_a_team(lin, in_db):
    in_db(short_round)
    url = "/rounds/1/judge-slips/new"
    for name, judges_each in (("何佩珊", None), ("何佩瑜", 3)):
        with in_db:
            loaded(1).judges_each = judges_each
        page = lin.open(lin.fill_in(url, name=name, unit_id="0", reason="补位").location)
        assert ("给新评委选组或者加派站点" in page) is bool(judges_each)
