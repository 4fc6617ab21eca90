"""Score sheets as forms and on paper, and clerks who type them."""

from decimal import Decimal
from unittest.mock import patch

from tests.appraisal.rounds.helpers import judge_of, loaded, office
from tests.support.cast import unit
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.accounts.models import Account
from xiqiao.appraisal.paper_sheets.actions import PaperSheet, enter_paper, paper_sheet
from xiqiao.appraisal.sheets.marks import MarkEntry
from xiqiao.appraisal.sheets.queries import current_marks
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role

FULL = {"1": "0", "2": "A", "3": "30", "5": "20"}


def fields(entries) -> dict[str, str]:
    """Return the fields of a sheet's form for these entries."""
    return {f"m{number}-entry": entry for number, entry in entries.items()}


def paper_of(station, judge) -> PaperSheet:
    return paper_sheet(judge_id=judge_of(loaded(station.round_id), judge).id, station_id=station.id)


def copied(station, judge, clerk, entries=None, reason="门牌缺失") -> PaperSheet:
    """Let the clerk type the judge's paper: full marks except for `entries`. The id of each indicator is its number."""
    paper = paper_of(station, judge)
    given = {int(number): MarkEntry(entry, reason) for number, entry in (FULL | (entries or {})).items()}
    assert enter_paper(paper, given, version=paper.number, **office(clerk)) == {}
    return paper_of(station, judge)


def unchecked_deductions():
    """Accept deductions above the full points meanwhile, as earlier releases did."""
    return patch(
        "xiqiao.appraisal.rubrics.entries._points_after_deduction",
        lambda scale, deduction: max(Decimal(0), scale.most - deduction),
    )


def another_clerk(login: str) -> Account:
    """Add a clerk besides lin and zhou."""
    found = Account(login=login, name=f"干事{login[-1]}", opened_at=now(), password_hash="-", password_changed_at=now())
    db.session.add(found)
    db.session.flush()
    give_grant(found, Role.CLERK, unit("西樵镇"), since=today(), until=None, reason="录入", by=None, at=now())
    return found


def saved(app):
    """Return the entries on the first sheet, by the number of the indicator."""
    with app.app_context():
        return {str(key): mark.entry for key, mark in current_marks(1).items()}
