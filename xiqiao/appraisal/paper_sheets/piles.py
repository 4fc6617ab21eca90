"""A judge's pile of paper sheets: which one is typed next, and which one the typist really holds.

The next sheet opens under its short code (7-12). A pile may be out of order, so the typist copies the check digits
from the paper in her hand.
"""

import re

from xiqiao.appraisal.paper_sheets.actions import PaperSheet, code_of, paper_sheet, refuse_entering
from xiqiao.appraisal.sheets.seats import stations_to_score
from xiqiao.core.authority import Person
from xiqiao.core.exceptions import refusal_of
from xiqiao.core.text.characters import plain_signs


def read_short_code(text: str) -> tuple[int, int] | None:
    """Return the judge's id and the station's id from a short code, or None if it is invalid."""
    match = re.fullmatch(r"([0-9]{1,9})-([0-9]{1,9})", text)
    return (int(match[1]), int(match[2])) if match else None


def is_to_type(paper: PaperSheet, by: Person) -> bool:
    """Return whether this person can type the sheet, and has not yet done so."""
    return paper.copy_by(by.id) is None and not refusal_of(refuse_entering, paper, by)


def next_sheet(paper: PaperSheet, by: Person) -> PaperSheet | None:
    """Return the judge's next sheet to type, in the order of printing. Skipped sheets follow after the last one."""
    station_ids = [station.id for station in stations_to_score(paper.judge)]
    position = station_ids.index(paper.station.id)
    following_ids = station_ids[position + 1 :] + station_ids[:position]
    sheets = (paper_sheet(judge_id=paper.judge.id, station_id=station_id) for station_id in following_ids)
    return next((sheet for sheet in sheets if is_to_type(sheet, by)), None)


def sheet_with_digits(paper: PaperSheet, digits: str) -> PaperSheet | None:
    """Return the sheet whose code ends with these check digits: this one, else another of its judge, else None."""
    ending = f"-{plain_signs(digits).strip()}"
    if paper.code.endswith(ending):
        return paper
    for station in stations_to_score(paper.judge):
        if code_of(judge_id=paper.judge.id, station_id=station.id).endswith(ending):
            return paper_sheet(judge_id=paper.judge.id, station_id=station.id)
    return None
