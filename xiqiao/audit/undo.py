"""Undo (撤回) of a person's own act, which the page after the act offers."""

from collections.abc import Callable
from datetime import timedelta

from flask import url_for

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.clock import now
from xiqiao.core.db import Reference, db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import offer_undo
from xiqiao.core.storage.undo import RememberedAct, remembered, undo_remembered

#: Time in which people can undo an act of their own.
UNDO_TIME = timedelta(days=1)
#: Hook around the undo of an act. It gets the act's subject, the function that restores the rows, and the person.
#: It returns the URL of the next page.
_UndoHook = Callable[[Reference, Callable[[], None], Person], str]
_hooks: dict[str, _UndoHook] = {}


def register_undo_hook(name: str, hook: _UndoHook) -> None:
    """Let a hook undo the acts of this name, if restoring the rows is not enough: people may have to be told."""
    _hooks[name] = hook


def _key_prefix(by: Person) -> str:
    """Return the prefix of the keys under which this person's acts are remembered."""
    return f"own:{by.id}:"


def undoable[T](name: str, action: Callable[[], T], *, by: Person, about: Reference | None = None) -> T:
    """Run an action, offer to undo it on the next page, and return its result.

    The name is one word for the button, such as 免计, without a colon. The offer is made even if no row was changed.
    The log entry of the undo names the subject `about`.
    """
    with remembered(_key_prefix(by) + name, now()) as act:
        result = action()
    act.subject = list(about) if about else None
    db.session.flush()
    offer_undo(f"撤回{name}", url_for("undo.undo", act_id=act.id))
    return result


def own_act(act_id: int, by: Person) -> RememberedAct | None:
    """Return the act if this person did it within `UNDO_TIME`. Later changes may still prevent its undo."""
    act = db.session.get(RememberedAct, act_id)
    if act is None or not act.about.startswith(_key_prefix(by)):
        return None
    return act if act.at >= now() - UNDO_TIME else None


def name_of(act: RememberedAct) -> str:
    """Return the name that was given to `undoable`."""
    return act.about.rpartition(":")[2]


def _subject_of(act: RememberedAct) -> Reference | None:
    return Reference(*act.subject) if act.subject else None


def description_of(act: RememberedAct) -> str:
    """Return the name of the act with its subject: 转接（潘秀珍）."""
    subject = _subject_of(act)
    return f"{name_of(act)}（{subject.title}）" if subject else name_of(act)


def undo_own_act(act: RememberedAct, *, by: Person) -> str:
    """Undo the act and log it. Raises RuleBroken if later changes prevent that.

    Return the URL of the next page if the act's hook names one; else "".
    """
    description = description_of(act)
    subject = _subject_of(act)

    def restore() -> None:
        if not undo_remembered(act):
            raise RuleBroken("办理以后又有变动，不能撤回。请先撤回后来办的，或者直接改过来。")
        audit_log("act.taken_back", by=by, about=subject, what=description)

    if subject and (hook := _hooks.get(name_of(act))):
        return hook(subject, restore, by)
    restore()
    return ""
