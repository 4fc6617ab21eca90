"""选票 and 测评表 are printed before a meeting, with the names that stand for election in each round."""

from datetime import date
from urllib.parse import urlencode

from tests.calendar.helpers import published
from tests.meetings.papers.helpers import name_of
from tests.members.people import enrol
from tests.support.cast import account, unit
from tests.support.days import soon
from xiqiao.core.clock import today
from xiqiao.core.display.formatting import day
from xiqiao.organisation.actions import edit_unit

NAMES = {"names": "1. 罗耀祥\n2. 李 丽 华\n冯月好", "seats": "2", "subject": "选举支部委员会委员"}
DAY = soon(7)


def test_ballot_of_a_planned_election_lists_the_typed_candidates(visitor, hold):
    key, feng = hold(published, "东一", DAY, kinds=("members_meeting", "committee_election")), visitor("feng")
    url = f"/meetings/planned/{key}/ballot"
    assert f'href="{url}"' in feng.open(f"/calendar/events/{key}/replies").html
    blank = feng.open(url)
    assert "东一有选举权的 8 人。打印时" in blank
    assert "另选他人" not in blank
    page = feng.open(f"{url}?{urlencode(NAMES)}")
    assert (
        f"东一经济社支部委员会 {day(DAY)} 选举支部委员会委员，应选 2 名 候选人姓名 赞成 反对 弃权 罗耀祥 李丽华 冯月好 另选他人"
        in page.words
    )
    assert f"{url}.docx?names=" in page
    assert name_of(feng.client.get(f"{url}.docx", query_string=NAMES)) == f"空白选票 十二月主题党日 {DAY}.docx"
    for count in (30, 31):
        assert ("最多 30 人" in feng.open(f"{url}?names={'李某、' * count}")) is (count == 31)
    feng.open(f"/meetings/planned/{key}/record", status=404)


def test_assessment_sheet_uses_the_roll_and_unit_name_of_the_events_day(visitor, hold, in_db):
    key, feng = hold(published, "东一", DAY, kinds=("member_review",)), visitor("feng")
    replies = feng.open(f"/calendar/events/{key}/replies")
    assert (f'href="/meetings/planned/{key}/assessment"' in replies, "打印选票" in replies) == (True, False)
    with in_db:
        key = published("东一", date(2026, 6, 1), kinds=("member_review",)).id
        enrol("周后来", short="东一", since=str(today()))
        edit_unit(
            unit("东一"), name="新名", since=today(), basis="批复", version=unit("东一").version, by=account("lin")
        )
    page = feng.open(f"/meetings/planned/{key}/assessment")
    for words in ("东一应到 10 人。每名", "支部委员会 2026年6月", "预备党员不评定等次：麦小苗"):
        assert words in page.words
