"""Authority is given by the security administrator, for a unit and a time, and ends at the next request."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.accounts.access import disable, end_role, enter_today, give, grant_of, lend
from tests.members.people import assert_refused
from tests.organisation.helpers import branch
from tests.support.cast import account, member, one, unit
from tests.support.days import ago
from xiqiao.accounts.grants.actions import delegate, end_grant, may_hold
from xiqiao.accounts.grants.queries import (
    effective_grants,
    expiring_grants,
    future_grants,
    open_grants,
    units_looked_after,
)
from xiqiao.accounts.models import Grant
from xiqiao.accounts.unit_hooks import AccountsOnUnits
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role, why_not_together
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Standing
from xiqiao.organisation.models import Ending, Unit


@pytest.mark.parametrize(
    ("held", "wanted", "split", "allowed"),
    [
        (set(), Role.AUDIT_ADMIN, "three", True),
        ({Role.RECORDER, Role.MEMBER}, Role.SECRETARY, "three", True),
        ({Role.MEMBER}, Role.SYSTEM_ADMIN, "three", False),
        ({Role.SYSTEM_ADMIN}, Role.MEMBER, "three", False),
        ({Role.SYSTEM_ADMIN}, Role.SECURITY_ADMIN, "three", False),
        ({Role.SYSTEM_ADMIN}, Role.SECURITY_ADMIN, "two", True),
        ({Role.SYSTEM_ADMIN}, Role.AUDIT_ADMIN, "two", False),
        ({Role.AUDIT_ADMIN}, Role.SECURITY_ADMIN, "two", False),
        ({Role.SYSTEM_ADMIN}, Role.CLERK, "two", False),
        ({Role.SYSTEM_ADMIN}, Role.SYSTEM_ADMIN, "three", True),
    ],
)
def test_administrator_roles_are_mutually_exclusive(held, wanted, split, allowed):
    assert (why_not_together(held, wanted, split) is None) is allowed


def test_invalid_grant_or_revocation_is_refused_with_a_message(context):
    assert_refused("不能给自己授权", give, "aan", Role.SECURITY_ADMIN, "樵东村")
    assert_refused("不能兼任", give, "zhou", Role.AUDIT_ADMIN, "西樵镇")
    assert_refused("已经有这项授权", give, "feng", Role.RECORDER, "东一")
    assert_refused("早于", give, "feng", Role.MEMBER, "东一", until=ago(1))
    assert_refused("不能终止自己", end_role, "gu", by="gu")


def test_granting_and_ending_a_role_take_effect_at_the_next_request(in_db, visitor):
    person = visitor("ji")
    person.open("/accounts", status=403)
    with in_db:
        key = give("ji", Role.RECORDER, "东二").id
        delegate(
            open_grants(Grant.id == key)[0], account("gu"), since=today(), until=today(), reason="x", by=None, at=now()
        )
    person.open("/accounts")
    security = visitor("aan")
    security.fill_in(f"/grants/{key}/end", reason="借调结束")
    assert "连同 1 项委托" in security.open("/me")
    person.open("/accounts", status=403)
    assert "已经终止" in security.fill_in(f"/grants/{key}/end", reason="借调结束", status=422)


def test_grant_is_effective_from_its_first_day_through_its_last(context):
    grant = give("ji", Role.RECORDER, "东二", since=date(2026, 3, 2), until=date(2026, 3, 3))
    for day, expected in ((1, False), (2, True), (3, True), (4, False)):
        on = date(2026, 3, day)
        assert grant.is_effective(on) is (grant in effective_grants(grant.account.id, on)) is expected


def test_delegated_role_cannot_be_passed_on_and_ends_with_the_original(person):
    lent = lend(until=92)
    assert [person("jie").holds("secretary", at=unit(short)) for short in ("东一", "西樵镇")] == [True, False]
    assert_refused(
        "转委托", delegate, lent, account("ji"), since=today(), until=today(), reason="x", by=account("jie"), at=now()
    )
    assert end_role("wen") == 2
    assert (lent.ended_reason, lent.given_by_name) == ("委托人的授权终止：调离", account("wen").name)
    assert not person("jie").holds("secretary", at=unit("东一"))


def test_invalid_delegation_is_refused_with_a_message(context):
    lend(since=7)
    account("gu").is_guest = True
    member("麦小苗").standing = Standing.MOVED_OUT
    grant_of("wen").until = today() + timedelta(days=93)
    for values, sentence in [
        ({"until": 94}, "最晚只能委托到"),
        ({"since": -9999, "until": -9999}, "还没有这项权限"),
        ({"until": 93}, "三个月"),
        ({"since": -2, "until": -1}, "已经过去"),
        ({"to": "mai"}, "不能受委托"),
        ({"to": "gu"}, "不能受委托"),
        ({"to": "ashen"}, "不能兼任"),
        ({}, "已经有这项授权"),
    ]:
        assert_refused(sentence, lend, **values)
    assert may_hold(give("jie", Role.SECRETARY, "樵东村")), "a loan does not exclude the role itself"
    assert [grant.since for grant in future_grants(account("jie").id)] == [today() + timedelta(days=7)]
    disable("wen")
    assert future_grants(account("jie").id) == [], "a loan ends when its lender is disabled"


def test_secretary_can_delegate_the_role_and_end_the_delegation(visitor, in_db):
    secretary, path, soon = visitor("wen"), "/me/grants/10/delegation", ago(-5)
    secretary.fill_in(path, login="nobody", until=soon, reason="住院", status=422)
    secretary.fill_in(path, login="jie", until=soon, reason="住院")
    assert "区文杰" in secretary.open("/me")
    key = in_db(lambda: one(Grant, delegated_from_id=10, since=today(), until=soon, reason="住院").id)
    visitor("jie").open(f"/me/delegations/{key}/end", status=404)
    secretary.fill_in(f"/me/delegations/{key}/end", reason="出院")
    with in_db:
        assert one(Grant, id=key).ended_reason == "出院"
        assert one(Entry, act="grant.delegated").seq < one(Entry, act="grant.ended").seq


def test_grant_review_lists_every_current_grant_and_is_logged(visitor, in_db):
    security = visitor("aan")
    page = security.open("/grants/review")
    assert page.html.count("□ 保留") == 15
    security.submit(page, "/grants/review", status=303)
    assert in_db(lambda: one(Entry, act="grant.reviewed").facts) == {"count": 15}


def test_merging_units_moves_their_accounts_and_ends_delegated_roles(context):
    old, new = unit("东一"), unit("东二")
    assert "还有 3 个账号属于这里" in AccountsOnUnits().why_not_end(old, today())
    for grant in open_grants(Grant.unit_id == old.id, Grant.role != Role.MEMBER):
        end_grant(grant, "并入", by=account("aan"), at=now())
    lent = lend(to="ji", by="hebo")
    AccountsOnUnits().hand_on(old, new, today(), "党委会议纪要", account("lin"))
    assert lent.ended_at
    assert [grant.unit for grant in effective_grants(account("hebo").id, today())] == [new]
    assert (account("hebo").unit_id, account("hebo").version) == (new.id, 2)


def test_unit_cannot_be_ended_while_a_role_is_granted_beyond_its_end_date(context):
    old = branch("西二")
    give("ji", Role.RECORDER, "西二", until=today() + timedelta(days=1))
    assert "0 个账号属于这里、1 项授权" in AccountsOnUnits().why_not_end(old, today())
    assert AccountsOnUnits().why_not_end(old, today() + timedelta(days=1)) is None


def test_role_may_be_held_despite_a_renewal_but_not_at_a_dissolved_unit(context):
    grant = give("ji", Role.RECORDER, "东二", until=today())
    give("ji", Role.RECORDER, "东二", since=today() + timedelta(days=1))
    assert may_hold(grant)
    grant.unit.ended_on, grant.unit.ending = today(), Ending.DISSOLVED
    assert not may_hold(grant)


def test_expiring_grant_is_listed_until_a_valid_renewal_exists(context):
    soon, after = today() + timedelta(days=5), today() + timedelta(days=6)
    ending = give("jie", Role.SECRETARY, "樵东村", until=soon)
    lend(since=6)
    give("jie", Role.RECORDER, "樵东村")
    give("jie", Role.SECRETARY, "樵东村", since=after).end("x", by=None, at=now())
    assert expiring_grants(today(), after + timedelta(days=1)) == [ending]
    give("jie", Role.SECRETARY, "樵东村", since=after, until=after)
    assert expiring_grants(today(), soon) == []


def test_village_secretary_is_responsible_for_branches_without_active_staff(person):
    looked_after = select(Unit.short_name).where(Unit.id.in_(units_looked_after(person("wen"), today())))
    assert set(db.session.scalars(looked_after)) == {"樵东村", "东二"}
    for happens in (
        lambda: lend(to="ji", by="feng") and enter_today("feng", FactKind.DIED),
        lambda: disable("feng"),
        lambda: setattr(grant_of("feng"), "since", today() + timedelta(days=1)),
    ):
        happens()
        assert "东一" in db.session.scalars(looked_after).all()
        db.session.rollback()
