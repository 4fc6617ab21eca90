"""Names as people paste them into a form."""

import pytest

from tests.support.cast import member
from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.models import Standing
from xiqiao.members.register.typed_names import members_named, names_of

MAI, FENG = "麦小苗", "冯月好"


def test_member_names_are_recognised_in_lists_copied_from_a_group_chat(context):
    for text in (
        "麦小苗、冯月好",
        "麦小苗 冯月好",
        "麦小苗,冯月好;麦小苗",
        "麦小苗 2001年5月生，冯月好 1985/4",
        "麦小苗（2001-05生） 冯月好",
        "接龙 周六\n1．麦小苗\n2：冯月好.",
        "麦小苗、冯月好、麦小苗 2001-05",
        "1. 麦小苗\n2. 冯月好",
        "1、麦小苗\n2、冯月好",
        "1. 麦小苗 2. 冯月好",  # a field of one line
        "#接龙\n12月24日 14.30 主题党日，能来的接一下\n\n1. 麦小苗（东一）\n2. 冯月好。",
        "#接龙\n时间：2027.1.5\n1. 麦小苗\n2. 冯月好",
        "麦小苗 2001-05 冯月好",
        "@麦小苗\u2005@冯月好\u2005",
        "（1）麦小苗；（2）冯　月　好（组织委员、书记）",
        "麦小苗 2001。5\n冯月好",
        f"{member(MAI).display_name}、冯月好",  # as rolls and lists name namesakes
    ):
        assert [person.name for person in members_named(text, "names")] == [MAI, FENG], text


def test_names_with_rare_characters_are_split_at_spaces(context):
    person = member("何炳坤")
    for person.name in ("刘䶮", "刘𬎆"):
        assert members_named(f"{person.name} {MAI} {person.name}。", "names") == [person, member(MAI)]


def test_unknown_names_are_reported_without_their_list_numbers(context):
    with pytest.raises(RuleBroken, match="没有认出来：麦小苗 2001-13（名册里没有）、查无此人（名册里没有）。"):
        members_named("1. 麦小苗 2001-13\n2. 查无此人", "names")


def test_name_of_a_former_member_is_matched_only_if_the_member_was_already_chosen(context):
    former_member = member("何炳坤")
    former_member.standing, former_member.name = Standing.MOVED_OUT, f"{FENG}（大）"
    db.session.flush()
    with pytest.raises(RuleBroken, match=f"没有认出来：{FENG}（大）"):
        members_named(former_member.name, "names")
    assert members_named(f"{FENG}（组织委员）", "names") == [member(FENG)], "nobody's note is a remark"
    former_member.name = FENG
    assert names_of([member(MAI), *members_named(FENG, "names")]) == f"{MAI}\n{FENG}", "who left is no namesake"
    former_member.name = "何炳坤"
    assert members_named("何炳坤", "names", already_chosen=[former_member]) == [former_member]


def test_typed_name_of_a_guest_member_is_recognised(context):
    guest = member("何炳坤")
    guest.standing = Standing.GUEST
    assert members_named("何炳坤", "names") == [guest]


def test_list_of_member_names_includes_the_birth_month_only_for_namesakes(context):
    people = [member(FENG), member(MAI)]
    assert names_of(people) == f"{FENG}\n{MAI}", "whoever names somebody learns nothing else of them"
    namesake = member("何炳坤")
    namesake.name = "冯　月好"
    db.session.flush()
    assert names_of(people) == f"{FENG} {people[0].birth.iso[:7]}\n{MAI}"
    assert members_named(names_of(people), "names") == people
    namesake.birth = PartialDate(people[0].birth.year, people[0].birth.month % 12 + 1, None)
    db.session.flush()
    assert members_named(names_of(people), "names") == people, "born in one year"
    with pytest.raises(RuleBroken, match="同名的有 2 人"):
        members_named(FENG, "names")
    namesake.birth = None
    assert members_named(names_of(people), "names") == people


def test_a_note_in_brackets_of_either_width_tells_namesakes_apart(context):
    namesake = member("何炳坤")
    namesake.name = f"{FENG}（大）"
    assert members_named(f"{FENG}(大)", "names") == [namesake]
    assert members_named(f"{FENG} （大）", "names") == [namesake]
    member("关树根").name = f"欧{FENG}"
    assert members_named(f"欧{FENG}（大）", "names") == [member(f"欧{FENG}")]
    namesake.name = f"{FENG}(大)"
    assert members_named(names_of([namesake]), "names") == [namesake]
    assert members_named(MAI, "names") == [member(MAI)]
    assert members_named(f"1. {FENG}（大）\n2. {MAI}、麦 小 苗", "names") == [namesake, member(MAI)]


def test_name_with_a_bracketed_note_does_not_match_the_plain_namesake(context):
    elder, other = member("何炳坤"), member("关树根")
    elder.name = f"{FENG}（大）"
    for text in ("冯 月 好（大）", f"{FENG}（ 大 ）", f"{FENG}同志（大）", elder.display_name):
        assert members_named(text, "names") == [elder], text
    assert members_named(f"#接龙\n联系人：{elder.name}\n1. {MAI}", "names") == [member(MAI)]
    other.name = elder.name
    with pytest.raises(RuleBroken, match="同名的有 2 人"):
        members_named(elder.name, "names")
    people = [other, elder, member(MAI)]
    assert set(members_named(names_of(people), "names")) == set(people)
    other.name = f"{FENG}（1950-01）"
    assert members_named(other.name, "names") == [other], "a note may look like a month of birth"
