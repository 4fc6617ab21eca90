"""What other features are told of matters: a unit that was merged hands on what is open, and keeps what it has done."""

from functools import partial

import pytest
from sqlalchemy import select

from tests.matters.telling import (
    accepted,
    answered,
    done,
    dropped,
    load,
    planned,
    rated,
    refusal,
    reported,
    snapshot_today,
    taken_up_again,
    undone,
)
from tests.organisation.helpers import BASIS, branch, end
from tests.support.cast import account, unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.matters.holders import units_to_hand_to
from xiqiao.matters.hooks import MattersOnUnits, MatterTargets
from xiqiao.matters.models import Matter, MatterState, Satisfaction
from xiqiao.matters.projects.papers import project_cells
from xiqiao.matters.projects.rules import sheet_now
from xiqiao.matters.search_index import matter_differences
from xiqiao.organisation.actions import move_unit
from xiqiao.organisation.mergers import end_unit, undo_ending
from xiqiao.organisation.queries import town

pytestmark = pytest.mark.usefixtures("context")


@pytest.mark.both_engines
def test_unit_merger_moves_only_open_matters_to_the_successor():
    old, new = branch("西二"), unit("西一")
    own = reported(at="西二").id
    held = accepted(reported(at="西一"), to=old, by="lin").id
    closed = rated(done(accepted(reported(at="西二"))))
    project, paused = planned(to="西二").id, dropped(planned(to="西二", at="西二"))
    end_unit(old, new, on=today(), basis=BASIS, by=account("lin"))
    db.session.commit()
    assert (load(project).responsible, sheet_now(load(project)).unit) == (new, "西一")
    assert not list(matter_differences())
    assert (load(own).unit, load(own).holder) == (new, unit("樵西村"))
    assert (load(held).unit, load(held).holder) == (new, new)
    assert (load(closed.id).state, load(closed.id).unit) == (MatterState.DONE, old)
    taken_up_again(paused)
    assert paused.unit == paused.holder == paused.responsible == new


def restored(old):
    undo_ending(old, by=account("lin"), at=now())


def running_project():
    return planned([(90, "完工验收")], to="西二", at="西二")


def finished_project():
    return done(done(running_project()), by="lin", satisfaction=Satisfaction.SATISFIED)


def units_of(matter):
    matter = load(matter.id)
    return matter.unit, matter.former_unit_id, matter.holder, matter.responsible, sheet_now(matter).unit


def test_open_and_reopened_projects_keep_their_source_and_name_the_successor():
    old = branch("西二")
    running, paused, over, wrong = running_project(), dropped(running_project()), finished_project(), finished_project()
    end(old, unit("西一"))
    for project in (
        running,
        taken_up_again(load(paused.id)),
        taken_up_again(load(over.id)),
        undone(load(wrong.id), by="lin"),
    ):
        cells = project_cells(snapshot_today(load(project.id)))
        assert (cells["来源"][:2], cells["责任单位"]) == ("西二", "西一")
    assert not list(matter_differences())
    assert undone(load(over.id), by="lin").state is MatterState.DONE


def test_merger_does_not_keep_the_last_step_of_a_project_from_being_undone():
    old, project = branch("西二"), done(running_project())
    end(old, unit("西一"))
    assert undone(load(project.id), by="lin").holder == unit("西一")


def test_project_whose_plan_is_undone_after_a_merger_names_no_unit():
    old, project = branch("西二"), running_project()
    end(old, unit("西一"))
    project = undone(load(project.id), by="lin")
    assert (project.responsible, sheet_now(project).unit) == (None, "")


#: Pairs of a function that closes a matter of 西二, and one that opens it again.
REOPENINGS = {
    "finished": (lambda: rated(answered(at="西二")), taken_up_again),
    "rating undone": (lambda: rated(answered(at="西二"), by="lin"), partial(undone, by="lin")),
    "only held": (lambda: dropped(accepted(reported(at="西一"), to=unit("西二"), by="lin")), taken_up_again),
    "dropped project": (lambda: dropped(running_project()), taken_up_again),
    "finished project": (finished_project, taken_up_again),
}


@pytest.mark.parametrize("successor", ["西一", "东一", None])
def test_reopened_matters_return_when_the_end_of_their_unit_is_undone(successor):
    old = branch("西二")
    expected = {name: units_of(reopen(close())) for name, (close, reopen) in REOPENINGS.items()}
    for matter in db.session.scalars(select(Matter)).all():  # open matters would block a dissolution
        dropped(load(matter.id))
    matters = {name: close() for name, (close, _) in REOPENINGS.items()}
    end(old, successor and unit(successor))
    for name, (_, reopen) in REOPENINGS.items():
        assert old not in units_of(reopen(load(matters[name].id))), name
    restored(old)
    assert {name: units_of(matter) for name, matter in matters.items()} == expected
    assert not list(matter_differences())


def test_reopened_matter_goes_back_through_two_mergers():
    first, second, matter = branch("西二"), branch("西三"), dropped(reported(at="西二"))
    end(first, second)
    end(second, unit("西一"))
    assert taken_up_again(load(matter.id)).unit == unit("西一")
    restored(second)
    assert load(matter.id).unit == second


def test_town_undoes_a_direct_report_if_its_village_merges_with_the_handling_unit():
    """The neighbours had it to do, and are one with the village now: open or done, it is the town's again."""
    village, neighbours = unit("樵泰社区"), unit("山根社区")
    past = {"at": "樵泰社区", "is_direct": True}
    held = accepted(reported(**past), to=neighbours, by="lin").id
    over = dropped(accepted(reported(**past), to=neighbours, by="lin"))
    elsewhere = accepted(reported(is_direct=True, at="樵乐社区"), to=neighbours, by="lin").id
    end_unit(village, neighbours, on=today(), basis=BASIS, by=account("lin"))
    db.session.commit()
    assert [load(key).holder for key in (held, over.id, elsewhere)] == [town(), town(), neighbours]


@pytest.mark.both_engines
def test_unit_with_open_matters_cannot_be_dissolved():
    old = branch("西二")
    matter = done(done(planned(to="西二", at="樵东村"), ""), "")  # the office has it now, and they answer for it
    end = {"on": today(), "basis": BASIS, "by": account("lin")}
    matters = [matter, reported(at="西二"), accepted(reported(), old)]
    reported()
    assert "还有 3 件事" in refusal(end_unit, old, None, **end)
    list(map(dropped, matters))
    assert "还有 3 件事" in MattersOnUnits().why_not_end(old, ago(1)), "they began later"
    end_unit(old, None, **end)


def test_matter_reference_resolves_to_the_url_of_the_matter_page(app, person):
    with app.test_request_context():
        assert MatterTargets().url(reported().reference, person("wen")) == "/matters/1"


@pytest.mark.parametrize("days_ago", [0, 30], ids=["moved today", "move entered late"])
def test_direct_report_stays_hidden_from_the_village_that_its_branch_has_left(days_ago):
    matter, other = reported(is_direct=True, at="东一"), reported(is_direct=True, at="东二")
    move_unit(unit("东一"), unit("樵西村"), since=ago(days_ago), basis=BASIS, by=account("lin"))
    db.session.commit()
    villages = {unit("樵东村"), unit("樵西村")}
    assert villages & set(units_to_hand_to(load(matter.id))) == set()
    assert villages & set(units_to_hand_to(load(other.id))) == {unit("樵西村")}
    assert "不能再交给" in refusal(accepted, load(matter.id), to=unit("樵东村"), by="lin")
