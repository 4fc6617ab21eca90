"""任职 and 免职, also in large units and 功能型 branches; and the members of a committee on a day."""

from datetime import date, timedelta
from itertools import product

from flask import current_app
from sqlalchemy import select

from tests.members.helpers import BRANCH, ELSEWHERE, HEBO, VILLAGE
from tests.members.people import appoint, assert_refused, enrol, enter, transfer
from tests.organisation.helpers import BASIS, end, group_of
from tests.support.cast import account, member, unit
from tests.support.days import ago
from tests.support.log import log_entries
from xiqiao.core.clock import today
from xiqiao.core.dashboard import lines_of
from xiqiao.core.display.formatting import day
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Post, PostKind, Standing
from xiqiao.members.posts.actions import enter_term, leave_post, return_to_post, take_post, withdraw_term
from xiqiao.members.posts.holders import (
    committee_of,
    has_committee,
    people_to_offer,
    posts_held,
    posts_of,
    posts_to_come,
    why_not_in_office,
)
from xiqiao.members.search import posts_found
from xiqiao.members.unit_hooks import MembersOnUnits
from xiqiao.organisation.terms import begin_term


def take(person, unit_id=BRANCH, status=303, **values):
    path = f"/units/{unit_id}/posts/new"
    fields = {"member_id": str(HEBO), "kind": "deputy_secretary", "since": "2026-8-1", "basis": "批复", **values}
    return person.fill_in(path, status=status, **fields)


def leave(post, until):
    leave_post(post, until=until, basis="换届", by=None)


def test_dismissal_of_a_secretary_and_appointment_of_the_successor_can_be_undone(visitor, stored, in_db):
    person, yesterday = visitor("lin"), ago(1)
    (key,) = stored(select(Post.id).where(Post.unit_id == BRANCH, Post.kind == "secretary"))
    values, leaving = {"kind": "secretary", "since": str(today())}, f"/posts/{key}/end"
    assert "温家兴在这段时间任书记，请先登记或更正免职。" in take(person, status=422, **values)
    assert "免职日期早于任职日期" in person.fill_in(leaving, until="2026-2-28", basis="换届", status=422)
    for last_day in (str(today()), yesterday):  # the first was a slip
        person.fill_in(leaving, until=last_day, basis="换届")
    page = person.open(leaving)
    assert {str(yesterday), "换届"} <= {*page.form(leaving)["fields"].values()}
    take(person, **values)
    assert f"何炳坤从{today().year}年" in person.submit(page, f"{leaving}/withdrawal", status=409)
    (wrong_id,) = stored(select(Post.id).where(Post.unit_id == BRANCH, Post.member_id == HEBO))
    person.submit(person.open(f"/posts/{wrong_id}/end"), f"/posts/{wrong_id}/withdrawal", status=303)
    person.open(f"/posts/{wrong_id}/end", status=404)
    assert "还没有登记书记" in person.open(f"/units/{BRANCH}")
    person.submit(page, f"{leaving}/withdrawal", status=303)
    assert [(post.until, post.left_basis) for post in stored(select(Post).where(Post.id == key))] == [(None, "")]
    acts = in_db(lambda: [entry.act for entry in log_entries()[-4:]])
    assert acts == ["post.left", "post.taken", "post.withdrawn", "post.returned"]
    person.submit(page, f"{leaving}/withdrawal", status=409)


def test_post_form_requires_a_post_kind_and_a_member_of_the_unit(visitor):
    person = visitor("lin")
    response = take(person, status=422, member_id="", kind="")
    assert ("党员：请选择。" in response, "职务：请选择。" in response) == (True, True)
    for key in (ELSEWHERE, 99999999999):
        take(visitor("feng"), status=422, member_id=str(key))


def test_post_form_starts_with_a_search_if_there_are_many_members(visitor, stored, monkeypatch):
    monkeypatch.setattr("xiqiao.members.posts.views.MOST_CHOICES", 3)
    person, path = visitor("lin"), f"/units/{VILLAGE}/posts/new"
    page = person.open(path)
    assert "先按姓名搜索" in page
    assert "何炳坤" not in page
    result = person.open(f"{path}?words=hebing")
    assert "何炳坤" in result
    assert "李丽华" not in result
    assert "没有找到姓名里有“没有这人”" in person.open(f"{path}?words=没有这人")
    values = {"kind": "deputy_secretary", "member_id": str(HEBO), "basis": "批复"}
    action = f"{path}?words=hebing"
    response = person.submit(result, action, since="2100-1-1", status=422, **values)
    assert response.form(action)["fields"]["member_id"] == str(HEBO)
    person.submit(response, action, since="2026-3-1", status=303)
    (post,) = stored(select(Post).filter_by(unit_id=VILLAGE, kind="deputy_secretary"))
    assert (post.member_id, post.since, post.basis) == (HEBO, date(2026, 3, 1), "批复")


def test_post_cannot_start_before_the_member_is_confirmed(context):
    """预备党员 cannot be elected (党章第七条)."""
    person = enrol("莫任职", short="东一", confirmed="2011-07")
    assert_refused("预备党员没有表决权", appoint, person, PostKind.DEPUTY_SECRETARY, "2011-06-30")
    assert appoint(person, PostKind.DEPUTY_SECRETARY, "2011-07-01").member is person


def test_appointment_with_an_invalid_post_date_or_member_is_refused(context):
    person, dead = enrol("莫任职", short="东二"), enrol("莫去世", short="东二")
    post = appoint(person, PostKind.SECRETARY, short="东二")
    enter(dead, FactKind.DIED, "2026-05-01")
    for candidate, kind, since, sentence in [
        (person, PostKind.GROUP_LEADER, "2026-01-01", "没有“党小组组长”"),
        (person, PostKind.DEPUTY_SECRETARY, "2100-01-01", "最早提前"),
        (person, PostKind.SECRETARY, "2026-06-01", "已经任"),
        (dead, PostKind.DEPUTY_SECRETARY, "2026-06-01", "已去世"),
    ]:
        assert_refused(sentence, appoint, candidate, kind, since, "东二")
    assert_refused("没有“书记”", appoint, person, PostKind.SECRETARY, short="党建办")
    assert_refused("最早提前", leave, post, date(2100, 1, 1))


def test_posts_of_the_same_kind_cannot_overlap(context):
    person = enrol("莫任职", short="东二")
    post = appoint(person, PostKind.SECRETARY, short="东二")
    leave(post, date(2026, 4, 30))
    assert_refused("已经任", appoint, person, PostKind.SECRETARY, "2026-04-30", "东二")
    appoint(enrol("莫接任", short="东二"), PostKind.SECRETARY, "2026-05-01", "东二")
    days = date(2026, 4, 30), date(2026, 5, 1)
    assert [posts_held(post.unit_id, on)[0].member.name for on in days] == ["莫任职", "莫接任"]
    assert [len(posts_to_come(post.unit_id, on)) for on in days] == [1, 0]
    deputy = appoint(person, PostKind.DEPUTY_SECRETARY, short="东二")
    leave(deputy, date(2026, 4, 30))
    appoint(person, PostKind.DEPUTY_SECRETARY, "2026-05-01", "东二")
    assert_refused("莫任职从2026年5月1日起任副书记", leave, deputy, date(2026, 5, 1))
    appoint(enrol("莫同任", short="东二"), PostKind.DEPUTY_SECRETARY, "2026-02-01", "东二")
    for former, last_day in product((deputy, post), (post.since, date(2026, 4, 30))):
        leave(former, last_day)
    assert post.until == last_day


def test_ending_a_unit_ends_its_posts_no_earlier_than_their_start_dates(context):
    branch, holder = unit("东二"), enrol("莫任职", short="东二")
    for kind, first, last in [
        (PostKind.PUBLICITY_OFFICER, 60, ago(40)),
        (PostKind.DEPUTY_SECRETARY, 50, ago(1)),
        (PostKind.COMMITTEE_MEMBER, 0, None),
        (PostKind.SECRETARY, -9, None),
    ]:
        appoint(holder, kind, ago(first), "东二").until = last
    end(branch, unit("西一"), ago(20))
    posts = posts_of(holder.id)
    assert [post.until for post in posts] == [today(), ago(20), ago(40)]
    assert posts[1].left_basis == f"{branch.name}并入{unit('西一').name}：{BASIS}"
    assert posts_of(member("区文杰").id)[0].until is None
    (moved,) = log_entries("member.moved", about=holder)
    assert (moved.facts["old"], moved.facts["since"], moved.unit_path) == (branch.name, day(ago(19)), unit("西一").path)
    assert_refused("已经撤销", return_to_post, posts[1], by=None)
    assert_refused("已经撤销", appoint, holder, PostKind.SECRETARY, short="东二")
    assert_refused("已经撤销", enter_term, branch, {}, began_on=today(), due_on=None, basis="批复", by=None)


def test_the_search_does_not_find_the_holder_of_a_post_in_a_dissolved_unit(person):
    group = group_of(unit("东二"), "新组")
    post = appoint(enrol("莫组长", short="东二"), PostKind.GROUP_LEADER, short="新组")
    end(group)
    assert (post.until, post.left_basis) == (today(), f"东二新组撤销：{BASIS}")
    with current_app.test_request_context():
        assert [len([*posts_found(person("hebo"), [name])]) for name in ("莫", "区", "书记")] == [0, 1, 0]


def test_a_guest_holds_a_post_only_in_a_functional_branch(context):
    garden = unit("樵园花园")
    guest = enrol("莫参加", short="樵园花园", kind=FactKind.PARTICIPATION, joined="", confirmed="")
    post = appoint(guest, PostKind.SECRETARY, short="樵园花园")
    neighbour = appoint(member("谭永福"), PostKind.COMMITTEE_MEMBER, short="樵园花园")
    assert committee_of(garden, today()) == [post, neighbour]
    assert guest in people_to_offer(garden, "", chosen_id=None, limit=9)[0]
    assert committee_of(unit("第一小组"), today()) == []
    assert_refused("不能任职", appoint, guest, PostKind.COMMITTEE_MEMBER)


def test_post_ended_by_disciplinary_probation_is_not_restored_afterwards(context):
    """《中国共产党纪律处分条例》: 党内职务自然撤销. Only a new election gives one."""
    branch, punished = unit("东一"), member("罗耀祥")

    def sits(on):
        return punished.id in {post.member_id for post in committee_of(branch, date.fromisoformat(on))}

    enter(punished, FactKind.DISCIPLINARY_PROBATION, "2026-11-01", "2026-12-10")
    assert [sits(on) for on in ("2026-10-31", "2026-11-15", "2026-12-15")] == [True, False, False]
    reasons = why_not_in_office(branch, posts_held(branch.id, today()), today())
    assert reasons == {punished.id: "2026年11月1日受留党察看处分，党内职务自然撤销。"}
    appoint(punished, PostKind.PUBLICITY_OFFICER, "2026-12-12")
    assert [sits(on) for on in ("2026-12-11", "2026-12-15")] == [False, True]
    enter(punished, FactKind.DISCIPLINARY_PROBATION, "2026-12-11", "2026-12-13", consent_on=date(2026, 12, 12))
    assert [sits(on) for on in ("2026-12-12", "2026-12-15")] == [True, False], "decided on the day of the election"
    enter(punished, FactKind.DIED, "2026-12-14")
    assert "去世" in why_not_in_office(branch, posts_held(branch.id, today()), today())[punished.id]


def test_committee_lists_only_the_new_holder_of_a_post_on_the_day_of_the_change(context):
    branch = unit("东一")
    old_post = next(post for post in posts_held(branch.id, today()) if post.kind is PostKind.ORGANISATION_OFFICER)
    leave(old_post, today())
    assert old_post in committee_of(branch, today())
    new_post = appoint(enrol("莫当选", short="东一"), PostKind.ORGANISATION_OFFICER, str(today()))
    committee = committee_of(branch, today())
    assert (new_post in committee, old_post in committee) == (True, False)
    assert any(post.kind is PostKind.SECRETARY for post in committee), "who was not up for election stays"


def test_withdrawing_a_term_affects_only_its_own_posts(context):
    branch, first_day = unit("东二"), date(2026, 6, 1)
    assert_refused("换届又有变动", withdraw_term, branch, "", by=None)
    begin_term(branch, began_on=first_day, due_on=None, basis="批复", by=None)
    posts = []
    for short, since, basis in (("西一", 1, "批复"), ("东二", 2, "批复"), ("东二", 1, "补选")):
        for start in (date(2026, 1, 1), date(2026, 6, since)):
            holder = enrol(f"莫{len(posts)}", short=short)
            posts.append(take_post(holder, unit(short), PostKind.COMMITTEE_MEMBER, since=start, basis=basis, by=None))
        leave_post(posts[-2], until=start - timedelta(days=1), basis=basis, by=None)
    withdraw_term(branch, str(first_day), by=None)
    assert [posts_of(post.member_id)[0].until is None for post in posts] == [False, True] * 3


def test_term_cannot_be_withdrawn_once_its_secretary_has_a_successor(context):
    branch, clerk = unit("东二"), account("lin")
    old, elected, successor = (enrol(name, short="东二") for name in ("莫前任", "莫当选", "莫接任"))
    appoint(old, PostKind.SECRETARY, short="东二")
    enter_term(
        branch, {PostKind.SECRETARY: elected.name}, began_on=date(2026, 6, 1), due_on=None, basis="换届", by=clerk
    )
    (post,) = posts_held(branch.id, date(2026, 6, 1))
    leave(post, date(2026, 6, 30))
    appoint(successor, PostKind.SECRETARY, "2026-07-01", "东二")
    assert_refused(
        "莫接任从2026年7月1日起任书记。请先在单位页面点“登记任免”", withdraw_term, branch, "2026-06-01", by=clerk
    )


def test_appointment_form_is_prefilled_from_the_link_in_the_minutes(lin):
    path = f"/units/{BRANCH}/posts/new"
    form = lin.open(f"{path}?member=3&kind=secretary&on=2026-12-18&basis=党员大会").form(path)
    assert {"3", "secretary", "2026-12-18", "党员大会"} <= {*form["fields"].values()}
    assert ("group_leader", False) not in form["choices"]["kind"]


def test_changing_a_post_redirects_to_the_handover_that_is_due(lin, monkeypatch):
    monkeypatch.setattr("xiqiao.members.posts.views.handover_url", lambda ids, unit: f"/due/{unit.id}/{sum(ids)}")
    monkeypatch.setattr("xiqiao.members.posts.actions.withdraw_handovers", lambda *_: "/back")
    assert lin.fill_in("/posts/1/end", until=ago(1), basis="免职").location == "/due/4/1"
    assert take(lin).location == "/units/4"
    assert take(lin, kind="secretary", since=today()).location == "/due/4/0"
    assert lin.post("/posts/1/withdrawal").location == "/back"


def test_user_of_another_village_cannot_change_posts_or_terms(visitor):
    jie = visitor("jie")
    for path in ("/posts/1/end/withdrawal", "/posts/1/withdrawal", "/units/4/term", "/units/4/term/withdrawal"):
        jie.post(path, status=403)


def test_committee_needs_three_people_not_counting_group_leaders():
    for last_holder, kind, is_committee in [
        (3, PostKind.SECRETARY, True),
        (2, PostKind.SECRETARY, False),
        (3, PostKind.GROUP_LEADER, False),
    ]:
        posts = [Post(member_id=key, kind=PostKind.COMMITTEE_MEMBER) for key in (1, 2)]
        assert has_committee([*posts, Post(member_id=last_holder, kind=kind)]) is is_committee


def test_current_posts_are_sorted_by_rank_and_future_posts_by_start_date(context):
    for name, kind, since in [
        ("黄国权", PostKind.COMMITTEE_MEMBER, "2026-06-02"),
        ("郭美玲", PostKind.DEPUTY_SECRETARY, "2026-06-02"),
        ("潘秀珍", PostKind.COMMITTEE_MEMBER, "2026-06-01"),
        ("冯月好", PostKind.COMMITTEE_MEMBER, "2026-06-03"),
    ]:
        appoint(member(name), kind, since, "樵东村")
    lists = posts_held(VILLAGE, today()), posts_to_come(VILLAGE, date(2026, 1, 1))
    assert ["".join(post.member.name[0] for post in posts) for posts in lists] == ["郭冯黄潘", "潘郭黄冯"]


def test_post_lapses_when_its_holder_transfers_out_of_the_unit(context):
    holder = member("罗耀祥")
    appoint(holder, PostKind.SECRETARY, short="樵东村")
    transfer(holder, "东二", 1)
    for on, expected in (ago(2), []), (ago(1), ["东一", "第一小组"]):
        lapsed = [post.unit.short_name for post in posts_of(holder.id) if why_not_in_office(post.unit, [post], on)]
        assert lapsed == expected


def test_dashboard_shows_a_reminder_to_end_the_post_of_a_former_member(person):
    leave(appoint(member("李丽华"), PostKind.COMMITTEE_MEMBER), ago(1))
    member("罗耀祥").standing = Standing.GUEST
    member("李丽华").standing = member("区文杰").standing = Standing.SUSPENDED
    with current_app.test_request_context():
        for login, urls in ("feng", ["/posts/3/end"]), ("liang", []):
            assert [item.url for item in lines_of(person(login)) if "还登记着" in item.title] == urls


def test_unit_with_living_members_cannot_be_ended_or_made_a_functional_branch(context):
    branch, hooks = unit("东二"), MembersOnUnits()
    transfer(member("谭永福"), "西一", 9)
    enter(member("区文杰"), FactKind.HOSTED, "2026-05-01", place=branch)
    enter(enrol("莫去世", short="东二"), FactKind.DIED, "2026-05-01")
    for days, count in (10, 2), (9, 1):
        assert f"还有 {count} 名" in hooks.why_not_functional(branch, ago(days))
        assert f"还有 {count + 1} 名" in hooks.why_not_end(branch, ago(days + 1)), "a guest counts here"


def test_unit_without_a_term_offers_no_withdrawal(visitor, in_db):
    path = f"/units/{in_db(lambda: unit('樵泰社区').id)}/term/withdrawal"
    page = visitor("lin").open(path)
    assert ("没有可以撤销的换届" in page, f'action="{path}"' in page) == (True, False)
