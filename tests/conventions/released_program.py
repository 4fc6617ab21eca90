"""Program written against the first release. It uses each form of Python's import statement.

Never edit its code. If it no longer runs, a promise of compatibility has been broken.
"""

from datetime import date
from fractions import Fraction

import xiqiao.appraisal.results.places
import xiqiao.core.rules
import xiqiao.meetings.attendance.counting as counting
import xiqiao.members.spans
from xiqiao.core.partial_dates import PartialDate
from xiqiao.core.rules import RuleBroken

import xiqiao.calendar.days.working_days as days_of_work
import xiqiao.meetings.attendance.models
from xiqiao.appraisal.results import cases, scoring, stars
from xiqiao.appraisal.rounds import rules as rounds
from xiqiao.calendar.days import working_days
from xiqiao.calendar.days.working_days import Days, add_working_days
from xiqiao.core import partial_dates, rules
from xiqiao.meetings import attendance
from xiqiao.meetings.attendance import models
from xiqiao.meetings.attendance.models import AbsenceReason, Attendance, Presence
from xiqiao.meetings.duties import boards, periods, reckoning
from xiqiao.meetings.duties import rules as duties
from xiqiao.meetings.duties.periods import Rhythm
from xiqiao.meetings.votes import decisions, electing, voting
from xiqiao.meetings.votes.models import Method
from xiqiao.meetings.votes.rules import parse_rule
from xiqiao.meetings.votes.voting import Figures, decide, refuse_figures
from xiqiao.members import party_age, rolls, spans
from xiqiao.members.party_age import party_age_start
from xiqiao.members.rolls import RollStanding

RULE = parse_rule(
    "到会：实到会有表决权 ≥ 1/2 应到会有表决权\n通过：赞成 > 1/2 应到会有表决权\n书面意见：不计\n线上：可以表决\n方法：举手"
)


def refusal(figures: Figures) -> str:
    try:
        refuse_figures(RULE, figures, Method.HANDS)
    except RuleBroken as error:
        return error.field or ""
    return "none"


def line(presence: Presence, absence: AbsenceReason | None = None) -> Attendance:
    return Attendance(
        is_expected=True, is_entitled=True, presence=presence, absence=absence, standing=RollStanding.FULL
    )


ROLL = [line(Presence.PRESENT), line(Presence.ONLINE), line(Presence.ABSENT, AbsenceReason.ILLNESS)]
PLAIN_DAYS = Days(arranged={}, official=frozenset({2026}))
JUNE = date(2026, 6, 1)

FOUND = {
    "party age": party_age_start(joined=PartialDate(1970, 5), confirmed=partial_dates.PartialDate(1971, 5)).first,
    "passed": decide(RULE, Figures(entitled=31, present=22, in_favour=16, against=6), close=Fraction(1, 10)).needed,
    "refused": refusal(Figures(entitled=10, present=11)),
    "counted": (counting.counts(ROLL).present, attendance.counting.counts(ROLL, counts_online=False).present),
    "span": xiqiao.members.spans.within((JUNE, None), [(date(2026, 7, 1), None)]),
    "working days": [each.add_working_days(JUNE, 5, PLAIN_DAYS).day for each in (working_days, days_of_work)],
    "quarter": periods.period_of(Rhythm.QUARTER, JUNE).label,
}
ONE_THING = [
    (xiqiao.core.rules.RuleBroken, rules.RuleBroken, RuleBroken),
    (xiqiao.meetings.attendance.models.Presence, models.Presence, Presence),
    (xiqiao.calendar.days.working_days.add_working_days, working_days.add_working_days, add_working_days),
    (xiqiao.members.spans.within, spans.within),
    (xiqiao.appraisal.results.places.places_of,),
]
NAMED = [
    boards.DutyBoard, cases.Case, decisions.__name__, duties.duty_rules, electing.Election, party_age.party_age, reckoning.Duty,
    rolls.roll_line, rounds.RoundRules, scoring.Score, stars.stars_of, voting.Verdict,
]  # fmt: skip
