"""Records of a 功能型 branch, which name and count only those who came."""

import pytest

from tests.calendar.answers import excuse
from tests.calendar.helpers import published
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import committed, loaded, outlined, started
from tests.meetings.ready import finalised, made_ready, ready
from tests.members.people import appoint, enrol, take_part
from tests.organisation.helpers import branch
from tests.support.actions import confirm, reopen, start_record
from tests.support.cast import account, member, unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.meetings.attendance.arrivals import event_records
from xiqiao.meetings.attendance.models import Presence
from xiqiao.meetings.models import Meeting
from xiqiao.meetings.record_page import absent_rows
from xiqiao.meetings.records.snapshot import content_in
from xiqiao.meetings.votes.display import attendance_sentence
from xiqiao.meetings.votes.rules import rule_at
from xiqiao.meetings.yearbook.content import Yearbook
from xiqiao.meetings.yearbook.papers import yearbook_papers
from xiqiao.members.models import PostKind

ESTATE = "樵园花园"
MINUTES = """樵园花园小区党支部主题党日记录
时间：2026年12月24日19:30-20:30
地点：议事亭
主持人：冼婉仪
记录人：谭永福
应到4人，实到3人，请假1人
参加人员：冼婉仪、谭永福、苏雪梅
一、商量电动车停放
大家查看了各栋楼道。"""


@pytest.mark.both_engines
def test_pasted_minutes_and_the_yearbook_count_and_name_those_who_came(visitor, in_db):
    with in_db:
        take_part("谭永福", "苏雪梅", "郭美玲")
        estate_id = unit(ESTATE).id
    zhou = Clerk(visitor("zhou"), f"/meetings/new?unit={estate_id}").paste(MINUTES).tick("主题党日")
    zhou.press("开始记录").press("都对").press("这 3 人参加").press("都没有")
    assert zhou.differences == []
    for page in (zhou.press("打印送签").page, zhou.open("/meetings/1").page):
        assert [text in page.words for text in ("参加 3 人", "郭美玲", "不计入应到")] == [True, False, False]
    with in_db:
        confirm(loaded(1))
    with in_db:
        assert (loaded(1).expected, loaded(1).present) == (None, 3)
        book = str(yearbook_papers(Yearbook(unit(ESTATE), 2026, today()), ""))
    assert [text in book for text in ("参加 3 人", "应到 0", "郭美玲")] == [True, False, True]
    assert "冼婉仪（" not in book
    assert "功能型党支部不计应开次数" in book
    assert "2018-07-01" not in book, "the day on which she joined the Party is for her own branch"


def test_participant_who_stayed_away_is_not_named_but_can_be_ticked_in_a_correction(context):
    take_part("谭永福")
    meeting = ready(ESTATE, chair="冼婉仪")
    (line,) = (line for line in meeting.attendance if line.name == "谭永福")
    line.presence = Presence.ABSENT
    assert absent_rows(meeting.attendance) == []
    assert [line["name"] for line in content_in(confirm(meeting))["roll"]] == ["冼婉仪"]
    reopen(committed(meeting), "漏了一人")
    assert len(committed(meeting).attendance) == 2


def test_record_of_a_superior_copies_the_leaves_of_members_but_not_of_participants(context):
    branch("园一", "樵园社区")
    enrol("陆阿金", short="园一")
    event = published("樵园社区", today(), audience=["园一", ESTATE], wants_reply=True)
    for name in ("陆阿金", "冼婉仪"):
        excuse(event, name, "值班")
    (meeting,) = start_record(outlined("樵园社区", day=today(), starts="14:30"), event=event, at=event.ends_at)
    assert {line.name: line.note for line in meeting.attendance} == {"陆阿金": "值班", "冼婉仪": ""}
    assert meeting.roll_figures["expected"] == 1


def test_committee_of_a_functional_branch_names_its_absentees(context):
    take_part("谭永福")
    appoint(member("冼婉仪"), PostKind.SECRETARY, "2026-06-01", ESTATE)
    appoint(member("谭永福"), PostKind.ORGANISATION_OFFICER, "2026-06-01", ESTATE)
    meeting = finalised(ESTATE, chair="冼婉仪", kinds=("committee_meeting",))
    assert (meeting.expected, meeting.present, [*dict(absent_rows(meeting.attendance))]) == (2, 1, ["谭永福"])


def test_vote_form_says_that_nobody_can_vote(context):
    meeting = started(ESTATE)
    sentence = attendance_sentence(meeting, rule_at(meeting, "voting.resolution").rule, None, minute=None)
    assert sentence == "这次会议的名册上没有可以表决的人，不能表决。"


def test_final_record_leaves_no_participant_to_tick_at_the_event(app, context):
    take_part("谭永福")
    event = published(ESTATE, ago(1))
    (meeting,) = start_record(outlined(ESTATE, day=ago(1), starts="14:30"), event=event, at=event.ends_at)
    meeting = made_ready(committed(meeting), "冼婉仪", 1)
    (line,) = (line for line in meeting.attendance if line.name == "谭永福")
    line.presence = None
    confirm(meeting)
    with app.test_request_context():
        (record,) = event_records(event, account("zhou"))
    assert record.expected_ids == {member("冼婉仪").id, member("谭永福").id}


def test_empty_roll_is_not_voluntary():
    assert not Meeting(attendance=[]).is_voluntary
