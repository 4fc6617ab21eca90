"""权限一览: the list of all rules of authority, each with its description and the roles that it allows."""

from inspect import Parameter, signature
from types import SimpleNamespace
from typing import Any, NamedTuple

from xiqiao.core.authority import Rule, rules
from xiqiao.core.roles import Role, role_set

#: Maps packages to the headings under which their rules are listed.
FEATURES = {
    "calendar": "日程",
    "meetings": "会议",
    "appraisal": "评定",
    "matters": "办事",
    "outreach": "办事",
    "members": "党员和单位",
    "organisation": "党员和单位",
    "unit_pages": "党员和单位",
    "resources": "阵地、线路和讲师",
}
OTHER_FEATURES = "账号和系统"


def _stub_with_role(role: Role) -> Any:
    """Return a stub of `Person` that holds one role for the whole town, and whose ids match no row."""
    return SimpleNamespace(
        id=-1,
        name="某人",
        member_id=-1,
        holds=lambda name, at=None: Role(name) is role,
        own_units=lambda *names: [-1] if role in role_set(names) else [],
    )


class PermissionLine(NamedTuple):
    """Description of a rule."""

    feature: str
    action: str
    sentence: str
    #: Labels of the allowed roles; None if they depend on the subject of the rule.
    roles: list[str] | None


def permission_lines() -> list[PermissionLine]:
    """Return the rules in the order of `FEATURES`. The docstring of each rule has the form “action：who may”."""
    lines = []
    for rule in rules().values():
        action, _, sentence = (rule.__doc__ or "").strip().partition("：")
        package = rule.__module__.split(".")[1]
        feature = FEATURES.get(package, OTHER_FEATURES)
        lines.append(PermissionLine(feature=feature, action=action, sentence=sentence, roles=roles_allowed(rule)))
    order = [*FEATURES.values(), OTHER_FEATURES]
    return sorted(lines, key=lambda line: (order.index(line.feature), line.action))


def roles_allowed(rule: Rule) -> list[str] | None:
    """Try the rule with each role, and return the labels of those that pass; None if the rule needs a subject."""
    # A rule made by `by_roles` takes `*_subjects` and ignores them. Any other parameter is a subject.
    _person, *parameters = signature(rule).parameters.values()
    if any(parameter.kind is not Parameter.VAR_POSITIONAL for parameter in parameters):
        return None
    return [role.label for role in Role if rule(_stub_with_role(role))]
