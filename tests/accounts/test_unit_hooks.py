"""Accounts and the end of their unit."""

from tests.accounts.access import disable, enter_today, give
from tests.members.people import assert_refused
from tests.organisation.helpers import branch, end
from tests.support.cast import account, member, unit
from xiqiao.accounts.admin.actions import open_account
from xiqiao.accounts.grants.queries import grants_of
from xiqiao.core.clock import now
from xiqiao.core.roles import Role
from xiqiao.members.facts import FactKind
from xiqiao.organisation.mergers import undo_ending


def test_unit_cannot_be_dissolved_while_it_has_active_accounts(context):
    old = branch("西二")
    for login, holder in ("outsider", None), ("gone", member("郭美玲")), ("neighbour", member("潘秀珍")):
        open_account(login, holder.name if holder else "钟新", unit=old, member=holder, by=None, at=now())
    for login in "outsider", "gone":
        give(login, Role.RECORDER, "西二")
    enter_today("gone", FactKind.DIED)
    assert_refused("1 个账号属于这里、1 项授权有效（钟新）", end, old)
    disable("outsider")
    end(old)
    assert [grants_of(account(login).id) for login in ("outsider", "gone")] == [[], []]
    assert account("neighbour").unit_id == unit("东一").id
    undo_ending(old, by=account("lin"), at=now())
    assert (len(grants_of(account("outsider").id)), account("neighbour").unit_id) == (1, old.id)
