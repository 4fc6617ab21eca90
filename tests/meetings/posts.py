"""Valid form values for each address of a record that accepts POST."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from io import BytesIO
from typing import Any

from flask import url_for
from sqlalchemy import func, select

from tests.actions import give_task
from tests.cast import account
from tests.meetings.conftest import loaded, unit_named
from tests.meetings.ready import photograph, ready
from tests.meetings.votes import polled, voters
from tests.members.people import enrol
from tests.once import told_once
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.files.uploads import Received, inspect
from xiqiao.meetings.attachments import add_files
from xiqiao.meetings.models import Meeting, Task
from xiqiao.meetings.phone_uploads import open_upload
from xiqiao.meetings.snapshot import digest_now
from xiqiao.meetings.votes.assessments import fingerprint
from xiqiao.meetings.votes.deciding import take_vote

Fields = dict[str, Any]


@told_once(int)
def full_record() -> int:
    """Make a record that can be confirmed, with an empty item, a vote, a task, files and an outdated roll."""
    meeting = ready("东一", headings=["学习"], kinds=("members_meeting", "member_review"))
    take_vote(meeting, **polled(in_favour=len([line for line in voters(meeting) if line.was_there])), by=None)
    give_task(meeting, None, Task(text="把路量好", owner_name="冯月好"))
    enrol(f"黄示例{meeting.id}", short="东一")
    wen = account("wen")
    pages = [Received(f"{colour}.jpg", inspect(photograph(colour), "页.jpg")) for colour in ("red", "blue")]
    add_files(loaded(meeting.id), pages, by=wen, at=now())
    open_upload(meeting, by=wen, at=now())
    db.session.commit()
    return meeting.id


def said(meeting: Meeting) -> tuple[Any, ...]:
    """Return everything that a POST could change, and the length of the log."""
    return (digest_now(meeting), meeting.state, len(meeting.versions), db.session.scalar(select(func.count(Entry.seq))))


def of_sheet(meeting: Meeting) -> Fields:
    first = meeting.attendance[0].member_id
    return {"version": meeting.version, "act": "save", f"m{first}-presence": "absent", f"m{first}-note": "住院"}


def of_absences(meeting: Meeting) -> Fields:
    first = meeting.attendance[0].member_id
    return {"act": "rest", "ticked": first, f"m{first}-absence": "illness", "version": meeting.version}


def of_facts(meeting: Meeting) -> Fields:
    sitting = meeting.sitting
    return {
        "version": sitting.version,
        "title": "改了名的会",
        "kinds": [kind.id for kind in sitting.kinds],
        "day": str(meeting.day - timedelta(days=1)),
        "starts": "19:00",
        "ends": "20:00",
        "place": "祠堂",
        "chair_name": "何炳坤",
        "observers": "何站长",
        "act": "save",
    }


def of_item(meeting: Meeting) -> Fields:
    item = meeting.sitting.items[0]
    written = {
        "title": "学习",
        "presenter": "何站长",
        "text": "学了。",
        "points": "",
        "decision": "同意。",
        "version": item.version,
    }
    return {"act": "save", **{f"item{item.id}-{name}": value for name, value in written.items()}}


def of_vote(meeting: Meeting) -> Fields:
    there = len([line for line in voters(meeting) if line.was_there])
    return {
        "subject": "修桥",
        "method": "hands",
        "in_favour": there - 1,
        "against": 1,
        "dissent": "太贵",
        "version": meeting.votes[0].version,
    }


def of_assessment(meeting: Meeting) -> Fields:
    return {"seen": fingerprint(meeting.assessments), f"excellent_{voters(meeting)[0].member_id}": 1}


def of_confirmation(meeting: Meeting) -> Fields:
    return {"seen": digest_now(meeting), "signed_on": str(today())}


#: Functions that return form values, by endpoint. Each new address needs an entry.
POSTS: dict[str, Callable[[Meeting], Fields]] = {
    "attendance.sheet": of_sheet,
    "minutes.mark_absent": of_absences,
    "attendance.refresh": lambda _: {},
    "meeting.change_unit": lambda _: {"unit_id": unit_named("东二").id},
    "minutes.save_facts": of_facts,
    "minutes.add": lambda _: {"title": "其他"},
    "minutes.save": of_item,
    "minutes.move": lambda _: {"step": "down"},
    "minutes.remove": lambda _: {},
    "task.give": lambda _: {"text": "量路", "owner_name": "村外的人", "problem": "路不平"},
    "vote.take": of_vote,
    "vote.correct": of_vote,
    "vote.withdraw": of_vote,
    "vote_assessment.save": of_assessment,
    "attachment.add_file": lambda _: {"file": (BytesIO(photograph("green")), "第三页.jpg")},
    "attachment.move": lambda _: {"step": "down"},
    "attachment.remove": lambda _: {},
    "attachment.check": lambda _: {},
    "attachment_phone.issue": lambda _: {},
    "attachment_phone.close": lambda _: {},
    "transition.ask": lambda _: {},
    "transition.confirm": of_confirmation,
    "transition.confirm_paper": of_confirmation,
}
#: Addresses that only calculate.
STORES_NOTHING = {"vote.sentence"}
#: Actions on settled records.
OF_SETTLED = {"transition.archive", "transition.reopen", "transition.void", "transition.restore"}
#: Actions on records that wait for their chair (test_transition_views).
OF_AWAITING = {"transition.give_back"}
#: Actions that need an event (test_event_record_views).
OF_EVENTS = {"meeting.choose_event", "meeting.withdraw_event"}
#: Actions that need a proposal or a photograph (test_proposal_views, test_photograph_views).
OF_CONTENT = {
    "minutes.answer_proposal",
    "attachment_photograph.add",
    "attachment_photograph.save_words",
    "attachment.put_back",
}
#: Actions on records that are kept elsewhere (test_external_record_views).
OF_ENTRIES = {"external_entry.edit"}


def address(endpoint: str, meeting: Meeting) -> str:
    """Return the address of an endpoint for this record and its first item, vote or file."""
    ids = {
        "file_id": meeting.files[0].id,
        "item_id": meeting.sitting.items[0].id,
        "vote_id": meeting.votes[0].id,
        "decision": "voting.resolution",
    }
    wanted = {
        "attachment.move": ("file_id",),
        "attachment.remove": ("file_id",),
        "minutes.save": ("item_id",),
        "minutes.move": ("item_id",),
        "minutes.remove": ("item_id",),
        "vote.take": ("decision",),
        "vote.correct": ("vote_id",),
        "vote.withdraw": ("vote_id",),
    }
    return url_for(endpoint, meeting_id=meeting.id, **{name: ids[name] for name in wanted.get(endpoint, ())})


def sound_post(endpoint: str, key: int) -> tuple[str, Fields]:
    """Return address and form values of a valid POST to this record."""
    meeting = loaded(key)
    return address(endpoint, meeting), POSTS[endpoint](meeting)
