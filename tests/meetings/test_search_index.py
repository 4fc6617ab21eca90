"""The index follows every change at every moment, and is verified and rebuilt."""

import pytest
from sqlalchemy import text

from tests.actions import give_task
from tests.meetings.ready import a_vote
from tests.meetings.searching import hit_kinds, items_found, written
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.models import AgendaItem, Sitting, Task
from xiqiao.meetings.search_index import differences, indexed_at_once
from xiqiao.meetings.tasks import note_progress

pytestmark = pytest.mark.both_engines


def test_the_index_follows_every_change_in_the_same_transaction(start, person):
    meeting = start("东一")
    (item,) = written(meeting, "修路", presenter="何某", points="太窄", decision="同意")
    who = person("feng")
    item.text = "架桥"
    db.session.flush()
    assert (hit_kinds(who, "修路"), hit_kinds(who, "架桥 何某 太窄 同意")) == ([], ["议题"])
    db.session.rollback()
    assert (hit_kinds(who, "修路"), hit_kinds(who, "架桥")) == (["议题"], [])
    sitting = db.session.get(Sitting, meeting.sitting_id)
    sitting.title, sitting.place, sitting.observers = "改了名称的会", "祠堂", "何站长"
    db.session.commit()
    assert hit_kinds(who, "改了名称 祠堂 站长") == ["名称、地点和列席"]
    db.session.delete(db.session.get(AgendaItem, item.id))
    db.session.commit()
    assert hit_kinds(who, "修路") == []
    assert list(differences()) == []


def test_many_records_can_be_indexed_at_once(start, person):
    meeting, who = start("东一"), person("feng")
    with indexed_at_once():
        (item,) = written(meeting, "修路")
        assert items_found(who, "修路") == []
        item.text = "架桥"
    assert (items_found(who, "修路"), items_found(who, "架桥")) == ([], [item.id])
    assert list(differences()) == []


def run(app, command: str):
    """`xiqiao search …`, in a transaction of its own."""
    db.session.rollback()
    answer = app.test_cli_runner().invoke(args=["search", command])
    db.session.rollback()
    return answer


def test_verify_tells_what_differs_and_rebuild_mends_it(start, person, app):
    meeting = start("东一")
    first, second, third = written(meeting, "修路", "架桥", "植树")
    vote = a_vote(meeting_id=meeting.id)
    db.session.add(vote)
    task = give_task(meeting, None, Task(text="量路", owner_name="某人"))
    note_progress(task, "已量", by=person("feng"), at=now())
    db.session.commit()
    for statement in (
        f"UPDATE agenda_item SET text = '修桥' WHERE id = {first.id}",
        f"DELETE FROM search_passage WHERE item_id = {second.id}",
        f"UPDATE search_passage SET is_criticism = (1 = 1) WHERE item_id = {third.id}",
        f"UPDATE vote SET subject = '修路' WHERE id = {vote.id}",
        "DELETE FROM search_passage WHERE note_id IS NOT NULL",
    ):
        db.session.execute(text(statement))
    db.session.commit()
    answer = run(app, "verify")
    assert answer.exit_code == 1
    for item, words in ((first, "不一致"), (second, "没有收录"), (third, "不一致")):
        assert any(f"议题 {item.id}" in line and words in line for line in answer.output.splitlines())
    assert f"表决 {vote.id}收录的内容与记录不一致" in answer.output
    assert "任务进展 1没有收录" in answer.output
    assert run(app, "rebuild").exit_code == 0
    assert run(app, "verify").output == "检索与记录一致。\n"
    assert [hit_kinds(person("feng"), words) for words in ("修桥", "架桥", "植树")] == [["议题"]] * 3
