"""The invented passages of `votes.tsv` get no wrong figure, and the plain ones are stored with one tap."""

import csv
from pathlib import Path

from tests.meetings.proposals.labelled import pasted
from tests.support.cast import unit
from xiqiao.calendar.models import Whose
from xiqiao.core.text.lists import grouped_rows
from xiqiao.meetings.attendance.models import Presence
from xiqiao.meetings.proposals.actions import Proposals

ROWS = list(csv.DictReader(Path(__file__).with_name("votes.tsv").read_text("utf-8").splitlines()[1:], delimiter="\t"))
VOTERS = ["温家兴", "冯月好", "何炳坤", "罗耀祥", "李丽华", "郭美玲", "关树根", "潘秀珍", "张建华", "李秀英"]
PROBATIONARY = ["区德胜", "麦小苗"]
FIGURES = ("in_favour", "against", "abstained", "invalid", "written", "written_against")
#: Cases with plain figures.
PLAIN = {*range(1, 14), 28}


def record_of(row):
    is_committee = row["meeting"] == "支委会"
    case = {
        "text": row["text"].replace("\\n", "\n"),
        "roll": VOTERS[:5] if is_committee else VOTERS + PROBATIONARY,
        "probationary": PROBATIONARY,
        "truth": {
            "day": "2026-12-20",
            "kinds": ["committee_meeting" if is_committee else "members_meeting"],
            "left_out": [],
        },
    }
    meeting = pasted(case, unit("东一"))
    meeting.whose = Whose.COMMITTEE if is_committee else Whose.MEMBERS
    absent = VOTERS[len(VOTERS) - int(row["absent_voters"]) :]
    for line in meeting.attendance:
        line.presence = Presence.ABSENT if line.name in absent else Presence.PRESENT
    return meeting


def test_proposed_figures_are_right_and_plain_passages_take_one_tap(context):
    for number, rows in grouped_rows((int(row["case"]), row) for row in ROWS).items():
        proposals = Proposals(record_of(rows[0]))
        if number in PLAIN:
            assert [card.why_not for card in proposals.open] == [""] * len(rows), number
        for card, row in zip(proposals.open, rows, strict=False):
            vote = proposals.vote_for_form(card.key)
            if vote.candidates:
                assert " ".join(f"{each.name}={each.in_favour}" for each in vote.candidates) == row["candidates"]
                assert card.why_not or vote.invalid == int(row["invalid"]), number
            elif vote.in_favour is not None:
                assert [getattr(vote, name) for name in FIGURES] == [int(row[name]) for name in FIGURES], number
