"""The unit that a list means: by its title, sheet and file, and the words of its rows."""

from tests.cast import unit
from tests.organisation.test_unit_names import is_branch
from xiqiao.core.db import db
from xiqiao.imports.rows import Row
from xiqiao.organisation.listed_units import ListedUnits
from xiqiao.organisation.queries import all_units


def row(*about, **more):
    return Row("名单", 2, {}, list_names=about, **more)


def test_a_title_says_whose_list_it_is_before_the_sheet_and_the_file(context):
    units = ListedUnits(db.session.scalars(all_units()))
    for about, short_name, similar in [
        (("樵东村东二经济社党支部党员花名册（2026.10）", "Sheet1", "名单"), "东二", ()),
        (("附件2：2026年东二党支部党员信息表", "Sheet1", "名单"), "东二", ()),
        (("樵东村党员名册", "东二", "名单"), "东二", ()),
        (("党员花名册", "Sheet1", "西一党支部"), "西一", ()),
        (("东二", "东二"), "东二", ()),
        (("名册", "新村", "机关支部"), None, (unit("机关一支部"),)),
        (("樵西村第九支部党员名册", "东二"), None, None),  # not that of another village
        (("榕树头党支部党员名册", "东二"), None, None),  # nor that of the sheet
        (("樵西村党员名册",), None, (unit("西一"),)),
        (("东二党员 党支部名称：东二", "Sheet1", "名单"), "东二", ()),  # headings that come down to the same
        (("东二 党支部名称：东一", "Sheet1", "名单"), None, None),
        (("各党支部党员名册", "Sheet1", "2026年党员名册"), None, ()),
    ]:
        match = units.find_owner(row(*about), is_branch)
        assert (match.unit and match.unit.short_name) == short_name, about
        assert similar is None or match.similar == similar, about


def test_a_word_is_looked_for_in_the_village_of_the_title(context):
    units = ListedUnits(db.session.scalars(all_units()))
    for about, word, short_name in [
        (("樵东村党员名册",), "东二", "东二"),
        (("樵西村党员名册",), "东二", None),  # asked, with what is called so elsewhere
        (("樵西村党员名册",), "樵东村东二", "东二"),
        (("樵西村党员名册",), "樵园花园小区党支部", "樵园花园"),
        (("党员名册",), "东二", "东二"),
        (("党员名册",), "镇组织办公室", "西樵镇"),
        (("党员名册",), "各党支部", "西樵镇"),
    ]:
        match = units.find_for_row(row(*about), word)
        assert (match.unit and match.unit.short_name) == short_name, (about, word)
    assert units.find_for_row(row("樵西村党员名册"), "樵东村东一一").similar == ()
    assert unit("东一") in units.find_for_row(row("樵东村党员名册"), "东一一").similar


def test_what_was_said_of_a_word_holds_where_nothing_else_is_called_so(context):
    units = ListedUnits(db.session.scalars(all_units()))
    name = unit("东二").name
    answers = {"榕树头": name, "东一": name}
    for title, kind, word, expected in [
        ("党员名册", "earlier_units", "榕树头", "东二"),
        ("党员名册", "earlier_units", "东一", "东一"),
        ("樵西村党员名册", "earlier_units", "榕树头", None),
        ("樵东村党员名册", "earlier_units", "榕树头", "东二"),
        ("党员名册", "answers", "东一", "东二"),
    ]:
        assert units.find_for_row(row(title, **{kind: answers}), word).unit is (expected and unit(expected))
    question = units.find_owner(row("名册", "名单", "表1"), is_branch).question
    assert question == "“名单”是哪个单位的名单？"
    for kind in ("answers", "earlier_units"):
        assert units.find_owner(row("名册", "名单", "表1", **{kind: {question: name}}), is_branch).unit.name == name
