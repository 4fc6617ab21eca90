"""草稿 → 待主持人确认 → 已定稿 → 已归档, or 作废: what is asked before each step, and what each step leaves behind."""

from datetime import date, timedelta

import pytest

from tests.actions import ask_confirmation, confirm, give_task, reopen, restore, start_record, usual, void
from tests.calendar.conftest import published
from tests.cast import account
from tests.meetings.conftest import ago, kinds_of, loaded, logged, outlined, started, task_given
from tests.meetings.duties import final
from tests.meetings.ready import finalised, made_ready, newest, ready
from tests.meetings.test_creation import turned_to
from tests.meetings.votes import polled, voters
from xiqiao.calendar.models import EventState
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text import day, moment
from xiqiao.meetings.attendance import AbsenceReason, Presence
from xiqiao.meetings.models import Confirmation, MeetingState, Sitting, Source, Task
from xiqiao.meetings.numbering import first_kind_id, numbers_of
from xiqiao.meetings.phone_uploads import open_upload
from xiqiao.meetings.readiness import finalising_errors
from xiqiao.meetings.records import Record, record_of
from xiqiao.meetings.snapshot import FIGURE_LABELS, content_in, content_of, is_unchanged
from xiqiao.meetings.tasks import close_task_unchecked, correct_task, reopen_task, withdraw_task
from xiqiao.meetings.transitions import archive, finalise_external, give_back
from xiqiao.meetings.votes.deciding import take_vote


@pytest.mark.parametrize(
    ("spoil", "words"),
    [
        (lambda m: setattr(m.sitting, "ends_at", None), "结束时间"),
        (lambda m: setattr(m.sitting, "place", ""), "地点"),
        (lambda m: setattr(m, "chair_name", ""), "主持人"),
        (lambda m: setattr(m, "recorder_name", ""), "记录人"),
        (lambda m: setattr(first_expected(m), "presence", None), "没有写明到会情况"),
        (lambda m: setattr(first_expected(m), "presence", Presence.ABSENT), "没有写明原因"),
        (lambda m: [setattr(i, name, "") for i in m.sitting.items for name in ("text", "points", "decision")], "议题"),
        (lambda m: setattr(m.sitting, "ends_at", now() + timedelta(hours=1)), "结束时间"),
    ],
)
def test_what_the_form_asks_for_must_be_there_before_anybody_is_asked_to_confirm(context, spoil, words):
    meeting = ready("东一")
    spoil(meeting)
    for action in (ask_confirmation, confirm, usual(finalise_external)):
        with pytest.raises(RuleBroken, match=words):
            action(meeting)
    assert (meeting.state, meeting.versions) == (MeetingState.DRAFT, [])


def first_expected(meeting):
    return next(line for line in meeting.attendance if line.is_expected)


def test_a_note_in_their_own_words_is_reason_enough(context):
    meeting = ready("东一")
    absent = next(line for line in meeting.attendance if line.presence is Presence.ABSENT)
    absent.absence, absent.note = None, "孙女摆酒"
    assert list(finalising_errors(meeting)) == []


def test_finalising_counts_the_people_and_freezes_what_is_written(context):
    meeting = ready("东一", absent=2)
    first, *_, last = (line for line in meeting.attendance if line.is_expected)
    first.arrived_minute, first.left_minute = 0, 1230
    last.made_up_on, last.made_up_how = date(2026, 1, 20), "送学"
    confirm(meeting)
    expected = [line for line in meeting.attendance if line.is_expected]
    assert (meeting.expected, meeting.present) == (len(expected), len(expected) - 2)
    assert meeting.entitled == len(voters(meeting))
    assert meeting.entitled_present == sum(line.was_there for line in voters(meeting))
    version = newest(meeting)
    assert is_unchanged(version)
    content = content_in(version)
    assert content["figures"] == {name: getattr(meeting, name) for name in FIGURE_LABELS}
    record = Record(content)
    assert record.begun == f"{moment(meeting.created_at)}，系统"
    assert record.present[0] == f"{first.name}（00:00到，20:30离开）"
    assert [absence.reason for absence in record.absent] == ["因病，住院", "因病，住院；2026年1月20日补课：送学"]
    assert (content["confirmation"]["how"], content["confirmation"]["signed_on"]) == ("主持人确认", None)
    assert (content["chair"]["name"], content["recorder"]["name"], content["number"]) == ("温家兴", "冯月好", 1)


def test_each_step_has_its_state_and_its_time_and_is_a_new_version_of_the_record(context):
    def refused(action, words, *args, **more):
        with pytest.raises(RuleBroken, match=words):
            action(*args, **more)

    meeting, one_day = ready("东一", title="甲"), timedelta(days=1)
    task, ends_at = give_task(meeting, None, Task(text="量路", owner_name="甲")), meeting.sitting.ends_at
    refused(usual(archive), "才能归档", meeting)
    refused(confirm, "才结束", meeting, at=ends_at - timedelta(seconds=1))
    for signed_on, words in ((None, "请填写"), (meeting.day - one_day, "早于"), (today() + one_day, "晚于")):
        refused(confirm, words, meeting, Confirmation.PAPER, signed_on=signed_on)
    meeting.source = Source.PLATFORM
    for action in (ask_confirmation, confirm):
        refused(action, "材料另存", meeting)
    meeting.source, meeting.return_note, version = Source.HERE, "改", meeting.version
    confirm(meeting, Confirmation.PAPER, signed_on=meeting.day, at=ends_at)
    signed_on = content_in(newest(meeting))["confirmation"]["signed_on"]
    assert (meeting.finalised_at, meeting.return_note, signed_on) == (ends_at, None, str(meeting.day))
    refused(withdraw_task, "已定稿", task, by=None)
    refused(correct_task, "已定稿", task, task, drawn_from=task.version, by=None)
    for step, *reason in (
        (usual(archive),),
        (reopen, "漏记"),
        (ask_confirmation,),
        (usual(give_back), "再改"),
        (void, "重复"),
    ):
        step(meeting, *reason, by=account("lin"))
    refused(usual(reopen_task), "已经作废", task, "再办")
    restore(meeting)
    assert (meeting.version, meeting.finalised_at, newest(meeting).reopen_reason) == (version + 7, None, "漏记")
    assert logged(
        *(
            f"meeting.{act}"
            for act in ("started", "finalised", "archived", "reopened", "awaiting", "voided", "restored")
        )
    ) == [
        f"开始记录会议 甲（{day(meeting.day)}）",
        f"会议记录 甲 定稿：第 1 版，主持人已在纸质签字，签字日期 {day(meeting.day)}，校验码 {newest(meeting).sha256}",
        "归档会议记录 甲",
        "重新打开会议记录 甲（第 1 版）：漏记",
        "提交会议记录 甲，请温家兴确认",
        "作废会议记录 甲：重复",
        "恢复作废的会议记录 甲",
    ]


def test_records_are_numbered_by_unit_year_and_first_kind_and_those_kept_elsewhere_fill_the_gaps(context):
    first, last = date(2025, 1, 1), date(2025, 12, 31)
    meetings = [
        final("东一", last, "members_meeting", "party_lecture"),
        final("东一", last, number=2),
        final("东一", first),
        final("东一", last, "party_lecture"),
        final("东二", last),
        final("东一", date(2026, 1, 1)),
        final("东一", last, state=MeetingState.DRAFT, number=2),
        final("东二", last, number=5),
        final("东二", first, state=MeetingState.DRAFT),
    ]
    assert [*numbers_of(meetings).values()] == [3, 2, 1, 1, 1, 1, 4, 5, 6]
    assert numbers_of(meetings[:1]) == {1: 3}
    assert first_kind_id(loaded(1).sitting.kinds) == kinds_of("members_meeting")[0].id


def test_a_number_goes_with_its_record_and_that_of_a_void_one_with_its_paper(context):
    on = date(2025, 11, 25)
    first = finalised("东一", day=on)
    reopen(first, "漏记一项")
    second = finalised("东一", day=on - timedelta(days=1))
    confirm(first)
    assert (first.number, second.number) == (1, 2)
    void(second, "重复")
    drafts = [started("东一", day=on, starts=starts) for starts in ("19:30", "09:00")]
    assert [*numbers_of(drafts).values()] == [4, 3]
    assert record_of(drafts[0], reads_criticism=True).ordinal == "2025年第3次", "nobody has it yet"


def test_the_event_that_was_planned_is_over_with_its_record(context):
    event = published("东一")
    meeting, beside = started("东一"), final("东二", today())
    final("西一", today())
    for record in (meeting, loaded(beside.id)):
        db.session.get(Sitting, record.sitting_id).event_id = event.id
    confirm(made_ready(loaded(meeting.id)))
    states = []
    for step, record, *reason in (
        (void, meeting, "重复"),
        (void, beside, "重复"),
        (restore, beside),
        (void, beside, "又"),
    ):
        states.append(event.state)
        whole = loaded(record.id)
        db.session.refresh(event, ["unit"])
        step(whole, *reason)
    assert [state is EventState.HELD for state in (*states, event.state)] == [True, True, False, True, False]
    start_record(outlined(), event=event)
    with pytest.raises(RuleBroken, match="已经有这次活动的记录"):
        restore(loaded(meeting.id))
    event.state, event.reason = EventState.CANCELLED, "台风"
    restore(loaded(beside.id))
    assert event.state is EventState.CANCELLED


def test_a_record_that_was_declared_void_by_mistake_stands_again_as_it_stood(context):
    other = task_given("东二")
    void(loaded(other.meeting_id), "重复")
    meeting = ready("东一", kinds=("committee_meeting",))
    open_task, done = (give_task(meeting, None, Task(text=text, owner_name="村外的人")) for text in ("量路", "买灯"))
    close_task_unchecked(done, "买好了", by=None, at=now())
    kept = give_task(
        started("东一", kinds=("committee_meeting",), title="另一次"), None, Task(text="修门", owner_name="甲")
    )
    later = started("东一", kinds=("committee_meeting",), day=ago(1))
    meeting = loaded(meeting.id)
    for state, reason in ((MeetingState.DRAFT, "记录作废"), (MeetingState.FINAL, "记录定稿")):
        upload = open_upload(meeting, by=account("feng"), at=now())
        if state is MeetingState.FINAL:
            confirm(meeting)
        before = content_of(meeting)
        void(meeting, "看错了行")
        assert (open_task.closed_on, upload.closed_because) == (today(), reason)
        restore(meeting)
        db.session.commit()
        meeting = loaded(meeting.id)
        assert (meeting.state, meeting.void_reason, meeting.voided_at) == (state, "", None)
        assert content_of(meeting) == before
        assert (open_task.closed_on, done.closing_note) == (None, "买好了")
        assert (other.is_void, open_task.is_void) == (True, False)
    with pytest.raises(RuleBroken, match="没有作废"):
        restore(meeting)
    assert loaded(later.id).sitting.items[0].followed == [kept], "tasks of a void record leave later agendas"


def test_a_talk_is_final_with_the_few_who_are_marked_and_has_the_whole_roll_again_once_it_is_reopened(context):
    talk = ready("东一", kinds=("talk",))
    for line in talk.attendance[2:]:
        line.presence, line.absence, line.note = None, None, ""
    names = [line.name for line in talk.attendance]
    confirm(talk)
    assert (talk.expected, talk.present, len(talk.attendance), len(content_in(newest(talk))["roll"])) == (2,) * 4
    reopen(talk, "漏记一人")
    db.session.commit()
    lines = loaded(talk.id).attendance
    assert [line.name for line in lines] == names
    assert [line.name for line in lines if line.was_there] == names[:2]


def test_a_record_whose_vote_counted_others_than_are_marked_now_is_not_finalised(context):
    meeting = ready("东一", absent=0)
    vote = take_vote(meeting, **polled(in_favour=len(voters(meeting)), against=0, abstained=0), by=None)
    meeting = loaded(meeting.id)
    vote.minute = 1205
    assert content_of(meeting)["votes"][0]["at"] == "20:05"
    voters(meeting)[0].presence, voters(meeting)[0].absence = Presence.ABSENT, AbsenceReason.ILLNESS
    db.session.commit()
    ((sentence, part),) = finalising_errors(loaded(meeting.id))
    assert ("以后到会情况改过" in sentence, part) == (True, f"vote-{vote.id}")
    with pytest.raises(RuleBroken, match="到会情况改过"):
        confirm(loaded(meeting.id))


def test_a_record_that_moves_to_another_kind_leaves_its_number_and_gets_it_back(context):
    meeting = finalised("东一")
    reopen(meeting, "类别写错")
    turned_to(meeting, "party_day")
    assert finalised("东一", title="乙").number == 2
    turned_to(loaded(meeting.id), "members_meeting")
    assert meeting.number == 1
