"""Lists that say how often, how long or at what hour, where the very day is needed: one sentence says what to do.

And rosters that know but the year: nobody stays out for it, and no month is made up for 入党.
"""

from tests.imports.books import book, table
from tests.imports.conftest import import_all, member, only, outcome_of
from tests.imports.staged import open_questions, staged_rows
from xiqiao.imports.importers import Action
from xiqiao.imports.preview import sheet_findings
from xiqiao.imports.rows import WARNING
from xiqiao.members.import_matches import A_YEAR_LATER, WHEN_CONFIRMED
from xiqiao.members.models import Standing


def test_the_hours_of_a_programme_are_no_days(take_in):
    for hours in ("9:00", "上午9:10-9:30", "9点半", "下午3时至4时"):
        batch = take_in(book([["主题党日流程"], ["时间", "内容"], [hours, "签到"]]), "events")
        (row,) = staged_rows(batch)
        assert row.row_findings[0].sentence.startswith("读不出日期，请写成 3月5日"), hours


def test_who_joined_in_a_year_is_taken_in_and_the_day_is_asked_for_later(take_in, read_again, office):
    rows = [
        ["温一", "女", "1980-05", 2003],
        *table("温二 男 1960年 2003年 2005年", "温四 男 1970-01 2003-07 2004", "温六 男 1970-01 2003-07 2005"),
        *table("温三 男 1950-01 1972\u3000年 无"),  # no probation then
        *table("温七 男 1970-01 2003-07 2027", "温八 男 1970-01 2024-07 2026"),  # 2027 is after the day of the roster
        *table("温五 女 2000-01 2025"),  # may be 预备党员 as yet
    ]
    batch = take_in(only(rows))
    assert open_questions(batch) == [WHEN_CONFIRMED]
    batch = read_again(batch, units={WHEN_CONFIRMED: A_YEAR_LATER})
    assert outcome_of(batch)[:8] == [*((name, Action.NEW) for name, *_ in rows[:-1]), ("温五", Action.CONFLICT)]
    assert [finding.sheet for finding in sheet_findings(batch) if finding.level is WARNING] == ["入党日期", "转正日期"]
    import_all(batch, office)
    found = {name: member(name) for name, *_ in rows[:-1]}
    assert {each.standing for each in found.values()} == {Standing.FULL}
    dates = {name: (each.joined and each.joined.iso, each.confirmed.iso) for name, each in found.items()}
    assert dates == {
        "温一": (None, "2004-01"),
        "温二": (None, "2005-01"),
        "温三": (None, "1972-01"),
        "温四": ("2003-07", "2004-07"),
        "温六": ("2003-07", "2005-01"),
        "温七": ("2003-07", "2004-07"),
        "温八": ("2024-07", "2026-01"),
    }
    assert found["温二"].birth is None
