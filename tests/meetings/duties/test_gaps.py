"""No change of 会议频次 leaves a month without its duty. The months are checked with the reckoning of 应开会议."""

import re
from datetime import date
from itertools import product

import pytest

from tests.rulebook.rules import set_rule
from xiqiao.meetings.duties import rules
from xiqiao.meetings.duties.gaps import GaplessDutyTable
from xiqiao.meetings.duties.kind_table import Rhythm
from xiqiao.meetings.duties.periods import Period
from xiqiao.meetings.settings import FREQUENCIES
from xiqiao.rulebook.definitions import EVER
from xiqiao.rulebook.queries import in_force

TABLE = GaplessDutyTable(lambda: {"party_lecture": "党课", "party_day": "主题党日"})
NEW_YEAR, FEBRUARY, MARCH = date(2027, 1, 1), date(2027, 2, 10), date(2027, 3, 10)
PATH = f"/rules/{FREQUENCIES.key}"


def table(source="镇", **rhythms):
    return [[key, rhythm, 1, "branches", source] for key, rhythm in rhythms.items()]


def lectures(rhythm, source="镇"):
    return table(source, party_lecture=rhythm)


def lecture_periods():
    """Return the periods of 2027 in which a 党课 is owed."""
    by_period = rules.rules_within(Period(NEW_YEAR, 12))
    return [
        period
        for period in by_period
        for rule in rules.of_period(by_period[period], period)
        if rule.kind_key == "party_lecture"
    ]


def months_without_lecture():
    periods = lecture_periods()
    return [month for month in range(1, 13) if not any(date(2027, month, 1) in period for period in periods)]


def advised_days(refusal):
    return [date(*map(int, parts)) for parts in re.findall(r"请写(\d+)年(\d+)月(\d+)日", refusal)]


@pytest.mark.parametrize(("old", "new"), list(product([rhythm.value for rhythm in Rhythm], repeat=2)))
def test_a_first_day_is_refused_exactly_if_a_month_would_lack_its_duty(monkeypatch, old, new):
    def lacking_months(first_day):
        monkeypatch.setattr(rules, "in_force", lambda _rule, on: lectures(new if on >= first_day else old))
        return months_without_lecture()

    for first_day in (date(2027, month, day) for month in range(1, 13) for day in (1, 15)):
        refusal = TABLE.why_not_from(first_day, lectures(new), {EVER: lectures(old)})
        assert bool(refusal) == bool(lacking_months(first_day)), first_day
        assert len(advised_days(refusal)) == (2 if refusal else 0), refusal
        for advised in advised_days(refusal):
            assert not lacking_months(advised), refusal
            assert not TABLE.why_not_from(advised, lectures(new), {EVER: lectures(old)})


def test_advised_days_work_for_all_changed_kinds():
    """1 October would do for 主题党日, but would leave the fourth quarter without a 党课."""
    stored = {EVER: table(party_day="month", party_lecture="quarter")}
    refusal = TABLE.why_not_from(date(2027, 11, 10), table(party_day="quarter", party_lecture="year"), stored)
    assert "2027年12月就没有主题党日" in refusal
    assert advised_days(refusal) == [NEW_YEAR, date(2028, 1, 1)]


@pytest.mark.parametrize(
    ("stored", "first_day", "new"),
    [
        pytest.param({MARCH: lectures("year")}, date(2027, 6, 5), lectures("year", "区"), id="edit over a stored gap"),
        pytest.param({MARCH: lectures("year")}, FEBRUARY, lectures("quarter", "区"), id="edit before a stored gap"),
        pytest.param({}, MARCH, table(party_lecture="quarter", party_day="year"), id="new kind"),
        pytest.param({}, MARCH, table(party_day="month"), id="removed kind"),
        pytest.param(
            {NEW_YEAR: lectures("year"), FEBRUARY: lectures("quarter", "区")},
            FEBRUARY,
            lectures("year", "区"),
            id="correction of an edit that overruled a backdated change",
        ),
    ],
)
def test_change_that_adds_no_gap_passes(stored, first_day, new):
    assert TABLE.why_not_from(first_day, new, {EVER: lectures("quarter"), **stored}) == ""


def test_backdated_change_is_refused_if_a_later_table_would_then_leave_a_gap():
    stored = {EVER: lectures("quarter"), NEW_YEAR: lectures("year"), MARCH: lectures("year", "区")}
    refusal = TABLE.why_not_from(NEW_YEAR, lectures("quarter"), stored)
    assert "2027年4月至12月就没有党课" in refusal
    assert "2027年3月10日起另有一次修改，请先从那一天起改" in refusal
    assert not TABLE.why_not_from(MARCH, lectures("quarter"), stored)
    assert not TABLE.why_not_from(NEW_YEAR, lectures("quarter"), stored | {MARCH: lectures("quarter")})


def test_editor_refuses_a_gap_and_stores_the_advised_day(lin, in_db):
    page = lin.open(f"{PATH}/change")
    typed = page.form(f"{PATH}/preview")["fields"]["value"].replace("党课，每季度，1", "党课，每年，4")
    values = {"value": typed, "source": "镇通知", "reason": "改为按年"}
    refused = lin.submit(page, f"{PATH}/preview", **values, valid_from="2027-3-10", status=422)
    assert advised_days(refused.words)[:2] == [NEW_YEAR, date(2028, 1, 1)]
    lin.post(f"{PATH}/change", **values, valid_from="2027-3-10", seen=0, status=422)
    preview = lin.submit(refused, f"{PATH}/preview", valid_from="2027-1-1", status=200)
    lin.submit(preview, f"{PATH}/change", status=303)
    assert in_db(lecture_periods) == [Period(NEW_YEAR, 12)]


def test_stored_gap_is_closed_by_saving_its_table_from_the_first_day_of_the_period(lin, in_db):
    """These are the steps of the upgrade notes."""
    in_db(lambda: set_rule(FREQUENCIES, lectures("year"), MARCH))
    assert in_db(months_without_lecture) == list(range(4, 13))
    values = {"valid_from": "2027-1-1", "source": "镇通知", "reason": "补上空档"}
    page = lin.open(f"{PATH}/change?line=0")
    lin.submit(lin.submit(page, f"{PATH}/preview", **values, status=200), f"{PATH}/change", status=303)
    assert in_db(lecture_periods) == [Period(NEW_YEAR, 12)]
    assert in_db(lambda: in_force(FREQUENCIES, NEW_YEAR)) == lectures("year")
