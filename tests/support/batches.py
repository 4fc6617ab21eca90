"""Inspect, confirm and roll back the batches of an import as the head of the office."""

from tests.imports.staged import staged_rows
from tests.support.cast import account
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.imports.batches.actions import confirm
from xiqiao.imports.batches.roll_backs import roll_back
from xiqiao.imports.importers import Action
from xiqiao.imports.models import Batch


def outcomes(batch: Batch) -> list[tuple[str, Action]]:
    """Return the title and the planned action of each row."""
    return [(row.title, row.action) for row in staged_rows(batch)]


def actions(batch: Batch) -> list[Action]:
    """Return the planned action of each row."""
    return [row.action for row in staged_rows(batch)]


def confirmed(batch: Batch) -> Batch:
    confirm(batch, by=account("lin"), at=now())
    db.session.commit()
    return batch


def rolled_back(batch: Batch) -> None:
    roll_back(batch, by=account("lin"), at=now())
    db.session.commit()
