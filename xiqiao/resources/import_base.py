"""Code that the importers of places and of lecturers share."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from xiqiao.audit.changes import Changes
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.imports.importers import Action, Confirmed, RowOutcome
from xiqiao.imports.tables.rows import Row
from xiqiao.organisation.importers import ModelImporter
from xiqiao.organisation.models import Unit
from xiqiao.resources.actions import add_resource, edit_resource
from xiqiao.resources.models import Lecturer, Place
from xiqiao.resources.queries import is_not_closed


def outcome_of(
    row: Row,
    title: str,
    *,
    resource: Place | Lecturer | None,
    old: dict[str, Any],
    new: dict[str, Any],
    changes: Changes,
) -> RowOutcome:
    """Return the outcome of a row, which enters a new resource if `resource` is None.

    `old` and `new` hold only the values that differ; `changes` is what the preview shows.
    """
    if resource is None:
        return RowOutcome(Action.NEW, title, row, changes=changes, plan={"new": new})
    if not new:
        return RowOutcome(Action.SAME, title, row, target_id=resource.id, changes=changes)
    return RowOutcome(Action.UPDATE, title, row, target_id=resource.id, changes=changes, plan={"old": old, "new": new})


def with_unit(attributes: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of the attributes, with the loaded `unit` in place of `unit_id`."""
    values = dict(attributes)
    if unit_id := values.pop("unit_id", None):
        values["unit"] = db.session.get_one(Unit, unit_id)
    return values


class ResourcesImporter(ModelImporter):
    """Base importer for places and lecturers. It saves them through the same actions as their pages."""

    other_models = (Unit,)

    def attribute_values(self, values: dict[str, Any]) -> dict[str, Any]:
        """Convert JSON values to those of attributes."""
        raise NotImplementedError

    def current_records(self, day: date, by: Person) -> Iterable[Any]:
        return db.session.scalars(self.instances().where(is_not_closed(self.model, day)))

    def enter(self, plan: dict[str, Any], confirmed: Confirmed) -> Any:
        return add_resource(self.model(**self.attribute_values(plan["new"])), by=confirmed.by)

    def correct(self, resource: Any, values: dict[str, Any], confirmed: Confirmed) -> None:
        edit_resource(resource, self.attribute_values(values), version=resource.version, by=confirmed.by)
