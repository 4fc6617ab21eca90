"""A roster is compared with the register: namesakes, corrected names and births, dates that are missing or wrong."""

from datetime import date

import pytest

from tests.imports.books import roster, table
from tests.imports.staged import open_questions, reasons, staged_rows
from tests.members.people import enrol, enter
from tests.support.batches import actions, confirmed, outcomes, rolled_back
from tests.support.cast import member, one, unit
from xiqiao.core.clock import now, today
from xiqiao.imports.batches.preview import sheet_findings
from xiqiao.imports.importers import Action
from xiqiao.imports.tables.rows import WARNING
from xiqiao.members.facts import FactKind, contradictions
from xiqiao.members.importing.matches import A_YEAR_LATER, IS_OTHER, IS_SAME, NOT_YET_IN, WHEN_CONFIRMED
from xiqiao.members.models import Fact, Sex, Standing
from xiqiao.members.register.affiliations import transfer_member
from xiqiao.members.register.fact_queries import facts_of

NAMESAKES = table("王明 男 1960-07 1985-7-1 1986-7-1 13811111111|王明 男 1972-03 1999-7-1 2000-7-1 13822222222")


def test_two_rows_with_the_same_name_do_not_match_the_same_member(take_in):
    known = enrol("王明", short="东二", sex=Sex.MALE, birth=None, joined=None, confirmed=None)
    batch = take_in(roster(*NAMESAKES))
    assert actions(batch)[:2] == [Action.UPDATE, Action.CONFLICT]
    assert "前面已有一行对上" in reasons(batch)
    confirmed(batch)
    assert list(contradictions(facts_of(known.id), None)) == []
    enter(member("王明"), FactKind.AWAY, "2026-03-01")


def test_row_without_a_birth_date_is_a_conflict_if_another_row_has_the_same_name(take_in):
    enrol("王明", short="东二", sex=Sex.MALE, birth="1972-03", joined=None, confirmed=None)
    batch = take_in(roster("王明 男 _ _ _ 13811111111", NAMESAKES[1]))
    assert actions(batch)[:2] == [Action.CONFLICT, Action.UPDATE]
    assert "还有同名的人" in reasons(batch)


def test_birth_date_added_by_a_roster_import_is_cleared_on_rollback(take_in):
    enrol("王明", short="东二", birth=None)
    batch = take_in(roster("王明 女 1960-07"))
    assert staged_rows(batch)[0].changed == {"出生年月": ["无", "1960-07"]}
    confirmed(batch)
    assert member("王明").birth.iso == "1960-07"
    rolled_back(batch)
    assert member("王明").birth is None


def test_import_replaces_a_birth_month_with_an_exact_date_but_not_the_reverse(take_in):
    for name, birth in {"王一": "1960-07", "李二": "1961-07-15", "张三": "1962-07-15"}.items():
        enrol(name, short="东二", birth=birth)
    batch = take_in(roster("王一 女 1960-07-15", "李二 女 1961-07", "张三 女 1962-07-16"))
    assert actions(batch)[:3] == [Action.UPDATE, Action.SAME, Action.UPDATE]


def test_row_is_a_conflict_if_two_members_would_get_the_same_name_and_birth_date(take_in):
    enrol("王明", short="西一", birth="1960-07")
    twin = enrol("王明某", short="东二", birth=None)
    twin.name = "王明"
    assert "有几个同名的人" in reasons(take_in(roster("王明 女 1960-07")))


def test_row_with_a_wrong_branch_or_impossible_dates_is_a_conflict_with_a_reason(take_in):
    for row, sheet, sentence in [
        ("陆阿金 女 _ _ 2006-7", "没有这个支部", "还没有支部“没有这个支部”"),
        ("陆阿金 女 _ _ 2006-7", "樵东村", "没有找到支部"),
        ("谭永福 男 1970-03", "西一", "系统里这个人在中共西樵镇樵东村东二经济社支部委员会"),
        ("谭永福 男 1970-03 2024-7-1 2001-7-1", "东二", "早于入党日期"),
        ("谭永福 男 1970-03 1960-7-1", "东二", "早于出生年月"),
        ("谭永福 男 1970-03 _ 2105-7-1", "东二", "转正日期在今天以后"),
        ("张新 女 2012-01 2011-7-1", "东二", "早于出生"),
        ("张新 男 2090-07 2105-7-1 2106-7-1", "东二", "出生年月在今天以后"),
    ]:
        batch = take_in(roster(row, sheet=sheet))
        assert (actions(batch)[0], sentence in reasons(batch)) == (Action.CONFLICT, True), row


def test_outdated_roster_does_not_bring_back_dead_or_transferred_members(take_in):
    rows = table("王一 男 1950-01 1985-7-1 _ _|王二 男 1960-01 1985-7-1 _ _")
    dead, moved = (enrol(name, short="东二", birth=birth) for name, _, birth, *_ in rows)
    enter(dead, FactKind.DIED, "2026-03-01")
    transfer_member(moved, unit("西一"), since=date(2026, 3, 1), basis="介绍信", by=None, at=now())
    batch = take_in(roster(*rows))
    assert open_questions(batch) == ["东二的王二（1960年1月出生）是从别的支部转来的吗？"]
    assert actions(batch)[:2] == [Action.CONFLICT] * 2
    assert "系统里这个人已去世。" in reasons(batch)
    assert "王一" not in dict(outcomes(take_in(roster(*NAMESAKES)))), "the dead are not missing from a list"


@pytest.fixture
def outcome(take_in, read_again):
    """Return a function that reads a roster, gives an answer to its one question, and returns names and actions."""

    def read(*rows, answer=None):
        batch = take_in(roster(*rows))
        if answer is not None:
            (question,) = batch.questions
            batch = read_again(batch, units={question: answer})
        return {(name, action.value) for name, action in outcomes(batch) if name.startswith("简")}

    return read


def test_import_asks_whether_a_changed_birth_month_means_another_person(take_in, read_again, outcome):
    was = "简五平 男 1965-03 1993-7-1 1994-7-1 13900061005"
    confirmed(take_in(roster(was)))
    corrected = was.replace("-03", "-04")
    for row in (corrected, "简五平 男 1956-03 1993-7-1 1994-7-1", "简五平 男 1965-04 1992-7-1 1993-7-1 13900061005"):
        assert outcome(row) == {("简五平", "conflict")}, row
        assert outcome(row, answer=IS_SAME) == {("简五平", "update")}, row
        assert ("简五平", "new") in outcome(row, answer=IS_OTHER), row
    other = "简五平 男 1988-04 2015-7-1 2016-7-1 13900061999"
    for rows in ([other], [was, corrected], [corrected, was]):  # who joined at another time; both stand in the list
        assert ("简五平", "new") in outcome(*rows), rows
    batch = take_in(roster(corrected))
    confirmed(read_again(batch, units=dict.fromkeys(batch.questions, IS_SAME)))
    assert member("简五平").birth.iso == "1965-04"


def test_import_asks_whether_a_similar_name_means_another_person(take_in, outcome):
    facts = "女 1965-03 1993-7-1 1994-7-1"
    was = f"简秀辉 {facts} 13900061005"
    confirmed(take_in(roster(was)))
    for name, phone in {"简秀晖": "_", "简绣辉": "_", "简瑞香": "13900061005"}.items():
        row = f"{name} {facts} {phone}"
        assert outcome(row) == {(name, "conflict")}
        assert outcome(row, answer=IS_SAME) == {("简秀辉", "same")}, name
        assert outcome(row, answer=IS_OTHER) == {(name, "new"), ("简秀辉", "absent")}
    assert outcome("简秀晖 女 _ 1993-7-1 1994-7-1", answer=IS_SAME), (
        "most rosters have the birth in the ID number alone"
    )
    for rows in (
        [was, f"简秀晖 {facts}"],
        ["简秀晖 女 1967-05 1993-7-1 1994-7-1"],
        [f"简瑞香 {facts}"],
        ["简秀晖 女 1965-03 1992-7-1 1993-7-1"],
    ):
        assert "new" in dict(outcome(*rows)).values(), rows


def test_roster_import_asks_once_about_all_missing_dates_of_full_membership(take_in, read_again):
    content = roster("陆金 女 _ 2005.7.1", "陆银 男 _ 1975.7", f"陆铜 男 _ {today():%Y-%m}")
    batch = take_in(content)
    (how_arrived,) = batch.questions.keys() - {WHEN_CONFIRMED}  # of 陆铜, the new 预备党员
    batch = read_again(batch, units={WHEN_CONFIRMED: NOT_YET_IN, how_arrived: "新发展"})
    assert (batch.questions, actions(batch)[0]) == ({}, Action.CONFLICT)
    confirmed(read_again(batch, units={WHEN_CONFIRMED: A_YEAR_LATER, how_arrived: "新发展"}))
    assert [(each.standing, str(each.confirmed)) for each in map(member, ("陆金", "陆银", "陆铜"))] == [
        (Standing.FULL, "2006年7月"),
        (Standing.FULL, "None"),
        (Standing.PROBATIONARY, "None"),
    ]
    assert one(Fact, member_id=member("陆金").id, since=date(2006, 7, 1)).basis.endswith("转正日期是推算的")
    arrivals = [one(Fact, member_id=member(name).id, kind=FactKind.AFFILIATION).since for name in ("陆金", "陆铜")]
    assert arrivals == [date(2026, 1, 1), today().replace(day=1)], "the day of the roster, but not before 入党"
    recent = take_in(roster("陆铁 男 _ 2025", "陆锡 男 _ 2025-03 2027"), day=date(2026, 6, 1))
    assert [*recent.questions.values()] == [["新发展", "转入"]], "who joined late in that year is still 预备"
    assert actions(take_in(content))[:3] == [Action.SAME] * 3


def test_member_with_only_a_joining_year_is_imported_without_a_joining_month(take_in, read_again):
    dates_by_row = {
        "温一 女 1980-05 2003": (None, "2004-01"),
        "温二 男 1960年 2003年 2005年": (None, "2005-01"),
        "温三 男 1950-01 1972\u3000年 无": (None, "1972-01"),  # no probation then
        "温四 男 1970-01 2003-07 2004": ("2003-07", "2004-07"),
        "温六 男 1970-01 2003-07 2005": ("2003-07", "2005-01"),
        "温七 男 1970-01 2003-07 2027": ("2003-07", "2004-07"),  # 2027 is after the day of the roster
        "温八 男 1970-01 2024-07 2026": ("2024-07", "2026-01"),
    }
    batch = take_in(roster(*dates_by_row, "温五 女 2000-01 2025"))
    batch = confirmed(read_again(batch, units={WHEN_CONFIRMED: A_YEAR_LATER}))
    assert outcomes(batch)[7] == ("温五", Action.CONFLICT), "may be 预备党员 as yet"
    warnings = [finding.sheet + finding.sentence[:5] for finding in sheet_findings(batch) if finding.level is WARNING]
    assert warnings == ["入党日期有 3 人", "转正日期有 7 人"]
    assert "2003年入党" in one(Fact, since=date(2004, 1, 1)).basis
    assert "推算" not in one(Fact, since=date(2024, 7, 1), kind=FactKind.JOINED).basis
    for row, dates in dates_by_row.items():
        new = member(row[:2])
        assert (new.standing, new.joined and new.joined.iso, new.confirmed.iso) == (Standing.FULL, *dates), row
    assert member("温二").birth is None
