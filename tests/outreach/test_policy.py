"""Who writes and reads what people told a team: the team, the village's own people and the office. Each cell by hand."""

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from tests import policy
from tests.outreach import telling
from xiqiao.core.authority import verdict
from xiqiao.core.db import db
from xiqiao.demo import CAST
from xiqiao.members.models import Visit
from xiqiao.outreach.queries import visible_notes

#: chen is on the team of 樵东村.
TABLE = """
                             chen lin zhou wu axi aan ashen ji liang wen jie feng gu hebo mai
keep_outreach@village        o    o   o    .  .   .   .     .  o     o   .   .    .  .    .
keep_outreach@other          .    o   o    .  .   .   .     .  .     .   o   .    .  .    .
read_themed_outreach         o    o   o    .  .   .   .     .  o     o   o   o    .  .    .
"""


def test_each_cell_of_the_table(context, person):
    telling.arranged()
    db.session.flush()
    arguments = {"village": lambda: (telling.unit("樵东村"),), "other": lambda: (telling.unit("樵西村"),)}
    policy.check(TABLE, arguments, person)


def test_lists_hold_what_the_rule_allows(context, person):
    telling.arranged()
    for village in ("樵东村", "樵西村"):
        telling.heard(village, by="zhou")
    visits = db.session.scalars(select(Visit).where(Visit.unit_id.is_not(None)).options(joinedload(Visit.unit))).all()
    for character in CAST:
        somebody = person(character.login)
        allowed = {visit.id for visit in visits if verdict("keep_outreach", somebody, visit.unit)}
        assert {visit.id for visit in db.session.scalars(visible_notes(somebody))} == allowed, character.login
