"""The 党建办主任 looks after the accounts of branches and villages, and has no way into any other."""

import re

import pytest

from tests.accounts.access import CODE, FRESH, activate, end_role, give, grant_of, lend, sign_in
from tests.appraisal.results.helpers import closed, sheet_of
from tests.appraisal.rounds.helpers import JUDGES, appointed, dismissed, loaded, office, planned, set_stage
from tests.home.handing_over import roles_of
from tests.rulebook.rules import set_rule
from tests.support.cast import account, member, one, unit
from tests.support.days import ago, soon
from tests.support.log import log_entries, logged
from xiqiao.accounts.admin.actions import open_account
from xiqiao.accounts.grants.queries import grants_of
from xiqiao.accounts.grants.role_differences import heads_needing_account
from xiqiao.accounts.lists import visible_accounts
from xiqiao.accounts.local_accounts import has_seat
from xiqiao.accounts.models import Account
from xiqiao.accounts.settings import DENGBAO_MODE, OFFICE_KEEPS_ACCOUNTS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.submissions import reopen_sheet
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.home.handovers.handover import Handover
from xiqiao.members.models import PostKind
from xiqiao.members.posts.actions import take_post

HER_ROLES = {Role.MEMBER, Role.RECORDER, Role.SECRETARY, Role.VILLAGE_REVIEWER}
WARNING = "原来的密码、登录和激活条都会失效"


@pytest.fixture
def manager(lin, in_db):
    in_db(lambda: set_rule(OFFICE_KEEPS_ACCOUNTS, True))
    return lin


@pytest.fixture
def slip(in_db):
    def print_slip(issuer, login):
        account_id = in_db(lambda: account(login).id)
        return CODE.search(issuer.post("/accounts/slips", status=200, chosen=account_id, valid_slips="replace").html)[0]

    return print_slip


@pytest.fixture
def impostor(manager, visitor, slip):
    """Return a browser in which the 党建办主任 has used her own slip for the clerk of 东一."""
    browser = visitor()
    activate(browser, slip(manager, "feng"))
    assert "由林素芬制发，已使用" in browser.open("/me")
    return browser


def new_account(at="东一", **options):
    return open_account(None, "钟新", unit=unit(at) if at else None, by=None, at=now(), **options)


def without_account(name):
    """Return a member of the cast, whose account is detached."""
    former = one(Account, name=name)
    former.name = "另一个人"
    former.member_id = None
    former.phone = None
    return member(name)


def allowed_acts(actor, subject):
    """Return for each act on an account whether the person may do it."""
    rules = ("read_account", "change_grants", "issue_slip", "disable_account")
    acts = {name: bool(verdict(name, actor, subject)) for name in rules}
    acts["list"] = db.session.scalar(visible_accounts(actor).where(Account.id == subject.id)) is not None
    colleague = account("mai")
    for side, leaver, successor in ("from", subject, colleague), ("to", colleague, subject):
        handover = Handover(account=leaver, successor=successor, ways={"grant-0": "on"}, done_at=now())
        for name in "confirm_handover", "withdraw_handover":
            acts[f"{name} {side}"] = bool(verdict(name, actor, handover))
    return acts


def check(actor, subject, expected, case):
    acts = allowed_acts(actor, subject)
    assert acts == dict.fromkeys(acts, expected), case
    assert not verdict("edit_account", actor, subject), case


@pytest.mark.parametrize(("rule", "dengbao"), [(True, False), (False, False), (True, True)])
def test_office_may_manage_only_local_accounts_that_are_not_on_an_active_panel(person, rule, dengbao):
    set_rule(OFFICE_KEEPS_ACCOUNTS, rule)
    set_rule(DENGBAO_MODE, dengbao)
    is_on = rule and not dengbao
    manager = person("lin")
    for name in "list_accounts", "open_account", "give_local_grant":
        assert bool(verdict(name, manager)) is is_on, name
        assert not verdict(name, person("zhou")), name
    check(person("zhou"), person("feng"), False, "a clerk of the office")
    for place in "西樵镇", "党建办", None:
        check(manager, new_account(place), False, f"no role, at {place}")
    check(manager, new_account(is_guest=True), False, "a guest judge")
    subject = new_account()
    check(manager, subject, is_on, "no role, at a branch")

    grant = give(subject.login, Role.MEMBER, "东一")
    for role in Role:
        for place, since, until, lender_id, is_hers in (
            ("樵东村", today(), None, None, role in HER_ROLES),
            ("东一", soon(), None, None, role in HER_ROLES),
            ("东一", today(), today(), grant_of("wen").id, role in HER_ROLES),
            ("西樵镇", today(), None, None, False),
            ("党建办", today(), None, None, False),
            ("西樵镇", ago(9), ago(1), None, True),
        ):
            grant.role, grant.unit = role, unit(place)
            grant.since, grant.until, grant.delegated_from_id = since, until, lender_id
            check(manager, subject, is_on and is_hers, (role, place, since, until))

    round_ = planned()
    give(subject.login, Role.JUDGE, "西樵镇")
    appointed(round_, subject.login)
    end_role(subject.login)
    for stage in Stage:
        round_.stage = stage
        has_ended = stage in (Stage.DECIDED, Stage.STOPPED)
        check(manager, subject, is_on and has_ended, stage)
        assert bool(verdict("issue_slip", person("feng"), subject)) is has_ended, stage
    round_.stage, round_.stopped_in = Stage.STOPPED, Stage.SCORING.value
    check(manager, subject, False, "stopped while the marks are secret")
    round_.stopped_in = Stage.PREPARING.value
    check(manager, subject, is_on, "stopped before scoring")
    round_.stage, round_.stopped_in = Stage.PREPARING, None
    dismissed(round_, subject.login)
    check(manager, subject, False, "a dismissed judge")
    round_.stage, round_.signed_on, round_.signed_by_name = Stage.DELIBERATING, today(), "陈立民"
    check(manager, subject, is_on, "a signed list")


def test_only_judges_with_a_reopened_sheet_keep_their_seat_after_signing(context):
    round_, (station, *_) = closed()
    round_.signed_on, round_.signed_by_name = today(), "陈立民"
    reopen_sheet(sheet_of(station, "judge-b"), "异议成立", **office())
    assert [login for login in JUDGES if has_seat(account(login))] == ["judge-b"]


@pytest.mark.both_engines
def test_manager_can_create_an_account_by_entering_only_the_name_of_a_member(manager, visitor, in_db):
    with in_db:
        without_account("麦小苗").phone = "13800001015"
    assert "名册里没有找到麦小描" in manager.fill_in("/accounts/new", status=422, name="麦小描")
    page = manager.fill_in("/accounts/new", status=200, name="麦小苗")
    activate(visitor(), CODE.search(page.html)[0])
    clerk = visitor()
    sign_in(clerk, "13800001015", FRESH)
    assert "何炳坤" in clerk.open("/members")
    assert "已有账号 maixiaomiao" in manager.fill_in("/accounts/new", status=422, name="麦小苗")
    with in_db:
        assert roles_of("maixiaomiao") == {"支部文书（东一）"}
        acts = [entry.act for entry in log_entries(about=account("maixiaomiao")) if entry.actor_name == "林素芬"]
        assert acts == ["account.opened", "grant.given", "account.slip_issued"]


def test_person_outside_the_roster_gets_no_duplicate_account(manager, in_db):
    first, second = in_db(lambda: (unit("东一").id, unit("东二").id))
    manager.fill_in("/accounts/new", status=200, name="钟新", unit_id=first)
    assert "已有账号 zhongxin" in manager.fill_in("/accounts/new", status=422, name="钟新", unit_id=first)
    assert "已有账号 zhongxin" in manager.fill_in("/accounts/new", status=422, name="钟新", unit_id=second)
    for status in 200, 422:
        manager.fill_in("/accounts/new", status=status, name="钟新", unit_id=first, birth_month="1990-07")


def test_clerk_from_another_branch_is_locked_out_after_transferring_out_of_town(manager, visitor, in_db):
    member_id, unit_id = in_db(lambda: (member("郭美玲").id, unit("东二").id))
    question = manager.fill_in("/accounts/new", status=422, name="郭美玲", unit_id=unit_id)
    assert re.search("郭美玲（.*生），东一", question.words)
    manager.submit(question, "/accounts/new", status=422)
    page = manager.submit(question, "/accounts/new", status=200, member_id=member_id)
    clerk = visitor()
    activate(clerk, CODE.search(page.html)[0])
    assert "谭永福" in clerk.open("/members")
    values = {"to_id": 0, "destination": "乐从镇", "since": today(), "basis": "介绍信"}
    assert manager.fill_in(f"/members/{member_id}/transfer", **values).location.endswith("/handover")
    assert clerk.client.get("/members").location.startswith("/sign-in")


def test_new_account_form_links_the_chosen_member_and_refuses_a_second_account(manager, in_db):
    with in_db:
        ids = {name: member(name).id for name in ("郭美玲", "潘秀珍", "黄国权", "冯月好", "陈立民", "罗耀祥")}
        unit_id = unit("东二").id
        open_account("old", "黄国权", unit=unit("西一"), by=None, at=now())
        open_account("guest", "罗耀祥", unit=unit("东二"), is_guest=True, by=None, at=now())
    for name, answer, result in (
        ("郭美玲", ids["潘秀珍"], "请看看是不是下面的党员"),
        ("郭美玲", ids["陈立民"], "请看看是不是下面的党员"),
        ("冯月好", ids["冯月好"], "已有账号 feng"),
        ("冯月好", 0, "已有账号 feng"),
        ("陈立民", ids["陈立民"], "已有账号 chen"),
        ("黄国权", ids["黄国权"], "已有账号 old"),
        ("黄国权", 0, "已有账号 old"),
        ("何系明", None, "已有账号，由管理员办理"),
        ("钟新", ids["陈立民"], None),
        ("潘秀珍", 0, None),
        ("罗耀祥", ids["罗耀祥"], ids["罗耀祥"]),
    ):
        page = manager.fill_in("/accounts/new", status=None, name=name, unit_id=unit_id, member_id=answer)
        if isinstance(result, str):
            assert (page.status, result in page, CODE.search(page.html)) == (422, True, None), (name, page)
        else:
            with in_db:
                assert one(Account, name=name, is_guest=False).member_id == result, name
    assert "已有账号 old" in manager.fill_in(f"/accounts/new/{ids['黄国权']}", status=422, members=ids["黄国权"])


def test_administrator_can_link_a_new_account_to_a_member_of_another_branch(visitor, in_db):
    member_id, unit_id = in_db(lambda: (member("郭美玲").id, unit("东二").id))
    administrator = visitor("axi")
    question = administrator.fill_in("/accounts/new", status=422, name="郭美玲", unit_id=unit_id)
    administrator.submit(question, "/accounts/new", status=303, member_id=member_id)
    assert in_db(lambda: one(Account, name="郭美玲").member_id) == member_id


def test_clerk_may_not_issue_a_slip_for_a_member_of_another_branch(person):
    subject = new_account(member=member("郭美玲"))
    assert verdict("issue_slip", person("feng"), subject)
    subject.member = member("谭永福")
    assert not verdict("issue_slip", person("feng"), subject)


def test_account_becomes_read_only_for_the_manager_once_it_has_the_judge_role(manager, impostor, in_db):
    account_id = in_db(lambda: give("feng", Role.JUDGE, "西樵镇").account.id)
    page = manager.open("/accounts")
    reserved = page.words.partition("由管理员办理的账号")[2]
    assert re.search("请系统管理员打印激活条.*冯月好 东一 等系统管理员的激活条", reserved)
    assert [name for name in ("顾明德", "林素芬", "何炳坤") if name in reserved] == []
    assert f'/accounts/{account_id}"' not in page
    assert f'name="chosen" value="{account_id}"' not in page
    assert "冯月好" in manager.open("/accounts?words=feng")
    assert "冯月好" not in manager.open("/accounts?words=hebo")


def test_manager_prints_slips_for_all_listed_accounts(manager):
    listed = re.findall(r'name="chosen" value="(\d+)"', manager.open("/accounts").html)
    page = manager.post("/accounts/slips", status=200, chosen=listed, valid_slips="replace")
    assert len(set(CODE.findall(page.html))) == len(listed) > 1


def test_new_account_takes_the_roster_phone_unless_another_account_has_it(visitor, in_db):
    for name, expected in ("麦小苗", "13800001999"), ("何炳坤", None):
        with in_db:
            without_account(name).phone = "13800001999"
            unit_id = unit("东一").id
        visitor("axi").fill_in("/accounts/new", name=name, unit_id=unit_id)
        with in_db:
            assert one(Account, name=name).phone == expected


def test_manager_creates_accounts_with_roles_for_secretaries_below_town_level(manager, in_db):
    with in_db:
        for name, place in ("温家兴", "樵东村"), ("何炳坤", "西樵镇"):
            take_post(without_account(name), unit(place), PostKind.SECRETARY, since=ago(9), basis="批复", by=None)
        member_id = member("温家兴").id
    assert "给书记开通" in manager.open("/accounts")
    assert "何炳坤" not in manager.open("/accounts/new/secretaries")
    assert CODE.search(manager.fill_in("/accounts/new/secretaries", status=200, members=member_id).html)
    with in_db:
        assert roles_of("wenjiaxing") == {"书记（东一）", "书记（樵东村）"}
        assert "何炳坤" in [post.member.name for post in heads_needing_account()]


def test_manager_grants_only_local_roles_below_the_town(manager, in_db):
    with in_db:
        account("hebo").unit = unit("西樵镇")
        url = f"/accounts/{account('hebo').id}/grants/new"
        ids = {name: unit(name).id for name in ("东一", "党建办", "西樵镇")}
    refused = [(role.value, ids["东一"]) for role in Role if role not in HER_ROLES]
    refused += [("secretary", ids["党建办"]), ("secretary", ids["西樵镇"]), ("secretary", 0)]
    for role, unit_id in refused:
        manager.post("/accounts/new", status=422, name="钟新", role=role, unit_id=unit_id)
        manager.post(url, status=422, role=role, unit_id=unit_id, since=today(), reason="分工")
    manager.fill_in(url, role="secretary", unit_id=ids["东一"], reason="分工")
    with in_db:
        [grant_id] = [grant.id for grant in grants_of(account("hebo").id) if grant.role is Role.SECRETARY]
    manager.fill_in(f"/grants/{grant_id}/end", reason="选错了")
    assert in_db(lambda: roles_of("hebo")) == set()


def test_manager_cannot_change_her_own_account_or_accounts_with_non_local_roles(manager, in_db):
    for login, status in ("lin", 403), ("gu", 404):
        with in_db:
            account_id, grant_id = account(login).id, grant_of(login).id
        for page in "state", "edit", "grants/new":
            manager.open(f"/accounts/{account_id}/{page}", status)
        manager.open(f"/grants/{grant_id}/end", 403)
        assert manager.post("/accounts/slips", chosen=account_id).status in (403, 409)
    manager.post(f"/accounts/{in_db(lambda: account('feng').id)}/second-factor/reset", status=403)
    manager.open(f"/rules/{OFFICE_KEEPS_ACCOUNTS.key}/change", 403)


def test_403_page_does_not_tell_the_office_to_ask_the_office(lin, visitor):
    page = lin.open("/accounts", 403)
    assert OFFICE_KEEPS_ACCOUNTS.label in page
    assert "向党建办申请" not in page
    assert "向党建办申请" in visitor("hebo").open("/accounts", 403)


@pytest.mark.parametrize("role", ["delegated", "judge", "verifier"])
def test_granting_a_non_local_role_clears_a_password_set_with_a_slip_from_the_manager(
    manager, impostor, visitor, in_db, slip, role
):
    changed = "a lantern by the old bridge"
    impostor.fill_in("/me/password", current=FRESH, password=changed, repeated=changed)
    spare_code = slip(manager, "feng")
    if role == "delegated":
        giver, url = manager, f"/me/grants/{in_db(lambda: grant_of('lin').id)}/delegation"
        values = {"login": "feng", "since": soon(3), "until": soon(5)}
    else:
        giver, url = visitor("aan"), f"/accounts/{in_db(lambda: account('feng').id)}/grants/new"
        values = {"role": role}
    assert WARNING in giver.open(url)
    assert "冯月好要用系统管理员" in giver.open(giver.fill_in(url, reason="分工", **values).location)
    if role == "judge":
        in_db(lambda: appointed(planned(), "feng"))

    assert impostor.client.get("/me").location.startswith("/sign-in")
    assert "账号或密码不对" in sign_in(visitor(), "feng", changed)
    assert "激活码不对" in activate(visitor(), spare_code)
    assert len(in_db(lambda: logged("account.office_access_ended"))) == 1

    holder = visitor()
    activate(holder, slip(visitor("axi"), "feng"))
    in_db(lambda: give("feng", Role.INSPECTOR, "西樵镇"))
    assert "由何系明制发" in holder.open("/me")


def test_granting_the_judge_role_deactivates_an_account_activated_through_the_manager(impostor, visitor, in_db, slip):
    in_db(lambda: lend(to="feng"))
    impostor.open("/me")
    code = slip(visitor("axi"), "feng")
    in_db(lambda: give("feng", Role.JUDGE, "西樵镇"))
    assert not in_db(lambda: account("feng").is_activated)
    assert activate(visitor(), code).status == 303


def test_slip_counts_as_the_managers_if_its_issuer_was_activated_with_her_slip(impostor, visitor, in_db, slip):
    activate(visitor(), slip(impostor, "hebo"))
    with in_db:
        set_rule(OFFICE_KEEPS_ACCOUNTS, False)
        for login in "hebo", "mai":
            give(login, Role.JUDGE, "西樵镇")
        assert (account("hebo").is_activated, account("mai").is_activated) == (False, True)


def test_resuming_a_round_locks_out_a_judge_who_used_a_manager_issued_slip(manager, visitor, in_db, slip):
    with in_db:
        round_id = appointed(planned(), "gu").round_id
        end_role("gu")
        loaded(round_id).stage = Stage.STOPPED
    browser = visitor()
    activate(browser, slip(manager, "gu"))
    browser.open("/me")
    in_db(lambda: set_stage(Stage.SCORING))
    assert browser.client.get("/me").location.startswith("/sign-in")
    assert "请向系统管理员要一张激活条" in sign_in(visitor(), "gu", FRESH)
    activate(browser, slip(visitor("axi"), "gu"))
    browser.open("/me")
