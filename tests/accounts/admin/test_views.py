"""The system administrator keeps accounts: opened, edited without losing updates, disabled at once."""

from datetime import timedelta

from sqlalchemy import delete, select

from tests.accounts.access import disable
from tests.calendar.helpers import dissolve
from tests.members.people import enrol, enter, transfer
from tests.organisation.helpers import group_of
from tests.support.cast import account, member, one, unit
from tests.support.days import ago
from xiqiao.accounts.admin.actions import issue_slip, open_account, open_account_for
from xiqiao.accounts.models import Account, Grant
from xiqiao.accounts.queries import can_sign_in, member_of_account
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.members.corrections.actions import withdraw_fact
from xiqiao.members.facts import FactKind, valid_facts
from xiqiao.members.models import Standing
from xiqiao.members.register.fact_queries import facts_of

NEW = {"login": "huang.ying", "name": "黄莺", "phone": "１３８ 0000-2001", "unit_id": "4"}


FAULTY = [
    ({"login": "FENG"}, "已有账号使用这个账号名"),
    ({"phone": "13800001012"}, "已有账号使用这个手机号"),
    ({"login": "13800001012"}, "以字母开头"),
    ({"birth_month": "1960-13"}, "1960-07"),
]


def test_administrator_creates_an_account_with_the_form(in_db, visitor):
    admin = visitor("axi")
    for change, sentence in FAULTY:
        assert sentence in admin.fill_in("/accounts/new", **NEW | change, status=422), change
    admin.fill_in("/accounts/new", birth_month="1960.7", **NEW)
    with in_db:
        assert one(Account, login="huang.ying", name="黄莺", phone="13800002001", unit_id=4, birth_month="1960-07")
        assert one(Entry, act="account.opened", ref_title="黄莺").facts["phone"] == "138****2001", (
            "a whole phone number in the log"
        )


def test_login_defaults_to_the_name_in_pinyin(visitor):
    admin = visitor("axi")
    for expected in ("ouyingying", "ouyingying2", "ouyingying3"):
        values = {**NEW, "login": "", "name": "区莹莹", "phone": "", "unit_id": "0"}
        response = admin.fill_in("/accounts/new", **values)
        assert expected in admin.open(response.location)
    refusal = visitor("aan").fill_in(f"{response.location}/grants/new", role="member", reason="上报", status=422)
    assert "没有所属单位" in refusal


def test_stale_account_form_does_not_overwrite_a_transfer(in_db, visitor):
    admin = visitor("axi")
    stale = admin.open("/accounts/14/edit")
    in_db(lambda: transfer(member("何炳坤"), "东二"))
    admin.submit(stale, "/accounts/14/edit", status=409)
    page = admin.open("/accounts/14/edit")
    assert "使用这个手机号" in admin.submit(page, "/accounts/14/edit", phone="13800001012", status=422)
    for values, status in (({}, 303), ({"name": "何秉坤", "phone": "13900000000"}, 303), ({}, 409)):
        admin.submit(page, "/accounts/14/edit", status=status, **values)
    with in_db:
        changes = one(Entry, act="account.edited", actor_id=account("axi").id).facts["changes"]
    assert changes == {"姓名": ["何炳坤", "何秉坤"], "手机": ["138****1014", "139****0000"]}
    admin.fill_in("/accounts/14/edit", birth_month="1948.4.5", unit_id="7")
    assert in_db(lambda: one(Account, id=14, birth_month="1948-04", unit_id=7).member_id)


MEI = {"login": "mei", "name": "郭 美 玲", "phone": "", "unit_id": "4"}


def test_manually_created_account_is_linked_to_its_member(in_db, visitor):
    admin = visitor("axi")
    page = admin.open("/accounts/new")
    admin.submit(page, "/accounts/new", **MEI, status=303)
    assert in_db(lambda: one(Account, name="郭美玲").member_id == member("郭美玲").id)
    refusal = admin.submit(page, "/accounts/new", **MEI | {"login": "mei2"}, status=422)
    assert "已有账号 mei" in refusal
    admin.submit(page, "/accounts/new", **MEI | {"login": "mei3", "birth_month": "1931-01"}, status=303)
    outsider = MEI | {"login": "mei4", "unit_id": "7", "member_id": "0"}
    assert "已有账号 mei。" in admin.submit(page, "/accounts/new", **outsider, status=422)


def test_new_account_gets_the_phone_of_its_member_unless_the_number_is_in_use(context):
    for name, phone, expected in (("莫一", "13900000001", "13900000001"), ("莫二", "13800001012", None)):
        holder = enrol(name, birth="", phone=phone)
        assert member_of_account(name, unit("樵西村"), "1960-01") is holder
        opened = open_account_for(holder, by=None, at=now())
        assert (opened.phone, opened.unit, opened.member) == (expected, unit("西一"), holder)
    disable("feng")
    keys = opened.member_id, account("feng").member_id, account("mai").member_id
    assert [db.session.scalar(select(can_sign_in(key))) for key in keys] == [False, False, True]


def test_account_at_a_group_is_matched_only_to_a_member_of_that_group(context):
    group = group_of(unit("西一"), "西一小组")
    holder = enrol("莫一")
    assert member_of_account("莫一", group, None) is None
    enter(holder, FactKind.GROUP, "2021-01-01", place=group)
    assert member_of_account("莫一", group, None) is holder


def test_linked_account_is_blocked_if_the_affiliation_of_its_member_is_withdrawn(visitor, in_db):
    admin, key = visitor("axi"), in_db(lambda: member("郭美玲").id)
    path = admin.fill_in("/accounts/new", **MEI | {"name": "郭美令"}).location
    admin.fill_in(f"{path}/edit", name="郭美玲")
    admin.fill_in(f"{path}/edit", member_id=key)
    with in_db:
        (home,) = valid_facts(facts_of(key), FactKind.AFFILIATION)
        withdraw_fact(member("郭美玲"), home, "重复登记", by=None, at=now())
    assert "本人登记有误，账号不能再登录" in admin.open(path)
    admin.fill_in(f"{path}/edit", member_id="0")
    assert "不能再登录" not in admin.open(path)


def test_account_form_asks_for_the_birth_month_if_two_members_have_the_same_name(visitor, in_db):
    admin, key = visitor("axi"), in_db(lambda: enrol("郭美玲", short="东一", birth="1931-01").id)
    assert "有 2 个叫郭美玲的党员，请选是哪一位。" in admin.fill_in("/accounts/new", **MEI, status=422)
    admin.fill_in("/accounts/new", **MEI, birth_month="1931-01")
    assert in_db(lambda: account("mei").member_id) == key


def test_disabling_an_account_ends_its_session_at_the_next_request(visitor):
    hebo, admin = visitor("hebo"), visitor("axi")
    hebo.open("/me")
    stale = admin.open("/accounts/14/state")
    admin.fill_in("/accounts/14/state", reason="转出组织关系")
    admin.submit(stale, "/accounts/14/state", reason="已转出", status=422)  # which would restore it
    hebo.open("/me", status=303)
    assert "请先恢复" in visitor("aan").fill_in("/accounts/14/grants/new", role="judge", reason="借调", status=422)
    assert "转出组织关系" in admin.open("/accounts/14")
    stale = admin.open("/accounts/14/state")
    admin.fill_in("/accounts/14/state", reason="弄错了")
    hebo.open("/me", status=303)  # enabled again, but the session stays ended
    admin.submit(stale, "/accounts/14/state", reason="已转出", status=422)
    hebo = visitor("hebo")
    admin.post("/accounts/14/sessions/end")
    assert "已结束 1 处登录" in admin.open("/accounts/14")
    hebo.open("/me", status=303)


def test_account_list_can_be_searched_and_filtered_by_state(visitor, in_db):
    with in_db:
        for login, is_guest in (("new", False), ("expired", False), ("guest", True), ("off", False)):
            open_account(login, "莫新", unit=None, is_guest=is_guest, by=None, at=now())
        issue_slip(account("new"), by=None, at=now())
        issue_slip(account("expired"), by=None, at=now() - timedelta(days=7))
        member("麦小苗").standing = Standing.DIED
        departed = account("mai")
        departed.password_hash = departed.password_changed_at = None
        db.session.execute(delete(Grant).where(Grant.account_id == account("mai").id))
        disable("feng")
        disable("off")
    admin = visitor("axi")
    counts = "words=冯:1 words=HEBO:1 words=%25:0 state=active:13 state=bare:2 state=waiting:2 state=without_slip:1"
    for case in f"{counts} state=guest:1 state=disabled:2 state=left:1".split():
        query, count = case.split(":")
        assert admin.open(f"/accounts?{query}").html.count('name="chosen"') == int(count), query
    assert "用评委条评分" in admin.post("/accounts/slips?state=guest", everything="y")


def test_only_the_administrator_sees_accounts_in_search_results(visitor):
    assert "账号 hebo" in visitor("axi").open("/find?words=何炳坤")
    assert "账号 hebo" not in visitor("feng").open("/find?words=何炳坤")
    assert "沈审之" in visitor("axi").open("/find?words=ashen")


def test_recorder_sees_only_the_accounts_of_their_own_branch(visitor):
    assert visitor("feng").open("/accounts").html.count('name="chosen"') == 3  # herself, 何炳坤, 麦小苗


def test_second_factor_reset_warns_voids_the_password_and_prints_a_slip(in_db, visitor):
    person, admin = visitor("feng"), visitor("axi")
    assert "没有启用动态口令" in admin.post("/accounts/12/second-factor/reset")
    with in_db:
        account("feng").totp_secret = "A" * 32
    assert "密码、所有登录和账号里的日历订阅马上失效" in admin.open("/accounts/12/second-factor/reset")
    assert "激活码" in admin.fill_in("/accounts/12/second-factor/reset", status=200)
    person.open("/me", status=303)
    with in_db:
        assert (account("feng").totp_secret, account("feng").password_hash) == (None, None)
        assert one(Entry, act="account.second_factor_reset").facts == {}, "nobody gave a reason"


def test_disabled_account_keeps_its_ended_unit_when_saved_unchanged(visitor, in_db):
    with in_db:
        disable("gu")
        account_id, unit_id = account("gu").id, dissolve("樵园社区", ago(1)).id
    visitor("axi").fill_in(f"/accounts/{account_id}/edit")
    assert in_db(lambda: account("gu").unit_id) == unit_id


def test_administrator_cannot_reset_her_own_second_factor(visitor, in_db):
    axi = visitor("axi")
    with in_db:
        account("axi").totp_secret = "A" * 32
        path = f"/accounts/{account('axi').id}/second-factor/reset"
    axi.post(path, status=403)
