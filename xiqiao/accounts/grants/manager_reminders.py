"""Dashboard lines for the 党建办主任, which go to the office's clerks while nobody has that role."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from xiqiao.accounts.grants.essential_roles import roles_in_use
from xiqiao.accounts.models import Account
from xiqiao.core.clock import today
from xiqiao.core.dashboard import TodoItem, TodoSource
from xiqiao.core.roles import OFFICE, Role

_NO_MANAGER = "这件事由“党建办主任”办理，现在没有人能用这个角色，请安全管理员授权"


def manager_source(items: Callable[[Account], Iterator[TodoItem]]) -> TodoSource:
    """Return a source of reminders on which only the 党建办主任 can act."""

    def items_for(account: Account) -> Iterator[TodoItem]:
        for item in items(account):
            if account.holds("manager"):
                yield item
            elif not roles_in_use({Role.MANAGER}, today()):
                yield replace(item, detail=_NO_MANAGER, action="查看")

    return TodoSource(items_for, roles=OFFICE)
