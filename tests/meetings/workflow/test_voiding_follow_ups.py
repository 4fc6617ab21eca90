"""Voiding a record takes its tasks off later agendas, and the item too if nothing else is in it."""

from tests.meetings.helpers import committed, loaded, started, task_given
from tests.meetings.ready import a_vote, made_ready
from tests.support.actions import confirm, give_task, void
from tests.support.days import ago
from xiqiao.core.db import db
from xiqiao.meetings.models import FOLLOW_UP, Task


def setting(name, value):
    return lambda _meeting, item: setattr(item, name, value)


#: Changes to the later record, each of which keeps its item.
USES = {
    "text": setting("text", "都办好了。"),
    "title": setting("title", "上月的事"),
    "presenter": setting("presenter", "罗耀祥"),
    "unfinished": setting("is_unfinished", True),
    "criticism": setting("is_criticism", True),
    "task": lambda meeting, item: give_task(meeting, item, Task(text="再量一次", owner_name="村外的人")),
    "vote": lambda meeting, item: meeting.votes.append(a_vote(item_id=item.id)),
    "final": lambda meeting, _item: confirm(made_ready(meeting)),
}


def later_record(days_ago=2):
    meeting = started("东一", day=ago(days_ago), headings=["学习"])
    assert [item.title for item in meeting.sitting.items] == [FOLLOW_UP, "学习"]
    return meeting


def test_empty_item_leaves_an_open_record_and_a_used_one_stays(context):
    voided_id = task_given("东一", day=ago(30)).meeting_id
    ids = {}
    for days_ago, (name, use) in enumerate({"empty": lambda *_: None, **USES}.items(), 2):
        meeting = later_record(days_ago)
        ids[name] = meeting.id, meeting.sitting.items[0].id
        use(meeting, meeting.sitting.items[0])
        db.session.commit()
    void(loaded(voided_id), "记错了")
    db.session.commit()
    first_items = {name: (loaded(key).sitting.items[0], item_id) for name, (key, item_id) in ids.items()}
    assert {name for name, (item, item_id) in first_items.items() if item.id == item_id} == USES.keys()


def test_item_stays_with_the_task_of_another_record(context):
    voided_id = task_given("东一", day=ago(30)).meeting_id
    other_id = task_given("东一", day=ago(20)).id
    later_id = later_record().id
    void(loaded(voided_id), "记错了")
    assert [task.id for task in committed(loaded(later_id)).sitting.items[0].followed] == [other_id]
