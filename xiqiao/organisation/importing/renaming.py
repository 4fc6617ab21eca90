"""Give a branch the name that a later roster has for it, and restore the old name on a roll-back."""

from collections.abc import Iterable, Sequence
from datetime import date
from itertools import pairwise
from operator import attrgetter
from typing import Any

from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.importers import Confirmed, RowOutcome
from xiqiao.imports.obstacles import Obstacle
from xiqiao.organisation.actions import edit_unit, groups_below
from xiqiao.organisation.importing.derived_facts import short_name_of
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import states_of
from xiqiao.organisation.unit_hooks import follow_tree
from xiqiao.organisation.unit_names import UnitFinder

_content_of_state = attrgetter("name", "short_name", "path", "form", "is_functional")


def renaming_plan(branch: Unit, name: str, units: UnitFinder, *, on: date) -> dict[str, Any]:
    """Return a JSON dict that describes renaming a branch to `name`. Nothing is saved.

    The change is dated `on`, but not before the branch's last change. The short name is derived from the new name, but
    stays as it is if a sibling has that one.
    """
    parent = units.by_id[branch.parent_id or 0]
    short_name = short_name_of(name, branch.kind, parent=parent, units=units)
    is_taken = any(unit.parent_id == parent.id and unit.short_name == short_name for unit in units.by_id.values())
    return {
        "id": branch.id,
        "old": {"name": branch.name, "short_name": branch.short_name},
        "new": {"name": name, "short_name": branch.short_name if is_taken else short_name},
        "since": max(on, states_of(branch)[0].since).isoformat(),
        "parent": parent.short_name,
    }


def _distinct(plans: Iterable[dict[str, Any]]) -> list[dict[str, Any]]:
    return [*{plan["id"]: plan for plan in plans}.values()]


def renaming_sentences(outcomes: Sequence[RowOutcome]) -> list[str]:
    """Return a sentence for each branch that the roster renames."""
    return [
        f"“{plan['old']['name']}”从{day(date.fromisoformat(plan['since']))}起改名为“{plan['new']['name']}”，"
        f"简称“{plan['new']['short_name']}”，上级仍是{plan['parent']}。"
        for plan in _distinct(outcome.plan["renames"] for outcome in outcomes if "renames" in outcome.plan)
    ]


def rename_branches(plans: Iterable[dict[str, Any]], confirmed: Confirmed) -> dict[str, Any]:
    """Rename the branches as dated changes, and return the undo data to add to the import's first trace."""
    plans = _distinct(plans)
    for plan in plans:
        branch = db.session.get_one(Unit, plan["id"])
        _set_names(branch, plan["new"], since=date.fromisoformat(plan["since"]), confirmed=confirmed)
    follow_tree(confirmed.by)
    return {"renamed": plans}


def _set_names(branch: Unit, names: dict[str, Any], *, since: date | None, confirmed: Confirmed) -> None:
    try:
        edit_unit(branch, since=since, basis=confirmed.basis, version=branch.version, by=confirmed.by, **names)
    except RuleBroken as error:
        raise RuleBroken(f"{branch.short_name}不能改名为“{names['name']}”：{error.sentence}") from error


def _renamed(traces: Sequence[dict[str, Any]]) -> list[tuple[Unit, dict[str, Any]]]:
    return [(db.session.get_one(Unit, plan["id"]), plan) for trace in traces for plan in trace.get("renamed", ())]


def why_not_restore_names(traces: Sequence[dict[str, Any]]) -> list[str]:
    """Return a sentence for each branch that the import renamed and that has since ended or been renamed again.

    Such a branch blocks the undo.
    """
    return [
        Obstacle(f"{branch.short_name}：导入后{'已经撤销' if branch.ended_on else '又改过名称'}。", "unit", branch.id)
        for branch, plan in _renamed(traces)
        if branch.ended_on or branch.name not in (plan["new"]["name"], plan["old"]["name"])
    ]


def restore_names(traces: Sequence[dict[str, Any]], confirmed: Confirmed) -> None:
    """Give the branches and their 党小组 their old names back, also for the days since the change."""
    renamed = _renamed(traces)
    for branch, plan in renamed:
        new_names = {group: group.name for group in groups_below(branch)} | {branch: plan["new"]["name"]}
        _set_names(branch, plan["old"], since=None, confirmed=confirmed)
        for unit, new_name in new_names.items():
            _remove_from_history(unit, new_name, date.fromisoformat(plan["since"]))
    if renamed:
        follow_tree(confirmed.by)


def _remove_from_history(unit: Unit, new_name: str, since: date) -> None:
    """Erase an undone renaming from the history of a unit, which already has its old names back.

    The states since the renaming get the old names. The renaming's own state is deleted if it equals the one before.
    """
    states = states_of(unit)
    for state in states:
        if state.since >= since and state.name == new_name:
            state.name = unit.name
            state.short_name = unit.short_name
    for state, earlier in pairwise(states):
        if state.since == since and _content_of_state(state) == _content_of_state(earlier):
            db.session.delete(state)
            db.session.flush()
            earlier.until = state.until
