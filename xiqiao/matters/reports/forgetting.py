"""Removal of a reporter's name, phone and account: on request, or some time after the matter ended.

The report itself stays, and its receipt still opens. Sources: 个人信息保护法 (2021) arts 19 and 47.
"""

from collections.abc import Iterable
from datetime import date

from sqlalchemy import Select, or_, select

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.files.models import MADE_BY_PROGRAM
from xiqiao.matters.models import Matter, Report, Step
from xiqiao.matters.queries import joined_into, read_whole
from xiqiao.matters.reports.actions import reporter_account


def reports_with_reporter(matter: Matter) -> list[Matter]:
    """Return this report and those joined to it, as far as they have a name, a phone or an account."""
    reports = ((reported, reported.report) for reported in (matter, *joined_into(matter)))
    return [reported for reported, report in reports if report and (report.name or report.phone or report.account_id)]


def reports_ended_by(last_day: date) -> Select[Matter]:
    """Select the reports that still name their reporter, and whose answering matter ended on that day or before."""
    ended = select(Matter.id).where(Matter.ended_on <= last_day).cte(recursive=True)
    with_joined = ended.union(select(Matter.id).join(ended, Matter.joined_to_id == ended.c.id))
    has_reporter = or_(Report.name != "", Report.phone != "", Report.account_id.is_not(None))
    return select(Matter).join(Matter.report).where(has_reporter, Matter.id.in_(select(with_joined.c.id)))


def forget_reporters(matters: Iterable[Matter], *, why: str, by: Person | None) -> None:
    """Remove the reporters of these reports for good. `why` goes into the log, and must not name anybody."""
    for matter in map(read_whole, list(matters)):
        if (report := matter.report) is None:
            continue
        account = reporter_account(matter)
        _unsign_steps(matter, {report.name, account.name if account else ""} - {""})
        for file in matter.files:
            if file.stored_by_id == report.account_id:
                file.stored_by_id = MADE_BY_PROGRAM
        report.name = ""
        report.phone = ""
        report.account_id = None
        db.session.flush()  # the next `read_whole` would discard the changes
        audit_log("matter.reporter_forgotten", by=by, about=matter, why=why)


def _unsign_steps(matter: Matter, names: set[str]) -> None:
    """Remove the reporter's name from their ratings, objections and joins, also in the matters that this one joined."""
    matter_ids = [matter.id]
    while matter.joined_to_id is not None:
        matter = db.session.get_one(Matter, matter.joined_to_id)
        matter_ids.append(matter.id)
    for step in db.session.scalars(select(Step).where(Step.matter_id.in_(matter_ids), Step.by_name.in_(names))):
        if step.is_of_reporter or step.is_joined_by_reporter:
            step.by_name = ""
            step.by_unit = ""
