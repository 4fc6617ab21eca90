"""Participants of a 功能型 branch and hosted members on the lists of events, and who reads their replies."""

from datetime import timedelta

import pytest

from tests.calendar.answers import enter as sign_up
from tests.calendar.answers import excuse, replies
from tests.calendar.helpers import invited, loaded, published
from tests.members.people import appoint, enrol, enter, take_part, transfer
from tests.organisation.helpers import branch, change
from tests.support.cast import account, member, unit
from tests.support.days import ago, stop_clock
from xiqiao.calendar.models import Audience
from xiqiao.calendar.planning.invitations import invitations_of, join
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.core.clock import now, today
from xiqiao.core.roles import Role
from xiqiao.demo.township import Character, open_cast_account, units_by_short_name
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PostKind
from xiqiao.organisation.models import UnitKind

pytestmark = pytest.mark.usefixtures("context")
ESTATE = "樵园花园"
BOTH = ["东一", ESTATE]


def clerk_of(visitor, name):
    open_cast_account(Character("qiu", "邱文书", "", Role.RECORDER, name, name), units_by_short_name(), now())
    return visitor("qiu")


def list_path(event):
    return f"/calendar/events/{event.id}/replies"


def list_with_leave(name, host, **more):
    event = published(host, wants_reply=True, **more)
    excuse(event, name, "陪护家人")
    return list_path(event)


def chain_preview(clerk, event, name):
    page = clerk.open(list_path(event))
    (action,) = (form["action"] for form in page.document.forms if "text" in form["fields"])
    return clerk.submit(page, action, text=f"1. {name}")


def listed(host, **more):
    return {person.name for person in expected_people(published(host, **more))}


def test_participants_are_listed_only_by_their_branch_and_by_superiors_that_name_it():
    assert listed(ESTATE) == listed("樵园社区", audience=[ESTATE]) == {"冼婉仪"}
    assert listed("樵园社区") == set()
    assert listed("东二", audience=["东二", ESTATE], co_holders=[unit(ESTATE)]) == {"谭永福", "苏雪梅"}


def test_clerk_reads_a_leave_only_if_the_event_invites_the_participants_of_her_branch(visitor):
    take_part("温家兴")
    clerk = clerk_of(visitor, ESTATE)
    for host, plan, is_read in (
        (ESTATE, {}, True),
        ("西樵镇", {"audience": BOTH}, True),
        ("西樵镇", {"audience": BOTH, "kinds": ["committee_meeting"]}, False),
        ("西樵镇", {}, False),
        ("樵园社区", {}, False),
        ("东一", {"audience": BOTH, "co_holders": [unit(ESTATE)]}, False),
    ):
        page = clerk.open(list_with_leave("温家兴", host, **plan))
        assert ("温家兴" in page, "陪护家人" in page) == (is_read, is_read), (host, plan)


def test_clerk_reads_no_sign_up_of_a_participant_at_the_event_of_a_superior(visitor):
    event = published("西樵镇", audience=["西一", ESTATE], audience_kind=Audience.OPEN, co_holders=[unit(ESTATE)])
    sign_up(event, "冼婉仪")
    assert "冼婉仪" not in clerk_of(visitor, ESTATE).open(list_path(event))


def test_leave_from_an_event_of_the_town_reaches_the_community_but_no_other_branch(visitor):
    path = list_with_leave("冼婉仪", "西樵镇", audience=BOTH)
    assert "陪护家人" in clerk_of(visitor, "樵园社区").open(path)
    assert "冼婉仪" not in visitor("feng").open(path)


def test_leave_of_a_participant_is_not_copied_to_the_joint_day_of_another_branch():
    own = published(ESTATE, wants_reply=True)
    excuse(own, "冼婉仪")
    joint = published("东一", audience=BOTH, co_holders=[unit(ESTATE)], wants_reply=True)
    (invitation,) = invitations_of(joint)
    assert invitation.day_to_replace is own
    join(invitation, by=account("lin"), at=now())
    assert replies(loaded(joint.id)) == {}


def test_participants_are_invited_but_their_committee_is_expected(visitor):
    take_part("谭永福")
    appoint(member("冼婉仪"), PostKind.SECRETARY, "2026-06-01", ESTATE)
    for host, kind, count in (
        (ESTATE, "party_day", "2 通知"),
        ("樵园社区", "party_day", "2 通知"),
        (ESTATE, "committee_meeting", "1 应到"),
    ):
        path = list_path(published(host, audience=[ESTATE], kinds=[kind], wants_reply=False))
        assert count in visitor("zhou").open(path).words


def test_participant_stays_listed_after_a_transfer_but_not_after_death():
    take_part("谭永福", "苏雪梅")
    transfer(member("冼婉仪"), "东一")
    transfer(member("苏雪梅"), None, destination="外市")
    enter(member("谭永福"), FactKind.DIED, str(ago(1)))
    assert listed(ESTATE) == {"冼婉仪", "苏雪梅"}
    assert excuse(published(ESTATE, wants_reply=True), "苏雪梅").reason == "外出务工"


@pytest.mark.parametrize("kind", [FactKind.SUSPENDED, FactKind.LEFT_PARTY])
def test_sign_in_sheet_of_a_past_event_tells_of_no_later_suspension_or_expulsion(visitor, monkeypatch, kind):
    event = published(ESTATE)
    stop_clock(monkeypatch, event.starts_at + timedelta(days=3))
    enter(member("冼婉仪"), kind, ago(1).isoformat())
    sheet = clerk_of(visitor, ESTATE).open(f"/calendar/events/{event.id}/sign-in-sheet")
    assert ("冼婉仪" in sheet, member("冼婉仪").standing.label in sheet) == (True, False)


def test_sign_in_sheet_has_the_participants_but_not_the_former_members_of_the_branch(visitor):
    estate = branch("西苑", kind=UnitKind.RESIDENTIAL_BRANCH)
    enrol("陆阿金", short="西苑")
    transfer(member("陆阿金"), "西一", days=3)
    change(estate, is_functional=True, since=today(), basis="批复")
    take_part("麦小苗", short="西苑")
    sheet = clerk_of(visitor, "西苑").open(f"/calendar/events/{published('西苑').id}/sign-in-sheet")
    assert ("麦小苗" in sheet, "陆阿金" in sheet) == (True, False)


def test_branch_with_only_hosted_members_expects_nobody():
    branch("西二")
    enrol("杨流芳", short="西二", kind=FactKind.HOSTED)
    assert listed("西二") == set()


def test_chain_knows_hosted_members_only_for_the_host_and_if_the_event_is_for_them(visitor):
    guest = clerk_of(visitor, "东二")
    for clerk, plan, is_known in (
        (visitor("feng"), {}, True),
        (visitor("feng"), {"kinds": ["committee_meeting"]}, False),
        (guest, {"audience": ["东一", "东二"], "co_holders": [unit("东二")]}, False),
    ):
        page = chain_preview(clerk, published("东一", wants_reply=True, **plan), "周外来")
        assert ("没有这个名字" not in page) == is_known, plan


def test_chain_knows_no_participant_whom_the_event_does_not_list(visitor):
    take_part("何炳坤")
    transfer(member("何炳坤"), "西一", days=3)
    for name, host, plan in (
        ("冼婉仪", "樵园社区", {}),
        ("何炳坤", "东一", {"audience": BOTH, "co_holders": [unit(ESTATE)]}),
    ):
        assert "没有这个名字" in chain_preview(visitor("zhou"), published(host, wants_reply=True, **plan), name), name


def test_hosted_member_of_a_guest_branch_is_not_her_own_namesake_in_a_chain(visitor):
    enter(member("苏雪梅"), FactKind.HOSTED, "2026-05-01", place=unit("东一"))
    event = published("东一", wants_reply=True, audience=["东一", "东二"], co_holders=[unit("东二")])
    assert "请自己选" not in chain_preview(visitor("zhou"), event, "苏雪梅")


def test_guest_branch_reads_no_leave_of_another_guests_participant(visitor):
    guests = [unit("东一"), unit(ESTATE)]
    assert "冼婉仪" not in visitor("feng").open(
        list_with_leave("冼婉仪", "东二", audience=["东二", *BOTH], co_holders=guests)
    )


def test_sign_in_sheet_tells_namesakes_apart_without_their_month_of_birth(visitor):
    for year in (1960, 1990):
        enrol("张伟", short="东一", birth=f"{year}-05-01")
    words = visitor("feng").open(f"/calendar/events/{published().id}/sign-in-sheet").words
    assert ("张伟（年长）" in words, "张伟（年轻）" in words, "1960" in words) == (True, True, False)


@pytest.mark.parametrize(("audience", "named"), [(["樵东村"], "樵东村"), (["樵东村", "东二"], "西樵镇")])
def test_sign_in_sheet_names_the_one_village_for_which_the_office_planned(visitor, audience, named):
    event = published("西樵镇", kinds=("joint_meeting",), **invited("何炳坤") | {"audience": audience})
    assert f"单位 {unit(named).name} 时间" in visitor("zhou").open(f"/calendar/events/{event.id}/sign-in-sheet").words
