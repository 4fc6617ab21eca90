"""Guards on closed text and on the figures of a ballot."""

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.meetings.ready import ready
from tests.support.actions import confirm, reopen

REASON = "半年没有交思想汇报"
TALLIES = "/meetings/1/assessments"


def test_reason_of_a_record_with_criticism_stays_off_the_dashboard_of_the_village(visitor, in_db):
    in_db(lambda: confirm(ready("东二")))
    with in_db:
        meeting = loaded(1)
        reopen(meeting, REASON)
        meeting.sitting.items[-1].is_criticism = True
    dashboard = visitor("liang").open("/")
    assert ("重新打开：" in dashboard, REASON in dashboard) == (True, False)


def test_page_of_the_tallies_hides_closed_minutes_from_the_village(visitor, in_db):
    Clerk(visitor("feng"), "/meetings/new").paste(f"时间：2026年12月2日19:30\n{REASON}").tick("民主评议党员").press(
        "开始记录"
    )
    with in_db:
        loaded(1).sitting.minutes.is_criticism = True
    assert REASON in visitor("feng").open(TALLIES)
    assert REASON not in visitor("liang").open(TALLIES)


def test_returned_ballots_and_people_who_did_not_vote_cannot_exceed_those_present(visitor):
    feng = Clerk(visitor("feng"), "/meetings/new").paste("时间：2026年12月2日19:30\n一、商量修路").tick("支部党员大会")
    feng.press("开始记录").press("0 人", "attendance").press("党员大会决议", "voting")
    typed = {"subject": "修路", "method": "secret_ballot", "in_favour": "7", "issued": "9", "returned": "9"}
    assert "收回 9 张，加上未参加表决的 2 人" in feng.press("保存表决", not_voting="2", **typed).page
