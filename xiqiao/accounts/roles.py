"""Roles and their groups, from which the policies of all features are made."""

import sys
from collections.abc import Callable, Iterable
from typing import Any

from xiqiao.core.authority import No, Person, Verdict, holds_any, rule
from xiqiao.core.db import Labelled


class Role(Labelled):
    MEMBER = "member", "党员"
    RECORDER = "recorder", "支部文书"
    SECRETARY = "secretary", "书记"
    VILLAGE_REVIEWER = "village_reviewer", "村（社区）审核人"
    JUDGE = "judge", "评委"
    CLERK = "clerk", "党建办干事"
    MANAGER = "manager", "党建办主任"
    VERIFIER = "verifier", "复核人"
    APPROVER = "approver", "审定人（镇领导）"
    INSPECTOR = "inspector", "纪检监督"
    SYSTEM_ADMIN = "system_admin", "系统管理员"
    SECURITY_ADMIN = "security_admin", "安全管理员"
    AUDIT_ADMIN = "audit_admin", "审计管理员"


#: The party-building office, which keeps the registers of the whole town.
OFFICE = ("clerk", "manager")
#: Roles that may read all that the office does, to check it.
READERS = ("approver", "verifier", "inspector")
#: Roles that give the second signature after the office.
CONFIRMERS = ("verifier", "approver")
#: Roles for the daily work of a branch. At a village they count for the branches below it.
BRANCH = ("secretary", "recorder")
#: Heads of a village or a branch.
HEADS = ("secretary", "village_reviewer")
#: All roles that count at one unit and everything below it.
LOCAL = ("secretary", "recorder", "village_reviewer")
#: 三员.
ADMINISTRATORS = frozenset({Role.SYSTEM_ADMIN, Role.SECURITY_ADMIN, Role.AUDIT_ADMIN})
#: Roles that are never empty (`essential_roles`): without them nobody could open accounts, give roles, read the log,
#: give a second signature or approve.
ESSENTIAL = ADMINISTRATORS | {Role.VERIFIER, Role.APPROVER}
#: Roles that one person may combine if the office chose so (`ADMIN_SPLIT`); never with the role that reads the log.
SMALL_SPLIT = frozenset({Role.SYSTEM_ADMIN, Role.SECURITY_ADMIN})


def serves(person: Person, unit: Any | None, roles: Iterable[str] = LOCAL, town: Iterable[str] = OFFICE) -> bool:
    """Return whether the person holds a role for the whole `town`, or one of `roles` at this unit or above it."""
    return holds_any(person, town) or (unit is not None and holds_any(person, roles, at=unit))


def by_unit(
    name: str,
    sentence: str,
    refusal: str,
    roles: Iterable[str] = LOCAL,
    town: Iterable[str] = OFFICE,
    unit_of: Callable[[Any], Any] = lambda unit: unit,
    *,
    is_own: bool = False,
) -> None:
    """Register the usual rule: allowed to people who serve the unit (`serves`).

    `sentence`: the rule for 权限一览. `unit_of`: returns the unit of the subject, about which the rule is asked.
    `is_own`: the subject is a member, who is allowed it too.
    """

    def allowed(person: Person, subject: Any) -> Verdict:
        if is_own and subject.id == person.member_id:
            return True
        return serves(person, unit_of(subject), roles=roles, town=town) or No(refusal)

    allowed.__name__ = f"may_{name}"
    allowed.__doc__ = sentence
    allowed.__module__ = sys._getframe(1).f_globals["__name__"]  # 权限一览 lists a rule under the package of its caller
    rule(allowed)


def why_not_together(held_roles: set[Role], new_role: Role, split: str) -> str | None:
    """Return why a person with the roles `held_roles` may not get `new_role`; None if they may.

    三员 are three persons with no other role (GB/T 22239-2019). `split`: value of the rule 三员分设, `three` or `two`.
    """
    other_roles = held_roles - {new_role}
    if split == "two" and other_roles | {new_role} <= SMALL_SPLIT:
        return None
    if new_role in ADMINISTRATORS and other_roles:
        return f"{new_role.label}不能兼任其他角色（现有：{'、'.join(sorted(role.label for role in other_roles))}）。"
    clash = other_roles & ADMINISTRATORS
    if clash:
        return f"{'、'.join(sorted(role.label for role in clash))}不能兼任其他角色。"
    return None
