"""重新核对名册 carries corrected names and departures to every part of an open record."""

from tests.meetings.helpers import committed, started
from tests.meetings.ready import made_ready
from tests.meetings.votes.helpers import mark, polled
from tests.members.people import enrol
from tests.support.actions import confirm, give_task
from tests.support.cast import member, unit
from xiqiao.core.clock import today
from xiqiao.documents.blocks import text_of
from xiqiao.meetings.models import Task
from xiqiao.meetings.papers.assessments import grades_paper
from xiqiao.meetings.records.roll_refresh import pending_roll_changes, refresh_roll
from xiqiao.meetings.votes.actions import take_vote
from xiqiao.meetings.votes.assessments import (
    fingerprint,
    members_to_grade,
    save_assessment,
    uncounted_assessments_text,
)
from xiqiao.meetings.votes.models import Assessment, Grade
from xiqiao.meetings.votes.voting import CandidateResult
from xiqiao.meetings.workflow.content import content_of, record_of
from xiqiao.meetings.yearbook.figures import YearFigures
from xiqiao.members.facts import FactKind
from xiqiao.members.register.fact_queries import facts_of


def refreshed(meeting):
    assert pending_roll_changes(meeting)
    refresh_roll(meeting, by=None)
    meeting = committed(meeting)
    assert pending_roll_changes(meeting) == []
    return meeting


def grade_all(meeting):
    rows = [
        Assessment(member_id=line.member_id, grade=Grade.QUALIFIED) for line in members_to_grade(meeting.attendance)
    ]
    save_assessment(meeting, rows, seen=fingerprint(meeting.assessments), by=None)
    return committed(meeting)


def test_roll_refresh_updates_corrected_names_throughout_the_record(context):
    enrol("郭美玲子", short="东一")
    meeting = grade_all(made_ready(started(), chair="郭美玲", absent=0))
    meeting.sitting.items[-1].presenter = meeting.recorder_name = "郭美玲"
    meeting.recorder_id = meeting.chair_id
    mai = {"member_id": member("麦小苗").id, "person_name": "麦小苗", "subject": "麦小苗转为正式党员"}
    take_vote(meeting, **polled("confirmation", in_favour=10, introducers="郭美玲", **mai), is_early=True, by=None)
    candidates = [CandidateResult("郭美玲", 9), CandidateResult("郭美玲子", 8)]
    take_vote(meeting, **polled("election", seats=2, issued=9, returned=9, candidates=candidates), by=None)
    give_task(meeting, None, Task(text="由郭美玲负责张榜", owner_name="郭美玲、郭美玲子"))
    member("郭美玲").name, member("麦小苗").name = "郭梅玲", "麦晓苗"
    meeting = committed(meeting)
    expected = (
        str(content_of(meeting)).replace("郭美玲", "郭梅玲").replace("郭梅玲子", "郭美玲子").replace("麦小苗", "麦晓苗")
    )
    content = str(content_of(refreshed(meeting)))
    assert sorted(content) == sorted(expected), "the same content, in the order of the new roll"
    assert "当选 2 人（郭梅玲、郭美玲子）" in content


def test_roll_refresh_corrects_the_name_of_a_task_owner_outside_the_committee(context):
    meeting = started(kinds=("committee_meeting",))
    give_task(meeting, None, Task(text="张榜", owner_name="镇里小陈、黄国权、罗耀祥"))
    member("黄国权").name = "黄国泉"
    meeting = committed(meeting)
    refresh_roll(meeting, by=None)  # as after a corrected day: nobody has seen the guess yet
    meeting = committed(meeting)
    assert meeting.tasks[0].owner_name == "镇里小陈、黄国权、罗耀祥"
    assert pending_roll_changes(meeting) == ["黄国权改为黄国泉（原文不会跟着改）"]
    refresh_roll(meeting, by=None, takes_guesses=True)
    assert committed(meeting).tasks[0].owner_name == "镇里小陈、黄国泉、罗耀祥"


def test_roll_refresh_links_a_typed_name_to_a_member_renamed_to_match_it(context):
    meeting = started()
    meeting.chair_id, meeting.chair_name = None, "黄国泉"
    give_task(meeting, None, Task(text="张榜", owner_name="黄国泉"))
    member("黄国权").name = "黄国泉"
    meeting = refreshed(committed(meeting))
    assert [meeting.chair_id] == [owner.member_id for owner in meeting.tasks[0].owners] == [member("黄国泉").id]


def test_roll_of_a_talk_is_outdated_only_if_a_participant_was_renamed(context):
    meeting = mark(started(kinds=("talk",)))
    for line in meeting.attendance:
        line.presence = line.presence if line.name == "黄国权" else None
    member("黄国权").name, member("郭美玲").name = "黄国泉", "郭梅玲"
    assert pending_roll_changes(committed(meeting)) == ["黄国权改为黄国泉（原文不会跟着改）"]


def test_grade_is_not_counted_while_its_member_is_off_the_roll(context):
    meeting = grade_all(made_ready(started(kinds=("member_review",)), absent=0))
    stay = next(fact for fact in facts_of(member("黄国权").id) if fact.kind is FactKind.AFFILIATION)
    stay.until = stay.since
    meeting = grade_all(refreshed(committed(meeting)))
    assert uncounted_assessments_text(meeting).startswith("黄国权不是")
    paper = text_of(grades_paper(record_of(meeting, reads_criticism=True)).blocks)
    assert ("黄国权" in paper, "正式党员 8 人：优秀 0 人，合格 8 人" in paper) == (False, True)

    stay.until = None
    meeting = refreshed(committed(meeting))
    assert (len(content_of(meeting)["assessments"]), uncounted_assessments_text(meeting)) == (9, "")

    stay.until = stay.since
    confirm(refreshed(committed(meeting)))
    assert YearFigures(unit("东一"), meeting.day.year, today()).total.grades == {Grade.QUALIFIED: 8}
