"""Private words that corrections remove from final records in roundabout ways. The clerk closes each of them."""

from tests.calendar.helpers import edit, published
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.meetings.ready import page_called
from tests.readers.scene_records import begin, maker_for
from tests.support.days import ago
from xiqiao.calendar.events.actions import mark_held
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.attachments.actions import add_photographs, save_captions
from xiqiao.meetings.attendance.actions import AttendanceMark, mark_attendance
from xiqiao.meetings.attendance.models import AbsenceReason, Presence
from xiqiao.meetings.models import Task
from xiqiao.meetings.tasks.actions import correct_task, give_task

YES, NO = "是，只给本支部和党建办看", "不是，照旧可看"


def play(stage):
    moved_paragraph(stage)
    deletion_after_submission(stage)
    caption(stage)
    task(stage)
    facts(stage)
    held_event(stage)
    moved_note(stage)


def reopened(stage, days_ago, text="学习了文件。", add=lambda meeting, by: None):
    """Finalise a record with this text and whatever `add` gives it, reopen it, and return its id."""
    with stage.app.app_context():
        maker = maker_for("feng")
        (meeting,) = begin(maker, "党员大会", "members_meeting", days_ago, "学习")
        maker.attend(meeting, absence_rate=0)
        maker.write(meeting, text)
        add(meeting, maker.recorder)
        key = maker.finish(loaded(meeting.id)).id
        db.session.commit()
    stage.send("feng", f"/meetings/{key}/reopening", reason="更正")
    stage.watch(f"/meetings/{key}/versions/1")
    return key


def rewrite(stage, key, text):
    with stage.app.app_context():
        item_id = loaded(key).sitting.items[-1].id
    stage.send("feng", f"/meetings/{key}/minutes", **{f"item{item_id}-text": text})
    return Clerk(stage.visitor("feng"), f"/meetings/{key}/minutes")


def close_and_sign(stage, key):
    paper = Clerk(stage.visitor("feng"), f"/meetings/{key}/confirmation/paper").press(YES)
    assert paper.press("登记签字并定稿", signed_on=today()).path == f"/meetings/{key}"


def moved_paragraph(stage):
    words = stage.marker("moved-words.text")
    key = reopened(stage, 22, f"走访。{words}\n学习了文件。")
    rewrite(stage, key, f"学习了文件。\n走访。{words}").press("打印送签").press(NO)
    rewrite(stage, key, "学习了文件。\n走访。")
    close_and_sign(stage, key)


def deletion_after_submission(stage):
    words = stage.marker("submitted-words.text")
    key = reopened(stage, 23, f"修路用四万元。{words}")
    rewrite(stage, key, f"修路用六万元。{words}").press("提交主持人确认").press(NO)
    rewrite(stage, key, "修路用六万元。")
    close_and_sign(stage, key)


def caption(stage):
    def add(meeting, by):
        add_photographs(meeting, [page_called("慰问.jpg")], by=by, at=now())
        meeting.files[-1].words = stage.marker("closed-caption.words")

    key = reopened(stage, 24, add=add)
    with stage.app.app_context():
        save_captions(loaded(key), {loaded(key).files[-1].id: "慰问"}, by=maker_for("feng").recorder)
        db.session.commit()
    close_and_sign(stage, key)


def task(stage):
    def add(meeting, by):
        give_task(meeting, None, Task(text=stage.marker("closed-task.text"), owner_name="罗耀祥"), by=by, at=now())

    key = reopened(stage, 25, add=add)
    with stage.app.app_context():
        meeting = loaded(key)
        (given,) = meeting.tasks
        corrected = Task(text="看望家属", owner_name="罗耀祥", problem="")
        correct_task(given, corrected, version=given.version, by=maker_for("feng").recorder)
        db.session.commit()
    close_and_sign(stage, key)


def facts(stage):
    markers = stage.marked("closed-facts", "title", "place", "online", "observers")

    def add(meeting, by):
        for name, text in markers.items():
            setattr(meeting.sitting, name, text)
        db.session.flush()

    key = reopened(stage, 26, add=add)
    stage.send("feng", f"/meetings/{key}/minutes", title="党员大会", place="祠堂", online="", observers="")
    close_and_sign(stage, key)


def held_event(stage):
    with stage.app.app_context():
        event = published("东一", ago(27), kinds=("members_meeting",))
        edit(event, **stage.marked("corrected-event", "title", "place_words"))
        mark_held(event, by=maker_for("feng").recorder, at=now())
        path = f"/calendar/events/{event.id}/correction"
        db.session.commit()
    stage.send("feng", path, title="慰问党员", place_words="祠堂")


def moved_note(stage):
    """Move the note on an absence to the right member. Outsiders keep reading it in the present record alone."""
    note = stage.marker("moved-note.absence")

    def write_notes(meeting, *notes):
        lines = [line for line in meeting.attendance if line.is_expected and line.member_id != meeting.chair_id][-2:]
        pairs = zip(lines, notes, strict=True)
        marks = [AttendanceMark(line.member_id, Presence.ABSENT, AbsenceReason.ILLNESS, text) for line, text in pairs]
        mark_attendance(meeting, marks, by=maker_for("feng").recorder, at=now())

    key = reopened(stage, 28, add=lambda meeting, _: write_notes(meeting, note, ""))
    with stage.app.app_context():
        write_notes(loaded(key), "", note)
        db.session.commit()
    close_and_sign(stage, key)
    stage.assert_shown("feng", f"/meetings/{key}/versions/1", "moved-note.absence")
    assert note not in stage.visitor("ji").open(f"/meetings/{key}/versions/1")
