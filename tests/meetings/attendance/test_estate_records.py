"""Guests, elections and officers in the records of a 功能型 branch."""

from datetime import date

from tests.meetings.helpers import committed, loaded, started
from tests.meetings.ready import newest, ready
from tests.members.people import appoint, enter, take_part
from tests.members.stays import ESTATE, outsider, staff, stop
from tests.organisation.helpers import branch
from tests.support.actions import ask_confirmation, confirm
from tests.support.cast import account, member, unit
from tests.support.days import ago
from xiqiao.core.clock import now
from xiqiao.core.roles import Role
from xiqiao.meetings.models import Confirmation
from xiqiao.meetings.papers.platform_fields import platform_fields
from xiqiao.meetings.records.display import Record
from xiqiao.meetings.records.snapshot import content_in, snapshot_of
from xiqiao.meetings.workflow.readiness import finalising_errors
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PostKind
from xiqiao.members.posts.holders import in_office
from xiqiao.organisation.models import UnitKind


def test_guests_are_named_apart_and_counted_nowhere(visitor, in_db):
    with in_db:
        take_part("谭永福", "苏雪梅")
        meeting = ready(ESTATE, chair="冼婉仪", kinds=("party_day",))
        meeting.sitting.observers = "居民代表12人"
        fields = platform_fields(Record(content_in(confirm(meeting))))
        assert (meeting.present, fields["实到人数"], fields["列席人员"]) == (3, "3", "居民代表12人")
        path = f"/meetings/{meeting.id}"
    zhou = visitor("zhou")
    for page in map(zhou.open, (path, f"{path}/documents/print")):
        assert ("参加 3 人" in page.words, "参加 4 人" in page.words) == (True, False), page
    assert "3 已定稿" in zhou.open("/meetings").words


def test_paper_without_guests_keeps_the_content_that_earlier_releases_printed(context):
    """Its digest tells whether a paper that is out for signing is still valid."""
    assert snapshot_of(ready(ESTATE, chair="冼婉仪"))["is_for_some"] is True


def test_only_an_ordinary_election_needs_a_counted_vote(context):
    kinds = ("members_meeting", "committee_election")
    estate, ordinary = ready(ESTATE, chair="冼婉仪", kinds=kinds), ready("东一", kinds=kinds)
    assert ("换届选举还没有登记选举结果。", "voting") in [*finalising_errors(ordinary)]
    assert [*finalising_errors(committed(estate))] == []
    assert confirm(committed(estate)).number == 1


def test_officer_who_stopped_is_not_expected_and_does_not_chair(context):
    take_part("谭永福", "苏雪梅")
    appoint(member("谭永福"), PostKind.SECRETARY, "2026-06-01", ESTATE)
    appoint(member("苏雪梅"), PostKind.ORGANISATION_OFFICER, "2026-06-01", ESTATE)
    assert started(ESTATE, day=ago(20)).chair_name == "谭永福"
    stop(member("谭永福"), until=ago(10))
    meeting = started(ESTATE, kinds=("committee_meeting",))
    assert [line.name for line in meeting.attendance] == ["苏雪梅"]
    assert "谭永福" not in (meeting.chair_name, started(ESTATE).chair_name)


def test_officer_acts_before_her_first_stay_but_not_between_two(context):
    officer = member("苏雪梅")
    appoint(officer, PostKind.SECRETARY, "2026-01-01", ESTATE)
    market = branch("商圈", kind=UnitKind.ENTERPRISE_BRANCH, is_functional=True)
    enter(officer, FactKind.PARTICIPATION, "2026-01-01", place=market)
    enter(officer, FactKind.PARTICIPATION, "2026-02-01", "2026-03-01", unit(ESTATE))
    enter(officer, FactKind.PARTICIPATION, "2026-05-01", place=unit(ESTATE))
    acts = [bool(in_office(unit(ESTATE), date(2026, month, 1))) for month in range(1, 6)]
    assert acts == [True, True, True, False, True]


def test_outsider_with_a_linked_account_confirms_as_the_chair(visitor, in_db):
    with in_db:
        chair = staff("lei", ESTATE, Role.SECRETARY, holder=outsider("雷永康"))
        chair.password_hash, chair.password_changed_at = account("zhou").password_hash, now()
        meeting = ready(ESTATE, chair="雷永康")
        ask_confirmation(meeting)
        meeting_id = meeting.id
    path = f"/meetings/{meeting_id}"
    lei = visitor("lei")
    page = lei.open(path)
    assert ("没有能登录的账号" in page, "同名" in page) == (False, False)
    lei.fill_in(f"{path}/confirmation")
    assert in_db(lambda: newest(loaded(meeting_id)).confirmation) is Confirmation.CHAIR
