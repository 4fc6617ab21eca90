"""Released names of the rules that have no successor, or one with other arguments. Only names.txt leads here."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from typing import Self

from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.panel.team_plans import Exclusions, propose_teams
from xiqiao.appraisal.results import export
from xiqiao.appraisal.results.explanation import computed_star_text
from xiqiao.appraisal.rounds import schedule
from xiqiao.appraisal.rounds.stages import SWITCHES, Stage
from xiqiao.appraisal.sign_offs.blockers import Blocker
from xiqiao.calendar.days.lunar import lunar_day
from xiqiao.calendar.days.working_days import Days
from xiqiao.core.display.formatting import day as day_text
from xiqiao.meetings.votes.enums import Outcome
from xiqiao.meetings.votes.notation import Body
from xiqiao.meetings.votes.rules import CONFIRMATION, DecisionRule, decision_rule_on, early_text
from xiqiao.meetings.votes.settings import DECISIONS, EXCELLENT_SHARE
from xiqiao.members.facts import FactKind, FactLike, day_of
from xiqiao.members.party_age import party_age_start
from xiqiao.members.rolls import NO_VOTE_YET, ended_membership_text
from xiqiao.rulebook.queries import in_force

#: Sentence for each switch of a stage.
ALLOWED = {
    "sets_up": "可以修改评定办法和指标表",
    "applies": "站点可以申报和补正",
    "screens": "村（社区）和镇可以审核",
    "practises": "评委可以试评",
    "scores": "评委可以打分",
    "shows_results": "党建办和监督人员可以看到得分",
    "takes_objections": "可以提出异议",
}


def computed_words(star: int, is_undecided: bool) -> str:
    return computed_star_text(star, is_undecided=is_undecided)


def summary_workbook(
    ledger: str, titles: Mapping[str, str] | None = None, decided: Mapping[str, str] | None = None
) -> bytes:
    return export.summary_workbook(ledger, titles or {}, decided or {})


def total_formula(row: int, count: int) -> str:
    return export.total_formula(row, indicator_count=count)


def make_teams(
    judges: Sequence[Judge], stations: Sequence[Station], *, excluded: Exclusions, judges_each: int
) -> dict[int, set[int]]:
    """Return the ids of each station's judges by station id, as `propose_teams` divides them."""
    plan = propose_teams(judges, stations, excluded=excluded, judges_each=judges_each)
    return {station.id: plan.judges_at(station, excluded) for station in stations}


class CountedBlocker(Blocker):
    """Blocker that says how much of its part of the work is done."""

    done: int
    whole: int

    def __new__(cls, sentence: str, part: str, done: int = 0, whole: int = 0) -> Self:
        blocker = str.__new__(cls, sentence)
        blocker.part, blocker.done, blocker.whole = part, done, whole
        return blocker

    @property
    def detail(self) -> str:
        return self.partition("：")[2].partition("。")[0]


class ExplainedStep(schedule.RoundStep):
    """Step of a round that says what its stage allows."""

    @property
    def explanation(self) -> str:
        return SWITCHES[self.stage].explanation

    @property
    def allowed(self) -> list[str]:
        return [sentence for switch, sentence in ALLOWED.items() if getattr(SWITCHES[self.stage], switch)]


def time_line(
    stage: Stage, since: date, days: Mapping[Stage, int], known: Days, today: date, published: date | None = None
) -> Iterator[ExplainedStep]:
    steps = schedule.time_line(stage, since=since, lengths=days, calendar=known, today=today, published_end=published)
    return (ExplainedStep(step.stage, step.until, step.is_late) for step in steps)


def ways_to_write(day: date) -> frozenset[str]:
    """Return the spellings of a lunar day: 十二月廿八, 腊月廿八, 腊月二十八; 除夕."""
    lunar = lunar_day(day)
    if lunar is None:
        return frozenset()
    months = {lunar.month_name, lunar.month_name.replace("十一月", "冬月").replace("十二月", "腊月")}
    days = {lunar.day_name, lunar.day_name.replace("廿", "二十")}
    return frozenset({month + name for month in months for name in days} | {lunar.festival or lunar.text})


def decisions_for(body_of_meeting: Body, on: date) -> list[DecisionRule]:
    """Return the decisions of a committee, or of all voters, with those of people who are on no roll."""
    decisions = [decision_rule_on(definition.key, on) for definition in DECISIONS]
    is_committee = body_of_meeting is Body.COMMITTEE
    return [
        decision
        for decision in decisions
        if decision.rule.body is Body.OTHERS or (decision.rule.body is Body.COMMITTEE) is is_committee
    ]


def excellent_share(on: date) -> Fraction:
    return Fraction(in_force(EXCELLENT_SHARE, on))


def early_words(member_id: int | None, on: date, decision: str = CONFIRMATION) -> str:
    return early_text(member_id, on, decision)


def result_words(outcome: str, candidates: Iterable[str]) -> str:
    """Return the result of a vote from the labels of its outcome and of its candidates' outcomes."""
    elected = sum(label == Outcome.PASSED.label for label in candidates)
    return f"当选 {elected} 人" if elected and outcome == Outcome.FAILED.label else outcome


def ended_membership(facts: list[FactLike], on: date) -> str | None:
    return ended_membership_text(facts, on) or None


def full_member(facts: list[FactLike], on: date) -> tuple[bool, list[str]]:
    """Return whether somebody is 正式党员 on that day, and remarks on that."""
    start = party_age_start(day_of(facts, FactKind.JOINED), day_of(facts, FactKind.CONFIRMED))
    if start is None or start.first > on:
        return False, [NO_VOTE_YET]
    is_this_month = start.is_rough and (start.year, start.month) == (on.year, on.month)
    return True, [f"只知道转正在{start}，从1日算起。"] if is_this_month else []


def given_words(words: str, fact: FactLike, name: str) -> str:
    """Return the words of an approval, else the day in the fact's attribute `name`; "" without either."""
    approved_on: date | None = getattr(fact, name, None)
    return words or (day_text(approved_on) if approved_on else "")
