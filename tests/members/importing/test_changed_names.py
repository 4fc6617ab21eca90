"""A later roster has another name for a branch or a person."""

import pytest

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.organisation import helpers
from tests.support.cast import member, one, unit
from tests.support.database import count_of
from tests.support.days import soon
from xiqiao.imports.tables.texts import ANSWER_ESTABLISH, ANSWER_KEEP_NAME, ANSWER_RENAME
from xiqiao.members.importing.matches import IS_OTHER, IS_SAME, MOVE
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import BEGINNING, Unit, UnitKind
from xiqiao.organisation.queries import states_of

FIRST, SECOND, GARDEN, LAKE = (f"中共西樵镇枫林社区{name}支部委员会" for name in ("第一", "第二", "翠湖花园", "湖畔"))
JOINT = "中共西樵镇枫林社区联合支部委员会"
NAMES = ("黄永玲", "田启明", "龙大川", "卞守义", "甄秀兰")


def roster(*branches, first=FIRST, first_name=NAMES[0]):
    """Return a roster with one person in the first branch, and one in each of the others."""
    people = zip((first_name, *NAMES[1:]), (first, *branches), strict=False)
    rows = (f"{name} 女 196{number}.03 {branch} 1995.07 1996.07" for number, (name, branch) in enumerate(people))
    return book("|".join(["姓名 性别 出生年月 所在支部 入党时间 转正时间", *rows]), "Sheet1")


def imported(lin, content, **fields):
    path = uploaded(lin, content, **fields)
    answered_page(lin, path)
    confirmed_page(lin, path)
    return path


def history():
    return [(state.name, state.since, state.until) for state in states_of(branch())]


def branch():
    return one(Unit, id=member("田启明").branch_id)


@pytest.fixture
def branch_id(lin, in_db):
    imported(lin, roster(*[SECOND] * 4))
    return in_db(lambda: branch().id)


@pytest.mark.both_engines
def test_renamed_branch_gets_a_dated_change_that_the_roll_back_removes(lin, in_db, branch_id):
    content = roster(*[GARDEN] * 4)
    path = uploaded(lin, content, day=str(soon(-3)))
    assert f"其中 4 人现在在<b>{SECOND}" in lin.open(path)
    assert f"起改名为“{GARDEN}”，简称“翠湖花园”" in answered_page(lin, path)
    confirmed_page(lin, path)
    assert in_db(lambda: unit("翠湖花园").id) == branch_id
    assert in_db(history) == [(GARDEN, soon(-3), None), (SECOND, BEGINNING, soon(-4))]
    assert "系统里都有了" in lin.open(uploaded(lin, content))
    assert f"系统里仍叫“{GARDEN}”" in answered_page(lin, uploaded(lin, roster(*[SECOND] * 4))), "an older roster"
    lin.fill_in(f"{path}/roll-back")
    assert in_db(history) == [(SECOND, BEGINNING, None)]
    assert in_db(lambda: unit("枫林社区第二支部").id) == branch_id


@pytest.mark.parametrize(
    ("old_name", "new_name"),
    [
        ("中共西樵镇枫林社区第二支部第一小组", "中共西樵镇枫林社区翠湖花园支部第一小组"),
        ("枫林社区第二支部第一小组", "翠湖花园第一小组"),
        ("夕阳红第一小组", "夕阳红第一小组"),
    ],
)
def test_groups_follow_the_name_of_their_branch_there_and_back(lin, in_db, branch_id, old_name, new_name):
    def names():
        return [state.name for state in states_of(one(Unit, parent_id=branch_id))]

    in_db(lambda: create_unit(UnitKind.PARTY_GROUP, name=old_name, short_name="第一小组", parent=branch()))
    path = imported(lin, roster(*[GARDEN] * 4))
    assert in_db(names) == [*dict.fromkeys([new_name, old_name])]
    lin.fill_in(f"{path}/roll-back")
    assert in_db(names) == [old_name]


def test_group_takes_the_full_name_of_its_branch_if_a_namesake_has_the_short_one(context):
    places = {village: helpers.branch(short, village) for village, short in (("樵东村", "东九"), ("樵西村", "西九"))}
    groups = [*map(helpers.group_of, places.values())]
    for village, place in places.items():
        helpers.change(place, name=f"中共{village}第一支部委员会", short_name="第一支部")
    assert [group.name for group in groups] == ["第一支部第一小组", "中共樵西村第一支部第一小组"]


@pytest.mark.parametrize(
    ("old_name", "new_name"),
    [
        ("石桥村第一支部", "石桥社区第一支部"),
        ("岩门村党支部", "岩门社区党支部"),
        ("恒达纺织有限公司党支部", "恒达纺织股份有限公司党支部"),
    ],
)
def test_renaming_establishes_no_unit_and_takes_newcomers_in(lin, in_db, old_name, new_name):
    imported(lin, roster(*[old_name] * 3))
    unit_count = in_db(lambda: count_of(Unit))
    imported(lin, roster(*[new_name] * 4))
    with in_db:
        assert (branch().name, member("甄秀兰").branch_id, count_of(Unit)) == (new_name, branch().id, unit_count)


def test_proposed_answer_depends_on_where_the_members_go(lin, branch_id):
    cases = {
        "one member leaves": (roster(GARDEN, GARDEN, GARDEN, FIRST), ANSWER_RENAME),
        "abbreviation": (roster(*["枫二支部"] * 4), ANSWER_KEEP_NAME),
        "split": (roster(GARDEN, GARDEN, GARDEN, LAKE), ANSWER_ESTABLISH),
        "merger": (roster(*[GARDEN] * 4, first=GARDEN), ANSWER_ESTABLISH),
        "half of the members": (roster(GARDEN, GARDEN), ANSWER_ESTABLISH),
        "the old name is still used": (roster(GARDEN, GARDEN, GARDEN, SECOND), None),
    }
    for case, (content, answer) in cases.items():
        path = uploaded(lin, content)
        assert lin.open(path).form(f"{path}/answers")["fields"].get("same_0") == answer, case


def test_establishing_instead_of_renaming_leads_to_the_end_of_the_emptied_branch(lin, in_db, branch_id):
    path = uploaded(lin, roster(*[GARDEN] * 4))
    answered_page(lin, path, same_0=ANSWER_ESTABLISH)
    answered_page(lin, path, unit_0=MOVE)
    assert f"/units/{branch_id}/end" in confirmed_page(lin, path)
    assert in_db(history) == [(GARDEN, BEGINNING, None)]


def test_branches_can_merge_into_a_joint_branch_that_is_named_after_their_community(lin, in_db, branch_id):
    content = roster(*[JOINT] * 4, first=JOINT)
    path = uploaded(lin, content)
    assert "按名册日期转接" in answered_page(lin, path)
    answered_page(lin, path, unit_0=MOVE)
    confirmed_page(lin, path)
    with in_db:
        assert (branch().short_name, branch().parent_id) == ("枫林社区联合支部", unit("枫林社区").id)
        assert branch().id != branch_id
    assert "系统里都有了" in lin.open(uploaded(lin, content))


def test_branch_renamed_to_a_joint_branch_does_not_take_the_short_name_of_its_community(lin, in_db, branch_id):
    imported(lin, roster(*[JOINT] * 4))
    assert in_db(lambda: (branch().id, branch().short_name)) == (branch_id, "枫林社区联合支部")


def test_only_one_part_of_a_split_branch_can_continue_it(lin, in_db, branch_id):
    path = uploaded(lin, roster(GARDEN, GARDEN, LAKE, LAKE))
    assert "要一起设立吗" in answered_page(lin, path, same_0=ANSWER_RENAME, same_1=ANSWER_RENAME)
    answered_page(lin, path)
    answered_page(lin, path, unit_0=MOVE)
    confirmed_page(lin, path)
    with in_db:
        assert (unit("翠湖花园").id, member("甄秀兰").branch_id) == (branch_id, unit("湖畔").id)


def test_roll_back_is_refused_after_the_branch_got_a_third_name(lin, branch_id):
    path = imported(lin, roster(*[GARDEN] * 4))
    lin.fill_in(f"/units/{branch_id}/edit", name=LAKE)
    assert "导入后又改过名称" in lin.open(f"{path}/roll-back")


def test_kept_name_of_a_branch_is_shown_with_a_link_also_for_the_next_roster(lin, branch_id):
    content = roster(*[GARDEN] * 4)
    page = answered_page(lin, uploaded(lin, content), same_0=ANSWER_KEEP_NAME)
    for shown in page, lin.open(uploaded(lin, content)):
        assert f"表里是“{GARDEN}”，系统里仍叫“{SECOND}”" in shown
        assert f"/units/{branch_id}/edit" in shown


def test_waiting_roster_can_be_confirmed_after_the_kept_name_of_its_branch_is_corrected(lin, branch_id):
    path = uploaded(lin, roster(*[GARDEN] * 4, first_name="岑国栋"))
    answered_page(lin, path, same_0=ANSWER_KEEP_NAME)
    lin.fill_in(f"/units/{branch_id}/edit", name=GARDEN)
    page = confirmed_page(lin, path)
    assert ("导入了 1 人" in page, "仍叫" in page) == (True, False)


def test_kept_name_of_a_member_is_shown_until_it_is_corrected(lin, in_db, branch_id):
    edit_path = f"/members/{in_db(lambda: member('黄永玲').id)}/edit"
    roster_path = uploaded(lin, roster(first_name="黄永晖"))
    posts = book(f"单位 姓名 职务 任职日期|{FIRST} 黄永晖 组织委员 {soon(0)}")
    assert "名册里没有这个党员" in answered_page(lin, uploaded(lin, posts, "posts"), unit_0=IS_OTHER)
    posts_path = uploaded(lin, posts, "posts")
    previews = [answered_page(lin, path, unit_0=IS_SAME) for path in (roster_path, posts_path)]
    result = confirmed_page(lin, posts_path)
    assert "导入了 1 人" in result
    for page in *previews, result:
        assert "表里是“黄永晖”，系统里仍叫“黄永玲”" in page
        assert edit_path in page
    lin.fill_in(edit_path, name="黄永晖")
    assert ["仍叫" in lin.open(path) for path in (roster_path, posts_path)] == [False, False]


@pytest.mark.parametrize("name", ["刘\ue863", "刘\U00020bb7明"])
def test_name_with_a_rare_character_is_imported_with_a_warning(lin, in_db, name):
    content = roster(first="东一", first_name=name)
    path = uploaded(lin, content)
    assert "第 2 个字是生僻字" in lin.open(path)
    confirmed_page(lin, path)
    assert in_db(lambda: member(name).branch_id == unit("东一").id)
    assert "系统里都有了" in lin.open(uploaded(lin, content))
