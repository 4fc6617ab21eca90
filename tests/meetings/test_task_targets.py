"""What a task has become: chosen from what later features offer, kept by its title, and never promised before."""

import pytest

from tests.meetings.conftest import logged, task_given
from xiqiao.core.db import Reference, db
from xiqiao.meetings import task_targets
from xiqiao.meetings.models import Task
from xiqiao.meetings.task_targets import register_task_target

BRIDGE, ROAD = Reference("matter", 7, "修村口的桥"), Reference("matter", 8, "村道路灯")


class Matters:
    """As a feature to come will declare them: those of 东一, read by everybody but the member."""

    key, label = "matter", "重要事项"

    def targets_for(self, unit, person):
        return [BRIDGE, ROAD] if unit.short_name == "东一" else []

    def url(self, target, person):
        return f"/matters/{target.id}" if person.holds("recorder") else ""


@pytest.fixture
def matters(monkeypatch):
    monkeypatch.setattr(task_targets, "_target_kinds", {})
    register_task_target(Matters())


@pytest.fixture
def given(in_db):
    return in_db(lambda: task_given("东一", owner="何炳坤").id)


@pytest.fixture
def stored(in_db, given):
    return lambda: in_db(lambda: db.session.get_one(Task, given).target)


def test_the_recorder_says_which_matter_it_became(visitor, given, stored, matters, in_db):
    feng, address = visitor("feng"), f"/tasks/{given}/target"
    page = feng.open(f"/tasks/{given}")
    assert "重要事项：村道路灯" in page
    feng.submit(page, address, status=303, target="matter:7")
    assert stored() == BRIDGE
    page = feng.open(f"/tasks/{given}")
    assert '<dt>转为重要事项</dt><dd><a href="/matters/7">修村口的桥</a></dd>' in page
    assert page.form(address)["fields"]["target"] == "matter:7"
    seen = visitor("hebo").open(f"/tasks/{given}")
    assert "<dt>转为重要事项</dt><dd>修村口的桥</dd>" in seen, "the owner may not read the matter"
    assert address not in seen
    feng.submit(page, address, status=303, target="")
    assert stored() is None
    feng.fill_in(f"/tasks/{given}", address)
    assert in_db(lambda: logged("task.pointed")) == ["任务 把路量好 转为：修村口的桥", "任务 把路量好 转为：无"]


def test_what_is_not_offered_any_more_can_be_kept_and_the_second_to_save_is_told(
    visitor, given, stored, matters, monkeypatch
):
    feng, wen, address = visitor("feng"), visitor("wen"), f"/tasks/{given}/target"
    theirs = wen.open(f"/tasks/{given}")
    feng.fill_in(f"/tasks/{given}", address, target="matter:7")
    stale = wen.submit(theirs, address, status=409, target="matter:8")
    assert "重要事项：村道路灯" in stale
    assert stored() == BRIDGE
    monkeypatch.setattr(Matters, "targets_for", lambda *_: [ROAD])
    assert feng.open(f"/tasks/{given}").form(address)["fields"]["target"] == "matter:7"
    task_targets._target_kinds.clear()
    feng.fill_in(f"/tasks/{given}", address)
    assert stored() == BRIDGE
