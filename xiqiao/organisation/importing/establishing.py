"""Creation of the units that an imported list names, with the preview's sentences about it, and its undo.

A plan with a negative id is a new unit. A plan with a stored id gives a village another form and full name.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from typing import Any

from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.imports.cells.model_columns import attributes_of, values_of
from xiqiao.imports.importers import Confirmed, RowOutcome
from xiqiao.imports.obstacles import Obstacle
from xiqiao.organisation.actions import create_unit, edit_unit
from xiqiao.organisation.models import BRANCH_FORMS, Unit, UnitForm, UnitKind
from xiqiao.organisation.queries import children
from xiqiao.organisation.unit_hooks import follow_tree, has_members, has_records, new_branches_text, why_not_release


def first_enabled_day(parent: Unit, form: UnitForm) -> date | None:
    """Return the 启用日期 (start of duties) for a unit that is imported today: its parent's, but not before today.

    Return None for an office, or if the parent has no such day.
    """
    if parent.enabled_on is None or form is UnitForm.OFFICE:
        return None
    return max(parent.enabled_on, today())


def new_branch_sentences(parent_ids: Collection[int]) -> list[str]:
    """Return preview sentences on what new branches get automatically, and from which day their meetings are due.

    `parent_ids` has the nearest existing unit above each new branch. The list is empty if there is nothing to say.
    """
    parents = [db.session.get_one(Unit, parent_id) for parent_id in parent_ids]
    first_days = {first_enabled_day(parent, UnitForm.BRANCH) for parent in parents}
    sentences = [new_branches_text(parents)] if parents else []
    if days_text := "、".join(map(day, sorted(filter(None, first_days)))):
        sentences.append(f"上级已经启用、自己还没有启用日期的，从{days_text}起启用，计应开的会。")
    return [*filter(None, sentences)]


def establishment_sentences(outcomes: Sequence[RowOutcome]) -> list[str]:
    """Return `new_branch_sentences` for the branches that a roster or a list of places brings along."""
    lineages = (outcome.plan["units"] for outcome in outcomes if "units" in outcome.plan)
    return new_branch_sentences(
        {plans[0]["below"] for plans in lineages if UnitForm(plans[-1]["form"]) in BRANCH_FORMS}
    )


def write_units(plans: Sequence[dict[str, Any]], confirmed: Confirmed) -> tuple[dict[int, int], dict[str, Any]]:
    """Create the planned units (negative id), and change the form and name of the planned villages (stored id).

    Return the new units' ids by their temporary ones, and the undo data to add to the import's first trace. Both are
    empty without plans.
    """
    if not plans:
        return {}, {}
    villages = {plan["id"]: plan for plan in plans if plan["id"] > 0}
    reformed = [_reform(plan, confirmed) for plan in villages.values()]
    stored_ids = establish_units(plans, confirmed)
    follow_tree(confirmed.by)
    return stored_ids, {"founded": [*stored_ids.values()], "reformed": reformed}


def _reform(plan: dict[str, Any], confirmed: Confirmed) -> dict[str, Any]:
    """Give a village the plan's name and form, enable it if its parent is enabled, and return the data for the undo.

    For a village with members the change is dated today; for any other it is a correction without a date.
    """
    village = db.session.get_one(Unit, plan["id"])
    old = values_of(village, ("name", "form", "enabled_on"))
    form = UnitForm(plan["form"])
    edit_unit(
        village,
        name=plan["name"],
        form=form,
        enabled_on=village.enabled_on or first_enabled_day(db.session.get_one(Unit, plan["below"]), form),
        since=today() if has_members(village) else None,
        basis=confirmed.basis,
        version=village.version,
        by=confirmed.by,
    )
    new = {key: value for key, value in values_of(village, old).items() if value != old[key]}
    return {"id": village.id, "old": {key: old[key] for key in new}, "new": new}


def establish_units(plans: Iterable[dict[str, Any]], confirmed: Confirmed) -> dict[int, int]:
    """Create the planned units with a negative id, each once, and return their stored ids by their temporary ones.

    In `plans`, a parent must come before its children.
    """
    stored_ids: dict[int, int] = {}
    for plan in plans:
        if plan["id"] < 0 and plan["id"] not in stored_ids:
            parent = db.session.get_one(Unit, stored_ids.get(plan["below"], plan["below"]))
            stored_ids[plan["id"]] = create_unit(
                UnitKind(plan["kind"]),
                name=plan["name"],
                short_name=plan["short_name"],
                parent=parent,
                enabled_on=first_enabled_day(parent, UnitForm(plan["form"])),
                form=UnitForm(plan["form"]),
                by=confirmed.by,
            ).id
    return stored_ids


def established_units(traces: Sequence[dict[str, Any]]) -> list[Unit]:
    """Return the units that an import created, according to its undo data, each before its parent."""
    unit_ids = [unit_id for trace in traces for unit_id in trace.get("founded", ())]
    return [db.session.get_one(Unit, unit_id) for unit_id in sorted(unit_ids, reverse=True)]


def removable_units(traces: Sequence[dict[str, Any]]) -> list[Unit]:
    """Return the units that an import created and that its undo removes: all except those with a meeting record."""
    return [unit for unit in established_units(traces) if not has_records(unit)]


def _reformed(traces: Sequence[dict[str, Any]]) -> list[tuple[Unit, dict[str, Any]]]:
    changes = (change for trace in traces for change in trace.get("reformed", ()))
    return [(db.session.get_one(Unit, change["id"]), change) for change in changes]


def why_not_undo_establishment(traces: Sequence[dict[str, Any]]) -> list[str]:
    """Return the reasons why the units that an import created or made branches cannot be undone; [] if they can."""
    new_branches = [village for village, _ in _reformed(traces) if village.is_branch and not has_records(village)]
    units = removable_units(traces)
    return [*why_not_release([*units, *new_branches]), *filter(None, map(_later_entries, units))]


def _later_entries(unit: Unit) -> Obstacle | None:
    """Name what people have entered about a new unit. Its version cannot tell, since 启用日期 raises it too."""
    entries = {unit.kind.brand_heading: unit.brand, "对外电话": unit.phone}
    labels = "、".join(label for label, text in entries.items() if text)
    return Obstacle(f"{unit.short_name}：导入后填了{labels}，请先清空。", "unit", unit.id) if labels else None


def restore_villages(traces: Sequence[dict[str, Any]], confirmed: Confirmed) -> None:
    """Give villages their former form back, unless they were changed since, or later entries rely on the new one."""
    for village, change in _reformed(traces):
        is_needed = children(village) or (village.is_branch and (has_members(village) or has_records(village)))
        if not (is_needed or village.ended_on) and values_of(village, change["new"]) == change["new"]:
            old = attributes_of(Unit, change["old"])
            edit_unit(village, since=None, basis=confirmed.basis, version=village.version, by=confirmed.by, **old)
    if any("founded" in trace for trace in traces):
        follow_tree(confirmed.by)
