"""What other features are told of matters: a unit that was merged hands on what is open, and keeps what it has done."""

import pytest

from tests.matters.telling import (
    accepted,
    done,
    dropped,
    edit,
    load,
    planned,
    rated,
    refusal,
    reported,
    snapshot_today,
    taken_up_again,
)
from tests.organisation.helpers import BASIS, branch
from tests.support.cast import account, unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.matters.holders import units_to_hand_to
from xiqiao.matters.hooks import MattersOnUnits, MatterTargets
from xiqiao.matters.models import MatterState
from xiqiao.matters.projects.actions import take_up_again
from xiqiao.matters.projects.papers import project_cells
from xiqiao.matters.projects.rules import sheet_now
from xiqiao.matters.search_index import matter_differences
from xiqiao.organisation.actions import move_unit
from xiqiao.organisation.mergers import end_unit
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


def test_open_and_reopened_projects_keep_their_source_and_name_the_successor():
    old = branch("西二")
    running, paused = planned(to="西二", at="西二"), dropped(planned(to="西二", at="西二"))
    end_unit(old, unit("西一"), on=today(), basis=BASIS, by=account("lin"))
    db.session.commit()
    take_up_again(paused, "接着办", edit(paused))
    for project in (running, paused):
        cells = project_cells(snapshot_today(load(project.id)))
        assert (cells["来源"][:2], cells["责任单位"]) == ("西二", "西一")
    assert not list(matter_differences())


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
