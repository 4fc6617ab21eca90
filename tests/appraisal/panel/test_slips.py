"""A judge without an account: the slip opens their sheets on one phone, and nothing else."""

import pytest

from tests.appraisal.rounds.helpers import loaded, loaded_station, office, planned, scoring
from tests.appraisal.short import hand_in, short_round
from tests.support.cast import unit
from xiqiao.appraisal.new_round.actions import Guest
from xiqiao.appraisal.panel.slips import code_of, slips_of
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.core.clock import now

ROUND = "/rounds/1"
SLIPS = "/rounds/1/judge-slips"
SHEETS = "/sheets/day"


def urls() -> list[str | None]:
    """Return the URL on the slip of each guest."""
    return [slip and f"/judge-slips/{code_of(slip)}" for slip in slips_of(loaded(1)).values()]


@pytest.fixture
def url(lin, in_db):
    """The URL on the slip of judge 4, a guest in a round that is being scored."""
    in_db(lambda: short_round(Guest("何佩珊", None)))
    lin.fill_in(ROUND, SLIPS)
    return in_db(urls)[0]


@pytest.fixture
def phone(visitor, url):
    """The phone on which that slip was opened."""
    phone = visitor()
    assert phone.fill_in(url).location == SHEETS
    return phone


def test_judge_slip_gives_access_only_to_the_scoring_pages(phone):
    sheets = phone.open(SHEETS)
    assert "东一服务站" in sheets
    assert "工作台" not in sheets
    for path in ("/", "/members", "/rounds", "/stars", "/me", "/calendar"):
        assert phone.open(path, status=303).location == SHEETS, path
    phone.post("/suggestions/new", text="您好", status=403)
    assert "不评的站点" in phone.open("/rounds/1/panel/own")


def test_footer_of_a_slip_says_whom_to_ask_instead_of_linking_to_suggestions(phone, lin):
    pages = phone.open(SHEETS), lin.open(ROUND)
    assert [("请问组长或党建办" in page, "/suggestions/new" in page) for page in pages] == [
        (True, False),
        (False, True),
    ]


def test_scoring_can_be_closed_although_a_guest_judge_has_no_slip(lin, in_db):
    in_db(lambda: short_round(Guest("何佩珊", None)))
    assert "1 名评委没有账号" in lin.open(ROUND)
    in_db(hand_in)
    lin.fill_in(ROUND, f"{ROUND}/advance")


def test_slip_works_on_one_phone_until_it_is_replaced_or_voided(lin, phone, url, visitor):
    phone.fill_in(url)
    assert "别的手机上用过" in visitor().open(url, status=404)
    assert "作废" in visitor().open(url[:-1] + "x", status=404)
    lin.fill_in(SLIPS)
    assert "作废" in phone.open(url, status=404)
    assert phone.open(SHEETS, status=303).location.startswith("/sign-in")
    lin.fill_in(f"{SLIPS}/4/voiding", reason="丢了")
    assert "制发评委条" in lin.open(SLIPS)
    assert "没有有效的评委条" in lin.fill_in(f"{SLIPS}/4/voiding", status=422, reason="丢了")


def test_slip_stops_working_when_the_judge_leaves(lin, url, visitor):
    assert "不用评委条" in lin.post(SLIPS, judge="1")
    lin.fill_in("/rounds/1/panel/judges/4/leaving", reason="调离")
    assert "已退出" in visitor().open(url, status=404)
    assert "已退出" in lin.post(SLIPS, judge="4")


def test_slip_stops_working_when_the_round_is_stopped(lin, phone, url):
    lin.fill_in("/rounds/1/stop", reason="改期")
    phone.open(SHEETS, status=403)
    phone.open(url, status=404)


def test_slip_works_after_signing_only_while_the_judge_has_a_reopened_sheet(lin, phone, in_db, visitor):
    def send_back(number):
        reopen_sheet(effective_sheet(loaded_station(1), loaded(1).judges[number]), "异议成立", **office())

    in_db(hand_in)
    for step, status in (("advance", 200), ("signing", 403)):
        lin.fill_in(ROUND, f"{ROUND}/{step}")
        phone.open(SHEETS, status=status)
    in_db(lambda: send_back(0))
    phone.open(SHEETS, status=403)
    in_db(lambda: send_back(3))
    assert SLIPS in lin.open(ROUND)
    lin.fill_in(SLIPS)
    another = visitor()
    another.fill_in(in_db(urls)[0])
    assert "异议成立" in another.open(SHEETS)
    assert "已提交东一服务站的评分表" in another.open(another.fill_in("/sheets/1/submission").location)
    another.open(SHEETS, status=403)


def test_a_guest_is_appointed_with_a_slip_before_scoring_begins(in_db, lin):
    in_db(planned)
    lin.fill_in(f"{SLIPS}/new", name="何佩珊", unit_id="0")
    assert "还没有打开过" in lin.open(SLIPS)


def test_judges_with_the_same_name_in_different_units_get_separate_slips(in_db, lin, visitor):
    in_db(scoring)
    east, west = in_db(lambda: [str(unit(name).id) for name in ("东一", "西一")])
    assert "要写明原因" in lin.fill_in(f"{SLIPS}/new", status=422, name="何佩珊", unit_id=east)
    for key, status in ((east, 303), (west, 303), (west, 422), ("0", 422)):
        lin.fill_in(f"{SLIPS}/new", status=status, name="何佩珊", unit_id=key, reason="补位")
    first, second = in_db(urls)
    lin.fill_in(f"{SLIPS}/7/voiding", reason="丢了")
    lin.post(SLIPS, status=303)
    assert [url in (first, second) for url in in_db(urls)] == [True, False]
    with in_db:
        guest = loaded(1).judges[5].account
        guest.disabled_at, guest.disabled_reason = now(), "调离"
    assert "已经停用" in visitor().open(first, status=404)
