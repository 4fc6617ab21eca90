"""Lists in the shapes in which offices keep them: what comes in, where it belongs, and what is asked."""

from datetime import date

from sqlalchemy import select

from tests.imports.books import book, table
from tests.imports.conftest import import_all, outcome_of, undo
from tests.imports.staged import staged_rows
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.members.import_matches import A_YEAR_LATER, NOT_YET_IN, WHEN_CONFIRMED
from xiqiao.members.models import Fact, Member, Standing
from xiqiao.organisation.models import Unit

#: A list of units, and what is new: the unit above, and the short name.
UNITS = {
    # the village stands only beside its branches, once
    "村（社区） 党支部名称 书记|新涌村 新涌村东坊党支部 甲|_ 新涌村西坊党支部 乙": "西樵镇/新涌村 新涌村/东坊 新涌村/西坊",
    # several in one cell
    "村居 党支部|新涌村 新涌东、新涌西": "西樵镇/新涌村 新涌村/新涌东 新涌村/新涌西",
    # or on lines of their own; a long name on two lines is one
    "村居 党支部|新涌村 新涌东支部\n新涌西支部|新涌村 中共西樵镇新涌村南坊\n支部委员会": "西樵镇/新涌村 新涌村/新涌东 新涌村/新涌西 新涌村/南坊",
    # branches of two villages that are called alike, or as any branch of its sort
    "党组织名称 上级党组织"
    "|中共西樵镇新涌村总支部委员会 西樵镇|中共西樵镇新涌村一队支部委员会 新涌村|中共西樵镇新涌村上坊支部委员会 新涌村"
    "|中共西樵镇新湖村总支部委员会 西樵镇|中共西樵镇新湖村一队支部委员会 新湖村|中共西樵镇新湖村老人支部委员会 新湖村": (
        "西樵镇/新涌村 新涌村/新涌村一队 新涌村/上坊 西樵镇/新湖村 新湖村/新湖村一队 新湖村/新湖村老人"
    ),
    # what belongs to no village
    "类别 党组织名称|机关 西樵镇税务所党支部": "西樵镇/税务所",
}


def test_units_come_in_with_those_that_the_list_names_above_them(take_in, office):
    for rows, new in UNITS.items():
        batch = take_in(book(table(rows), "Sheet1"), "units")
        assert batch.questions == {}, rows
        import_all(batch, office)
        units = {unit.id: unit for unit in db.session.scalars(select(Unit))}
        made = [units[row.trace["id"]] for row in staged_rows(batch) if row.trace]
        assert [f"{units[unit.parent_id].short_name}/{unit.short_name}" for unit in made] == new.split(), rows
        again = take_in(book(table(rows), "Sheet1"), "units")
        assert {row.action for row in staged_rows(again)} == {Action.SAME}, rows
        undo(batch)


def test_whose_list_it_is_stands_in_its_title(take_in):
    for text, sheet, branches in [
        ("东二党支部党员名册|姓名 性别 转正日期|陆金 女 2006-7", "Sheet1", ["东二"]),
        ("樵东村党员名册|姓名 性别 转正日期|陆金 女 2006-7", "东二", ["东二"]),
        ("樵东村党员名册|党支部 姓名 性别 转正日期|东一 陆金 女 2006-7|东二 陆银 女 2006-7", "表", ["东一", "东二"]),
        ("樵西村党员名册|党支部 姓名 性别 转正日期|东二 陆金 女 2006-7", "Sheet1", []),  # asked
    ]:
        batch = take_in(book(table(text), sheet))
        assert [row.changed["支部"][1] for row in staged_rows(batch) if row.action is Action.NEW] == branches, text
        assert bool(batch.questions) is not bool(branches)


def test_a_day_of_confirmation_that_no_roster_has_is_asked_once(take_in, office, read_again):
    head = ["姓名", "性别", "入党时间", "手机"]
    people = [["陆阿金", "女", "2005.7.1"], ["陆阿银", "男", "1975.7"], ["陆阿铜", "男", f"{today():%Y-%m}"]]
    content = book([["东二党支部党员名单"], head, *people])
    batch = take_in(content)
    assert batch.questions.keys() == {WHEN_CONFIRMED}
    batch = read_again(batch, units={WHEN_CONFIRMED: NOT_YET_IN})
    assert (batch.questions, outcome_of(batch)[0]) == ({}, ("陆阿金", Action.CONFLICT))
    batch = read_again(batch, units={WHEN_CONFIRMED: A_YEAR_LATER})
    assert (batch.questions, import_all(batch, office)[Action.NEW]) == ({}, 3)
    of = {each.name: each for each in db.session.scalars(select(Member).where(Member.name.startswith("陆阿")))}
    assert [of[name].standing for name, *_ in people] == [Standing.FULL, Standing.FULL, Standing.PROBATIONARY]
    assert [str(of[name].confirmed) for name, *_ in people] == ["2006年7月", "None", "None"]  # no more than the month
    basis = select(Fact.basis).where(Fact.member_id == of["陆阿金"].id, Fact.since == date(2006, 7, 1))
    assert db.session.scalars(basis).one().endswith("转正日期是推算的")
    recent = take_in(book([head, ["陆阿铁", "男", "2025"]]), day=date(2026, 6, 1))
    assert recent.questions == {}, "who joined late in that year is still 预备"
    again = take_in(content)
    assert [row.action for row in staged_rows(again) if row.number] == [Action.SAME] * 3


def test_the_year_of_a_title_counts_before_the_one_of_the_form(take_in):
    (row,) = staged_rows(batch := take_in(book(table("2025年清单|项目名称 责任单位|停车场 樵东村")), "projects"))
    assert (batch.day.year, row.changed["完成时限"][1]) == (2025, "2025年12月31日")


def test_what_is_written_as_the_same_as_above_is_that(take_in):
    batch = take_in(book(table("姓名 性别 转正日期 备注|陆金 女 2006-7|陆银 〃 同上|陆铜 女 ″ 已转出|陆铁 女 ″ 同上")))
    assert [action.value for _, action in outcome_of(batch)[:4]] == ["new", "new", "error", "error"]
