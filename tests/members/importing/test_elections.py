"""A list of 职务 as the 换届 of its units."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.imports.staged import answered, reasons, staged_rows, taken_in
from tests.members.people import appoint, assert_refused, enrol, transfer
from tests.organisation.helpers import branch, elect
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import account, member, unit
from tests.support.log import logged
from tests.support.once import stored_once
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.members.importing.elections import ADDITION, ELECTION, SINCE_QUESTION, WHETHER_ELECTION
from xiqiao.members.models import COMMITTEE, Post, PostKind
from xiqiao.members.posts.actions import enter_term, leave_post, return_to_post, withdraw_term
from xiqiao.members.posts.holders import WHOLE_POSTS, posts_held
from xiqiao.organisation.models import Term
from xiqiao.organisation.terms import latest_term

PEOPLE = {"西九": "赵甲 钱乙 孙丙 李丁 周戊 吴己 郑庚", "西十": "王辛 蒋壬 沈癸"}
OLD = ["书记赵甲", "组织委员钱乙", "宣传委员孙丙", "委员李丁", "委员周戊"]
NEW = ["西九,吴己,书记,2026-12-1", "西九,钱乙,组织委员,2026-12-1", "西九,赵甲,宣传委员,2026-12-1"]
SMALL = "西十,蒋壬,书记,2026-12-2"
ELECTED_ON = date(2026, 12, 1)


@pytest.fixture(autouse=True)
def _committees(context):
    elect_committees()


@stored_once
def elect_committees():
    for short, names in PEOPLE.items():
        elect(branch(short), date(2022, 3, 1))
        for name in names.split():
            enrol(name, short=short)
    kinds = {kind.label: kind for kind in COMMITTEE}
    for short, title in (*(("西九", title) for title in OLD), ("西十", "书记王辛")):
        appoint(member(title[-2:]), kinds[title[:-2]], since="2022-03-01", short=short)


def listed(*lines, answer=ELECTION):
    text = "\n".join(["单位,姓名,职务,任职日期,依据", *(f"{line},批复" for line in lines)])
    batch = taken_in(text.encode(), "职务.csv", "posts")
    return answered(batch, {WHETHER_ELECTION: answer}) if answer else batch


def committee(short="西九"):
    titles = {post.kind.label + post.member.name for post in posts_held(unit(short).id, today())}
    return titles, latest_term(unit(short).id).began_on


def posts_and_terms():
    db.session.flush()
    columns = ([column for column in model.__table__.c if column.key != "id"] for model in (Post, Term))
    return [sorted(map(repr, db.session.execute(select(*own)))) for own in columns]


def test_list_that_lacks_officers_imports_nothing_until_it_is_explained():
    batch = listed(*NEW, SMALL, answer="")
    assert (batch.questions, {*actions(batch)}) == ({WHETHER_ELECTION: [ELECTION, ADDITION]}, {Action.CONFLICT})


def test_addition_replaces_only_the_secretary():
    confirmed(listed(*NEW, answer=ADDITION))
    assert committee() == ({*OLD[1:], "书记吴己", "宣传委员赵甲"}, date(2022, 3, 1))


def test_election_leaves_the_rows_and_log_of_the_single_action_and_its_roll_back_restores_all():
    batch = listed(*NEW, SMALL)
    before = posts_and_terms()
    with db.session.begin_nested() as singly:
        for short, names, day in (("西九", ("吴己", "", "钱乙", "赵甲", "", ""), 1), ("西十", ("蒋壬", *[""] * 5), 2)):
            typed = dict(zip(COMMITTEE, names, strict=True))
            enter_term(unit(short), typed, began_on=date(2026, 12, day), due_on=None, basis="批复", by=account("lin"))
        expected = posts_and_terms(), logged("post.", "unit.term")
        singly.rollback()
    leavers = staged_rows(batch)[0].changed["不再担任"][1]
    assert all(title in leavers for title in OLD if title != "组织委员钱乙")
    confirmed(batch)
    assert (posts_and_terms(), logged("post.", "unit.term")) == expected
    again = listed(*NEW, SMALL, answer="")
    assert (again.questions, {*actions(again)}) == ({}, {Action.SAME})
    rolled_back(batch)
    assert posts_and_terms() == before


def test_preview_names_above_the_folded_rows_who_leaves():
    assert listed(SMALL).day_sentences == ["1 个单位换届。不再担任：书记王辛，详见各单位的第一行。"]
    assert listed("西十,王辛,书记,2026-12-1").day_sentences == ["1 个单位换届。"]
    assert listed(SMALL, answer=ADDITION).day_sentences == []


def test_member_who_is_elected_to_an_office_is_not_named_as_leaving():
    batch = listed("西九,李丁,书记,2026-12-1", *NEW[1:])
    assert batch.day_sentences == ["1 个单位换届。不再担任：书记赵甲、宣传委员孙丙、委员周戊，详见各单位的第一行。"]
    assert "李丁" not in staged_rows(batch)[0].changed["不再担任"][1]
    confirmed(batch)
    assert committee() == ({"书记李丁", "组织委员钱乙", "宣传委员赵甲"}, ELECTED_ON)


def test_missing_day_is_asked_for_and_not_taken_from_the_old_term():
    batch = listed(*(line.removesuffix("2026-12-1") for line in NEW), "西十,王辛,书记,")
    assert [*batch.questions] == [SINCE_QUESTION]
    confirmed(answered(batch, {SINCE_QUESTION: "2026-12-1"}))
    assert committee() == ({"书记吴己", "组织委员钱乙", "宣传委员赵甲"}, ELECTED_ON)
    assert committee("西十") == ({"书记王辛"}, ELECTED_ON)


def test_wholly_reelected_committee_gets_its_term_even_alone_in_the_list():
    batch = listed("西十,王辛,书记,2026-12-1", answer="")
    confirmed(answered(batch, dict.fromkeys(batch.questions, ELECTION)))
    assert (committee("西十"), committee()) == (({"书记王辛"}, ELECTED_ON), ({*OLD}, date(2022, 3, 1)))


def test_officer_who_is_listed_among_the_plain_members_too_is_not_called_reelected():
    rows = staged_rows(listed(*NEW, "西九,吴己,委员,2026-12-1", "西九,李丁,委员,2026-12-1"))
    assert [row.changed["任职日期"][1] for row in rows[-2:]] == ["已有别的职务，不另登记", "连任"]


def test_unit_that_is_listed_as_it_is_registered_stays():
    assert actions(listed(*NEW, "西十,王辛,书记,2022-3-1"))[-1] is Action.SAME


def test_term_that_was_entered_before_the_list_gets_its_committee_and_outlives_the_roll_back():
    elect(unit("西九"), ELECTED_ON)
    batch = confirmed(listed(*NEW))
    assert len(committee()[0]) == 3
    rolled_back(batch)
    assert committee() == ({*OLD}, ELECTED_ON)


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        ([*NEW, "西九,欧阳无名,委员,2026-12-1"], "第5行（欧阳无名）有问题"),
        ([*NEW, "西九,李丁,委员,2026-13-45"], "第5行（李丁）有问题"),
        ([*NEW, "榕树头,李丁,委员,2026-12-1"], "第5行（李丁）有问题"),
        ([*NEW, "西九,李丁,委员,2026-12-3"], "任职日期不一样"),
        ([*NEW, "西九,李丁,书记,2026-12-1"], "书记只能有一人"),
        ([*NEW, "西九,沈癸,委员,2026-12-1"], "沈癸的组织关系不在这里"),
        ([*NEW, "西九,李丁,纪检委圆,2026-12-1"], "第5行（李丁）有问题"),
        ([*NEW, "西九,郑庚,纪检委圆,2026-12-1"], "不清楚是不是新一届的委员"),
        (NEW[:1], "应设委员会"),
        (NEW[1:2], "只有个别委员"),
        ([line.replace("2026", "2021") for line in NEW], "应在上一届"),
    ],
)
def test_doubtful_unit_is_refused_whole_and_the_others_are_imported(lines, reason):
    batch = listed(*lines, SMALL)
    assert reason in reasons(batch)
    confirmed(batch)
    assert (committee(), committee("西十")[0]) == (({*OLD}, date(2022, 3, 1)), {"书记蒋壬"})


@pytest.mark.parametrize(("answer", "name"), [(ELECTION, "吴己"), (ELECTION, "欧阳无名"), (ADDITION, "李丁")])
def test_other_title_of_an_officer_or_a_non_member_refuses_nothing(answer, name):
    batch = listed(*NEW, f"西九,{name},村主任,", answer=answer)
    assert (len(actions(batch)), reasons(batch)) == (3, "")
    confirmed(batch)
    assert "书记吴己" in committee()[0]


def test_single_undo_returns_no_post_to_somebody_who_has_moved_since():
    post = posts_held(unit("西十").id, today())[0]
    enter_term(unit("西十"), dict.fromkeys(COMMITTEE, ""), began_on=ELECTED_ON, due_on=None, basis="批复", by=None)
    transfer(member("王辛"), "西一")
    assert_refused("王辛已经不在西十", return_to_post, post, by=None)
    assert_refused("王辛已经不在西十", withdraw_term, unit("西十"), str(ELECTED_ON), by=None)
    leave_post(post, until=date(2026, 11, 29), basis="批复", by=None)
    withdraw_term(unit("西十"), str(ELECTED_ON), by=None)
    assert committee("西十") == (set(), date(2022, 3, 1))


def test_post_that_was_always_held_from_outside_can_be_restored():
    post = appoint(member("王辛"), PostKind.DEPUTY_SECRETARY, short="西九")
    leave_post(post, until=ELECTED_ON, basis="批复", by=None)
    return_to_post(post, by=None)
    assert "副书记王辛" in committee()[0]


def test_roll_back_is_refused_after_a_later_term():
    batch = confirmed(listed(*NEW))
    elect(unit("西九"), date(2026, 12, 20))
    assert_refused("导入之后又有改动", rolled_back, batch)


@pytest.mark.parametrize(("name", "until"), [("蒋壬", date(2026, 12, 20)), ("王辛", date(2026, 11, 1))])
def test_roll_back_is_refused_after_the_end_of_a_new_or_old_post_was_entered(name, until):
    batch = confirmed(listed(SMALL))
    leave_post(db.session.scalar(WHOLE_POSTS.where(Post.member == member(name))), until=until, basis="批复", by=None)
    assert_refused("导入之后又有改动", rolled_back, batch)


@pytest.mark.parametrize("answer", [ELECTION, ADDITION])
def test_roll_back_returns_no_post_to_somebody_who_has_moved_since(answer):
    batch = confirmed(listed(SMALL, answer=answer))
    transfer(member("王辛"), "西一")
    assert_refused("王辛任西十书记", rolled_back, batch)
