"""Who reports, reads and handles matters: each cell by hand."""

from tests import policy
from tests.matters.telling import planned, reported, unit

TABLE = """
                           chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
list_matters               o    o   o    o  o   o   o     o  o     o   o   o    o  o    o
read_matters               o    o   o    o  .   .   .     o  o     o   o   o    .  .    .
handle_matters             .    o   o    .  .   .   .     .  o     o   o   o    .  .    .
begin_matter_at@branch     .    o   o    .  .   .   .     .  o     o   .   o    .  .    .
read_matter@of-branch      o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
read_matter@to-town        o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
read_matter@project        o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
plan_projects              .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_bulletin              o    o   o    o  .   .   .     o  .     .   .   .    .  .    .
handle_matter@project      .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
handle_matter@of-branch    .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
handle_matter@to-town      .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_reporter@of-branch    .    o   o    .  .   .   .     .  o     o   .   .    .  .    .
read_reporter@to-town      .    o   o    .  .   .   .     .  .     .   .   .    .  .    .
read_matter_files@of-branch .   o   o    .  .   .   .     .  o     o   .   .    .  .    .
read_matter_files@project  o    o   o    o  .   .   .     o  o     o   .   o    .  .    .
"""


def test_each_cell_of_the_table(context, person):
    of_branch = reported()  # its village holds it
    to_town = reported(text="账目没有公开", is_direct=True)
    project = planned()  # of the town, for which 樵东村 is responsible
    things = {
        "project": lambda: (project,),
        "branch": lambda: (unit("东一"),),
        "of-branch": lambda: (of_branch,),
        "to-town": lambda: (to_town,),
    }
    policy.check(TABLE, things, person)
