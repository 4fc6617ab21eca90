"""A 换届 from the page of the election to the new 书记, with both meetings on one day."""

from datetime import date

import pytest
from lxml import etree

from tests.meetings.editor.clerk import Clerk, minutes, pressed_once
from tests.meetings.helpers import loaded
from tests.members.people import enter
from tests.support.actions import confirm
from tests.support.cast import member, unit
from xiqiao.core.clock import today
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.records.roll_refresh import pending_roll_changes
from xiqiao.meetings.votes.models import names_elected
from xiqiao.members.facts import FactKind, LeftOutClass, LeftOutScope
from xiqiao.members.posts.holders import posts_held

DAY = "2026-12-21"
INVALID = "到会人数不够，选举无效"


def begun(visitor, name, kind, chair):
    feng = Clerk(visitor("feng"), "/").press("记录会议").paste(minutes(name)).tick(kind).press("开始记录")
    return feng.choose("place", "东一文化室").choose("chair", chair).choose("recorder", "冯月好")


@pressed_once("feng")
def elected(visitor):
    feng = begun(visitor, "election-left-out", "换届选举", "温家兴")
    feng.absent("黄国权", "外出务工").absent("潘秀珍", "因病").press("2 人", "attendance")
    feng.press("填写", "voting")
    assert "不计入应到会人数" in feng.page
    return feng.press("保存表决").press("此外都没有", "voting")


@pytest.fixture
def election(visitor):
    """Return the clerk at an election that 6 of 8 electors attended."""
    return elected(visitor)


def register(feng, **typed):
    """Press the button 登记 of a form of the register, whose links begin with the same word."""
    etree.strip_tags(feng.tree, "a")
    return feng.press("登记", **typed)


def leave_out(feng, name):
    feng.press(f"登记不计入应到：{name}", "left-out")
    register(feng, left_out_class="bedridden", left_out_scope="election", consent_on=DAY, approval_on=DAY)
    feng.press(f"本次大会在选举前已通过：{name}", "left-out")


def first_meeting(visitor):
    feng = begun(visitor, "new-committee", "支委会", "郭美玲").press("0 人", "attendance")
    return feng.press(("记入表决", "记为"), "voting", subject="选举支部书记").press("此外都没有", "voting")


def posts(in_db):
    return in_db(lambda: {(post.member.name, post.kind.label) for post in posts_held(unit("东一").id, today())})


def test_minutes_that_name_winners_of_an_invalid_election_get_a_warning(election):
    assert "再勾上“支部党员大会”" in election.page
    [difference] = election.press("登记纸质签字").differences
    assert "郭美玲、李丽华、温家兴当选" in difference
    assert INVALID in difference
    assert "登记不计入应到：黄国权" in election.offers("left-out")
    assert "已定稿" in election.press("记录无误").press("登记纸质签字").press("登记签字并定稿").page


def test_members_left_out_of_an_election_do_not_count_toward_its_quorum(election, in_db):
    leave_out(election, "黄国权")
    leave_out(election, "潘秀珍")
    with in_db:
        meeting = loaded(1)
        [vote] = meeting.votes
        assert (vote.entitled, vote.present, names_elected([vote])) == (6, 6, ["郭美玲", "李丽华", "温家兴"])
        assert sum(line.is_entitled for line in meeting.attendance) == 9, "other votes count them"
        assert pending_roll_changes(meeting) == []
    election.press("改为仍计入：黄国权").press("改为仍计入：潘秀珍")
    assert INVALID in election.page


def test_new_term_is_filled_with_a_name_that_was_corrected_after_the_election(election, in_db):
    leave_out(election, "黄国权")
    leave_out(election, "潘秀珍")
    election.press("登记纸质签字").press("登记签字并定稿")
    in_db(lambda: setattr(member("郭美玲"), "name", "郭美琳"))
    register(election.open("/meetings/1").press("郭美玲、李丽华、温家兴当选"))
    assert ("郭美琳", "委员") in posts(in_db)


def test_final_paper_names_the_members_left_out_of_the_election(election):
    leave_out(election, "黄国权")
    election.press("登记纸质签字").press("登记签字并定稿").open("/meetings/1/documents/print")
    assert "黄国权：外出务工；本次大会在选举前通过，选举时不计入应到" in election.page
    assert election.page.html.count("选举时不计入应到") == 1
    for page in (election.page, election.visitor.open("/meetings/1/documents/votes/1")):
        assert "关树根、黄国权" in page, "the register has left out the first"
    assert "卧床" not in page


@pytest.mark.parametrize(
    ("since", "consent_on"), [(DAY, None), (DAY, date(2026, 12, 22)), ("2026-12-22", date(2026, 12, 1))]
)
def test_leaving_a_member_out_of_the_quorum_requires_approval_by_the_meeting_day(election, in_db, since, consent_on):
    ground = {"left_out_class": LeftOutClass.LONG_AWAY, "left_out_scope": LeftOutScope.ELECTION}
    member_id = in_db(
        lambda: enter(member("黄国权"), FactKind.LEFT_OUT, since, consent_on=consent_on, **ground).member_id
    )
    assert "更正登记：黄国权" in election.open("/meetings/1/minutes").offers("left-out")
    election.visitor.post("/meetings/1/answers", question="left_out", value=member_id)
    assert in_db(lambda: (loaded(1).left_out_ids, loaded(1).votes[0].entitled)) == (None, 8)


def test_committee_record_cannot_be_finalised_until_the_elected_secretary_is_on_its_roll(visitor, in_db):
    feng = first_meeting(visitor)
    assert "当选的郭美玲不在这次支委会的名册上" in feng.page
    with in_db, pytest.raises(RuleBroken, match="当选的郭美玲不在"):
        confirm(loaded(1))

    register(feng.press("登记换届"), began_on=DAY, basis="党员大会")
    assert posts(in_db) == {("郭美玲", "委员"), ("李丽华", "宣传委员"), ("温家兴", "委员")}
    feng.press("重新核对名册").open("/meetings/1/minutes").press("0 人", "attendance")
    feng.press("更正", "voting").press("保存更正").press("登记纸质签字").press("登记签字并定稿")
    with in_db:
        meeting = loaded(1)
        assert (meeting.is_settled, meeting.chair_id) == (True, member("郭美玲").id)
        assert {line.name for line in meeting.attendance} == {"郭美玲", "李丽华", "温家兴"}

    register(feng.press("郭美玲当选"))
    assert ("郭美玲", "书记") in posts(in_db)


def test_committee_record_asks_the_user_to_register_the_newly_elected_committee(election, visitor):
    leave_out(election, "黄国权")
    feng = first_meeting(visitor)
    assert "2026年12月21日选出的新一届还没有登记" in feng.page
    feng.press("登记换届")
    assert (feng.value("secretary"), feng.value("committee_member")) == ("", "郭美玲、温家兴")
    assert "名册有变化：加入郭美玲；去掉罗耀祥" in register(feng).page


def test_one_ballot_for_both_officers_leads_to_both_posts(election, visitor, in_db):
    leave_out(election, "黄国权")
    election.press("登记纸质签字").press("登记签字并定稿")
    register(election.press("郭美玲、李丽华、温家兴当选"))
    text = (
        f"时间：{DAY}\n地点：村部\n主持人：郭美玲\n记录人：李丽华\n应到3人，实到3人。\n"
        "一、以无记名投票方式等额选举书记、副书记。郭美玲得3票，当选书记；温家兴得3票，当选副书记。"
    )
    feng = Clerk(visitor("feng"), "/meetings/new").paste(text).tick("支委会").press("开始记录").press("都对")
    feng.press("填写", "voting").press("保存表决", seats="2", candidates="郭美玲 3\n温家兴 3")
    feng.press("此外都没有").press("登记纸质签字").press("登记签字并定稿")
    for name, kind in (("郭美玲", "secretary"), ("温家兴", "deputy_secretary")):
        register(feng.open("/meetings/2").press(f"{name}当选"), kind=kind)
    assert {("郭美玲", "书记"), ("温家兴", "副书记")} <= posts(in_db)
    assert not [offer for offer in feng.open("/meetings/2").offers() if "登记任职" in offer]


def test_refusal_names_the_member_who_voted_although_left_out(visitor, in_db):
    feng = begun(visitor, "left-out-member-votes", "换届选举", "温家兴").press("0 人", "attendance")
    assert "8 人。关树根到会了，但登记为" in feng.press("填写", "voting").press("保存表决").page
    feng.open("/meetings/1/minutes").press("更正登记：关树根").press(
        ("保存", "更正"), until="2026-12-23", reason="已能到会"
    )
    feng.press("重新核对名册").open("/meetings/1/minutes").press(("记入表决", "记为"), "voting")
    assert in_db(lambda: (loaded(1).votes[0].present, loaded(1).votes[0].issued)) == (9, 9)
