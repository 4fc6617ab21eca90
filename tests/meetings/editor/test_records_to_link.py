"""The form that begins the record of an event names the records that its page offers."""

import pytest

from tests.calendar.helpers import published
from tests.meetings.duties.helpers import bare, enable, final
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded, started
from tests.organisation.helpers import branch
from tests.support.cast import member, unit
from tests.support.database import count_of
from tests.support.days import ago
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.core.clock import now
from xiqiao.meetings.models import Meeting, MeetingState

OFFER = "已经另外记过的"


@pytest.fixture
def event_id(in_db):
    """A party day of 东二, one of the branches that the village's secretary looks after."""
    with in_db:
        bare()
        branch("东三", "樵东村", founded_on=ago(400))
        enable("东二", "东三", on=ago(200))
        return published("东二", ago(3), title="巡河").id


def from_dashboard(visitor):
    wen = Clerk(visitor("wen"), "/")
    return wen.open(*wen.tree.xpath("//a[contains(., '请记录：巡河')]/@href"))


def offers(clerk):
    return clerk.tree.xpath("//form[contains(@action, '/event/')]/@action")


@pytest.mark.parametrize(
    ("state", "path"), [(MeetingState.DRAFT, "/meetings/1/minutes"), (MeetingState.FINAL, "/meetings/1")]
)
def test_form_from_the_dashboard_links_a_record_of_another_day(visitor, in_db, event_id, state, path):
    with in_db:
        final("东二", ago(2), "party_day", state=state)
        final("东二", ago(2), "party_day", state=MeetingState.VOID)
        final("东二", ago(2), "members_meeting")
        final("东三", ago(2), "party_day")
    if state is MeetingState.DRAFT:
        wen = from_dashboard(visitor)
    else:  # a final record has met the duty, so the dashboard no longer asks
        wen = Clerk(visitor("wen"), f"/meetings/new?event={event_id}")
    assert wen.path == f"/meetings/new?event={event_id}"
    assert (
        offers(wen) == offers(Clerk(wen.visitor, f"/calendar/events/{event_id}")) == [f"/meetings/1/event/{event_id}"]
    )
    assert wen.press("是这一份").path == path
    assert in_db(lambda: (loaded(1).sitting.event_id, count_of(Meeting))) == (event_id, 4)
    assert "请记录：巡河" not in wen.open("/").page


def test_list_of_arrivals_offers_the_record_beside_its_own_button_to_begin_one(visitor, in_db):
    with in_db:
        event = published("东一", ago(3))
        arrive(event, member("李丽华"), by=None, at=now())
        event_id = event.id
    path = f"/calendar/events/{event_id}/replies"
    feng = Clerk(visitor("feng"), path)
    assert ("开始记录" in feng.offers(), offers(feng)) == (True, [])
    in_db(lambda: started(kinds=("party_day",), day=ago(2)).id)
    assert feng.open(path).press("是这一份").path == "/meetings/1/minutes"
    assert in_db(lambda: loaded(1).sitting.event_id) == event_id
    assert offers(feng.open(path)) == []


def test_offer_outlasts_a_refusal_and_may_be_ignored(visitor, in_db, event_id):
    assert OFFER not in from_dashboard(visitor).page
    in_db(lambda: final("东二", ago(2), "party_day", state=MeetingState.DRAFT).id)
    wen = from_dashboard(visitor).press("开始记录", text="沿河捡垃圾。", day=str(ago(2)))
    assert (wen.page.status, OFFER in wen.page, wen.value("text")) == (422, True, "沿河捡垃圾。")
    assert wen.press("开始记录", day=str(ago(3))).path == "/meetings/2/minutes"
    assert in_db(lambda: [loaded(key).sitting.event_id for key in (1, 2)]) == [None, event_id]


def test_form_of_a_joint_day_names_only_records_that_the_clerk_keeps(visitor, in_db):
    with in_db:
        event_id = published("东二", ago(3), co_holders=[unit("东一")]).id
        for name in ("东二", "东一"):
            final(name, ago(2), "party_day", state=MeetingState.DRAFT)
    feng = Clerk(visitor("feng"), f"/meetings/new?event={event_id}")
    assert (offers(feng), 'href="/meetings/1"' in feng.page) == ([f"/meetings/2/event/{event_id}"], False)
    assert offers(feng.open("/meetings/new")) == []
