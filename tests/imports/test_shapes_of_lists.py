"""Lists in the shapes in which offices keep them: what comes in, where it belongs, and what is asked."""

from datetime import date

from sqlalchemy import select

from tests.imports.books import across, book
from tests.imports.conftest import import_all, outcome_of
from tests.imports.staged import staged_rows
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.lists import grouped_rows
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.roll_backs import roll_back
from xiqiao.imports.sentences import LEFT_OUT_SENTENCES
from xiqiao.members.import_matches import A_YEAR_LATER, NOT_YET_IN, WHEN_CONFIRMED
from xiqiao.members.models import Fact, Member, Standing
from xiqiao.organisation.models import Unit

A_VILLAGE = [("新涌村", "西樵镇"), ("东坊", "新涌村"), ("西坊", "新涌村")]


#: A list of units, what is merged in it, and what is new: short name and the unit above.
UNITS = [
    # the village stands only beside its branches, once
    ([["村（社区）", "党支部名称", "书记"], ["新涌村", "新涌村东坊党支部", "甲"], [None, "新涌村西坊党支部", "乙"]], (), A_VILLAGE),
    # several in one cell
    ([["村居", "党支部"], ["新涌村", "新涌东、新涌西"]], (), [("新涌村", "西樵镇"), ("新涌东", "新涌村"), ("新涌西", "新涌村")]),
    # or on lines of their own; a long name on two lines is one
    ([["村居", "党支部"], ["新涌村", "新涌东支部\n新涌西支部"], ["新涌村", "中共西樵镇新涌村南坊\n支部委员会"]], (),
     [("新涌村", "西樵镇"), ("新涌东", "新涌村"), ("新涌西", "新涌村"), ("南坊", "新涌村")]),
    # branches of two villages that are called alike, or as any branch of its sort
    ([["党组织名称", "上级党组织"], *([f"中共西樵镇{village}{name}支部委员会", above] for village in ("新涌村", "新湖村")
                           for name, above in (("总", "西樵镇"), ("一队", village), ("上坊" if village == "新涌村" else "老人", village)))], (),
     [("新涌村", "西樵镇"), ("新涌村一队", "新涌村"), ("上坊", "新涌村"),
      ("新湖村", "西樵镇"), ("新湖村一队", "新湖村"), ("新湖村老人", "新湖村")]),
    # what belongs to no village
    ([["类别", "党组织名称"], ["机关", "西樵镇税务所党支部"]], (), [("税务所", "西樵镇")]),
]  # fmt: skip


def test_units_come_in_with_those_that_the_list_names_above_them(take_in, office):
    for rows, merged, new in UNITS:
        batch = take_in(book(rows, "Sheet1", across(*merged)), "units")
        assert batch.questions == {}, rows
        import_all(batch, office)
        units = {unit.id: unit for unit in db.session.scalars(select(Unit))}
        made = [units[row.trace["id"]] for row in staged_rows(batch) if row.trace]
        assert [(unit.short_name, units[unit.parent_id].short_name) for unit in made] == new, rows
        again = take_in(book(rows, "Sheet1", across(*merged)), "units")
        assert {row.action for row in staged_rows(again)} == {Action.SAME}, rows
        roll_back(batch, by=office(), at=now())
        db.session.commit()


def test_whose_list_it_is_stands_in_its_title(take_in):
    head, woman = ["姓名", "性别", "入党日期", "转正日期"], ["陆阿金", "女", "2005-7-1", "2006-7-1"]
    for rows, sheet, branches in [
        ([["东二党支部党员名册"], head, woman], "Sheet1", ["东二"]),
        ([["樵东村党员名册"], head, woman], "东二", ["东二"]),
        (
            [
                ["樵东村党员名册"],
                ["党支部", *head],
                ["东一", *woman],
                [None, "关小玉", *woman[1:]],
                ["东二", "关大玉", *woman[1:]],
            ],
            "表",
            ["东一", "东一", "东二"],
        ),
        ([["樵西村党员名册"], ["党支部", *head], ["东二", *woman]], "Sheet1", []),  # asked
    ]:
        batch = take_in(book(rows, sheet))
        found = [row.changed["支部"][1] for row in staged_rows(batch) if row.action is Action.NEW]
        assert found == branches, rows
        assert bool(batch.questions) is not bool(branches)


def test_what_is_written_as_the_same_as_above_is_that(take_in):
    head = ["支部", "姓名", "性别", "入党日期", "转正日期", "备注"]
    rows = [["东二", "陆阿金", "女", "2005-7-1", "2006-7-1", None], ["同上", "陆阿银", "女", "〃", "〃", "已转出"]]
    rows += [[None, "陆阿铜", "男", "〃", "″", "同上"], ["同上", "陆阿铁", "男", "同上", "同上", None]]
    batch = take_in(book([head, *rows], "Sheet1", across("A3:A4")))
    found = {row.title: row for row in staged_rows(batch) if row.number}
    actions = {"陆阿金": Action.NEW, "陆阿银": Action.ERROR, "陆阿铜": Action.ERROR, "陆阿铁": Action.NEW}
    assert {name: row.action for name, row in found.items()} == actions
    assert (found["陆阿铁"].cells["branch"], found["陆阿铁"].cells["joined"]) == ("东二", "2005-07-01")


def test_who_stands_below_a_heading_of_those_who_left_does_not_come_in(take_in):
    rows = [["东二党支部党员名单"], ["姓名", "性别", "入党日期", "转正日期"]]
    rows += [["一、正式党员（不含已转出）"], ["陆阿金", "女", "2005-7-1", "2006-7-1"]]
    rows += [
        ["二、已转出党员"],
        ["陆阿银", "女", "2005-7-1", "2006-7-1"],
        ["三、入党积极分子"],
        ["陆阿铜", "女", None, None],
    ]
    batch = take_in(book(rows, "Sheet1", across("A1:D1", "A3:D3", "A5:D5", "A7:D7")))
    assert [each for each in outcome_of(batch) if each[1] is not Action.ABSENT] == [
        ("陆阿金", Action.NEW),
        ("陆阿银", Action.ERROR),
        ("陆阿铜", Action.ERROR),
    ]
    assert batch.questions == {}
    assert left_out_of(batch) == {"left_out": ["陆阿银"], "candidate": ["陆阿铜"]}


def left_out_of(batch):
    left = grouped_rows(
        (each.kind, row.title)
        for row in staged_rows(batch)
        for each in row.row_findings
        if each.kind in LEFT_OUT_SENTENCES
    )
    return dict(left)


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


def test_the_year_of_a_title_or_a_sheet_counts_before_the_one_of_the_form(take_in):
    of = importers()["projects"].likely_year(today())
    rows = [["重点项目清单"], ["项目名称", "责任单位"], ["东头停车场", "樵东村"]]
    for title, sheet, chosen, year in [
        (f"{of - 1}年重点项目清单", "Sheet1", of, of - 1),
        ("重点项目清单", f"{of - 1}年", of, of - 1),
        ("重点项目清单", "Sheet1", of, of),
        (f"{of - 1}年重点项目清单", "Sheet1", of - 2, of - 1),
    ]:
        batch = take_in(book([[title], *rows[1:]], sheet), "projects", date(chosen, 1, 1))
        assert batch.day.year == year, title
        (row,) = staged_rows(batch)
        assert row.changed["完成时限"][1] == f"{year}年12月31日"
    both = book(rows, f"{of - 1}年", **{f"{of}年": rows})
    assert outcome_of(take_in(both, "projects", date(of, 1, 1))) == [
        ("东头停车场", Action.ERROR),
        ("东头停车场", Action.NEW),
    ], "one year at a time"
