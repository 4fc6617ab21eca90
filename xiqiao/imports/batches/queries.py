"""Queries about batches and their rows, and who may see them."""

from collections.abc import Collection, Sequence

from sqlalchemy import ColumnElement, Select, Text, and_, exists, false, or_, select, true, type_coerce
from sqlalchemy.orm import aliased

from xiqiao.core.authority import No, Person, Verdict, rule, verdict
from xiqiao.core.db import db
from xiqiao.imports.importers import offered_importers
from xiqiao.imports.models import Batch, BatchState, StagedRow

#: Most past batches in a list.
BATCHES_SHOWN = 30


@rule
def may_open_imports(person: Person) -> Verdict:
    """打开批量导入：可以导入任何一种名单的人。"""
    may_import = any(verdict(importer.rule, person) for importer in offered_importers().values())
    return may_import or No("批量导入由党建办和系统管理员办理。")


def visible_batches(person: Person) -> Select[Batch]:
    """Return a query for the batches of the kinds that the person may import, newest first.

    Somebody who may import only for certain units sees only the batches that are limited to those units.
    """
    conditions: list[ColumnElement[bool]] = [false()]
    for importer in offered_importers().values():
        if verdict(importer.rule, person):
            conditions.append(and_(Batch.kind == importer.kind, _is_within(importer.own_unit_ids(person))))
    return select(Batch).where(or_(*conditions)).order_by(Batch.id.desc())


def _is_within(unit_ids: Collection[int] | None) -> ColumnElement[bool]:
    """SQL: batches that are limited to some of these units; all batches for None."""
    if unit_ids is None:
        return true()
    limits = db.session.scalars(select(Batch.limited_to).where(Batch.limited_to != "").distinct())
    return Batch.limited_to.in_([limit for limit in limits if set(map(int, limit.split())) <= set(unit_ids)])


def latest_batches(person: Person, *, are_left_behind: bool) -> Sequence[Batch]:
    """Return the newest `BATCHES_SHOWN` batches that the person may see.

    With `are_left_behind`, take only those that failed, were discarded or were replaced; without it, only the others.
    """
    condition = is_left_behind() if are_left_behind else ~is_left_behind()
    return db.session.scalars(visible_batches(person).where(condition).limit(BATCHES_SHOWN)).all()


def is_left_behind() -> ColumnElement[bool]:
    """SQL: batches that failed or were discarded, and unconfirmed ones that a later upload replaced."""
    later_batch = aliased(Batch)
    useless_states = (BatchState.DISCARDED, BatchState.FAILED)
    is_replaced = exists().where(
        later_batch.id > Batch.id,
        later_batch.by_id == Batch.by_id,
        later_batch.kind == Batch.kind,
        later_batch.name == Batch.name,
        later_batch.state.not_in(useless_states),
    )
    return or_(Batch.state.in_(useless_states), and_(Batch.state == BatchState.READY, is_replaced))


def staged_rows(batch: Batch) -> Select[StagedRow]:
    """Return a query for the batch's rows in order, followed by the stored records that the list does not have.

    Messages about whole sheets, which are in the same table, are left out.
    """
    rows = select(StagedRow).where(StagedRow.batch_id == batch.id, StagedRow.action.is_not(None))
    return rows.order_by(StagedRow.id)


def has_cell_text(key: str, text: ColumnElement[str] | None = None) -> ColumnElement[bool]:
    """SQL: a staged row has any text in this column, or exactly `text`. Its cells are searched as JSON text."""
    start = f'"{key}": "'
    return type_coerce(StagedRow.cells, Text).contains(start if text is None else start + text + '"')


def waiting_lists(batch: Batch) -> list[Batch]:
    """For an import of units, return the same user's unconfirmed other batches that named unknown units.

    They come newest first. For any other kind of batch, return [].
    """
    if batch.kind != "units":
        return []
    is_open = Batch.state.in_((BatchState.READY, BatchState.READING))
    query = select(Batch).where(is_open, ~is_left_behind(), Batch.by_id == batch.by_id, Batch.kind != batch.kind)
    return [open_list for open_list in db.session.scalars(query.order_by(Batch.id.desc())) if open_list.lacked_units]
