"""Criticism is for the branch and the office: what came of it, and what was said at a vote on it, wherever it stands."""

import pytest

from tests.actions import close_task, confirm, give_task
from tests.meetings.conftest import committed, loaded, started
from tests.meetings.ready import made_ready, newest, ready
from tests.meetings.test_papers import words_of
from tests.meetings.test_papers_layouts import varied
from tests.meetings.votes import polled, voters
from xiqiao.core.db import db
from xiqiao.meetings.models import Task
from xiqiao.meetings.queries import sibling_records
from xiqiao.meetings.redaction import without_criticism
from xiqiao.meetings.snapshot import content_in, content_of
from xiqiao.meetings.task_queries import outcome_text
from xiqiao.meetings.votes.deciding import take_vote

CAME_OF_IT = "三月起不再迟到。"
DISSENT = "何某说张某总是迟到。"
DISSENT_OF_NO_ITEM = "张某说何某从不听人说话。"
#: The clerk of the branch, and 村（社区）审核人 outside it; test_policy.py tells who else may.
READS = [("feng", True), ("liang", False)]


def criticised(*units, is_criticism=True):
    """A meeting at which somebody was given something to mend."""
    meeting = ready(*(units or ("东一",)), kinds=("life_meeting",))
    item = meeting.sitting.items[-1]
    item.is_criticism = is_criticism
    give_task(meeting, item, Task(text="按时到会", owner_name="李丽华", problem="总是迟到"))
    db.session.commit()
    return meeting


def followed_up(*units, **more):
    """The next meeting, on whose agenda that stands; it was done on that day."""
    (task,) = criticised("东一", **more).tasks
    meeting = made_ready(started(*(units or ("东一",)), title="下一次党员大会"))
    meeting.sitting.items[0].text = "逐项说明了进展。"
    close_task(task, CAME_OF_IT, at=meeting.sitting.starts_at)
    return committed(meeting)


def voted_on():
    """Without an item a vote tells of criticism all the same, for that is what the meeting is held for."""
    meeting = loaded(criticised().id)
    there = len([line for line in voters(meeting) if line.was_there])
    for item_id, words in ((meeting.sitting.items[-1].id, DISSENT), (None, DISSENT_OF_NO_ITEM)):
        take_vote(meeting, **polled(in_favour=there, item_id=item_id, dissent=words), by=None)
    return committed(meeting)


def settled(meeting):
    confirm(meeting)
    return meeting


def everywhere(asked, key):
    """The record on its page, as it was finalised, on paper and as a Word file."""
    yield asked.open(f"/meetings/{key}").html
    for part in ("versions/1", "documents/print"):
        yield asked.open(f"/meetings/{key}/{part}").html
    yield words_of(asked.client.get(f"/meetings/{key}/documents/record.docx").data)


@pytest.mark.parametrize(("make", "said"), [(followed_up, [CAME_OF_IT]), (voted_on, [DISSENT, DISSENT_OF_NO_ITEM])])
def test_outside_the_branch_nobody_reads_it_on_page_print_or_document(visitor, in_db, make, said):
    key = in_db(lambda: settled(make()).id)
    for login, reads in READS:
        for number, text in enumerate(everywhere(visitor(login), key)):
            assert [words for words in said if words in text] == (said if reads else []), (login, number)


def test_what_came_of_other_tasks_is_read_by_all_who_read_the_record(visitor, in_db):
    key = in_db(lambda: settled(followed_up(is_criticism=False)).id)
    for login, _ in READS:
        assert all(CAME_OF_IT in text for text in everywhere(visitor(login), key)), login


def test_the_village_that_writes_in_a_draft_reads_neither_there(visitor, in_db):
    later, voted = in_db(lambda: followed_up().id), in_db(lambda: voted_on().id)
    vote = in_db(lambda: loaded(voted).votes[0].id)
    liang, feng = visitor("liang"), visitor("feng")
    assert CAME_OF_IT in feng.open(f"/meetings/{later}/minutes")
    assert CAME_OF_IT not in liang.open(f"/meetings/{later}/minutes")
    assert DISSENT in feng.open(f"/meetings/{voted}/votes/{vote}/edit")
    assert f"/votes/{vote}/edit" not in liang.open(f"/meetings/{voted}").html
    liang.open(f"/meetings/{voted}/votes/{vote}/edit", status=403)
    assert liang.post(f"/meetings/{voted}/votes/{vote}/edit", subject="x").status == 403


def test_a_joint_sitting_tells_no_other_branch_what_came_of_criticism(context, monkeypatch):
    meeting = followed_up("东一", "东二")
    (beside,) = sibling_records(meeting)
    other = loaded(beside.id)
    states = [content_of(each)["agenda"][0]["followed"][0]["state"] for each in (meeting, other)]
    assert states == [CAME_OF_IT, "已办结"]
    monkeypatch.setattr("xiqiao.meetings.task_queries.may", lambda *_: True)
    assert outcome_text(other.sitting.items[0].followed[0], other) == "已办结"


def test_what_was_finalised_before_tasks_said_where_they_came_from_withholds_them_all(context):
    content = content_in(newest(settled(followed_up(is_criticism=False))))
    del content["agenda"][0]["followed"][0]["is_criticism"]
    assert without_criticism(content)["agenda"][0]["followed"][0]["state"] == "已办结"
    for state in ("未完成", ""):
        content["agenda"][0]["followed"][0]["state"] = state
        assert without_criticism(content)["agenda"][0]["followed"][0]["state"] == state


@pytest.mark.parametrize(
    ("changes", "hidden"),
    [
        ({"item": {"is_criticism": True}}, [True, False, False]),
        ({"kinds": [{"key": "party_day", "name": ""}, {"key": "life_meeting", "name": ""}]}, [False, False, True]),
    ],
)
def test_only_problems_and_dissent_of_criticism_are_hidden_but_all_files(changes, hidden):
    """The rows are of the first item, of the second, and of none."""
    rows = [
        {"item_id": key, "problem": "迟到", "dissent": "太贵", "name": "何某", "words": "检讨"} for key in (1, 2, None)
    ]
    content = without_criticism(varied(**changes).content | {"tasks": rows, "votes": rows, "files": rows})
    for part, name in (("tasks", "problem"), ("votes", "dissent")):
        assert [not row[name] for row in content[part]] == hidden, part
    assert [(file["name"][:5], file["words"]) for file in content["files"]] == [(f"第 {n} 个", None) for n in "123"]
