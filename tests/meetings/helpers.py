"""Begin records and tasks, and load them anew."""

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm.attributes import instance_state

from tests.calendar.helpers import at
from tests.support.actions import give_task, start_record
from tests.support.cast import unit
from tests.support.days import ago
from tests.support.once import told_once
from xiqiao.calendar.models import Kind
from xiqiao.core.db import db
from xiqiao.meetings.models import Meeting, Task
from xiqiao.meetings.queries import TASK_ORIGIN, WHOLE, load_meeting
from xiqiao.meetings.records.creation import Outline


def kinds_of(*keys: str) -> list[Kind]:
    return list(db.session.scalars(select(Kind).where(Kind.key.in_(keys)).order_by(Kind.position)))


def loaded(key: int) -> Meeting:
    """Load a record anew, with all relations of its page."""
    db.session.flush()
    db.session.expire_all()
    meeting = load_meeting(key)
    for row in (meeting, meeting.sitting):
        instance_state(row).load_options = WHOLE  # for later refreshes
    return meeting


def committed(meeting: Meeting) -> Meeting:
    """Commit, and load the record anew."""
    key = meeting.id
    db.session.commit()
    return loaded(key)


def outlined(*units: str, kinds=("members_meeting",), day: date | None = None, starts="19:30", **more) -> Outline:
    """Return an outline with defaults: `outlined("东一", kinds=("party_lecture",), title="…")`."""
    day = day or ago(3)
    return Outline(
        **{
            "title": "十一月党员大会",
            "kinds": kinds_of(*kinds),
            "units": [unit(name) for name in units or ("东一",)],
            "starts_at": at(day, starts),
            "place": "东一党群服务站",
            **more,
        }
    )


@told_once(loaded, from_second=True)
def started(*units: str, **more) -> Meeting:
    """Begin a record, commit it, and return that of the first unit."""
    return committed(start_record(outlined(*units, **more))[0])


def task_given(*units: str, owner="村外的人", due: date | None = None, problem="", **more) -> Task:
    """Return a task of a new record with one item."""
    meeting = started(*units, **{"headings": ["修路"], **more})
    order = Task(text="把路量好", owner_name=owner, due_on=due, problem=problem)
    task = give_task(meeting, meeting.sitting.items[0], order)
    db.session.commit()
    return db.session.scalars(select(Task).where(Task.id == task.id).options(*TASK_ORIGIN)).one()
