"""A task is linked to the matter that it became."""

import pytest

from tests.meetings.helpers import task_given
from tests.support.cast import one
from tests.support.log import logged
from xiqiao.core.db import Reference
from xiqiao.meetings.models import Task
from xiqiao.meetings.tasks import targets as task_targets
from xiqiao.meetings.tasks.targets import register_task_target

BRIDGE, ROAD = Reference("matter", 7, "修村口的桥"), Reference("matter", 8, "村道路灯")
PAGE, TARGET = "/tasks/1", "/tasks/1/target"


class Matters:
    """Targets of another feature: two matters of 东一, which only recorders may open."""

    key, label = "matter", "重要事项"

    def targets_for(self, unit, person):
        return [BRIDGE, ROAD] if unit.short_name == "东一" else []

    def url(self, target, person):
        return f"/matters/{target.id}" if person.holds("recorder") else ""


@pytest.fixture(autouse=True)
def task_and_matters(monkeypatch, hold):
    hold(task_given, "东一", owner="何炳坤")
    monkeypatch.setattr(task_targets, "_target_kinds", {})
    register_task_target(Matters())


def stored_target():
    return one(Task).target


def test_recorder_can_link_a_task_to_a_matter(visitor, in_db):
    feng = visitor("feng")
    page = feng.open(PAGE)
    assert "重要事项：村道路灯" in page
    feng.submit(page, TARGET, status=303, target="matter:7")
    assert in_db(stored_target) == BRIDGE
    page = feng.open(PAGE)
    assert '<dt>转为重要事项</dt><dd><a href="/matters/7">修村口的桥</a></dd>' in page
    assert page.form(TARGET)["fields"]["target"] == "matter:7"
    seen = visitor("hebo").open(PAGE)
    assert "<dt>转为重要事项</dt><dd>修村口的桥</dd>" in seen, "the owner may not read the matter"
    assert TARGET not in seen
    feng.submit(page, TARGET, status=303, target="")
    assert in_db(stored_target) is None
    feng.fill_in(PAGE, TARGET)
    assert in_db(lambda: logged("task.pointed")) == [
        "冯月好任务 把路量好 转为：修村口的桥",
        "冯月好任务 把路量好 转为：无",
    ]


def test_task_stays_linked_to_its_matter_even_if_the_form_no_longer_offers_that_matter(visitor, in_db, monkeypatch):
    feng, wen = visitor("feng"), visitor("wen")
    theirs = wen.open(PAGE)
    feng.fill_in(PAGE, TARGET, target="matter:7")
    stale = wen.submit(theirs, TARGET, status=409, target="matter:8")
    assert "重要事项：村道路灯" in stale
    assert in_db(stored_target) == BRIDGE
    monkeypatch.setattr(Matters, "targets_for", lambda *_: [ROAD])
    assert feng.open(PAGE).form(TARGET)["fields"]["target"] == "matter:7"
    task_targets._target_kinds.clear()
    feng.fill_in(PAGE, TARGET)
    assert in_db(stored_target) == BRIDGE
