"""A judge without an account: the slip opens the sheets of one round on one phone, and nothing else."""

import re

import pytest

from tests.appraisal.rounds import loaded, loaded_station, office, planned
from tests.appraisal.short import hand_in, last_round, short_round, stations_of
from xiqiao.appraisal.rounds.judge_slips import code_of, slips_of
from xiqiao.appraisal.rounds.lifecycle import Guest, stop_round
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.core.db import db


@pytest.fixture
def clerk(visitor, in_db):
    in_db(lambda: short_round(Guest("何佩珊", None)))
    return visitor("lin")


def issued(clerk, in_db) -> str:
    """The address on the slip."""
    place = f"/rounds/{in_db(lambda: last_round().id)}"
    clerk.fill_in(place, f"{place}/judge-slips")
    return in_db(lambda: "/judge-slips/" + code_of(next(iter(slips_of(loaded(last_round().id)).values()))))


def opened(phone, address):
    return phone.submit(phone.open(address), address)


def test_the_slip_leads_to_the_sheets_and_nowhere_else(clerk, in_db, visitor):
    phone = visitor()
    assert opened(phone, issued(clerk, in_db)).location.endswith("/sheets/day")
    sheets = phone.open("/sheets/day")
    assert "东一服务站" in sheets
    assert "工作台" not in sheets
    for path in ("/", "/members", "/rounds", "/stars", "/me", "/calendar"):
        assert phone.open(path, status=303).location.endswith("/sheets/day"), path
    assert phone.post("/suggestions/new", text="您好").status == 403


def test_who_handed_in_on_paper_needs_no_slip_for_the_close(clerk, in_db):
    place = f"/rounds/{in_db(lambda: last_round().id)}"
    assert "1 名评委没有账号" in clerk.open(place)
    in_db(hand_in)
    clerk.fill_in(place, f"{place}/advance")


def test_it_works_on_one_phone_and_there_again(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    phone = visitor()
    opened(phone, address)
    assert opened(phone, address).status == 303, "the same phone, once more"
    assert "别的手机上用过" in visitor().open(address, status=404)
    assert visitor().open(re.sub("-.", "-x", address), status=404)


def test_another_one_and_a_void_one_open_nothing_with_the_old_code(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    phone = visitor()
    opened(phone, address)
    place = f"/rounds/{in_db(lambda: last_round().id)}/judge-slips"
    clerk.fill_in(place)
    assert "作废" in phone.open(address, status=404)
    assert phone.open("/sheets/day", status=303).location.startswith("/sign-in")
    key = re.search(rf"{place}/(\d+)/voiding", clerk.open(place).html)[0]
    clerk.fill_in(key, status=422, reason="丢" * 101)
    clerk.fill_in(key, reason="丢了")
    assert "制发评委条" in clerk.open(place)


def test_it_ends_when_the_judge_leaves(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    assert "不用评委条" in clerk.post("/rounds/1/judge-slips", judge="1")
    clerk.fill_in("/rounds/1/panel/judges/4/leaving", reason="调离")
    assert "已经停用" in visitor().open(address, status=404)


def test_it_ends_with_the_round(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    phone = visitor()
    opened(phone, address)

    def stop():
        round_ = loaded(last_round().id)
        stop_round(round_, "改期", drawn_from=round_.version, **office())
        db.session.commit()

    in_db(stop)
    phone.open("/sheets/day", status=403)
    assert visitor().open(address, status=404)


def test_it_opens_the_sheet_again_that_is_sent_back_after_the_signing(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    phone = visitor()
    opened(phone, address)
    in_db(hand_in)
    place = f"/rounds/{in_db(lambda: last_round().id)}"
    for step in ("advance", "signing"):
        clerk.fill_in(place, f"{place}/{step}")
    phone.open("/sheets/day", status=403)

    def sent_back():
        round_ = loaded(last_round().id)
        judge = next(judge for judge in round_.judges if judge.account.is_guest)
        reopen_sheet(effective_sheet(loaded_station(stations_of(round_)[0]), judge), "异议成立", **office())
        db.session.commit()

    in_db(sent_back)
    assert "异议成立" in phone.open("/sheets/day")
    slips = f"{place}/judge-slips"
    assert slips in clerk.open(place).html
    clerk.fill_in(slips)
    another = visitor()
    opened(another, in_db(lambda: "/judge-slips/" + code_of(next(iter(slips_of(loaded(last_round().id)).values())))))
    assert "异议成立" in another.open("/sheets/day"), "on another phone"
    in_db(hand_in)
    another.open("/sheets/day", status=403)


def test_a_guest_is_appointed_with_a_slip_before_scoring_begins(in_db, visitor):
    in_db(planned)
    lin = visitor("lin")
    lin.fill_in("/rounds/1/judge-slips/new", name="何佩珊", unit_id="0")
    assert "还没有打开过" in lin.open("/rounds/1/judge-slips")
