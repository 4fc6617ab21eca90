"""A judge without an account: the slip opens the sheets of one round on one phone, and nothing else."""

import re

import pytest

from tests.appraisal.rounds import loaded, loaded_station, office, planned, scoring
from tests.appraisal.short import hand_in, short_round
from tests.cast import unit
from xiqiao.appraisal.rounds.beginning import Guest
from xiqiao.appraisal.rounds.judge_slips import code_of, slips_of
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.core.clock import now


@pytest.fixture
def clerk(visitor, in_db):
    in_db(lambda: short_round(Guest("何佩珊", None)))
    return visitor("lin")


def addresses() -> list[str | None]:
    """The address on the slip of each guest."""
    return [slip and f"/judge-slips/{code_of(slip)}" for slip in slips_of(loaded(1)).values()]


def issued(clerk, in_db) -> str:
    clerk.fill_in("/rounds/1", "/rounds/1/judge-slips")
    return in_db(addresses)[0]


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
    assert "不评的站点" in phone.open("/rounds/1/panel/own")


def test_who_handed_in_on_paper_needs_no_slip_for_the_close(clerk, in_db):
    place = "/rounds/1"
    assert "1 名评委没有账号" in clerk.open(place)
    in_db(hand_in)
    clerk.fill_in(place, f"{place}/advance")


def test_it_works_on_one_phone_and_there_again(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    phone = visitor()
    opened(phone, address)
    assert opened(phone, address).status == 303, "the same phone, once more"
    assert "别的手机上用过" in visitor().open(address, status=404)
    assert "作废" in visitor().open(address[:-1] + "x", status=404)


def test_another_one_and_a_void_one_open_nothing_with_the_old_code(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    phone = visitor()
    opened(phone, address)
    place = "/rounds/1/judge-slips"
    clerk.fill_in(place)
    assert "作废" in phone.open(address, status=404)
    assert phone.open("/sheets/day", status=303).location.startswith("/sign-in")
    key = re.search(rf"{place}/(\d+)/voiding", clerk.open(place).html)[0]
    clerk.fill_in(key, status=422, reason="丢" * 101)
    clerk.fill_in(key, reason="丢了")
    assert "制发评委条" in clerk.open(place)
    assert "没有有效的评委条" in clerk.fill_in(key, status=422, reason="丢了")


def test_it_ends_when_the_judge_leaves(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    assert "不用评委条" in clerk.post("/rounds/1/judge-slips", judge="1")
    clerk.fill_in("/rounds/1/panel/judges/4/leaving", reason="调离")
    assert "已经停用" in visitor().open(address, status=404)
    assert "已经停用" in clerk.post("/rounds/1/judge-slips", judge="4")


def test_it_ends_with_the_round(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    phone = visitor()
    opened(phone, address)
    clerk.fill_in("/rounds/1/stop", reason="改期")
    phone.open("/sheets/day", status=403)
    assert visitor().open(address, status=404)


def test_it_opens_the_sheet_again_that_is_sent_back_after_the_signing(clerk, in_db, visitor):
    address = issued(clerk, in_db)
    phone = visitor()
    opened(phone, address)
    in_db(hand_in)
    place = "/rounds/1"
    for step, status in (("advance", 200), ("signing", 403)):
        clerk.fill_in(place, f"{place}/{step}")
        phone.open("/sheets/day", status=status)

    def sent_back(number):
        reopen_sheet(effective_sheet(loaded_station(1), loaded(1).judges[number]), "异议成立", **office())

    in_db(lambda: sent_back(0))
    phone.open("/sheets/day", status=403)
    in_db(lambda: sent_back(3))
    assert "异议成立" in phone.open("/sheets/day")
    slips = f"{place}/judge-slips"
    assert slips in clerk.open(place).html
    clerk.fill_in(slips)
    another = visitor()
    opened(another, in_db(addresses)[0])
    assert "异议成立" in another.open("/sheets/day"), "on another phone"
    in_db(hand_in)
    another.open("/sheets/day", status=403)


def test_a_guest_is_appointed_with_a_slip_before_scoring_begins(in_db, visitor):
    in_db(planned)
    lin = visitor("lin")
    lin.fill_in("/rounds/1/judge-slips/new", name="何佩珊", unit_id="0")
    assert "还没有打开过" in lin.open("/rounds/1/judge-slips")


def test_namesakes_are_told_apart_by_their_units_and_keep_their_own_slips(in_db, visitor):
    in_db(scoring)
    lin, path = visitor("lin"), "/rounds/1/judge-slips"
    east, west = in_db(lambda: [str(unit(name).id) for name in ("东一", "西一")])
    assert "要写明原因" in lin.fill_in(f"{path}/new", status=422, name="何佩珊", unit_id=east)
    for key, status in ((east, 303), (west, 303), (west, 422), ("0", 422)):
        lin.fill_in(f"{path}/new", status=status, name="何佩珊", unit_id=key, reason="补位")
    first, second = in_db(addresses)
    lin.fill_in(f"{path}/7/voiding", reason="丢了")
    lin.post(path, status=303)
    assert [address in (first, second) for address in in_db(addresses)] == [True, False]
    with in_db:
        guest = loaded(1).judges[5].account
        guest.disabled_at, guest.disabled_reason = now(), "调离"
    assert "已经停用" in visitor().open(first, status=404)
