"""Authority is given by the security administrator, for a unit and a time, and ends at the next request."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.cast import account, member, one, unit
from tests.members.people import enter
from xiqiao.accounts.actions import disable_account
from xiqiao.accounts.grant_queries import (
    effective_grants,
    expiring_grants,
    future_grants,
    open_grants,
    units_looked_after,
    with_grants,
)
from xiqiao.accounts.grants import delegate, end_grant, give_grant, may_hold
from xiqiao.accounts.models import Grant
from xiqiao.accounts.moves import AccountsOnUnits
from xiqiao.accounts.roles import Role, why_not_together
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Standing
from xiqiao.organisation.models import Ending, Unit


def grant_of(login):
    return db.session.scalars(select(Grant).where(Grant.account_id == account(login).id)).first()


def give(login, role, short, since=None, until=None, by="aan"):
    return give_grant(
        account(login), role, unit(short), since=since or today(), until=until, reason="换届", by=account(by), at=now()
    )


def test_a_grant_reaches_the_unit_and_all_below_it_and_nothing_else(person):
    names = "樵东村", "东一", "西一", "西樵镇"
    assert [person("wen").holds("secretary", at=unit(name)) for name in names] == [True, True, False, False]


@pytest.mark.parametrize(
    ("held", "wanted", "split", "allowed"),
    [
        (set(), Role.AUDIT_ADMIN, "three", True),
        ({Role.MEMBER}, Role.RECORDER, "three", True),
        ({Role.RECORDER, Role.MEMBER}, Role.SECRETARY, "three", True),
        ({Role.MEMBER}, Role.SYSTEM_ADMIN, "three", False),
        ({Role.SYSTEM_ADMIN}, Role.MEMBER, "three", False),
        ({Role.SYSTEM_ADMIN}, Role.SECURITY_ADMIN, "three", False),
        ({Role.SYSTEM_ADMIN}, Role.SECURITY_ADMIN, "two", True),
        ({Role.SYSTEM_ADMIN}, Role.AUDIT_ADMIN, "two", False),
        ({Role.AUDIT_ADMIN}, Role.SECURITY_ADMIN, "two", False),
        ({Role.SYSTEM_ADMIN, Role.SECURITY_ADMIN}, Role.AUDIT_ADMIN, "two", False),
        ({Role.SYSTEM_ADMIN}, Role.CLERK, "two", False),
        ({Role.SYSTEM_ADMIN}, Role.SYSTEM_ADMIN, "three", True),
    ],
)
def test_the_three_administrators_are_three_persons(held, wanted, split, allowed):
    assert (why_not_together(held, wanted, split) is None) is allowed


@pytest.mark.parametrize(
    ("call", "sentence"),
    [
        (lambda: give("aan", Role.SECURITY_ADMIN, "樵东村"), "不能给自己授权"),
        (lambda: give("axi", Role.CLERK, "党建办"), "不能兼任"),
        (lambda: give("zhou", Role.AUDIT_ADMIN, "西樵镇"), "不能兼任"),
        (lambda: give("feng", Role.RECORDER, "东一"), "已经有这项授权"),
        (lambda: give("feng", Role.MEMBER, "东一", since=today(), until=today() - timedelta(days=1)), "早于"),
        (lambda: end_grant(open_grants(Grant.role == Role.JUDGE)[0], "", by=account("gu"), at=now()), "不能终止自己"),
    ],
)
def test_what_cannot_be_given_is_refused_with_a_sentence(context, call, sentence):
    with pytest.raises(RuleBroken, match=sentence):
        call()
    assert not db.session.new


def test_a_grant_works_at_the_next_request_and_is_gone_at_the_one_after_its_end(in_db, visitor):
    person = visitor("ji")
    person.open("/accounts", status=403)
    with in_db:
        key = give("ji", Role.RECORDER, "东二").id
        delegate(
            *open_grants(Grant.id == key), account("gu"), since=today(), until=today(), reason="x", by=None, at=now()
        )
    person.open("/accounts")
    security = visitor("aan")
    security.fill_in(f"/grants/{key}/end", reason="借调结束")
    assert "连同 1 项委托" in security.open("/me")
    person.open("/accounts", status=403)
    assert "已经终止" in security.fill_in(f"/grants/{key}/end", reason="借调结束", status=422)


def test_a_grant_holds_from_its_first_day_to_its_last(context):
    grant = give("ji", Role.RECORDER, "东二", since=date(2026, 3, 2), until=date(2026, 3, 3))
    for day, expected in ((1, False), (2, True), (3, True), (4, False)):
        on = date(2026, 3, day)
        assert grant.is_effective(on) is (grant in effective_grants(grant.account.id, on)) is expected


def lend(since=0, until=7, to="jie", by="wen"):
    days = {"since": today() + timedelta(days=since), "until": today() + timedelta(days=until)}
    return delegate(
        open_grants(Grant.id == grant_of(by).id)[0], account(to), **days, reason="住院", by=account(by), at=now()
    )


def test_a_lent_grant_works_for_its_days_and_ends_with_the_lenders(context):
    lent = lend(until=92)
    borrower = with_grants(account("jie"), today())
    assert borrower.holds("secretary", at=unit("东一"))
    assert not with_grants(account("jie"), today() + timedelta(days=93)).holds("secretary", at=unit("东一"))
    with pytest.raises(RuleBroken, match="转委托"):
        delegate(lent, account("ji"), since=today(), until=today(), reason="x", by=account("jie"), at=now())
    assert end_grant(grant_of("wen"), "换届", by=account("aan"), at=now()) == 2
    assert (lent.ended_reason, lent.given_by_name) == ("委托人的授权终止：换届", account("wen").name)
    assert not with_grants(account("jie"), today()).holds("secretary", at=unit("东一"))


def test_what_cannot_be_lent_is_refused_with_a_sentence(context):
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
        with pytest.raises(RuleBroken, match=sentence):
            lend(**values)
    assert may_hold(give("jie", Role.SECRETARY, "樵东村")), "a loan does not exclude the role itself"
    assert [grant.since for grant in future_grants(account("jie").id)] == [today() + timedelta(days=7)]
    disable_account(account("wen"), "调离", drawn_from=1, by=None, at=now())
    assert future_grants(account("jie").id) == [], "a loan ends when its lender is disabled"


def test_the_secretary_lends_and_takes_back_on_the_pages(visitor, in_db):
    secretary = visitor("wen")
    page = secretary.open("/me/grants/10/delegation")
    refused = secretary.submit(page, "/me/grants/10/delegation", login="nobody", until="2026.12.1", reason="住院")
    assert refused.status == 422
    soon = (today() + timedelta(days=5)).isoformat()
    secretary.submit(page, "/me/grants/10/delegation", login="jie", until=soon, reason="住院", status=303)
    assert "区文杰" in secretary.open("/me")
    with in_db:
        lent = one(Grant, delegated_from_id=10, since=today(), until=date.fromisoformat(soon), reason="住院").id
    visitor("jie").open(f"/me/delegations/{lent}/end", status=404)
    secretary.fill_in(f"/me/delegations/{lent}/end", reason="出院")
    with in_db:
        acts = db.session.scalars(select(Entry.act).order_by(Entry.seq.desc()).limit(2)).all()
        assert acts == ["grant.ended", "grant.delegated"]
        assert one(Grant, id=lent).ended_reason == "出院"
    visitor("axi").open("/me/grants/5/delegation", status=403)


def test_the_review_lists_every_standing_grant_and_is_recorded(visitor, in_db):
    security = visitor("aan")
    page = security.open("/grants/review")
    assert page.html.count("□ 保留") == 15
    security.submit(page, "/grants/review", status=303)
    with in_db:
        assert db.session.scalars(select(Entry).order_by(Entry.seq.desc())).first().facts == {"count": 15}


def test_what_was_lent_of_a_member_does_not_stop_a_merger(context):
    old, new = unit("东一"), unit("东二")
    assert "还有 3 个账号属于这里" in AccountsOnUnits().why_not_end(old, today())
    for grant in open_grants(Grant.unit_id == old.id, Grant.role != Role.MEMBER):
        end_grant(grant, "并入", by=account("aan"), at=now())
    mine = open_grants(Grant.account_id == account("hebo").id, Grant.unit_id == old.id)[0]
    lent = delegate(mine, account("ji"), since=today(), until=today(), reason="住院", by=account("hebo"), at=now())
    AccountsOnUnits().hand_on(old, new, today(), "党委会议纪要", account("lin"))
    assert lent.ended_at
    assert [grant.unit for grant in effective_grants(account("hebo").id, today())] == [new]
    assert (account("hebo").unit_id, account("hebo").version) == (new.id, 2)
    give("ji", Role.RECORDER, "东一", until=today() + timedelta(days=1))
    assert "0 个账号属于这里、1 项授权" in AccountsOnUnits().why_not_end(old, today())
    assert AccountsOnUnits().why_not_end(old, today() + timedelta(days=1)) is None
    grant = give("ji", Role.RECORDER, "东二", until=today())
    give("ji", Role.RECORDER, "东二", since=today() + timedelta(days=1))
    assert may_hold(grant), "a renewal is no duplicate"
    new.ended_on, new.ending = today(), Ending.DISSOLVED
    assert not may_hold(grant)


def test_a_role_expires_unless_it_is_lent_or_renewed(context):
    soon, after = today() + timedelta(days=5), today() + timedelta(days=6)
    ending = give("jie", Role.SECRETARY, "樵东村", until=soon)
    lend(since=6)
    give("jie", Role.RECORDER, "樵东村")
    give("jie", Role.SECRETARY, "樵东村", since=after).end("x", by=None, at=now())
    assert expiring_grants(today(), after + timedelta(days=1)) == [ending]
    give("jie", Role.SECRETARY, "樵东村", since=after, until=after)
    assert expiring_grants(today(), soon) == []


def test_the_village_looks_after_a_branch_whose_staff_cannot_work(person):
    looked_after = select(Unit.short_name).where(Unit.id.in_(units_looked_after(person("wen"), today())))
    assert set(db.session.scalars(looked_after)) == {"樵东村", "东二"}
    for happens in (
        lambda: lend(to="ji", by="feng") and enter(member("冯月好"), FactKind.DIED, str(today())),
        lambda: disable_account(account("feng"), "调离", drawn_from=1, by=None, at=now()),
        lambda: setattr(grant_of("feng"), "since", today() + timedelta(days=1)),
    ):
        happens()
        assert "东一" in db.session.scalars(looked_after).all()
        db.session.rollback()
