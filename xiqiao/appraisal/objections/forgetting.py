"""Removal of an objector's name, phone and account: on request, or some time after the answer.

The objection and its answer stay. Sources: 个人信息保护法 (2021) arts 19 and 47.
"""

from collections.abc import Iterable
from datetime import date

from sqlalchemy import Select

from xiqiao.appraisal.objections.queries import whole_objections
from xiqiao.appraisal.results.models import Objection, ObjectionState
from xiqiao.audit.listing import hide_entries
from xiqiao.audit.models import Entry
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person

#: Actions of the log that an objector does herself.
_OBJECTORS_ACTS = ("objection.received", "objection.corrected", "objection.withdrawn")


def objections_ended_by(last_day: date) -> Select[Objection]:
    """Select the objections that still name their objector, and were answered on that day or before."""
    return whole_objections().where(Objection.replied_on <= last_day, Objection.objector_name != "")


def forget_objectors(objections: Iterable[Objection], *, why: str, by: Person | None) -> None:
    """Remove the objectors for good. `why` goes into the log, and must not name anybody."""
    for objection in list(objections):
        if not objection.objector_name:
            continue
        if objection.objector_id is not None:  # the objector has entered it, and may have withdrawn it
            objection.by_name = ""
            is_about_it = Entry.ref_kind == objection.reference.kind, Entry.ref_id == objection.id
            hide_entries(*is_about_it, Entry.act.in_(_OBJECTORS_ACTS), Entry.actor_id == objection.objector_id)
        # Only a withdrawal can be the objector's own; an answer under the same name is a namesake's.
        if objection.state is ObjectionState.WITHDRAWN and objection.replied_by_name == objection.objector_name:
            objection.replied_by_name = ""
        objection.objector_name = ""
        objection.objector_phone = ""
        objection.objector_id = None
        objection.bump_version()  # a form that is still open would bring name and phone back
        audit_log("objection.objector_forgotten", by=by, about=objection, why=why)
