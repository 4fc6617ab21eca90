"""交接 after changes of the register: elections, their withdrawal, and moves."""

from datetime import timedelta

import pytest
from flask_login import login_user
from sqlalchemy import update

from tests.accounts.access import disable
from tests.home.handing_over import confirmed, elect, handed_over, held, roles_of, secretary, sent_for
from tests.meetings.helpers import task_given
from tests.support.cast import account, member, unit
from tests.support.database import count_of
from tests.support.days import soon
from xiqiao.core import clock
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.home.handovers.actions import carry_out_due
from xiqiao.home.handovers.hooks import next_handover_url, withdraw_with_posts
from xiqiao.members.models import PostKind
from xiqiao.members.posts.actions import take_post, withdraw_post
from xiqiao.members.posts.holders import posts_held
from xiqiao.resources.models import Place

MONDAY = soon(6)
WITHDRAWAL = "/units/3/term/withdrawal"


@pytest.fixture
def monday_comes(monkeypatch, in_db):
    """A function that sets the clock to Monday and runs the night's job."""

    def come():
        monkeypatch.setattr(clock, "now", lambda: now() + timedelta(days=6))
        in_db(lambda: carry_out_due(clock.now()))

    return come


def test_handover_after_a_future_election_takes_effect_on_election_day(visitor, in_db, monday_comes):
    in_db(secretary)
    lin, aan = visitor("lin"), visitor("aan")
    sent = lin.fill_in(elect(lin, "何炳坤", MONDAY)).location
    in_db(lambda: (confirmed(sent), carry_out_due(now() + timedelta(days=5))))
    assert "请确认温家兴的交接" not in aan.open("/"), "it waits for its day"
    assert in_db(lambda: roles_of("wen")) == {"书记（樵东村）"}
    monday_comes()
    assert in_db(lambda: (roles_of("wen"), roles_of("hebo"))) == (set(), {"书记（樵东村）"})
    aan.fill_in(sent, f"{sent}/withdrawal")
    lin.fill_in(WITHDRAWAL)
    with in_db:
        assert ([post.member.name for post in posts_held(3, today())], roles_of("wen")) == (
            ["温家兴"],
            {"书记（樵东村）"},
        )


def test_withdrawing_an_election_also_withdraws_its_pending_handover(visitor, in_db, monday_comes):
    in_db(secretary)
    lin = visitor("lin")
    sent = lin.fill_in(elect(lin, "何炳坤", MONDAY)).location
    in_db(lambda: confirmed(sent))
    assert lin.fill_in(WITHDRAWAL).location == "/units/3/term"
    assert "已撤回" in lin.open(sent)
    assert "送出交接" in lin.open(elect(lin, "罗耀祥", MONDAY))
    monday_comes()
    assert in_db(lambda: (roles_of("wen"), roles_of("hebo"))) == ({"书记（樵东村）"}, set())


@pytest.mark.parametrize(
    ("kind", "is_withdrawn"), [(PostKind.ORGANISATION_OFFICER, True), (PostKind.PUBLICITY_OFFICER, False)]
)
def test_pending_handover_of_a_clerk_is_withdrawn_with_the_post_of_the_organisation_officer(
    context, kind, is_withdrawn
):
    post = take_post(member("何炳坤"), unit("东一"), kind, since=today(), basis="批复", by=None)
    sent = sent_for("feng", "hebo")
    assert withdraw_post(post, by=account("lin")) == ""
    assert (sent.withdrawn_at is not None) is is_withdrawn


def test_withdrawing_an_election_redirects_to_its_completed_handover(visitor, in_db):
    """The register knows no earlier 书记, so nothing else would tell of the authority."""
    lin = visitor("lin")
    sent = lin.fill_in(elect(lin, "何炳坤"), heir_id=in_db(lambda: account("hebo").id), basis="批复").location
    in_db(lambda: confirmed(sent))
    page = lin.open(lin.fill_in(WITHDRAWAL).location)
    assert "何炳坤的交接" in page
    assert "请在这里交还" in page
    with in_db:
        post = secretary("何炳坤")
        handed_over("hebo", "wen")
        assert withdraw_with_posts([post], account("lin")) == "", "it is back already"


def test_withdrawing_an_appointment_does_not_withdraw_unrelated_handovers(context):
    post = secretary("何炳坤")
    of_clerk, of_secretary = sent_for("feng", "hebo"), sent_for("wen", "hebo", post.since - timedelta(days=1))
    withdraw_with_posts([post], account("lin"))
    post.kind, of_secretary.since = PostKind.DEPUTY_SECRETARY, post.since
    withdraw_with_posts([post], account("lin"))
    assert (of_clerk.is_waiting, of_secretary.is_waiting) == (True, True)
    post.kind = PostKind.SECRETARY
    withdraw_with_posts([post], account("lin"))
    assert (of_clerk.is_waiting, of_secretary.is_waiting) == (True, False)


@pytest.mark.parametrize(
    ("name", "to", "is_opened"), [("温家兴", "东二", False), ("温家兴", "西一", True), ("冯月好", "东二", True)]
)
def test_transfer_opens_the_handover_form_only_if_the_member_has_a_role_to_hand_over(
    visitor, in_db, name, to, is_opened
):
    """温家兴 is 书记 of the village of 东一 and 东二; 冯月好 is the clerk of 东一."""
    with in_db:
        task_given("东一", owner=name)
        path, to_id = f"/members/{member(name).id}/transfer", unit(to).id
    response = visitor("lin").fill_in(path, to_id=to_id, since=today(), basis="介绍信")
    assert response.location.endswith("/handover") is is_opened


@pytest.mark.parametrize("login", ["lin", "wen"])
def test_clerk_who_moved_away_can_still_hand_over_in_her_former_branch(visitor, in_db, login):
    with in_db:
        path, to_id, heir_id = f"/members/{member('冯月好').id}/transfer", unit("西一").id, account("hebo").id
        db.session.execute(update(Place).filter_by(unit_id=unit("东一").id).values(contact="冯月好"))
    sender = visitor(login)
    url = sender.fill_in(path, to_id=to_id, since=today(), basis="介绍信").location
    page = sender.open(url)
    assert [words for words in ("东一，冯月好", "何炳坤", "麦小苗", "阵地的联系人") if words not in page] == []
    sent = sender.fill_in(url, heir_id=heir_id, basis="调动").location
    in_db(lambda: confirmed(sent))
    with in_db:
        assert (roles_of("hebo"), count_of(Place, Place.contact == "冯月好")) == ({"支部文书（东一）"}, 0)


def test_next_handover_url_is_returned_only_to_users_who_may_send_the_handover(app, person):
    disable("feng")
    feng, wen, village = [member("冯月好").id], [member("温家兴").id], unit("樵东村")
    with app.test_request_context():
        login_user(person("jie"))
        assert next_handover_url(feng, None) == ""
        login_user(person("lin"))
        urls = [next_handover_url(people, place) for people in (feng, wen) for place in (None, village)]
        assert urls == ["/accounts/12/handover", "", "", f"/accounts/10/handover?role={held(Role.SECRETARY, 'wen').id}"]
        secretary()
        assert next_handover_url(wen, village) == ""
