"""Joined reports form a flat group, also those that were stored as chains."""

from runpy import run_path

import pytest
from sqlalchemy import text, update

from tests.matters.telling import accepted, done, edit, joined, load, proposed, rated, reported
from tests.support.cast import account, unit
from xiqiao.config import ROOT
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.matters.calls import reports_to_call
from xiqiao.matters.models import Matter, MatterState, Report, Satisfaction, Step
from xiqiao.matters.reports.forgetting import forget_reporters
from xiqiao.matters.reports.joining import join_public_report, separate
from xiqiao.matters.workflow.closing import rate
from xiqiao.operations.repairs import repair_stored_data

(MIGRATION,) = (ROOT / "xiqiao/migrations/versions").glob("*_reports_follow_projects.py")


def joined_twice():
    first, middle, last = (accepted(reported()).id for _ in range(3))
    joined(load(first), load(middle))
    joined(load(middle), load(last))
    return first, middle, last


def part(key):
    separate(load(key), edit(load(key)))


def test_report_that_came_along_is_called_and_leaves_with_the_one_that_brought_it(context):
    first, middle, last = joined_twice()
    assert [report.matter_id for report in reports_to_call(load(last))] == [first, middle, last]
    part(middle)
    assert [load(key).joined_to_id for key in (first, middle, last)] == [middle, None, None]


def test_report_that_was_joined_again_by_itself_stays_in_the_group(context):
    first, middle, last = joined_twice()
    part(first)
    joined(load(first), load(last))
    part(middle)
    assert load(first).joined_to_id == last


def test_erasure_finds_the_name_in_a_report_that_she_has_left(context):
    hebo, target = account("hebo"), accepted(reported())
    own = reported(name="", account=hebo)
    join_public_report(own, target.id, by=hebo, at=now())
    joined(load(target.id), accepted(reported()))
    part(own.id)
    assert hebo.name in {step.by_name for step in load(target.id).steps}
    forget_reporters([load(own.id)], why="本人要求", by=None)
    assert hebo.name not in {step.by_name for step in load(target.id).steps}


@pytest.mark.long
@pytest.mark.both_engines
def test_upgrade_flattens_chains_and_stores_project_answerer_and_calls(context):
    first, middle, last = joined_twice()
    project = proposed(load(last))
    done(load(last))
    rate(load(last), Satisfaction.SATISFIED, "", own_matter=load(middle), edit=edit(load(last), None))
    rate(load(last), Satisfaction.SATISFIED, "", own_matter=load(last), edit=edit(load(last), None))
    called = rated(done(accepted(reported(), to=unit("东一")), by="feng")).id
    db.session.flush()
    db.session.execute(update(Matter).where(Matter.id == first).values(joined_to_id=middle))
    db.session.execute(update(Matter).where(Matter.id == last).values(state=MatterState.DONE))
    db.session.execute(update(Matter).values(project_id=None, answerer_id=None, steps_ended_on=None))
    db.session.execute(update(Step).where(Step.facts.contains("with")).values(facts=""))
    db.session.execute(update(Report).values(told_at=None))

    migration = run_path(str(MIGRATION))
    migration["flatten_joins"](db.session.connection())
    for name in ("STORE_ENDS_AND_ANSWERERS", "STORE_CALLS"):
        db.session.execute(text(migration[name]))
    db.session.expire_all()
    repair_stored_data(now())
    assert (load(last).state, load(last).project_id) == (MatterState.ESCALATED, project.id)
    assert [report.matter_id for report in reports_to_call(load(last))] == [first]
    assert (load(called).answerer_id, reports_to_call(load(called))) == (unit("东一").id, [])
    part(middle)
    assert load(first).joined_to_id == middle
