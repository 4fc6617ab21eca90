"""Check that the undo of an act restores all tables. `conventions/test_undo.py` demands it for every act."""

import re
from collections.abc import Callable, Collection
from traceback import walk_stack

from flask import has_app_context
from sqlalchemy import event

from tests.support.database import InDatabase, stored_rows
from tests.support.visitor import Response, Visitor
from xiqiao.core.db import db
from xiqiao.core.storage.undo import RememberedAct


def undo_link(page: Response) -> str:
    """Return the URL of the last undo that the page offers."""
    links = re.findall(r"/undo/\d+", page.html)
    assert links, f"no undo is offered: {page}"
    return links[-1]


def assert_undo_restores(
    function: str,
    person: Visitor,
    act: Callable[[], Response],
    undo: Callable[[Response], object] | None = None,
    kept: Collection[str] = (),
) -> None:
    """Do an act through its page, undo it at once, and compare all tables except the audit log and the counters.

    `function` is the one that calls `remembered` or `undoable`, with its module: "organisation.views.move". `act`
    sends the form. `undo` gets the page that follows, and by default uses the link of `undoable` there. `kept` names
    the tables in which the act and its undo stay as history.
    """
    callers = set()

    def note_callers(*_):
        callers.update(f"{frame.f_globals['__name__']}.{frame.f_code.co_name}" for frame, _ in walk_stack(None))

    before = _rows(person.app)
    event.listen(RememberedAct, "init", note_callers)
    try:
        response = act()
    finally:
        event.remove(RememberedAct, "init", note_callers)
    assert f"xiqiao.{function}" in callers, f"{function} has remembered no act: {response}"
    assert _differences(before, _rows(person.app), kept), "the act has changed nothing"
    page = person.open(response.location) if response.location else response
    if undo:
        undo(page)
    else:
        person.fill_in(undo_link(page))
    differences = _differences(before, _rows(person.app), kept)
    assert not differences, f"rows that differ after the undo: {differences}"


def _rows(app):
    if has_app_context():
        db.session.commit()  # the test's own transaction would hold the write lock
    return InDatabase(app)(stored_rows)


def _differences(before, after, kept):
    return {
        table: sorted({*rows} ^ {*before[table]})
        for table, rows in after.items()
        if rows != before[table] and table not in kept
    }
