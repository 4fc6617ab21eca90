"""Level of an imported post: 社区党委书记 is a post at the 社区, although its row names the member's branch."""

import re

from xiqiao.organisation.models import BRANCH_FORMS, VILLAGES, Unit, UnitForm
from xiqiao.organisation.town_names import LEVELS
from xiqiao.organisation.unit_names import UnitFinder, form_meant

#: Organisation at the start of a normalised title: 党支部, 一支部, 党总支, 社区党委, 西樵镇党委, 村党组织.
LEVEL = re.compile(
    r"(?:中共)?(?![原非]|前任|曾任)(?P<owner>.*?)"  # a former post is none
    r"(?P<form>党总支部?|(?<!团)总支部?|党工?委|(?<=[镇乡])委|党组织|(?P<branch>党支部|(?<![团总])支部|支委会))"
    r"(?:委员会)?(?!.*支部)"
)


def unit_at_level(level: str, row_unit: Unit, units: UnitFinder) -> Unit | None:
    """Return the unit to which a post belongs, from its prefix `level` (社区党委 in 社区党委书记); None if none fits.

    党委 and 总支 mean the nearest unit of that form at or above the row's unit. That is the town only if the prefix or
    the row names it. Such a prefix may also name a unit elsewhere. A named 支部 must be `row_unit` or below it.
    """
    match = LEVEL.fullmatch(level)
    if match is None:
        return row_unit
    owner = match["owner"]
    if match["branch"]:
        is_own = owner in ("", "本", "村", "社区", *LEVELS) or (owner[1:] and units.core(row_unit.name).endswith(owner))
        return row_unit if is_own else units.find(f"{owner}支部", below=row_unit).unit
    forms = form_meant(f"镇{match['form']}")  # 委 is a form only after 镇
    town = units.town_unit
    names_town = owner in LEVELS or (town in units.find(owner).units if owner else row_unit is town)
    if names_town:
        return town if forms in (None, (UnitForm.COMMITTEE,)) else None
    for unit in reversed(units.lineage(row_unit)):
        if unit is not town and (forms is None or unit.form in forms) and _is_called(unit, owner, units):
            return unit
    return units.find(level).unit if len(owner) > 2 else None  # a member may hold a post in another village


def _is_called(unit: Unit, owner: str, units: UnitFinder) -> bool:
    if owner in ("村", "社区"):
        return unit.kind in VILLAGES
    return not owner or (len(owner) > 1 and owner in units.core(unit.name))


def is_branch_level_above_branches(level: str, unit: Unit) -> bool:
    """Return whether a post is written as one of a 支部, although its unit is a 党总支 or 党委."""
    return form_meant(level) == BRANCH_FORMS and unit.form in (UnitForm.GENERAL_BRANCH, UnitForm.COMMITTEE)
