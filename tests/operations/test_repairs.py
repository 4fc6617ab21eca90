"""Repairs of wrongly stored data by `xiqiao upgrade`, also after an old backup brings it back."""

from datetime import date

import pytest
from flask_migrate import downgrade
from sqlalchemy import select

from tests.appraisal.rounds.helpers import JUDGES, judge_of, scoring
from tests.members.people import enrol
from tests.support.cast import member, unit
from xiqiao.appraisal.models import Judge
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.appraisal.settings import CAPS, TARGETS
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.jobs.models import Job
from xiqiao.members.facts import FactKind
from xiqiao.members.register.fact_queries import facts_of
from xiqiao.operations.backups.actions import list_backups
from xiqiao.operations.schema import MIGRATIONS, why_not_started
from xiqiao.rulebook.models import RuleRow
from xiqiao.rulebook.queries import in_force

pytestmark = pytest.mark.both_engines


def store_rule(key, value):
    author = {"changed_by_id": 1, "changed_by_name": "林", "changed_at": now()}
    db.session.add(RuleRow(key=key, value=value, valid_from=date(2026, 1, 1), source="办法", reason="改", **author))


def go_back_to_the_old_schema():
    db.session.commit()
    db.session.remove()
    downgrade(directory=str(MIGRATIONS), revision="0126")


def store_leftovers():
    round_, _ = scoring()
    for login, reason in zip(JUDGES[1:], ("交接：住院", "调走"), strict=False):
        judge = judge_of(round_, login)
        judge.left_at, judge.left_reason = now(), reason
    guest = enrol("莫流动", kind=FactKind.HOSTED, joined="", confirmed="")
    facts_of(guest.id)[0].since = date(2020, 1, 1)  # before the days to which the nightly job looks back
    guest.branch_id = unit("东二").id
    db.session.add(Job(kind="meetings.draw_document", due_at=now()))
    store_rule("appraisal.least_parks", 3)
    go_back_to_the_old_schema()


def assert_repaired():
    assert set(db.session.scalars(select(Judge.left_reason))) == {None, "交接", "调走"}
    assert member("莫流动").branch_id == unit("西一").id
    assert "meetings.draw_document" not in db.session.scalars(select(Job.kind)).all()
    assert (in_force(TARGETS[Category.PARK]), in_force(CAPS[Category.PARK])) == (3, 0)


@pytest.mark.long
def test_upgrade_repairs_the_database_and_its_restored_backup(run, app):
    with app.app_context():
        store_leftovers()
    assert run("upgrade")[0] == 0
    with app.app_context():
        assert_repaired()
        (backup,) = list_backups()
    assert run("backup", "restore", backup.name, "--yes")[0] == 0
    with app.app_context():
        assert "upgrade" in why_not_started()
    assert run("upgrade")[0] == 0
    with app.app_context():
        assert_repaired()


def test_old_plan_for_parks_does_not_replace_a_target_of_the_office(run, app):
    with app.app_context():
        store_rule("appraisal.target_park", 2)
        store_rule("appraisal.least_parks", 3)
        go_back_to_the_old_schema()
    assert run("upgrade")[0] == 0
    with app.app_context():
        assert in_force(TARGETS[Category.PARK]) == 2
