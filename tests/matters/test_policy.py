"""Who reports, reads and handles matters: each cell by hand."""

from types import SimpleNamespace

from tests.matters.telling import accepted, done, dropped, planned, reported
from tests.organisation.helpers import BASIS
from tests.support import policy
from tests.support.cast import account, unit
from xiqiao.core.authority import verdict
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.organisation.mergers import end_unit
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import of_units

TABLE = """
                           chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
list_matters               o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_matters               o    o   o    o  .   .   .     o  o     o   o   o    .  .    .
handle_matters             .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
begin_matter_at@branch     .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_matter@of-branch      o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
read_matter@to-town        o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
read_matter@project        o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
forget_reporter            .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
plan_projects              .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_bulletin              o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
handle_matter@project      .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
handle_matter@of-branch    .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
handle_matter@to-town      .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
drop_matter@project        .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
drop_matter@of-branch      .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
drop_matter@objected       .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
rename_matter@project      .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
rename_matter@of-branch    .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
read_reporter@of-branch    .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
read_reporter@at-branch    .    o   o    .  .   .   .     .  .     .   .   o    .  .    .
handle_matter@at-branch    .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_matter@elsewhere      o    o   o    o  .   .   .     o  o     o   o   o    .  .    .
read_reporter@to-town      .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_matter_files@of-branch .   o   o    .  .   .   .     .  o     o   .   .    .  .    .
read_matter_files@shown    o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
read_matter_files@project  o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
"""


def test_matter_permissions_match_the_expected_table(context, person):
    of_branch = reported()  # its village holds it
    to_town = reported(text="账目没有公开", is_direct=True)
    project = planned()  # of the town, for which 樵东村 is responsible
    shown = reported()
    shown.report.shows_files = True
    things = {
        "shown": lambda: (shown,),
        "objected": lambda: (SimpleNamespace(responsible=None, is_objected_to=True, holder=unit("樵东村")),),
        "project": lambda: (project,),
        "branch": lambda: (unit("东一"),),
        "of-branch": lambda: (of_branch,),
        "to-town": lambda: (to_town,),
        "at-branch": lambda: (accepted(reported(), unit("东一")),),
        "elsewhere": lambda: (accepted(reported(), unit("樵西村"), "lin"),),
    }
    policy.check(TABLE, things, person)


def test_successor_reads_and_handles_the_matters_of_a_merged_branch(context, person):
    matters = {
        dropped(reported(at="东二")),
        held := dropped(accepted(reported(at="樵东村"), unit("东二"))),
        done(done(planned(to="东一"))),
    }
    end_unit(unit("东二"), unit("东一"), on=today(), basis=BASIS, by=person("lin"))
    for login, expected in (("feng", matters), ("wen", matters), ("jie", set())):
        allowed = {matter for matter in matters if verdict("read_matter", person(login), matter)}
        assert allowed == expected, login
    assert verdict("handle_matter", person("feng"), held)
    assert not db.session.query(Unit).filter(of_units(Unit.id, "东二")).all()


def test_former_village_neither_lists_nor_opens_the_report_of_a_branch_that_joined_another(visitor, in_db):
    with in_db:
        key = dropped(accepted(reported(at="东二"), unit("西樵镇"), title="换路灯")).id
        end_unit(unit("东二"), unit("西一"), on=today(), basis=BASIS, by=account("lin"))
    for login, is_listed in (("wen", False), ("jie", True)):
        assert ("换路灯" in visitor(login).open("/matters?state=all")) is is_listed
        visitor(login).open(f"/matters/{key}", status=200 if is_listed else 404)
