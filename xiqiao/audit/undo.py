"""撤回 of an act by the person who did it, offered on the page that follows the act."""

from collections.abc import Callable
from datetime import timedelta
from typing import TypeVar

from flask import url_for

from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import offer_undo
from xiqiao.core.taking_back import RememberedAct, remembered, remembered_act, take_back

T = TypeVar("T")
#: Time in which people can undo an act of their own.
UNDO_TIME = timedelta(days=1)


def _own_acts(by: Person) -> str:
    """Return how the subjects of this person's acts begin. The name of the act follows."""
    return f"own:{by.id}:"


def undoable(name: str, action: Callable[[], T], *, by: Person) -> T:
    """Run an action, and offer its undo on the next page. `name`: the act in one word, such as 归档."""
    at = now()
    subject = _own_acts(by) + name
    with remembered(subject, at):
        result = action()
    if act := remembered_act(subject, at):
        offer_undo(f"撤回{name}", url_for("undo.undo", act_id=act.id))
    return result


def own_act(act_id: int, by: Person) -> RememberedAct | None:
    """Return an act that this person did a short time ago, if it is not undone yet."""
    act = db.session.get(RememberedAct, act_id)
    is_open = act is not None and act.about.startswith(_own_acts(by)) and act.at >= now() - UNDO_TIME
    return act if is_open else None


def name_of(act: RememberedAct) -> str:
    return act.about.rpartition(":")[2]


def undo_own_act(act: RememberedAct, *, by: Person) -> None:
    name = name_of(act)
    if not take_back(act):
        raise RuleBroken("办理以后又有变动，不能撤回。请先撤回后来办的，或者直接改过来。")
    record("act.taken_back", by=by, what=name)
