"""Paper sheets as tests of the appraisal want them: clerks who type what they read."""

from tests.appraisal.rounds import indicator, judge_of, office
from tests.calendar.conftest import unit_named
from xiqiao.accounts.grants import give_grant
from xiqiao.accounts.models import Account
from xiqiao.accounts.roles import Role
from xiqiao.appraisal.sheets.marks import MarkEntry
from xiqiao.appraisal.sheets.paper_sheets import PaperSheet, enter_paper, paper_sheet
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

FULL = {"1": "0", "2": "A", "3": "30", "5": "20"}


def paper_of(round_, station, judge) -> PaperSheet:
    return paper_sheet(judge_id=judge_of(round_, judge).id, station_id=station.id)


def read(round_, entries=None, reasons=None) -> dict[int, MarkEntry]:
    """Return a complete copy of a paper sheet: full marks except for `entries`, with reasons where needed."""
    whole = FULL | (entries or {})
    reasons = {"1": "门牌缺失" if whole["1"] != "0" else ""} | (reasons or {})
    return {indicator(round_, number).id: MarkEntry(entry, reasons.get(number, "")) for number, entry in whole.items()}


def copied(round_, station, judge, clerk, entries=None, reasons=None) -> PaperSheet:
    """Let the clerk type the judge's paper, and return it."""
    paper = paper_of(round_, station, judge)
    given = read(round_, entries, reasons)
    assert enter_paper(paper, given, drawn_from=paper.number, **office(clerk)) == {}
    return paper_of(round_, station, judge)


def mended(round_, station, judge, clerk, entries, reasons=None) -> PaperSheet:
    """The clerk, whose copy differs from another's, has changed these items in the own one."""
    paper, reasons = paper_of(round_, station, judge), reasons or {}
    given = {
        indicator(round_, number).id: MarkEntry(entry, reasons.get(number, "")) for number, entry in entries.items()
    }
    assert enter_paper(paper, given, drawn_from=paper.number, **office(clerk)) == {}
    return paper_of(round_, station, judge)


def another_clerk(login: str) -> Account:
    """Besides lin and zhou."""
    found = Account(login=login, name=f"干事{login[-1]}", opened_at=now(), password_hash="-", password_changed_at=now())
    db.session.add(found)
    db.session.flush()
    give_grant(found, Role.CLERK, unit_named("西樵镇"), since=today(), until=None, reason="录入", by=None, at=now())
    return found
