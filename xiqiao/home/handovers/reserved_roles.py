"""Handovers and the roles that are reserved for the administrators: who confirms them, and what their pages warn of."""

from collections.abc import Sequence

from xiqiao.accounts.grants.office_access import access_warning
from xiqiao.accounts.grants.queries import GRANTS_WITH_UNIT_AND_ACCOUNT, grants_of
from xiqiao.accounts.local_accounts import is_left_to_office, is_local_account, is_local_role
from xiqiao.accounts.models import Account, Grant
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.roles import ESSENTIAL, OFFICE
from xiqiao.home.handovers.handover import Handover
from xiqiao.home.handovers.leaver import Leaver
from xiqiao.home.handovers.parts import GRANT_PREFIX, HandoverWay

_ADMINISTRATORS_STAY = (
    "系统管理员、安全管理员、审计管理员的账号不随交接移交。移交的人还保管着它们的密码或激活条的，"
    "请交给接管的人，由接管的人马上重设密码；不然移交的人以后还能登录。"
)


def reserved_grants(handover: Handover) -> list[Grant]:
    """Return the grants that the handover passes on or ends, and that only the security administrator gives."""
    grants = db.session.scalars(GRANTS_WITH_UNIT_AND_ACCOUNT.where(Grant.id.in_(handover.changed_grant_ids)))
    return [grant for grant in grants if not is_local_role(grant.role, grant.unit)]


def reserved_grants_passed_on(handover: Handover) -> list[Grant]:
    grants = reserved_grants(handover)
    return [grant for grant in grants if handover.way_of(f"{GRANT_PREFIX}{grant.id}") is HandoverWay.ON]


def _is_left_to_manager(handover: Handover) -> bool:
    """Return whether the 党建办主任 looks after both accounts, and would still do so after an undo."""
    if not is_left_to_office() or reserved_grants(handover):
        return False
    return all(is_local_account(account) for account in (handover.account, handover.successor) if account)


def looks_after_handover(person: Person, handover: Handover) -> bool:
    return person.holds("manager") and _is_left_to_manager(handover)


def confirmer_label(handover: Handover) -> str:
    return "党建办主任或安全管理员" if _is_left_to_manager(handover) else "安全管理员"


def warnings_before_sending(leaver: Leaver, candidates: Sequence[Account]) -> list[str]:
    own_grants = grants_of(leaver.account.id) if leaver.account else []
    grants = [grant for grant in own_grants if not is_local_role(grant.role, grant.unit)]
    return [warning for warning in (_office_warning(grants), _successor_warning(grants, candidates)) if warning]


def warnings_of(handover: Handover) -> list[str]:
    """Return the warnings to read before a handover is confirmed or undone."""
    if handover.withdrawn_at:
        return []
    grants = reserved_grants(handover)
    warnings = [_office_warning(grants)]
    if handover.done_at is None and handover.successor:
        warnings.append(_successor_warning(reserved_grants_passed_on(handover), [handover.successor]))
    elif handover.undoable_until:
        warnings.append(access_warning((grant.account for grant in grants), "撤回交接以后"))
    return [warning for warning in warnings if warning]


def _office_warning(grants: Sequence[Grant]) -> str:
    return _ADMINISTRATORS_STAY if any(grant.role.value in OFFICE for grant in grants) else ""


def _successor_warning(grants: Sequence[Grant], successors: Sequence[Account]) -> str:
    if not grants:
        return ""
    warning = access_warning(successors, f"接手{'、'.join(grant.title for grant in grants)}以后")
    if warning and any(grant.role in ESSENTIAL for grant in grants):
        warning += "这个角色不能空缺，请先用新的激活条设好密码，再确认交接。"
    return warning
